package io.doudou.http.text;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An entry of the header in which a generated client lists the values that it has set, and that an
 * older node would ignore: {@code dryRun:1,note:2}.
 *
 * @param count how many parameters and components of that name the client's request has
 */
public record NeededValue(String name, int count) {

    public static final String HEADER = "Doudou-Needs";

    private static final Pattern ENTRY =
            Pattern.compile("((?:[^%:]|%\\p{XDigit}{2})++):(\\d{1,9})");

    public static String header(List<NeededValue> values) {
        return values.stream()
                .map(each ->
                        URLEncoder.encode(each.name, StandardCharsets.UTF_8) + ":" + each.count)
                .collect(Collectors.joining(","));
    }

    /** Reads one entry; empty if it is malformed. */
    public static Optional<NeededValue> parse(String entry) {
        var parts = ENTRY.matcher(entry.strip());
        return parts.matches()
                ? Optional.of(
                        new NeededValue(
                                URLDecoder.decode(parts.group(1), StandardCharsets.UTF_8),
                                Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }
}
