package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;
import io.doudou.system.SystemKeys;

import java.util.HashMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The keys of a system in its Secret, which only {@code svc deploy} reads. No value is ever
 * replaced.
 *
 * @param existing the Secret in the cluster; without members if there is none
 */
record StoredKeys(String name, Json existing, SystemKeys keys) {

    static StoredKeys read(String name, Kubectl kubectl) {
        var existing = kubectl.json("get", "secret", name, "--ignore-not-found");
        var values = new HashMap<String, String>();
        existing.at("data")
                .members()
                .keySet()
                .forEach(key -> values.put(key, new KubeObject(existing).secretValue(key)));
        return new StoredKeys(name, existing, new SystemKeys(values));
    }

    /** Writes the keys that were created since; empty if there are none. */
    Optional<PodSecrets.Change> change() {
        var created = new TreeMap<>(keys.all());
        created.keySet().removeAll(existing.at("data").members().keySet());
        return created.isEmpty()
                ? Optional.empty()
                : Optional.of(new PodSecrets.Change(name, existing, created));
    }
}
