package io.doudou.cli;

import io.doudou.cli.shell.Terminal;
import io.doudou.release.Release;

import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** Prints the version and the commit of this program, and the version of the JVM. */
@Command(name = "version", header = "Show the version.")
final class Version implements Runnable {

    private final Terminal terminal;

    Version(CommandContext context) {
        this.terminal = context.terminal();
    }

    @Override
    public void run() {
        terminal.line(text());
    }

    private static String text() {
        var commit = Release.CURRENT.commit();
        return "doudou %s (%sJava %s)"
                .formatted(
                        number(),
                        commit.isEmpty() ? "" : "commit " + commit + ", ",
                        Runtime.version());
    }

    /** The version of this program, which is that of the libraries. */
    static String number() {
        return Release.CURRENT.version();
    }

    /** The output of {@code doudou --version}. */
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {text()};
        }
    }
}
