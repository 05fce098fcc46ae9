package io.doudou.data;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * Logs each statement with its duration, row count and SQL. Thread-safe.
 *
 * @param showsValues whether to log the values, which may be secret
 */
record StatementLog(Dialect dialect, boolean showsValues, Ticker ticker)
        implements StatementListener {

    private static final Logger LOG = System.getLogger(StatementLog.class.getName());

    /** The length limits of a logged value and statement; lists in conditions can be very long. */
    private static final int VALUE_CHARS_MAX = 100;

    private static final int SQL_CHARS_MAX = 10_000;

    @Override
    public boolean countsRows() {
        return true;
    }

    @Override
    public Run begin(Execution execution) {
        return new Timed(execution, ticker.nanos());
    }

    private String text(Execution execution) {
        var sql = execution.sql().strip();
        var shown = shortened(showsValues ? sql : SqlMask.of(sql, dialect), SQL_CHARS_MAX);
        return showsValues && !execution.parameters().isEmpty()
                ? shown + " with " + values(execution.parameters())
                : shown;
    }

    private static String values(List<@Nullable Object> parameters) {
        return String.join(", ", parameters.stream().map(StatementLog::value).toList());
    }

    private static String value(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case byte[] bytes -> bytes.length + " bytes";
            case Number number -> number.toString();
            case Boolean flag -> flag.toString();
            default -> "'" + shortened(value.toString(), VALUE_CHARS_MAX) + "'";
        };
    }

    static String shortened(String text, int max) {
        return text.length() <= max ? text : text.substring(0, max) + "...";
    }

    /** Confined to the thread of its statement. */
    private final class Timed implements Run {
        private final Execution execution;
        private final long startNanos;
        private long nanos;

        Timed(Execution execution, long startNanos) {
            this.execution = execution;
            this.startNanos = startNanos;
        }

        @Override
        public void responded(@Nullable SQLException failure) {
            nanos = ticker.nanos() - startNanos;
            if (failure != null) {
                // Database error messages may contain values.
                var reason = showsValues ? failure.getMessage() : "SQL state " + state(failure);
                write("failed, " + reason);
            }
        }

        private static String state(SQLException failure) {
            return failure.getSQLState() == null ? "unknown" : failure.getSQLState();
        }

        @Override
        public void finished(long rows) {
            write(rows == 1 ? "1 row" : rows + " rows");
        }

        private void write(String outcome) {
            // The SQL is an argument, so that its braces are not taken for placeholders.
            LOG.log(
                    Level.INFO,
                    "{0} ms, {1}: {2}",
                    String.format(Locale.ROOT, "%.1f", nanos / 1e6),
                    outcome,
                    text(execution));
        }
    }
}
