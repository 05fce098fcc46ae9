package io.doudou.cli;

import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** Prints the version of this program and of the JVM. */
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
        return "doudou " + number() + " (Java " + Runtime.version() + ")";
    }

    /** The version of this program, which is that of the libraries. */
    static String number() {
        var properties = new Properties();
        try (var in = Version.class.getResourceAsStream("/META-INF/doudou/release.properties")) {
            properties.load(Objects.requireNonNull(in));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        return properties.getProperty("version");
    }

    /** The output of {@code doudou --version}. */
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {text()};
        }
    }
}
