package io.doudou.cli;

import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.kube.ProcessProfile;
import io.doudou.cli.pack.PackedService;
import io.doudou.cli.pack.SharingCheck;
import io.doudou.cli.pack.SystemPacking;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram.Trait;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The built services of a system, which are known to fit into one process.
 *
 * @param gateway has the port of the process
 */
record OneProcessBuild(Path root, String name, Service gateway, List<Service> services) {

    static final String FLAG = "--one-process";

    /** Stops before a long build, unless the command runs at the root of a system. */
    static void requireSystem(CommandContext context, String what) {
        if (!SystemFolder.isRoot(context.folder())) {
            throw Failure.usageError(what + " works at the root of a system of services");
        }
        if (!BuiltSystem.hasModel(new SystemFolder(context.folder()))) {
            throw new Failure(what + " needs doudou.defaults 0.5.0 or later; run: doudou upgrade");
        }
    }

    /** The gateway's files, if the chosen environment was last pushed as one process. */
    static Optional<Environment> pushed(CommandContext context) {
        return Environment.of(context.folder(), context.environment()).ofOneProcess();
    }

    /** Stops a command in the folder of a service whose own files are out of use. */
    static void refuseSingleService(CommandContext context) {
        var process = pushed(context);
        if (process.isPresent() && !SystemFolder.isRoot(context.folder())) {
            throw Failure.usageError(
                    "in %s, this system is one process; run the command at its root"
                            .formatted(process.get().name()));
        }
    }

    /**
     * @param services all of the system
     * @throws Failure with everything that keeps them apart
     */
    static OneProcessBuild of(CommandContext context, List<Service> services) {
        var model = context.builtSystem().orElseThrow().model();
        var build =
                new OneProcessBuild(
                        context.folder(),
                        Manifests.label(model.name()),
                        gateway(model, services),
                        services);
        var profile = build.profile(context);
        var obstacles = new ArrayList<>(new SharingCheck(services).obstacles());
        obstacles.addAll(profile.contradictions());
        if (!obstacles.isEmpty()) {
            throw new Failure(
                    "the services of %s cannot share a process".formatted(model.name()),
                    obstacles.stream().map(it -> "  " + it).toList());
        }
        profile.warnings().forEach(context.terminal()::warning);
        return build;
    }

    private static Service gateway(SystemModel model, List<Service> services) {
        var gateways =
                services.stream()
                        .filter(it ->
                                model.program(BuiltSystem.nameOf(it.project().home()))
                                        .filter(program -> program.has(Trait.GATEWAY))
                                        .isPresent())
                        .toList();
        if (gateways.size() != 1) {
            throw new Failure(
                    gateways.isEmpty()
                            ? "one process needs a gateway for its port; run: doudou svc init"
                                    + " gateway --gateway"
                            : "one process has one public port, but this system has %s gateways"
                                    .formatted(gateways.size()));
        }
        return gateways.getFirst();
    }

    ProcessProfile profile(CommandContext context) {
        return new ProcessProfile(
                Environment.of(gateway.project().home(), context.environment()),
                services.stream().map(it -> it.project().home()).toList());
    }

    /** All modules of a system inherit it. */
    String version() {
        return gateway.module().version();
    }

    PackedService pack() {
        return new SystemPacking(root, name, version(), services).run();
    }
}
