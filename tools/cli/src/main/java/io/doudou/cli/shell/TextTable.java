package io.doudou.cli.shell;

import java.util.List;
import java.util.stream.IntStream;

/** Rows in aligned columns below their titles; the cells must be printable. */
public record TextTable(List<String> titles, List<List<String>> rows) {

    public void print(Terminal terminal) {
        var widths = IntStream.range(0, titles.size()).map(this::width).toArray();
        terminal.line(terminal.bold(line(titles, widths)));
        rows.forEach(row -> terminal.line(line(row, widths)));
    }

    private int width(int column) {
        return rows.stream()
                .mapToInt(row -> row.get(column).length())
                .reduce(titles.get(column).length(), Math::max);
    }

    private static String line(List<String> row, int[] widths) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
        }
        return line.toString().stripTrailing();
    }
}
