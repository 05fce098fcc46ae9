package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemKeys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys of a system in the cluster. One Secret keeps all, and no pod reads it. Each key is also
 * in a Secret of its own, for the pods that use it. Only a {@link KeyRotation} replaces a value.
 */
final class StoredKeys {

    private final SystemMember member;
    private final List<KubeObject> workloads;
    private final Kubectl kubectl;
    private final KubeObject stored;
    private final SystemKeys keys;

    private StoredKeys(SystemMember member, List<KubeObject> workloads, Kubectl kubectl) {
        this.member = member;
        this.workloads = workloads;
        this.kubectl = kubectl;
        this.stored = read(member.allKeys(), kubectl);
        this.keys = new SystemKeys(values(stored));
    }

    /** Those that the pods of these objects name; empty outside a system. */
    static Optional<StoredKeys> of(List<KubeObject> objects, Kubectl kubectl) {
        var workloads = objects.stream().filter(KubeObject::isWorkload).toList();
        return SystemMember.of(workloads).map(it -> new StoredKeys(it, workloads, kubectl));
    }

    /** A Secret; without members if there is none. */
    static KubeObject read(String name, Kubectl kubectl) {
        return new KubeObject(kubectl.json("get", "secret", name, "--ignore-not-found"));
    }

    static Map<String, String> values(KubeObject secret) {
        var values = new TreeMap<String, String>();
        secret.json()
                .at("data")
                .members()
                .keySet()
                .forEach(it -> values.put(it, secret.secretValue(it)));
        return values;
    }

    /** One for all services, so that one job of Prometheus can scrape the system. */
    String managementPassword() {
        return keys.secret("management");
    }

    /** Whether the pods get their identity from the system. */
    boolean givesIdentity() {
        return isRead(member.privateKey());
    }

    /** Whether the pods get this key of gateway or console from the system. */
    boolean shares(String setting) {
        return WiredPods.SHARED.entrySet().stream()
                .anyMatch(
                        it -> it.getValue().equals(setting) && isRead(member.shared(it.getKey())));
    }

    /**
     * One sentence for each shared key that was edited or deleted in only one of its two Secrets.
     *
     * @param running the objects of the service that the cluster has
     */
    List<String> warnings(List<KubeObject> running) {
        var warnings = new ArrayList<String>();
        WiredPods.SHARED.forEach((purpose, setting) -> {
            var name = member.shared(purpose);
            if (running.stream().anyMatch(it -> it.reads(name))
                    && !read(name, kubectl)
                            .secretValue(setting)
                            .equals(stored.secretValue(purpose))) {
                warnings.add(
                        "the key of the %s differs between the Secrets %s and %s, so an old one may stay valid; replace it at the root of the system: doudou svc secrets --rotate"
                                .formatted(purpose, name, member.allKeys()));
            }
        });
        return warnings;
    }

    /** Creates the Secrets that the cluster lacks. The one with all keys comes first. */
    List<PodSecrets.Change> changes() {
        var changes = new ArrayList<PodSecrets.Change>();
        var wanted = wanted();
        var existing = kubectl.get(wanted.keySet().stream().map(StoredKeys::secret).toList());
        wanted.forEach((name, values) -> {
            if (!secret(name).isIn(existing)) {
                changes.add(new PodSecrets.Change(name, Json.object(), values.get()));
            }
        });
        programs().forEach(it -> requireOnePair(it, existing));
        var created = new TreeMap<>(keys.all());
        created.keySet().removeAll(values(stored).keySet());
        if (!created.isEmpty()) {
            changes.addFirst(new PodSecrets.Change(member.allKeys(), stored.json(), created));
        }
        return changes;
    }

    private Map<String, Supplier<Map<String, String>>> wanted() {
        var wanted = new TreeMap<String, Supplier<Map<String, String>>>();
        WiredPods.SHARED.forEach((purpose, setting) -> {
            if (isRead(member.shared(purpose))) {
                wanted.put(member.shared(purpose), () -> Map.of(setting, keys.secret(purpose)));
            }
        });
        for (var each : programs()) {
            var name = each.program();
            wanted.put(
                    each.privateKey(),
                    () -> Map.of(SystemOptions.IDENTITY.key(), name + ":" + keys.privateKey(name)));
            wanted.put(each.publicKeys(), () -> Map.of(name, name + ":" + keys.publicKey(name)));
        }
        return wanted;
    }

    /** The names of the programs whose calls the pods accept by a key of the system. */
    Set<String> admitted() {
        return programs().stream()
                .filter(it -> isRead(it.publicKeys()))
                .map(SystemMember::program)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The programs of whose keys the pods read the private or the public one. */
    private List<SystemMember> programs() {
        var admitted =
                workloads.stream()
                        .flatMap(it -> it.podSpec().at("containers").elements().stream())
                        .flatMap(it -> it.at("env").elements().stream())
                        .map(it -> member.sibling(it.at("valueFrom", "secretKeyRef", "key").text()))
                        .filter(it -> isRead(it.publicKeys()));
        return Stream.concat(admitted, Stream.of(member).filter(_ -> givesIdentity()))
                .distinct()
                .toList();
    }

    /** A new key for only one side would get every call refused. */
    private void requireOnePair(SystemMember of, List<KubeObject> existing) {
        var found =
                Stream.of(of.privateKey(), of.publicKeys())
                        .flatMap(name -> secret(name).findIn(existing).stream())
                        .toList();
        if (found.size() == 1) {
            var text = String.join(",", values(found.getFirst()).values());
            if (!text.contains(keys.privateKey(of.program()))
                    && !text.contains(keys.publicKey(of.program()))) {
                throw new Failure(
                        "the %s has lost its other half; delete it too, and deploy %s and the services that admit it"
                                .formatted(found.getFirst(), of.program()));
            }
        }
    }

    private boolean isRead(String secret) {
        return workloads.stream().anyMatch(it -> it.reads(secret));
    }

    private static KubeObject secret(String name) {
        return KubeObject.named("v1", "Secret", name);
    }
}
