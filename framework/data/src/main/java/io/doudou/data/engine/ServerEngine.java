package io.doudou.data.engine;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A database behind a socket, which can fall silent or become a replica. */
public sealed interface ServerEngine extends Engine permits InnoDbEngine, PostgresEngine {

    /** The oldest supported version. */
    Version oldestVersion();

    /** The unit of the driver's {@code connectTimeout}. */
    TimeUnit timeoutUnit();

    /**
     * Whether a login needs {@code socketTimeout} to end, and the limit can be lifted afterwards.
     */
    boolean limitsReadsOfLogin(String url, Predicate<String> isInUrl);

    /** Whether the driver has an interface of its own for socket factories. */
    default boolean hasOwnSocketFactory() {
        return false;
    }

    /** The condition that is true if the server takes no writes. */
    String readOnlyCondition();

    /** The query for a {@link Backend}'s server, user, id, client, read-only mode and time. */
    String identityQuery();

    /** The method of the driver's connection that returns the id with which it was greeted. */
    String idGetter();

    /** Whether {@link #mayBeWorking} can tell anything behind a pooler. */
    boolean seesBehindPooler();

    /** False if the backend is gone or waits for its client; asks through another connection. */
    boolean mayBeWorking(Backend backend, Connection other) throws SQLException;

    /**
     * Ends the backend of a closed connection through another one, if it is surely that backend,
     * and no write or commit of it is under way.
     */
    Fate endIfHarmless(Backend backend, Connection other) throws SQLException;

    /** The variables that end an idle transaction and a wait for a lock. */
    TransactionLimits transactionLimits(int idleSeconds, int lockSeconds);

    /** The state of a closed connection's backend. */
    enum Fate {
        GONE,
        ENDED,
        WORKING
    }

    /** The version of a server. */
    record Version(int major, int minor) {
        @Override
        public String toString() {
            return major + "." + minor;
        }
    }

    /**
     * Variables, and the SQL that changes them.
     *
     * @param verb begins a list of assignments
     * @param assignment the format for a name and its seconds
     * @param restoration the format that undoes an assignment which outlasts the transaction
     */
    record TransactionLimits(
            Map<String, Integer> seconds,
            String verb,
            String assignment,
            Optional<String> restoration) {}
}
