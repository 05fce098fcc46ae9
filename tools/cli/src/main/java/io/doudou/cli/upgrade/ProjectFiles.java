package io.doudou.cli.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads the files of a project that say how it is built. */
final class ProjectFiles {

    private static final int DEPTH_MAX = 8;
    private static final int BYTES_MAX = 1 << 20;

    private static final Set<String> SKIPPED =
            Set.of("src", "target", "build", "data", "node_modules", ".git", ".gradle", ".idea");

    private static final List<String> BUILD_FILES = List.of("build.gradle", "build.gradle.kts");
    private static final List<String> PLUGIN_SOURCES = List.of("buildSrc/src", "build-logic/src");

    private static final Pattern SCRIPT =
            Pattern.compile(
                    ".*\\.(ya?ml|sh|cmd|bat|ps1|xml|gradle|kts|config|lockfile)|.*(Docker|Container|Jenkins|Make)file.*");

    private ProjectFiles() {}

    /** The files outside of sources and build results, sorted. */
    static List<Path> below(Path root) {
        return below(root, DEPTH_MAX).sorted().toList();
    }

    private static Stream<Path> below(Path folder, int depth) {
        List<Path> entries;
        try (var all = Files.list(folder)) {
            entries = all.toList();
        } catch (IOException unreadable) {
            return Stream.empty(); // Such as the data of a database that another user runs.
        }
        var folders =
                entries.stream()
                        .filter(it -> depth > 0 && Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
                        .filter(it -> !isSkipped(it));
        return Stream.concat(
                entries.stream().filter(Files::isRegularFile),
                folders.flatMap(it -> below(it, depth - 1)));
    }

    /** A module may have any name, and the sources of Gradle's plugins are part of the build. */
    private static boolean isSkipped(Path folder) {
        return SKIPPED.contains(String.valueOf(folder.getFileName()))
                && BUILD_FILES.stream().map(folder::resolve).noneMatch(Files::exists)
                && PLUGIN_SOURCES.stream().noneMatch(folder::endsWith);
    }

    /** Whether a file is a script or a pipeline, which may install a release. */
    static boolean isScript(Path file) {
        return SCRIPT.matcher(String.valueOf(file.getFileName())).matches()
                && Files.isReadable(file)
                && file.toFile().length() <= BYTES_MAX;
    }
}
