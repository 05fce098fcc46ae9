package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of a project, searched without its comments.
 *
 * @param code the text, with spaces in place of comments
 */
record SearchedFile(Path path, Kind kind, FileText content, String code) {

    /** A literal, which may look like a comment, or a comment as the first group. */
    private static final String JAVA_COMMENT =
            "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'\\\\?.'|(//.*|/\\*(?s:.*?)\\*/)";

    /** The kinds of files that are read, each with its names and its comments. */
    enum Kind {
        JAVA(".*\\.(java|kt)", JAVA_COMMENT),
        PROTO(".*\\.proto", JAVA_COMMENT),
        BUILD(
                "pom\\.xml|.*\\.(gradle|kts|versions\\.toml)",
                "(?m)(<!--(?s:.*?)-->|^[ \\t]*+(?://|#).*)"),
        CONFIG(
                "\\.env.*|.*\\.(env|ya?ml|properties|toml|conf|service|tf|sh|cmd|bat|ps1)"
                        + "|.*(Docker|Container|Jenkins|Make|Proc)file.*",
                "(?m)^[ \\t]*+(#.*)");

        private final Pattern names;
        private final Pattern comments;

        Kind(String names, String comments) {
            this.names = Pattern.compile(names);
            this.comments = Pattern.compile(comments);
        }

        static Optional<Kind> of(Path file) {
            var name = String.valueOf(file.getFileName());
            return Stream.of(values()).filter(it -> it.names.matcher(name).matches()).findFirst();
        }
    }

    static SearchedFile of(Path path, Kind kind, FileText content) {
        var code = new StringBuilder(content.text());
        kind.comments
                .matcher(content.text())
                .results()
                .filter(it -> it.group(1) != null)
                .forEach(it ->
                        code.replace(it.start(1), it.end(1), " ".repeat(it.group(1).length())));
        return new SearchedFile(path, kind, content, code.toString());
    }

    Stream<Place> find(Pattern pattern) {
        return pattern.matcher(code).results().map(match -> at(match.start(), ""));
    }

    boolean has(Pattern pattern) {
        return pattern.matcher(code).find();
    }

    Place at(int position, String label) {
        return new Place(path, content.lineNumber(position), label);
    }

    /** The folder of a source's module; for another file, its own folder. */
    Path module() {
        for (var folder = path.getParent(); folder != null; folder = folder.getParent()) {
            if (folder.endsWith("src/main")) {
                return folder.resolve("../..").normalize();
            }
        }
        return path.resolveSibling("");
    }
}
