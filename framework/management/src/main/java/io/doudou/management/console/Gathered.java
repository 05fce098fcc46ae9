package io.doudou.management.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The replies of all nodes to one question.
 *
 * @param answers one for each process, that of this node first
 * @param registryProblem why the list of nodes may be incomplete; else empty
 */
record Gathered(List<Answer> answers, List<Missing> missing, String registryProblem) {

    /** Sorts replies; a process that has answered at several addresses counts once. */
    static Gathered of(List<? extends Reply> replies, String registryProblem) {
        var answers = new LinkedHashMap<String, Answer>();
        var missing = new ArrayList<Missing>();
        for (var reply : replies) {
            switch (reply) {
                case Answer answer -> answers.putIfAbsent(answer.instance(), answer);
                case Missing node -> missing.add(node);
            }
        }
        return new Gathered(List.copyOf(answers.values()), missing, registryProblem);
    }

    /** Only the nodes of one service. */
    Gathered of(String service) {
        return new Gathered(
                answers.stream().filter(each -> each.services().contains(service)).toList(),
                missing.stream().filter(each -> each.peer().services().contains(service)).toList(),
                registryProblem);
    }

    boolean isEmpty() {
        return answers.isEmpty() && missing.isEmpty();
    }

    /** The health of these nodes together. */
    String health() {
        long well = answers.stream().filter(each -> health(each).equals("up")).count();
        long down = answers.stream().filter(each -> health(each).equals("down")).count();
        long out = missing.stream().filter(each -> each.reason().isOutage()).count();
        if (down + out == answers.size() + missing.size()) {
            return "down";
        }
        var isDegraded = answers.stream().anyMatch(each -> health(each).equals("degraded"));
        if (down + out > 0 || isDegraded) {
            return "degraded";
        }
        return well > 0 ? "up" : "unknown";
    }

    static String health(Answer answer) {
        var health = answer.content().at("health").text();
        return List.of("up", "degraded", "down").contains(health) ? health : "unknown";
    }

    /** The nodes that serve, as far as they or the registry tell. */
    long nodesUp() {
        return answers.stream().filter(each -> !health(each).equals("down")).count()
                + missing.stream().filter(each -> !each.reason().isOutage()).count();
    }

    /** The missing nodes in one sentence each, for a fault. */
    String excuses() {
        return missing.stream()
                .filter(each -> each.reason() != Missing.Reason.FOREIGN)
                .limit(5)
                .map(each -> " " + each.peer().id() + " did not answer: " + each.message())
                .collect(Collectors.joining());
    }
}
