package io.doudou.data.outbox;

import io.doudou.data.Housekeeping;
import io.doudou.data.engine.Interrupts;
import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Statements that PostgreSQL gets and commits in one round trip. Its locks are then never held
 * while the network or a busy process is waited for. Identifiers are not marked. Thread-safe.
 *
 * @param begin the statements that begin the transaction
 */
record Script(OutboxSql sql, String begin) {

    /** A script would commit the one transaction of a test. */
    boolean isUsable() {
        return !Housekeeping.isHeld(sql.database());
    }

    /** The whole text for statements that are separated by semicolons. */
    String around(String statements) {
        return begin + "; " + statements + "; commit";
    }

    /** Runs a text of {@link #around}, and returns the rows of its last query. */
    <T> List<T> run(String text, Jdbc.RowReader<T> reader, List<Object> parameters) {
        return Housekeeping.direct(
                sql.database(),
                connection -> {
                    try (var statement = connection.prepareStatement(text)) {
                        return lastRows(Jdbc.bound(statement, parameters.toArray()), reader);
                    } catch (SQLException failure) {
                        rollBack(connection, failure);
                        throw failure;
                    }
                });
    }

    private static <T> List<T> lastRows(PreparedStatement statement, Jdbc.RowReader<T> reader)
            throws SQLException {
        ResultSet last = null;
        for (boolean hasRows = statement.execute();
                hasRows || statement.getUpdateCount() >= 0;
                hasRows = statement.getMoreResults(Statement.KEEP_CURRENT_RESULT)) {
            last = hasRows ? statement.getResultSet() : last;
        }
        var all = new ArrayList<T>();
        while (last != null && last.next()) {
            all.add(reader.of(last));
        }
        return all;
    }

    /** The driver is in auto-commit mode, so the pool would lend the failed transaction. */
    private static void rollBack(Connection connection, SQLException cause) {
        try {
            Interrupts.deferring(() -> Jdbc.execute(connection, "rollback"));
        } catch (SQLException lost) {
            cause.addSuppressed(lost);
        }
    }

    /** The text of an array, for a parameter that is cast to one. */
    static String array(Stream<?> values) {
        return values.map(
                        it -> '"' + it.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .collect(Collectors.joining(",", "{", "}"));
    }
}
