package io.doudou.cli.kube;

import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;

import java.util.List;

/** Finds the labels by which the cluster's Prometheus chooses a PodMonitor. */
record MonitorLabels(KubeObject monitor, Kubectl kubectl, Terminal terminal) {

    private static final String RESOURCE = "prometheuses.monitoring.coreos.com";

    /** A login that cannot read Prometheus keeps the labels that the monitor has. */
    Json.Members wanted() {
        var present = monitor.findIn(kubectl.get(List.of(monitor)));
        var labels = present.orElse(monitor).json().at("metadata", "labels").copy();
        if (kubectl.may("list", RESOURCE, "--all-namespaces")) {
            var servers = KubeObject.in(kubectl.json("get", RESOURCE, "--all-namespaces"));
            var watching = servers.stream().filter(this::watchesNamespace).toList();
            watching.forEach(it -> satisfy(selectorOf(it), labels));
            if (!servers.isEmpty()
                    && watching.stream()
                            .map(MonitorLabels::selectorOf)
                            .noneMatch(it -> !it.isNull() && matches(it, labels))) {
                terminal.warning(
                        "no Prometheus selects the %s; see podMonitorSelector and podMonitorNamespaceSelector"
                                .formatted(monitor));
            }
        } else if (labels.members().size() == 1) {
            terminal.warning(
                    "your login may not read which labels Prometheus asks for; add them once with"
                            + " kubectl label podmonitor "
                            + monitor.name());
        }
        return labels;
    }

    private static Json selectorOf(KubeObject server) {
        return server.json().at("spec", "podMonitorSelector");
    }

    /** Without a selector, a Prometheus looks only into its own namespace. */
    private boolean watchesNamespace(KubeObject server) {
        var namespace = kubectl.target().namespace();
        var selector = server.json().at("spec", "podMonitorNamespaceSelector");
        if (selector.isNull()) {
            return server.json().at("metadata", "namespace").text().equals(namespace);
        }
        return selector.members().isEmpty()
                || !kubectl.may("get", "namespace/" + namespace)
                || matches(
                        selector,
                        kubectl.json("get", "namespace", namespace).at("metadata", "labels"));
    }

    private static void satisfy(Json selector, Json.Members labels) {
        labels.putAll(selector.at("matchLabels"));
        for (var rule : selector.at("matchExpressions").elements()) {
            if (!holds(rule, labels)
                    && List.of("In", "Exists").contains(rule.at("operator").text())) {
                var value =
                        rule.at("values").elements().stream().findFirst().orElse(Json.of("true"));
                labels.put(rule.at("key").text(), value);
            }
        }
    }

    private static boolean matches(Json selector, Json labels) {
        return labels.members()
                        .entrySet()
                        .containsAll(selector.at("matchLabels").members().entrySet())
                && selector.at("matchExpressions").elements().stream()
                        .allMatch(it -> holds(it, labels));
    }

    private static boolean holds(Json rule, Json labels) {
        var value = labels.at(rule.at("key").text());
        return switch (rule.at("operator").text()) {
            case "In" -> rule.at("values").elements().contains(value);
            case "NotIn" -> !rule.at("values").elements().contains(value);
            case "Exists" -> !value.isNull();
            default -> value.isNull();
        };
    }
}
