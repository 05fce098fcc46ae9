package io.doudou.http.socket;

import io.doudou.registry.Sighting;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Whether a node is alive, according to its registry and its responses. Calls that wait for a
 * response check this every {@link ClientLoop#ROUND}. Thread-safe.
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
    enum Finding {
        RESPONDS,
        /** Connections can be opened, but no response arrives. */
        SILENT,
        /** No connection could be opened for a while. */
        CUT_OFF
    }

    /** A response that is read for as long as the node sends. */
    interface Reading {

        /**
         * The node will send nothing more. May be called more than once.
         *
         * @param reason the last part of an error message
         */
        void nodeIsGone(String reason);
    }

    private final Set<Reading> readings = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private Sighting.Status status = Sighting.Status.ALIVE;
    private Finding finding = Finding.RESPONDS;

    private volatile Optional<Doubt> doubt = Optional.empty();

    /** Whether there was a response since the last {@link #listen}. */
    private volatile boolean isHeard = true;

    /** The reason not to wait for the node; empty while it is believed to be alive. */
    Optional<Doubt> doubt() {
        return doubt;
    }

    /** Notifies a reader when the node is gone, until it has {@linkplain #ended ended}. */
    void began(Reading reading) {
        readings.add(reading);
        tell();
    }

    void ended(Reading reading) {
        readings.remove(reading);
    }

    /** Notes the status in the registry, perhaps the last one before the node was removed there. */
    void registered(Sighting.Status now) {
        synchronized (this) {
            status = now;
            doubt = concluded();
        }
        tell();
    }

    /** Notes the result of a probe. */
    void found(Finding now) {
        synchronized (this) {
            finding = now;
            doubt = concluded();
        }
        tell();
    }

    /** Notes that a connection was opened for a call, so that the node is not cut off. */
    void connected() {
        synchronized (this) {
            if (finding == Finding.CUT_OFF) {
                finding = Finding.SILENT;
                doubt = concluded();
            }
        }
    }

    /** Notes that part of a response has arrived, on any connection. */
    void heard() {
        // It is nearly always set already, and reading it does not slow other threads down.
        if (!isHeard) {
            isHeard = true;
            found(Finding.RESPONDS);
        }
    }

    /** Forgets earlier responses, to wait for the next one. */
    void listen() {
        isHeard = false;
    }

    boolean isHeard() {
        return isHeard;
    }

    private void tell() {
        doubt.filter(Doubt::isCertain)
                .ifPresent(sure -> readings.forEach(reading -> reading.nodeIsGone(sure.reason())));
    }

    private Optional<Doubt> concluded() {
        var isSilent = finding != Finding.RESPONDS;
        if (status == Sighting.Status.DEAD) {
            return Optional.of(new Doubt(true, "the registry says that the node is dead"));
        }
        if (status == Sighting.Status.LEFT && isSilent) {
            return Optional.of(
                    new Doubt(true, "the node is no longer registered and does not respond"));
        }
        if (finding == Finding.CUT_OFF) {
            return Optional.of(new Doubt(true, "no connection to the node can be opened"));
        }
        if (isSilent) {
            return Optional.of(new Doubt(false, "the node does not respond to anything"));
        }
        return status == Sighting.Status.SUSPECT
                ? Optional.of(new Doubt(false, "the registry suspects that the node is dead"))
                : Optional.empty();
    }
}
