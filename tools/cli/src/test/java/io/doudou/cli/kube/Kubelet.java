package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Plays the kubelet of a {@link ControlPlane}: starts no container, but notes the image and the
 * variables that each would get at its start. A pod crashes if one of them contains "broken".
 */
public final class Kubelet implements AutoCloseable {

    /** The entry for the image among the variables of a pod. */
    public static final String IMAGE = "image";

    private static final String READY =
            """
            {"metadata": {"uid": "%s"}, "status": {"phase": "Running", "conditions":
              [{"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}]}}
            """;

    private static final String CRASHING =
            """
            {"metadata": {"uid": "%s"}, "status": {"phase": "Running", "containerStatuses":
              [{"name": "%s", "restartCount": 2, "state": {"waiting": {"reason": "CrashLoopBackOff"}},
                "lastState": {"terminated": {"exitCode": 1}}}]}}
            """;

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    private final ClusterApi api;
    private final Map<String, Map<String, String>> started = new ConcurrentHashMap<>();

    public Kubelet(ControlPlane cluster) throws IOException, GeneralSecurityException {
        this.api = new ClusterApi(cluster);
    }

    /** Starts the new pods of a namespace, and returns whether there were any. */
    public boolean startPods(String namespace) {
        var fresh = pods(namespace).stream().filter(it -> !started.containsKey(uid(it))).toList();
        for (var pod : fresh) {
            var container = pod.json().at("spec", "containers").elements().getFirst();
            var variables = variables(namespace, container);
            started.put(uid(pod), variables);
            var status =
                    variables.toString().contains("broken")
                            ? CRASHING.formatted(uid(pod), container.at("name").text())
                            : READY.formatted(uid(pod));
            api.call("PATCH", path(namespace, "pods/" + pod.name() + "/status"), status);
        }
        return !fresh.isEmpty();
    }

    /**
     * Lets all containers start again in their pods, with the settings that the cluster has now.
     */
    public void restartContainers(String namespace) {
        for (var pod : pods(namespace)) {
            var container = pod.json().at("spec", "containers").elements().getFirst();
            started.computeIfPresent(uid(pod), (_, _) -> variables(namespace, container));
        }
    }

    /** The variables that each pod has started with, by its unique id. */
    public Map<String, Map<String, String>> running(String namespace) {
        return pods(namespace).stream()
                .map(Kubelet::uid)
                .collect(Collectors.toMap(it -> it, it -> started.getOrDefault(it, Map.of())));
    }

    /** Whether the policies let the pods of one service reach the main port of another. */
    public boolean admits(String namespace, String caller, String callee) {
        var path = "/apis/networking.k8s.io/v1/namespaces/" + namespace + "/networkpolicies";
        var policies =
                api.call("GET", path, "").at("items").elements().stream()
                        .filter(it -> selects(it.at("spec", "podSelector"), callee))
                        .toList();
        return policies.isEmpty()
                || policies.stream()
                        .flatMap(it -> it.at("spec", "ingress").elements().stream())
                        .filter(it -> it.at("ports").compact().contains("\"http\""))
                        .flatMap(it -> it.at("from").elements().stream())
                        .anyMatch(it -> selects(it.at("podSelector"), caller));
    }

    private static boolean selects(Json selector, String app) {
        return selector.at("matchLabels", "app").text().equals(app)
                || selector.at("matchExpressions").elements().stream()
                        .anyMatch(it -> it.at("values").elements().contains(Json.of(app)));
    }

    /** Asks to evict a pod, as a drain does, and returns whether the cluster allows it. */
    public boolean evict(String namespace, String pod) {
        var eviction = KubeObject.named("policy/v1", "Eviction", pod).json().compact();
        return api.call("POST", path(namespace, "pods/" + pod + "/eviction"), eviction)
                .at("status")
                .text()
                .equals("Success");
    }

    private Map<String, String> variables(String namespace, Json container) {
        var variables = new TreeMap<>(Map.of(IMAGE, container.at("image").text()));
        for (var source : container.at("envFrom").elements()) {
            variables.putAll(data(namespace, "configmaps/", source.at("configMapRef")));
            variables.putAll(data(namespace, "secrets/", source.at("secretRef")));
        }
        for (var variable : container.at("env").elements()) {
            var key = variable.at("valueFrom", "secretKeyRef");
            var otherwise =
                    key.isNull()
                            ? expanded(variable.at("value").text(), variables)
                            : "broken: no such key";
            variables.put(
                    variable.at("name").text(),
                    data(namespace, "secrets/", key).getOrDefault(key.at("key").text(), otherwise));
        }
        return variables;
    }

    /** As in Kubernetes, a reference to a variable that does not exist yet stays as it is. */
    private static String expanded(String value, Map<String, String> earlier) {
        return REFERENCE
                .matcher(value)
                .replaceAll(it ->
                        Matcher.quoteReplacement(earlier.getOrDefault(it.group(1), it.group())));
    }

    private Map<String, String> data(String namespace, String kind, Json reference) {
        var values = new HashMap<String, String>();
        if (!reference.isNull()) {
            var source =
                    new KubeObject(
                            api.call(
                                    "GET",
                                    path(namespace, kind + reference.at("name").text()),
                                    ""));
            if (source.is("Status") && !reference.at("optional").isTrue()) {
                values.put(reference.at("name").text(), "broken: no such object");
            }
            source.json()
                    .at("data")
                    .members()
                    .forEach((key, value) ->
                            values.put(
                                    key,
                                    source.is("Secret") ? source.secretValue(key) : value.text()));
        }
        return values;
    }

    private List<KubeObject> pods(String namespace) {
        return KubeObject.in(api.call("GET", path(namespace, "pods"), "").at("items"));
    }

    private static String uid(KubeObject pod) {
        return pod.json().at("metadata", "uid").text();
    }

    private static String path(String namespace, String rest) {
        return "/api/v1/namespaces/" + namespace + "/" + rest;
    }

    @Override
    public void close() {
        api.close();
    }
}
