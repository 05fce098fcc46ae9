package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.option.Option;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The database settings. */
@Api
public final class DatabaseOptions {

    /**
     * The JDBC URL of the database, with user and password if needed: {@code
     * jdbc:postgresql://db/shop?user=shop}. If empty, it is built from {@code DB_HOST} and the
     * other {@code DB_} settings; if {@code DB_HOST} is empty too, an H2 database in the folder
     * {@code data} is used.
     */
    public static final Option<String> URL = Option.text("GDD_DB_URL", "").secret();

    /** The host of the database server. */
    public static final Option<String> HOST = Option.text("DB_HOST", "");

    /** The port of the database server; 0 for the default port of {@link #DRIVER}. */
    public static final Option<Integer> PORT = Option.integer("DB_PORT", 0).within(0, 65535);

    /** The user to log in as. */
    public static final Option<String> USER = Option.text("DB_USER", "");

    /** The password of {@link #USER}, or of the user in a {@link #URL} that has no password. */
    public static final Option<String> PASSWORD = Option.text("DB_PASSWD", "").secret();

    /** The name of the database on its server. */
    public static final Option<String> SCHEMA = Option.text("DB_SCHEMA", "");

    /**
     * Accepted for compatibility with go-doudou, without effect: connections use Unicode, and the
     * database converts.
     */
    public static final Option<String> CHARSET = Option.text("DB_CHARSET", "utf8mb4");

    /** The kind of server at {@code DB_HOST}. */
    public static final Option<Driver> DRIVER = Option.choice("DB_DRIVER", Driver.MYSQL);

    /**
     * Connects to {@code DB_HOST} without TLS, so that the network can read the data. Needed for a
     * MariaDB server on another machine that does not offer TLS.
     */
    public static final Option<Boolean> PLAINTEXT = Option.flag("GDD_DB_PLAINTEXT", false);

    /**
     * The maximum size of the connection pool. More connections do not make a database faster:
     * start with twice its CPU cores, divided by the number of nodes that use it.
     */
    public static final Option<Integer> CONNECTIONS_MAX =
            Option.integer("GDD_DB_CONNECTIONS_MAX", 10).within(1, 10_000);

    /**
     * How long a call waits for a free connection before it fails. A longer time outlasts bursts,
     * but lets requests pile up while the database is overloaded.
     */
    public static final Option<Duration> CONNECTION_TIMEOUT =
            Option.seconds("GDD_DB_CONNECTION_TIMEOUT", Duration.ofSeconds(10))
                    .within(Duration.ofMillis(250), Duration.ofHours(1));

    /**
     * How long a response that holds a database connection may wait for its client to read on; then
     * it is ended. A longer time tolerates slower clients, but lets a paused one block migrations
     * and keep its connection that long. 0: no limit.
     */
    public static final Option<Duration> READER_TIMEOUT =
            Option.duration("GDD_DB_READER_TIMEOUT", Duration.ofSeconds(30))
                    .within(Duration.ZERO, Duration.ofDays(1));

    /**
     * The most rows that a page may have; a request for more gets status 400. A larger number lets
     * each caller take more memory and database time. The default limits only requests; a value
     * that you set also limits jobs, receivers and all other code.
     */
    public static final Option<Integer> PAGE_SIZE_MAX =
            Option.integer("GDD_DB_PAGE_SIZE_MAX", 10_000).atLeast(1);

    /**
     * Applies pending migrations from {@code db/migration} at startup. Needs Flyway on the class
     * path, and at least one migration.
     */
    public static final Option<Boolean> MIGRATE = Option.flag("GDD_DB_MIGRATE", false);

    /**
     * Logs each SQL statement, with the time that the database took and the number of rows. Values
     * are masked. Costs some time for each row.
     */
    public static final Option<Boolean> SQL_LOG =
            Option.flag("GDD_SQL_LOG", false).orKey("GDD_SQL_LOG_ENABLE");

    /**
     * Shows the values in {@link #SQL_LOG} instead of masking them. Anyone who can read the log
     * then sees them.
     */
    public static final Option<Boolean> SQL_LOG_VALUES = Option.flag("GDD_SQL_LOG_VALUES", false);

    /**
     * How long the inbox keeps the key and the result of a call. A later repeat takes effect again,
     * so it must outlast the callers' retries. A longer time makes the table larger.
     */
    public static final Option<Duration> INBOX_CALL_TTL =
            Option.duration("GDD_DB_INBOX_CALL_TTL", Duration.ofDays(1))
                    .within(Duration.ofMinutes(1), Duration.ofDays(3650));

    /**
     * How long the inbox keeps the id of a handled event. A later copy takes effect again, so it
     * must outlast redeliveries and replays. A longer time makes the table larger.
     */
    public static final Option<Duration> INBOX_EVENT_TTL =
            Option.duration("GDD_DB_INBOX_EVENT_TTL", Duration.ofDays(14))
                    .within(Duration.ofMinutes(1), Duration.ofDays(3650));

    /**
     * How long a method with {@code @Once}, or a receiver with {@code once()}, may go without a
     * statement before a database server ends its transaction. A later deadline of its call counts
     * instead. A longer time allows slower work, but a frozen node keeps its keys that long.
     */
    public static final Option<Duration> INBOX_IDLE_TIMEOUT =
            Option.duration("GDD_DB_INBOX_IDLE_TIMEOUT", Duration.ofMinutes(1))
                    .within(Duration.ofSeconds(1), Duration.ofDays(1));

    /** All database options, for documentation and for warnings about unknown settings. */
    public static final List<Option<?>> ALL =
            List.of(
                    URL,
                    HOST,
                    PORT,
                    USER,
                    PASSWORD,
                    SCHEMA,
                    CHARSET,
                    DRIVER,
                    PLAINTEXT,
                    CONNECTIONS_MAX,
                    CONNECTION_TIMEOUT,
                    READER_TIMEOUT,
                    PAGE_SIZE_MAX,
                    MIGRATE,
                    SQL_LOG,
                    SQL_LOG_VALUES,
                    INBOX_CALL_TTL,
                    INBOX_EVENT_TTL,
                    INBOX_IDLE_TIMEOUT);

    private DatabaseOptions() {}

    /**
     * The option for the JDBC URL of an additional database: {@code GDD_DB_AUDIT_URL} for {@code
     * audit}. Pass it to the application, so that the setting is recognized.
     */
    public static Option<String> url(String name) {
        var key = "GDD_DB_" + name.toUpperCase(Locale.ROOT).replace('-', '_') + "_URL";
        return Option.text(key, "")
                .secret()
                .about("The JDBC address of the database " + name + ".");
    }

    /** The database servers that can be configured by host and port. */
    public enum Driver {
        MARIADB(3306),
        MYSQL(3306),
        POSTGRES(5432),
        /** An alias with the name that JDBC URLs use. */
        POSTGRESQL(5432);

        private final int port;

        Driver(int port) {
            this.port = port;
        }

        /** The server's default port. */
        int port() {
            return port;
        }
    }
}
