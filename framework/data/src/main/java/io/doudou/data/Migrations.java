package io.doudou.data;

import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.PlatformThreads;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import javax.sql.DataSource;

/**
 * Applies migrations with Flyway. If several processes start together, one migrates and the others
 * wait: for Flyway's lock on a server, and for a {@link MigrationLock} on H2 and SQLite. Flyway is
 * an optional dependency and is therefore called by reflection.
 *
 * @param libraries the class loader with Flyway
 */
record Migrations(DatabaseAddress address, Dialect dialect, ClassLoader libraries) {

    static final String FOLDER = "db/migration";

    /** About half a minute with backoff, because the database may be starting, too. */
    private static final String CONNECT_RETRIES = "5";

    /** One each second, while another process migrates: an index may take long to build. */
    private static final String LOCK_RETRIES = "3600";

    /**
     * Two processes that have read an SQLite file and want to write it block each other until one
     * gives up. Its changes are rolled back, so it retries.
     */
    private static final int ATTEMPTS = 10;

    /** H2's error codes for a database that is closed, or being closed as its process ends. */
    private static final Set<Integer> H2_CLOSED = Set.of(90098, 90121);

    private static final String POSTGRES_SETTINGS =
            "org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension";

    /**
     * Applies the pending migrations.
     *
     * @throws IllegalArgumentException if Flyway or the migrations are not on the class path, or
     *     the database would not keep them
     * @throws StatementRefused if a migration fails
     */
    void apply() {
        apply(List.of());
    }

    /**
     * @param skipped the files whose names Flyway has refused in an earlier attempt
     */
    private void apply(List<String> skipped) {
        boolean checksNames = skipped.isEmpty();
        if (MemoryDatabase.isPrivate(address)) {
            throw unable(
                    "each connection to this URL gets an empty database: use a file, or"
                            + " jdbc:h2:mem:",
                    null);
        }
        try {
            var flyway = flyway(checksNames);
            if (dialect.isEmbedded()) {
                // Flyway's connections wait for SQLite's locks in native code.
                new PlatformThreads("doudou-migrations").call(() -> migrateAlone(flyway, skipped));
            } else {
                migrate(flyway, skipped);
            }
        } catch (InvocationTargetException failure) {
            var misnamed = SkippedMigrations.misnamed(failure.getCause());
            if (checksNames && !misnamed.isEmpty()) {
                apply(misnamed);
            } else if (MariaDbTls.isMissing(failure) && MariaDbTls.isOptional(address)) {
                new Migrations(MariaDbTls.without(address), dialect, libraries).apply(skipped);
            } else {
                throw failed(failure.getCause());
            }
        } catch (ReflectiveOperationException missing) {
            throw unable("Flyway is not on the class path: " + advice(), missing);
        }
    }

    private Object flyway(boolean checksNames) throws ReflectiveOperationException {
        var flyway = Class.forName("org.flywaydb.core.Flyway", true, libraries);
        var configuration = Objects.requireNonNull(flyway.getMethod("configure").invoke(null));
        configuration
                .getClass()
                .getMethod("configuration", Map.class)
                .invoke(configuration, settings(checksNames));
        // All other Flyway settings come from Flyway's own environment variables.
        call(configuration, "envVars");
        if (dialect == Dialect.POSTGRES) {
            MigrationsOfAllTenants.addTo(configuration, libraries);
        }
        return call(configuration, "load");
    }

    private Map<String, String> settings(boolean checksNames) {
        var settings = new HashMap<String, String>();
        settings.put("flyway.url", DriverLimits.withLoginLimit(flywayAddress()).url());
        address.credentials()
                .forEach((name, value) -> settings.put("flyway." + name, (String) value));
        settings.put("flyway.locations", "classpath:" + FOLDER);
        settings.put("flyway.validateMigrationNaming", String.valueOf(checksNames));
        settings.put("flyway.connectRetries", CONNECT_RETRIES);
        settings.put("flyway.lockRetryCount", LOCK_RETRIES);
        if (dialect == Dialect.SQLITE) {
            // Lets a migration that switches foreign keys off run, outside a transaction.
            settings.put("flyway.mixed", "true");
        }
        return settings;
    }

    private DatabaseAddress flywayAddress() {
        return switch (dialect) {
            case H2, MYSQL -> address;
            // Flyway would go through all its retries before it reports this.
            case MARIADB ->
                    MariaDbTls.isOptional(address) && lacksTls()
                            ? MariaDbTls.without(address)
                            : address;
            // "create index concurrently" waits for all snapshots. The transaction with Flyway's
            // lock
            // keeps one between statements, except in the simple protocol. That also has no
            // prepared
            // statements, which a pooler would lose.
            case POSTGRES -> address.withParameter("preferQueryMode=simple");
            // Takes the write lock at the start: taking it later fails if there is another writer.
            case SQLITE -> address.withParameter("transaction_mode=IMMEDIATE");
        };
    }

    private boolean lacksTls() {
        try (var _ = connect()) {
            return false;
        } catch (SQLException failure) {
            return MariaDbTls.isMissing(failure);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(
                DriverLimits.withLoginLimit(address).url(), address.credentials());
    }

    private boolean migrateAlone(Object flyway, List<String> skipped)
            throws ReflectiveOperationException {
        var configuration = call(flyway, "getConfiguration");
        int seconds = (int) setting(configuration, "getLockRetryCount");
        // For Flyway, a negative count means no limit.
        var limit = Duration.ofSeconds(seconds < 0 ? Long.MAX_VALUE : seconds);
        for (int attempt = 1; ; attempt++) {
            try (var connection = connectAsFlyway(configuration);
                    var _ = MigrationLock.take(connection, dialect, limit, Ticker.system())) {
                migrate(flyway, skipped);
                return true;
            } catch (SQLException failure) {
                if (attempt == ATTEMPTS || !hasLostHost(failure)) {
                    throw failed(failure);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new Cancelled("interrupted before the migrations", interrupted);
            }
        }
    }

    /** Whether the process that served a shared H2 file has ended, so that another may open it. */
    private static boolean hasLostHost(SQLException failure) {
        return FailureCodes.isConnectionLost(failure) || H2_CLOSED.contains(failure.getErrorCode());
    }

    /** Flyway's environment variables may name other credentials and another number of retries. */
    private Connection connectAsFlyway(Object configuration)
            throws ReflectiveOperationException, SQLException, InterruptedException {
        var source = (DataSource) setting(configuration, "getDataSource");
        int retries = (int) setting(configuration, "getConnectRetries");
        long secondsMax = (int) setting(configuration, "getConnectRetriesInterval");
        for (long seconds = 1; ; seconds = Math.min(2 * seconds, secondsMax)) {
            try {
                return source.getConnection();
            } catch (SQLException failure) {
                if (retries-- <= 0) {
                    throw failure;
                }
                Ticker.system().sleep(Duration.ofSeconds(seconds));
            }
        }
    }

    private Object setting(Object configuration, String getter)
            throws ReflectiveOperationException {
        var method = api("configuration.Configuration").getMethod(getter);
        return Objects.requireNonNull(method.invoke(configuration));
    }

    private void migrate(Object flyway, List<String> skipped) throws ReflectiveOperationException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (!skipped.isEmpty()) {
                    SkippedMigrations.report(skipped, versions(flyway));
                }
                requireMigrations(flyway);
                if (dialect == Dialect.POSTGRES && keepsSnapshots()) {
                    lockOutsideTransaction(flyway);
                }
                call(flyway, "migrate");
                warnOfBaselined(flyway);
                return;
            } catch (InvocationTargetException failure) {
                var reason = String.valueOf(failure.getCause());
                if (attempt == ATTEMPTS || !reason.contains("[SQLITE_BUSY]")) {
                    throw failure;
                }
            }
        }
    }

    /**
     * Flyway only warns if there are none. Those that it knows from the database alone have no
     * location.
     */
    private void requireMigrations(Object flyway) throws ReflectiveOperationException {
        var location = api("MigrationInfo").getMethod("getPhysicalLocation");
        for (var migration : all(flyway)) {
            if (location.invoke(migration) instanceof String path && !path.isEmpty()) {
                return;
            }
        }
        throw unable(
                "no migration was found in the folder %s of the class path: write one with \"doudou ddl migration NAME\", and check that the program's jar has the file and an entry for its folder"
                        .formatted(FOLDER),
                null);
    }

    private void warnOfBaselined(Object flyway) throws ReflectiveOperationException {
        var resources = (ClassLoader) setting(call(flyway, "getConfiguration"), "getClassLoader");
        if (SkippedMigrations.hasBaseline(resources)) {
            var info = api("MigrationInfo");
            for (var migration : all(flyway)) {
                SkippedMigrations.warnIfBaselined(
                        String.valueOf(info.getMethod("getScript").invoke(migration)),
                        String.valueOf(info.getMethod("getState").invoke(migration)));
            }
        }
    }

    /** Those of pending migrations too, so that a new database starts like an old one. */
    private List<String> versions(Object flyway) throws ReflectiveOperationException {
        var versions = new ArrayList<String>();
        for (var migration : all(flyway)) {
            var version = api("MigrationInfo").getMethod("getVersion").invoke(migration);
            if (version != null) {
                versions.add(version.toString());
            }
        }
        return versions;
    }

    private Object[] all(Object flyway) throws ReflectiveOperationException {
        var all = api("MigrationInfoService").getMethod("all").invoke(call(flyway, "info"));
        return (Object[]) Objects.requireNonNull(all);
    }

    private Class<?> api(String name) throws ClassNotFoundException {
        return Class.forName("org.flywaydb.core.api." + name, false, libraries);
    }

    /** Whether the server's default isolation level keeps a snapshot for the whole transaction. */
    private boolean keepsSnapshots() {
        try (var connection = connect()) {
            return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
        } catch (SQLException unknown) {
            // Flyway may have other credentials, and reports its own failures.
            return false;
        }
    }

    /** Not the default, because a pooler may give the lock of a session to another process. */
    private void lockOutsideTransaction(Object flyway) throws ReflectiveOperationException {
        var type = Class.forName(POSTGRES_SETTINGS, false, libraries);
        var settings =
                flyway.getClass()
                        .getMethod("getConfigurationExtension", Class.class)
                        .invoke(flyway, type);
        type.getMethod("setTransactionalLock", boolean.class).invoke(settings, false);
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return Objects.requireNonNull(target.getClass().getMethod(method).invoke(target));
    }

    private static IllegalArgumentException unable(String reason, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                DatabaseOptions.MIGRATE.key() + " is true, but " + reason, cause);
    }

    private StatementRefused failed(@Nullable Throwable cause) {
        return new StatementRefused(
                "the migrations were not applied: " + (cause == null ? "" : reason(cause)), cause);
    }

    private String reason(Throwable cause) {
        var message = String.valueOf(cause.getMessage());
        if (message.startsWith("No Flyway database plugin")) {
            return advice();
        }
        return MariaDbTls.isMissing(cause)
                ? MariaDbTls.advice()
                : MigrationAdvice.inPlaceOfRepair(message);
    }

    private String advice() {
        return "run \"doudou add flyway\", or add " + library();
    }

    private String library() {
        return switch (dialect) {
            case H2, SQLITE -> "org.flywaydb:flyway-core";
            case MARIADB, MYSQL -> "org.flywaydb:flyway-mysql";
            case POSTGRES -> "org.flywaydb:flyway-database-postgresql";
        };
    }
}
