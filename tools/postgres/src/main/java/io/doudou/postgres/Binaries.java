package io.doudou.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.tukaani.xz.XZInputStream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The programs of PostgreSQL, unpacked from a jar into the user's cache. */
public final class Binaries {

    private static final List<String> PLATFORMS =
            List.of(
                    "linux-x86_64",
                    "linux-arm_64",
                    "linux-x86_64-alpine_linux",
                    "linux-arm_64-alpine_linux",
                    "darwin-x86_64",
                    "darwin-arm_64",
                    "windows-x86_64");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * PostgreSQL refuses to run as root, which many containers are. It stays able to reach root's
     * folders.
     */
    private static final List<String> AS_NOBODY =
            List.of(
                    "setpriv",
                    "--reuid=65534",
                    "--regid=65534",
                    "--clear-groups",
                    "--securebits=+no_setuid_fixup",
                    "--inh-caps=+dac_override",
                    "--ambient-caps=+dac_override");

    private static final int NOBODY = 65534;

    private final Path folder;

    private final ClassLoader loader;

    private Binaries(Path folder, ClassLoader loader) {
        this.loader = loader;
        this.folder = folder;
    }

    /**
     * Unpacks those on a class path, unless that was done before.
     *
     * @param environment its {@code XDG_CACHE_HOME} may name the cache
     */
    public static Binaries of(ClassLoader loader, Map<String, String> environment)
            throws IOException {
        var archive =
                PLATFORMS.stream()
                        .flatMap(it ->
                                Stream.ofNullable(loader.getResource("postgres-" + it + ".txz")))
                        .findFirst()
                        .orElseThrow(() ->
                                new IOException(
                                        "there are no binaries for this machine; add an"
                                                + " artifact of io.zonky.test.postgres that"
                                                + " fits it"));
        var chosen = environment.getOrDefault("XDG_CACHE_HOME", "");
        var cache =
                chosen.isEmpty()
                        ? Path.of(System.getProperty("user.home"), ".cache")
                        : Path.of(chosen);
        var parent = Files.createDirectories(cache.resolve("doudou/postgres"));
        var folder =
                parent.resolve(
                        archive.toString()
                                .replaceFirst(".*/([^/]+)\\.jar!.*", "$1")
                                .replaceAll("[^\\w.-]", "_"));
        if (!Files.isDirectory(folder)) {
            unpack(archive, Files.createTempDirectory(parent, "unpacking"), folder);
        }
        return new Binaries(folder, loader);
    }

    /**
     * The folder appears whole or not at all. Every system has {@code tar}, but not all have xz.
     */
    private static void unpack(URL archive, Path draft, Path folder) throws IOException {
        try {
            try (var in = new XZInputStream(new BufferedInputStream(archive.openStream()))) {
                Files.copy(in, draft.resolve("all.tar"));
            }
            require(execute(draft, List.of("tar", "-xf", "all.tar")), "tar");
            Files.delete(draft.resolve("all.tar"));
            Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            Folders.delete(draft);
            if (!Files.isDirectory(folder)) {
                throw failure;
            }
        }
    }

    /** Connects with the driver that is on the same class path as the programs. */
    Connection connect(String url) throws SQLException {
        for (var driver : ServiceLoader.load(Driver.class, loader)) {
            if (driver.acceptsURL(url)) {
                return driver.connect(url, new Properties());
            }
        }
        throw new SQLException("the driver of PostgreSQL is not on the class path");
    }

    /** The end of a program. */
    record Outcome(boolean succeeded, String output) {}

    /** Runs one of the programs, and waits for its end. */
    Outcome run(Path place, String program, String... arguments) throws IOException {
        var command = new ArrayList<>(isRoot() ? AS_NOBODY : List.of());
        command.add(folder.resolve("bin").resolve(program).toString());
        command.addAll(List.of(arguments));
        return execute(place, command);
    }

    /** Gives a folder to the user that the programs run as. */
    void handOver(Path data) throws IOException {
        if (isRoot()) {
            Files.setAttribute(data, "unix:uid", NOBODY);
        }
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"))
                && "Linux".equals(System.getProperty("os.name"));
    }

    static void require(Outcome outcome, String program) throws IOException {
        if (!outcome.succeeded()) {
            throw new IOException(program + " has failed: " + outcome.output().strip());
        }
    }

    /** The output goes to a file, because on Windows a server would keep a pipe open. */
    private static Outcome execute(Path place, List<String> command) throws IOException {
        var log = Files.createTempFile("doudou-postgres", ".log").toFile();
        var builder =
                new ProcessBuilder(command)
                        .directory(place.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        var process = builder.start();
        try {
            process.getOutputStream().close();
            boolean hasEnded = process.waitFor(TIMEOUT);
            return new Outcome(
                    hasEnded && process.exitValue() == 0,
                    new String(Files.readAllBytes(log.toPath()), UTF_8));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + command.getFirst() + " ran");
        } finally {
            process.destroy();
            var _ = log.delete();
        }
    }
}
