package io.doudou.cli;

import io.doudou.cli.cluster.ClusterClient;
import io.doudou.cli.cluster.PingSeries;
import io.doudou.cli.cluster.Seed;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou cluster ping}: measures the response time of a member over UDP and TCP.
 */
@Command(
        name = "ping",
        header = "Measure whether and how fast members respond over UDP and TCP.",
        description = {
            "",
            "Members use UDP for probes and gossip, and TCP to exchange whole member lists.",
            "Where UDP is blocked, a cluster still forms, but it notices all changes late.",
            "",
            "  doudou cluster ping --seed 10.0.0.5:7946",
            "  doudou cluster ping --seed 10.0.0.5:7946 usersvc-2    a member, by its name",
            ""
        })
final class Ping implements Callable<Integer> {

    private static final int COUNT_MAX = 1000;

    private final CommandContext context;
    private final Terminal terminal;

    @Mixin private final ClusterOptions options = new ClusterOptions();

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of pings for each protocol. Default: ${DEFAULT-VALUE}.")
    private int count;

    @Parameters(
            paramLabel = "NODE",
            arity = "0..1",
            description = "The name of a member. Default: the seed itself.")
    private Optional<String> node = Optional.empty();

    Ping(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() {
        if (count < 1 || count > COUNT_MAX) {
            throw Failure.usageError("--count must be 1 to " + COUNT_MAX + ", not " + count);
        }
        var client = options.client(context);
        // Reading the list first distinguishes a wrong key or label from an absent member.
        var view = client.fetchView();
        if (node.isEmpty()) {
            return ping(client, view.seenBy(), "");
        }
        var member = view.member(node.get()).orElseThrow(() -> unknown(node.get(), view.seenBy()));
        return ping(client, member.address(), node.get());
    }

    private int ping(ClusterClient client, Seed address, String name) {
        terminal.line(name.isEmpty() ? address.toString() : name + " at " + address);
        var udp = PingSeries.of(count, () -> client.pingOverUdp(address, name));
        terminal.line("  UDP  " + udp.text());
        var tcp = PingSeries.of(count, () -> client.pingOverTcp(address, name));
        terminal.line("  TCP  " + tcp.text());
        if (udp.hasResponse() && tcp.hasResponse()) {
            return 0;
        }
        throw new Failure(failureMessage(udp, tcp, address, name));
    }

    private static String failureMessage(
            PingSeries udp, PingSeries tcp, Seed address, String name) {
        if (tcp.hasResponse()) {
            return "UDP is blocked on the way to %s or back: open port %s for UDP, too"
                    .formatted(address, address.port());
        }
        var who = name.isEmpty() ? address.toString() : "the member " + name;
        return udp.hasResponse()
                ? "TCP is blocked on the way to %s: open port %s for TCP, too"
                        .formatted(address, address.port())
                : who + " does not respond; it stopped, or another one has its address";
    }

    private static Failure unknown(String name, Seed seenBy) {
        return new Failure(
                seenBy + " has no member '" + name + "'; doudou cluster members lists them");
    }
}
