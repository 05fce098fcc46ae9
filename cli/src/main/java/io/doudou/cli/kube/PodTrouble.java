package io.doudou.cli.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The reason why a pod is not ready, with advice for the user.
 *
 * @param weight the severity; a higher one is more informative
 */
record PodTrouble(JsonValue pod, String sentence, Weight weight) {

    /** Whether waiting helps. */
    enum Weight {
        /** The pod appears to be still starting. */
        SLOW,
        /**
         * Possibly temporary: the database is still starting, or the cluster is adding a machine.
         */
        PASSING,
        /** Permanent until the service or its manifest changes. */
        FINAL
    }

    private static final Set<String> NO_IMAGE =
            Set.of("ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ErrImagePull");

    /** The first crash may be caused by a database that is still starting. */
    private static final int ENDS_MAX = 2;

    private static final int EVENTS_MAX = 5;
    private static final int LOG_LINES = 15;

    /** Diagnoses a pod; empty if it is ready. */
    static Optional<PodTrouble> of(JsonValue pod) {
        if (conditions(pod).anyMatch(PodTrouble::isReady)) {
            return Optional.empty();
        }
        return containers(pod)
                .flatMap(container -> ofContainer(pod, container).stream())
                .findFirst()
                .or(() -> Optional.of(ofPod(pod)));
    }

    private static boolean isReady(JsonValue condition) {
        return condition.at("type").text().equals("Ready")
                && condition.at("status").text().equalsIgnoreCase("true");
    }

    private static Stream<JsonValue> conditions(JsonValue pod) {
        return pod.at("status", "conditions").items().stream();
    }

    private static Stream<JsonValue> containers(JsonValue pod) {
        var status = pod.at("status");
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(name -> status.at(name).items().stream());
    }

    private static Optional<PodTrouble> ofContainer(JsonValue pod, JsonValue container) {
        var waiting = container.at("state", "waiting");
        var reason = waiting.at("reason").text();
        if (NO_IMAGE.contains(reason)) {
            return Optional.of(withoutImage(pod, container, reason));
        }
        if (reason.endsWith("Error")) {
            var why = name(pod) + " cannot start: " + waiting.at("message").text();
            return Optional.of(new PodTrouble(pod, why, Weight.FINAL));
        }
        var ended = container.at("lastState", "terminated");
        if (ended.fields().isEmpty()) {
            return Optional.empty();
        }
        var isFinal =
                reason.equals("CrashLoopBackOff")
                        && container.at("restartCount").number() >= ENDS_MAX;
        var weight = isFinal ? Weight.FINAL : Weight.PASSING;
        return Optional.of(new PodTrouble(pod, name(pod) + " " + end(ended), weight));
    }

    private static PodTrouble withoutImage(JsonValue pod, JsonValue container, String reason) {
        var sentence =
                name(pod)
                        + " cannot get its image "
                        + container.at("image").text()
                        + "; see that it was pushed, and that the cluster may read it";
        // The first refusal may come from a registry that is busy.
        var weight = reason.equals("ErrImagePull") ? Weight.PASSING : Weight.FINAL;
        return new PodTrouble(pod, sentence, weight);
    }

    private static String end(JsonValue ended) {
        if (ended.at("reason").text().equals("OOMKilled")) {
            return "needs more memory than its limit in the file allows";
        }
        return "ends with status " + ended.at("exitCode").text() + " and is started again";
    }

    private static PodTrouble ofPod(JsonValue pod) {
        for (var condition : conditions(pod).toList()) {
            if (condition.at("reason").text().equals("Unschedulable")) {
                var why = name(pod) + " cannot be scheduled: " + condition.at("message").text();
                return new PodTrouble(pod, why, Weight.PASSING);
            }
        }
        return new PodTrouble(pod, name(pod) + " does not become ready", Weight.SLOW);
    }

    private static String name(JsonValue pod) {
        return pod.at("metadata", "name").text();
    }

    /** The cluster's warning events, and the last lines of the pod's log. */
    List<String> details(Kubectl kubectl) {
        var lines = new ArrayList<>(warnings(name(pod), kubectl));
        var log = log(kubectl);
        if (!log.isEmpty()) {
            lines.add("  The last lines of its log:");
            log.forEach(line -> lines.add("    " + line));
        }
        return lines;
    }

    /** The last few warning events for the objects with this name, oldest first. */
    static List<String> warnings(String name, Kubectl kubectl) {
        var selector = "--field-selector=type=Warning,involvedObject.name=" + name;
        var events = kubectl.json("get", "events", selector).at("items").items();
        var messages = events.stream().map(event -> "  " + event.at("message").text().strip());
        var distinct = messages.distinct().toList();
        return distinct.subList(Math.max(0, distinct.size() - EVENTS_MAX), distinct.size());
    }

    /** A container that never ran has no log, which is no failure. */
    private List<String> log(Kubectl kubectl) {
        var isWaiting =
                containers(pod).anyMatch(it -> !it.at("state", "waiting").fields().isEmpty());
        var result =
                kubectl.ask(
                        kubectl.program(
                                "logs",
                                name(pod),
                                "--tail=" + LOG_LINES,
                                "--previous=" + isWaiting));
        return result.succeeded() ? result.output().lines().toList() : List.of();
    }
}
