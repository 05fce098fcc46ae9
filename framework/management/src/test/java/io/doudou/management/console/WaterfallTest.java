package io.doudou.management.console;

import static io.doudou.management.console.Nodes.column;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.Json;
import io.doudou.registry.Sighting;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Joins spans that real nodes seldom have: with other clocks, gaps, loops and repeats. */
class WaterfallTest {

    private static Json.Members span(
            String id, String parent, String kind, long start, long millis) {
        return Json.object()
                .put("traceId", "t")
                .put("spanId", id)
                .put("parentId", parent)
                .put("kind", kind)
                .put("service", "shop")
                .put("name", kind)
                .put("status", 200)
                .put("startMicros", 1_000_000_000 + start * 1000)
                .put("durationMicros", millis * 1000);
    }

    private static Answer node(String id, Json... spans) {
        var content = Json.object().put("spans", List.of(spans));
        return new Answer(
                Optional.empty(),
                Json.object().put("node", id).put("instance", id).put("content", content));
    }

    private static Json trace(Reply... replies) {
        return new Waterfall("t", Gathered.of(List.of(replies), "")).json();
    }

    @Test
    void aNodeWithAnotherClockIsDrawnInsideItsCall() {
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "", "server", 0, 100),
                                span("2", "1", "client", 10, 80)),
                        node(
                                "b",
                                span("4", "3", "sql", -4990, 50),
                                span("3", "2", "server", -5000, 70)));
        assertThat(column(trace, "spans", "depth")).containsExactly("0", "1", "2", "3");
        assertThat(trace.at("spans").compact()).contains("\"start\":15,", "\"start\":25,");
        assertThat(trace.at("cause", "message").text())
                .isEqualTo("shop: sql took 50.0 of 100.0 ms");
    }

    @Test
    void aStatementInALoopCountsAsOneStep() {
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "", "server", 0, 100),
                                span("2", "1", "sql", 0, 20),
                                span("3", "1", "sql", 20, 25),
                                span("4", "1", "sql", 50, 20)));
        assertThat(trace.at("cause"))
                .hasToString(
                        "{spanId=3, kind=time, message=shop: sql, 3 times, took 65.0 of 100.0 ms}");
    }

    @Test
    void aSlowRequestIsNotExplainedByADeliveryThatItDidNotWaitFor() {
        assertThat(causeBeforeASlowDelivery(100)).isEqualTo("shop: sql took 99.0 of 100.0 ms");
        assertThat(causeBeforeASlowDelivery(5)).isEqualTo("shop: mail took 3000.0 of 5000.0 ms");
    }

    private static String causeBeforeASlowDelivery(long requestMillis) {
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "", "server", 0, requestMillis),
                                span("2", "1", "publish", 0, 1),
                                span("3", "1", "sql", 1, requestMillis - 1),
                                span("4", "2", "receive", 1, 4999),
                                span("5", "4", "sql", 2, 3000).put("name", "mail")));
        return trace.at("cause", "message").text();
    }

    @Test
    void theCauseIsTheFailureThatReachedTheTopAndNotADeeperOneThatWasMended() {
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "", "server", 0, 100).put("failed", true),
                                span("2", "1", "server", 0, 50),
                                span("3", "2", "sql", 0, 10).put("failed", true),
                                span("4", "1", "sql", 60, 10).put("failed", true)));
        assertThat(trace.at("cause", "spanId").text()).isEqualTo("4");
    }

    @Test
    void theSpansOfADeadNodeAreNamedAsGone() {
        var dead =
                Peer.of(
                                List.of(
                                        new Sighting(
                                                "stock",
                                                "s",
                                                "http://127.0.0.1:1",
                                                Sighting.Status.DEAD,
                                                Map.of())),
                                "http")
                        .getFirst();
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "", "client", 0, 9).put("target", "service:stock"),
                                span("3", "2", "server", 1, 1)),
                        new Missing(dead, Missing.Reason.DEAD, "It is dead."));
        assertThat(column(trace, "gaps", "message").getFirst())
                .isEqualTo("stock has no spans of this call. 127.0.0.1:1: It is dead.");
        assertThat(column(trace, "gaps", "spanId")).containsExactly("1", "3");
    }

    @Test
    void spansThatAreTheirOwnAncestorsAreShownOnce() {
        var trace =
                trace(
                        node(
                                "a",
                                span("1", "2", "server", 0, 9),
                                span("2", "1", "server", 1, 1),
                                span("3", "3", "sql", 2, 1)));
        assertThat(column(trace, "spans", "spanId")).containsExactly("1", "2", "3");
    }

    @Test
    void theTimeOfSpansThatWereNotKeptIsNotTheHandlers() {
        var crowded = span("1", "", "server", 0, 100).put("droppedSpans", 202);
        crowded.put("attributes", Json.object().put("droppedMicros", "90000"));

        assertThat(trace(node("a", crowded)).at("cause", "message").text())
                .startsWith("202 steps below")
                .endsWith("90.0 of 100.0 ms");
    }
}
