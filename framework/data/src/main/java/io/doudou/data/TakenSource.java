package io.doudou.data;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.H2File;
import io.doudou.data.sql.Jdbc;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.regex.Pattern;

import javax.sql.DataSource;

/**
 * The DataSource that a database has taken over. A pool is replaced and closed, because code that
 * still used it would bypass the transactions unnoticed.
 *
 * @param pool the original, if it is a pool
 * @param driver opens the connections; null if a URL does
 */
record TakenSource(
        DataSource original, @Nullable HikariDataSource pool, @Nullable DataSource driver) {

    private static final String SLOW_SET_UP =
            "the pool's connectionInitSql timed out: make it faster, or raise connectTimeout in the"
                    + " URL, or socketTimeout if that is set";

    private static final Logger LOG = Logs.DATABASE;

    private static final Pattern DRIVER =
            Pattern.compile("(org\\.(h2|mariadb|postgresql|sqlite)|com\\.mysql)\\.");

    /** These hand out the driver's own connections, but not new ones to one database. */
    private static final Pattern NO_PLAIN_SOURCE =
            Pattern.compile("Pool|Routing|SingleConnection|UserCredentials");

    private static final String PLAIN_SOURCE =
            "pass a HikariDataSource or the driver's own DataSource, or use Database.at(url)";

    static TakenSource of(DataSource source) {
        if (!(source instanceof HikariDataSource pool)) {
            return new TakenSource(source, null, source);
        }
        var taken = new TakenSource(source, pool, pool.getDataSource());
        taken.check(pool);
        return taken;
    }

    private void check(HikariDataSource given) {
        if (given.isClosed()) {
            throw refusal("it is closed or was taken over before: share one Database");
        }
        if (given.isRunning() && given.getHikariPoolMXBean().getActiveConnections() > 0) {
            throw refusal("other code is using it: give that code database.dataSource()");
        }
        if (!given.isAutoCommit()) {
            throw refusal(
                    "it has autoCommit=false, which hides where transactions begin: remove that,"
                            + " and Hibernate's setting provider_disables_autocommit");
        }
        if (driver == null
                && (given.getJdbcUrl() == null || given.getDataSourceClassName() != null)) {
            throw refusal("it does not connect by jdbcUrl or dataSource: set one of them");
        }
        if (hasCredentialsProvider(given)) {
            throw refusal("it has a credentials provider: give it a dataSource that logs in");
        }
    }

    private static boolean hasCredentialsProvider(HikariDataSource given) {
        try {
            return given.getCredentialsProvider() != null;
        } catch (NoSuchMethodError beforeVersion7) {
            // Spring Boot chooses the version of the pool.
            return false;
        }
    }

    /** The address with the pool's current login. Finding that of a driver takes a connection. */
    DatabaseAddress address() {
        if (driver != null || pool == null) {
            return new DatabaseAddress(probe(requireNonNullElse(driver, original)), "", "");
        }
        return new DatabaseAddress(
                        pool.getJdbcUrl(),
                        requireNonNullElse(pool.getUsername(), ""),
                        requireNonNullElse(pool.getPassword(), ""))
                .forPool();
    }

    private String probe(DataSource source) {
        for (Class<?> type = source.getClass(); type != null; type = type.getSuperclass()) {
            if (NO_PLAIN_SOURCE.matcher(type.getSimpleName()).find()) {
                throw refusal("it reuses connections, or chooses one by thread: " + PLAIN_SOURCE);
            }
        }
        try (var connection = open(source)) {
            if (!DRIVER.matcher(connection.getClass().getName()).lookingAt()) {
                throw refusal("its connections are not a supported driver's own: " + PLAIN_SOURCE);
            }
            var url = connection.getMetaData().getURL();
            if (H2File.isFile(url)) {
                throw refusal("an H2 file needs settings that keep it safe: use Database.at(url)");
            }
            return url;
        } catch (SQLException failure) {
            throw new DatabaseUnavailable(
                    "the DataSource gives no connection: " + failure.getMessage(), failure);
        }
    }

    Connection open(DataSource source) throws SQLException {
        return pool == null || pool.getUsername() == null
                ? source.getConnection()
                : source.getConnection(pool.getUsername(), pool.getPassword());
    }

    /** The driver's settings beside the URL. */
    Properties properties() {
        var texts = new Properties();
        if (pool != null) {
            pool.getDataSourceProperties()
                    .forEach((name, value) -> texts.setProperty(name.toString(), value.toString()));
        }
        return texts;
    }

    /** Runs the pool's first statement on a new connection. */
    void initialize(Connection connection) throws SQLException {
        if (pool != null && pool.getConnectionInitSql() != null) {
            try {
                Jdbc.execute(connection, pool.getConnectionInitSql());
            } catch (SQLException failure) {
                boolean isSlow =
                        FailureCodes.causes(failure)
                                .anyMatch(SocketTimeoutException.class::isInstance);
                throw isSlow
                        ? new SQLException(SLOW_SET_UP, failure.getSQLState(), failure)
                        : failure;
            }
        }
    }

    /** Whether new connections may have a role or schema that SQL's {@code reset} would lose. */
    boolean mayPrepareSessions() {
        return pool == null
                || driver != null
                || pool.getConnectionInitSql() != null
                || pool.getSchema() != null;
    }

    /** Copies the pool's settings to its replacement. */
    void configure(HikariConfig config) {
        if (pool == null) {
            return;
        }
        if (pool.getMaximumPoolSize() > 0) {
            config.setMaximumPoolSize(pool.getMaximumPoolSize());
        }
        if (pool.getMinimumIdle() >= 0) {
            config.setMinimumIdle(pool.getMinimumIdle());
        }
        config.setConnectionTimeout(pool.getConnectionTimeout());
        config.setValidationTimeout(pool.getValidationTimeout());
        config.setIdleTimeout(pool.getIdleTimeout());
        config.setMaxLifetime(pool.getMaxLifetime());
        config.setKeepaliveTime(pool.getKeepaliveTime());
        config.setLeakDetectionThreshold(pool.getLeakDetectionThreshold());
        config.setConnectionTestQuery(pool.getConnectionTestQuery());
        config.setTransactionIsolation(pool.getTransactionIsolation());
        config.setReadOnly(pool.isReadOnly());
        config.setCatalog(pool.getCatalog());
        config.setSchema(pool.getSchema());
    }

    void closePool() {
        if (pool != null) {
            pool.close();
            LOG.log(
                    Level.INFO,
                    "a Database has replaced and closed the HikariDataSource; other code must use"
                            + " database.dataSource()");
        }
    }

    private IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException(
                "cannot take over the " + original.getClass().getName() + ", because " + reason);
    }
}
