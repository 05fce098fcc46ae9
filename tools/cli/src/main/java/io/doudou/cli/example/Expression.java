package io.doudou.cli.example;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A Java expression that can be wrapped: a text, or a call with arguments.
 *
 * @param head the whole text, or the part of a call before its parenthesis, such as {@code List.of}
 * @param call whether parentheses with the arguments follow
 */
record Expression(String head, boolean call, List<Expression> arguments) {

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

    boolean isNull() {
        return !call && head.equals("null");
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
}
