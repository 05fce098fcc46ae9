package io.doudou.data;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.wiring.local.TemporaryDatabase;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Shows Flyway the folder {@code db} of one module. A test of several services has the folders of
 * all on its class path, under the same name.
 */
final class OwnMigrations extends ClassLoader {

    /** A mark that {@code TestSystem} puts among the settings. It is no option for operators. */
    private static final String WANTED = "own migrations";

    /** The folders of one module's classes and resources: Maven, Gradle, IntelliJ and Eclipse. */
    private static final Pattern OUTPUT =
            Pattern.compile(
                    "/(target/(test-)?classes|build/(classes/\\w+|resources)/\\w+"
                            + "|out/(production|test)/(classes|resources)|bin/(main|test))/$");

    /** The same folders, or a jar beside them. */
    private static final Pattern IN_MODULE =
            Pattern.compile(
                    "(file:.*?)(" + OUTPUT.pattern() + "|/(target|build/libs)/[^/]+\\.jar)");

    /** A program without it leaves its migrations to another tool. */
    private static final String FLYWAY = "org/flywaydb/core/Flyway.class";

    private static final Set<Class<?>> OPENERS =
            Set.of(
                    OwnMigrations.class,
                    Database.class,
                    DatabaseOfTest.class,
                    TemporaryDatabase.class);

    private final String module;

    private OwnMigrations(ClassLoader parent, URL classes) {
        super(parent);
        this.module = moduleOf(classes.toString());
    }

    static Settings wantedIn(Settings settings) {
        return settings.with(Option.flag(WANTED, false), true);
    }

    /** Flyway's variable would take the migrations of a test to a database that is in use. */
    static void refuseOtherTarget(Settings settings, String url, @Nullable String flywayUrl) {
        if (settings.text(WANTED).isPresent()
                && flywayUrl != null
                && !flywayUrl.isBlank()
                && !url.startsWith(flywayUrl)) {
            var advice =
                    "FLYWAY_URL may take the migrations of this test to another database: remove"
                            + " it from the environment of the tests";
            if (StricterRule.ONE_WAY_TO_TEST.binds(settings)) {
                throw new IllegalArgumentException(advice);
            }
            System.getLogger(Database.class.getName()).log(Level.WARNING, advice);
        }
    }

    /** Those of the module that calls {@link Database}, if it has any and runs beside others. */
    static Optional<OwnMigrations> ofCaller(Settings settings) {
        boolean isTurnedOff =
                settings.has(DatabaseOptions.MIGRATE) && !settings.get(DatabaseOptions.MIGRATE);
        if (settings.text(WANTED).isEmpty() || isTurnedOff) {
            return Optional.empty();
        }
        var caller = caller();
        return Optional.ofNullable(caller.getProtectionDomain().getCodeSource())
                .map(code -> new OwnMigrations(caller.getClassLoader(), code.getLocation()))
                .filter(own -> own.getResource(Migrations.FOLDER) != null)
                .filter(own -> own.getResource(FLYWAY) != null);
    }

    /**
     * The folder of the module that calls {@link Database}, unless its jar has left that folder.
     */
    static Optional<Path> folderOfCaller() {
        var code = caller().getProtectionDomain().getCodeSource();
        var location = code == null ? "" : String.valueOf(code.getLocation());
        var output = IN_MODULE.matcher(location);
        return output.matches()
                ? Optional.of(Path.of(URI.create(output.group(1))))
                : Optional.empty();
    }

    private static Class<?> caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getDeclaringClass)
                                .filter(type -> !OPENERS.contains(type))
                                .findFirst())
                .orElseThrow();
    }

    /** Flyway finds its files through the context class loader. */
    void apply(Migrations migrations) {
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            migrations.apply();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        return resources(name).findFirst().orElse(null);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        var found = Collections.list(super.getResources(name));
        if (name.startsWith("db/")) {
            found.removeIf(url -> !moduleOf(rootOf(url, name)).equals(module));
        }
        return Collections.enumeration(found);
    }

    /** Counts segments, because the URL has the name in an encoded form. */
    private static String rootOf(URL resource, String name) {
        return resource.toString().replaceFirst("(/[^/]+){" + name.split("/").length + "}/?$", "/");
    }

    private static String moduleOf(String root) {
        return OUTPUT.matcher(root.replaceAll("^(jar:)?file:/+|!/$", "")).replaceFirst("");
    }
}
