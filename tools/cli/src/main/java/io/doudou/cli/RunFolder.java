package io.doudou.cli;

import io.doudou.cli.run.RunOptions;
import io.doudou.cli.run.RunningSystem;
import io.doudou.cli.upgrade.VersionNotice;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;

/** The part of {@code doudou run} that runs all services of a folder, with its options. */
final class RunFolder {

    @Option(
            names = "--one-process",
            description =
                    "Run all services in one JVM, which needs less memory. Default: one each.")
    private boolean oneProcess;

    @Option(
            names = "--nodes",
            paramLabel = "NAME=N",
            description = "Run N nodes of this service. May be repeated.")
    private List<String> nodes = List.of();

    /** These options as they were typed, for a single file, whose program may declare them. */
    List<String> flags() {
        var flags = new ArrayList<String>();
        nodes.forEach(value -> flags.add("--nodes=" + value));
        if (oneProcess) {
            flags.add("--one-process");
        }
        return flags;
    }

    /**
     * Runs the services of the context's folder until Ctrl-C.
     *
     * @param settings the command line of all services
     * @param check whether to build them only
     */
    int run(CommandContext context, List<String> settings, boolean check) {
        var options = RunOptions.of(oneProcess, nodes, settings, context.environment());
        var terminal = context.terminal();
        VersionNotice.print(context.folder(), Version.number(), terminal);
        try (var _ = ShutdownHook.ofThisThread();
                var system =
                        new RunningSystem(
                                context.folder(),
                                options,
                                context.shell(),
                                terminal,
                                Version.number())) {
            if (check) {
                system.check();
            } else {
                system.run();
            }
        } catch (InterruptedException stopped) {
            // RunningSystem has said so.
        }
        return 0;
    }
}
