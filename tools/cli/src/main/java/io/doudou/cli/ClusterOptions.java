package io.doudou.cli;

import io.doudou.cli.cluster.ClusterClient;
import io.doudou.cli.cluster.Seed;
import io.doudou.cli.project.Failure;
import io.doudou.gossip.Keys;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.Envelope;
import io.doudou.gossip.wire.KeyRing;

import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options that all commands for gossip clusters share: seed, key, label, dialect and timeout.
 */
final class ClusterOptions {

    @Option(
            names = "--seed",
            paramLabel = "HOST:PORT",
            description = {
                "A member to ask; several, separated by commas, are tried in turn."
                        + " Default: GDD_MEM_SEED, else localhost:56199."
            })
    private Optional<String> seed = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = {
                "The key of an encrypted cluster: 16, 24 or 32 bytes in Base64 or hexadecimal."
                        + " Default: GDD_MEM_KEY, which other users of this machine cannot see."
            })
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "The label of the cluster. Default: GDD_MEM_LABEL.")
    private Optional<String> label = Optional.empty();

    @Option(
            names = "--dialect",
            paramLabel = "DIALECT",
            description = {
                "Fail unless members write hosts in this dialect: memberlist or go-doudou."
                        + " Default: accept both."
            })
    private Optional<String> dialect = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "3",
            description = "How long to wait for a response. Default: ${DEFAULT-VALUE}.")
    private double timeoutSeconds = 3;

    /** A client for the cluster that these options describe. */
    ClusterClient client(CommandContext context) {
        var seeds = Seed.list(optionOrEnvironment(seed, "GDD_MEM_SEED", context));
        return client(context, seeds.isEmpty() ? List.of(new Seed("localhost", Seed.PORT)) : seeds);
    }

    /** A client with the label, key and timeout of these options, and other seeds. */
    ClusterClient client(CommandContext context, List<Seed> seeds) {
        var envelope =
                Envelope.plain()
                        .withLabel(optionOrEnvironment(label, "GDD_MEM_LABEL", context))
                        .withKeyRing(
                                ring(
                                        key.orElseGet(() ->
                                                Secrets.ofEnvironment("GDD_MEM_KEY", context))));
        return new ClusterClient(
                seeds, envelope, dialect.map(ClusterOptions::dialect), timeout(), context.ticker());
    }

    private static String optionOrEnvironment(
            Optional<String> option, String variable, CommandContext context) {
        return option.orElseGet(() -> context.environment().getOrDefault(variable, ""));
    }

    private Duration timeout() {
        if (!(timeoutSeconds >= 0.001 && timeoutSeconds <= 3600)) {
            throw Failure.usageError(
                    "--timeout must be 0.001 to 3600 seconds, not " + timeoutSeconds);
        }
        return Duration.ofNanos((long) (timeoutSeconds * 1e9));
    }

    private static Dialect dialect(String name) {
        for (var dialect : Dialect.values()) {
            if (ClusterClient.dialectName(dialect).equals(name)) {
                return dialect;
            }
        }
        throw Failure.usageError("--dialect must be memberlist or go-doudou, not '" + name + "'");
    }

    private static KeyRing ring(String list) {
        try {
            return Keys.ring(list);
        } catch (IllegalArgumentException noKey) {
            throw Failure.usageError("--key must be 16, 24 or 32 bytes in Base64 or hexadecimal");
        }
    }
}
