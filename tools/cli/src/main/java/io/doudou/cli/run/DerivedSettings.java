package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.SharedHistory;
import io.doudou.option.ProgramSettings;
import io.doudou.option.Settings;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.Wiring;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that follow from the model of the running system; none outside of a system. One
 * thread uses it.
 */
final class DerivedSettings {

    private final Optional<BuiltSystem> system;
    private final RunOptions options;
    private final Terminal terminal;

    /** They last as long as the run, so that a reload changes none. */
    private final SystemKeys keys = new SystemKeys(Map.of());

    private Optional<Wiring> wiring = Optional.empty();
    private List<String> reported = List.of();

    DerivedSettings(Path folder, RunOptions options, Terminal terminal) {
        this.system =
                BuiltSystem.around(
                        folder,
                        home ->
                                options.settingsIn(
                                        home, ClusterSettings.ofBroker(options.settingsIn(home))));
        this.options = options;
        this.terminal = terminal;
    }

    /** Whether there is a system, and {@link #update} has not read it yet. */
    boolean isPending() {
        return system.isPresent() && wiring.isEmpty();
    }

    /**
     * @throws Failure if two of the built services have one public route
     */
    void check() {
        system.ifPresent(it -> it.check(terminal));
        sharedHistories().forEach(terminal::warning);
    }

    /** Makes the next update read all programs, because their POMs or settings have changed. */
    void forget() {
        system.ifPresent(BuiltSystem::forgetAll);
    }

    /** Reads the services that were built, and returns whether the model has changed. */
    boolean update(List<LocalService> built) {
        if (system.isEmpty()) {
            return false;
        }
        built.forEach(service -> system.get().forget(service.home()));
        var before = wiring;
        var model = system.get().model();
        wiring = Optional.of(new Wiring(model, keys));
        report(model);
        return !wiring.equals(before);
    }

    /** A conflict stops no run, because the next save may end it. */
    private void report(SystemModel model) {
        var problems =
                Stream.of(model.conflicts(), model.gaps(), sharedHistories())
                        .flatMap(List::stream)
                        .toList();
        problems.stream()
                .filter(it -> !reported.contains(it))
                .map(Printable::of)
                .forEach(terminal::warning);
        reported = problems;
    }

    private List<String> sharedHistories() {
        return system.stream()
                .flatMap(it -> SharedHistory.in(it, this::variablesIn).stream())
                .map(SharedHistory::problem)
                .toList();
    }

    private Map<String, String> variablesIn(Path home) {
        return ProgramSettings.startingWith(options.settingsIn(home), "");
    }

    Map<String, String> ofNode(String node, LocalService service) {
        var own = options.settingsIn(service.home());
        var place =
                new Wiring.Place(
                        service.module().version(),
                        node,
                        List.of(),
                        false,
                        name -> own.text(name).isPresent());
        return wiring.flatMap(it ->
                        it.model()
                                .program(BuiltSystem.nameOf(service.home()))
                                .map(program -> it.of(program, place)))
                .map(it -> Wiring.joined(it, own))
                .orElse(Map.of());
    }

    /** For the gateway that the command starts, with these settings of the user. */
    Map<String, String> ofGateway(Settings own) {
        return Wiring.joined(wiring.map(Wiring::ofGateway).orElse(Map.of()), own);
    }
}
