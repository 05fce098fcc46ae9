package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides for each workload whether the file chooses its number of nodes, or the cluster keeps it.
 */
final class Replicas {

    private final Plan plan;
    private final List<KubeObject> autoscalers = new ArrayList<>();
    private final boolean knowsAllAutoscalers;

    Replicas(Plan plan, Kubectl kubectl) {
        this.plan = plan;
        plan.wanted().stream()
                .filter(it -> it.is("HorizontalPodAutoscaler"))
                .forEach(autoscalers::add);
        var listed = kubectl.listIfAllowed("horizontalpodautoscalers");
        this.knowsAllAutoscalers = listed.isPresent();
        listed.orElse(List.of()).stream()
                .filter(it -> !it.isIn(plan.wanted()) && !it.isIn(plan.obsolete()))
                .forEach(autoscalers::add);
    }

    /**
     * The object as it is applied: without {@code replicas} if the present number stays.
     *
     * @param keepsAll whether the number stays even without an autoscaler
     */
    KubeObject chosen(KubeObject object, boolean keepsAll) {
        if (!object.isWorkload()) {
            return object;
        }
        var keeps = keepsAll || isScaled(object) || !object.json().at("spec").has("replicas");
        var live = object.findIn(plan.existing());
        if (live.isPresent()) {
            // An autoscaler does not start a workload that was scaled to zero.
            return keeps && Kubectl.number(count(live.get())) > 0
                    ? object.without("spec", "replicas")
                    : object;
        }
        // The successor of a workload of the other kind gets all of its load.
        return plan.obsolete().stream()
                .filter(it -> it.isWorkload() && it.name().equals(object.name()))
                .filter(_ -> isScaled(object) || count(object).isNull())
                .findFirst()
                .map(it -> object.with(count(it), "spec", "replicas"))
                .orElse(object);
    }

    /** The object with the number that it will have, which a dry run cannot work out. */
    KubeObject shown(KubeObject chosen) {
        return chosen.findIn(plan.existing())
                .filter(live -> live.isWorkload() && count(chosen).isNull())
                .map(live -> chosen.with(count(live), "spec", "replicas"))
                .orElse(chosen);
    }

    /** A warning if the file overrides a number that an unknown autoscaler may have set. */
    Optional<String> warning(KubeObject chosen) {
        if (knowsAllAutoscalers || !chosen.isWorkload() || count(chosen).isNull()) {
            return Optional.empty();
        }
        return Stream.concat(plan.existing().stream(), plan.obsolete().stream())
                .filter(it -> it.isWorkload() && it.name().equals(chosen.name()))
                .findFirst()
                .map(Replicas::count)
                .filter(present -> !present.equals(count(chosen)))
                .map(present ->
                        "%s goes from %s to %s nodes, and your login may not list HorizontalPodAutoscalers; if one scales it, remove replicas from the file"
                                .formatted(chosen, present.text(), count(chosen).text()));
    }

    boolean isScaled(KubeObject workload) {
        return autoscalers.stream()
                .map(it -> it.json().at("spec", "scaleTargetRef"))
                .anyMatch(it ->
                        workload.is(it.at("kind").text())
                                && workload.name().equals(it.at("name").text()));
    }

    private static Json count(KubeObject workload) {
        return workload.json().at("spec", "replicas");
    }
}
