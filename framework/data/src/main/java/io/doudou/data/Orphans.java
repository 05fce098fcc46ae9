package io.doudou.data;

import io.doudou.data.engine.Backend;
import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.ServerEngine.Fate;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The server's sessions whose connections were closed during a wait. Thread-safe.
 *
 * <p>Such a session goes on with its statement. Ending it could leave half of a procedure, or
 * complete a commit that waits for a standby. So it keeps its place in the pool until it is gone.
 */
final class Orphans {

    private static final Logger LOG = System.getLogger(Orphans.class.getName());

    /** A server that never tells must not shrink the pool for good. */
    private static final int REFUSALS_MAX = 10;

    /** How often the server has refused the question about each. */
    private final Map<Backend, Integer> refusals = new ConcurrentHashMap<>();

    /** A pooler limits its sessions itself, and may have given this one to another client. */
    void add(Backend backend) {
        if (!backend.isShared()) {
            refusals.putIfAbsent(backend, 0);
        }
    }

    int count() {
        return refusals.size();
    }

    /**
     * Forgets those that are gone, or on a server that the address no longer leads to.
     *
     * @param other a connection of the driver, in auto-commit mode
     * @throws SQLException if that connection is lost
     */
    void review(Connection other) throws SQLException {
        var known = List.copyOf(refusals.keySet());
        if (known.isEmpty()) {
            return;
        }
        var asked = Backend.of(other, known.getFirst().engine());
        for (var orphan : known) {
            if (asked.isEmpty()) {
                refused(orphan, "the server does not identify itself");
            } else if (!asked.get().server().equals(orphan.server()) || isOver(orphan, other)) {
                refusals.remove(orphan);
            }
        }
    }

    private boolean isOver(Backend orphan, Connection other) throws SQLException {
        try {
            var fate = orphan.engine().endIfHarmless(orphan, other);
            if (fate == Fate.ENDED) {
                LOG.log(
                        Level.INFO,
                        "ended the database session %s, whose connection was closed"
                                .formatted(orphan.id()));
            }
            return fate != Fate.WORKING;
        } catch (SQLException failure) {
            if (FailureCodes.isConnectionLost(failure)) {
                throw failure;
            }
            refused(orphan, String.valueOf(failure.getMessage()));
            return false;
        }
    }

    private void refused(Backend orphan, String reason) {
        refusals.computeIfPresent(orphan, (_, count) -> Math.min(count + 1, REFUSALS_MAX));
        if (refusals.remove(orphan, REFUSALS_MAX)) {
            LOG.log(
                    Level.WARNING,
                    "the database session %s may outlast its closed connection, and hold locks: %s"
                            .formatted(orphan.id(), reason));
        }
    }
}
