package io.doudou.cli.finding;

import io.doudou.cli.finding.Shipment.Fact;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.kube.ShippedSettings;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects the findings of the services that a command ships, and prints them as one list. It never
 * stops the command.
 */
public final class FindingList {

    private final Terminal terminal;
    private final Map<String, String> variables;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private String example = "";
    private boolean lacksProfile;

    /**
     * @param variables those of the command; {@code GDD_ENV} chooses the environment
     */
    public FindingList(Terminal terminal, Map<String, String> variables) {
        this.terminal = terminal;
        this.variables = variables;
    }

    /** Adds a service whose Kubernetes files are written. */
    public void addPods(Service service) {
        add(service, it -> ShippedSettings.ofPods(it, variables), Set.of(Fact.PRESET_PROTOCOLS));
    }

    /**
     * Adds a service that is packed into a folder.
     *
     * @param needsLogin whether its start script refuses to start without authentication
     * @param hasProtocols whether that script chooses the protocols
     */
    public void addFolder(Service service, boolean needsLogin, boolean hasProtocols) {
        add(service, it -> noted(ShippedSettings.ofProfile(it)), facts(needsLogin, hasProtocols));
    }

    /** The same for a service that is packed with the others of its system. */
    public void addToOneProcess(Service service, boolean needsLogin, boolean hasProtocols) {
        add(
                service,
                it -> noted(ShippedSettings.inOneProcess(it)),
                facts(needsLogin, hasProtocols));
    }

    private static Set<Fact> facts(boolean needsLogin, boolean hasProtocols) {
        var facts = EnumSet.noneOf(Fact.class);
        if (needsLogin) {
            facts.add(Fact.PACKED_WITH_LOGIN);
        }
        if (hasProtocols) {
            facts.add(Fact.PRESET_PROTOCOLS);
        }
        return facts;
    }

    private ShippedSettings noted(ShippedSettings settings) {
        lacksProfile |= !settings.isComplete();
        return settings;
    }

    private void add(
            Service service, Function<Environment, ShippedSettings> settings, Set<Fact> given) {
        var home = service.project().home();
        var name = Manifests.serviceName(home);
        try {
            var environment = Environment.of(home, variables);
            var facts = ProjectFacts.of(service);
            facts.addAll(given);
            var code = ShippedCode.read(service.ownClasses());
            var shipment = new Shipment(code, settings.apply(environment), facts);
            add(name, shipment, Acceptance.of(environment));
        } catch (Failure failure) {
            warnings.add(name + " is not checked for findings: " + failure.message());
        } catch (IOException | UncheckedIOException | IllegalArgumentException unreadable) {
            warnings.add(name + " is not checked for findings: " + unreadable);
        }
    }

    private void add(String name, Shipment shipment, Acceptance acceptance) {
        warnings.addAll(acceptance.mistakes());
        var findings =
                Hazard.all().stream()
                        .flatMap(it -> it.find(shipment).stream())
                        .filter(it -> !acceptance.accepts(it))
                        .toList();
        if (!findings.isEmpty()) {
            lines.add(("Findings of " + name + " " + shipment.settings().origin()).strip() + ":");
        }
        for (var finding : findings) {
            lines.add("  " + terminal.bold(finding.name()) + "  " + finding.harm());
            lines.add("    " + finding.remedy());
            example = example.isEmpty() ? finding.name() : example;
        }
    }

    /** Prints nothing for programs whose settings are known, and that have no finding. */
    public void print() {
        warnings.forEach(terminal::warning);
        if (!lines.isEmpty()) {
            terminal.blank();
            lines.forEach(terminal::line);
            terminal.line(
                    "To accept a finding, list its name in .env.example: %s=%s"
                            .formatted(ShippedSettings.ACCEPT, example));
        }
        if (lacksProfile) {
            terminal.line(
                    terminal.dim(
                            "To check the server's settings too, put them into .env.prod, and run:"
                                    + " GDD_ENV=prod doudou svc pack"));
        }
    }
}
