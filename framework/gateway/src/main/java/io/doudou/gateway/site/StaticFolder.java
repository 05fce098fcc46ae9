package io.doudou.gateway.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds the file for a path without ever leaving one folder. The folder is resolved for each
 * request, so it may be a symbolic link that a deployment replaces.
 */
record StaticFolder(Path folder) {

    /**
     * Whether a decoded path segment may name a file. Windows reads backslashes and colons as
     * syntax, and ignores dots and spaces at the end.
     */
    static boolean isName(String segment) {
        return !segment.isEmpty()
                && !segment.startsWith(".")
                && !segment.endsWith(".")
                && !segment.endsWith(" ")
                && segment.chars().noneMatch(c -> c < ' ' || c == '\\' || c == ':' || c == '/');
    }

    /**
     * The real path of a regular file; empty if there is none, or if a link leads out of the folder
     * or to a dot file.
     */
    Optional<Path> find(List<String> segments) {
        if (!segments.stream().allMatch(StaticFolder::isName)) {
            return Optional.empty();
        }
        try {
            var root = folder.toRealPath();
            var file = root.resolve(String.join("/", segments)).toRealPath();
            return file.startsWith(root) && isVisible(root.relativize(file))
                    ? Optional.of(file).filter(Files::isRegularFile)
                    : Optional.empty();
        } catch (IOException | InvalidPathException missing) {
            return Optional.empty();
        }
    }

    private static boolean isVisible(Path relative) {
        for (var name : relative) {
            if (name.toString().startsWith(".")) {
                return false;
            }
        }
        return true;
    }
}
