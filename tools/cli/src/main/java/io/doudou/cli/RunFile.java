package io.doudou.cli;

import io.doudou.cli.project.CompiledFile;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Javac;
import io.doudou.cli.scaffold.FileLibraries;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.watch.WatchedFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.File;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The command {@code doudou run}: runs a single-file service and reloads it on changes. For a
 * folder it hands over to {@link RunFolder}.
 */
@Command(
        name = "run",
        header = "Run all services of a folder, or a single file; reload on every save.",
        customSynopsis = {
            "@|bold doudou run|@ [OPTIONS] [FOLDER] [ARGUMENT...]",
            "       @|bold doudou run|@ [OPTIONS] FILE [ARGUMENT...]"
        },
        description = {
            "",
            "In a folder it finds the services, builds them, starts them as one cluster, and",
            "prints their addresses and that of the console. Ctrl-C stops them all.",
            "",
            "  doudou run",
            "  doudou run --nodes orders=3",
            "  doudou run --debug           attach a debugger to any service",
            "  doudou run --ide orders      start that service from your IDE",
            "  doudou run --port 7000       use the ports from 7000 on, instead of 6060",
            "",
            "A single file needs no project and no POM. Declare further libraries in a comment:",
            "//DEPS org.jsoup:jsoup:1.21.2",
            "",
            "  doudou run Hello.java",
            "  doudou run Hello.java --port 7070",
            "",
            "To turn the file into a project: doudou svc init --from Hello.java",
            ""
        })
final class RunFile implements Callable<Integer> {

    /** The settings that {@code svc init} gives a new project. */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_HOST",
                    "127.0.0.1",
                    "GDD_MANAGE_ENABLE",
                    "true",
                    "GDD_MANAGE_TRUST_LOOPBACK",
                    "false");

    private final CommandContext context;
    private final Terminal terminal;

    // Both get the first argument. This one keeps it as it was typed, because it may be a setting.
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FOLDER",
            description = "A folder of services. Default: the current folder.")
    private String first = ".";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            hideParamSyntax = true,
            description = "The Java file of a single service.")
    private File file = new File("");

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "Settings of the services, such as --log-level debug.")
    private List<String> arguments = List.of();

    @Option(
            names = "--check",
            description = "Compile and report errors, without starting anything.")
    private boolean check;

    @Mixin private final RunFolder folder = new RunFolder();

    RunFile(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() {
        if (first.startsWith("-")) {
            var settings = Stream.concat(Stream.of(first), arguments.stream()).toList();
            return folder.run(context, settings, check);
        }
        if (Files.isDirectory(context.resolve(first))) {
            return folder.run(context.in(context.resolve(first)), arguments, check);
        }
        if (check) {
            check(JavaFile.read(context.resolve(file.getPath())));
            return 0;
        }
        ShippedProfile.checkFile(context, arguments, context.resolve(file.getPath()));
        return run();
    }

    private void check(JavaFile source) {
        source.directiveWarnings().forEach(terminal::warning);
        var needed = libraries().of(source, context.shell(), terminal);
        try (var javac = new Javac()) {
            CompiledFile.of(source, needed.toCompile(), javac).check(context.folder());
        }
    }

    private FileLibraries libraries() {
        return FileLibraries.of(context.environment(), Version.number());
    }

    private int run() {
        try (var _ = ShutdownHook.ofThisThread();
                var watched =
                        new WatchedFile(
                                context.resolve(file.getPath()),
                                context.folder(),
                                libraries(),
                                context.shell(),
                                terminal,
                                this::start)) {
            watched.run();
        } catch (InterruptedException stopped) {
            terminal.line(terminal.dim("doudou: stopped"));
        }
        return 0;
    }

    private Process start(Program service) {
        var program = service.with(arguments).with(folder.flags());
        if (!Files.exists(context.resolve(".env"))) {
            for (var setting : SETTINGS.entrySet()) {
                if (!context.environment().containsKey(setting.getKey())) {
                    program = program.with(setting.getKey(), setting.getValue());
                }
            }
        }
        return context.shell().start(program);
    }
}
