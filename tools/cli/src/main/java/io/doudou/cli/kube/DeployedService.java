package io.doudou.cli.kube;

import io.doudou.cli.kube.Plan.KeptEdits;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.time.Ticker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Deploys, rolls back and removes the service of one manifest in one Kubernetes namespace. */
public final class DeployedService {

    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(10);

    private final ManifestFile file;
    private final String service;
    private final Ownership ownership;
    private final Kubectl kubectl;
    private final Terminal terminal;

    /**
     * The input of a deployment besides its manifest.
     *
     * @param environment overrides {@code .env} for the new values of a Secret
     * @param replacedSecrets the keys whose values in the cluster are replaced
     * @param takesOver whether objects of other owners become those of this service
     * @param keepsEdits whether settings that were added by hand stay
     * @param system that of the service, if its settings are derived
     */
    public record Request(
            Path project,
            Map<String, String> environment,
            Set<String> replacedSecrets,
            boolean takesOver,
            boolean keepsEdits,
            Optional<DeployedSystem> system) {}

    /**
     * @param service the name of its ConfigMap and Secret
     * @param namespace empty for that of the file, else that of kubectl
     */
    public DeployedService(
            Path path,
            String service,
            Optional<String> namespace,
            Kubectl kubectl,
            Terminal terminal) {
        this.file = ManifestFile.read(path, kubectl);
        this.service = service;
        this.ownership = new Ownership(file.owner(service));
        this.kubectl = namespace.or(file::namespace).map(kubectl::in).orElse(kubectl);
        this.terminal = terminal;
        file.requireNamespace(this.kubectl.target().namespace());
    }

    /** Runs commands in the namespace of the service. */
    public Kubectl kubectl() {
        return kubectl;
    }

    /**
     * Makes the cluster equal to the manifest, and waits until all pods run with it, or those from
     * the partition on.
     *
     * @throws Failure if the cluster rejects the manifest, an object has another owner, a needed
     *     value or a protection is missing, or a node does not start
     */
    public void deploy(Request request, Ticker ticker, Duration timeout)
            throws InterruptedException {
        var keys = keys(request);
        var plan = checkedPlan(request, keys);
        var secrets = secrets(request, keys);
        var changes = secrets.changes(plan.existing());
        var hasChanged =
                new Reconciliation(plan, false, kubectl, terminal)
                        .run(
                                String.valueOf(file.path().getFileName()),
                                () -> changes.forEach(secrets::apply),
                                new Rollout(kubectl, terminal, ticker, timeout));
        if (!hasChanged) {
            terminal.line("Nothing has changed since the last deployment.");
        }
        if (plan.existing().isEmpty()
                && Workload.in(plan.wanted()).stream().anyMatch(it -> it.desiredReplicas() == 1)) {
            terminal.line(
                    "With one node, maintenance of its machine interrupts the service; see replicas"
                            + " in the file.");
        }
    }

    /** Shows what {@link #deploy} would change, and changes nothing. */
    public void showDifference(Request request) {
        var keys = keys(request);
        var plan = checkedPlan(request, keys);
        var changes = secrets(request, keys).changes(plan.existing());
        changes.forEach(change -> terminal.line("New: " + change));
        if (!new Reconciliation(plan, false, kubectl, terminal).show() && changes.isEmpty()) {
            terminal.line("The cluster matches the file.");
        }
    }

    private Optional<StoredKeys> keys(Request request) {
        return request.system().map(it -> StoredKeys.read(it.keysName(), kubectl));
    }

    private Plan checkedPlan(Request request, Optional<StoredKeys> keys) {
        var namespace = kubectl.target().namespace();
        var objects =
                request.system()
                        .flatMap(
                                system ->
                                        keys.map(
                                                it ->
                                                        system.objects(
                                                                file,
                                                                PodSettings.ofProfile(
                                                                        request.project(),
                                                                        request.environment()),
                                                                it.keys(),
                                                                namespace)));
        var scraping = new Scraping(file, service, kubectl, terminal).objects();
        var plan =
                plan(
                        Stream.concat(objects.orElse(file.objects()).stream(), scraping.stream())
                                .toList(),
                        request.keepsEdits() ? KeptEdits.ALL : KeptEdits.NONE);
        if (!request.takesOver()) {
            plan.requireOwn();
            plan.requireNoInheritedEdits();
        }
        return plan;
    }

    private Plan plan() {
        return plan(file.objects(), KeptEdits.AS_BEFORE);
    }

    private Plan plan(List<KubeObject> objects, KeptEdits kept) {
        return new Plan(
                objects, History.read(ownership.owner(), kubectl), ownership, kept, kubectl);
    }

    private PodSecrets secrets(Request request, Optional<StoredKeys> keys) {
        var settings = new PodSettings(request.project(), request.environment());
        settings.requireProfile();
        return new PodSecrets(
                file.path(), service, settings, request.replacedSecrets(), keys, kubectl, terminal);
    }

    /**
     * Goes back to the last revision that worked, or to the one before it if that one runs.
     *
     * @throws Failure when there is none
     */
    public void undo(Ticker ticker, Duration timeout) throws InterruptedException {
        var present = plan();
        var rollout = new Rollout(kubectl, terminal, ticker, timeout);
        if (present.history().exists()) {
            rollback(present).run("the last revision that worked", () -> {}, rollout);
            return;
        }
        for (var workload : withoutHistory(present)) {
            kubectl.text("rollout", "undo", workload.reference());
            rollout.await(new KubeObject(kubectl.json("get", workload.reference())), false);
        }
    }

    /** Shows what {@link #undo} would change, and changes nothing. */
    public void showUndo() {
        var present = plan();
        if (!present.history().exists()) {
            withoutHistory(present)
                    .forEach(
                            it ->
                                    terminal.line(
                                            kubectl.text(
                                                    "rollout",
                                                    "undo",
                                                    it.reference(),
                                                    "--dry-run=client")));
        } else if (!rollback(present).show()) {
            terminal.line("The cluster matches the last revision that worked.");
        }
    }

    private Reconciliation rollback(Plan present) {
        var history = present.history().before(present.own());
        if (history.revisions().isEmpty()) {
            throw new Failure(
                    "no earlier revision of %s is known to have worked; correct the file, and deploy it"
                            .formatted(service));
        }
        var plan =
                new Plan(history.lastWorking(), history, ownership, KeptEdits.AS_BEFORE, kubectl);
        plan.requireOwn();
        plan.existing().stream()
                .filter(it -> it.is("ConfigMap"))
                .forEach(
                        live ->
                                nameRestoredSettings(
                                        live, live.findIn(plan.wanted()).orElseThrow()));
        return new Reconciliation(plan, true, kubectl, terminal);
    }

    /** One of them may be a login. */
    private void nameRestoredSettings(KubeObject live, KubeObject earlier) {
        var names = new TreeSet<>(live.json().at("data").members().keySet());
        names.addAll(earlier.json().at("data").members().keySet());
        names.removeIf(it -> live.json().at("data", it).equals(earlier.json().at("data", it)));
        if (!names.isEmpty()) {
            terminal.warning("these settings go back, too: " + String.join(", ", names));
        }
    }

    private List<Workload> withoutHistory(Plan present) {
        present.requireOwn();
        var workloads = workloads(present.existing());
        terminal.warning(
                "the release or file that deployed the service kept no history for this one: this"
                        + " goes back one pod template, working or not, and keeps the settings");
        return workloads;
    }

    /**
     * The labels of its pods, as {@code --selector} takes them.
     *
     * @throws Failure when the cluster does not have the service
     */
    public String selector() {
        return workloads(kubectl.get(file.objects())).getFirst().selector();
    }

    private List<Workload> workloads(List<KubeObject> live) {
        var workloads = Workload.in(live);
        if (workloads.isEmpty()) {
            var place = kubectl.target().text();
            throw new Failure(
                    service + " is not in " + place + "; deploy it with doudou svc deploy");
        }
        return workloads;
    }

    /** The objects that {@link #remove} deletes. Warns of the manifest's objects that it leaves. */
    public List<String> names() {
        var plan = plan();
        var removable = removable(plan);
        plan.existing().stream()
                .filter(it -> !it.isIn(removable))
                .forEach(
                        it ->
                                terminal.warning(
                                        Ownership.describe(it)
                                                + " stays, because others own or use it"));
        return removable.stream().map(KubeObject::toString).toList();
    }

    /** Removes the service, and waits until the last node has ended. */
    public void remove() {
        try (var step = terminal.step("Removing " + service)) {
            kubectl.delete(removable(plan()), REMOVAL_TIMEOUT);
            step.done();
        }
    }

    private List<KubeObject> removable(Plan plan) {
        var objects = new ArrayList<>(plan.own());
        var labels = "--selector=app=" + service + "," + PodSecrets.MANAGED_BY + "=doudou";
        objects.addAll(KubeObject.in(kubectl.json("get", "secret", labels)));
        var others = kubectl.workloads().stream().filter(it -> !it.isIn(objects)).toList();
        var needed = SettingsStamp.sources(others);
        objects.removeIf(it -> it.isIn(needed) || (it.is("Namespace") && !others.isEmpty()));
        if (plan.history().exists()) {
            objects.add(plan.history().secret());
        }
        return objects;
    }
}
