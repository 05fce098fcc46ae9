package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the objects that are wanted with those of the cluster: which to apply, to delete, and to
 * leave.
 */
final class Plan {

    /** Marks an object that has kept settings which were added by hand. */
    private static final String[] KEPT = {"metadata", "annotations", "doudou.io/kept-settings"};

    /** The objects that keep the settings which were added by hand. */
    enum KeptEdits {
        NONE,
        /** Those whose last deployment has kept them. Live settings stay whole, as for an undo. */
        AS_BEFORE,
        ALL
    }

    private final KeptEdits kept;
    private final List<KubeObject> wanted;
    private final History history;
    private final Ownership ownership;
    private final List<KubeObject> predecessors;
    private final List<KubeObject> live;

    /** Reads the cluster, and changes nothing. */
    Plan(
            List<KubeObject> wanted,
            History history,
            Ownership ownership,
            KeptEdits kept,
            Kubectl kubectl) {
        this.kept = kept;
        this.wanted = wanted;
        this.history = history;
        this.ownership = ownership;
        this.predecessors =
                wanted.stream().filter(KubeObject::isWorkload).flatMap(Plan::predecessors).toList();
        var names = new ArrayList<KubeObject>();
        for (var group : List.of(wanted, predecessors, history.deployed())) {
            names.addAll(group.stream().filter(it -> !it.isIn(names)).toList());
        }
        this.live = kubectl.get(names);
    }

    /**
     * The objects of the service's other file, which earlier releases deployed without a history.
     */
    private static Stream<KubeObject> predecessors(KubeObject workload) {
        var name = workload.name();
        var objects =
                workload.is("StatefulSet")
                        ? Stream.of(KubeObject.named("apps/v1", "Deployment", name))
                        : Stream.of(
                                KubeObject.named("apps/v1", "StatefulSet", name),
                                KubeObject.named("v1", "Service", name + "-headless"));
        return objects.map(
                it -> it.with(workload.json().at("metadata", "labels"), "metadata", "labels"));
    }

    List<KubeObject> wanted() {
        return wanted;
    }

    History history() {
        return history;
    }

    /** The cluster's versions of the wanted objects. */
    List<KubeObject> existing() {
        return live.stream().filter(it -> it.isIn(wanted)).toList();
    }

    /** The wanted objects with their mark, except for those that others provide. */
    List<KubeObject> toApply() {
        return wanted.stream()
                .filter(it -> !isProvided(it) && !keepsSwitches(it))
                .map(ownership::marked)
                .map(it -> keepsEdits(it) ? it.with(Json.of("true"), KEPT) : it)
                .toList();
    }

    private boolean keepsSwitches(KubeObject object) {
        return kept == KeptEdits.AS_BEFORE && SettingsStamp.isLive(object) && object.isIn(live);
    }

    /** Whether an object has settings that were added by hand, and that stay. */
    boolean keepsEdits(KubeObject object) {
        return object.findIn(live)
                .filter(it ->
                        kept == KeptEdits.ALL || (kept == KeptEdits.AS_BEFORE && hasKeptEdits(it)))
                .filter(it -> !FieldManagers.strayNames(it, object).isEmpty())
                .isPresent();
    }

    private static boolean hasKeptEdits(KubeObject live) {
        return !Ownership.hasMark(live) || !live.json().at(KEPT).isNull();
    }

    /** Several services may have one object in their files, such as their Namespace. */
    private boolean isProvided(KubeObject object) {
        return !object.isWorkload()
                && object.findIn(live)
                        .filter(it -> !isOwn(it) && contains(it.json(), object.json()))
                        .isPresent();
    }

    private static boolean contains(Json whole, Json part) {
        return switch (part) {
            case Json.Members _ ->
                    part.members().keySet().stream()
                            .allMatch(it -> contains(whole.at(it), part.at(it)));
            case Json.Elements(var elements) ->
                    elements.size() == whole.elements().size()
                            && IntStream.range(0, elements.size())
                                    .allMatch(i ->
                                            contains(whole.elements().get(i), elements.get(i)));
            case Json.Text _, Json.Literal _ -> part.isNull() || part.equals(whole);
        };
    }

    /** The objects that are no longer wanted, and that no wanted pod needs. */
    List<KubeObject> obsolete() {
        var needed = new ArrayList<>(SettingsStamp.sources(wanted));
        wanted.forEach(it ->
                needed.add(
                        KubeObject.named(
                                "v1",
                                "ServiceAccount",
                                it.podSpec().at("serviceAccountName").text())));
        return live.stream()
                .filter(it -> !it.isIn(wanted) && !it.isIn(needed) && (isOwn(it) || isRival(it)))
                .toList();
    }

    /** Whether a workload of the other kind has pods that would get the service's calls. */
    private boolean isRival(KubeObject object) {
        var labels = object.json().at("spec", "template", "metadata", "labels");
        return object.isWorkload()
                && wanted.stream()
                        .filter(it -> it.isWorkload() && it.name().equals(object.name()))
                        .anyMatch(it ->
                                contains(labels, it.json().at("spec", "selector", "matchLabels")));
    }

    /** Stops if an object of another owner would be changed or deleted. */
    void requireOwn() {
        var changed = Stream.concat(toApply().stream(), obsolete().stream()).toList();
        var foreign = live.stream().filter(it -> it.isIn(changed) && !isOwn(it)).toList();
        if (!foreign.isEmpty()) {
            throw new Failure(
                    "the cluster has objects that were not deployed for this service: "
                            + foreign.stream()
                                    .map(Ownership::describe)
                                    .collect(Collectors.joining(", ")),
                    List.of(
                            "  Choose another namespace, or other names in the file.",
                            "  If they do belong to this service: doudou svc deploy --take-over"));
        }
    }

    /** The cluster accepts changes to an object that it is deleting, and then deletes it. */
    void requireNoDeletions() {
        for (var object : existing()) {
            if (object.isBeingDeleted()) {
                throw new Failure(
                        "the %s is being deleted; wait until it is gone, and run the command again"
                                .formatted(object));
            }
        }
    }

    /**
     * Releases and defaults up to 0.2.0 kept settings that were added by hand, so the service may
     * depend on them.
     */
    void requireNoInheritedEdits() {
        for (var object : toApply()) {
            var names =
                    object.findIn(live)
                            .filter(it -> hasKeptEdits(it) && !keepsEdits(object))
                            .map(it -> FieldManagers.strayNames(it, object))
                            .orElse(List.of());
            if (!names.isEmpty()) {
                throw new Failure(
                        "the %s has settings that the file lacks: %s; add them to the file, or drop them with --take-over"
                                .formatted(object, String.join(", ", names)));
            }
        }
    }

    /** The objects of the cluster that this manifest has deployed, wanted or not. */
    List<KubeObject> own() {
        return live.stream().filter(this::isOwn).toList();
    }

    private boolean isOwn(KubeObject object) {
        return object.findIn(wanted)
                .or(() -> object.findIn(predecessors).filter(this::wasDeployed))
                .map(it -> ownership.owns(object, it))
                .orElseGet(() -> ownership.isMarked(object));
    }

    /** A headless Service without its StatefulSet may come from another file. */
    private boolean wasDeployed(KubeObject predecessor) {
        return predecessor.isWorkload()
                || predecessor.isIn(history.deployed())
                || live.stream()
                        .anyMatch(it ->
                                it.json()
                                        .at("spec", "serviceName")
                                        .text()
                                        .equals(predecessor.name()));
    }
}
