package io.doudou.app;

import io.doudou.debug.IdeSettings;
import io.doudou.option.Settings;
import io.doudou.option.folder.ProgramFolder;
import io.doudou.time.Breakpoints;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a program join the {@code doudou run --ide} that waits for it. The JVM must have been
 * started with the service's main class, from a folder in the service's module, and without a test
 * framework. So tests, packed programs and other copies of the sources never join.
 */
final class IdeStart {

    private static final List<String> TEST_FRAMEWORKS =
            List.of("org.junit.jupiter.api.Test", "org.junit.Test", "org.testng.TestNG");

    private IdeStart() {}

    /** The settings of this process: those of the run that waits for it, or else its own. */
    static Settings settings(String[] arguments) {
        var offer = join();
        if (offer.isPresent()) {
            return read(offer.get(), arguments);
        }
        var folder = ProgramFolder.ofProcess();
        if (folder.isPresent()) {
            tell(folder.get());
        }
        return Settings.read(arguments, System.getenv(), Path.of(""));
    }

    private static void tell(ProgramFolder folder) {
        if (folder.binds()) {
            say("using the settings and the database of " + folder.home());
        } else {
            folder.warning().ifPresent(warning -> say("warning: " + warning));
        }
    }

    /** Joins the run that waits for this process; empty if there is none. */
    static Optional<IdeSettings> join() {
        var offer = isUsedHere() ? offer() : Optional.<IdeSettings>empty();
        if (offer.isEmpty() || isTest()) {
            return Optional.empty();
        }
        Breakpoints.expect();
        say("joining doudou run as " + offer.get().service() + "; timeouts wait for breakpoints");
        return offer;
    }

    private static boolean isUsedHere() {
        try {
            return Files.isDirectory(Path.of(System.getProperty("user.home"), IdeSettings.FOLDER));
        } catch (InvalidPathException noHome) {
            return false;
        }
    }

    private static Optional<IdeSettings> offer() {
        var command = System.getProperty("sun.java.command", "").split(" ", 2)[0];
        // On the module path it is module/class.
        var main = command.substring(command.indexOf('/') + 1);
        var file = ClassLoader.getSystemResource(fileOf(main));
        if (file == null || !file.getProtocol().equals("file")) {
            return Optional.empty();
        }
        try {
            return offerAbove(Path.of(file.toURI())).filter(it -> it.mainClass().equals(main));
        } catch (IOException | URISyntaxException | IllegalArgumentException unreadable) {
            say("cannot tell whether a run waits for this program: " + unreadable);
            return Optional.empty();
        }
    }

    /** Ends at the nearest module, because another checkout may lie inside the offered one. */
    private static Optional<IdeSettings> offerAbove(Path classFile) throws IOException {
        for (var folder = classFile.getParent(); folder != null; folder = folder.getParent()) {
            var offer = IdeSettings.offeredTo(folder);
            if (offer.isPresent() || Files.isDirectory(folder.resolve("src/main"))) {
                return offer;
            }
        }
        return Optional.empty();
    }

    /** A test may start the main class in a process of its own. */
    private static boolean isTest() {
        var framework = TEST_FRAMEWORKS.stream().filter(IdeStart::hasClass).findFirst();
        framework.ifPresent(name ->
                say(
                        "not joining doudou run, because %s is on the class path; to join, leave out the test dependencies"
                                .formatted(name)));
        return framework.isPresent();
    }

    /** What the run adds to the environment of this process, or overrides in it. */
    static Map<String, String> variables(IdeSettings offer) {
        var variables = new HashMap<>(offer.inherited());
        variables.keySet().removeAll(System.getenv().keySet());
        variables.putAll(offer.variables());
        // An IDE kills its program, and the cluster refuses that name until it has noticed.
        variables.put("GDD_MEM_NAME", offer.service() + "." + ProcessHandle.current().pid());
        return variables;
    }

    private static Settings read(IdeSettings offer, String[] arguments) {
        var variables = new HashMap<>(System.getenv());
        variables.putAll(variables(offer));
        var all = new ArrayList<>(offer.arguments());
        all.addAll(List.of(arguments));
        var words = all.toArray(String[]::new);
        var settings = Settings.read(words, variables, offer.home());
        if (!usesDefaultDatabase(settings)) {
            return settings;
        }
        variables.put("GDD_DB_URL", offer.database());
        return Settings.read(words, variables, offer.home());
    }

    static boolean usesDefaultDatabase(Settings settings) {
        return hasClass("io.doudou.data.Database")
                && settings.text("GDD_DB_URL").orElse("").isBlank()
                && settings.text("GDD_DB_URL_FILE").orElse("").isBlank()
                && settings.text("DB_HOST").orElse("").isBlank();
    }

    private static boolean hasClass(String name) {
        return ClassLoader.getSystemResource(fileOf(name)) != null;
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    /** Logging depends on the settings, so it has not started. */
    static void say(String text) {
        System.err.println("doudou: " + text);
    }
}
