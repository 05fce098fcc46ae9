package io.doudou.cli.table;

import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.FileLibraries;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Dialect;
import io.doudou.option.Settings;
import io.doudou.postgres.Binaries;
import io.doudou.postgres.SharedServer;
import io.doudou.release.StricterRule;
import io.doudou.wiring.local.LocalPostgres;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Runs the PostgreSQL of each project whose settings name it, until this is closed. Not
 * thread-safe.
 */
public final class LocalDatabases implements AutoCloseable {

    private static final Pattern NAME = Pattern.compile("[\\w-]{1,63}");

    private final Shell shell;
    private final Terminal terminal;
    private final Map<String, String> environment;
    private final String doudouVersion;
    private final Map<Path, SharedServer> servers = new HashMap<>();
    private final Set<String> created = new HashSet<>();
    private @Nullable URLClassLoader libraries;

    public LocalDatabases(
            Shell shell, Terminal terminal, Map<String, String> environment, String doudouVersion) {
        this.shell = shell;
        this.terminal = terminal;
        this.environment = environment;
        this.doudouVersion = doudouVersion;
    }

    /**
     * Makes sure that the database of a service exists and runs, if it is one of the project's own
     * server. All services of a system share that server.
     *
     * @return its real URL; empty if the settings name another database
     * @throws Failure if the server does not start
     */
    public Optional<String> provide(Path home, Settings settings) {
        var name =
                LocalPostgres.database(
                        Failure.ifInvalid(() -> settings.get(DatabaseOptions.URL)).strip());
        if (name.isEmpty()) {
            return Optional.empty();
        }
        if (!NAME.matcher(name.get()).matches()) {
            throw new Failure(
                    "GDD_DB_URL must end in the name of a database, such as "
                            + LocalPostgres.URL
                            + "orders");
        }
        var folder = folder(home);
        try {
            return Optional.of(database(folder, name.get(), home));
        } catch (IOException | SQLException failure) {
            throw new Failure(
                    "cannot run PostgreSQL in " + folder + ": " + failure.getMessage(), failure);
        }
    }

    private static Path folder(Path home) {
        return SystemFolder.around(home)
                .map(SystemFolder::root)
                .orElse(home)
                .resolve(LocalPostgres.FOLDER);
    }

    /** As {@link #provide}, for copies and resets. */
    Optional<OwnedDatabase> owned(Path home, Settings settings) {
        if (provide(home, settings).isEmpty()) {
            return Optional.empty();
        }
        var name = LocalPostgres.database(settings.get(DatabaseOptions.URL).strip()).orElseThrow();
        var folder = folder(home);
        try {
            var server =
                    new DatabaseAddress(
                            Objects.requireNonNull(servers.get(folder)).adminUrl("postgres"),
                            "",
                            "");
            return Optional.of(
                    new OwnedPostgres(
                            name,
                            folder.resolve("copies", name),
                            server,
                            Failure.ifInvalid(() -> DatabaseAddress.of(settings, home)),
                            () -> options(home),
                            libraries()));
        } catch (IOException failure) {
            throw new Failure("cannot read the address of PostgreSQL: " + failure, failure);
        }
    }

    /**
     * Returns whether a server was killed or has lost its folder. {@link #provide} then starts
     * another.
     */
    public boolean forgetStopped() {
        var stopped = servers.values().stream().filter(it -> !isListening(it)).toList();
        for (var server : stopped) {
            terminal.warning("the project's PostgreSQL is gone, and starts again");
            stop(server);
            created.clear();
        }
        return servers.values().removeAll(stopped);
    }

    private static boolean isListening(SharedServer server) {
        try {
            var address = URI.create(server.url("postgres").substring("jdbc:".length()));
            new Socket(InetAddress.ofLiteral(address.getHost()), address.getPort()).close();
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /** The binaries and the driver, which Maven may have to download. */
    private ClassLoader libraries() {
        if (libraries == null) {
            libraries =
                    Libraries.loader(
                            FileLibraries.of(environment, doudouVersion)
                                    .of(List.of(Coordinates.ofModule("postgres")), shell, terminal)
                                    .toRun());
        }
        return libraries;
    }

    private String database(Path folder, String name, Path home) throws IOException, SQLException {
        var server = servers.get(folder);
        if (server != null && created.contains(server.url(name))) {
            return server.url(name);
        }

        if (server == null) {
            server = start(folder, libraries());
            servers.put(folder, server);
        }
        try (var connection =
                new DatabaseAddress(server.url("postgres"), "", "").connect(libraries())) {
            createIfMissing(connection, name, home);
        }
        created.add(server.url(name));
        return server.url(name);
    }

    private SharedServer start(Path folder, ClassLoader libraries) throws IOException {
        try (var step = terminal.step("Starting PostgreSQL")) {
            var server = SharedServer.use(folder, Binaries.of(libraries, environment), true);
            step.done();
            return server;
        }
    }

    /** The lock, which ends with the connection, keeps two commands from both creating it. */
    private static void createIfMissing(Connection connection, String name, Path home)
            throws SQLException {
        ScratchDatabase.execute(connection, "select pg_advisory_lock(1)");
        if (!ScratchDatabase.texts(connection, "select datname from pg_database").contains(name)) {
            ScratchDatabase.execute(
                    connection,
                    "create database " + Dialect.POSTGRES.quoted(name) + " " + options(home));
        }
    }

    /** A new database sorts as those of the project's tests do. */
    private static String options(Path home) {
        return BuildDefaults.binds(StricterRule.ONE_WAY_TO_TEST, home)
                ? SharedServer.SORTED_BY_LANGUAGE
                : "";
    }

    private void stop(SharedServer server) {
        try {
            server.close();
        } catch (NoSuchFileException deleted) {
            // A server whose folder is gone ends itself within a minute.
        } catch (IOException failure) {
            terminal.warning("cannot stop PostgreSQL: " + failure);
        }
    }

    /** Also on a thread that Ctrl-C has interrupted. */
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        servers.values().forEach(this::stop);
        servers.clear();
        try (var _ = libraries) {
            libraries = null;
        } catch (IOException failure) {
            terminal.warning("cannot close the libraries of PostgreSQL: " + failure);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
