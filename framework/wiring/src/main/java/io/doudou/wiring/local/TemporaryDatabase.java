package io.doudou.wiring.local;

import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;
import io.doudou.option.folder.ProgramFolder;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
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
     * For each database that has the kind of a test's module: those of other kinds in its place.
     */
    private static final Map<String, Map<String, TemporaryDatabase>> REPLACEMENTS =
            new ConcurrentHashMap<>();

    private static final String H2 = "jdbc:h2:";

    /**
     * Creates one for the module in the working directory.
     *
     * @throws IllegalStateException if the tests have no server of the project's kind
     */
    public static TemporaryDatabase create(Settings settings) {
        if (!StricterRule.ONE_WAY_TO_TEST.binds(settings)) {
            return create("", TestDatabases::create);
        }
        var usual = like(urlOfProject(ProgramFolder.ofSettings().toAbsolutePath()));
        var others = new ConcurrentHashMap<String, TemporaryDatabase>();
        REPLACEMENTS.put(usual.url, others);
        return new TemporaryDatabase(
                usual.url,
                () -> {
                    REPLACEMENTS.remove(usual.url);
                    others.values().forEach(it -> it.drop.run());
                    usual.drop.run();
                });
    }

    /**
     * A test cannot see whose service it starts. So the service asks here when it opens its
     * database, and gets another if its own project has another kind than the test's.
     *
     * @param url that of its settings, which stays unless {@link #create} has returned it
     * @param module finds the folder of the service's module
     * @throws IllegalStateException if the tests have no server of that kind
     */
    public static String ofService(String url, Supplier<Optional<Path>> module) {
        var others = REPLACEMENTS.get(url);
        if (others == null) {
            return url;
        }
        var own =
                module.get()
                        .filter(TemporaryDatabase::isOfService)
                        .map(TemporaryDatabase::urlOfProject)
                        .orElse("");
        return own.isBlank() || kindOf(own).equals(kindOf(url))
                ? url
                : others.computeIfAbsent(kindOf(own), _ -> like(own)).url;
    }

    /** A shared module that opens the database does not know for which service. */
    private static boolean isOfService(Path module) {
        return module.endsWith("service")
                || Stream.of(".env.example", ".env").map(module::resolve).anyMatch(Files::exists);
    }

    private static String kindOf(String url) {
        var named = KIND.matcher(url.strip());
        return named.matches() ? named.group(1) : "";
    }

    /** The file that is checked in comes first, so that tests do the same on every machine. */
    static String urlOfProject(Path folder) {
        var files =
                new SettingsFiles(folder)
                        .folders().stream()
                                .flatMap(it ->
                                        Stream.of(it.resolve(".env.example"), it.resolve(".env"))
                                                .filter(Files::isRegularFile)
                                                .limit(1))
                                .toList();
        return files.stream()
                .flatMap(it -> Stream.ofNullable(SettingsFiles.variables(it).get("GDD_DB_URL")))
                .findFirst()
                .filter(it -> !it.isBlank())
                .orElse(isOnH2(files) ? H2 : "");
    }

    /**
     * A service on its own has the library of a server only for itself. One in a system may have it
     * for a neighbour.
     */
    private static boolean isOnH2(List<Path> files) {
        return !files.isEmpty()
                && Files.exists(files.getFirst().resolveSibling(".mvn/maven.config"))
                && Files.exists(files.getFirst().resolveSibling("../pom.xml"))
                && files.stream()
                        .allMatch(it ->
                                SettingsFiles.variables(it)
                                        .getOrDefault("GDD_DB_HOST", "")
                                        .isBlank());
    }

    /** Creates one of the kind that a URL names. */
    public static TemporaryDatabase like(String url) {
        return url.equals(H2) ? h2() : create(url, TestDatabases::createAsInProduction);
    }

    private static TemporaryDatabase create(String url, Function<TestDatabases, String> creation) {
        var kind = kindOf(url);
        if (kind.equals("sqlite")) {
            return sqlite(url.strip().replaceFirst("[^?]*", ""));
        }
        var server =
                ServiceLoader.load(TestDatabases.class).stream()
                        .map(ServiceLoader.Provider::get)
                        .filter(it ->
                                kind.isEmpty() ? !it.needsInstallation() : it.kind().equals(kind))
                        .findFirst();
        if (server.isPresent()) {
            var created = creation.apply(server.get());
            return new TemporaryDatabase(created, () -> server.get().drop(created));
        }
        if (!kind.isEmpty()) {
            throw new IllegalStateException(
                    "a service uses %s, but the tests have no such server: %s, or name a database with TestSystem.databases"
                            .formatted(
                                    kind,
                                    kind.equals("postgresql")
                                            ? "run \"doudou add postgresql\"; for another service"
                                                  + " of the system, \"doudou add SERVICE --test\""
                                            : "run \"doudou add testkit\""));
        }
        return h2();
    }

    private static TemporaryDatabase h2() {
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
