package io.doudou.figure;

import io.doudou.api.Spi;

import java.util.List;
import java.util.Map;

/**
 * The implementation of {@link Metric}, which some released signatures name. Elsewhere write {@code
 * Metric}.
 *
 * @param name as in Prometheus: {@code doudou_gossip_members}, with the unit last
 * @param help one sentence that explains it
 * @param kind counter or gauge
 * @param labels distinguish metrics with the same name
 * @param value in the unit that the name ends with
 */
@Spi
@SuppressWarnings("InlineMeSuggester") // That annotation would be a new dependency.
public record Figure(String name, String help, Kind kind, Map<String, String> labels, double value)
        implements Metric {

    /**
     * Copies the labels.
     *
     * @deprecated use {@link Metric#gauge} or {@link Metric#counter}
     */
    @Deprecated
    public Figure {
        labels = Map.copyOf(labels);
    }

    /**
     * An earlier name.
     *
     * @deprecated use {@link Metric#gauge}
     */
    @Deprecated
    public static Figure gauge(String name, String help, double value) {
        return (Figure) Metric.gauge(name, help, value);
    }

    /**
     * An earlier name.
     *
     * @deprecated use {@link Metric#counter}
     */
    @Deprecated
    public static Figure counter(String name, String help, double value) {
        return (Figure) Metric.counter(name, help, value);
    }

    @Override
    public Figure labelled(String label, String labelValue, double number) {
        return new Figure(name, help, kind, Map.of(label, labelValue), number);
    }

    @Override
    public Figure labelled(Map<String, String> all, double number) {
        return new Figure(name, help, kind, all, number);
    }

    @Override
    public boolean isCounter() {
        return kind == Kind.COUNTER;
    }

    /** Returns the same metrics, for a method that must return this type. */
    public static List<Figure> listOf(List<Metric> metrics) {
        return metrics.stream().map(Figure.class::cast).toList();
    }

    /** The type of a metric. */
    public enum Kind {
        COUNTER,
        GAUGE
    }
}
