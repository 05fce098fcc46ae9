package io.doudou.release;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds generated code that is older than a type from which it was generated. That happens when an
 * IDE compiles a record in one module, but not the module whose interface uses it.
 *
 * <p>Only folders of classes are compared. A jar is a release, and may be newer than its users.
 */
public final class GeneratedFrom {

    /** The folder of all these resources. Each is named after its type. */
    public static final String FOLDER = "META-INF/doudou/fingerprints/";

    /** Has the fingerprint of each record, enum and interface. */
    public static final String VERSIONS = FOLDER + "types/";

    /** Has a line for each type that an interface or table uses: its name and its fingerprint. */
    public static final String INPUTS = FOLDER + "inputs/";

    private final List<File> folders = new ArrayList<>();

    /** Takes the folders among the entries of a class path or module path. */
    public GeneratedFrom(String path) {
        for (var entry : path.split(File.pathSeparator, -1)) {
            if (!entry.endsWith(".jar") && new File(entry, FOLDER).isDirectory()) {
                folders.add(new File(entry));
            }
        }
    }

    /** One sentence for each interface or table with outdated code. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (var folder : folders) {
            var owners = new File(folder, INPUTS).list();
            for (var owner : new TreeSet<>(owners == null ? List.of() : List.of(owners))) {
                var changed = changedInputs(new File(folder, INPUTS + owner));
                if (!changed.isEmpty() && isCompiled(folder, owner)) {
                    warnings.add(
                            "the code for %s was generated before %s changed, and ignores that change: rebuild the module of %s"
                                    .formatted(owner, String.join(", ", changed), folder));
                }
            }
        }
        return warnings;
    }

    private List<String> changedInputs(File inputs) {
        var changed = new ArrayList<String>();
        for (var line : lines(inputs)) {
            var words = line.split(" ", 2);
            if (words.length == 2 && hasChanged(words[0], words[1], inputs.lastModified())) {
                changed.add(words[0]);
            }
        }
        return changed;
    }

    /** The time counts too, so that a rebuild ends the warning even if two compilers disagree. */
    private boolean hasChanged(String type, String fingerprint, long generated) {
        for (var folder : folders) {
            var version = new File(folder, VERSIONS + type);
            if (version.isFile() && isCompiled(folder, type)) {
                return version.lastModified() >= generated && !lines(version).contains(fingerprint);
            }
        }
        return false;
    }

    /** Some builds delete the class of a removed type, but not its resources. */
    private static boolean isCompiled(File folder, String type) {
        var path = type.replace('.', '/');
        // The name of a nested type ends in those of its enclosing types.
        while (!new File(folder, path + ".class").isFile() && path.contains("/")) {
            int last = path.lastIndexOf('/');
            path = path.substring(0, last) + '$' + path.substring(last + 1);
        }
        return new File(folder, path + ".class").isFile();
    }

    private static List<String> lines(File file) {
        try {
            return Files.readAllLines(file.toPath());
        } catch (IOException beingRebuilt) {
            return List.of();
        }
    }
}
