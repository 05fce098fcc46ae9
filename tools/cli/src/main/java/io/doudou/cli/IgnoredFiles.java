package io.doudou.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.project.FileTree;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Keeps the files of an embedded database out of git. */
record IgnoredFiles(Path home) {

    /** The line that the project's {@code .gitignore} needs for a feature, and lacks. */
    Optional<String> missingFor(Feature feature) {
        return switch (feature.name()) {
            case "data", "flyway" -> Optional.of("/data/").filter(_ -> !ignoresData());
            case "sqlite" -> Optional.of("*.db*").filter(it -> !lines(file()).contains(it));
            default -> Optional.empty();
        };
    }

    /** The root of a system has one line for all its services. */
    private boolean ignoresData() {
        return lines(file()).stream().anyMatch(it -> it.matches("(/|\\*\\*/)?data/?"))
                || lines(home.resolveSibling(".gitignore")).stream()
                        .anyMatch(it -> it.matches("(/?\\*/|\\*\\*/)?data/?"));
    }

    Path file() {
        return home.resolve(".gitignore");
    }

    /** The bytes of the file with one more line, which ends as the others do. */
    byte[] with(String line) {
        var text = text(file());
        var end = text.contains("\r\n") ? "\r\n" : "\n";
        var last = text.isEmpty() || text.endsWith("\n") ? "" : end;
        return (text + last + line + end).getBytes(ISO_8859_1);
    }

    private static List<String> lines(Path file) {
        return text(file).lines().map(String::strip).toList();
    }

    /** In an encoding that keeps every byte. */
    private static String text(Path file) {
        return Files.exists(file) ? new String(FileTree.read(file), ISO_8859_1) : "";
    }
}
