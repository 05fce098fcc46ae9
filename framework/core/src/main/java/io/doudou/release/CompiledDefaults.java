package io.doudou.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.contract.Contract;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * Finds the {@code doudou.defaults} that a program was compiled with.
 *
 * <p>The generator writes them into a resource for each class with a main method, and for each
 * interface and table. One resource for each type survives incremental builds and fat jars. The
 * main class decides, because the class path may have other teams' interfaces.
 */
public final class CompiledDefaults {

    /** The folder of all these resources. Each is named after its class. */
    public static final String FOLDER = "META-INF/doudou/defaults/";

    /** The folder for classes with a main method. */
    public static final String PROGRAMS = FOLDER + "programs/";

    /** The folder for interfaces and tables. */
    public static final String TYPES = FOLDER + "types/";

    /**
     * The record of a build that names no defaults, and the property's value in {@code
     * doudou-parent}. Earlier releases read it as 0.1.0.
     */
    public static final String UNNAMED = "0.1.0-unnamed";

    /**
     * Builds on the way to 0.3.0 wrote no such resources, and applied that release's rules to every
     * running program. Only they wrote contracts without them.
     */
    private static final ReleaseNumber UNRECORDED = new ReleaseNumber(0, 3, 0);

    /**
     * The defaults of a program.
     *
     * @param isUnnamed whether it has the first ones only because its build names none
     */
    record Found(ReleaseNumber release, boolean isUnnamed) {}

    private final ClassLoader loader;
    private final String command;

    /**
     * @param command the main class or jar that the JVM has started, and its arguments
     */
    CompiledDefaults(ClassLoader loader, String command) {
        this.loader = loader;
        this.command = command + " ";
    }

    /**
     * Whether classes in this folder, or root of a jar, were compiled with defaults that have a
     * rule.
     */
    public static boolean bindIn(Path classes, StricterRule rule) throws IOException {
        if (!Files.isDirectory(classes.resolve(FOLDER))) {
            return false;
        }
        try (var files = Files.walk(classes.resolve(FOLDER))) {
            for (var each : files.filter(Files::isRegularFile).toList()) {
                if (ReleaseNumber.of(Files.readString(each).strip())
                        .filter(rule::binds)
                        .isPresent()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Every start runs this search, so it uses no streams and no lambdas. */
    Found find() {
        try {
            var manifest = startedManifest();
            var mainClass = startedClass(manifest);
            var started = recorded(PROGRAMS, mainClass);
            if (started.isPresent()) {
                return started.get();
            }
            if (isProgram(mainClass)) {
                var release = unrecorded(manifest);
                return new Found(release, release.equals(ReleaseNumber.FIRST));
            }
            // A test runner, a launcher or doudou run has started the program.
            var programs = allIn(PROGRAMS);
            if (!programs.isEmpty()) {
                return programs.getFirst();
            }
            var types = new ArrayList<ReleaseNumber>();
            for (var each : allIn(TYPES)) {
                types.add(each.release());
            }
            return new Found(
                    types.isEmpty() ? unrecorded(manifest) : Collections.min(types), false);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the program's " + FOLDER, unreadable);
        }
    }

    /** The manifest of the jar that {@code java -jar} has started; else an empty one. */
    private Attributes startedManifest() throws IOException {
        int end = command.indexOf(".jar ");
        var file = new File(end < 0 ? "" : command.substring(0, end) + ".jar");
        if (!file.isFile()) {
            return new Attributes();
        }
        try (var jar = new JarFile(file, false)) {
            var manifest = jar.getManifest();
            return manifest == null ? new Attributes() : manifest.getMainAttributes();
        }
    }

    private String startedClass(Attributes manifest) {
        var declared = manifest.getValue(Attributes.Name.MAIN_CLASS);
        var moduleAndClass = command.substring(0, command.indexOf(' '));
        return declared != null
                ? declared
                : moduleAndClass.substring(moduleAndClass.lastIndexOf('/') + 1);
    }

    /** Tells a program from a launcher: its class refers to Doudou, and is not part of it. */
    private boolean isProgram(String type) throws IOException {
        if (type.startsWith("io.doudou.")) {
            return false;
        }
        try (var in = UnsharedResource.open(loader, type.replace('.', '/') + ".class")) {
            return in != null && new String(in.readAllBytes(), ISO_8859_1).contains("io/doudou/");
        }
    }

    private List<Found> allIn(String folder) throws IOException {
        var all = new ArrayList<Found>();
        for (var name : new ResourceFolder(folder).names(loader)) {
            var defaults = recorded(folder, name);
            if (defaults.isPresent()) {
                all.add(defaults.get());
            }
        }
        return all;
    }

    /** Some builds delete the class of a removed type, but not its resources. */
    private Optional<Found> recorded(String folder, String type) throws IOException {
        if (loader.getResource(type.replace('.', '/') + ".class") == null) {
            return Optional.empty();
        }
        try (var in = UnsharedResource.open(loader, folder + type)) {
            var text = in == null ? "" : new String(in.readAllBytes(), UTF_8).strip();
            var release = ReleaseNumber.of(text);
            return release.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Found(release.get(), text.equals(UNNAMED)));
        }
    }

    private ReleaseNumber unrecorded(Attributes manifest) throws IOException {
        var builtWith = String.valueOf(manifest.getValue("Doudou-Version"));
        return builtWith.startsWith(UNRECORDED + "-") || hasContractWithoutDefaults()
                ? UNRECORDED
                : ReleaseNumber.FIRST;
    }

    private boolean hasContractWithoutDefaults() throws IOException {
        for (var type : new ResourceFolder(Contract.FOLDER).names(loader)) {
            if (loader.getResource(TYPES + type) == null) {
                return true;
            }
        }
        return false;
    }
}
