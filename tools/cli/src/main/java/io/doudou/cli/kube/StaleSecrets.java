package io.doudou.cli.kube;

import io.doudou.cli.kube.PodSecrets.Change;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.hosted.ProgramVariables;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Finds the values of a service's Secret that rendered files do not mean. A deployment deletes
 * none, because the cluster may have the only copy.
 *
 * @param own the Secret, with the values that this deployment writes
 */
record StaleSecrets(Change own, Kubectl kubectl, Terminal terminal) {

    /**
     * Names the keys that the pods get only because they import the whole Secret.
     *
     * @param plain the value that the files give a setting; empty if they give none
     * @throws Failure if such a key would hide that value
     */
    void checkImported(ManifestSettings manifest, UnaryOperator<String> plain) {
        var keys = own.existing().at("data").members().keySet().stream().sorted().toList();
        var hiding = keys.stream().filter(key -> hides(key, plain.apply(key))).toList();
        if (!hiding.isEmpty()) {
            throw new Failure(
                    "the pods would keep the old value of %s from the Secret %s, in place of that in the files; delete it there:"
                            .formatted(String.join(", ", hiding), own.name()),
                    List.of("  " + deletion(hiding)));
        }
        var unnamed = keys.stream().filter(key -> !manifest.mentions(key)).toList();
        if (!unnamed.isEmpty()) {
            terminal.warning(
                    "the pods still get %s from the Secret %s, although the profile does not have it; to withdraw it after this deployment, run this and restart them: %s"
                            .formatted(String.join(", ", unnamed), own.name(), deletion(unnamed)));
        }
    }

    /** Names the settings of an earlier revision that the Secret has come to replace since. */
    void warnOfHidden(KubeObject restored) {
        var data = restored.json().at("data");
        var hiding =
                data.members().keySet().stream()
                        .filter(key -> own.had(key) && hides(key, data.at(key).text()))
                        .sorted()
                        .toList();
        if (!hiding.isEmpty()) {
            terminal.warning(
                    "the pods keep the later value of %s from the Secret %s; for the earlier one, run this and restart them: %s"
                            .formatted(String.join(", ", hiding), own.name(), deletion(hiding)));
        }
    }

    private boolean hides(String key, String plain) {
        return !plain.isEmpty() && !plain.equals(own.values().getOrDefault(key, own.present(key)));
    }

    private String deletion(List<String> keys) {
        var nulls = keys.stream().map(key -> "\"" + key + "\":null").toList();
        var target = kubectl.target();
        return "kubectl --context %s -n %s patch secret %s -p '{\"data\":{%s}}'"
                .formatted(
                        target.context(), target.namespace(), own.name(), String.join(",", nulls));
    }

    /**
     * Stops a move into one process, or out of it, that would give a service another secret than it
     * runs with, such as the address of its earlier database.
     *
     * @param replaced the keys whose values the user has asked for
     * @param joined the services that run in this process, if it has several
     */
    void checkOtherForm(Set<String> replaced, List<String> joined) {
        var keys = own.values().keySet().stream().filter(key -> !replaced.contains(key)).toList();
        if (keys.isEmpty()) {
            return;
        }
        var sentences = new ArrayList<String>();
        var ours = "--selector=" + PodSecrets.MANAGED_BY + "=doudou";
        for (var other : KubeObject.in(kubectl.json("get", "secret", ours))) {
            keys.stream()
                    .filter(key -> differsIn(other, key, joined.contains(other.name())))
                    .forEach(key -> sentences.add("  " + key + ", in the Secret " + other.name()));
        }
        if (!sentences.isEmpty()) {
            throw new Failure(
                    "the cluster has other values than the profile; copy them into it, or send"
                            + " yours with --replace-secret:",
                    sentences);
        }
    }

    /** In one process, a secret that all services share has no prefix. */
    private boolean differsIn(KubeObject other, String key, boolean isJoined) {
        var prefix = ProgramVariables.prefix(other.name());
        var counterpart =
                isJoined
                        ? key.substring(key.startsWith(prefix) ? prefix.length() : 0)
                        : ProgramVariables.prefix(own.name()) + key;
        var value = other.secretValue(counterpart);
        return !value.isEmpty() && !value.equals(own.values().get(key));
    }
}
