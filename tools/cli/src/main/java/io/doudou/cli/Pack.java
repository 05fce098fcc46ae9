package io.doudou.cli;

import io.doudou.cli.finding.FindingList;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.pack.DebianPackage;
import io.doudou.cli.pack.PackedProtocols;
import io.doudou.cli.pack.PackedService;
import io.doudou.cli.pack.Packing;
import io.doudou.cli.pack.StartScript;
import io.doudou.cli.pack.StaticContent;
import io.doudou.cli.pack.ZipArchive;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;

/** The command {@code doudou svc pack}: packages the service into a self-contained folder. */
@Command(
        name = "pack",
        header = "Pack the service for machines without Maven.",
        description = {
            "",
            "Writes target/NAME: the jars, a cache that halves the time of the start, and"
                    + " bin/NAME,",
            "which starts the service from any folder. With Gradle, build/doudou replaces target.",
            "At the root of a system, it packs every service.",
            "",
            "  doudou svc pack",
            "  doudou svc pack --runtime --zip      for machines without Java",
            "  doudou svc pack --one-process        the whole system as one program",
            ""
        })
final class Pack implements Callable<Integer> {

    private final CommandContext context;

    @Mixin private PackOptions packing = new PackOptions();

    @Option(names = "--zip", description = "Write target/NAME.zip as well.")
    private boolean zip;

    @Option(
            names = "--systemd",
            description = "Add NAME.service, with which systemd runs it in /opt/NAME.")
    private boolean systemd;

    @Option(
            names = "--deb",
            description = "Write target/NAME.deb as well, with a Java runtime. Needs dpkg-deb.")
    private boolean debian;

    @Option(
            names = "--no-cache",
            description = "Leave out the cache, which takes most of the time.")
    private boolean withoutCache;

    Pack(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (debian) {
            packing.addRuntime();
        }
        var findings = new FindingList(context.terminal(), context.environment());
        if (packing.isOneProcess(context)) {
            pack(OneProcessBuild.of(context, ProjectContracts.buildRelease(context)), findings);
        } else {
            ProjectContracts.buildRelease(context).forEach(service -> pack(service, findings));
        }
        findings.print();
        return 0;
    }

    private void pack(Service service, FindingList findings) {
        var home = service.project().home();
        var packed = packing.pack(context, service, Manifests.serviceName(home), !withoutCache);
        var protocols = PackedProtocols.of(service);
        findings.addFolder(service, packed.needsLogin(), protocols.isPresent());
        finish(service, packed, new StartScript(packed, protocols));
    }

    private void pack(OneProcessBuild system, FindingList findings) {
        var packed = packing.pack(context, system, !withoutCache);
        for (var service : system.services()) {
            var needsLogin = new Packing(service, system.name()).needsLogin();
            findings.addToOneProcess(service, needsLogin, PackedProtocols.of(service).isPresent());
        }
        finish(system.gateway(), packed, new StartScript(packed));
    }

    /**
     * @param service the one that has the port
     */
    private void finish(Service service, PackedService packed, StartScript script) {
        var home = service.project().home();
        show(home, script.write());
        script.writeForWindows();
        packing.runtimeWarning(System.getProperty("os.name", ""))
                .ifPresent(context.terminal()::warning);
        if (service.isGateway()) {
            addStaticFiles(context, home, packed);
        }
        if (systemd) {
            show(home, script.writeUnit());
        }
        if (zip) {
            show(home, ZipArchive.write(packed));
        }
        if (debian) {
            show(home, debianPackage(packed, service.module().version()));
        }
    }

    /** A gateway is of use without its frontend, so a missing one does not stop the command. */
    static void addStaticFiles(CommandContext context, Path home, PackedService packed) {
        var copy = packed.staticFiles();
        PackOptions.remove(copy);
        try {
            var manifests = new Manifests(home, packed.name(), context.environment(), Set::of);
            for (var source : manifests.ofGateway().staticFolder().stream().toList()) {
                new StaticContent(source).copyTo(copy);
                context.terminal()
                        .line("  " + context.shown(home, copy) + ", for GDD_GATEWAY_STATIC");
            }
        } catch (Failure failure) {
            context.terminal().warning("the static files are not packed: " + failure.message());
        }
    }

    private Path debianPackage(PackedService packed, String version) {
        try (var step = context.terminal().step("Writing the Debian package")) {
            var file = new DebianPackage(packed, context.shell()).write(version);
            step.done();
            return file;
        }
    }

    private void show(Path home, Path file) {
        context.terminal().line("  " + context.shown(home, file));
    }
}
