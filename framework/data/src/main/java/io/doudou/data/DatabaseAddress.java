package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.data.engine.H2File;
import io.doudou.option.Settings;
import io.doudou.option.folder.ProgramFolder;
import io.doudou.wiring.local.LocalPostgres;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The URL and credentials of a database.
 *
 * @param url the JDBC URL
 * @param user empty if the URL contains it, or if none is needed
 */
@Api
public record DatabaseAddress(String url, String user, String password) {

    /** Makes H2 store names in lower case, and match them case-insensitively. */
    private static final String H2_NAMES =
            ";DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

    private static final Pattern H2_NAME_SETTING =
            Pattern.compile("(?i);(?:DATABASE_TO_|CASE_INSENSITIVE_)");

    /** The default H2 URL. A second process that opens the same file connects through the first. */
    private static final String PROJECT_FILE =
            "jdbc:h2:file:FOLDER/data/db;AUTO_SERVER=TRUE" + H2_NAMES;

    /** An unnamed in-memory URL, for which H2 gives each connection its own empty database. */
    private static final Pattern UNNAMED_MEMORY_URL = Pattern.compile("^jdbc:h2:mem:(?=;|$)");

    /** The address that the settings name, for the program of this process. */
    static DatabaseAddress of(Settings settings) {
        return of(settings, ProgramFolder.ofSettings());
    }

    /**
     * The address that the settings name.
     *
     * @param folder the project folder, which holds the H2 database if no other is configured
     */
    public static DatabaseAddress of(Settings settings, Path folder) {
        var user = settings.get(DatabaseOptions.USER);
        var password = settings.get(DatabaseOptions.PASSWORD);
        var url = settings.get(DatabaseOptions.URL);
        if (url.isBlank()) {
            url =
                    settings.get(DatabaseOptions.HOST).isBlank()
                            ? PROJECT_FILE.replace("FOLDER", folder.toAbsolutePath().toString())
                            : serverUrl(settings);
        }
        return new DatabaseAddress(
                withUsualNames(LocalPostgres.resolve(url.strip(), folder)), user, password);
    }

    private static String serverUrl(Settings settings) {
        var driver = settings.get(DatabaseOptions.DRIVER);
        int port = settings.get(DatabaseOptions.PORT);
        var location =
                "%s:%s/%s"
                        .formatted(
                                settings.get(DatabaseOptions.HOST),
                                port == 0 ? driver.port() : port,
                                settings.get(DatabaseOptions.SCHEMA));
        boolean isPlain = settings.get(DatabaseOptions.PLAINTEXT);
        return switch (driver) {
            case MARIADB -> "jdbc:mariadb://" + location + (isPlain ? "?sslMode=disable" : "");
            // Without TLS, MySQL's login encrypts the password with the server's key.
            case MYSQL ->
                    "jdbc:mysql://"
                            + location
                            + (isPlain ? "?sslMode=DISABLED&allowPublicKeyRetrieval=true" : "");
            case POSTGRES, POSTGRESQL ->
                    "jdbc:postgresql://" + location + (isPlain ? "?sslmode=disable" : "");
        };
    }

    /**
     * Makes H2 in memory treat names as the default file does. Other files must stay as they were
     * created.
     */
    private static String withUsualNames(String url) {
        return url.startsWith("jdbc:h2:mem:") && !H2_NAME_SETTING.matcher(url).find()
                ? url + H2_NAMES
                : url;
    }

    /**
     * Gives an unnamed in-memory database a unique name, so that all connections of a pool see the
     * same tables. Makes H2 in memory treat names as the default file does, and makes an {@link
     * H2File} safe. Other addresses are returned unchanged.
     */
    DatabaseAddress forPool() {
        TrainingDatabase.check(this);
        var named =
                UNNAMED_MEMORY_URL
                        .matcher(url)
                        .replaceFirst(start -> start.group() + UUID.randomUUID());
        return new DatabaseAddress(H2File.safe(withUsualNames(named)), user, password);
    }

    /** Adds {@code name=value} to a URL whose parameters follow a question mark. */
    DatabaseAddress withParameter(String parameter) {
        return new DatabaseAddress(
                url + (url.contains("?") ? "&" : "?") + parameter, user, password);
    }

    /**
     * Opens a single connection without a pool, for tools.
     *
     * @param drivers the class loader with the JDBC driver
     * @throws IllegalArgumentException if no driver accepts the URL
     */
    public Connection connect(ClassLoader drivers) throws SQLException {
        var connection = MariaDbTls.connect(this, address -> address.open(drivers));
        try {
            Dialect.ofUrl(url).engine().adaptToPooler(connection, url);
            return connection;
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }

    private Connection open(ClassLoader drivers) throws SQLException {
        for (var driver : ServiceLoader.load(Driver.class, drivers)) {
            if (driver.acceptsURL(url)) {
                var limits = new DriverLimits(url);
                var connection = driver.connect(url, limits.forLogin(credentials()));
                if (connection != null) {
                    return limits.endLogin(connection);
                }
            }
        }
        throw missingDriver(null);
    }

    /** The failure for a URL that no driver accepts, with the command that adds one. */
    IllegalArgumentException missingDriver(@Nullable Throwable cause) {
        return new IllegalArgumentException(
                "no JDBC driver accepts this %1$s URL: check the URL, or run \"doudou add %1$s\""
                        .formatted(Dialect.ofUrl(url).product()),
                cause);
    }

    /** User and password as the properties that a JDBC driver takes. */
    Properties credentials() {
        var properties = new Properties();
        if (!user.isEmpty()) {
            properties.setProperty("user", user);
            properties.setProperty("password", password);
        } else if (!password.isEmpty() && url.matches("(?!.*[?&]password=).*[?&]user=.*")) {
            properties.setProperty("password", password);
        }
        return properties;
    }

    /** Without the password. */
    @Override
    public String toString() {
        return url.replaceAll("[?;]\\w+=.*", "")
                .replaceAll("(?i)(password\\d?=)[^,)]*", "$1***")
                .replaceAll("(?<=://).*@", "")
                .replaceAll("[?;].*", "");
    }
}
