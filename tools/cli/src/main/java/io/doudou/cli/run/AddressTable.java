package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.shell.Terminal;

import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Stream;

/** Prints where the nodes, the console and the gateway listen. Thread-safe. */
final class AddressTable {

    private final Terminal terminal;
    private String printed = "";

    AddressTable(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Prints the table unless it is the same as the last. It is printed at once, so that no log
     * line divides it.
     *
     * @param nodes the address of each node, or why it has none
     * @param entrances the addresses for people, by their titles
     * @param clusterOptions with which {@code doudou cluster} reaches the nodes
     */
    synchronized void print(
            Map<String, String> nodes, Map<String, String> entrances, String clusterOptions) {
        int width =
                Stream.concat(nodes.keySet().stream(), entrances.keySet().stream())
                        .mapToInt(String::length)
                        .max()
                        .orElse(0);
        var lines = new ArrayList<String>();
        lines.add("");
        nodes.forEach((name, status) -> lines.add(padded(name, width) + styled(status)));
        lines.add("");
        entrances.forEach(
                (title, url) -> lines.add(terminal.bold(padded(title, width)) + styled(url)));
        lines.add("");
        lines.add(terminal.dim("  doudou cluster members " + clusterOptions));
        lines.add(terminal.dim("  A save reloads what it changes. Ctrl-C stops everything."));
        lines.add("");
        var table = String.join(System.lineSeparator(), lines);
        if (!table.equals(printed)) {
            printed = table;
            terminal.line(table);
        }
    }

    private static String padded(String name, int width) {
        return "  " + Printable.of(name) + " ".repeat(width - name.length() + 2);
    }

    private String styled(String status) {
        var text = Printable.of(status);
        return text.startsWith("http") ? terminal.cyan(text) : terminal.red(text);
    }
}
