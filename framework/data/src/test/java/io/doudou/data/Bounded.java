package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for threads and processes, and fails before JUnit's timeout, at the line that waits. */
public final class Bounded {

    public static final long SECONDS = 90;

    private Bounded() {}

    /** Runs the task on a new virtual thread. */
    public static <T> Future<T> started(Callable<T> task) {
        return started(Thread.ofVirtual(), task);
    }

    /** Runs the task on a new thread of this kind. */
    public static <T> Future<T> started(Thread.Builder threads, Callable<T> task) {
        var future = new FutureTask<>(task);
        threads.start(future);
        return future;
    }

    /** Runs the tasks together, each on a virtual thread. */
    public static <T> List<T> all(List<Callable<T>> tasks) throws Exception {
        return all(Thread.ofVirtual(), tasks);
    }

    /** Runs the tasks together, and interrupts the others if one fails. */
    public static <T> List<T> all(Thread.Builder threads, List<Callable<T>> tasks)
            throws Exception {
        var futures = tasks.stream().map(task -> started(threads, task)).toList();
        try {
            var results = new ArrayList<T>();
            for (var future : futures) {
                results.add(result(future));
            }
            return results;
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
    }

    public static <T> T result(Future<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(SECONDS, TimeUnit.SECONDS);
    }

    /** As {@link #result}, without checked exceptions. */
    public static <T> T joined(CompletableFuture<T> future) {
        return future.orTimeout(SECONDS, TimeUnit.SECONDS).join();
    }

    public static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(SECONDS, TimeUnit.SECONDS)).as("the latch opens").isTrue();
    }

    public static void join(Thread thread) throws InterruptedException {
        assertThat(thread.join(Duration.ofSeconds(SECONDS))).as("the thread ends").isTrue();
    }

    /** Starts a process that is killed at the limit, which ends each read of its output. */
    public static Process start(ProcessBuilder builder) throws IOException {
        var process = builder.start();
        var _ =
                process.onExit()
                        .completeOnTimeout(process, SECONDS, TimeUnit.SECONDS)
                        .thenRun(() -> process.toHandle().destroyForcibly());
        return process;
    }

    /** Runs a program to its end, which must be a success, and returns its output. */
    public static String output(List<String> command) throws IOException {
        var process = start(new ProcessBuilder(command).redirectErrorStream(true));
        try (var reader = process.inputReader()) {
            var output = reader.readAllAsString();
            assertThat(joined(process.onExit()).exitValue()).as(output).isZero();
            return output;
        } finally {
            kill(process);
        }
    }

    public static void kill(Process process) {
        joined(process.destroyForcibly().onExit());
    }
}
