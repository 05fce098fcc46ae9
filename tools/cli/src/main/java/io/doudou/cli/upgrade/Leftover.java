package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A line that names an earlier version of Doudou, and that only the user can change. */
record Leftover(Path file, int line, String version) {

    /** {@code doudou-0.1.0.zip}, {@code DOUDOU_VERSION: 0.1.0}, {@code io.doudou:doudou:0.1.0}. */
    private static final Pattern IN_SCRIPT =
            Pattern.compile(
                    "(?i)(?:(?<![\\w-])(?:-D)?doudou(?:[._-]?version)?"
                            + "(?:-| ?[=:] ?[\"']?)|io\\.doudou:[\\w-]+:)"
                            + "(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT|(?:-alpha)?-\\d+-g\\p{XDigit}+)?)");

    static Leftover at(Path file, FileText text, int position, String version) {
        return new Leftover(file, text.lineNumber(position), version);
    }

    /** Those of a script, a pipeline or a lock file. */
    static List<Leftover> inScript(Path file, FileText text, String version) {
        return IN_SCRIPT
                .matcher(text.text())
                .results()
                .filter(match -> !isInComment(text, match.start()))
                .filter(match -> Versions.isEarlier(match.group(1), version))
                .map(match -> at(file, text, match.start(), match.group(1)))
                .toList();
    }

    private static boolean isInComment(FileText text, int position) {
        var before = text.text().substring(text.lineStart(position), position).stripLeading();
        return before.startsWith("//") || before.startsWith("#");
    }

    /** What the user has to do. */
    String step(Path root) {
        var path = root.relativize(file);
        if (file.toString().endsWith(".lockfile")) {
            return "Renew %s: gradle dependencies --write-locks".formatted(path);
        }
        return "Replace %s in %s:%s.".formatted(version, path, line);
    }
}
