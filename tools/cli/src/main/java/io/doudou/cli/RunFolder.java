package io.doudou.cli;

import io.doudou.cli.run.RunOptions;
import io.doudou.cli.run.RunningSystem;
import io.doudou.cli.upgrade.VersionNotice;

import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;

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

    @Option(
            names = "--debug",
            preprocessor = OwnDebugSetting.class,
            description = "Open a debugger port for each service. Timeouts wait for breakpoints.")
    private boolean debug;

    @Option(
            names = "--ide",
            paramLabel = "NAME",
            description =
                    "Leave this service out; it joins when your IDE starts it. May be repeated.")
    private List<String> ide = List.of();

    /** With a value, as in {@code --debug=true}, it is a setting that a program has declared. */
    static final class OwnDebugSetting implements IParameterPreprocessor {

        @Override
        public boolean preprocess(
                Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            var hasValue =
                    "=".equals(info.get("separator"))
                            || (!rest.isEmpty() && rest.peek().matches("true|false|on|off"));
            if (hasValue) {
                rest.push("--GDD_DEBUG=" + rest.pop());
            }
            return hasValue;
        }
    }

    /** These options as they were typed, for a single file, whose program may declare them. */
    List<String> flags() {
        var flags = new ArrayList<String>();
        nodes.forEach(value -> flags.add("--nodes=" + value));
        if (oneProcess) {
            flags.add("--one-process");
        }
        ide.forEach(value -> flags.add("--ide=" + value));
        if (debug) {
            flags.add("--debug");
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
        var options =
                RunOptions.of(oneProcess, nodes, settings, context.environment())
                        .debugging(debug, ide);
        var terminal = context.terminal();
        if (!check) {
            ShippedProfile.check(context, settings);
        }
        SystemSettings.restore(context);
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
