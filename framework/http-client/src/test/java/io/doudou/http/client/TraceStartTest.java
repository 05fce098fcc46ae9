package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.call.TraceParent;
import io.doudou.client.RemoteServices;
import io.doudou.http.Call;
import io.doudou.http.wire.PlaceholderParent;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Calls without a trace begin one. */
class TraceStartTest {

    private static final String DEFAULTS = "--defaults=0.3.0";

    @Test
    void theCallsOfOneRequestShareASampledTraceThatDoudouServersIgnore() throws IOException {
        var sent = sent(List.of("r-1", "r-1", "r-2", "", ""), Map.of(), DEFAULTS);

        assertThat(sent.get(0)).isEqualTo(sent.get(1));
        assertThat(sent.subList(1, 5)).doesNotHaveDuplicates();
        for (var header : sent) {
            assertThat(TraceParent.parse(header).orElseThrow().flags()).isEqualTo("01");
            assertThat(PlaceholderParent.unlessPlaceholder(header)).isEmpty();
        }
    }

    @Test
    void withEarlierDefaultsOnlyASettingStartsTraces() throws IOException {
        assertThat(sent(List.of("r"), Map.of(), "--defaults=0.2.0")).containsExactly("");
        assertThat(
                        sent(List.of("r"), Map.of(), "--defaults=0.2.0", "--client-trace-start=on")
                                .getFirst())
                .endsWith("-01");
    }

    @Test
    void settingsLimitTheSampledShareOrSendNothing() throws IOException {
        var ids = IntStream.range(0, 300).mapToObj(i -> "r-" + i).toList();

        assertThat(sent(ids, Map.of(), "--client-trace-percent=10"))
                .filteredOn(header -> header.endsWith("-01"))
                .hasSizeBetween(15, 45);
        assertThat(sent(ids, Map.of(), "--client-trace-percent=0"))
                .allMatch(header -> header.endsWith("-00"));
        assertThat(sent(List.of("r"), Map.of(), DEFAULTS, "--client-trace-start=off"))
                .containsExactly("");
    }

    @Test
    void aTraceOfAFilterIsKeptAlsoInAnotherFormat() throws IOException {
        var own = "00-%s-%s-00".formatted("1".repeat(32), "1".repeat(16));

        assertThat(sent(List.of("r"), Map.of("traceparent", own), DEFAULTS)).containsExactly(own);
        assertThat(PlaceholderParent.unlessPlaceholder(own)).contains(own);
        assertThat(sent(List.of("r"), Map.of("x-b3-traceid", "1"), DEFAULTS)).containsExactly("");
    }

    @Test
    void aBrokenHeaderOfTheConsoleIsIgnored() throws IOException {
        assertThat(sent(List.of("r"), Map.of("Doudou-Trace", "abc"), DEFAULTS))
                .isEqualTo(sent(List.of("r"), Map.of(), DEFAULTS));
    }

    /** The {@code traceparent} of one call for each request id. */
    private static List<String> sent(
            List<String> requestIds, Map<String, String> headers, String... flags)
            throws IOException {
        var received = new CopyOnWriteArrayList<RawNode.ReceivedRequest>();
        try (var node = RawNode.responding(RawNode.ok("1"), received::add)) {
            var arguments = new ArrayList<>(List.of(flags));
            arguments.add("--stock=" + node.address());
            try (var services = RemoteServices.from(arguments.toArray(String[]::new))) {
                headers.forEach((name, value) ->
                        services.filter((attempt, next) -> {
                            attempt.header(name, value);
                            next.run();
                        }));
                var stock = services.client("stock");
                for (var id : requestIds) {
                    CallScope.named(id).call(() -> stock.reply(Call.of("Get", "GET", "/")));
                }
            }
        }
        return received.stream()
                .map(request -> Objects.toString(request.header("traceparent"), ""))
                .toList();
    }
}
