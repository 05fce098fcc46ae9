package io.doudou.cli.kube;

import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the cluster equal to a plan, for a deployment and for an undo alike. Each step depends only
 * on the cluster's state, so a run that fails anywhere is completed by the next one.
 */
final class Reconciliation {

    private final Plan plan;
    private final Kubectl kubectl;
    private final Terminal terminal;
    private final Replicas replicas;
    private final List<KubeObject> objects;

    /**
     * @param keepsReplicas whether running workloads keep their numbers of nodes
     */
    Reconciliation(Plan plan, boolean keepsReplicas, Kubectl kubectl, Terminal terminal) {
        plan.requireNoDeletions();
        this.plan = plan;
        this.kubectl = kubectl;
        this.terminal = terminal;
        this.replicas = new Replicas(plan, kubectl);
        this.objects =
                plan.toApply().stream()
                        .map(it -> replicas.chosen(it, keepsReplicas))
                        .map(it -> RunningPrograms.keptIn(it, plan.existing(), kubectl))
                        .toList();
    }

    /**
     * Shows what {@link #run} would change.
     *
     * @return whether there is anything
     */
    boolean show() {
        var warnings = warnings();
        warnings.forEach(terminal::warning);
        plan.obsolete().forEach(it -> terminal.line("To remove: " + it));
        var difference =
                kubectl.difference(
                        SettingsStamp.stamped(
                                objects.stream().map(replicas::shown).toList(), kubectl));
        difference.lines().forEach(terminal::line);
        return !difference.isEmpty() || !plan.obsolete().isEmpty() || !warnings.isEmpty();
    }

    /**
     * Applies the settings and then the workloads, waits for their pods, and removes the rest.
     *
     * @param source names the origin of the objects
     * @param secrets writes the Secrets, once the cluster has accepted the workloads in a dry run
     * @return whether anything has changed
     */
    boolean run(String source, Runnable secrets, Rollout rollout) throws InterruptedException {
        warnings().forEach(terminal::warning);
        prepare();
        var touched = Stream.concat(objects.stream(), plan.obsolete().stream()).toList();
        var history = adopted().begun(touched).save(kubectl);
        secrets.run();
        var applied = apply(source);
        var canUndo =
                !history.revisions().isEmpty() && !history.lastWorking().equals(plan.wanted());
        var isComplete = true;
        for (var workload : applied.stream().filter(KubeObject::isWorkload).toList()) {
            isComplete &= rollout.await(workload, canUndo);
        }
        if (!isComplete) {
            // The old nodes may need the obsolete objects, and --undo must lead to their revision.
            StrayPods.check(Workload.in(applied), kubectl, terminal);
            return !applied.stream().allMatch(this::isUnchanged);
        }
        removeObsolete(rollout);
        StrayPods.check(Workload.in(applied), kubectl, terminal);
        var finished = history.finished(plan.wanted(), applied);
        var saved = finished.save(kubectl);
        if (saved.revisions().isEmpty() && !finished.revisions().isEmpty()) {
            terminal.warning("the objects have more than 1 MB, so --undo cannot come back to them");
        }
        return !plan.obsolete().isEmpty() || !applied.stream().allMatch(this::isUnchanged);
    }

    private List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (var object : editable()) {
            object.findIn(plan.existing())
                    .map(live -> String.join(", ", FieldManagers.strayNames(live, object)))
                    .filter(names -> !names.isEmpty())
                    .ifPresent(names -> warnings.add(strayWarning(object, names)));
        }
        warnings.addAll(new LiveSwitches(plan).warnings());
        objects.forEach(it -> replicas.warning(it).ifPresent(warnings::add));
        plan.obsolete().stream()
                .filter(replicas::isScaled)
                .forEach(it ->
                        warnings.add(
                                "an autoscaler names the "
                                        + it
                                        + ", which is removed; change its scaleTargetRef"));
        plan.history().lastWorking().stream()
                .filter(it -> !it.isDisposable() && !it.isIn(plan.wanted()))
                .forEach(it ->
                        warnings.add(
                                it
                                        + " is no longer deployed, but may hold data;"
                                        + " delete it with kubectl"));
        return warnings;
    }

    private String strayWarning(KubeObject object, String names) {
        return plan.keepsEdits(object)
                ? "%s keeps %s, which the file does not have; add that to the file before you raise doudou.defaults"
                        .formatted(object, names)
                : "%s loses %s, which the file does not have".formatted(object, names);
    }

    private void prepare() {
        kubectl.apply(select(it -> it.is("Namespace")));
        for (var object : editable()) {
            object.findIn(plan.existing())
                    .ifPresent(live ->
                            FieldManagers.prepare(live, object, plan.keepsEdits(object), kubectl));
        }
        // Other kinds may depend on each other, as a RoleBinding on its Role, and fail a dry run.
        kubectl.validate(editable());
    }

    /**
     * A service that runs well without a history, as after an earlier release, is the first
     * revision.
     */
    private History adopted() {
        var own = plan.own();
        var workloads = Workload.in(own);
        if (plan.history().exists()
                || workloads.size() != 1
                || !workloads.getFirst().isComplete()) {
            return plan.history();
        }
        var revision =
                own.stream()
                        .map(it ->
                                it.isDisposable()
                                        ? asInFile(it)
                                        : it.findIn(plan.wanted()).orElseGet(() -> asInFile(it)));
        return plan.history().finished(revision.toList(), own);
    }

    private static KubeObject asInFile(KubeObject live) {
        var metadata = Json.object();
        Stream.of("name", "labels", "annotations")
                .filter(live.json().at("metadata")::has)
                .forEach(name -> metadata.put(name, live.json().at("metadata", name)));
        return live.with(metadata, "metadata")
                .without("status")
                .without("metadata", "annotations", Workload.REVISION);
    }

    private List<KubeObject> apply(String source) {
        try (var step = terminal.step("Applying " + source)) {
            var applied = new ArrayList<>(kubectl.apply(select(it -> !it.isWorkload())));
            applied.addAll(
                    kubectl.apply(SettingsStamp.stamped(select(KubeObject::isWorkload), kubectl)));
            step.done();
            return applied;
        }
    }

    private void removeObsolete(Rollout rollout) {
        for (var object : plan.obsolete()) {
            try (var step = terminal.step("Removing " + object)) {
                kubectl.delete(List.of(object), rollout.timeout());
                step.done();
            }
        }
    }

    /** The generation, where a kind has one, ignores changes of the status. */
    private boolean isUnchanged(KubeObject applied) {
        var metadata = applied.json().at("metadata");
        var version = metadata.has("generation") ? "generation" : "resourceVersion";
        return applied.findIn(plan.existing())
                .filter(it -> it.json().at("metadata", version).equals(metadata.at(version)))
                .isPresent();
    }

    private List<KubeObject> editable() {
        return select(it -> it.isWorkload() || it.is("ConfigMap"));
    }

    private List<KubeObject> select(Predicate<KubeObject> test) {
        return objects.stream().filter(test).toList();
    }
}
