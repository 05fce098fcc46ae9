package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Names;
import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The command {@code doudou demo}: creates, runs and calls a service with the commands that it
 * prints, and checks the results.
 */
@Command(
        name = "demo",
        header = "See it work: a project, its service, a call, a cluster, the console.",
        description = {
            "",
            "Runs the commands that it prints, in a new folder, and checks every result.",
            "It ends in doudou run, which keeps the service and its console running until Ctrl-C.",
            "",
            "  doudou demo",
            "  doudou demo --dir hello      keep the project",
            "  doudou demo --once           stop when everything was shown: status 0 if all is"
                    + " well",
            ""
        })
final class Demo implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Option(names = "--once", description = "Stop the service when everything was shown.")
    private boolean once;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Create the project there and keep it. Default: a temporary folder.")
    private Optional<String> folder = Optional.empty();

    Demo(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (folder.isPresent()) {
            return show(newFolder(context.resolve(folder.get())), () -> {});
        }
        var temporary = Files.createTempDirectory("doudou-demo-");
        try {
            return show(temporary.resolve("hello"), () -> delete(temporary));
        } finally {
            delete(temporary);
        }
    }

    private static Path newFolder(Path chosen) throws IOException {
        if (Files.exists(chosen)) {
            try (Stream<Path> content = Files.list(chosen)) {
                if (content.findAny().isPresent()) {
                    throw new Failure(
                            "there is something in " + chosen + "; choose a new folder for --dir");
                }
            }
        }
        return chosen;
    }

    private int show(Path root, Runnable cleanup) throws IOException, InterruptedException {
        var names = Names.of(root.getFileName().toString(), Optional.empty());
        var tour = new Tour(context, root, names);
        tour.create();
        tour.showInterface();
        tour.showRecord();
        tour.compile();
        try (var service = tour.start()) {
            tour.call();
            tour.callOverHttp();
            tour.showTable();
            tour.showPages();
            tour.cluster();
            service.stop();
        }
        tour.printDeployCommands();
        // A signal ends the process as soon as the hook is closed.
        try (var _ = ShutdownHook.ofThisThread()) {
            runSystem(new SystemTour(tour, context.in(root)), root, cleanup);
        }
        return 0;
    }

    private void runSystem(SystemTour system, Path root, Runnable cleanup) {
        try {
            if (once) {
                system.showAndStop();
                terminal.line(terminal.green("All results were as expected."));
            } else {
                system.showAndKeepRunning(() -> printNextSteps(root));
            }
        } catch (InterruptedException stopped) {
            cleanup.run();
        }
    }

    private void printNextSteps(Path root) {
        terminal.line("Open the console, or edit the sources in " + root + ".");
        terminal.line("The service runs until Ctrl-C.");
        terminal.line(
                folder.isPresent()
                        ? "Next: " + terminal.bold("cd " + root + " && doudou run")
                        : "Next: "
                                + terminal.bold("doudou demo --dir hello")
                                + " keeps the project.");
        terminal.blank();
    }

    private static void delete(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
