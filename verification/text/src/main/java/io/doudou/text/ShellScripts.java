package io.doudou.text;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the project's shell scripts by their first line. */
public final class ShellScripts {

    /** A shell's shebang; a file that is only sourced names its shell for ShellCheck instead. */
    private static final Pattern FIRST_LINE =
            Pattern.compile("#!.*\\b(?:ba|da)?sh\\b|# shellcheck shell=");

    private ShellScripts() {}

    public static List<Path> all() {
        return SourceTree.texts().stream()
                .filter(file -> FIRST_LINE.matcher(SourceTree.read(file)).lookingAt())
                .toList();
    }
}
