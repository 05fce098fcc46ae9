package io.doudou.cli.kube;

import java.util.ArrayList;
import java.util.List;

/** Says what a deployment does to live settings, which change the pods without any rollout. */
record LiveSwitches(Plan plan) {

    /** The settings that were switched in the cluster, and that the deployment would overwrite. */
    List<String> overwritten() {
        return names((live, wanted, key) -> isEdited(live, key) && has(wanted, key));
    }

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        warn(
                "these live settings were set by hand, and stay although the files lack them: ",
                names((live, wanted, key) -> isEdited(live, key) && !has(wanted, key)),
                warnings);
        warn(
                "these live settings were set by hand, and get the values of the files: ",
                overwritten(),
                warnings);
        warn(
                "these live settings are no longer in the files, and get their defaults: ",
                names((live, wanted, key) -> !isEdited(live, key) && !has(wanted, key)),
                warnings);
        return warnings;
    }

    private interface Test {
        boolean holds(KubeObject live, KubeObject wanted, String key);
    }

    /** Among the settings that have another value in the cluster than in the files. */
    private List<String> names(Test test) {
        var names = new ArrayList<String>();
        for (var wanted : plan.toApply().stream().filter(SettingsStamp::isLive).toList()) {
            var live = wanted.findIn(plan.existing()).orElse(wanted);
            live.json().at("data").members().keySet().stream()
                    .filter(key ->
                            !live.json().at("data", key).equals(wanted.json().at("data", key)))
                    .filter(key -> test.holds(live, wanted, key))
                    .forEach(names::add);
        }
        return names;
    }

    private static boolean isEdited(KubeObject live, String key) {
        return FieldManagers.editedKeys(live).contains(key);
    }

    private static boolean has(KubeObject map, String key) {
        return map.json().at("data").has(key);
    }

    private static void warn(String text, List<String> names, List<String> warnings) {
        if (!names.isEmpty()) {
            warnings.add(text + String.join(", ", names));
        }
    }
}
