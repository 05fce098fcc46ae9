package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An annotation of the pod template with the versions of the ConfigMaps and Secrets that the pods
 * read. Kubernetes thus replaces every pod that may have started with other settings.
 *
 * <p>A hash of the values would miss a pod that has started between a change and its reversal, and
 * would let readers of the pod guess at passwords.
 */
final class SettingsStamp {

    static final String[] PATH = {
        "spec", "template", "metadata", "annotations", "doudou.io/settings"
    };

    /** Marks a ConfigMap whose changes the pods follow while they run. */
    static final String LIVE_LABEL = "doudou.io/live";

    private SettingsStamp() {}

    /** The ConfigMaps and Secrets that the pods of these objects get as variables or files. */
    static List<KubeObject> sources(List<KubeObject> objects) {
        return objects.stream()
                .filter(KubeObject::isWorkload)
                .flatMap(it -> sourcesOf(it.podSpec()))
                .filter(it -> !it.name().isEmpty())
                .distinct()
                .sorted(Comparator.comparing(KubeObject::reference))
                .toList();
    }

    static Stream<KubeObject> sourcesOf(Json podSpec) {
        return sourcesIn("", podSpec);
    }

    private static Stream<KubeObject> sourcesIn(String field, Json value) {
        var name = value.at(value.has("secretName") ? "secretName" : "name").text();
        return switch (field) {
            case "configMap", "configMapRef", "configMapKeyRef" ->
                    Stream.of(KubeObject.named("v1", "ConfigMap", name));
            case "secret", "secretRef", "secretKeyRef" ->
                    Stream.of(KubeObject.named("v1", "Secret", name));
            default ->
                    Stream.concat(
                            value.elements().stream().flatMap(it -> sourcesIn("", it)),
                            value.members().entrySet().stream()
                                    .flatMap(it -> sourcesIn(it.getKey(), it.getValue())));
        };
    }

    /** Gives each workload the stamp of the settings that the cluster has now. */
    static List<KubeObject> stamped(List<KubeObject> objects, Kubectl kubectl) {
        var live = kubectl.get(sources(objects));
        return objects.stream()
                .map(it -> it.isWorkload() ? it.with(stamp(it, live), PATH) : it)
                .toList();
    }

    private static Json stamp(KubeObject workload, List<KubeObject> live) {
        return Json.of(
                sources(List.of(workload)).stream()
                        .flatMap(source -> source.findIn(live).stream())
                        .filter(source -> !isLive(source))
                        .map(SettingsStamp::version)
                        .collect(Collectors.joining(",")));
    }

    static String of(KubeObject workload) {
        return workload.json().at(PATH).text();
    }

    /** Whether a workload was deployed with the present version of a ConfigMap or Secret. */
    static boolean isCurrent(KubeObject workload, KubeObject source) {
        return isLive(source) || List.of(of(workload).split(",")).contains(version(source));
    }

    static boolean isLive(KubeObject source) {
        return source.is("ConfigMap")
                && source.json().at("metadata", "labels", LIVE_LABEL).text().equals("true");
    }

    private static String version(KubeObject source) {
        return source.reference() + "@" + source.json().at("metadata", "resourceVersion").text();
    }
}
