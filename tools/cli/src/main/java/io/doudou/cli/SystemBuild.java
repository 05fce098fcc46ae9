package io.doudou.cli;

import io.doudou.cli.kube.DeclaredOptions;
import io.doudou.cli.kube.DeployedSystem;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.MachineSettings;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.kube.PrefixedSettings;
import io.doudou.cli.kube.Rendering;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.table.SharedHistory;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;
import io.doudou.wiring.SystemKeys;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The built services that the Kubernetes commands work on, and the model of their system. */
final class SystemBuild {

    private final CommandContext context;
    private final Optional<BuiltSystem> system;
    private final Map<Path, Service> built = new LinkedHashMap<>();
    private final Map<Path, Set<String>> declared = new HashMap<>();

    /**
     * Builds the rest of a system, because the settings of each service follow from the classes of
     * all. The model takes the settings of the pods, not those of this machine.
     *
     * @param known the services that are built already
     */
    SystemBuild(CommandContext context, List<Service> known) {
        this.context = context;
        this.system =
                BuiltSystem.around(
                        context.folder(),
                        home -> Environment.of(home, context.environment()).ofPods());
        known.forEach(this::add);
        if (system.isPresent() && (known.isEmpty() || !SystemFolder.isRoot(context.folder()))) {
            var root = context.in(system.get().root());
            ProjectContracts.build(root.services(), root).forEach(this::add);
            system.get().check(context.terminal());
        }
        if (system.isPresent()) {
            new PrefixedSettings(List.copyOf(built.keySet()), this::declaredIn)
                    .warnings(context.environment())
                    .forEach(context.terminal()::warning);
            requireOwnHistories(system.get());
        }
    }

    private void requireOwnHistories(BuiltSystem all) {
        var rule = StricterRule.SHIPPED_PROFILES;
        var variables = context.environment();
        for (var shared : SharedHistory.in(all, it -> Environment.of(it, variables).variables())) {
            if (shared.isLoopback()) {
                context.terminal().warning(shared.problem() + ", unless they run on two machines");
            } else if (BuildDefaults.binds(rule, all.root())) {
                throw new Failure(shared.problem());
            } else {
                context.terminal().warning(shared.problem() + rule.note());
            }
        }
    }

    private void add(Service service) {
        built.put(service.project().home(), service);
    }

    Optional<BuiltSystem> system() {
        return system;
    }

    Optional<Service> service(Path home) {
        return Optional.ofNullable(built.get(home));
    }

    /** The place of a service in the system. */
    Optional<DeployedSystem> place(Path home) {
        return system.flatMap(it -> {
            var model = it.model();
            return model.program(BuiltSystem.nameOf(home))
                    .map(program -> new DeployedSystem(model, program, it::homeOf));
        });
    }

    /**
     * Checks the settings of a service for the chosen environment, and prints what to know of them.
     *
     * @throws Failure if one is missing or wrong
     */
    Rendering rendering(Service service) {
        var rendering = checked(service);
        rendering.requireSettingsApart();
        printChanges(service, rendering);
        printLeftAtHome(service, rendering);
        return rendering;
    }

    /** The same for the whole system as one process. */
    Rendering rendering(OneProcessBuild system) {
        var all = system.services().stream().map(this::checked).toList();
        var gateway = all.get(system.services().indexOf(system.gateway()));
        var joined = gateway.asOneProcess(all, system.profile(context));
        printChanges(system.gateway(), joined);
        joined.warningsOfPatches().forEach(context.terminal()::warning);
        for (int i = 0; i < all.size(); i++) {
            printLeftAtHome(system.services().get(i), all.get(i));
        }
        return joined;
    }

    /**
     * The settings of these services on plain machines.
     *
     * @throws Failure if one is missing or wrong
     */
    MachineSettings machineSettings(List<Service> services, SystemKeys keys) {
        var settings = new MachineSettings(keys);
        for (var service : services) {
            var home = service.project().home();
            settings.add(
                    Environment.of(home, context.environment()),
                    service,
                    place(home).orElseThrow(),
                    this::isDeclared);
        }
        return settings;
    }

    private Rendering checked(Service service) {
        var home = service.project().home();
        var environment = Environment.of(home, context.environment());
        var rendering = new Rendering(environment, service, place(home), this::isDeclared);
        rendering.warnings().forEach(context.terminal()::warning);
        return rendering;
    }

    private void printChanges(Service service, Rendering rendering) {
        var home = service.project().home();
        var terminal = context.terminal();
        var changed = rendering.changedSettings();
        if (!changed.isEmpty()) {
            terminal.line(
                    "  %s gets other values of: %s"
                            .formatted(Manifests.serviceName(home), String.join(", ", changed)));
        }
    }

    private void printLeftAtHome(Service service, Rendering rendering) {
        var home = service.project().home();
        var terminal = context.terminal();
        var local = rendering.leftAtHome();
        if (!local.isEmpty()) {
            terminal.line(
                    terminal.dim(
                            "  only in .env, so %s does not get: %s"
                                    .formatted(
                                            Manifests.serviceName(home),
                                            String.join(", ", local))));
        }
    }

    private boolean isDeclared(String name) {
        return built.keySet().stream().anyMatch(home -> declaredIn(home).contains(name));
    }

    private Set<String> declaredIn(Path home) {
        return declared.computeIfAbsent(home, _ -> optionsOf(service(home).orElseThrow()));
    }

    private static Set<String> optionsOf(Service service) {
        try (var options = DeclaredOptions.of(service)) {
            return options.names();
        }
    }

    /** Lists the files of a service that were written. */
    static void print(CommandContext context, Path home, List<Manifests.Written> files) {
        for (var file : files) {
            var isMain = file.equals(files.getFirst()) || home.equals(file.file().getParent());
            if (isMain || file.change() != Manifests.Change.UNCHANGED) {
                var change = file.change().toString().toLowerCase(Locale.ROOT);
                context.terminal().line("  " + change + " " + context.shown(home, file.file()));
            }
        }
    }
}
