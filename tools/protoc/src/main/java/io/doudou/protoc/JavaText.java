package io.doudou.protoc;

import java.util.List;
import java.util.stream.Collectors;

/** Writes one Java source with indentation. Not thread-safe. */
final class JavaText {

    /** A longer declaration of a record or method is wrapped. */
    static final int COLUMNS_MAX = 100;

    private static final String INDENT = "    ";

    private final StringBuilder text = new StringBuilder();
    private int depth;

    void line(String line) {
        text.append(line.isEmpty() ? "" : INDENT.repeat(depth) + line).append('\n');
    }

    /** Writes an empty line, except after the brace that opens a type. */
    void blankLine() {
        if (text.length() > 1 && text.charAt(text.length() - 2) != '{') {
            line("");
        }
    }

    void open(String line) {
        line(line + " {");
        depth++;
    }

    /** Opens a member of a type, after an empty line and its comment, if any. */
    void member(String comment, String declaration) {
        blankLine();
        doc(comment, List.of());
        open(declaration);
    }

    /** Writes a method or constructor. */
    void method(String comment, String declaration, String... statements) {
        member(comment, declaration);
        List.of(statements).forEach(this::line);
        close();
    }

    void close() {
        depth--;
        line("}");
    }

    /**
     * Writes a declaration with a list in brackets, in one line when it fits, else one part in
     * each.
     */
    void list(String begin, List<String> parts, String end) {
        var line = begin + "(" + String.join(", ", parts) + ")" + end;
        if (parts.isEmpty() || INDENT.length() * depth + line.length() <= COLUMNS_MAX) {
            line(line);
            return;
        }
        line(begin + "(");
        for (int i = 0; i < parts.size(); i++) {
            boolean isLast = i == parts.size() - 1;
            line(INDENT.repeat(2) + parts.get(i) + (isLast ? ")" + end : ","));
        }
    }

    /** Indents the body of a declaration that {@link #list} wrote. */
    void indent() {
        depth++;
    }

    /**
     * Writes a documentation comment.
     *
     * @param parameters each a parameter's name, followed by its comment
     */
    void doc(String comment, List<String> parameters) {
        if (comment.isEmpty() && parameters.isEmpty()) {
            return;
        }
        var paragraphs = paragraphs(comment);
        if (parameters.isEmpty() && paragraphs.lines().count() == 1) {
            line("/** " + paragraphs + " */");
            return;
        }
        line("/**");
        paragraphs.lines().forEach(each -> line((" * " + each).stripTrailing()));
        if (!comment.isEmpty() && !parameters.isEmpty()) {
            line(" *");
        }
        for (var each : parameters) {
            line(" * @param " + escaped(each).lines().collect(Collectors.joining("\n *     ")));
        }
        line(" */");
    }

    private static String paragraphs(String comment) {
        return escaped(comment).replaceAll("\n[ \t]*\n\\s*", "\n\n<p>");
    }

    /** Escapes what Javadoc would read as tags, and Java as the end of the comment. */
    private static String escaped(String comment) {
        return comment.lines()
                .map(String::strip)
                .collect(Collectors.joining("\n"))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("@", "&#64;")
                .replace("*/", "*&#47;")
                .replace("\\", "&#92;");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
