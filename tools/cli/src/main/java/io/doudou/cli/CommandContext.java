package io.doudou.cli;

import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.ShippingOrder;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The context of a command: terminal, programs, current folder, environment and clock. Tests
 * replace them.
 *
 * @param folder the current folder of the user
 * @param ticker the clock
 */
record CommandContext(
        Terminal terminal,
        Shell shell,
        Path folder,
        Map<String, String> environment,
        Ticker ticker) {

    static CommandContext system() {
        var environment = System.getenv();
        return new CommandContext(
                Terminal.system(environment),
                Shell.system(),
                Path.of("").toAbsolutePath(),
                environment,
                Ticker.system());
    }

    /** A copy with another current folder. */
    CommandContext in(Path other) {
        return new CommandContext(terminal, shell, other, environment, ticker);
    }

    /** A copy in a service's folder, if the command was started above it. */
    CommandContext downTo(Path home) {
        return home.startsWith(folder) ? in(home) : this;
    }

    /** A file of a service: relative to its folder, or to the current one if that is above it. */
    Path shown(Path home, Path file) {
        return (home.startsWith(folder) ? folder : home).relativize(file);
    }

    /** At the root of a system, a copy in the folder of each service; anywhere else, only this. */
    List<CommandContext> services() {
        return SystemFolder.isRoot(folder)
                ? ShippingOrder.of(folder).stream().map(this::in).toList()
                : List.of(this);
    }

    /** The system of the current folder, if the commands derive its settings. */
    Optional<BuiltSystem> builtSystem() {
        return BuiltSystem.around(folder, home -> Settings.read(new String[0], environment, home));
    }

    /** The project's own PostgreSQL, which the command closes. */
    LocalDatabases localDatabases() {
        return new LocalDatabases(shell, terminal, environment, Version.number());
    }

    /** Maven or Gradle, for the current folder. */
    BuildTool buildTool() {
        return BuildTool.of(folder, shell, terminal, Version.number());
    }

    /** Resolves a path that the user typed against the current folder. */
    Path resolve(String path) {
        return folder.resolve(path).normalize();
    }
}
