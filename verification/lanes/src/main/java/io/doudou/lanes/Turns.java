package io.doudou.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Lets the most expensive test classes take turns, which cost about the same. A contract test
 * always runs, and so does a class that has no recorded time yet.
 *
 * @param number any number that changes between runs
 */
record Turns(int number, RecordedTimes times) {

    /** As in {@code dev/test} and {@code .ci/run}. */
    private static final int COUNT = 12;

    /** The last turns have none of these classes: they test the zip, and run the soak. */
    private static final int WITH_CLASSES = 10;

    private static final double PROCESSOR_SECONDS_MIN = 10;

    /** The only test of the way in which most users work. */
    private static final String ALWAYS = "io.doudou.installed.LanguageServerTest";

    /** The cheapest test of the shop's scenario, which also runs in the turns of other classes. */
    static final String ALWAYS_PART = "io.doudou.installed.ShopScenarioTest#inATestSystem";

    private record Expensive(Job job, String name, double seconds) {}

    /**
     * Returns the jobs without the classes of other turns.
     *
     * @param leftOut gets the name of each of these
     */
    List<Job> select(List<Job> jobs, Consumer<String> leftOut) {
        var others = new ArrayList<Expensive>();
        var turns = new double[WITH_CLASSES];
        for (var each : expensive(jobs)) {
            int turn = cheapest(turns);
            turns[turn] += each.seconds();
            if (turn != number % COUNT) {
                others.add(each);
                leftOut.accept(
                        each.name() + (hasPart(each.name()) ? ", except " + ALWAYS_PART : ""));
            }
        }
        return jobs.stream()
                .map(job -> without(job, others))
                .filter(job -> !job.classes().isEmpty())
                .toList();
    }

    private static int cheapest(double[] turns) {
        return IntStream.range(0, turns.length)
                .boxed()
                .min(Comparator.comparingDouble(it -> turns[it]))
                .orElseThrow();
    }

    private List<Expensive> expensive(List<Job> jobs) {
        return jobs.stream()
                .flatMap(
                        job ->
                                job.classes().stream()
                                        .map(
                                                name ->
                                                        new Expensive(
                                                                job,
                                                                name,
                                                                times.processorSeconds(job, name))))
                .filter(
                        it ->
                                it.seconds() >= PROCESSOR_SECONDS_MIN
                                        && !it.name().endsWith("ContractTest")
                                        && !it.name().equals(ALWAYS))
                .sorted(Comparator.comparingDouble(Expensive::seconds).reversed())
                .toList();
    }

    private static Job without(Job job, List<Expensive> others) {
        var classes = new ArrayList<>(job.classes());
        others.stream().filter(it -> it.job().equals(job)).forEach(it -> classes.remove(it.name()));
        if (job.classes().stream().anyMatch(name -> hasPart(name) && !classes.contains(name))) {
            classes.add(ALWAYS_PART);
        }
        return new Job(job.module(), job.lane(), job.part(), classes);
    }

    private static boolean hasPart(String testClass) {
        return ALWAYS_PART.startsWith(testClass + "#");
    }
}
