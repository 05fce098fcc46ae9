package io.doudou.protobuf;

import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.protocol.NodeCall;
import io.doudou.protocol.Outcome;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Agrees with one node on how to read the messages of its procedures. Thread-safe.
 *
 * <p>A call states the fingerprint of its {@link Layout}. A node with another one refuses the call
 * before the method runs, and the client repeats it with a description, which later calls have from
 * the start. The node decodes the request by that description, and responds in JSON. A call that
 * cannot be repeated always has the description. Other servers ignore the header.
 */
public final class LayoutNegotiation {

    private final Function<NodeCall, String> targets;
    private final Map<Key, Agreement> agreements = new ConcurrentHashMap<>();

    private record Key(String procedure, Layout layout) {}

    /** One request to the node. */
    @FunctionalInterface
    public interface Attempt {
        /**
         * @param header the value of {@link Layout#HEADER}; empty for none
         * @param isJson whether the messages must be plain JSON, which needs no description
         */
        Outcome send(String header, boolean isJson);
    }

    /**
     * @param targets returns the service and the procedure of a call, as a request names them
     */
    public LayoutNegotiation(Function<NodeCall, String> targets) {
        this.targets = targets;
    }

    /** Makes a call, with one request or two. */
    public Outcome call(NodeCall call, boolean isRepeatable, Attempt attempt) {
        var layout = call.shape().flatMap(Layout::of);
        return layout.isEmpty()
                ? attempt.send("", false)
                : agreement(call, layout.get()).call(isRepeatable, attempt);
    }

    /** The fault for a refusal that arrives when the call can no longer be repeated. */
    public static Fault conclusive(Fault refusal) {
        return CallerLayout.asksForDescription(refusal)
                ? CallerLayout.incompatible(
                        "the stream", "the node has another version of the messages")
                : refusal;
    }

    private Agreement agreement(NodeCall call, Layout layout) {
        var key = new Key(call.procedure(), layout);
        var known = agreements.get(key);
        return known != null
                ? known
                : agreements.computeIfAbsent(key, _ -> new Agreement(targets.apply(call), layout));
    }

    /** The state for one procedure. */
    private static final class Agreement {
        private final String target;
        private final Layout layout;
        private final String brief;
        private final WarnOnce warning = new WarnOnce();
        private volatile boolean isDifferent;

        /** Null until it is needed; equal to {@link #brief} if the layout is too large. */
        private volatile @Nullable String described;

        Agreement(String target, Layout layout) {
            this.target = target;
            this.layout = layout;
            this.brief = target + " " + layout.fingerprint();
        }

        Outcome call(boolean isRepeatable, Attempt attempt) {
            if (!isRepeatable) {
                return conclusive(attempt.send(described(), false));
            }
            if (!isDifferent) {
                var outcome = attempt.send(brief, false);
                if (!asksForDescription(outcome)) {
                    return outcome;
                }
                isDifferent = true;
            }
            var header = described();
            if (header.equals(brief) && warning.isDue()) {
                warnOfJson();
            }
            return conclusive(attempt.send(header, header.equals(brief)));
        }

        private void warnOfJson() {
            System.getLogger(LayoutNegotiation.class.getName())
                    .log(
                            Level.WARNING,
                            target
                                    + ": the node has another version of the messages, which are"
                                    + " too large to compare. Calls use JSON, where a renamed"
                                    + " optional value is lost: deploy the same version on both"
                                    + " sides, or keep old names with @JsonName");
        }

        private String described() {
            var known = described;
            if (known == null) {
                known = layout.described().map(stated -> target + " " + stated).orElse(brief);
                described = known;
            }
            return known;
        }

        /**
         * If that refusal left a method as its fault, the method's own caller would run it again.
         */
        private Outcome conclusive(Outcome outcome) {
            return outcome instanceof Outcome.Failed failed && asksForDescription(failed)
                    ? new Outcome.Failed(
                            failed.headers(),
                            CallerLayout.incompatible(
                                    target, "the node has another version of the messages"))
                    : outcome;
        }

        private static boolean asksForDescription(Outcome outcome) {
            return outcome instanceof Outcome.Failed failed
                    && CallerLayout.asksForDescription(failed.fault());
        }
    }
}
