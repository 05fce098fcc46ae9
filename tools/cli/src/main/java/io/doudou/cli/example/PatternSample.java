package io.doudou.cli.example;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Generates a text that matches a regular expression, as constraints use them: character classes,
 * groups, alternatives and quantifiers. Other expressions have no sample.
 */
final class PatternSample {

    private final String expression;
    private int at;

    private PatternSample(String expression) {
        this.expression = expression;
    }

    /** A text that matches the whole expression, if one is found. */
    static Optional<String> of(String expression) {
        try {
            var sample = new PatternSample(expression).alternatives();
            return matches(expression, sample) ? Optional.of(sample) : Optional.empty();
        } catch (StringIndexOutOfBoundsException | NumberFormatException unsupported) {
            return Optional.empty();
        }
    }

    /** Whether the whole text matches; an invalid expression matches nothing. */
    static boolean matches(String expression, String text) {
        try {
            return Pattern.matches(expression, text);
        } catch (PatternSyntaxException broken) {
            return false;
        }
    }

    /** Generates the first alternative, and skips the others. */
    private String alternatives() {
        var first = sequence();
        while (more() && peek() == '|') {
            at++;
            sequence();
        }
        return first;
    }

    private String sequence() {
        var text = new StringBuilder();
        while (more() && peek() != '|' && peek() != ')') {
            var atom = atom();
            text.append(atom.repeat(count()));
        }
        return text.toString();
    }

    private String atom() {
        var symbol = expression.charAt(at++);
        return switch (symbol) {
            case '^', '$' -> "";
            case '.' -> "a";
            case '[' -> oneOf();
            case '(' -> group();
            case '\\' -> escaped(expression.charAt(at++));
            default -> String.valueOf(symbol);
        };
    }

    private String group() {
        if (expression.startsWith("?:", at)) {
            at += 2;
        }
        var text = alternatives();
        at++; // the closing bracket
        return text;
    }

    private static String escaped(char symbol) {
        return switch (symbol) {
            case 'd' -> "1";
            case 'w' -> "a";
            case 's' -> " ";
            case 'b' -> "";
            default -> String.valueOf(symbol);
        };
    }

    /** A sample character for a class such as {@code [A-Z0-9]}, which may be negated. */
    private String oneOf() {
        var negated = peek() == '^';
        var begin = at;
        at += negated ? 2 : 1;
        while (peek() != ']') {
            at += peek() == '\\' ? 2 : 1;
        }
        at++;
        var whole = "[" + expression.substring(begin, at);
        return "Aa1-_ .,;"
                .chars()
                .mapToObj(Character::toString)
                .filter(it -> matches(whole, it))
                .findFirst()
                .orElse(expression.substring(begin, begin + 1));
    }

    private int count() {
        if (!more()) {
            return 1;
        }
        return switch (peek()) {
            case '?', '*' -> skipped(0);
            case '+' -> skipped(1);
            case '{' -> minRepetitions();
            default -> 1;
        };
    }

    private int skipped(int count) {
        at++;
        if (more() && (peek() == '?' || peek() == '+')) {
            at++;
        }
        return count;
    }

    private int minRepetitions() {
        var end = expression.indexOf('}', at);
        var bounds = expression.substring(at + 1, end).split(",");
        at = end + 1;
        return Math.min(Integer.parseInt(bounds[0]), 1000);
    }

    private boolean more() {
        return at < expression.length();
    }

    private char peek() {
        return expression.charAt(at);
    }
}
