package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The command {@code doudou db reset}: renews the development database of one service. */
@Command(
        name = "reset",
        header = "Empty the development database of this service.",
        description = {
            "",
            "Only for the project's own PostgreSQL, and for the H2 file in the folder data.",
            "The earlier content is kept as a numbered copy. The next start applies the"
                    + " migrations.",
            ""
        })
final class DbReset implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = "--to",
            paramLabel = "COPY",
            description = "Restore the copy with this number instead.")
    private Optional<Integer> copy = Optional.empty();

    DbReset(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (SystemFolder.isRoot(context.folder())) {
            throw Failure.usageError(
                    "db reset is for one service; run it in that service's folder");
        }
        SystemSettings.restore(context);
        var project = DdlOptions.project(context);
        var home = project.home();
        var settings =
                Failure.ifInvalid(() -> Settings.load(new String[0], context.environment(), home));
        try (var servers = context.localDatabases()) {
            new DevelopmentDatabases(servers, context.terminal(), context.environment())
                    .reset(
                            home,
                            settings,
                            new ProjectCode(context, project).runtimeLibraries(),
                            copy);
        }
        // A running command takes this for a save, and starts the service again.
        for (var file : new SettingsFiles(home).named(".env").stream().limit(1).toList()) {
            Files.setLastModifiedTime(file, FileTime.from(context.ticker().now()));
        }
        return 0;
    }
}
