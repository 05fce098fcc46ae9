package io.doudou.management.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.Json;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Joins the answers of nodes that keep a history and count failures, and of older ones. */
class MixedReleasesTest {

    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");

    @Test
    void callersTellSinceWhenAServiceFailsAndThatItsNodeDied() {
        var caller = Json.object().put("called", List.of(failing(40), failing(12), failing(9)));
        caller.put("changes", List.of(change("died", 0), change("of a later release", 0)));
        var gateway = Json.object().put("changes", List.of(change("left", 10)));
        var older = Json.object().put("edges", List.<Json>of()).put("health", "up");

        var history =
                HistoryView.of(
                        "stock",
                        all(
                                node("a", "shop", caller),
                                node("b", "gateway", gateway),
                                node("old", "stock", older)),
                        NOW);

        assertThat(history.at("errorsFrom").text()).isEqualTo("2026-11-22T09:48:00Z");
        assertThat(Nodes.column(history, "events", "kind")).containsExactly("died");
        assertThat(history.at("withoutHistory").compact()).isEqualTo("[\"old\"]");
    }

    @Test
    void theTracesOfAnOlderNodeAreGroupedAndFilteredByTheNodeThatAsks() {
        var older = Json.object().put("traces", List.of(failed(1), failed(7), failed(8)));
        var search = Json.object().put("view", "FAILED").put("max", 9).put("sinceMicros", 5);

        var list = TraceList.of(all(node("old", "stock", older)), search);

        assertThat(Nodes.column(list, "traces", "traceId")).containsExactly("t8", "t7");
        assertThat(list.at("groups").elements())
                .singleElement()
                .asString()
                .contains("count=2", "atLeast=true");
    }

    @Test
    void aFailureThatWasPassedOnIsListedOnlyIfItsOriginDoesNotReportIt() {
        var origin = group(1, "Report").put("service", "stock");
        var passedOn =
                List.of(
                        group(2, "A").put("passedOnFrom", "stock Report"),
                        group(3, "B").put("passedOnFrom", "stock Count"));
        var answers =
                List.of(
                        node("a", "stock", Json.object().put("groups", List.of(origin))),
                        node("b", "shop", Json.object().put("groups", passedOn)));

        assertThat(FailureGroups.of(answers, 0))
                .extracting(each -> each.at("name").text())
                .containsExactlyInAnyOrder("Report", "B");
    }

    private static Json.Members group(long start, String method) {
        return failed(start)
                .copy()
                .put("service", "shop")
                .put("name", method)
                .put("failed", true)
                .put("count", 5);
    }

    private static Json failed(long start) {
        return Json.object()
                .put("traceId", "t" + start)
                .put("service", "stock")
                .put("startMicros", start)
                .put("error", "Gone: shelf " + start);
    }

    private static Json failing(int minutesAgo) {
        return Json.object()
                .put("at", NOW.getEpochSecond() - 60L * minutesAgo)
                .put("traffic", Json.object().put("count", 3).put("errors", 3));
    }

    private static Json change(String kind, int delaySeconds) {
        return Json.object()
                .put("kind", kind)
                .put("node", "gone")
                .put("timeMicros", (NOW.getEpochSecond() - 720 + delaySeconds) * 1_000_000);
    }

    private static Answer node(String id, String service, Json content) {
        return new Answer(
                Optional.empty(),
                Json.object()
                        .put("node", id)
                        .put("instance", id)
                        .put("services", List.of(Json.object().put("name", service)))
                        .put("content", content));
    }

    private static Gathered all(Answer... answers) {
        return Gathered.of(List.of(answers), "");
    }
}
