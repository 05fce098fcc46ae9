package io.doudou.data;

import com.zaxxer.hikari.util.DriverDataSource;

import io.doudou.data.engine.Backend;
import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.ServerEngine;
import io.doudou.data.socket.WatchedSocket;
import io.doudou.data.socket.WatchedSockets;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.sql.DataSource;

/** Opens connections with the JDBC driver, and adapts them to the server that responds. */
final class DriverSource {

    private static final Logger LOG = System.getLogger(DriverSource.class.getName());

    private final DatabaseAddress address;
    private final DriverLimits limits;
    private final DataSource driver;
    private final @Nullable TakenSource taken;
    private final RotatingLogin login;
    private final CallableOp<Connection, SQLException> connector;
    private final AtomicBoolean isVersionChecked = new AtomicBoolean();

    private volatile boolean isBehindPooler;
    private volatile Consumer<Login> observer = _ -> {};

    DriverSource(DatabaseAddress address) {
        this(address, () -> address, null);
    }

    /** Asks {@code current} for the login of each connection, unless the database is in memory. */
    DriverSource(
            DatabaseAddress address,
            Supplier<DatabaseAddress> current,
            @Nullable TakenSource taken) {
        this.taken = taken;
        this.login =
                new RotatingLogin(
                        address, MemoryDatabase.isInMemory(address) ? () -> address : current);
        this.address = address;
        this.limits = limitsOf(address);
        this.driver = driver(address);
        this.connector = limits.dialect().engine().connector(address.url(), this::connect);
    }

    /** The driver's settings of a pool that was taken over count as those in the URL. */
    private DriverLimits limitsOf(DatabaseAddress at) {
        var url = new StringBuilder(at.url());
        if (taken != null) {
            taken.properties().forEach((name, value) -> url.append("&" + name + "=" + value));
        }
        return new DriverLimits(url.toString());
    }

    private DataSource driver(DatabaseAddress address) {
        if (taken != null && taken.driver() != null) {
            return taken.driver();
        }
        var limits = limitsOf(address);
        var properties = limits.forLogin(address.credentials());
        limits.addSocketFactory(properties);
        limits.dialect().engine().addProperties(properties);
        if (taken != null) {
            properties.putAll(taken.properties());
        }
        try {
            return new DriverDataSource(address.url(), null, properties, null, null);
        } catch (RuntimeException failure) {
            // The pool's own message shows the URL, and does not say what to do.
            throw failure.getCause() instanceof SQLException cause
                    ? address.missingDriver(cause)
                    : failure;
        }
    }

    Connection getConnection() throws SQLException {

        if (limits.dialect().isEmbedded()) {
            return connector.call();
        }
        var opened = logIn();
        observer.accept(opened);
        return opened.connection();
    }

    /** Tells the observer of each connection that {@link #getConnection} opens to a server. */
    void observe(Consumer<Login> added) {
        observer = added;
    }

    /** Opens a connection to a server. */
    Login logIn() throws SQLException {
        try (var sockets = WatchedSockets.capture()) {
            var connection = connector.call();
            try {
                var backend =
                        limits.dialect().engine() instanceof ServerEngine server
                                ? Backend.of(connection, server)
                                : Optional.<Backend>empty();
                return new Login(
                        isOwnLogin() ? limits.endLogin(connection) : connection,
                        sockets.socket(),
                        backend);
            } catch (SQLException failure) {
                connection.close();
                throw failure;
            }
        }
    }

    private Connection connect() throws SQLException {
        var connection =
                login.connect(current ->
                        taken == null ? MariaDbTls.connect(current, this::open) : open(current));
        try {
            if (isOwnLogin()) {
                limits.beginSetUp(connection);
            }
            isBehindPooler |= limits.dialect().engine().adaptToPooler(connection, address.url());
            if (taken != null) {
                taken.initialize(connection);
            }
            if (!isVersionChecked.getAndSet(true)) {
                var server = connection.getMetaData();
                ServerVersions.warning(
                                Dialect.ofUrl(address.url()),
                                server.getDatabaseMajorVersion(),
                                server.getDatabaseMinorVersion())
                        .ifPresent(warning -> LOG.log(Level.WARNING, warning));
            }
            return connection;
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }

    private boolean isOwnLogin() {
        return taken == null || taken.driver() == null;
    }

    private Connection open(DatabaseAddress at) throws SQLException {
        try {
            if (taken != null && taken.driver() != null) {
                return taken.open(driver);
            }
            return (at.equals(address) ? driver : driver(at)).getConnection();
        } catch (SQLException failure) {
            boolean isSilence =
                    FailureCodes.causes(failure)
                            .anyMatch(cause ->
                                    cause instanceof SocketTimeoutException
                                            || cause instanceof NoRouteToHostException);
            throw isSilence ? new NoResponse(address, failure) : failure;
        }
    }

    DriverLimits limits() {
        return limits;
    }

    RotatingLogin login() {
        return login;
    }

    /** Whether a connection has led to a {@linkplain PostgresPooler pooler}. */
    boolean isBehindPooler() {
        return isBehindPooler;
    }

    /** The driver's own source, whose connections are not adapted. */
    DataSource plain() {
        return driver;
    }

    /** A new connection to a server, with its two ends as far as they are known. */
    record Login(Connection connection, Optional<WatchedSocket> socket, Optional<Backend> backend)
            implements AutoCloseable {

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }

    /** The server has neither accepted nor refused a login. */
    static final class NoResponse extends SQLException {

        private NoResponse(DatabaseAddress address, SQLException cause) {
            super(address + " does not respond: " + cause.getMessage(), "08001", cause);
        }
    }
}
