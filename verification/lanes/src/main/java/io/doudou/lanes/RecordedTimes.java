package io.doudou.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The seconds that test classes took in an earlier run, by which jobs are formed and ordered. */
final class RecordedTimes {

    /** For a class that is new, or too quick to be listed. */
    private static final Seconds UNLISTED = new Seconds(0.5, 0.5);

    /** A further JVM starts its servers and warms up again, so it must have this much to do. */
    private static final double SECONDS_OF_PART_MIN = 100;

    private static final double PROCESSOR_SECONDS_ALONE_MIN = 300;

    private static final int KEY_FIELDS = 3;

    private record Seconds(double elapsed, double processor) {}

    private final Map<String, Seconds> seconds = new HashMap<>();

    RecordedTimes(Path file) throws IOException {
        for (var line : Files.readAllLines(file)) {
            if (!line.startsWith("#")) {
                var fields = List.of(line.split("\t"));
                seconds.put(
                        String.join("\t", fields.subList(0, KEY_FIELDS)),
                        new Seconds(
                                Double.parseDouble(fields.get(KEY_FIELDS)),
                                Double.parseDouble(fields.get(KEY_FIELDS + 1))));
            }
        }
    }

    double processorSeconds(Job job, String testClass) {
        return seconds.getOrDefault(key(job, testClass), UNLISTED).processor();
    }

    /**
     * Whether a class of the long lane fills the machine for minutes. Its short pauses would let
     * further jobs begin, and all would then starve.
     */
    boolean runsAlone(Job job) {
        return job.lane() == Lane.LONG
                && job.classes().stream()
                        .anyMatch(it -> processorSeconds(job, it) >= PROCESSOR_SECONDS_ALONE_MIN);
    }

    /** A line of such a file: lane, module, class, elapsed seconds, processor seconds and tests. */
    static String line(Job job, ClassResult result) {
        return String.format(
                Locale.ROOT,
                "%s\t%.1f\t%.1f\t%d",
                key(job, job.entryOf(result)),
                result.millis() / 1000.0,
                result.cpuMillis() / 1000.0,
                result.passed() + result.skipped() + result.failures().size());
    }

    /**
     * Puts the longest jobs first, and divides those that would run on alone in the end.
     *
     * @param places how many jobs are expected to run at the same time
     */
    List<Job> arrange(List<Job> jobs, int places) {
        var share = jobs.stream().mapToDouble(this::of).sum() / places;
        return jobs.stream()
                .flatMap(job -> divide(job, parts(job, share)).stream())
                .sorted(Comparator.<Job>comparingDouble(this::of).reversed())
                .toList();
    }

    /** A class of the long lane takes minutes, so each is worth a JVM. */
    private int parts(Job job, double share) {
        if (job.lane() == Lane.LONG) {
            return job.classes().size();
        }
        var seconds = of(job);
        return (int)
                Math.max(1, Math.min(Math.rint(seconds / share), seconds / SECONDS_OF_PART_MIN));
    }

    /** Gives each class, the longest first, to the part that has least. */
    private List<Job> divide(Job job, int count) {
        var parts =
                IntStream.range(0, count)
                        .mapToObj(
                                part -> new Job(job.module(), job.lane(), part, new ArrayList<>()))
                        .toList();
        var longestFirst = Comparator.<String>comparingDouble(name -> of(job, name)).reversed();
        for (var name : job.classes().stream().sorted(longestFirst).toList()) {
            parts.stream()
                    .min(Comparator.comparingDouble(this::of))
                    .orElseThrow()
                    .classes()
                    .add(name);
        }
        return parts.stream().filter(part -> !part.classes().isEmpty()).toList();
    }

    private double of(Job job) {
        return job.classes().stream().mapToDouble(name -> of(job, name)).sum();
    }

    /** A single test without a time of its own counts as its whole class, so it begins early. */
    private double of(Job job, String testClass) {
        var whole = seconds.getOrDefault(key(job, testClass.split("#")[0]), UNLISTED);
        return seconds.getOrDefault(key(job, testClass), whole).elapsed();
    }

    private static String key(Job job, String testClass) {
        return job.lane() + "\t" + job.module().name() + "\t" + testClass;
    }
}
