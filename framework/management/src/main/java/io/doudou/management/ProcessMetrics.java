package io.doudou.management;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Joins the metrics of the programs in one process to one page, with each name once. */
final class ProcessMetrics {

    private static final String LABEL = "program";

    private ProcessMetrics() {}

    /**
     * The page, on which each sample of a program has its name as a label.
     *
     * @param process metrics of the JVM and the node, which give way to a library's of their name
     */
    static String of(Map<String, Callable<String>> programs, String process) throws Exception {
        var families = new LinkedHashMap<String, StringBuilder>();
        var taken = new HashSet<String>();
        for (var program : new TreeMap<>(programs).entrySet()) {
            for (var family : MetricFamily.split(program.getValue().call())) {
                var labelled = family.labelled(LABEL, program.getKey());
                var text = families.computeIfAbsent(family.name(), _ -> new StringBuilder());
                text.append(text.isEmpty() ? labelled.text() : labelled.samples());
                taken.addAll(family.names());
            }
        }
        var page = new StringBuilder(String.join("", families.values()));
        MetricFamily.split(process).stream()
                .filter(family -> Collections.disjoint(family.names(), taken))
                .forEach(family -> page.append(family.text()));
        return page.toString();
    }
}
