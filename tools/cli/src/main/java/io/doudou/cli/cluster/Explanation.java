package io.doudou.cli.cluster;

import io.doudou.gossip.ProbeAnswer;
import io.doudou.gossip.wire.Envelope;
import io.doudou.gossip.wire.Refusal;

/** Explains in a sentence why a member did not respond, and what to try. */
final class Explanation {

    private Explanation() {}

    /**
     * @param labelIsWrong whether the same query without a label gets a response
     */
    static String of(ProbeAnswer<?> result, Seed seed, Envelope envelope, boolean labelIsWrong) {
        return switch (result) {
            case ProbeAnswer.Told<?> success -> seed + " answers";
            case ProbeAnswer.HostUnknown<?>() ->
                    "cannot resolve %s".formatted(Printable.of(seed.host()));
            case ProbeAnswer.NobodyThere<?>() ->
                    ("nothing is listening at %s. Is the member running, and is this its gossip"
                                    + " port (GDD_MEM_PORT), not its HTTP port?")
                            .formatted(seed);
            case ProbeAnswer.OutOfReach<?>(var why) ->
                    "%s is unreachable: %s".formatted(seed, Printable.of(why));
            case ProbeAnswer.NothingCame<?>(var waited) ->
                    "%s did not respond within %s ms. Is a firewall in the way, or is its process suspended?"
                            .formatted(seed, waited.toMillis());
            case ProbeAnswer.HungUp<?>() -> connectionClosed(seed, envelope, labelIsWrong);
            case ProbeAnswer.Unreadable<?>(var why) -> unreadable(seed, why);
            case ProbeAnswer.TurnedAway<?>(var text) -> rejected(seed, text, envelope);
        };
    }

    private static String connectionClosed(Seed seed, Envelope envelope, boolean labelIsWrong) {
        if (labelIsWrong) {
            return "the cluster of %s has no label: leave out --label".formatted(seed);
        }
        var label =
                envelope.label().isEmpty()
                        ? "a label (set it with --label)"
                        : "another label than '" + Printable.of(envelope.label()) + "'";
        return "%s closed the connection: its cluster has %s, or it is not a member of a cluster"
                .formatted(seed, label);
    }

    private static String unreadable(Seed seed, Refusal why) {
        return switch (why) {
            case KEY_MISSING ->
                    "the cluster of %s is encrypted: give its key with --key or GDD_MEM_KEY"
                            .formatted(seed);
            case KEY_DIFFERS -> "the cluster of %s has another key".formatted(seed);
            case NOT_ENCRYPTED ->
                    "the cluster of %s is not encrypted: leave out --key".formatted(seed);
            case LABEL_DIFFERS -> "the cluster of %s has another label".formatted(seed);
            case ENCRYPTION_VERSION,
                    CHECKSUM_DIFFERS,
                    COMPRESSION,
                    UNKNOWN_TYPE,
                    MALFORMED,
                    EMPTY,
                    TRUNCATED,
                    TOO_LARGE,
                    DIALECT_DIFFERS,
                    VERSIONS_DIFFER ->
                    "%s does not speak the protocol of a cluster: %s. Is this its HTTP port?"
                            .formatted(seed, why.sentence());
        };
    }

    /** Members of all releases send one of two sentences when only one side encrypts. */
    private static String rejected(Seed seed, String text, Envelope envelope) {
        if (text.contains("encryption is not configured")) {
            return unreadable(seed, Refusal.NOT_ENCRYPTED);
        }
        if (text.contains("is not encrypted")) {
            return unreadable(seed, Refusal.KEY_MISSING);
        }
        return envelope.keyRing().isEmpty()
                ? seed + " refused: " + Printable.of(text)
                : seed + " refused; does its cluster use this key? It says: " + Printable.of(text);
    }
}
