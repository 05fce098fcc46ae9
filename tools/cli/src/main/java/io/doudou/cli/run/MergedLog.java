package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.shell.Terminal;

import java.util.ArrayList;
import java.util.List;

/**
 * Prints the lines of all processes, each behind the name of its source. Control characters are
 * masked, so a logged text can neither act on the terminal nor hide that name. Thread-safe.
 */
final class MergedLog {

    private final Terminal terminal;
    private final List<String> names = new ArrayList<>();
    private int width;

    MergedLog(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Gives a name its colour and makes room for it, before the first line is printed. */
    synchronized void add(String name) {
        if (!names.contains(name)) {
            names.add(name);
            width = Math.max(width, name.length());
        }
    }

    /** Prints a text of one or several lines. */
    synchronized void print(String name, String text) {
        add(name);
        var padded = Printable.of(name) + " ".repeat(width - name.length()) + " |";
        var prefix = terminal.coloured(names.indexOf(name), padded);
        for (var line : text.split("\r?\n", -1)) {
            terminal.line(line.isEmpty() ? prefix : prefix + " " + Printable.withTabs(line));
        }
    }
}
