package io.doudou.http.socket;

import io.doudou.registry.Sighting;
import io.doudou.time.Breakpoints;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Whether a node is alive, according to its registry and its responses. Calls that wait for a
 * response check this every {@link ClientLoop#CHECK_INTERVAL}. Thread-safe.
 */
final class Liveness {

    /**
     * A reason not to wait for the node.
     *
     * @param isCertain whether no response will come; otherwise a call is aborted only if it can be
     *     retried at another node
     * @param reason the last part of an error message
     */
    record Doubt(boolean isCertain, String reason) {}

    /** The result of a {@link Probe}. */
    enum ProbeResult {
        RESPONDS,
        /** Connections can be opened, but no response arrives. */
        SILENT,
        /** No connection could be opened for a while. */
        CUT_OFF
    }

    /** A response that is read for as long as the node sends. */
    interface ActiveReader {

        /**
         * The node will send nothing more. May be called more than once.
         *
         * @param reason the last part of an error message
         */
        void nodeIsGone(String reason);
    }

    private final Set<ActiveReader> readers = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private Sighting.Status status = Sighting.Status.ALIVE;
    private ProbeResult probeResult = ProbeResult.RESPONDS;

    private volatile Optional<Doubt> doubt = Optional.empty();

    /** Whether there was a response since the last {@link #resetResponded}. */
    private volatile boolean hasResponded = true;

    /** The reason not to wait for the node; empty while it is believed to be alive. */
    Optional<Doubt> doubt() {
        return doubt;
    }

    /** Notifies a reader when the node is gone, until it has {@linkplain #ended ended}. */
    void began(ActiveReader reader) {
        readers.add(reader);
        notifyReaders();
    }

    void ended(ActiveReader reader) {
        readers.remove(reader);
    }

    /** Notes the status in the registry, perhaps the last one before the node was removed there. */
    void registered(Sighting.Status now) {
        synchronized (this) {
            status = now;
            doubt = computeDoubt();
        }
        notifyReaders();
    }

    /** Notes the result of a probe. */
    void probed(ProbeResult now) {
        synchronized (this) {
            probeResult = now;
            doubt = computeDoubt();
        }
        notifyReaders();
    }

    /** Notes that a connection was opened for a call, so that the node is not cut off. */
    void connected() {
        synchronized (this) {
            if (probeResult == ProbeResult.CUT_OFF) {
                probeResult = ProbeResult.SILENT;
                doubt = computeDoubt();
            }
        }
    }

    /** Notes that part of a response has arrived, on any connection. */
    void noteResponse() {
        // It is nearly always set already, and reading it does not slow other threads down.
        if (!hasResponded) {
            hasResponded = true;
            probed(ProbeResult.RESPONDS);
        }
    }

    /** Forgets earlier responses, to wait for the next one. */
    void resetResponded() {
        hasResponded = false;
    }

    boolean hasResponded() {
        return hasResponded;
    }

    private void notifyReaders() {
        doubt.filter(Doubt::isCertain)
                .ifPresent(sure -> readers.forEach(reader -> reader.nodeIsGone(sure.reason())));
    }

    private Optional<Doubt> computeDoubt() {
        if (Breakpoints.areExpected()) {
            // On one machine, the connections of a process that has ended are closed anyway.
            return Optional.empty();
        }
        var isSilent = probeResult != ProbeResult.RESPONDS;
        if (status == Sighting.Status.DEAD) {
            return Optional.of(new Doubt(true, "the registry says that the node is dead"));
        }
        if (status == Sighting.Status.LEFT && isSilent) {
            return Optional.of(
                    new Doubt(true, "the node is no longer registered and does not respond"));
        }
        if (probeResult == ProbeResult.CUT_OFF) {
            return Optional.of(new Doubt(true, "no connection to the node can be opened"));
        }
        if (isSilent) {
            return Optional.of(new Doubt(false, "the node is unresponsive"));
        }
        return status == Sighting.Status.SUSPECT
                ? Optional.of(new Doubt(false, "the registry suspects that the node is dead"))
                : Optional.empty();
    }
}
