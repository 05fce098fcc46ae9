package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** An object of Kubernetes, from a file or from the cluster. Changes return a copy. */
record KubeObject(Json json) {

    /** Kinds that hold no data, so that a file can bring them back whole after a deletion. */
    private static final Set<String> DISPOSABLE =
            Set.of(
                    "ConfigMap",
                    "CronJob",
                    "DaemonSet",
                    "Deployment",
                    "HorizontalPodAutoscaler",
                    "Ingress",
                    "NetworkPolicy",
                    "PodDisruptionBudget",
                    "Role",
                    "RoleBinding",
                    "Service",
                    "ServiceAccount",
                    "StatefulSet");

    /** Custom resources may have the kinds above, too, such as the Role of a cloud provider. */
    private static final String BUILT_IN_VERSION =
            "([a-z]+/|(networking|rbac\\.authorization)\\.k8s\\.io/)?v\\w+";

    /** An object without content, to look up or delete the one of that name. */
    static KubeObject named(String apiVersion, String kind, String name) {
        var type = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        return new KubeObject(type.put("metadata", Json.object().put("name", name)));
    }

    /** The objects of an array or of kubectl's output, which is a list or a single object. */
    static List<KubeObject> in(Json printed) {
        if (printed.members().isEmpty()) {
            return printed.elements().stream().map(KubeObject::new).toList();
        }
        return printed.has("items") ? in(printed.at("items")) : List.of(new KubeObject(printed));
    }

    /** The objects as kubectl reads them. */
    static Json list(List<KubeObject> objects) {
        var items = objects.stream().map(KubeObject::json).toList();
        return Json.object().put("apiVersion", "v1").put("kind", "List").put("items", items);
    }

    String kind() {
        return json.at("kind").text();
    }

    String name() {
        return json.at("metadata", "name").text();
    }

    /** As kubectl takes it: {@code statefulset/usersvc}. */
    String reference() {
        return kind().toLowerCase(Locale.ROOT) + "/" + name();
    }

    KubeObject withoutContent() {
        return named(json.at("apiVersion").text(), kind(), name());
    }

    boolean is(String kind) {
        return kind().equals(kind);
    }

    boolean isWorkload() {
        return is("Deployment") || is("StatefulSet");
    }

    boolean isDisposable() {
        var version = json.at("apiVersion").text();
        return DISPOSABLE.contains(kind())
                ? version.matches(BUILT_IN_VERSION)
                : is(Scraping.KIND) && version.equals(Scraping.VERSION);
    }

    boolean isBeingDeleted() {
        return json.at("metadata").has("deletionTimestamp");
    }

    /** The pod of a workload. */
    Json podSpec() {
        return json.at("spec", "template", "spec");
    }

    /** The container of this name in a workload, or else its first one. */
    Json container(String name) {
        var all = podSpec().at("containers").elements();
        return all.stream()
                .filter(it -> it.at("name").text().equals(name))
                .findFirst()
                .or(() -> all.stream().findFirst())
                .orElse(Json.object());
    }

    /** The image of the container that is named after a workload, or else of its first one. */
    String image() {
        return container(name()).at("image").text();
    }

    KubeObject withContainer(String name, Json changed) {
        var own = container(name);
        var containers =
                podSpec().at("containers").elements().stream()
                        .map(it -> it.equals(own) ? changed : it)
                        .toList();
        return with(new Json.Elements(containers), "spec", "template", "spec", "containers");
    }

    /** The value that a container has in its list of variables; empty if it has none there. */
    String variable(String container, String name) {
        return container(container).at("env").elements().stream()
                .filter(it -> it.at("name").text().equals(name))
                .map(it -> it.at("value").text())
                .findFirst()
                .orElse("");
    }

    /** Whether the pods of a workload read the Secret of this name. */
    boolean reads(String secret) {
        return named("v1", "Secret", secret).isIn(SettingsStamp.sources(List.of(this)));
    }

    /** The value of a key of a Secret; empty if it has none. */
    String secretValue(String key) {
        return new String(Base64.getDecoder().decode(json.at("data", key).text()), UTF_8);
    }

    /** The object with the same kind and name. */
    Optional<KubeObject> findIn(List<KubeObject> objects) {
        return objects.stream()
                .filter(it -> it.reference().equals(reference()) && it.group().equals(group()))
                .findFirst();
    }

    boolean isIn(List<KubeObject> objects) {
        return findIn(objects).isPresent();
    }

    private String group() {
        return json.at("apiVersion").text().replaceFirst("[^/]*$", "");
    }

    KubeObject with(Json value, String... path) {
        return new KubeObject(changed(json, List.of(path), value));
    }

    KubeObject without(String... path) {
        return json.at(path).isNull() ? this : with(Json.Literal.NULL, path);
    }

    /** A copy of a tree with another value at a path; the value null removes the member. */
    static Json changed(Json tree, List<String> path, Json value) {
        if (path.isEmpty()) {
            return value;
        }
        var name = path.getFirst();
        var member = changed(tree.at(name), path.subList(1, path.size()), value);
        return member.isNull() ? tree.copy().remove(name) : tree.copy().put(name, member);
    }

    /** Names the object, and none of its content. */
    @Override
    public String toString() {
        return kind() + " " + name();
    }
}
