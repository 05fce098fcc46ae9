package io.doudou.figure;

import io.doudou.api.Api;

import java.util.Map;

/**
 * One number at one moment, which a resource publishes on the metrics page. Immutable.
 *
 * <pre>{@code
 * public List<Metric> metrics() {
 *     return List.of(Metric.gauge("shop_carts", "Carts that are open.", carts.size()));
 * }
 * }</pre>
 */
@Api
public sealed interface Metric permits Figure {

    /** Creates a gauge: a number that goes up and down. */
    @SuppressWarnings("deprecation") // The one place that may call that constructor.
    static Metric gauge(String name, String help, double value) {
        return new Figure(name, help, Figure.Kind.GAUGE, Map.of(), value);
    }

    /** Creates a counter: a number that only grows, from 0 at the start of the process. */
    @SuppressWarnings("deprecation") // The one place that may call that constructor.
    static Metric counter(String name, String help, double value) {
        return new Figure(name, help, Figure.Kind.COUNTER, Map.of(), value);
    }

    /** Returns a copy with this value, and with this label in place of any earlier ones. */
    Metric labelled(String label, String labelValue, double number);

    /** Returns a copy with this value, and with these labels in place of any earlier ones. */
    Metric labelled(Map<String, String> all, double number);

    /** Whether it is a counter, and not a gauge. */
    boolean isCounter();

    /** The name as in Prometheus, with the unit last: {@code shop_upload_bytes}. */
    String name();

    /** One sentence that explains it. */
    String help();

    /** The labels, which distinguish metrics with the same name. */
    Map<String, String> labels();

    /** The number, in the unit that the name ends with. */
    double value();
}
