package io.doudou.cli.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the image and the settings of the files with those that run. The files may be older than
 * the cluster: in a clone that lacks a commit, and after an undo.
 */
record ReleaseChange(Plan plan) {

    /** A sentence if the files bring back an image, or its settings, that were replaced. */
    Optional<String> stepBack() {
        for (var live : plan.own().stream().filter(KubeObject::isWorkload).toList()) {
            // By name, because one process is a Deployment, and its gateway may be a StatefulSet.
            var image =
                    plan.wanted().stream()
                            .filter(it -> it.isWorkload() && it.name().equals(live.name()))
                            .findFirst()
                            .orElse(live)
                            .image();
            if (!image.equals(live.image()) && plan.history().hasReplaced(image)) {
                return Optional.of(
                        "%s runs %s, and the files have %s, which a deployment or --undo has replaced"
                                .formatted(live.name(), live.image(), image));
            }
            var map = KubeObject.named("v1", "ConfigMap", live.name());
            var settings = map.findIn(plan.wanted()).orElse(map);
            var names = changed(map.findIn(plan.existing()).orElse(settings), settings);
            if (!names.isEmpty() && plan.history().hasReplaced(image, settings)) {
                return Optional.of(
                        "the files of %s have earlier values of %s, which a deployment has replaced"
                                .formatted(live.name(), String.join(", ", names)));
            }
        }
        return Optional.empty();
    }

    /** One line for the image, and one for each ConfigMap, if they change. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        for (var live : plan.existing()) {
            var wanted = live.findIn(plan.wanted()).orElse(live);
            if (live.isWorkload() && !live.image().equals(wanted.image())) {
                lines.add("  %s replaces %s".formatted(wanted.image(), live.image()));
            }
            var names = changed(live, wanted);
            if (live.is("ConfigMap") && !names.isEmpty()) {
                lines.add(
                        "  %s gets other values of: %s".formatted(live, String.join(", ", names)));
            }
        }
        return lines;
    }

    private static Set<String> changed(KubeObject live, KubeObject wanted) {
        var names = new TreeSet<>(wanted.json().at("data").members().keySet());
        if (!SettingsStamp.isLive(live)) {
            names.addAll(live.json().at("data").members().keySet());
        }
        names.removeIf(it -> live.json().at("data", it).equals(wanted.json().at("data", it)));
        return names;
    }
}
