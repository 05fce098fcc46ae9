package io.doudou.cli.project;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/**
 * An error or a warning of the compiler or the generator.
 *
 * @param error true for an error, false for a warning
 * @param code the compiler's key for the message, such as {@code compiler.err.not.stmt}
 * @param file the source file that the message refers to, if any
 * @param line the line number, starting at 1; 0 without a position
 * @param text the message, on one or more lines
 * @param excerpt the source line with a mark under the position; empty without a position
 */
public record Message(
        boolean error, String code, Optional<Path> file, long line, String text, String excerpt) {

    private static final Pattern MISSING_PACKAGE = Pattern.compile("package (\\S+) does not exist");

    static Message of(Diagnostic<? extends JavaFileObject> diagnostic) {
        var source = Optional.<JavaFileObject>ofNullable(diagnostic.getSource());
        return new Message(
                diagnostic.getKind() == Diagnostic.Kind.ERROR,
                String.valueOf(diagnostic.getCode()),
                source.filter(it -> "file".equals(it.toUri().getScheme()))
                        .map(it -> Path.of(it.toUri())),
                Math.max(0, diagnostic.getLineNumber()),
                String.valueOf(diagnostic.getMessage(Locale.ROOT)),
                source.map(it -> excerpt(it, diagnostic)).orElse(""));
    }

    private static String excerpt(JavaFileObject source, Diagnostic<?> diagnostic) {
        try {
            var position = (int) diagnostic.getPosition();
            var text = source.getCharContent(true).toString();
            if (position < 0 || position >= text.length()) {
                return "";
            }
            var begin = text.lastIndexOf('\n', position - 1) + 1;
            var end = text.indexOf('\n', position);
            var line = text.substring(begin, end < 0 ? text.length() : end).stripTrailing();
            var before = text.substring(begin, position).replaceAll("[^\t]", " ");
            return line + "\n" + before + "^";
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Formats the message for the terminal: file and line, text, and source excerpt. */
    public String format(Project project) {
        return format(project.root());
    }

    /** Formats the message with a file path that is relative to this folder. */
    public String format(Path folder) {
        var position =
                file.map(it -> Project.relativePath(folder, it) + ":" + line + ": ").orElse("");
        var lines = text.split("\n", 2);
        var firstLine = position + lines[0];
        var middle = excerpt.isEmpty() ? "" : "\n" + excerpt.indent(4).stripTrailing();
        return firstLine + middle + (lines.length > 1 ? "\n" + lines[1] : "") + advice();
    }

    /** What to do about two classes named Column, or the missing package of a feature. */
    private String advice() {
        if (text.contains("io.doudou.data.Column") && text.contains("jakarta.persistence.Column")) {
            return "\n"
                    + "  the annotation needs an import of its own: import"
                    + " jakarta.persistence.Column;";
        }
        var missing = MISSING_PACKAGE.matcher(text);
        return missing.matches()
                ? Features.bringing(missing.group(1)).map(this::advice).orElse("")
                : "";
    }

    private String advice(Feature feature) {
        if (file.flatMap(ApiModule::around).isEmpty()) {
            return "\n  to add its library, run: doudou add " + feature.name();
        }
        var way =
                feature.name().equals("data")
                        ? "declare a record here, such as a page with items and a total, and fill"
                                + " it in the service; see guides/data.md"
                        : "move this code to the service's module, and there run: doudou add "
                                + feature.name();
        return "\n  an API module lacks this library, because all its callers would get it too;\n  "
                + way;
    }
}
