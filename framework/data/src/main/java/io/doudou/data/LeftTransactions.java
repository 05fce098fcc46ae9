package io.doudou.data;

import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Finds and rolls back a transaction that SQL has left open. The pool knows only those of {@code
 * setAutoCommit}, and would lend the connection for writes that nothing commits.
 */
final class LeftTransactions {

    private static final int MYSQL_NO_SUCH_SAVEPOINT = 1305;

    private LeftTransactions() {}

    /**
     * Whether there was a transaction. After that, or a failure, the connection of a server must be
     * closed, which also ends an XA transaction.
     *
     * @param driver the driver's own connection, which should be in auto-commit mode
     */
    static boolean rollBack(Connection driver, Dialect dialect) throws SQLException {
        if (!driver.getAutoCommit()) {
            return end(driver);
        }
        return switch (dialect) {
            // Here "begin" switches auto-commit off.
            case H2 -> false;
            case POSTGRES -> PostgresDriver.isInTransaction(driver) && end(driver);
            case MARIADB -> isInTransactionOnMariaDb(driver) && end(driver);
            case MYSQL -> keepsSavepoint(driver) && end(driver);
            case SQLITE -> rollsBackOnSqlite(driver);
        };
    }

    private static boolean end(Connection driver) throws SQLException {
        try {
            execute(driver, "rollback");
        } catch (SQLException _) {
            driver.close();
        }
        return true;
    }

    private static boolean isInTransactionOnMariaDb(Connection driver) throws SQLException {
        return Jdbc.number(driver, "select @@in_transaction") != 0;
    }

    /** MySQL has no such variable, but forgets a savepoint outside a transaction. */
    private static boolean keepsSavepoint(Connection driver) throws SQLException {
        execute(driver, "savepoint doudou_probe");
        try {
            execute(driver, "release savepoint doudou_probe");
            return true;
        } catch (SQLException failure) {
            if (failure.getErrorCode() != MYSQL_NO_SUCH_SAVEPOINT) {
                throw failure;
            }
            return false;
        }
    }

    private static boolean rollsBackOnSqlite(Connection driver) throws SQLException {
        try {
            execute(driver, "rollback");
            return true;
        } catch (SQLException failure) {
            if (!String.valueOf(failure.getMessage()).contains("no transaction is active")) {
                throw failure;
            }
            return false;
        }
    }

    private static void execute(Connection driver, String sql) throws SQLException {
        try (var statement = driver.createStatement()) {
            statement.executeUpdate(sql);
        }
    }
}
