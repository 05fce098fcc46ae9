package io.doudou.management;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The lines of one metric in the text format of Prometheus: help, type and samples. */
record MetricFamily(String name, List<String> lines) {

    /** Both {@code # HELP } and {@code # TYPE } have this length. */
    private static final int HEAD_CHARS = 7;

    private static final Pattern LINE =
            Pattern.compile(
                    "(?s)# HELP .+|# TYPE \\S+"
                        + " (counter|gauge|histogram|summary|untyped)|[a-zA-Z_:][\\w:]*(\\{.*})?"
                        + " [-+]?(NaN|Inf|[\\d.][\\d.eE+-]*)( -?\\d+)?");

    /** Splits a page; empty lines and other comments are left out. */
    static List<MetricFamily> split(String text) {
        var families = new ArrayList<MetricFamily>();
        for (var line : text.split("\r?\n", -1)) {
            if (isHead(line) || !(line.isBlank() || line.startsWith("#"))) {
                if (families.isEmpty() || !families.getLast().names().contains(nameIn(line))) {
                    families.add(new MetricFamily(nameIn(line), new ArrayList<>()));
                }
                families.getLast().lines.add(line);
            }
        }
        return families;
    }

    /** The names that no other family may have. */
    Set<String> names() {
        var names = new HashSet<>(List.of(name));
        if (hasType("histogram")) {
            names.add(name + "_bucket");
        }
        if (hasType("histogram") || hasType("summary")) {
            names.addAll(List.of(name + "_sum", name + "_count"));
        }
        return names;
    }

    private boolean hasType(String type) {
        return lines.subList(0, Math.min(2, lines.size())).contains("# TYPE " + name + " " + type);
    }

    /** Whether its lines have the form of the format; labels are not checked. */
    boolean isWellFormed() {
        return lines.stream().allMatch(LINE.asMatchPredicate());
    }

    MetricFamily prefixed(String prefix) {
        var renamed =
                lines.stream()
                        .map(line ->
                                new StringBuilder(line).insert(nameStart(line), prefix).toString());
        return new MetricFamily(prefix + name, renamed.toList());
    }

    /** Each sample with one more label. As in Prometheus, a label of that name is renamed. */
    MetricFamily labelled(String label, String value) {
        var pair = label + "=" + MetricsText.quoted(value);
        var changed = lines.stream().map(it -> isHead(it) ? it : labelled(it, label, pair));
        return new MetricFamily(name, changed.toList());
    }

    private static String labelled(String sample, String label, String pair) {
        var metric = nameIn(sample);
        var rest = sample.substring(metric.length());
        if (!rest.startsWith("{")) {
            return metric + "{" + pair + "}" + rest;
        }
        // Within a value, a quote has a backslash before it.
        var others =
                rest.replaceFirst(
                        "(^\\{|(?<!\\\\)\",)" + label + "=\"", "$1exported_" + label + "=\"");
        return metric + "{" + pair + (rest.startsWith("{}") ? "" : ",") + others.substring(1);
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    /** The text without help and type. */
    String samples() {
        return lines.stream()
                .filter(it -> !isHead(it))
                .map(it -> it + "\n")
                .collect(Collectors.joining());
    }

    private static String nameIn(String line) {
        int end = nameStart(line);
        while (end < line.length() && line.charAt(end) != ' ' && line.charAt(end) != '{') {
            end++;
        }
        return line.substring(nameStart(line), end);
    }

    private static int nameStart(String line) {
        return isHead(line) ? HEAD_CHARS : 0;
    }

    private static boolean isHead(String line) {
        return line.startsWith("# HELP ") || line.startsWith("# TYPE ");
    }
}
