package io.doudou.gosd;

import io.doudou.api.Api;
import io.doudou.fault.Unreachable;
import io.doudou.option.Setting;
import io.doudou.redis.list.UniqueName;
import io.doudou.time.Ticker;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/**
 * Stores the service list in a database table: in a SQLite file that the processes of one machine
 * share, or on any server with a JDBC driver, which the program must provide. The table {@code
 * gosd}, with the columns {@code name} and {@code url}, is created if it is missing.
 */
@Api
public final class JdbcDriver implements Driver {

    private static final int NAMES_MAX = 10;

    private static final String TABLE =
            "create table if not exists gosd (name varchar(255) primary key, url varchar(2000))";

    /** The parameters of a URL, in the notations of various drivers. */
    private static final Pattern PARAMETERS = Pattern.compile("(?s)(?:[?;]|\\w*=).*");

    /** The rest of a URL after {@code jdbc:} and the name of the driver. */
    private static final Pattern AFTER_DRIVER = Pattern.compile("(?s)^((?:\\w+:){0,2}).*");

    private static final Pattern PASSWORD = Pattern.compile("(?i)(password=|pwd=)\\S*");

    private final String database;
    private final Ticker ticker;

    /**
     * Creates a driver that opens a connection for each operation.
     *
     * @param database the JDBC URL, such as {@code jdbc:sqlite:gosd.db}
     */
    public JdbcDriver(String database, Ticker ticker) {
        this.database = database;
        this.ticker = ticker;
    }

    @Override
    public String start(String name, String url) {
        return use(connection -> {
            for (int i = 0; i < NAMES_MAX; i++) {
                var time = LocalDateTime.ofInstant(ticker.now(), ZoneId.systemDefault());
                var unique = UniqueName.of(name, time);
                if (tryInsert(connection, unique, url)) {
                    return unique;
                }
            }
            throw new SQLException("all names that were tried for " + name + " are taken");
        });
    }

    private static boolean tryInsert(Connection connection, String unique, String url)
            throws SQLException {
        var sql =
                "insert into gosd (name, url) select ?, ?"
                        + " where not exists (select 1 from gosd where name = ?)";
        try (var insert = connection.prepareStatement(sql)) {
            insert.setString(1, unique);
            insert.setString(2, url);
            insert.setString(3, unique);
            return insert.executeUpdate() == 1;
        }
    }

    @Override
    public Map<String, String> get() {
        return use(connection -> {
            var list = new HashMap<String, String>();
            try (var query = connection.prepareStatement("select name, url from gosd");
                    var rows = query.executeQuery()) {
                while (rows.next()) {
                    list.put(rows.getString(1), rows.getString(2));
                }
            }
            return list;
        });
    }

    @Override
    public void delete(String uniqueName) {
        use(connection -> {
            try (var delete = connection.prepareStatement("delete from gosd where name = ?")) {
                delete.setString(1, uniqueName);
                return delete.executeUpdate();
            }
        });
    }

    /**
     * SQLite waits for a lock in native code. A virtual thread would keep its carrier there, which
     * the holder of the lock may need.
     */
    private <T> T use(Use<T> use) {
        if (!Thread.currentThread().isVirtual() || !database.startsWith("jdbc:sqlite:")) {
            return useHere(use);
        }
        var threads = Thread.ofPlatform().daemon().name("gosd-sqlite");
        try {
            return CompletableFuture.supplyAsync(() -> useHere(use), threads::start).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    private <T> T useHere(Use<T> use) {
        try (var connection = DriverManager.getConnection(database)) {
            try (var statement = connection.createStatement()) {
                statement.execute(TABLE);
            }
            return use.use(connection);
        } catch (SQLException failure) {
            throw unusable(failure);
        }
    }

    /** Drivers quote the URL in some exceptions, which then must not be logged as a cause. */
    private Unreachable unusable(SQLException failure) {
        var message = "the list in %s cannot be used: %s".formatted(name(), masked(failure));
        for (var each : failure) {
            if (!masked(each).equals(String.valueOf(each.getMessage()))) {
                return new Unreachable(message);
            }
        }
        return new Unreachable(message, failure);
    }

    private String masked(Throwable failure) {
        var text = String.valueOf(failure.getMessage()).replace(database, name());
        return PASSWORD.matcher(text).replaceAll("$1" + Setting.MASK);
    }

    /** The URL without the parts that may hold a password, which may stand before any {@code @}. */
    private String name() {
        return database.contains("@")
                ? AFTER_DRIVER.matcher(database).replaceFirst("$1")
                : PARAMETERS.matcher(database).replaceFirst("");
    }

    private interface Use<T> {
        T use(Connection connection) throws SQLException;
    }
}
