package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the services of a plan as the nodes of one cluster, with a gateway if they need one. */
final class ClusterRunner implements Runner {

    record Parts(
            ClusterSettings cluster,
            Launcher launcher,
            IdeServices ide,
            OwnNodes own,
            Nodes nodes,
            DerivedSettings derived,
            RunDatabases databases) {}

    private final Parts parts;
    private final RunOptions options;
    private final Terminal terminal;
    private final Runnable onOtherServices;

    /** The libraries of each service in its last good build, which a wrong POM does not change. */
    private final Map<String, List<Path>> jars = new HashMap<>();

    /** The services whose newest settings have not been loaded, or whose last build failed. */
    private final Set<String> mustReload = new HashSet<>();

    /**
     * Kept while only sources change, because it takes the settings of all services to make them.
     */
    private Optional<List<Launcher.Layout>> layouts = Optional.empty();

    /** The code of each service from which the model was last read. */
    private final Map<String, LiveCommand.Load> modelled = new HashMap<>();

    private boolean wantsGateway;
    private Plan plan;

    /**
     * @param onOtherServices called when a service was added or removed
     */
    ClusterRunner(
            Plan plan,
            Parts parts,
            RunOptions options,
            Terminal terminal,
            Runnable onOtherServices) {
        this.plan = plan;
        this.parts = parts;
        this.options = options;
        this.terminal = terminal;
        this.onOtherServices = onOtherServices;
    }

    @Override
    public void planChanged(Plan newer) {
        var before = plan.names();
        plan = newer;
        layouts = Optional.empty();
        parts.derived().forget();
        if (!plan.names().equals(before)) {
            onOtherServices.run();
        }
    }

    @Override
    public void settingsChanged(Path file) {
        parts.derived().forget();
        layouts = Optional.empty();
        if (plan.repository().folder().startsWith(file.resolveSibling(""))) {
            parts.own().stopGateway();
        }
        plan.affectedBy(List.of(file)).forEach(service -> mustReload.add(service.name()));
    }

    @Override
    public void hold(List<LocalService> affected) {
        updateGateway(affected);
        parts.nodes().hold(affected);
    }

    /** Once started, the gateway runs even if nothing is public any more. */
    private void updateGateway(List<LocalService> affected) {
        if (plan.hasGateway() && wantsGateway) {
            parts.own().stopGateway();
        }
        wantsGateway = !plan.hasGateway() && (wantsGateway || plan.needsGateway(affected));
        startGateway();
    }

    private void startGateway() {
        if (wantsGateway && !parts.own().hasGateway() && !parts.derived().isPending()) {
            parts.own().startGateway(parts.cluster().gatewaySettings(plan.services()));
        }
    }

    /** Only the nodes whose settings then differ start again. */
    private void updateModel(Map<String, LiveCommand.Load> loads) {
        var changed =
                plan.services().stream()
                        .filter(it ->
                                loads.containsKey(it.name())
                                        && !loads.get(it.name()).equals(modelled.get(it.name())))
                        .toList();
        var ofGateway = parts.derived().ofGateway(Settings.none());
        if (parts.derived().update(changed)) {
            layouts = Optional.empty();
            if (!ofGateway.equals(parts.derived().ofGateway(Settings.none()))) {
                parts.own().stopGateway();
                startGateway();
            }
        }
        modelled.putAll(loads);
    }

    @Override
    public void load(Map<String, Code> built) {
        var loads = new HashMap<String, LiveCommand.Load>();
        built.forEach((name, code) -> {
            loads.put(name, code.load());
            if (!code.jars().equals(jars.put(name, code.jars()))) {
                layouts = Optional.empty();
            }
        });
        updateModel(loads);
        var forced = new HashSet<>(mustReload);
        forced.retainAll(built.keySet());
        boolean isOpen = parts.nodes().isOpen();
        if (isOpen) {
            parts.databases()
                    .prepare(plan.services(), built, parts.nodes()::pause, parts.nodes()::suspend);
        }
        parts.nodes().update(options.started(plan.services()), layouts(), loads, forced);
        if (!isOpen) {
            // No node has code yet, so their processes can start meanwhile.
            parts.databases().prepare(plan.services(), built, _ -> {}, _ -> {});
        }
        mustReload.removeAll(forced);
    }

    private List<Launcher.Layout> layouts() {
        if (layouts.isEmpty()) {
            for (var service : plan.services()) {
                var _ = parts.databases().provide(service);
            }
            var current =
                    parts.launcher()
                            .layouts(
                                    plan.services(), it -> jars.getOrDefault(it.name(), List.of()));
            parts.ide().update(plan.services());
            layouts = Optional.of(current);
        }
        return layouts.orElseThrow();
    }

    @Override
    public void showErrors(LocalService service, List<String> errors) {
        // A reload takes the errors off its pages, even if the code is then as it was.
        mustReload.add(service.name());
        var rest =
                parts.nodes().showErrors(service, errors)
                        ? "its previous code stays live"
                        : "it starts when a save fixes that";
        terminal.failure(Printable.of(service.name()) + " does not compile; " + rest);
    }

    @Override
    public void idle() {
        parts.databases().compareRecords(plan.services());
    }

    @Override
    public void release(List<LocalService> affected) {
        parts.nodes().release(affected);
    }
}
