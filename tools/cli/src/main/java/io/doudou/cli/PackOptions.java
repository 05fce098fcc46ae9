package io.doudou.cli;

import io.doudou.cli.pack.AotCache;
import io.doudou.cli.pack.HiddenFiles;
import io.doudou.cli.pack.JavaRuntime;
import io.doudou.cli.pack.PackedService;
import io.doudou.cli.pack.Packing;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The command-line options shared by all commands that package a service. */
final class PackOptions {

    @Option(
            names = "--runtime",
            description = "Add a Java runtime, made from the JDK of this machine.")
    private boolean runtime;

    @Option(
            names = "--train-main",
            description =
                    "Run your main method to fill the cache, for a faster start. Its own"
                            + " connections and files are real.")
    private boolean trainsMain;

    @Option(
            names = OneProcessBuild.FLAG,
            description = "At the root of a system: make one program of all services.")
    private boolean oneProcess;

    /**
     * @throws Failure if it is asked for where it cannot work
     */
    boolean isOneProcess(CommandContext context) {
        if (oneProcess && trainsMain) {
            throw Failure.usageError("--train-main does not work with " + OneProcessBuild.FLAG);
        }
        if (oneProcess) {
            OneProcessBuild.requireSystem(context, OneProcessBuild.FLAG);
        }
        return oneProcess;
    }

    boolean hasRuntime() {
        return runtime;
    }

    void addRuntime() {
        runtime = true;
    }

    /** Most services run on Linux, wherever they were packed. */
    Optional<String> runtimeWarning(String system) {
        return Optional.of(
                        "the runtime is for %s only; for Linux, pack there or leave out --runtime"
                                .formatted(system))
                .filter(_ -> runtime && !system.equals("Linux"));
    }

    /** Packages a built service into the project's output folder. */
    PackedService pack(CommandContext context, Service service, String name, boolean hasCache) {
        return complete(context, new Packing(service, name).run(), hasCache);
    }

    /** Packages all services into the output folder of their system. */
    PackedService pack(CommandContext context, OneProcessBuild system, boolean hasCache) {
        return complete(context, system.pack(), hasCache);
    }

    private PackedService complete(CommandContext context, PackedService packed, boolean hasCache) {
        HiddenFiles.warnings(packed).forEach(context.terminal()::warning);
        var fingerprints = packed.folder().resolveSibling("doudou/pack");
        if (runtime) {
            new JavaRuntime(context.shell(), context.terminal()).update(packed, fingerprints);
        } else {
            remove(packed.runtime());
        }
        if (hasCache) {
            new AotCache(context.shell(), context.terminal(), context.environment())
                    .update(packed, fingerprints, trainsMain);
        } else {
            remove(packed.cache());
        }
        return packed;
    }

    /** Removes the output of an earlier run with other options. */
    static void remove(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException broken) {
            throw new Failure("cannot remove " + folder + ": " + broken, broken);
        }
    }
}
