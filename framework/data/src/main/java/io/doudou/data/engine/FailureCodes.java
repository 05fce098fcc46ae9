package io.doudou.data.engine;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The SQL states, error codes and messages of all databases. They do not overlap, so a failure can
 * be classified without its connection.
 */
public final class FailureCodes {

    /** The SQL states of deadlocks, lock timeouts and serialization failures. */
    private static final Set<String> CONFLICTS =
            Set.of("40001", "40P01", "55P03", "40000", "41000");

    /**
     * The SQL states of invalid or oversized texts, numbers, dates and enum values. H2 uses 22004
     * for a number that is too large for its column.
     */
    private static final Set<String> OUT_OF_RANGE =
            Set.of("22001", "22003", "22004", "22007", "22008", "22018", "22030", "22032", "22P02");

    /**
     * The SQL states of PostgreSQL for a prepared statement whose result has changed its type, or
     * that the server has forgotten.
     */
    private static final Set<String> OUTDATED = Set.of("0A000", "26000");

    /** The SQL state of a broken connection to an H2 server. */
    private static final String H2_BROKEN = "90067";

    /**
     * The SQL states with which PostgreSQL closes the connection of an idle or long transaction.
     */
    private static final Set<String> POSTGRES_CLOSED = Set.of("25P03", "25P04");

    /** MariaDB's error code for a killed connection, and MySQL's for one that was idle too long. */
    private static final Set<Integer> MYSQL_CLOSED = Set.of(1927, 4031);

    /** The SQL state of a statement that was cancelled, as by {@code statement_timeout}. */
    private static final String CANCELLED = "57014";

    /** The error codes of {@code max_statement_time} and {@code max_execution_time}. */
    private static final Set<Integer> MYSQL_TIMEOUTS = Set.of(1969, 3024);

    static final int MYSQL_LOCK_TIMEOUT = 1205;

    /**
     * The error codes of conflicts without such an SQL state: MariaDB's row that was changed since
     * the snapshot, MySQL's lock timeout and {@code nowait}, H2's lock timeout and concurrent
     * update.
     */
    private static final Set<Integer> CONFLICT_CODES =
            Set.of(1020, MYSQL_LOCK_TIMEOUT, 3572, 50200, 90131);

    /** The longest chain of exceptions that is searched; a batch has one for each failed entry. */
    private static final int CHAIN_MAX = 1_000_000;

    /** MySQL's error code for characters that the column's character set lacks. */
    private static final int MYSQL_WRONG_TEXT = 1366;

    /** MySQL's error code for an invalid enum value. */
    private static final int MYSQL_CHECK = 3819;

    private static final int MYSQL_TRUNCATED = 1265;

    /** As {@link #MYSQL_WRONG_TEXT}, where a column is compared. */
    private static final int MYSQL_COLLATIONS = 1267;

    /** The same for three operands, as of {@code like ... escape} in MySQL 8.4. */
    private static final int MYSQL_THREE_COLLATIONS = 1270;

    /** The same for a parameter of a statement that the server has prepared. */
    private static final int MYSQL_NO_CONVERSION = 3988;

    /** How SQLite's driver begins the message of a failed batch. */
    private static final Pattern BATCH_ENTRY = Pattern.compile("^batch entry \\d+: ");

    /** How the databases name a constraint in their messages. */
    private static final List<Pattern> CONSTRAINTS =
            List.of(
                    // H2: violation: "public.name ON ...", "name: public.table FOREIGN KEY ..."
                    Pattern.compile("violation: \"(?:\\w+\\.)?([^\\s:\".]+)"),
                    // MySQL names the key with its table in front.
                    Pattern.compile("for key '(?:[^'.]+\\.)?([^']+)'"),
                    Pattern.compile("(?i)constraint ([\"'`])(.+?)\\1"),
                    // SQLite
                    Pattern.compile("CHECK constraint failed: (\\w+)"));

    private FailureCodes() {}

    /** The failure and those that follow it, as of later entries of a batch. */
    public static Stream<SQLException> chain(SQLException failure) {
        return Stream.iterate(failure, Objects::nonNull, SQLException::getNextException)
                .limit(CHAIN_MAX);
    }

    /** The cause of a failure, the cause of that, and so on. */
    public static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure.getCause(), Objects::nonNull, Throwable::getCause);
    }

    /** Whether it is a deadlock or a serialization failure, which only a new attempt can mend. */
    public static boolean isTransactionRollback(SQLException failure) {
        // MySQL's driver gives a lock timeout the SQL state of a deadlock.
        return (state(failure).startsWith("40") && failure.getErrorCode() != MYSQL_LOCK_TIMEOUT)
                || isOfSqlite(String.valueOf(failure.getMessage()), "BUSY_SNAPSHOT");
    }

    /** Whether the connection is gone, and others of the pool may be. */
    public static boolean isConnectionLost(SQLException failure) {
        var state = state(failure);
        return state.startsWith("08")
                || state.startsWith("57P")
                || state.equals(H2_BROKEN)
                || POSTGRES_CLOSED.contains(state)
                || MYSQL_CLOSED.contains(failure.getErrorCode());
    }

    /**
     * Whether MySQL rejected a text value. Its message marks a value as COERCIBLE; a collation
     * conflict between two columns is a bug in the SQL instead.
     */
    public static boolean isInvalidText(SQLException failure, String message) {
        return switch (failure.getErrorCode()) {
            case MYSQL_TRUNCATED, MYSQL_NO_CONVERSION -> true;
            case MYSQL_WRONG_TEXT -> message.contains("string value");
            case MYSQL_COLLATIONS, MYSQL_THREE_COLLATIONS -> message.contains("COERCIBLE");
            default -> false;
        };
    }

    public static String constraint(String message) {
        return CONSTRAINTS.stream()
                .map(pattern -> pattern.matcher(message))
                .filter(Matcher::find)
                .map(found -> found.group(found.groupCount()))
                .findFirst()
                .orElse("");
    }

    public static String state(SQLException failure) {
        for (SQLException each = failure; each != null; each = each.getNextException()) {
            if (each.getSQLState() != null) {
                return each.getSQLState();
            }
        }
        return "";
    }

    /** Whether a concurrent transaction is the reason. */
    public static boolean isConflict(SQLException failure) {
        return CONFLICTS.contains(state(failure))
                || CONFLICT_CODES.contains(failure.getErrorCode())
                || isOfSqlite(String.valueOf(failure.getMessage()), "BUSY");
    }

    public static boolean isTimeout(SQLException failure) {
        return state(failure).equals(CANCELLED) || MYSQL_TIMEOUTS.contains(failure.getErrorCode());
    }

    public static boolean isOutdatedStatement(SQLException failure) {
        return OUTDATED.contains(state(failure));
    }

    public static boolean isViolation(SQLException failure) {
        return state(failure).startsWith("23")
                || failure.getErrorCode() == MYSQL_CHECK
                || isOfSqlite(String.valueOf(failure.getMessage()), "CONSTRAINT");
    }

    public static boolean isOutOfRange(SQLException failure) {
        return OUT_OF_RANGE.contains(state(failure));
    }

    /** Whether the message has a result code of SQLite's that begins with this name. */
    private static boolean isOfSqlite(String message, String code) {
        return BATCH_ENTRY.matcher(message).replaceFirst("").startsWith("[SQLITE_" + code);
    }
}
