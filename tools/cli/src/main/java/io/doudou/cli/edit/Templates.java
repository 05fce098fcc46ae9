package io.doudou.cli.edit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and fills the templates of new files. */
public final class Templates {

    private Templates() {}

    /** The text of a resource beside a class. */
    public static String read(Class<?> owner, String name) {
        try (var in = owner.getResourceAsStream(name)) {
            var bytes = Objects.requireNonNull(in, () -> "no template " + name).readAllBytes();
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Replaces each placeholder by the value that its first group names. */
    public static String fill(String template, Pattern placeholder, Map<String, String> values) {
        return placeholder
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), values)));
    }

    private static String value(String name, Map<String, String> values) {
        return Objects.requireNonNull(values.get(name), () -> "no value for " + name);
    }
}
