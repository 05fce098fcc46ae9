package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.http.Surface;
import io.doudou.option.Setting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the settings of nodes. A node sends a secret only as a mask, and nothing derived from
 * it, so two different secrets look the same.
 */
final class SettingsView {

    private static final String DEFAULT_ORIGIN = "the default";

    /** One value of a setting. */
    private record Value(String value, String origin) {}

    private final Json first;
    private final Map<Value, List<String>> nodes = new LinkedHashMap<>();

    /** For a live setting: since when each node has had its value. */
    private final Map<String, String> since = new HashMap<>();

    private SettingsView(Json first) {
        this.first = first;
    }

    /** The settings of this node. */
    static Json ofNode(Surface.Mounted application) {
        return Json.object().put("settings", ShownSettings.json(application));
    }

    /** The settings of all nodes, the chosen ones first. */
    static Json of(Gathered all) {
        var byKey = new TreeMap<String, SettingsView>();
        var nodes = new ArrayList<Json>();
        for (var answer : all.answers()) {
            var node = answer.node();
            nodes.add(
                    Json.object().put("node", node).put("services", Json.texts(answer.services())));
            for (var setting : Untrusted.list(answer.content(), "settings")) {
                byKey.computeIfAbsent(
                                Untrusted.name(setting, "key"), _ -> new SettingsView(setting))
                        .add(node, setting);
            }
        }
        var settings =
                byKey.values().stream()
                        .sorted(Comparator.comparing(each -> !each.isChosen()))
                        .limit(Untrusted.ELEMENTS_MAX)
                        .map(SettingsView::json);
        return Json.object().put("nodes", nodes).put("settings", settings.toList());
    }

    private void add(String node, Json setting) {
        var value = new Value(Untrusted.text(setting, "value"), Untrusted.name(setting, "origin"));
        nodes.computeIfAbsent(value, _ -> new ArrayList<>()).add(node);
        if (setting.has("since")) {
            since.put(node, Untrusted.name(setting, "since"));
        }
    }

    private boolean isChosen() {
        return nodes.keySet().stream().anyMatch(each -> !each.origin().equals(DEFAULT_ORIGIN));
    }

    private Json json() {
        var texts = nodes.keySet().stream().map(Value::value).distinct().toList();
        var values = new ArrayList<Json>();
        for (var each : nodes.entrySet()) {
            values.add(
                    Json.object()
                            .put("value", each.getKey().value())
                            .put("origin", each.getKey().origin())
                            .put("nodes", Json.texts(each.getValue()))
                            .putIfNotEmpty(
                                    "since",
                                    since.isEmpty()
                                            ? List.of()
                                            : each.getValue().stream()
                                                    .map(it -> Json.of(since.getOrDefault(it, "")))
                                                    .toList()));
        }
        return Untrusted.copy(first, "key", "rule", "fallback")
                .put("chosen", isChosen())
                .put("live", !since.isEmpty())
                .put("differs", texts.size() > 1)
                .put("secret", texts.contains(Setting.MASK))
                .put("values", values);
    }
}
