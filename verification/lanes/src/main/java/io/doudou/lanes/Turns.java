package io.doudou.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets the most expensive test classes take turns, so that CI runs a fifth of them at most. A
 * contract test always runs, and so does a class that has no recorded time yet.
 *
 * @param number any number that changes between runs
 */
record Turns(int number, RecordedTimes times) {

    /** The last turn has none of these classes: {@code dev/test} tests the zip in it. */
    private static final int COUNT = 6;

    private static final double PROCESSOR_SECONDS_MIN = 10;

    /** Each is the only test of a way in which most users work. */
    private static final Set<String> ALWAYS =
            Set.of(
                    "io.doudou.installed.LanguageServerTest",
                    "io.doudou.installed.ShopScenarioTest");

    private record Expensive(Job job, String name, double seconds) {}

    /**
     * Returns the jobs without the classes of other turns.
     *
     * @param leftOut gets the name of each of these
     */
    List<Job> select(List<Job> jobs, Consumer<String> leftOut) {
        var others = new ArrayList<Expensive>();
        var expensive = expensive(jobs);
        for (int i = 0; i < expensive.size(); i++) {
            if (i % (COUNT - 1) != number % COUNT) {
                others.add(expensive.get(i));
                leftOut.accept(expensive.get(i).name());
            }
        }
        return jobs.stream()
                .map(job -> without(job, others))
                .filter(job -> !job.classes().isEmpty())
                .toList();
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
                                        && !ALWAYS.contains(it.name()))
                .sorted(Comparator.comparingDouble(Expensive::seconds).reversed())
                .toList();
    }

    private static Job without(Job job, List<Expensive> others) {
        var classes = new ArrayList<>(job.classes());
        others.stream().filter(it -> it.job().equals(job)).forEach(it -> classes.remove(it.name()));
        return new Job(job.module(), job.lane(), job.part(), classes);
    }
}
