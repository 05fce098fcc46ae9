package io.doudou.lanes;

import org.junit.platform.launcher.core.LauncherFactory;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the tests that modules have in some lanes, and records the time of each class.
 *
 * @param turn empty to run all tests
 * @param record empty to keep no record
 */
record LaneRun(
        Path root,
        List<Lane> lanes,
        Optional<Integer> turn,
        Optional<JvmRecord> record,
        PrintStream out) {

    private static final int JOBS_PER_CORE_MAX = 3;

    /**
     * The arguments are lanes with commas between them, and then the folders of modules. The system
     * property {@code turn} may have the number for {@link Turns}, and {@code codeRecord}, {@code
     * treeRecord} and {@code skipsPassed} the values of {@link JvmRecord}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() ->
                                ProcessHandle.current()
                                        .descendants()
                                        .forEach(ProcessHandle::destroy)));
        var lanes = Stream.of(arguments[0].split(",")).map(Lane::named).toList();
        var turn = Optional.ofNullable(Integer.getInteger("turn"));
        var run = new LaneRun(Path.of("").toAbsolutePath(), lanes, turn, givenRecord(), System.out);
        System.exit(run.passes(Stream.of(arguments).skip(1).toList()) ? 0 : 1);
    }

    private static Optional<JvmRecord> givenRecord() {
        var ofCode = System.getProperty("codeRecord", "");
        var ofTree = System.getProperty("treeRecord", "");
        boolean skips = Boolean.getBoolean("skipsPassed");
        return ofCode.isEmpty()
                ? Optional.empty()
                : Optional.of(new JvmRecord(Path.of(ofCode), Path.of(ofTree), skips));
    }

    boolean passes(List<String> modules) throws IOException, InterruptedException {
        var all = jobs(modules);
        if (all.isEmpty()) {
            out.println("This lane has no tests in these modules.");
            return false;
        }
        var scheduler = scheduler();
        var times = new RecordedTimes(root.resolve("dev/test.d/times.tsv"));
        var leftOut = new ArrayList<String>();
        var selected = turn.map(it -> new Turns(it, times).select(all, leftOut::add)).orElse(all);
        var places = modules.size() == 1 ? scheduler.least() : scheduler.most();
        var jobs = withoutPassed(times.arrange(selected, places));
        var report = new Report(out, jobs.size());
        leftOut.forEach(name -> report.remark("NOT RUN in this turn: " + name));
        Scheduler.Listener listener = (job, status) -> ended(job, status, report);
        scheduler.run(jobs.stream().filter(it -> !times.runsAlone(it)).toList(), listener);
        Scheduler.ONE_AT_A_TIME.run(jobs.stream().filter(times::runsAlone).toList(), listener);
        Files.write(root.resolve("target/times-" + lanes.getFirst() + ".tsv"), report.times());
        return report.finish();
    }

    private List<Job> withoutPassed(List<Job> jobs) throws IOException {
        var remaining = new ArrayList<Job>();
        for (var job : jobs) {
            if (record.isEmpty() || record.get().mustRun(job)) {
                remaining.add(job);
            }
        }
        if (remaining.size() < jobs.size()) {
            out.printf(
                    "%d of %d JVMs have passed before, with the same files%n",
                    jobs.size() - remaining.size(), jobs.size());
        }
        return remaining;
    }

    private void ended(Job job, int status, Report report) throws IOException {
        boolean hasPassed = report.add(job, status);
        if (record.isPresent()) {
            record.get().add(job, hasPassed);
        }
    }

    private Scheduler scheduler() {
        int cores = Runtime.getRuntime().availableProcessors();
        if (lanes.contains(Lane.LONG)) {
            // Most of these only wait.
            return new Scheduler(cores, 2 * JOBS_PER_CORE_MAX * cores);
        }
        return lanes.contains(Lane.TIMING)
                ? Scheduler.ONE_AT_A_TIME
                : new Scheduler(cores, JOBS_PER_CORE_MAX * cores);
    }

    private List<Job> jobs(List<String> modules) throws IOException {
        var launcher = LauncherFactory.create();
        var jobs = new ArrayList<Job>();
        for (var name : modules) {
            var module = new BuiltModule(root, name);
            for (var lane : lanes) {
                var classes = module.testClasses(lane, launcher);
                if (!classes.isEmpty()) {
                    jobs.add(new Job(module, lane, 0, classes));
                }
            }
        }
        return jobs;
    }
}
