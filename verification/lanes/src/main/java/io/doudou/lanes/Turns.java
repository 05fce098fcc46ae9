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

    /**
     * The last two turns test the zip and run the soak: see {@code dev/test} and {@code .ci/run}.
     */
    private static final Cycle OF_SYSTEMS = new Cycle(12, 10, 10);

    private static final Cycle OF_THOROUGH = new Cycle(3, 3, 15);

    /** The only test of the way in which most users work. */
    private static final String ALWAYS = "io.doudou.installed.LanguageServerTest";

    /** The formatter, the word lists, and the names of earlier releases concern every change. */
    private static final String TEXT_RULES = "io.doudou.text.";

    /** The cheapest test of the shop's scenario, which also runs in the turns of other classes. */
    static final String ALWAYS_PART = "io.doudou.installed.ShopScenarioTest#inATestSystem";

    /**
     * The turns of a lane.
     *
     * @param withClasses how many of the turns, from the first on, have expensive classes
     * @param processorSecondsMin what makes a class expensive
     */
    private record Cycle(int turns, int withClasses, double processorSecondsMin) {}

    private record Expensive(Job job, String name, double seconds) {}

    /**
     * Returns the jobs without the classes of other turns.
     *
     * @param jobs of one lane, and at least one
     * @param leftOut gets the name of each of these
     */
    List<Job> select(List<Job> jobs, Consumer<String> leftOut) {
        var others = new ArrayList<Expensive>();
        var cycle = jobs.getFirst().lane() == Lane.THOROUGH ? OF_THOROUGH : OF_SYSTEMS;
        var turns = new double[cycle.withClasses()];
        for (var each : expensive(jobs, cycle)) {
            int turn = cheapest(turns);
            turns[turn] += each.seconds();
            if (turn != number % cycle.turns()) {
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

    private List<Expensive> expensive(List<Job> jobs, Cycle cycle) {
        return jobs.stream()
                .flatMap(job ->
                        job.classes().stream()
                                .map(name ->
                                        new Expensive(
                                                job, name, times.processorSeconds(job, name))))
                .filter(it ->
                        it.seconds() >= cycle.processorSecondsMin()
                                && !it.name().endsWith("ContractTest")
                                && !it.name().equals(ALWAYS)
                                && !it.name().startsWith(TEXT_RULES))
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
