package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Leads away from the objects {@code NAME-system} of release 0.5.0: a ConfigMap and a Secret with
 * copies of keys, and a policy in which the callee admitted all its callers.
 */
record EarlierWiring(String service) {

    private String name() {
        return service + "-system";
    }

    KubeObject policy() {
        return KubeObject.named("networking.k8s.io/v1", "NetworkPolicy", name());
    }

    KubeObject secret() {
        return KubeObject.named("v1", "Secret", name());
    }

    private KubeObject configMap() {
        return KubeObject.named("v1", "ConfigMap", name());
    }

    /** Whether the policy admits a running program that has no policies of its own yet. */
    boolean isNeeded(KubeObject policy, Kubectl kubectl) {
        var callers =
                policy.json().at("spec", "ingress").elements().stream()
                        .flatMap(it -> it.at("from").elements().stream())
                        .flatMap(it -> it.at("podSelector", "matchExpressions").elements().stream())
                        .flatMap(it -> it.at("values").elements().stream())
                        .map(Json::text)
                        .filter(it -> !it.equals(service))
                        .toList();
        return kubectl.workloads().stream()
                .filter(it -> SystemMember.of(List.of(it)).isEmpty())
                .map(it -> it.json().at("spec", "template", "metadata", "labels", "app").text())
                .anyMatch(callers::contains);
    }

    /**
     * A revision of that release with references in place of its keys. It did not record its own
     * calls, so it gets the present policies. Other revisions stay as they are.
     *
     * @param present the objects of a later deployment
     */
    List<KubeObject> converted(List<KubeObject> revision, List<KubeObject> present) {
        var member = SystemMember.of(present);
        if (member.isEmpty() || !configMap().isIn(revision)) {
            return revision;
        }
        var objects = new ArrayList<>(revision);
        objects.removeIf(it -> it.isIn(List.of(configMap(), secret(), policy())));
        objects.replaceAll(it -> it.isWorkload() ? withoutSources(it) : it);
        present.stream()
                .filter(it -> it.is("NetworkPolicy") && it.name().matches(".*\\.(inbound|to\\..*)"))
                .map(it ->
                        WiredPods.derived("networking.k8s.io/v1", it.kind(), it.name(), service)
                                .with(it.json().at("spec"), "spec"))
                .forEach(objects::add);
        return new WiredPods(member.get(), service, variables(revision)).in(objects);
    }

    private Map<String, String> variables(List<KubeObject> revision) {
        var variables = new TreeMap<String, String>();
        for (var source : List.of(configMap(), secret())) {
            source.findIn(revision)
                    .ifPresent(it ->
                            it.json()
                                    .at("data")
                                    .members()
                                    .forEach((name, value) -> variables.put(name, value.text())));
        }
        return variables;
    }

    private KubeObject withoutSources(KubeObject workload) {
        var container = workload.container(service);
        var sources =
                container.at("envFrom").elements().stream()
                        .filter(it -> !it.at("configMapRef", "name").text().equals(name()))
                        .filter(it -> !it.at("secretRef", "name").text().equals(name()))
                        .toList();
        return workload.withContainer(service, container.copy().put("envFrom", sources));
    }
}
