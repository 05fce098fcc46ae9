package io.doudou.cli;

import io.doudou.cli.cluster.Printable;
import io.doudou.codec.tree.Json;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.List;

/** The command {@code doudou threads}: prints a thread dump of a running node. */
@Command(
        name = "threads",
        header = "Print the threads of a running node, virtual ones too.",
        description = {
            "",
            "Threads with the same stack are printed once, and virtual threads that run come"
                    + " first.",
            "The node needs GDD_MANAGE_ENABLE=true.",
            "",
            "  doudou threads --node 10.0.0.5:6061",
            ""
        })
final class Threads implements Runnable {

    private final CommandContext context;

    @Mixin private final NodeOptions options = new NodeOptions();

    Threads(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var dump = options.client(context).send("GET", "/api/threads", List.of());
        options.print(
                context.terminal(), dump, () -> dump.at("groups").elements().forEach(this::print));
    }

    private void print(Json group) {
        var head =
                "%s %s %s %s"
                        .formatted(
                                group.at("count").text(),
                                group.at("virtual").isTrue() ? "virtual" : "platform",
                                group.at("state").text(),
                                group.at("names").text());
        context.terminal().line(Printable.of(head.strip()));
        group.at("stack")
                .text()
                .lines()
                .forEach(it -> context.terminal().line("    at " + Printable.of(it)));
        context.terminal().line("");
    }
}
