package io.doudou.lanes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Prints a line for each job that has ended, and in the end what has failed or did not run. */
final class Report {

    private static final int PROBLEMS_SHOWN = 60;

    private final PrintStream out;
    private final int jobs;
    private final long beginNanos = System.nanoTime();
    private final List<String> problems = new ArrayList<>();
    private final List<String> times = new ArrayList<>();
    private final Set<String> remarks = new TreeSet<>();
    private int ended;
    private int passed;
    private int failed;
    private int skipped;

    Report(PrintStream out, int jobs) {
        this.out = out;
        this.jobs = jobs;
    }

    /** Returns whether the job has passed. */
    boolean add(Job job, int status) throws IOException {
        int before = problems.size();
        int passedBefore = passed;
        var results = job.readResults();
        results.forEach(result -> add(job, result));
        noteEarlyEnd(job, status, results);
        new String(Files.readAllBytes(job.output()), UTF_8)
                .lines()
                .filter(line -> line.startsWith("NOT RUN "))
                .forEach(remarks::add);
        var time = Duration.ofNanos(System.nanoTime() - beginNanos);
        out.printf(
                "%2d:%02d  [%d/%d] %s: %s%n",
                time.toMinutes(),
                time.toSecondsPart(),
                ++ended,
                jobs,
                job.name(),
                problems.size() == before
                        ? passed - passedBefore + " passed"
                        : "FAILED, see " + job.module().root().relativize(job.output()));
        return problems.size() == before;
    }

    private void add(Job job, ClassResult result) {
        passed += result.passed();
        failed += result.failures().size();
        skipped += result.skipped();
        times.add(RecordedTimes.line(job, result));
        result.failures().forEach(line -> problems.add("FAILED " + result.name() + "." + line));
        // Some tests are for Linux only.
        if (result.skipped() > 0 && System.getProperty("os.name").equals("Linux")) {
            problems.add(
                    "FAILED "
                            + result.name()
                            + " skips a test. Tag it with the lane in which it can run"
                            + " (CONTRIBUTING.md).");
        }
    }

    private void noteEarlyEnd(Job job, int status, List<ClassResult> results) {
        var missing = new ArrayList<>(job.classes());
        results.forEach(result -> missing.remove(job.entryOf(result)));
        if (status != 0 || !missing.isEmpty()) {
            failed += Math.max(1, missing.size());
            problems.add(
                    "FAILED the JVM of %s has ended with status %d; classes without a result: %s"
                            .formatted(job.name(), status, missing));
        }
    }

    void remark(String line) {
        remarks.add(line);
    }

    List<String> times() {
        return times.stream().sorted().toList();
    }

    /** Returns whether the lane has passed. */
    boolean finish() {
        out.println();
        problems.stream().limit(PROBLEMS_SHOWN).forEach(out::println);
        remarks.forEach(out::println);
        out.printf("%d passed, %d failed, %d skipped%n", passed, failed, skipped);
        return problems.isEmpty();
    }
}
