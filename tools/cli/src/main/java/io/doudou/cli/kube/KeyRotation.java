package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemKeys;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Replaces keys of a system in the cluster, and the pods that read them. */
record KeyRotation(SystemMember member, Kubectl kubectl, Terminal terminal, Rollout rollout) {

    /** Precedes the name of a new key in the system's keys, until its program signs with it. */
    static final String PENDING = "next.";

    /**
     * Replaces the key with which a program signs its calls, so that no call fails: the callees
     * accept both keys, the program uses the new one, and the callees drop the old one. Each step
     * replaces pods, and waits for them. The cluster records the new key, so another run completes
     * one that was interrupted.
     */
    void ofIdentity() throws InterruptedException {
        var name = member.program();
        var entry = SystemKeys.entryOf(name);
        var stored = values(member.allKeys());
        if (!stored.containsKey(entry) || values(member.privateKey()).isEmpty()) {
            throw new Failure(
                    "the system has made no key for %s: no method admits it, or the key is your own"
                            .formatted(name));
        }
        var old = new SystemKeys(stored);
        requireOnePair(old);
        requireNoCopies(List.of(old.privateKey(name), old.publicKey(name)), name);
        var pending = PENDING + entry;
        var next =
                new SystemKeys(
                        stored.containsKey(pending)
                                ? Map.of(entry, stored.get(pending))
                                : Map.of());
        var accepted = name + ":" + next.publicKey(name);
        var pair = Objects.requireNonNull(next.all().get(entry));

        write(member.allKeys(), pending, pair);
        terminal.line("1. The services that admit %s accept both keys.".formatted(name));
        publish(member.publicKeys(), name, name + ":" + old.publicKey(name) + "," + accepted);
        terminal.line("2. %s signs with the new key.".formatted(name));
        publish(
                member.privateKey(),
                SystemOptions.IDENTITY.key(),
                name + ":" + next.privateKey(name));
        replaceStored(entry, pending, pair);
        terminal.line("3. The old key is refused.");
        publish(member.publicKeys(), name, accepted);
    }

    /**
     * Replaces the keys of gateway and console. A node accepts only one of each, but refuses no
     * call for a wrong one. All are written first, so that each pod is replaced once.
     */
    void ofSharedKeys() throws InterruptedException {
        var purposes =
                WiredPods.SHARED.keySet().stream()
                        .filter(it -> !values(member.shared(it)).isEmpty())
                        .toList();
        if (purposes.isEmpty()) {
            throw new Failure("the system has made no key for its gateway or its console");
        }
        for (var purpose : purposes) {
            requireNoCopies(List.copyOf(values(member.shared(purpose)).values()), "the " + purpose);
        }
        var next = new SystemKeys(Map.of());
        for (var purpose : purposes) {
            var setting = Objects.requireNonNull(WiredPods.SHARED.get(purpose));
            write(member.allKeys(), purpose, next.secret(purpose));
            write(member.shared(purpose), setting, next.secret(purpose));
            terminal.line("The %s gets a new key.".formatted(purpose));
        }
        restartReaders(purposes.stream().map(member::shared).toList());
        terminal.line(
                "The old keys are refused. For the key of a service, run this in its folder.");
    }

    /** With the wrong idea of the present key, the first step would drop it. */
    private void requireOnePair(SystemKeys old) {
        var accepted = String.join(",", values(member.publicKeys()).values());
        if (!accepted.contains(old.publicKey(member.program()))) {
            throw new Failure(
                    "the Secret %s has other keys than %s; replace them where they come from"
                            .formatted(member.publicKeys(), member.allKeys()));
        }
    }

    /** Pods of release 0.5.0 have copies, and a user may have made one. They would not change. */
    private void requireNoCopies(List<String> keys, String owner) {
        var workloads = kubectl.workloads();
        var sources = kubectl.get(SettingsStamp.sources(workloads));
        var copies =
                sources.stream()
                        .filter(it -> !it.name().startsWith(member.allKeys()))
                        .filter(it -> keys.stream().anyMatch(textOf(it)::contains))
                        .toList();
        var holders =
                workloads.stream()
                        .filter(it ->
                                keys.stream().anyMatch(it.podSpec().compact()::contains)
                                        || SettingsStamp.sources(List.of(it)).stream()
                                                .anyMatch(source -> source.isIn(copies)))
                        .map(KubeObject::name)
                        .toList();
        if (!holders.isEmpty()) {
            throw new Failure(
                    "the pods of %s have a copy of the key of %s; take it out of their settings, or deploy them with this release"
                            .formatted(String.join(", ", holders), owner));
        }
    }

    private static String textOf(KubeObject source) {
        return source.is("Secret")
                ? StoredKeys.values(source).toString()
                : source.json().at("data").compact();
    }

    private Map<String, String> values(String secret) {
        return StoredKeys.values(StoredKeys.read(secret, kubectl));
    }

    private void write(String secret, String key, String value) {
        var present = StoredKeys.read(secret, kubectl);
        if (!present.secretValue(key).equals(value)) {
            replace(present.with(Json.of(value), "stringData", key));
        }
    }

    private void replaceStored(String entry, String pending, String pair) {
        replace(
                StoredKeys.read(member.allKeys(), kubectl)
                        .without("data", pending)
                        .with(Json.of(pair), "stringData", entry));
    }

    private void replace(KubeObject secret) {
        kubectl.runChecked(kubectl.program("replace", "-f", "-"), secret.json().compact());
    }

    /** Writes a value, and waits until every pod that reads it has started with it. */
    private void publish(String secret, String key, String value) throws InterruptedException {
        write(secret, key, value);
        restartReaders(List.of(secret));
    }

    private void restartReaders(List<String> secrets) throws InterruptedException {
        var readers =
                kubectl.workloads().stream()
                        .filter(it -> secrets.stream().anyMatch(it::reads))
                        .toList();
        for (var reader : SettingsStamp.stamped(readers, kubectl)) {
            var stamp =
                    new KubeObject(Json.object())
                            .with(reader.json().at(SettingsStamp.PATH), SettingsStamp.PATH);
            kubectl.patch(reader, stamp.json());
            if (!rollout.await(reader, false)) {
                throw new Failure(
                        "not all nodes of %s are updated; remove its partition, and run the command again"
                                .formatted(reader.name()));
            }
        }
    }
}
