package io.doudou.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the tests of one class have ended; a line of text between the two JVMs.
 *
 * @param cpuMillis that of the JVM and of the programs that it started
 * @param failures one line for each
 */
record ClassResult(
        String name, int passed, int skipped, long millis, long cpuMillis, List<String> failures) {

    private static final int FIGURES_END = 5;

    static ClassResult parse(String line) {
        var fields = List.of(line.split("\t"));
        return new ClassResult(
                fields.get(0),
                Integer.parseInt(fields.get(1)),
                Integer.parseInt(fields.get(2)),
                Long.parseLong(fields.get(3)),
                Long.parseLong(fields.get(4)),
                fields.subList(FIGURES_END, fields.size()));
    }

    String line() {
        var fields = new ArrayList<String>();
        Stream.of(name, passed, skipped, millis, cpuMillis)
                .forEach(it -> fields.add(it.toString()));
        failures.forEach(it -> fields.add(it.replaceAll("\\s+", " ")));
        return String.join("\t", fields);
    }
}
