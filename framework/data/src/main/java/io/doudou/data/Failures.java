package io.doudou.data;

import io.doudou.data.ConstraintViolated.Rule;
import io.doudou.fault.Cancelled;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates a driver's {@link SQLException} to the matching {@link DatabaseException}. */
final class Failures {

    /** The SQL states of deadlocks, lock timeouts and serialization failures. */
    private static final Set<String> CONFLICTS =
            Set.of("40001", "40P01", "55P03", "40000", "41000");

    /**
     * The SQL states of invalid or oversized texts, numbers, dates and enum values. H2 uses 22004
     * for a number that is too large for its column.
     */
    private static final Set<String> OUT_OF_RANGE =
            Set.of("22001", "22003", "22004", "22007", "22008", "22018", "22030", "22032", "22P02");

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

    private static final String POSTGRES_READ_ONLY = "25006";

    /** MySQL's error code for a statement that an option forbids, which the message names. */
    private static final int MYSQL_OPTION_PREVENTS = 1290;

    private static final Set<Integer> INNODB_READ_ONLY = Set.of(1836, 1874);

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

    private Failures() {}

    /** Translates the failure of an auto-commit statement. */
    static RuntimeException outsideTransaction(SQLException failure) {
        return Interrupts.caused(failure)
                ? new Cancelled("interrupted in a statement, which may have been applied", failure)
                : ofCommit(failure);
    }

    /** Translates the failure of a commit, which a lost connection may not have prevented. */
    static DatabaseException ofCommit(SQLException failure) {
        return isConnectionLost(failure)
                ? new OutcomeUnknown(
                        "the connection to the database was lost: " + failure.getMessage(), failure)
                : refused(failure);
    }

    /** Translates a failure inside a transaction, which a lost connection rolls back. */
    static RuntimeException inTransaction(SQLException failure) {
        if (failure instanceof TranslatedFailure translated) {
            return translated.translation();
        }
        if (Interrupts.caused(failure)) {
            return new Cancelled("interrupted in a statement", failure);
        }
        return isConnectionLost(failure) ? rolledBack(failure) : refused(failure);
    }

    /** Translates a failure that ends its transaction, by the conflict in it if there is one. */
    static StatementRefused aborting(SQLException failure) {
        return refused(
                chain(failure).filter(Failures::isTransactionRollback).findFirst().orElse(failure));
    }

    /** The failure and those that follow it, as of later entries of a batch. */
    static Stream<SQLException> chain(SQLException failure) {
        return Stream.iterate(failure, Objects::nonNull, SQLException::getNextException)
                .limit(CHAIN_MAX);
    }

    /** The cause of a failure, the cause of that, and so on. */
    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure.getCause(), Objects::nonNull, Throwable::getCause);
    }

    /** Whether it is a deadlock or a serialization failure, which only a new attempt can mend. */
    static boolean isTransactionRollback(SQLException failure) {
        // MySQL's driver gives a lock timeout the SQL state of a deadlock.
        return (state(failure).startsWith("40") && failure.getErrorCode() != MYSQL_LOCK_TIMEOUT)
                || isOfSqlite(String.valueOf(failure.getMessage()), "BUSY_SNAPSHOT");
    }

    /** The exception for a connection that was lost before the commit. */
    static DatabaseUnavailable rolledBack(SQLException failure) {
        return new DatabaseUnavailable(
                "the connection to the database was lost, and the transaction rolled back: "
                        + failure.getMessage(),
                failure);
    }

    /** Whether a value of the statement was too long, out of range or invalid for its type. */
    static boolean isOutOfRange(StatementRefused refused) {
        return refused.getCause() instanceof SQLException failure
                && OUT_OF_RANGE.contains(state(failure));
    }

    /** Whether a subquery returned several rows in the place of one value. */
    static boolean isOfSeveralRows(StatementRefused refused) {
        return refused.getCause() instanceof SQLException failure && state(failure).equals("21000");
    }

    /** Whether the connection is gone, and others of the pool may be. */
    static boolean isConnectionLost(SQLException failure) {
        var state = state(failure);
        return state.startsWith("08")
                || state.startsWith("57P")
                || state.equals(H2_BROKEN)
                || POSTGRES_CLOSED.contains(state)
                || MYSQL_CLOSED.contains(failure.getErrorCode());
    }

    /** Whether a read-only server fails so. On PostgreSQL, a read-only transaction does too. */
    static boolean isOfReadOnlyServer(SQLException failure, Dialect dialect) {
        return switch (dialect) {
            case POSTGRES -> state(failure).equals(POSTGRES_READ_ONLY);
            case MARIADB, MYSQL ->
                    INNODB_READ_ONLY.contains(failure.getErrorCode())
                            || (failure.getErrorCode() == MYSQL_OPTION_PREVENTS
                                    && String.valueOf(failure.getMessage()).contains("read-only"));
            case H2, SQLITE -> false;
        };
    }

    static DatabaseUnavailable ofReadOnlyServer(SQLException failure) {
        return new DatabaseUnavailable(
                "the database server is read-only, as a replica is, or a former primary: "
                        + failure.getMessage(),
                failure);
    }

    private static StatementRefused refused(SQLException failure) {
        var state = state(failure);
        var message = String.valueOf(failure.getMessage());
        if (CONFLICTS.contains(state)
                || CONFLICT_CODES.contains(failure.getErrorCode())
                || isOfSqlite(message, "BUSY")) {
            return new TransactionConflict(message, failure);
        }
        if (state.equals(CANCELLED) || MYSQL_TIMEOUTS.contains(failure.getErrorCode())) {
            return new StatementTimedOut(message, failure);
        }
        if (state.startsWith("23") || isOfSqlite(message, "CONSTRAINT")) {
            return new ConstraintViolated(
                    rule(state, message), constraint(message), message, failure);
        }
        var refused = new StatementRefused(message, failure);
        return isInvalidText(failure, message) ? new ValueOutOfRange(refused) : refused;
    }

    /**
     * Whether MySQL rejected a text value. Its message marks a value as COERCIBLE; a collation
     * conflict between two columns is a bug in the SQL instead.
     */
    private static boolean isInvalidText(SQLException failure, String message) {
        return switch (failure.getErrorCode()) {
            case MYSQL_TRUNCATED, MYSQL_NO_CONVERSION -> true;
            case MYSQL_WRONG_TEXT -> message.contains("string value");
            case MYSQL_COLLATIONS, MYSQL_THREE_COLLATIONS -> message.contains("COERCIBLE");
            default -> false;
        };
    }

    /** Whether the message has a result code of SQLite's that begins with this name. */
    private static boolean isOfSqlite(String message, String code) {
        return BATCH_ENTRY.matcher(message).replaceFirst("").startsWith("[SQLITE_" + code);
    }

    private static String state(SQLException failure) {
        for (SQLException each = failure; each != null; each = each.getNextException()) {
            if (each.getSQLState() != null) {
                return each.getSQLState();
            }
        }
        return "";
    }

    private static Rule rule(String state, String message) {
        return switch (state) {
            case "23505" -> Rule.UNIQUE;
            case "23503", "23506" -> Rule.FOREIGN_KEY;
            case "23502" -> Rule.NOT_NULL;
            case "23513", "23514" -> Rule.CHECK;
            default -> rule(message);
        };
    }

    /** MySQL and SQLite use one SQL state for all constraint violations. */
    private static Rule rule(String message) {
        if (message.contains("Duplicate entry") || message.contains("UNIQUE constraint")) {
            return Rule.UNIQUE;
        }
        if (message.contains("oreign key constraint") || message.contains("FOREIGN KEY")) {
            return Rule.FOREIGN_KEY;
        }
        if (message.contains("cannot be null") || message.contains("NOT NULL constraint")) {
            return Rule.NOT_NULL;
        }
        return message.contains("CHECK constraint")
                        || message.contains(" failed for ")
                        || message.contains("Check constraint")
                ? Rule.CHECK
                : Rule.OTHER;
    }

    private static String constraint(String message) {
        return CONSTRAINTS.stream()
                .map(pattern -> pattern.matcher(message))
                .filter(Matcher::find)
                .map(found -> found.group(found.groupCount()))
                .findFirst()
                .orElse("");
    }
}
