package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes objects as YAML that all parsers read alike, and that differs only if they do. */
final class YamlText {

    /** A word that no version of YAML takes for a number, a boolean or null. */
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w./-]*");

    private YamlText() {}

    static String of(List<KubeObject> objects) {
        return objects.stream()
                .map(it -> "---\n" + String.join("\n", lines(it.json())) + "\n")
                .collect(Collectors.joining());
    }

    private static List<String> lines(Json value) {
        var lines = new ArrayList<String>();
        value.members().forEach((name, member) -> addMember(scalar(name), member, lines));
        for (var element : value.elements()) {
            var own = isBlock(element) ? lines(element) : List.of(inline(element));
            lines.add("- " + own.getFirst());
            own.stream().skip(1).forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    private static void addMember(String name, Json value, List<String> lines) {
        if (isBlock(value)) {
            lines.add(name + ":");
            lines(value).forEach(line -> lines.add("  " + line));
        } else {
            lines.add(name + ": " + inline(value));
        }
    }

    private static boolean isBlock(Json value) {
        return !value.members().isEmpty() || !value.elements().isEmpty();
    }

    private static String inline(Json value) {
        return value instanceof Json.Text(var text) ? scalar(text) : value.compact();
    }

    private static String scalar(String text) {
        return PLAIN.matcher(text).matches() ? text : ManifestText.quoted(text);
    }
}
