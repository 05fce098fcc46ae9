package io.doudou.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.Failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;

/** A file of variables that systemd and Doudou read alike, and only its owner may read. */
public final class EnvironmentFile {

    private EnvironmentFile() {}

    /**
     * The content of the file.
     *
     * @throws Failure for a variable that the two would read differently
     */
    public static String text(String comment, Map<String, String> variables) {
        var text = new StringBuilder("# " + comment + "\n");
        new TreeMap<>(variables).forEach((name, value) -> text.append(line(name, value)));
        return text.toString();
    }

    private static String line(String name, String value) {
        if (value.chars().anyMatch(it -> it != '\t' && Character.isISOControl(it))) {
            throw new Failure(
                    "%1$s has several lines or a control character; write it in one line, or mark its option as secret() and name a file in %1$s_FILE"
                            .formatted(name));
        }
        if (value.matches("[\\w.,:/=+@%-]*")) {
            return name + "=" + value + "\n";
        }
        return value.contains("'")
                ? name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n"
                : name + "='" + value + "'\n";
    }

    /** Replaces the file in one step, so that an interruption loses no key. */
    public static void write(Path file, byte[] content) {
        try {
            var folder = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            // A temporary file is readable by its owner alone from the start.
            var next = Files.write(Files.createTempFile(folder, ".env.", ".new"), content);
            var target = Files.exists(file) ? file.toRealPath() : file;
            Files.move(next, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }

    public static void write(Path file, String text) {
        write(file, text.getBytes(UTF_8));
    }
}
