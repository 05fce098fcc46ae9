package io.doudou.cli.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares the image and the settings of the files with those that run. The files may be older than
 * the cluster: in a clone that lacks a commit, and after an undo.
 */
record ReleaseChange(Plan plan) {

    /** A sentence if the files bring back an image that was replaced. */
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
            var names = new TreeSet<>(wanted.json().at("data").members().keySet());
            if (!SettingsStamp.isLive(live)) {
                names.addAll(live.json().at("data").members().keySet());
            }
            names.removeIf(it -> live.json().at("data", it).equals(wanted.json().at("data", it)));
            if (live.is("ConfigMap") && !names.isEmpty()) {
                lines.add(
                        "  %s gets other values of: %s".formatted(live, String.join(", ", names)));
            }
        }
        return lines;
    }
}
