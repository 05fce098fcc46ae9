package io.doudou.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.contract.Member;

import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The encodings of a column that say what its stored values mean: its converter, or an enum's
 * codes.
 */
public final class Conversions {

    private static final String CONVERTER = "converter:";
    private static final String CODES = "codes:";

    private Conversions() {}

    public static String ofConverter(String simpleName) {
        return CONVERTER + simpleName;
    }

    /** The encoding for these codes by constant; empty if there are none. */
    public static String ofCodes(Map<String, String> codes) {
        return codes.isEmpty()
                ? ""
                : codes.entrySet().stream()
                        .map(it -> it.getKey() + ":" + URLEncoder.encode(it.getValue(), UTF_8))
                        .sorted()
                        .collect(Collectors.joining("/", CODES, ""));
    }

    static boolean isOne(String encoding) {
        return encoding.startsWith(CONVERTER) || encoding.startsWith(CODES);
    }

    static String converter(Member column) {
        return value(column, CONVERTER).orElse("none");
    }

    /** The constants that both versions have, with different codes. */
    static List<String> recoded(Member old, Member now) {
        var before = codes(old);
        return codes(now).entrySet().stream()
                .filter(it ->
                        !before.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, String> codes(Member column) {
        var codes = new LinkedHashMap<String, String>();
        for (var each : value(column, CODES).orElse("").split("/", -1)) {
            var parts = each.split(":", 2);
            if (parts.length == 2) {
                codes.put(parts[0], parts[1]);
            }
        }
        return codes;
    }

    private static Optional<String> value(Member column, String prefix) {
        return column.encodings().stream()
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()))
                .findFirst();
    }
}
