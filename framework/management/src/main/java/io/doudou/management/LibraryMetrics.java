package io.doudou.management;

import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds the metrics of libraries such as Micrometer to the page, so that no name is there twice.
 * Thread-safe.
 */
final class LibraryMetrics {

    private static final Logger LOG = System.getLogger(LibraryMetrics.class.getName());
    private static final String PREFIX = "app_";

    private final List<Supplier<String>> sources;
    private final WarnOnce reported = new WarnOnce();

    LibraryMetrics(List<Supplier<String>> sources) {
        this.sources = sources;
    }

    /**
     * The whole page.
     *
     * @param own metrics that keep their names
     * @param shared metrics under Micrometer's names, whose series join a library's of that name
     * @param jvm metrics that give way to a library's, which measure the same and have the labels
     *     that its dashboards expect
     */
    String between(String own, String shared, String jvm) {
        if (sources.isEmpty()) {
            return own + shared + jvm;
        }
        var page = new StringBuilder(own);
        var taken = new HashSet<String>();
        MetricFamily.split(own).forEach(family -> taken.addAll(family.names()));
        var added = sources.stream().flatMap(source -> scrape(source).stream()).toList();
        var joining = new ArrayList<>(MetricFamily.split(shared));
        var wanted = new HashSet<String>();
        added.forEach(family -> wanted.addAll(family.names()));
        for (var family : added) {
            var served = isIn(family, taken) ? renamed(family, taken, wanted) : family;
            taken.addAll(served.names());
            page.append(served.text());
            joining.stream()
                    .filter(it -> it.name().equals(served.name()))
                    .forEach(it -> page.append(it.samples()));
        }
        Stream.concat(joining.stream(), MetricFamily.split(jvm).stream())
                .filter(family -> !isIn(family, taken))
                .forEach(family -> page.append(family.text()));
        return page.toString();
    }

    /** One broken line would make Prometheus drop the whole page. */
    private static List<MetricFamily> scrape(Supplier<String> source) {
        try {
            var text = source.get();
            var families = MetricFamily.split(text);
            if (!text.endsWith("# EOF\n")
                    && families.stream().allMatch(MetricFamily::isWellFormed)) {
                return families;
            }
            LOG.log(
                    Level.ERROR,
                    "the metrics of app.metrics(...) are missing: return them in the text format"
                            + " 0.0.4 of Prometheus");
        } catch (RuntimeException | LinkageError failure) {
            LOG.log(Level.ERROR, "the metrics of app.metrics(...) are missing", failure);
        }
        return List.of();
    }

    private MetricFamily renamed(MetricFamily family, Set<String> taken, Set<String> wanted) {
        var renamed = family;
        while (isIn(renamed, taken) || isIn(renamed, wanted)) {
            renamed = renamed.prefixed(PREFIX);
        }
        if (reported.isDue(renamed.name())) {
            LOG.log(
                    Level.WARNING,
                    "the metric {0} of app.metrics(...) is served as {1}, because its name is"
                            + " taken; rename the meter or its queries",
                    family.name(),
                    renamed.name());
        }
        return renamed;
    }

    private static boolean isIn(MetricFamily family, Set<String> names) {
        return !Collections.disjoint(family.names(), names);
    }
}
