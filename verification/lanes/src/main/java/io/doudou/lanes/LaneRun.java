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
 */
record LaneRun(Path root, List<Lane> lanes, Optional<Integer> turn, PrintStream out) {

    private static final int JOBS_PER_CORE_MAX = 3;

    /**
     * The arguments are lanes with commas between them, and then the folders of modules. The system
     * property {@code turn} may have the number for {@link Turns}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () ->
                                        ProcessHandle.current()
                                                .descendants()
                                                .forEach(ProcessHandle::destroy)));
        var lanes = Stream.of(arguments[0].split(",")).map(Lane::named).toList();
        var turn = Optional.ofNullable(Integer.getInteger("turn"));
        var run = new LaneRun(Path.of("").toAbsolutePath(), lanes, turn, System.out);
        System.exit(run.passes(Stream.of(arguments).skip(1).toList()) ? 0 : 1);
    }

    boolean passes(List<String> modules) throws IOException, InterruptedException {
        var scheduler = scheduler();
        var times = new RecordedTimes(root.resolve("dev/test.d/times.tsv"));
        var all = jobs(modules);
        var leftOut = new ArrayList<String>();
        var selected = turn.map(it -> new Turns(it, times).select(all, leftOut::add)).orElse(all);
        var jobs =
                times.arrange(selected, modules.size() == 1 ? scheduler.least() : scheduler.most());
        var report = new Report(out, jobs.size());
        leftOut.forEach(name -> report.remark("NOT RUN in this turn: " + name));
        scheduler.run(jobs, report);
        Files.write(root.resolve("target/times-" + lanes.getFirst() + ".tsv"), report.times());
        return report.finish();
    }

    private Scheduler scheduler() {
        int cores = Runtime.getRuntime().availableProcessors();
        return lanes.contains(Lane.TIMING)
                ? new Scheduler(1, 1)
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
