package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Edits the {@code managedFields} of an object before it is applied. Server-side apply removes a
 * field that the file lacks only if the applier is its only manager. So settings that were added by
 * hand are claimed, in order to go; and {@code replicas} is given up, in order to stay.
 */
final class FieldManagers {

    private static final String FIELDS = "fieldsV1";
    private static final List<String> REPLICAS = List.of(FIELDS, "f:spec", "f:replicas");
    private static final List<String> CONTAINER_SETTINGS =
            List.of("env", "envFrom", "args", "command");

    private FieldManagers() {}

    static boolean wasApplied(KubeObject live) {
        return entries(live).stream().anyMatch(FieldManagers::isApplier);
    }

    static List<String> names(KubeObject live) {
        return entries(live).stream().map(it -> it.at("manager").text()).distinct().toList();
    }

    /** Whether a container has its image from another program than the one that created the pod. */
    static boolean hasEditedImage(KubeObject pod, Json container) {
        return entries(pod).stream()
                .map(it -> it.at(FIELDS))
                .filter(it -> !it.at("f:metadata").has("f:generateName"))
                .anyMatch(it -> it.at("f:spec", "f:containers", key(container)).has("f:image"));
    }

    /**
     * Makes the next apply of a workload or ConfigMap leave just the settings that it names, unless
     * edits are kept.
     */
    static void prepare(KubeObject live, KubeObject wanted, boolean keepsEdits, Kubectl kubectl) {
        var others = new ArrayList<>(entries(live));
        var before =
                others.stream()
                        .filter(FieldManagers::isApplier)
                        .findFirst()
                        .orElseGet(() -> newApplier(live));
        others.remove(before);
        var applier = wanted.json().at("spec").has("replicas") ? before : without(before, REPLICAS);
        var isClaimed = false;
        for (var path : keepsEdits ? List.<List<String>>of() : settings(wanted)) {
            for (var other : others) {
                if (!at(other, path).isNull()) {
                    applier =
                            KubeObject.changed(
                                    applier, path, union(at(applier, path), at(other, path)));
                    isClaimed = true;
                }
            }
            others.replaceAll(other -> without(other, path));
        }
        if (isClaimed || !applier.equals(before)) {
            others.add(applier);
            kubectl.patch(
                    live,
                    Json.object().put("metadata", Json.object().put("managedFields", others)));
        }
    }

    /** The names of the settings that others have added, and that the next apply removes. */
    static List<String> strayNames(KubeObject live, KubeObject wanted) {
        var text = wanted.json().compact();
        return entries(live).stream()
                .filter(entry -> !isApplier(entry))
                .flatMap(entry -> settings(wanted).stream().flatMap(path -> namesAt(entry, path)))
                .map(name -> name.replaceAll("^f:|^k:\\{\"name\":\"|\"}$", ""))
                .filter(name -> !name.equals(".") && !text.contains('"' + name + '"'))
                .distinct()
                .toList();
    }

    private static Stream<String> namesAt(Json entry, List<String> path) {
        var fields = at(entry, path);
        return fields.equals(Json.object())
                ? Stream.of(path.getLast())
                : fields.members().keySet().stream();
    }

    /** The keys of a ConfigMap whose values others have written last, and the applier has not. */
    static List<String> editedKeys(KubeObject live) {
        return live.json().at("data").members().keySet().stream()
                .filter(key ->
                        entries(live).stream()
                                .filter(FieldManagers::isApplier)
                                .noneMatch(it -> it.at(FIELDS, "f:data").has("f:" + key)))
                .toList();
    }

    /**
     * A ConfigMap without data in the file is there for another program to fill. A live setting
     * that the file lacks stays, because it may have been switched in an emergency.
     */
    private static List<List<String>> settings(KubeObject wanted) {
        if (SettingsStamp.isLive(wanted)) {
            return wanted.json().at("data").members().keySet().stream()
                    .map(key -> List.of(FIELDS, "f:data", "f:" + key))
                    .toList();
        }
        if (wanted.is("ConfigMap") && !wanted.json().at("data").members().isEmpty()) {
            return List.of(List.of(FIELDS, "f:data"));
        }
        var paths = new ArrayList<List<String>>();
        for (var container : wanted.podSpec().at("containers").elements()) {
            var key = key(container);
            for (var field : CONTAINER_SETTINGS) {
                paths.add(
                        List.of(
                                FIELDS,
                                "f:spec",
                                "f:template",
                                "f:spec",
                                "f:containers",
                                key,
                                "f:" + field));
            }
        }
        return Collections.unmodifiableList(paths);
    }

    private static String key(Json container) {
        return "k:" + Json.object().put("name", container.at("name")).compact();
    }

    private static List<Json> entries(KubeObject live) {
        return live.json().at("metadata", "managedFields").elements();
    }

    private static boolean isApplier(Json entry) {
        return entry.at("manager").text().equals("kubectl")
                && entry.at("operation").text().equals("Apply");
    }

    private static Json newApplier(KubeObject live) {
        return Json.object()
                .put("manager", "kubectl")
                .put("operation", "Apply")
                .put("apiVersion", live.json().at("apiVersion"))
                .put("fieldsType", "FieldsV1");
    }

    private static Json at(Json entry, List<String> path) {
        return entry.at(path.toArray(String[]::new));
    }

    /** Also removes parents that become empty, because an empty one stands for the field itself. */
    private static Json without(Json entry, List<String> path) {
        if (at(entry, path).isNull()) {
            return entry;
        }
        var parent = path.subList(0, path.size() - 1);
        return parent.size() > 1 && at(entry, parent).members().size() == 1
                ? without(entry, parent)
                : KubeObject.changed(entry, path, Json.Literal.NULL);
    }

    private static Json union(Json one, Json other) {
        var both = one.copy();
        other.members().forEach((name, fields) -> both.put(name, union(one.at(name), fields)));
        return both;
    }
}
