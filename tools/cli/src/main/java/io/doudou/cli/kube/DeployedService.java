package io.doudou.cli.kube;

import io.doudou.cli.kube.Plan.KeptEdits;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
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
import java.util.function.Supplier;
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
     * @param isStrict whether the defaults have {@link StricterRule#RENDERED_DEPLOYMENT}
     * @param system that of the service, if its settings are derived
     * @param program builds the service, whose options the values are checked against
     */
    public record Request(
            Path project,
            Map<String, String> environment,
            Set<String> replacedSecrets,
            boolean takesOver,
            boolean keepsEdits,
            boolean isStrict,
            Optional<DeployedSystem> system,
            Supplier<Optional<Service>> program) {}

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
        var plan = checkedPlan(request, false);
        var changes = secrets(request, plan.wanted(), plan.existing());
        if (file.isRendered()) {
            new ReleaseChange(plan).lines().forEach(terminal::line);
        }
        var hasChanged =
                new Reconciliation(plan, false, kubectl, terminal)
                        .run(
                                title(),
                                () -> changes.forEach(this::apply),
                                new Rollout(kubectl, terminal, ticker, timeout));
        if (!hasChanged) {
            terminal.line("Nothing has changed since the last deployment.");
        }
        Environment.at(file.path()).ifPresent(this::warnOfProgramsApart);
        if (plan.existing().isEmpty()
                && Workload.in(plan.wanted()).stream().anyMatch(it -> it.desiredReplicas() == 1)) {
            terminal.line(
                    "With one node, maintenance of its machine interrupts the service; see replicas"
                            + " in "
                            + (file.isRendered() ? "kustomization.yaml." : "the file."));
        }
    }

    /** They would go on with the queues and jobs of the system, with their old code. */
    private void warnOfProgramsApart(Environment environment) {
        for (var home : environment.programs()) {
            var name = Manifests.serviceName(home);
            if (!name.equals(service)
                    && kubectl.workloads().stream().anyMatch(it -> it.name().equals(name))) {
                terminal.warning(
                        "%s still runs apart, too; copy the live settings that you have switched there into the profile, and remove it in its folder: %s shutdown"
                                .formatted(name, environment.command()));
            }
        }
    }

    /** Shows what {@link #deploy} would change, and changes nothing. */
    public void showDifference(Request request) {
        var plan = checkedPlan(request, true);
        var changes = secrets(request, plan.wanted(), plan.existing());
        changes.forEach(change -> terminal.line("New: " + change));
        if (!new Reconciliation(plan, false, kubectl, terminal).show() && changes.isEmpty()) {
            terminal.line("The cluster matches the file.");
        }
    }

    /** Names the files: {@code usersvc_deployment.yaml}, or {@code usersvc (prod)}. */
    public String title() {
        return Environment.at(file.path())
                .map(it -> service + " (" + it.name() + ")")
                .orElseGet(() -> String.valueOf(file.path().getFileName()));
    }

    /** Stops if the files are out of date, or have a wrong value. Needs no cluster. */
    public void check(Request request) {
        new DeploymentChecks(file, service, request, terminal).ofFiles();
        if (file.isRendered()) {
            request.system().ifPresent(it -> it.warningsOfFiles(file).forEach(terminal::warning));
        }
    }

    /** Creates the Secrets and keys that the pods need and the cluster lacks, and nothing else. */
    public void createSecrets(Request request) {
        var objects = checkedObjects(request, false);
        var workloads = objects.stream().filter(KubeObject::isWorkload).toList();
        var running = new ArrayList<>(kubectl.get(workloads));
        running.addAll(kubectl.get(objects.stream().filter(it -> it.is("ConfigMap")).toList()));
        var changes = secrets(request, objects, running);
        changes.forEach(this::apply);
        if (changes.isEmpty()) {
            terminal.line("The cluster has all Secrets of " + service + ".");
        }
    }

    /** Replaces the key with which the running service signs its calls. */
    public void rotateIdentity(Ticker ticker, Duration timeout) throws InterruptedException {
        var rollout = new Rollout(kubectl, terminal, ticker, timeout);
        new KeyRotation(runningMember(), kubectl, terminal, rollout).ofIdentity();
    }

    /** Replaces the keys of gateway and console in the running system of the service. */
    public void rotateSharedKeys(Ticker ticker, Duration timeout) throws InterruptedException {
        var rollout = new Rollout(kubectl, terminal, ticker, timeout);
        new KeyRotation(runningMember(), kubectl, terminal, rollout).ofSharedKeys();
    }

    private SystemMember runningMember() {
        var live = kubectl.get(file.objects().stream().filter(KubeObject::isWorkload).toList());
        var _ = workloads(live);
        return SystemMember.of(live)
                .orElseThrow(() ->
                        new Failure(
                                "%s has no identity in a system; if it belongs to one, deploy it with this release first"
                                        .formatted(service)));
    }

    private List<KubeObject> checkedObjects(Request request, boolean isDryRun) {
        var objects =
                request.system()
                        .filter(_ -> !file.isRendered())
                        .map(it ->
                                it.objects(
                                        file,
                                        PodSettings.ofProfile(
                                                request.project(), request.environment())))
                        .orElse(file.objects());
        new DeploymentChecks(file, service, request, terminal)
                .ofCluster(objects, kubectl, isDryRun);
        return objects;
    }

    private Plan checkedPlan(Request request, boolean isDryRun) {
        var objects = new ArrayList<>(checkedObjects(request, isDryRun));
        objects.addAll(scraping().objects());
        var kept = request.keepsEdits() ? KeptEdits.ALL : KeptEdits.NONE;
        var plan = new Plan(objects, history(objects, true), ownership, kept, kubectl);
        if (!request.takesOver()) {
            plan.requireOwn();
            plan.requireNoInheritedEdits();
            requireNoSwitchedSettings(plan);
            checkStepBack(plan, isDryRun);
        }
        return plan;
    }

    private void checkStepBack(Plan plan, boolean isDryRun) {
        var stepBack = new ReleaseChange(plan).stepBack();
        if (stepBack.isPresent() && file.isRendered() && !isDryRun) {
            throw new Failure(
                    stepBack.get(),
                    List.of(
                            "  Pull the latest commit. After --undo, revert the commit of the"
                                    + " files, or push a fix.",
                            "  If that revision is to run again: doudou svc deploy --take-over"));
        }
        stepBack.ifPresent(terminal::warning);
    }

    /** Such a switch may be all that keeps a bad feature off. */
    private void requireNoSwitchedSettings(Plan plan) {
        var names = new LiveSwitches(plan).overwritten();
        if (file.isRendered() && !names.isEmpty()) {
            throw new Failure(
                    "%s was switched in the cluster to another value than the files have; put that into the profile, or overwrite it with --take-over"
                            .formatted(String.join(", ", names)));
        }
    }

    private Scraping scraping() {
        return new Scraping(file, service, kubectl, terminal);
    }

    private Plan plan(boolean staysDeployed) {
        var history = history(file.objects(), staysDeployed);
        var plan = new Plan(file.objects(), history, ownership, KeptEdits.AS_BEFORE, kubectl);
        Environment.at(file.path())
                .ifPresent(chosen ->
                        plan.existing().stream()
                                .filter(KubeObject::isWorkload)
                                .forEach(it ->
                                        DeploymentChecks.requireEnvironment(it, chosen, kubectl)));
        return plan;
    }

    /**
     * In a system, also with the derived objects that another tool or release has applied.
     *
     * @param staysDeployed whether callers may still need the policy of release 0.5.0
     */
    private History history(List<KubeObject> objects, boolean staysDeployed) {
        var history = History.read(ownership.owner(), kubectl);
        if (SystemFolder.around(file.path()).isEmpty()) {
            return history;
        }
        var earlier = new EarlierWiring(service);
        var labels = "--selector=app=" + service + "," + PodSecrets.MANAGED_BY + "=doudou";
        var kinds =
                kubectl.may("list", "networkpolicies")
                        ? "configmaps,networkpolicies"
                        : "configmaps";
        var derived = new ArrayList<>(KubeObject.in(kubectl.json("get", kinds, labels)));
        var spared =
                earlier.policy()
                        .findIn(derived)
                        .filter(it -> staysDeployed && earlier.isNeeded(it, kubectl));
        derived.add(earlier.secret());
        return history.mapped(it -> earlier.converted(it, objects))
                .knowing(derived, spared.stream().toList());
    }

    private List<PodSecrets.Change> secrets(
            Request request, List<KubeObject> wanted, List<KubeObject> running) {
        var keys = StoredKeys.of(wanted, kubectl);
        keys.ifPresent(it -> it.warnings(running).forEach(terminal::warning));
        var secrets =
                new PodSecrets(
                        file,
                        service,
                        settings(request),
                        request.replacedSecrets(),
                        keys,
                        kubectl,
                        terminal);
        return Stream.concat(secrets.changes(running).stream(), scraping().login().stream())
                .toList();
    }

    private PodSettings settings(Request request) {
        var environment = Environment.at(file.path());
        if (environment.isEmpty()) {
            var settings = new PodSettings(request.project(), request.environment());
            settings.requireProfile();
            return settings;
        }
        var home = environment.get().home();
        return environment.get().missingFiles().isEmpty()
                ? environment.get().ofWorkload(request.environment())
                : PodSettings.withoutFiles(home, request.environment());
    }

    private void apply(PodSecrets.Change change) {
        PodSecrets.apply(change, service, kubectl, terminal);
    }

    /**
     * Goes back to the last revision that worked, or to the one before it if that one runs.
     *
     * @throws Failure when there is none
     */
    public void undo(Ticker ticker, Duration timeout) throws InterruptedException {
        var present = plan(true);
        var rollout = new Rollout(kubectl, terminal, ticker, timeout);
        if (present.history().exists()) {
            var plan = rollback(present);
            var missing =
                    StoredKeys.of(plan.wanted(), kubectl)
                            .map(StoredKeys::changes)
                            .orElse(List.of());
            new Reconciliation(plan, true, kubectl, terminal)
                    .run(
                            "the last revision that worked",
                            () -> missing.forEach(this::apply),
                            rollout);
            return;
        }
        for (var workload : withoutHistory(present)) {
            kubectl.text("rollout", "undo", workload.reference());
            rollout.await(new KubeObject(kubectl.json("get", workload.reference())), false);
        }
    }

    /** Shows what {@link #undo} would change, and changes nothing. */
    public void showUndo() {
        var present = plan(true);
        if (!present.history().exists()) {
            withoutHistory(present)
                    .forEach(it ->
                            terminal.line(
                                    kubectl.text(
                                            "rollout",
                                            "undo",
                                            it.reference(),
                                            "--dry-run=client")));
        } else if (!new Reconciliation(rollback(present), true, kubectl, terminal).show()) {
            terminal.line("The cluster matches the last revision that worked.");
        }
    }

    private Plan rollback(Plan present) {
        var own = present.own();
        var history =
                present.history()
                        .mapped(it -> new EarlierWiring(service).converted(it, own))
                        .before(own);
        if (history.revisions().isEmpty()) {
            throw new Failure(
                    "no earlier revision of %s is known to have worked; correct the file, and deploy it"
                            .formatted(service));
        }
        var plan =
                new Plan(history.lastWorking(), history, ownership, KeptEdits.AS_BEFORE, kubectl);
        plan.requireOwn();
        if (SystemMember.of(plan.wanted()).isPresent()) {
            Environment.at(file.path()).ifPresent(this::requireProgramsApart);
            nameReadmitted(plan);
        }
        plan.existing().stream()
                .filter(it ->
                        it.is("ConfigMap")
                                && !SettingsStamp.isLive(it)
                                && !it.name().equals(service + "-lists"))
                .forEach(live ->
                        nameRestoredSettings(live, live.findIn(plan.wanted()).orElseThrow()));
        return plan;
    }

    /** A gateway that takes the place of one process has none of its services. */
    private void requireProgramsApart(Environment environment) {
        var running = kubectl.workloads().stream().map(KubeObject::name).toList();
        var missing =
                environment.programs().stream()
                        .map(Manifests::serviceName)
                        .filter(name -> !running.contains(name))
                        .toList();
        if (!missing.isEmpty()) {
            throw new Failure(
                    "the last revision is the gateway alone, and %s would run nowhere; to split the process, push without --one-process at the root, and deploy"
                            .formatted(String.join(", ", missing)));
        }
    }

    /** One of them may have been removed because its key has leaked. */
    private void nameReadmitted(Plan plan) {
        var names = new TreeSet<String>();
        StoredKeys.of(plan.wanted(), kubectl).ifPresent(it -> names.addAll(it.admitted()));
        StoredKeys.of(plan.existing(), kubectl).ifPresent(it -> names.removeAll(it.admitted()));
        if (!names.isEmpty()) {
            terminal.warning(
                    "the last revision accepts the key of %s again; to shut it out, deploy the latest commit"
                            .formatted(String.join(", ", names)));
        }
    }

    /** One of them may be a login. */
    private void nameRestoredSettings(KubeObject live, KubeObject earlier) {
        var names = new TreeSet<>(live.json().at("data").members().keySet());
        names.addAll(earlier.json().at("data").members().keySet());
        names.removeIf(it -> live.json().at("data", it).equals(earlier.json().at("data", it)));
        if (!names.isEmpty()) {
            terminal.warning("these settings go back, too: " + String.join(", ", names));
            if (file.isRendered() && file.settings().importsSecret()) {
                var secret = StoredKeys.read(service, kubectl).json();
                var own = new PodSecrets.Change(service, secret, Map.of());
                new StaleSecrets(own, kubectl, terminal).warnOfHidden(earlier);
            }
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
        var plan = plan(false);
        var removable = removable(plan);
        plan.existing().stream()
                .filter(it -> !it.isIn(removable))
                .forEach(it ->
                        terminal.warning(
                                Ownership.describe(it) + " stays, because others own or use it"));
        for (var workload : removable.stream().filter(KubeObject::isWorkload).toList()) {
            var callers = RunningPrograms.beside(workload, kubectl).callersOf(workload);
            if (!callers.isEmpty()) {
                terminal.warning(
                        "%s is still called by %s".formatted(service, String.join(", ", callers)));
            }
        }
        return removable.stream().map(KubeObject::toString).toList();
    }

    /** Removes the service, and waits until the last node has ended. */
    public void remove() {
        try (var step = terminal.step("Removing " + service)) {
            kubectl.delete(removable(plan(false)), REMOVAL_TIMEOUT);
            step.done();
        }
    }

    private List<KubeObject> removable(Plan plan) {
        var objects = new ArrayList<>(plan.own());
        var labels = "--selector=app=" + service + "," + PodSecrets.MANAGED_BY + "=doudou";
        KubeObject.in(kubectl.json("get", "secret", labels)).stream()
                .filter(it -> !it.isIn(plan.own()))
                .forEach(objects::add);
        var others = kubectl.workloads().stream().filter(it -> !it.isIn(objects)).toList();
        var needed = SettingsStamp.sources(others);
        objects.removeIf(it -> it.isIn(needed) || (it.is("Namespace") && !others.isEmpty()));
        if (plan.history().exists()) {
            objects.add(plan.history().secret());
        }
        return objects;
    }
}
