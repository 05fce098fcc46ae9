package io.doudou.benchmarks;

import jdk.management.VirtualThreadSchedulerMXBean;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a virtual thread still waits behind computing ones after the scheduler's
 * parallelism was raised, with and without the empty threads that {@code CarrierThreads} starts.
 * Each trial is a new JVM that uses only the JDK.
 */
final class SchedulerWakeUp {

    private static final int TRIALS = 5;
    private static final Duration WAIT_MAX = Duration.ofSeconds(2);

    /** The JDK starts one empty thread itself, which is enough while only one thread waits. */
    private static final int WAITING = 10;

    private SchedulerWakeUp() {}

    static void run(List<String> arguments) throws IOException {
        var report = new Report();
        for (var emptyMax : List.of("0", "1", "8192")) {
            var millis = new double[TRIALS];
            for (int i = 0; i < TRIALS; i++) {
                millis[i] = trial(emptyMax);
            }
            Arrays.sort(millis);
            report.line("at most %s empty threads: %s ms", emptyMax, Arrays.toString(millis));
            report.result("carriers." + emptyMax + ".ms", millis[TRIALS / 2]);
        }
        report.end(arguments);
    }

    private static double trial(String emptyMax) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = System.getProperty("java.class.path");
        var command =
                new ProcessBuilder(
                        java, "-cp", classPath, SchedulerWakeUp.class.getName(), emptyMax);
        try (var output =
                command.redirectError(ProcessBuilder.Redirect.INHERIT).start().inputReader()) {
            return Double.parseDouble(output.readAllAsString());
        }
    }

    /** One trial, which prints the milliseconds of waiting, up to {@link #WAIT_MAX}. */
    static void main(String[] arguments) throws InterruptedException {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int carriers = scheduler.getParallelism();
        occupy(carriers);
        for (int i = 1; i < WAITING; i++) {
            Thread.startVirtualThread(() -> {});
        }
        var waiting = Thread.startVirtualThread(() -> {});
        long begin = System.nanoTime();
        scheduler.setParallelism(4 * carriers);
        for (int left = Integer.parseInt(arguments[0]); left > 0 && waiting.isAlive(); left--) {
            Thread.startVirtualThread(() -> {});
        }
        waiting.join(WAIT_MAX);
        System.out.println((System.nanoTime() - begin) / 1e6);
    }

    private static void occupy(int carriers) throws InterruptedException {
        var computing = new CountDownLatch(carriers);
        long end = System.nanoTime() + 5 * WAIT_MAX.toNanos();
        for (int i = 0; i < carriers; i++) {
            Thread.startVirtualThread(() -> {
                computing.countDown();
                while (end - System.nanoTime() > 0) {
                    Thread.onSpinWait();
                }
            });
        }
        if (!computing.await(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("the computing threads did not start");
        }
    }
}
