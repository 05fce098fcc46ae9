package io.doudou.option.folder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The repository around a working folder. Only files decide, so that a program from an IDE and each
 * command find the same.
 *
 * @param folders from the working folder up to the root; only the former outside of a repository
 */
public record SourceRepository(List<Path> folders) {

    private static final List<String> BUILD_FILES =
            List.of(
                    "pom.xml",
                    "build.gradle",
                    "build.gradle.kts",
                    "settings.gradle",
                    "settings.gradle.kts");

    private static final int BUILD_FILE_BYTES_MAX = 1 << 20;

    /** A packed program in one of these must run as it would anywhere else. */
    private static final Set<String> OUTPUT_FOLDERS = Set.of("target", "build");

    /**
     * The root is the nearest folder with {@code .git}, or else the outermost with a build file.
     */
    public static SourceRepository around(Path folder) {
        var folders = new ArrayList<>(List.of(folder));
        int built = 1;
        var at = folder;
        while (!isRoot(at)) {
            var parent = at.getParent();
            if (parent == null
                    || isHome(parent)
                    || OUTPUT_FOLDERS.contains(String.valueOf(at.getFileName()))) {
                return new SourceRepository(folders.subList(0, built));
            }
            at = parent;
            folders.add(at);
            built = buildFiles(at).isEmpty() ? built : folders.size();
        }
        return new SourceRepository(folders);
    }

    /** New projects beside each other have a {@code .git} each; one in their parent unites them. */
    private static boolean isRoot(Path folder) {
        var parent = folder.getParent();
        return Files.exists(folder.resolve(".git"))
                && (parent == null || isHome(parent) || !Files.exists(parent.resolve(".git")));
    }

    public static boolean isHome(Path folder) {
        return folder.toString().equals(System.getProperty("user.home"));
    }

    /** Whether the project has the rule {@code StricterRule.SHARED_SETTINGS}. */
    public boolean sharesSettings() {
        return hasDefaults(0, 3);
    }

    /**
     * Whether the nearest {@code doudou.defaults} names this release or a later one. The package of
     * the rules depends on that of the settings, so it cannot be asked.
     */
    boolean hasDefaults(int major, int minor) {
        var property = Pattern.compile("doudou\\.defaults[>=]\\s*(\\d{1,9})\\.(\\d{1,9})");
        for (var folder : folders) {
            for (var file : buildFiles(folder)) {
                var defaults = property.matcher(withoutComments(file));
                if (defaults.find()) {
                    int found = Integer.parseInt(defaults.group(1));
                    return found == major
                            ? Integer.parseInt(defaults.group(2)) >= minor
                            : found > major;
                }
            }
        }
        return false;
    }

    private static List<Path> buildFiles(Path folder) {
        var files = new ArrayList<Path>();
        for (var name : BUILD_FILES) {
            if (Files.isRegularFile(folder.resolve(name))) {
                files.add(folder.resolve(name));
            }
        }
        return files;
    }

    /** Only ASCII matters, so this reading suits every usual encoding, also UTF-16. */
    static String withoutComments(Path file) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BUILD_FILE_BYTES_MAX), StandardCharsets.ISO_8859_1)
                    .replace("\0", "")
                    .replaceAll(
                            file.endsWith("pom.xml")
                                    ? "(?s)<!--.*?(?:-->|$)"
                                    : "(?s)(?<!\\S)/(?:/[^\\n]*|\\*.*?(?:\\*/|$))",
                            "");
        } catch (IOException unreadable) {
            return ""; // The settings that are then left out get a warning.
        }
    }
}
