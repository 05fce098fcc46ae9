package io.doudou.option;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a {@code .env} file: one {@code NAME=value} on a line.
 *
 * <p>{@code #} begins a comment at the start of a line or after white space; {@code export} before
 * a name is skipped; a value in single quotes is taken literally, except that {@code \'} is a quote
 * within it, as for Docker Compose; one in double quotes supports {@code \n}, {@code \r}, {@code
 * \t}, {@code \"} and {@code \\}. Variables within values are not expanded: a password may hold a
 * dollar sign. If a name is repeated, the last value wins.
 */
final class EnvFile {

    /** A settings file is a page of text; anything larger is some other file. */
    static final int FILE_BYTES_MAX = 1 << 20;

    private static final Pattern LINE =
            Pattern.compile("(?:export\\s+)?([A-Za-z_][A-Za-z0-9_.-]*)\\s*=(.*)");
    private static final Pattern SINGLE_QUOTED = Pattern.compile("'([^']*)'\\s*(?:#.*)?");

    /** Tried second, because a Windows path may end with a backslash. */
    private static final Pattern SINGLE_QUOTED_WITH_QUOTES =
            Pattern.compile("'((?:[^'\\\\]|\\\\.)*+)'\\s*(?:#.*)?");

    /** Possessive, like the one above: a greedy group takes stack for each character. */
    private static final Pattern DOUBLE_QUOTED =
            Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*(?:#.*)?");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
    private static final Pattern COMMENT = Pattern.compile("\\s#.*");

    private final Path file;

    private EnvFile(Path file) {
        this.file = file;
    }

    /**
     * The variables of a file.
     *
     * @throws IllegalArgumentException naming the file, and the line when one is at fault
     */
    static Map<String, String> read(Path file) {
        return parse(file, text(file));
    }

    /** The text of a file, whatever its encoding. */
    static String text(Path file) {
        return new EnvFile(file).text();
    }

    /** The variables in the text of a file. */
    static Map<String, String> parse(Path file, String text) {
        return new EnvFile(file).variables(text);
    }

    private String text() {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw invalid("is larger than " + FILE_BYTES_MAX + " bytes");
            }
            var text = TextFile.read(file);
            if (text.indexOf(0) >= 0) {
                throw invalid("is binary, or UTF-16 without a byte-order mark: save it as UTF-8");
            }
            return text;
        } catch (CharacterCodingException failure) {
            throw invalid("is not UTF-8");
        } catch (IOException failure) {
            throw new IllegalArgumentException("cannot read " + file + ": " + failure, failure);
        }
    }

    private Map<String, String> variables(String text) {
        var variables = new HashMap<String, String>();
        int number = 0;
        for (var line : text.split("\r\n|\r|\n", -1)) {
            number++;
            var content = line.strip();
            if (!content.isEmpty() && !content.startsWith("#")) {
                put(variables, content, number);
            }
        }
        return variables;
    }

    private void put(Map<String, String> variables, String content, int number) {
        var parts = LINE.matcher(content);
        if (!parts.matches()) {
            // The line itself is not shown: it may hold a secret.
            throw invalid("line " + number + " is not NAME=value");
        }
        variables.put(parts.group(1), value(parts.group(2), number));
    }

    private String value(String afterEquals, int number) {
        var text = afterEquals.strip();
        if (!text.startsWith("'") && !text.startsWith("\"")) {
            return COMMENT.matcher(afterEquals).replaceFirst("").strip();
        }
        var literal = SINGLE_QUOTED.matcher(text);
        if (literal.matches()) {
            return literal.group(1);
        }
        var quoting = SINGLE_QUOTED_WITH_QUOTES.matcher(text);
        if (quoting.matches()) {
            return quoting.group(1).replace("\\'", "'");
        }
        var escaped = DOUBLE_QUOTED.matcher(text);
        if (escaped.matches()) {
            return unescaped(escaped.group(1));
        }
        throw invalid("line " + number + " has a quoted value that does not end with its quote");
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(character(escape.group(1))));
    }

    private static String character(String letter) {
        return switch (letter) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            case "\"", "\\" -> letter;
            default -> "\\" + letter;
        };
    }

    private IllegalArgumentException invalid(String what) {
        return new IllegalArgumentException(file + ": " + what);
    }
}
