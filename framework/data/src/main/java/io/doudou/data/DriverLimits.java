package io.doudou.data;

import io.doudou.data.engine.ServerEngine;
import io.doudou.data.socket.WatchedSockets;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The driver's settings that make each wait for a server end. Those in the URL take precedence. */
record DriverLimits(String url, Dialect dialect) {

    private static final int LOGIN_SECONDS = 10;

    DriverLimits(String url) {
        this(url, Dialect.ofUrl(url));
    }

    /** Limits connecting and logging in; {@link #endLogin} must follow. */
    Properties forLogin(Properties properties) {
        if (dialect.engine() instanceof ServerEngine server) {
            var limit = loginLimit(server);
            properties.setProperty("connectTimeout", limit);
            if (limitsReadsOfLogin()) {
                properties.setProperty("socketTimeout", limit);
            }
        }
        return properties;
    }

    /** In the unit of the driver. */
    private String loginLimit(ServerEngine server) {
        long usual = server.timeoutUnit().convert(Duration.ofSeconds(LOGIN_SECONDS));
        return parameter("connectTimeout").orElse(Long.toString(usual));
    }

    /** Limits the logins of a library that takes only a URL. */
    static DatabaseAddress withLoginLimit(DatabaseAddress address) {
        var limits = new DriverLimits(address.url());
        var properties = limits.forLogin(new Properties());
        var readLimit = properties.remove("socketTimeout");
        if (limits.hasOwnSocketFactory()) {
            limits.addSocketFactory(properties);
        } else if (readLimit != null) {
            properties.setProperty("loginTimeout", readLimit.toString());
            properties.setProperty("tcpKeepAlive", "true");
        }
        var limited = address;
        for (var name : properties.stringPropertyNames()) {
            if (!limits.mentions(name)) {
                limited = limited.withParameter(name + "=" + properties.getProperty(name));
            }
        }
        return limited;
    }

    /** Limits the statements that set up a new connection, which nothing watches yet. */
    void beginSetUp(Connection connection) throws SQLException {
        if (!hasReadLimit() && dialect.engine() instanceof ServerEngine server) {
            long millis = server.timeoutUnit().toMillis(Long.parseLong(loginLimit(server)));
            connection.setNetworkTimeout(Runnable::run, Math.clamp(millis, 0, Integer.MAX_VALUE));
        }
    }

    /** Lifts the limit on reads, which would cut off long statements. */
    Connection endLogin(Connection connection) throws SQLException {
        if (!hasReadLimit() && dialect.engine() instanceof ServerEngine) {
            connection.setNetworkTimeout(Runnable::run, 0);
        }
        return connection;
    }

    private boolean limitsReadsOfLogin() {
        return !hasReadLimit()
                && dialect.engine() instanceof ServerEngine server
                && server.limitsReadsOfLogin(url, this::mentions);
    }

    private boolean hasOwnSocketFactory() {
        return dialect.engine() instanceof ServerEngine server && server.hasOwnSocketFactory();
    }

    /** Makes the driver use {@link WatchedSockets}, unless it has others or cannot load them. */
    void addSocketFactory(Properties properties) {
        if (dialect.isEmbedded()
                || Stream.of("socketFactory", "socksProxyHost", "localSocket", "pipe")
                        .anyMatch(this::mentions)) {
            return;
        }
        try {
            var loader = DriverManager.getDriver(url).getClass().getClassLoader();
            var name =
                    WatchedSockets.class.getPackageName()
                            + (hasOwnSocketFactory() ? ".WatchedMySqlSockets" : ".WatchedSockets");
            properties.setProperty("socketFactory", Class.forName(name, false, loader).getName());
        } catch (SQLException | ClassNotFoundException | LinkageError unusable) {
            // The first connection reports a missing driver, or that its socket is not watched.
        }
    }

    /** Whether the URL says how long a read may take. */
    boolean hasReadLimit() {
        return mentions("socketTimeout");
    }

    /** Whether the URL asks for connections that cannot write. */
    boolean asksForReadOnly() {
        return url.matches(
                "(?is).*(readOnly=true|read_only(=|%3D)(on|true|1)|targetServerType=(prefer)?(secondary|slave)).*");
    }

    /** Whether the URL sets this parameter of the driver or variable of the server. */
    boolean mentions(String name) {
        return url.contains(name)
                && Pattern.compile("(?<!_)" + name + "(=|%3[Dd])").matcher(url).find();
    }

    private Optional<String> parameter(String name) {
        return Pattern.compile("[?&(,]" + name + "=(\\d+)")
                .matcher(url)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Without the URL, which may have a password. */
    @Override
    public String toString() {
        return "the limits of the driver for " + dialect.product();
    }
}
