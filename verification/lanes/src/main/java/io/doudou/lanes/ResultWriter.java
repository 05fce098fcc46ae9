package io.doudou.lanes;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a {@link ClassResult} as soon as a class has ended, so that a JVM that dies loses no
 * other. Classes that run at the same time share the processor time equally.
 */
final class ResultWriter implements TestExecutionListener {

    private static final int MESSAGE_MAX = 400;

    private final PrintStream results;
    private final PrintStream output;

    // Guarded by this.
    private final Map<String, Tally> running = new HashMap<>();
    private Duration shared = Duration.ZERO;

    private static final class Tally {
        final long beginNanos = System.nanoTime();
        final List<String> failures = new ArrayList<>();
        int passed;
        int skipped;
        long cpuMillis;
    }

    ResultWriter(PrintStream results, PrintStream output) {
        this.results = results;
        this.output = output;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isOutermost(test)) {
            shareProcessorTime();
            running.put(owner(test), new Tally());
            output.println("== " + owner(test));
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        output.println("SKIPPED " + test.getUniqueId() + ": " + reason);
        tally(test).skipped++;
        endIfOutermost(test);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    tally(test).passed++;
                }
            }
            case ABORTED -> {
                output.println("SKIPPED " + test.getUniqueId() + ": " + result);
                tally(test).skipped++;
            }
            case FAILED -> failed(test, result.getThrowable().orElseGet(AssertionError::new));
        }
        endIfOutermost(test);
    }

    private void failed(TestIdentifier test, Throwable cause) {
        output.println("FAILED " + test.getUniqueId());
        cause.printStackTrace(output);
        var line = test.getLegacyReportingName() + ": " + cause + whereItWaited(test, cause);
        tally(test).failures.add(line.substring(0, Math.min(line.length(), MESSAGE_MAX)));
    }

    /** The message of a timeout does not say which step hung, and CI keeps no log. */
    private static String whereItWaited(TestIdentifier test, Throwable failure) {
        if (!(failure instanceof TimeoutException) || failure.getCause() == null) {
            return "";
        }
        return Stream.of(failure.getCause().getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(owner(test)))
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining());
    }

    private void endIfOutermost(TestIdentifier test) {
        var isEngine = test.getParentId().isEmpty();
        if (isOutermost(test) || (isEngine && running.containsKey(owner(test)))) {
            shareProcessorTime();
            var tally = tally(test);
            running.remove(owner(test));
            var millis = Duration.ofNanos(System.nanoTime() - tally.beginNanos).toMillis();
            results.println(
                    new ClassResult(
                                    owner(test),
                                    tally.passed,
                                    tally.skipped,
                                    millis,
                                    tally.cpuMillis,
                                    tally.failures)
                            .line());
        }
    }

    private void shareProcessorTime() {
        var used = ProcessorTime.ofThisProcessAndItsPrograms();
        var millis = Math.max(0, used.minus(shared).toMillis());
        running.values().forEach(tally -> tally.cpuMillis += millis / running.size());
        shared = used;
    }

    private Tally tally(TestIdentifier test) {
        return running.computeIfAbsent(owner(test), _ -> new Tally());
    }

    /** The outermost class of a test; or the engine, which can fail too. */
    private static String owner(TestIdentifier test) {
        var segments = segments(test);
        return segments.get(Math.min(1, segments.size() - 1)).getValue();
    }

    private static boolean isOutermost(TestIdentifier test) {
        return segments(test).size() == 2;
    }

    private static List<UniqueId.Segment> segments(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments();
    }
}
