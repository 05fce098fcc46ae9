package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;

import java.util.List;

/** Finds pods that do not follow the file, although their workload reports a complete rollout. */
final class StrayPods {

    private StrayPods() {}

    /** Stops at a pod whose image was edited, and warns of other pods with a workload's labels. */
    static void check(List<Workload> workloads, Kubectl kubectl, Terminal terminal) {
        for (var workload : workloads) {
            for (var pod : runningPods(workload, kubectl)) {
                if (workload.owns(pod)) {
                    requireImages(workload, pod);
                } else if (!workload.selector().isEmpty()
                        && workloads.stream().noneMatch(it -> it.owns(pod))) {
                    terminal.warning(
                            "%s is not from this file, but has the labels %s, so it may get the service's calls"
                                    .formatted(pod, workload.selector()));
                }
            }
        }
    }

    private static List<KubeObject> runningPods(Workload workload, Kubectl kubectl) {
        var selector = "--selector=" + workload.selector();
        return KubeObject.in(kubectl.json("get", "pods", selector, "--show-managed-fields"))
                .stream()
                .filter(it -> it.json().at("status", "phase").text().equals("Running"))
                .filter(it -> !it.isBeingDeleted())
                .toList();
    }

    /** A difference alone is no edit: admission webhooks rewrite images, such as for a mirror. */
    private static void requireImages(Workload workload, KubeObject pod) {
        for (var wanted : new KubeObject(workload.json()).podSpec().at("containers").elements()) {
            for (var actual : pod.json().at("spec", "containers").elements()) {
                if (actual.at("name").equals(wanted.at("name"))
                        && !actual.at("image").equals(wanted.at("image"))
                        && FieldManagers.hasEditedImage(pod, actual)) {
                    throw new Failure(
                            "the %s was edited to run %s; delete it with kubectl, and run the command again"
                                    .formatted(pod, actual.at("image").text()));
                }
            }
        }
    }
}
