package io.doudou.app;

import io.doudou.hosted.ProgramVariables;
import io.doudou.http.HttpOptions;
import io.doudou.process.Signals;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.SystemProgram.Trait;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The main class of a system that is packed as one process. It runs the unchanged {@code main} of
 * each program on a thread of its own, and ends when a signal comes or one of them fails.
 *
 * <p>The programs find each other in a registry in memory, and send each other the bytes of HTTP
 * through {@linkplain io.doudou.http.loop.Pipes pipes}. Only the gateway has a public port.
 */
final class OneProcess {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final Launch launch;
    private final Signals signals;

    /** A service before its callers, and the gateway last. */
    private final List<HostedProgram> programs = new ArrayList<>();

    private OneProcess(PackedSystem system, ProcessSettings settings) {
        var front = settings.of(settings.front());
        this.launch = Launch.ofProcess(front);
        this.signals =
                launch.handleSignals(
                        front.get(HttpOptions.STOP_DELAY)
                                .plus(front.get(HttpOptions.GRACE_TIMEOUT)));
        var shared = ProcessParts.of(settings, launch, this::fail);
        for (var program : settings.inOrder()) {
            programs.add(
                    new HostedProgram(
                            program,
                            system.jarOf(program.name()),
                            shared,
                            programs.stream().filter(it -> isCalled(it, program)).toList(),
                            program.has(Trait.GATEWAY) ? List.copyOf(programs) : List.of()));
        }
    }

    private static boolean isCalled(HostedProgram callee, SystemProgram caller) {
        return caller.has(Trait.UNKNOWN_CALLS)
                || !Collections.disjoint(caller.calls(), callee.model().services());
    }

    static void main(String[] arguments) throws InterruptedException {
        Launch.requireOneRelease();
        OneProcess process;
        try {
            var system = PackedSystem.onClassPath();
            refuseArguments(system, List.of(arguments));
            var settings =
                    ProcessSettings.read(system, System.getenv(), Path.of("").toAbsolutePath());
            process = new OneProcess(system, settings);
        } catch (IllegalArgumentException | IOException | UncheckedIOException wrong) {
            throw Launch.exitWithErrors(String.valueOf(wrong.getMessage()).lines().toList());
        }
        process.run();
    }

    /** A flag could not say for which of the programs it is. */
    private static void refuseArguments(PackedSystem system, List<String> arguments) {
        if (arguments.isEmpty()) {
            return;
        }
        var first = system.programs().getFirst();
        var usage =
                """
                %s runs %s, and takes no options.
                Settings come from the environment, and from .env in the current folder.
                NAME applies to all services, and %sNAME only to %s.
                """
                        .formatted(
                                system.name(),
                                String.join(", ", system.programs()),
                                ProgramVariables.prefix(first),
                                first);
        throw arguments.getFirst().startsWith("--help")
                ? Launch.exitWithHelp(usage)
                : new IllegalArgumentException(usage);
    }

    private void run() throws InterruptedException {
        programs.forEach(HostedProgram::begin);
        try {
            signals.await();
            programs.forEach(HostedProgram::expectStop);
            for (var program : programs.reversed()) {
                program.stop();
            }
        } finally {
            launch.ended(signals);
        }
    }

    private void fail(String sentence, Throwable cause) {
        if (cause instanceof IllegalArgumentException
                || cause instanceof UncheckedIOException
                || cause instanceof HostedProgram.Refusal) {
            LOG.log(Level.ERROR, "{0}: {1}", sentence, cause.getMessage());
        } else {
            LOG.log(Level.ERROR, sentence + ": " + cause, cause);
        }
        signals.stop(1);
    }
}
