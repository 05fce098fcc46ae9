package io.doudou.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.local.LocalPostgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One use of the server in a folder. The first use starts it, and the last one stops it, whichever
 * processes they are in. It listens on the loopback address, and needs a password that only the
 * folder has.
 */
public final class SharedServer implements AutoCloseable {

    /**
     * The options of {@code create database} for one that sorts as most servers do: {@code a A Ä b
     * B z}. Without them it sorts by code point.
     */
    public static final String SORTED_BY_LANGUAGE =
            "template template0 locale_provider icu icu_locale 'und'";

    private static final String HOST = "127.0.0.1";
    private static final String DATA = "data";
    private static final String PASSWORD = "password";
    private static final String PORT = "port";
    private static final String LOG = "server.log";
    private static final String USERS = "users";
    private static final String PID_FILE = "postmaster.pid";

    private final Path folder;
    private final Binaries binaries;
    private final Path user;

    private SharedServer(Path folder, Binaries binaries) {
        this.folder = folder;
        this.binaries = binaries;
        this.user =
                this.folder
                        .resolve(USERS)
                        .resolve(ProcessHandle.current().pid() + "_" + UUID.randomUUID());
    }

    /**
     * Creates and starts the server, unless that was done.
     *
     * @param isDurable false for one whose data need not outlast a crash, which is faster
     */
    public static SharedServer use(Path folder, Binaries binaries, boolean isDurable)
            throws IOException {
        Files.createDirectories(Folders.createPrivate(folder).resolve(USERS));
        var server = new SharedServer(folder.toRealPath(), binaries);
        Files.writeString(folder.resolve(".gitignore"), "*\n");
        server.alone(() -> {
            server.createIfMissing(isDurable);
            server.disownServerOfOtherFolder();
            server.startIfStopped(isDurable);
            Files.createFile(server.user);
        });
        return server;
    }

    private interface Work {
        void run() throws IOException;
    }

    /** A file lock belongs to the whole process, so its threads take turns first. */
    private void alone(Work work) throws IOException {
        synchronized (SharedServer.class) {
            try (var file =
                            FileChannel.open(
                                    folder.resolve("lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    var _ = file.lock()) {
                work.run();
            }
        }
    }

    /** In a draft, so that an interrupted start leaves no half database. */
    private void createIfMissing(boolean isDurable) throws IOException {
        if (Files.exists(folder.resolve(DATA))) {
            return;
        }
        var draft = folder.resolve("draft");
        Folders.delete(draft);
        binaries.handOver(Folders.createPrivate(draft));
        Files.writeString(folder.resolve(PASSWORD), new SystemKeys(Map.of()).secret(PASSWORD));
        Binaries.require(
                binaries.run(
                        folder,
                        "initdb",
                        "--pgdata=draft",
                        "--username=postgres",
                        "--pwfile=" + PASSWORD,
                        "--auth=scram-sha-256",
                        "--encoding=UTF8",
                        "--locale=C",
                        "--locale-provider=builtin",
                        "--builtin-locale=C.UTF-8",
                        isDurable ? "--no-instructions" : "--no-sync"),
                "initdb");
        Files.move(draft, folder.resolve(DATA));
    }

    /**
     * The folder may have been copied or moved while its server ran. A copy must not use the
     * original's server, and the server of a moved folder cannot go on.
     */
    private void disownServerOfOtherFolder() throws IOException {
        var data = folder.resolve(DATA).toRealPath();
        var lines = pidFileIn(data);
        if (lines.size() < 2
                || !lines.getFirst().matches("\\d+")
                || isSame(Path.of(lines.get(1)), data)) {
            return;
        }
        var isCopy = pidFileIn(Path.of(lines.get(1))).contains(lines.getFirst());
        var isRunning =
                ProcessHandle.of(Long.parseLong(lines.getFirst()))
                        .flatMap(it -> it.info().commandLine())
                        .filter(it -> it.contains(lines.get(1)))
                        .isPresent();
        if (isRunning && !isCopy) {
            Binaries.require(control("stop", "--mode=immediate"), "pg_ctl");
        }
        Files.deleteIfExists(data.resolve(PID_FILE));
        Folders.delete(folder.resolve(USERS));
        Files.createDirectory(folder.resolve(USERS));
    }

    /** The first line has the server's process, and the second its folder. */
    private static List<String> pidFileIn(Path data) throws IOException {
        var file = data.resolve(PID_FILE);
        return Files.isReadable(file)
                ? new String(Files.readAllBytes(file), UTF_8).lines().toList()
                : List.of();
    }

    private static boolean isSame(Path other, Path own) throws IOException {
        return Files.exists(other) && Files.isSameFile(other, own);
    }

    private void startIfStopped(boolean isDurable) throws IOException {
        if (!control("status").succeeded()) {
            int port = freePort();
            Files.writeString(folder.resolve(PORT), String.valueOf(port));
            Files.deleteIfExists(folder.resolve(LOG));
            var options =
                    "-p %s -c listen_addresses=%s -c unix_socket_directories= -c max_connections=400 -c fsync=%s"
                            .formatted(port, HOST, isDurable);
            var outcome = control("start", "--log=" + folder.resolve(LOG), "--options=" + options);
            if (!outcome.succeeded()) {
                var log =
                        Files.exists(folder.resolve(LOG))
                                ? new String(Files.readAllBytes(folder.resolve(LOG)), UTF_8)
                                : "";
                throw new IOException((outcome.output() + log).strip());
            }
        }
        new OrdinaryRole(binaries, adminUrl(LocalPostgres.DATABASE))
                .createIfMissing(Files.readString(folder.resolve(PASSWORD)).strip());
        Files.writeString(
                folder.resolve(LocalPostgres.ADDRESS_FILE),
                url(LocalPostgres.DATABASE) + "\n" + folder + "\n");
    }

    private Binaries.Outcome control(String... arguments) throws IOException {
        var all =
                Stream.concat(
                        Stream.of("--pgdata=" + folder.resolve(DATA), "--wait", "--timeout=240"),
                        Stream.of(arguments));
        return binaries.run(folder, "pg_ctl", all.toArray(String[]::new));
    }

    /** The earlier port if it is free, so that a database tool keeps its connection settings. */
    private int freePort() throws IOException {
        var earlier =
                Files.exists(folder.resolve(PORT))
                        ? Files.readString(folder.resolve(PORT)).strip()
                        : "";
        try {
            return bound(earlier.matches("\\d{1,5}") ? Integer.parseInt(earlier) : 0);
        } catch (IOException | IllegalArgumentException taken) {
            return bound(0);
        }
    }

    private static int bound(int port) throws IOException {
        try (var socket = new ServerSocket(port, 1, InetAddress.ofLiteral(HOST))) {
            return socket.getLocalPort();
        }
    }

    /** The JDBC URL of a database, with the password. */
    public String url(String database) throws IOException {
        return url(database, OrdinaryRole.NAME);
    }

    /** The same for the superuser. */
    public String adminUrl(String database) throws IOException {
        return url(database, "postgres");
    }

    private String url(String database, String role) throws IOException {
        return "jdbc:postgresql://%s:%s/%s?user=%s&password=%s&sslmode=disable"
                .formatted(
                        HOST,
                        Files.readString(folder.resolve(PORT)).strip(),
                        database,
                        role,
                        Files.readString(folder.resolve(PASSWORD)).strip());
    }

    /** Stops the server unless it has another user. That of a killed process does not count. */
    @Override
    public void close() throws IOException {
        alone(() -> {
            if (Files.deleteIfExists(user) && !hasUsers()) {
                Files.deleteIfExists(folder.resolve(LocalPostgres.ADDRESS_FILE));
                var _ = control("stop", "--mode=fast");
            }
        });
    }

    private boolean hasUsers() throws IOException {
        boolean hasAny = false;
        try (var files = Files.newDirectoryStream(folder.resolve(USERS), "[0-9]*_*")) {
            for (var file : files) {
                var process = String.valueOf(file.getFileName()).replaceFirst("\\D.*", "");
                if (ProcessHandle.of(Long.parseLong(process)).isPresent()) {
                    hasAny = true;
                } else {
                    Files.delete(file);
                }
            }
        }
        return hasAny;
    }
}
