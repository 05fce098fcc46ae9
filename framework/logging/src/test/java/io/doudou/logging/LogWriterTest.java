package io.doudou.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.testkit.Eventually;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Stream;

class LogWriterTest {

    private static final Instant TIME = Instant.parse("2026-11-22T09:30:00.5Z");
    private static final Function<LogLine, String> TEXT = line -> line.text(ZoneOffset.UTC, false);
    private static final Duration SHORT_FLUSH = Duration.ofMillis(100);
    private static final Duration LONG_FLUSH = Duration.ofMinutes(1);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private LogWriter writer() {
        return writer(out);
    }

    private static LogWriter writer(OutputStream target) {
        return writer(TEXT, target, LONG_FLUSH);
    }

    private static LogWriter writer(
            Function<LogLine, String> format, OutputStream target, Duration flushMax) {
        return new LogWriter(format, StandardCharsets.UTF_8, target, flushMax, Ticker.system());
    }

    private static LogRecord event(Level level, String message, Object... parameters) {
        var event = new LogRecord(level, message);
        event.setInstant(TIME);
        event.setLoggerName("com.shop.user.UserServiceImpl");
        event.setParameters(parameters);
        return event;
    }

    /** Publishes the events, and waits until the writer has handled them. */
    private static void write(LogWriter writer, LogRecord... events) {
        Stream.of(events).forEach(writer::publish);
        writer.flush();
    }

    private String written() {
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLineHasTimeLevelLoggerRequestIdAndMessage() {
        var writer = writer();
        var scope = CallScope.named("id-7");
        scope.call(() -> {
            writer.publish(event(Level.INFO, "it's user {0} on port {1}", "ann", 6060));
            return null;
        });
        write(writer, event(Level.WARNING, "outside of {calls} {5}"));
        assertThat(written())
                .isEqualTo(
                        """
                        2026-11-22 09:30:00.500 INFO  UserServiceImpl [id-7]: it's user ann on port 6060
                        2026-11-22 09:30:00.500 WARN  UserServiceImpl: outside of {calls} {5}
                        """);
    }

    @Test
    void parametersAreReadBeforeTheyCanChange() {
        var writer = writer();
        var changing = new StringBuilder("before");
        writer.publish(event(Level.INFO, "{0}", changing));
        changing.append(" and after");
        writer.flush();
        assertThat(written()).endsWith(": before\n");
    }

    @Test
    void aFailureIsWrittenWithItsStackTrace() {
        var event = event(Level.SEVERE, "failed");
        event.setThrown(new IllegalStateException("why"));
        write(writer(), event);
        assertThat(written())
                .contains(
                        "ERROR UserServiceImpl: failed\n"
                                + "java.lang.IllegalStateException: why\n"
                                + "\tat ");
    }

    @Test
    void jsonLinesAreOneObjectEachWhateverTheySay() {
        var trace = Optional.of("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
        var message = "say \"hi\"\n\u0001 ü \\";
        var line =
                new LogLine(
                        TIME,
                        Level.FINE,
                        "a.B",
                        message,
                        "",
                        Optional.empty(),
                        new LogCall("id-7", trace, "ada", ""),
                        Optional.empty(),
                        Map.of());
        assertThat(line.json())
                .isEqualTo(
                        "{\"time\":\"2026-11-22T09:30:00.500Z\",\"level\":\"debug\","
                                + "\"logger\":\"a.B\",\"requestId\":\"id-7\","
                                + "\"traceId\":\"4bf92f3577b34da6a3ce929d0e0e4736\","
                                + "\"spanId\":\"00f067aa0ba902b7\",\"caller\":\"ada\","
                                + "\"message\":\"say \\\"hi\\\"\\n\\u0001 ü \\\\\"}\n");
    }

    @Test
    void accessLinesInJsonHaveEachValueByItsName() {
        var writer = writer(LogLine::json, out, LONG_FLUSH);
        var access = new AccessLine("10.0.0.7", "GET", "/a?b=\"c\"", 200, 12, 1_250_000);
        write(writer, event(Level.INFO, "10.0.0.7\tGET", access));
        assertThat(written())
                .endsWith(
                        ",\"message\":\"GET /a?b=\\\"c\\\" 200\",\"remoteAddress\":\"10.0.0.7\","
                                + "\"method\":\"GET\",\"url\":\"/a?b=\\\"c\\\"\",\"status\":200,"
                                + "\"bytes\":12,\"durationMs\":1.250}\n");
    }

    @Test
    void namedValuesAreFieldsInJsonAndAfterTheMessageInText() {
        var json = writer(LogLine::json, out, LONG_FLUSH);
        Object[] fields = {Map.entry("order", 7), Map.entry("by", "Ada"), Map.entry("level", 2.5)};
        write(json, event(Level.INFO, "sold", fields));
        assertThat(written())
                .endsWith(",\"message\":\"sold\",\"order\":7,\"by\":\"Ada\",\"level_\":2.5}\n");
        write(writer(), event(Level.INFO, "sold", fields));
        assertThat(written()).endsWith(": sold order=7 by=Ada level=2.5\n");
    }

    @Test
    void anEventIsOneLineWhateverItsTextSays() {
        var writer = writer();
        var forged = "x\r\n2026-11-22 09:30:00.500 INFO  Login: admin \u001b[2J\u009b1A\u2028\tend";
        writer.publish(event(Level.INFO, forged));
        writer.publish(event(Level.INFO, "{0}", forged));
        var failure = event(Level.SEVERE, "failed");
        failure.setThrown(new IllegalStateException("a", new IOException(forged)));
        write(writer, failure);
        var escaped =
                "x\\r\\n2026-11-22 09:30:00.500 INFO  Login: admin"
                        + " \\u001b[2J\\u009b1A\\u2028\tend";
        assertThat(written().lines().limit(2))
                .allMatch(line -> line.endsWith("UserServiceImpl: " + escaped));
        assertThat(written().lines().skip(2))
                .startsWith("2026-11-22 09:30:00.500 ERROR UserServiceImpl: failed")
                .contains("Caused by: java.io.IOException: " + escaped)
                .noneMatch(line -> line.contains("INFO") && !line.startsWith("Caused by: "));
    }

    @Test
    void aLineThatCannotBeFormattedIsReplacedByANotice() {
        var writer = writer();
        writer.publish(event(Level.INFO, "user {0}", new Unprintable()));
        var failure = event(Level.SEVERE, "failed");
        failure.setThrown(new UnprintableFailure());
        write(writer, failure, event(Level.INFO, "next"));
        var className = Unprintable.class.getName();
        assertThat(written().lines().map(line -> line.substring(line.indexOf(": ") + 2)))
                .containsExactly(
                        "user [" + className + ": toString() threw java.lang.StackOverflowError]",
                        "failed",
                        "its stack trace cannot be printed, which threw "
                                + "java.lang.IllegalStateException]",
                        "next");
    }

    private static final class Unprintable {
        @Override
        public String toString() {
            throw new StackOverflowError();
        }
    }

    private static final class UnprintableFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("getMessage");
        }
    }

    @Test
    void aStackTraceWithoutEndIsCut() {
        var failure = new IllegalStateException("x".repeat(LogText.TRACE_LENGTH_MAX));
        assertThat(LogText.trace(failure))
                .hasSize(LogText.TRACE_LENGTH_MAX + 4)
                .startsWith("java.lang.IllegalStateException: xxx")
                .endsWith("x...\n");
    }

    @Test
    void aStalledOutputBlocksNoCallerAndDroppedLinesAreCounted() throws Exception {
        var target = new Gate();
        var writer = writer(TEXT, target, SHORT_FLUSH);
        writer.publish(event(Level.INFO, "first"));
        target.entered.await();
        for (int i = 0; i < LogWriter.LINES_WAITING_MAX + 5; i++) {
            writer.publish(event(Level.INFO, "more"));
        }
        for (int i = 0; i < LogWriter.WARNINGS_WAITING_MAX + 2; i++) {
            writer.publish(event(Level.WARNING, "important"));
        }
        writer.flush();
        assertThat(written()).isEmpty();

        target.open.countDown();
        writer.print("drained");
        Eventually.eventually(() -> written().endsWith("drained"));
        writer.print(" and written");
        Eventually.eventually(() -> written().endsWith("written"));
        assertThat(written().lines().filter(line -> line.endsWith("important")))
                .hasSize(LogWriter.WARNINGS_WAITING_MAX);
        assertThat(written()).contains(LogWriter.DROPPED_MESSAGE + 7);
    }

    @Test
    void aLibraryGetsTheCountOfDroppedLinesWithoutAFlush() throws InterruptedException {
        var library = new Library();
        var writer = writer(library, out, SHORT_FLUSH);
        writer.publish(event(Level.INFO, "first"));
        assertThat(library.messages.take()).isEqualTo("first");
        for (int i = 0; i < LogWriter.LINES_WAITING_MAX + 5; i++) {
            writer.publish(event(Level.INFO, "more"));
        }
        library.permits.release(Integer.MAX_VALUE);
        Eventually.eventually(
                Duration.ofSeconds(10),
                () -> library.messages.contains(LogWriter.DROPPED_MESSAGE + 5));
    }

    @Test
    void aFlushWaitsAgainForALibraryThatWasStalled() throws InterruptedException {
        var library = new Library();
        assertFlushWaitsAgain(writer(library, out, SHORT_FLUSH), library);
    }

    @Test
    void aFlushWaitsAgainForAnOutputThatWasStalled() throws InterruptedException {
        var library = new Library();
        var output =
                new WholeWrites() {
                    @Override
                    public void write(byte[] bytes) {
                        library.receive(new String(bytes, StandardCharsets.UTF_8));
                    }
                };
        assertFlushWaitsAgain(writer(LogLine::message, output, SHORT_FLUSH), library);
    }

    private static void assertFlushWaitsAgain(LogWriter writer, Library receiver)
            throws InterruptedException {
        write(writer, event(Level.INFO, "stalled"));
        receiver.permits.release();
        assertThat(receiver.messages.take()).isEqualTo("stalled");
        // A later batch, so the writer has finished the stalled one; this one stalls, too.
        writer.publish(event(Level.INFO, "next"));
        assertThat(receiver.messages.take()).isEqualTo("next");

        var begin = System.nanoTime();
        writer.flush();
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(SHORT_FLUSH);
        receiver.permits.release();
    }

    /** Takes lines and returns no text, as {@link LibraryOutput} does; blocks without permits. */
    private static final class Library implements Function<LogLine, String> {
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final Semaphore permits = new Semaphore(0);

        @Override
        public String apply(LogLine line) {
            receive(line.message());
            return "";
        }

        void receive(String message) {
            messages.add(message);
            permits.acquireUninterruptibly();
        }
    }

    /** An output that takes whole arrays only, as the writer passes them. */
    private abstract static class WholeWrites extends OutputStream {
        @Override
        public void write(int b) {
            throw new UnsupportedOperationException();
        }
    }

    /** An output that blocks until it is opened. */
    private final class Gate extends WholeWrites {
        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch open = new CountDownLatch(1);

        @Override
        public void write(byte[] bytes) throws IOException {
            entered.countDown();
            try {
                open.await();
            } catch (InterruptedException interrupted) {
                throw new IOException(interrupted);
            }
            out.writeBytes(bytes);
        }
    }

    @Test
    void afterAFullDiskTheLogGoesOnAtANewLineAndSaysHowManyAreMissing() {
        var isFull = new AtomicBoolean(true);
        var disk =
                new WholeWrites() {

                    @Override
                    public void write(byte[] bytes) throws IOException {
                        out.write(bytes, 0, isFull.get() ? 10 : bytes.length);
                        if (isFull.get()) {
                            throw new IOException("No space left on device");
                        }
                    }
                };
        var writer = writer(disk);
        write(writer, event(Level.INFO, "lost"));
        isFull.set(false);
        write(writer, event(Level.INFO, "kept"));
        // The writer may also have tried, in vain, to say how many lines are missing.
        assertThat(written().lines())
                .startsWith("2026-11-22")
                .filteredOn(line -> line.length() > 10)
                .hasSize(2)
                .startsWith("2026-11-22 09:30:00.500 INFO  UserServiceImpl: kept")
                .last()
                .asString()
                .endsWith(LogWriter.DROPPED_MESSAGE + 1);
    }

    @Test
    void theWriterGoesOnAfterAnErrorAndAnInterrupt() {
        var failures = new ArrayDeque<Error>(List.of(new OutOfMemoryError("once")));
        var writer =
                writer(
                        new WholeWrites() {

                            @Override
                            public void write(byte[] bytes) {
                                Thread.currentThread().interrupt();
                                if (!failures.isEmpty()) {
                                    throw failures.pop();
                                }
                                out.writeBytes(bytes);
                            }
                        });
        write(writer, event(Level.INFO, "lost"));
        write(writer, event(Level.INFO, "kept"));
        assertThat(written()).contains(": kept\n").contains(LogWriter.DROPPED_MESSAGE);
    }
}
