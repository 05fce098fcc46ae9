package io.doudou.data;

import io.doudou.data.ConstraintViolated.Rule;
import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.Interrupts;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;

import java.sql.SQLException;
import java.util.regex.Pattern;

/** Translates a driver's {@link SQLException} to the matching {@link DatabaseException}. */
final class Failures {

    /** The error by which a {@link GuardedValue} ends its statement. */
    private static final Pattern BROKEN_RULE = Pattern.compile("doudou\\.broken<([^>']++)");

    private Failures() {}

    /** Translates the failure of an auto-commit statement. */
    static RuntimeException outsideTransaction(SQLException failure) {
        return Interrupts.caused(failure)
                ? new Cancelled("interrupted in a statement, which may have been applied", failure)
                : ofCommit(failure);
    }

    /** Translates the failure of a commit, which a lost connection may not have prevented. */
    static DatabaseException ofCommit(SQLException failure) {
        return FailureCodes.isConnectionLost(failure) ? lost(failure) : refused(failure);
    }

    /** The exception for a connection that was lost when something may have been committed. */
    static OutcomeUnknown lost(SQLException failure) {
        return new OutcomeUnknown(
                "the connection to the database was lost: " + failure.getMessage(), failure);
    }

    /** Translates a failure inside a transaction, which a lost connection rolls back. */
    static RuntimeException inTransaction(SQLException failure) {
        if (failure instanceof TranslatedFailure translated) {
            return translated.translation();
        }
        if (Interrupts.caused(failure)) {
            return new Cancelled("interrupted in a statement", failure);
        }
        return FailureCodes.isConnectionLost(failure) ? rolledBack(failure) : refused(failure);
    }

    /** Translates a failure that ends its transaction, by the conflict in it if there is one. */
    static StatementRefused aborting(SQLException failure) {
        return refused(
                FailureCodes.chain(failure)
                        .filter(FailureCodes::isTransactionRollback)
                        .findFirst()
                        .orElse(failure));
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
                && FailureCodes.isOutOfRange(failure);
    }

    /** Whether a subquery returned several rows in the place of one value. */
    static boolean isOfSeveralRows(StatementRefused refused) {
        return refused.getCause() instanceof SQLException failure
                && FailureCodes.state(failure).equals("21000");
    }

    /** Whether the statement may succeed once it is prepared again. */
    static boolean isOfOutdatedStatement(StatementRefused refused) {
        return refused.getCause() instanceof SQLException failure
                && FailureCodes.isOutdatedStatement(failure);
    }

    static DatabaseUnavailable ofReadOnlyServer(SQLException failure) {
        return new DatabaseUnavailable(
                "the database server is read-only, as a replica is, or a former primary: "
                        + failure.getMessage(),
                failure);
    }

    private static StatementRefused refused(SQLException failure) {
        var state = FailureCodes.state(failure);
        var message = String.valueOf(failure.getMessage());
        if (FailureCodes.isConflict(failure)) {
            return new TransactionConflict(message, failure);
        }
        if (FailureCodes.isTimeout(failure)) {
            return new StatementTimedOut(message, failure);
        }
        var broken = BROKEN_RULE.matcher(message);
        if (broken.find()) {
            return new ConstraintViolated(
                    Rule.CHECK,
                    "",
                    "the column %s, but the database computed another value: correct the calculation, or exclude such rows in the filter and count the changed ones"
                            .formatted(broken.group(1)),
                    failure);
        }
        if (FailureCodes.isViolation(failure)) {
            return new ConstraintViolated(
                    rule(state, message), FailureCodes.constraint(message), message, failure);
        }
        var advice =
                message.contains("doudou.tenant_is_missing")
                        ? "; the table has row security, so run the statement in"
                                + " Tenant.of(id).run(...) or Tenant.ALL.run(...)"
                        : "";
        var refused = new StatementRefused(message + advice, failure);
        return FailureCodes.isInvalidText(failure, message)
                ? new ValueOutOfRange(refused)
                : refused;
    }

    /**
     * The failure that ends a transaction, if a library has wrapped one; else the library's own.
     */
    static RuntimeException behindLibrary(RuntimeException failure) {
        if (failure instanceof DatabaseException || failure instanceof ServiceException) {
            return failure;
        }
        for (var cause : FailureCodes.causes(failure).limit(10).toList()) {
            if (cause instanceof TranslatedFailure translated) {
                return translated.translation();
            }
            if (cause instanceof SQLException sql && FailureCodes.isConflict(sql)) {
                return new TransactionConflict(String.valueOf(sql.getMessage()), failure);
            }
        }
        return failure;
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
}
