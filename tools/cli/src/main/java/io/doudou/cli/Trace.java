package io.doudou.cli;

import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.trace.TraceText;
import io.doudou.codec.tree.Json;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The command {@code doudou trace}: prints a trace of the console, or lists traces. */
@Command(
        name = "trace",
        header = "Print the steps of a request across services, with their log lines.",
        description = {
            "",
            "Asks any running node, which asks the others; they need GDD_MANAGE_ENABLE=true.",
            "",
            "  doudou trace                            the latest failed and the slowest requests",
            "  doudou trace 4bf92f3577b34da6a3ce929d0e0e4736",
            "  doudou trace order-7 --node 10.0.0.5:6061",
            ""
        })
final class Trace implements Runnable {

    private static final String LISTED = "10";

    private final CommandContext context;

    @Mixin private final NodeOptions options = new NodeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "A trace id, or a request id as in the header X-Request-ID.")
    private Optional<String> id = Optional.empty();

    Trace(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var client = options.consoleClient(context);
        var text = new TraceText(context.terminal());
        // Nodes that were never asked may be late the first time.
        var failed = list(client, "failed");
        if (id.isPresent()) {
            print(
                    client.send("GET", "/api/trace", List.of(Map.entry("id", id.get()))),
                    text::waterfall);
        } else {
            var isLate = ManagementClient.hasLateNode(failed);
            var lists = Json.object().put("failed", isLate ? list(client, "failed") : failed);
            print(lists.put("slow", list(client, "slow")), text::lists);
        }
    }

    private static Json list(ManagementClient client, String kind) {
        return client.send(
                "GET", "/api/traces", List.of(Map.entry("kind", kind), Map.entry("max", LISTED)));
    }

    private void print(Json json, Consumer<Json> asText) {
        options.print(context.terminal(), json, () -> asText.accept(json));
    }
}
