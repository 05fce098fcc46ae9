package io.doudou.management;

import io.doudou.figure.Metric;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes metrics in the text format of Prometheus. */
final class MetricsText {

    /** Integers up to this one are exact in a double. */
    private static final double EXACT_MAX = 1L << 53;

    private MetricsText() {}

    /**
     * Writes metrics; those of one name stand together below one header, as the format requires.
     * The counters {@code X_sum} and {@code X_count} are one summary.
     */
    static String of(List<? extends Metric> metrics) {
        var byName = new LinkedHashMap<String, List<Metric>>();
        for (var metric : metrics) {
            byName.computeIfAbsent(metric.name(), name -> new ArrayList<>()).add(metric);
        }
        var text = new StringBuilder();
        for (var family : byName.values()) {
            var first = family.getFirst();
            var stem = first.name().replaceFirst("_(sum|count)$", "");
            var sums = byName.get(stem + "_sum");
            var counts = byName.get(stem + "_count");
            if (sums == null
                    || counts == null
                    || byName.containsKey(stem)
                    || !sums.getFirst().isCounter()) {
                head(text, first.name(), first.isCounter() ? "counter" : "gauge", first.help());
                write(text, family);
            } else if (first.name().endsWith("_sum")) {
                head(text, stem, "summary", first.help());
                write(text, sums);
                write(text, counts);
            }
        }
        return text.toString();
    }

    private static void write(StringBuilder text, List<Metric> family) {
        for (var metric : family) {
            text.append(metric.name()).append(labels(metric.labels())).append(' ');
            text.append(number(metric.value())).append('\n');
        }
    }

    /** Writes the two comment lines above the metrics of one name. */
    static void head(StringBuilder text, String name, String type, String help) {
        var escaped = help.replace("\\", "\\\\").replace("\n", "\\n");
        text.append("# HELP ").append(name).append(' ').append(escaped).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private static String labels(Map<String, String> labels) {
        return labels.isEmpty()
                ? ""
                : new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=" + quoted(label.getValue()))
                                .collect(Collectors.joining(",", "{", "}"));
    }

    /** The value of a label between quotes. */
    static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** A whole number without a decimal point, as usual for counts. */
    static Number number(double value) {
        var isWhole = value == Math.rint(value) && Math.abs(value) <= EXACT_MAX;
        return isWhole ? (Number) (long) value : (Number) value;
    }
}
