package io.doudou.management.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.within;

import io.doudou.call.SpanRecorder;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problem;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the recorder keeps of more than it can hold, and what it never keeps. */
class RecorderLimitsTest {

    private final ManualTicker ticker = new ManualTicker();
    private final Recorder recorder = new Recorder(Settings.none(), ticker, new Random(1));
    private final SpanRecorder database = recorder.resources().orElseThrow();

    @Test
    void rareFailedAndSlowTracesSurviveFloodsOfGoodFailedAndSlowOnes() {
        var failed = run("work", span -> span.failed(new ArithmeticException()));
        var slow = run("work", _ -> ticker.advance(Duration.ofSeconds(3)));
        var ordinary = run("work", _ -> {});

        var frequent = new IllegalStateException();
        for (int i = 0; i < 2000; i++) {
            run("work", _ -> {});
            run("work", span -> span.failed(frequent));
            run("work", _ -> ticker.advance(Duration.ofMillis(50)));
        }

        assertThat(recorder.store().all())
                .contains(failed.part, slow.part)
                .doesNotContain(ordinary.part);
        var slowest =
                new TraceSearch(TraceQuery.of(TraceQuery.View.SLOW, 1), 0)
                        .in(recorder.store().all());
        assertThat(slowest).extracting(TraceSummary::traceId).containsExactly(slow.part.traceId());
    }

    @Test
    void aRequestToKeepATraceIsSentOnceAndKeepsOnlyThatTrace() {
        var wanted = run("work", _ -> {});
        var other = run("work", _ -> {});
        var requests = new KeepRequests();
        requests.add("node", new KeepRequests.Request(wanted.part.traceLow, -7));

        KeepRequests.parse(requests.take("node")).forEach(recorder.store()::keep);
        for (int i = 0; i < 1100; i++) {
            run("work", _ -> {});
        }

        assertThat(recorder.store().all()).contains(wanted.part).doesNotContain(other.part);
        assertThat(requests.take("node")).isEmpty();
    }

    @Test
    void aLargeTraceKeepsItsSlowStatementAndCountsWhatItDropped() {
        var first =
                run(
                        "work",
                        span -> {
                            for (int i = 0; i < 1000; i++) {
                                database.begin("select", Map.of("db.query.text", "select c" + i))
                                        .close();
                                span.log(800, "shop", () -> "line", null);
                            }
                            try (var _ = database.begin("slow", Map.of())) {
                                ticker.advance(Duration.ofSeconds(1));
                            }
                        });

        var spans = first.part.spans().stream().map(span -> span.read(0)).toList();
        var root = spans.getFirst();
        assertThat(spans).extracting(Span::name).contains("slow");
        assertThat(root.droppedSpans()).isPositive().isEqualTo(1002 - spans.size());
        assertThat(root.droppedLogs()).isPositive().isEqualTo(1000 - root.logs().size());
    }

    @Test
    void memoryAndNamesAreBoundedAndAllTrafficIsCounted() {
        var large = "x".repeat(100_000);
        var failure = new IllegalStateException(large);
        int runs = 600;
        for (int i = 0; i < runs; i++) {
            var name = i + large;
            int lines = i % 40;
            run(
                    name,
                    span -> {
                        database.begin(name, Map.of("db.query.text", large, "db.system.name", name))
                                .close();
                        for (int line = 0; line < lines; line++) {
                            span.log(1000, name, () -> large, null);
                        }
                        span.failed(failure);
                    });
        }

        var parts = recorder.store().all();
        assertThat(parts).allMatch(part -> part.bytes() <= TracePart.BYTES_MAX);
        assertThat(parts.stream().mapToInt(TracePart::bytes).sum()).isLessThan(8 << 20);
        assertThat(recorder.sites().all()).hasSizeLessThan(runs);
        assertThat(Edges.of(recorder).stream().mapToLong(edge -> edge.traffic().count()).sum())
                .isEqualTo(runs);
        assertThat(recorder.store().grant(2 << 20, true)).as("all grants were returned").isTrue();
    }

    @Test
    void trafficIsThatOfTheLastMinuteAndAddsUpAcrossNodes() {
        var fast = new Meter(Instant.EPOCH);
        var slow = new Meter(Instant.EPOCH);
        long second = Duration.ofSeconds(1).toNanos();
        slow.count(0, 100 * second, true);
        for (int i = 0; i < 980; i++) {
            fast.count(100 * second, second / 1000, false);
        }
        for (int i = 0; i < 20; i++) {
            slow.count(100 * second, second, true);
        }

        var both = fast.traffic(105 * second).plus(slow.traffic(105 * second));

        assertThat(both.count()).isEqualTo(1000);
        assertThat(both.errors()).isEqualTo(20);
        assertThat(both.rate()).isCloseTo(1000 / 60.0, within(0.01));
        assertThat(both.percentileMicros(0.5)).isBetween(850L, 1150L);
        assertThat(both.percentileMicros(0.99)).isBetween(850_000L, 1_150_000L);
        assertThat(fast.traffic(200 * second).count()).isZero();
    }

    @Test
    void nodesThatStartedAtDifferentTimesForgetAnOperationTogether() {
        ticker.advance(Duration.ofSeconds(7));
        var later = new Recorder(Settings.none(), ticker, new Random(2));
        ticker.advance(Duration.ofSeconds(10));
        recorder.beginInProcess("stock", "Get").close();
        later.beginInProcess("stock", "Get").close();
        assertThat(traffic(later).rate()).as("since its start").isCloseTo(0.1, within(0.001));

        for (int second = 0; second < 80; second++) {
            assertThat(traffic(later).count()).isEqualTo(traffic(recorder).count());
            ticker.advance(Duration.ofSeconds(1));
        }
        assertThat(traffic(later).count()).isZero();
    }

    @Test
    void theHistoryHasEachCallOnceForAnHour() {
        for (int i = 1; i <= 300; i++) {
            recorder.beginInProcess("stock", "Get" + i % 7).close();
            ticker.advance(Duration.ofSeconds(10));
            assertThat(callsInHistory()).isEqualTo(i);
        }

        ticker.advance(Duration.ofMinutes(30));
        assertThat(callsInHistory()).as("those of 30 minutes, to a step").isBetween(177L, 180L);
        ticker.advance(Duration.ofMinutes(31));
        assertThat(callsInHistory()).isZero();
    }

    private long callsInHistory() {
        return recorder.sites().history(Span.Kind.CALL, "stock", recorder.nanos()).values().stream()
                .mapToLong(Traffic::count)
                .sum();
    }

    @Test
    void failuresAreCountedAlsoWhenTheirTracesAreGone() {
        var failure = new IllegalStateException();
        for (int i = 0; i < 2000; i++) {
            run("work", span -> span.failed(failure));
        }
        ticker.advance(Duration.ofMinutes(10));
        run("work", span -> span.failed(failure));
        run("work", span -> span.failed(new ArithmeticException()));

        assertThat(countsSince(Duration.ZERO)).containsExactly(2001L, 1L);
        assertThat(countsSince(Duration.ofMinutes(5))).containsExactly(1L, 1L);
    }

    private List<Long> countsSince(Duration start) {
        var query =
                new TraceQuery(
                        TraceQuery.View.FAILED, "", "", "", "", "", 9, start.toNanos() / 1000);
        return new TraceSearch(query, 0)
                .groups(recorder.store(), recorder.nanos()).stream()
                        .map(FailureGroup::count)
                        .toList();
    }

    @Test
    void statementsThatAlternateInALoopAreOneSpanEach() {
        var first =
                run(
                        "work",
                        _ -> {
                            for (int i = 0; i < 1000; i++) {
                                try (var _ =
                                        database.begin(
                                                "select", Map.of("db.query.text", "c" + i % 2))) {
                                    ticker.advance(Duration.ofMillis(1));
                                }
                            }
                        });

        assertThat(first.part.spans().stream().skip(1))
                .hasSize(2)
                .allSatisfy(span ->
                        assertThat(span.read(0).attributes())
                                .containsEntry("runs", "500")
                                .containsEntry("totalMicros", "500000"));
    }

    @Test
    void anInvalidFieldIsNamedWithoutItsValue() {
        var problems =
                List.of(
                        new Problem("body.items[2].size", "must be at most 9, not 4111"),
                        new Problem("iban", "must not be DE02"),
                        new Problem("body.cards.4111111111", "is required"));

        assertThat(Refusals.problems(Fault.invalid(problems)))
                .isEqualTo(
                        "body.items[2].size must be at most 9; iban is not valid; body.cards.* is"
                                + " required");
    }

    private static Traffic traffic(Recorder node) {
        return Edges.of(node).stream().map(Edge::traffic).reduce(Traffic.NONE, Traffic::plus);
    }

    @Test
    void aDuplicateKeyIsNoErrorOfTheDatabase() {
        assertThat(statementWith(new SQLException("", "23505")).isFailed()).isFalse();
        assertThat(statementWith(new SQLException("", null, 19)).failure()).isPresent();
        assertThat(traffic(recorder).errors()).isZero();

        assertThat(statementWith(new SQLException("", "42000")).isFailed()).isTrue();
        assertThat(traffic(recorder).errors()).isOne();
    }

    private LiveSpan statementWith(SQLException failure) {
        var job =
                run(
                        "work",
                        _ -> {
                            try (var span =
                                    database.begin("insert", Map.of("db.system.name", "h2"))) {
                                span.failed(failure);
                            }
                        });
        return job.part.spans().getLast();
    }

    @Test
    void exceptionsAreRecordedWithoutTheValuesThatTheyQuote() {
        recorder.program().add(getClass().getName());
        var driver = new SQLException("Duplicate entry 'secret' for key", "23505", 7);
        var failures =
                List.of(
                        driver,
                        new IllegalStateException(driver),
                        new IllegalStateException("cannot save: " + driver.getMessage(), driver),
                        new NumberFormatException("For input string: secret"),
                        catchThrowable(() -> UUID.fromString("secret")),
                        catchThrowable(() -> Span.Kind.valueOf("secret")),
                        catchThrowable(() -> ZoneId.of("secret")),
                        catchThrowable(() -> Path.of("secret\0")),
                        catchThrowable(() -> NumberFormat.getInstance().parse("secret")),
                        catchThrowable(() -> URI.create("secret://a").toURL()),
                        catchThrowable(() -> Files.size(Path.of("secret"))),
                        new IllegalStateException(
                                catchThrowable(() -> Files.size(Path.of("secret")))),
                        catchThrowable(() ->
                                Stream.of(1, 2).collect(Collectors.toMap(_ -> "secret", n -> n))),
                        catchThrowable(() -> assertThat("secret").isEmpty()),
                        // A library that is on no list.
                        catchThrowable(() -> contentOf(new File("secret"))),
                        new IllegalStateException("refused Login[user=ada, password=secret]"),
                        new IllegalStateException("sent {\"api_key\": \"a secret\"}"),
                        new Malformed("the event is invalid: secret"),
                        new IllegalStateException(
                                new Fault(404, "book.unknown", "No book secret.")),
                        new IllegalStateException(
                                "at https://ada:secret@host/a?key=secret it failed"),
                        new IllegalStateException("no driver for jdbc:h2:mem:a;PASSWORD=secret"));

        assertThat(failures)
                .allSatisfy(each ->
                        assertThat(recorder.failures().of(each, true).toString())
                                .doesNotContain("secret"));
        assertThat(recorder.failures().of(driver, false).message())
                .isEqualTo("a constraint was violated (SQL state 23505, error code 7)");
        assertThat(
                        recorder.failures()
                                .of(new IllegalArgumentException("no copies"), false)
                                .message())
                .isEqualTo("no copies");
        assertThat(Texts.origin("https://ada:secret@host:8/secret?secret"))
                .isEqualTo("https://host:8");
    }

    @Test
    void theLogLinesOfDatabaseDriversAreLeftOut() {
        var job =
                run(
                        "work",
                        span -> {
                            for (var logger :
                                    List.of(
                                            "org.mariadb.jdbc.message.server.ErrorPacket",
                                            "org.postgresql.core.v3.QueryExecutorImpl",
                                            "org.jooq.tools.LoggerListener",
                                            "com.shop.Orders")) {
                                span.log(900, logger, () -> "a line", null);
                            }
                        });

        assertThat(job.read(0).logs())
                .extracting(Span.Log::logger)
                .containsExactly("com.shop.Orders");
    }

    @Test
    void thePercentilesOfOneOperationAreCloseToItsDuration() {
        for (long micros = 1000; micros < 60_000_000; micros += micros / 50) {
            var meter = new Meter(Instant.EPOCH);
            meter.count(0, micros * 1000, false);

            assertThat(meter.traffic(0).percentileMicros(0.99))
                    .isCloseTo(micros, within(micros / 8));
        }
    }

    @Test
    void aHeaderIsReadAsItWasWrittenAndABrokenOneIsIgnored() {
        var header = new TraceHeader(-1, 0xabcdef, Long.MIN_VALUE, ";shop");

        assertThat(TraceHeader.parse(header.text())).isEqualTo(header);
        assertThat(
                        List.of(
                                "",
                                "z".repeat(49),
                                "0".repeat(32) + "-" + "0".repeat(16),
                                header.text() + "x".repeat(600)))
                .allMatch(text -> TraceHeader.parse(text) == null);
    }

    private LiveSpan run(String name, Consumer<LiveSpan> work) {
        try (var span = recorder.beginJob("shop", name)) {
            return span.call(() -> {
                work.accept(span);
                return span;
            });
        }
    }
}
