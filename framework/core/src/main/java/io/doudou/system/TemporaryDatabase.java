package io.doudou.system;

import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;
import io.doudou.option.folder.ProgramFolder;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An empty database for a test, of the kind that the project uses.
 *
 * @param drop deletes it; otherwise it lasts as long as the JVM
 */
public record TemporaryDatabase(String url, Runnable drop) {

    private static final Pattern KIND =
            Pattern.compile("jdbc:(postgresql|mysql|mariadb|sqlite):.*");

    /**
     * Creates one for the module in the working directory.
     *
     * @throws IllegalStateException if the tests have no server of the project's kind
     */
    public static TemporaryDatabase create(Settings settings) {
        return like(
                StricterRule.ONE_WAY_TO_TEST.binds(settings)
                        ? urlOfProject(ProgramFolder.ofSettings().toAbsolutePath())
                        : "");
    }

    /** The file that is checked in comes first, so that tests do the same on every machine. */
    static String urlOfProject(Path folder) {
        return new SettingsFiles(folder)
                .folders().stream()
                        .flatMap(
                                it ->
                                        Stream.of(it.resolve(".env.example"), it.resolve(".env"))
                                                .filter(Files::isRegularFile)
                                                .limit(1))
                        .flatMap(
                                it ->
                                        Stream.ofNullable(
                                                SettingsFiles.variables(it).get("GDD_DB_URL")))
                        .findFirst()
                        .orElse("");
    }

    /** Creates one of the kind that a URL names. */
    public static TemporaryDatabase like(String url) {
        var named = KIND.matcher(url.strip());
        var kind = named.matches() ? named.group(1) : "";
        if (kind.equals("sqlite")) {
            return sqlite(url.strip().replaceFirst("[^?]*", ""));
        }
        var server =
                ServiceLoader.load(TestDatabases.class).stream()
                        .map(ServiceLoader.Provider::get)
                        .filter(
                                it ->
                                        kind.isEmpty()
                                                ? !it.needsInstallation()
                                                : it.kind().equals(kind))
                        .findFirst();
        if (server.isPresent()) {
            var created = server.get().create();
            return new TemporaryDatabase(created, () -> server.get().drop(created));
        }
        if (!kind.isEmpty()) {
            throw new IllegalStateException(
                    "the project uses %s, but its tests have no such server: run \"doudou add %s\", or name a database with TestSystem.databases"
                            .formatted(kind, kind.equals("postgresql") ? kind : "testkit"));
        }
        return new TemporaryDatabase("jdbc:h2:mem:" + UUID.randomUUID(), () -> {});
    }

    private static TemporaryDatabase sqlite(String parameters) {
        try {
            var file = Files.createTempFile("doudou-test", ".db").toFile();
            file.deleteOnExit();
            return new TemporaryDatabase(
                    "jdbc:sqlite:" + file + parameters,
                    () -> {
                        var _ = file.delete();
                    });
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
