package io.doudou.cli.example;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A Java expression that can be wrapped: a text, or a call with arguments.
 *
 * @param head the whole text, or the part of a call before its parenthesis, such as {@code List.of}
 * @param call whether parentheses with the arguments follow
 */
public record Expression(String head, boolean call, List<Expression> arguments) {

    private static final int COLUMNS = 100;

    static Expression text(String text) {
        return new Expression(text, false, List.of());
    }

    static Expression call(String head, List<Expression> arguments) {
        return new Expression(head, true, arguments);
    }

    static Expression call(String head, String... arguments) {
        return call(head, List.of(arguments).stream().map(Expression::text).toList());
    }

    /** A string literal of Java. */
    public static String quoted(String text) {
        var escaped =
                text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t");
        return "\"" + escaped + "\"";
    }

    boolean isNull() {
        return !call && head.equals("null");
    }

    /** The same expression behind some text, such as the parameters of a lambda. */
    Expression after(String prefix) {
        return new Expression(prefix + head, call, arguments);
    }

    /** On one line. */
    String flat() {
        return call
                ? arguments.stream()
                        .map(Expression::flat)
                        .collect(Collectors.joining(", ", head + "(", ")"))
                : head;
    }

    /**
     * Formats the expression on as many lines as it needs.
     *
     * @param indent the indentation of its first line
     * @param used the columns already taken on that line, including the indentation and trailing
     *     text
     * @param step one level of indentation
     */
    String format(String indent, int used, String step) {
        var flat = flat();
        if (!call || arguments.isEmpty() || used + flat.length() <= COLUMNS) {
            return flat;
        }
        var deeper = indent + step + step;
        return arguments.stream()
                .map(it -> deeper + it.format(deeper, deeper.length() + 1, step))
                .collect(Collectors.joining(",\n", head + "(\n", ")"));
    }

    /** The lines of a statement that begins with {@code start} and ends with this expression. */
    String statement(String start, String indent, String step) {
        return indent + start + format(indent, indent.length() + start.length() + 1, step) + ";\n";
    }
}
