package io.doudou.data;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * Makes read committed the level of connections to MySQL and MariaDB, as it is on the other
 * databases. At their own default, repeatable read, a query after a lock may see the rows from
 * before it, and locks on gaps make writers deadlock that share no row.
 */
final class UsualIsolation {

    private static final Pattern PARAMETER = Pattern.compile("(?i)(transaction_?|tx_)isolation");

    private UsualIsolation() {}

    /** Whether a URL chooses the level. */
    static boolean isIn(String url) {
        return PARAMETER.matcher(url).find();
    }

    /** Sets the level of a new connection, unless its server was given another. */
    static Connection lower(Connection connection) throws SQLException {
        try {
            if (connection.getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ) {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            }
            return connection;
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }
}
