package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;

import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Runs the code of jOOQ, the DAOs, the pool and the driver. No row can match these queries, so they
 * cost the same on a table of any size.
 */
record SampleQueries(Statements statements, DSLContext jooq) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int POLLS_MAX = 300;

    void run() throws InterruptedException {
        var connections = statements.connections();
        // Rendering needs no server, and is most of the work.
        var constants = jooq.select(DSL.cast(1, SQLDataType.INTEGER), DSL.lower("a"));
        var _ = constants.getSQL();
        if (awaitConnection(connections)) {
            connections.runUnobserved(() -> {
                attempt(() -> {
                    var _ = constants.fetch();
                });
                // A table that cannot be read is not asked again.
                statements.samples().values().removeIf(sample -> !attempt(sample));
            });
        }
    }

    /** Borrowing would delay the start while the database is down. */
    static boolean awaitConnection(Connections connections) throws InterruptedException {
        for (int i = 0; i < POLLS_MAX && !connections.isUnavailable(); i++) {
            if (connections.hasConnection()) {
                return true;
            }
            connections.ticker().sleep(POLL_INTERVAL);
        }
        return false;
    }

    /** A program may have a DAO of a table that it may not read, or that it creates later. */
    private static boolean attempt(Runnable query) {
        try {
            Tenant.ALL.run(query);
            return true;
        } catch (DatabaseException refused) {
            Logs.DATABASE.log(
                    Level.INFO, "a query of the warm-up failed: {0}", refused.getMessage());
            return false;
        }
    }

    /** A search that no row matches. */
    static Condition never(Field<?> column) {
        var text = column.cast(SQLDataType.VARCHAR);
        return DSL.inline(1).eq(DSL.inline(0)).and(text.contains("a").or(text.eq("b")));
    }
}
