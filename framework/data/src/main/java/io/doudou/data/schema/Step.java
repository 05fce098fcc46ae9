package io.doudou.data.schema;

import io.doudou.api.Internal;
import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * A change, and how to run it.
 *
 * @param warning how it blocks a table that is in use; empty if it does so only for a moment
 * @param online whether it is written so as not to block writes, and must run outside a transaction
 * @param undo the statements that clean up if any statement after the first fails
 */
@Internal
public record Step(Change change, String warning, boolean online, List<String> undo) {

    public Step {
        undo = List.copyOf(undo);
    }

    static Step of(String words, List<String> sql) {
        return new Step(new Change(words, sql), "", false, List.of());
    }

    static Step of(String words, String sql) {
        return of(words, List.of(sql));
    }

    Step warning(String text) {
        return new Step(change, text, online, undo);
    }

    Step undoneBy(List<String> sql) {
        return new Step(change, warning, online, sql);
    }

    Step asOnline() {
        return new Step(change, warning, true, undo);
    }

    /**
     * Runs the statements. On PostgreSQL and SQLite a step that fails changes nothing.
     *
     * @param starting receives each statement before it runs
     */
    public void apply(Connection connection, Consumer<String> starting) throws SQLException {
        var catalog = Catalog.of(connection);
        if (catalog.dialect() == Dialect.POSTGRES && !online) {
            catalog.inTransaction(() -> run(catalog, starting));
        } else {
            run(catalog, starting);
        }
    }

    private int run(Catalog catalog, Consumer<String> starting) throws SQLException {
        int done = 0;
        try {
            for (var sql : change.sql()) {
                starting.accept(sql);
                execute(catalog, sql);
                done++;
            }
            return done;
        } catch (SQLException failure) {
            if (done > 0) {
                cleanUp(catalog, failure);
            }
            throw failure;
        }
    }

    /** To validate a foreign key, PostgreSQL reads rows that row security may guard. */
    private void execute(Catalog catalog, String sql) throws SQLException {
        if (online
                && catalog.dialect() == Dialect.POSTGRES
                && sql.contains(" validate constraint ")) {
            catalog.inTransaction(() -> {
                catalog.execute(sql);
                return true;
            });
        } else {
            catalog.execute(sql);
        }
    }

    private void cleanUp(Catalog catalog, SQLException failure) {
        for (var sql : undo) {
            try {
                catalog.execute(sql);
            } catch (SQLException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
        }
    }
}
