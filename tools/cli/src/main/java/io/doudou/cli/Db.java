package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.option.Settings;
import io.doudou.wiring.local.LocalPostgres;

import picocli.CommandLine.Command;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** The command {@code doudou db}: runs the project's own PostgreSQL without its services. */
@Command(
        name = "db",
        header = "Run the project's own PostgreSQL, and print the address of each database.",
        description = {
            "",
            "For a service that you start from an IDE, and for database tools. doudou run, svc run"
                    + " and",
            "ddl start the same server themselves. It stops when the last of these commands ends.",
            ""
        })
final class Db implements Callable<Integer> {

    private final CommandContext context;

    Db(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        SystemSettings.restore(context);
        try (var _ = ShutdownHook.ofThisThread();
                var databases = context.localDatabases()) {
            var lines =
                    context.buildTool().project().homes().stream()
                            .flatMap(home -> line(databases, home).stream())
                            .toList();
            if (lines.isEmpty()) {
                throw new Failure(
                        "no service has a GDD_DB_URL that begins with "
                                + LocalPostgres.URL
                                + "; run: doudou add postgresql");
            }
            lines.forEach(context.terminal()::line);
            context.terminal().line("Ctrl-C stops it; the data stays.");
            new CountDownLatch(1).await();
        } catch (InterruptedException stopped) {
            context.terminal().line(context.terminal().dim("doudou: stopped"));
        }
        return 0;
    }

    private Optional<String> line(LocalDatabases databases, Path home) {
        var settings = Settings.read(new String[0], context.environment(), home);
        return databases
                .provide(home, settings)
                .map(url -> "  %-12s %s".formatted(home.getFileName(), url));
    }
}
