package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;
import io.doudou.system.SystemKeys;
import io.doudou.system.SystemOptions;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Replaces the key with which a program signs its calls, so that no call fails: the callees accept
 * both keys, the program uses the new one, and the callees drop the old one. Each step replaces
 * pods, and waits for them. The cluster records the new key, so another run completes one that was
 * interrupted.
 */
record IdentityRotation(SystemMember member, Kubectl kubectl, Terminal terminal, Rollout rollout) {

    void run() throws InterruptedException {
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
        requireNoCopies(old);
        var pending = "next." + entry;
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
    private void requireNoCopies(SystemKeys old) {
        var keys = List.of(old.privateKey(member.program()), old.publicKey(member.program()));
        var workloads = kubectl.workloads();
        var sources = kubectl.get(SettingsStamp.sources(workloads));
        var copies =
                sources.stream()
                        .filter(it -> !it.name().startsWith(member.allKeys()))
                        .filter(it -> keys.stream().anyMatch(textOf(it)::contains))
                        .toList();
        var holders =
                workloads.stream()
                        .filter(
                                it ->
                                        keys.stream().anyMatch(it.podSpec().compact()::contains)
                                                || SettingsStamp.sources(List.of(it)).stream()
                                                        .anyMatch(source -> source.isIn(copies)))
                        .map(KubeObject::name)
                        .toList();
        if (!holders.isEmpty()) {
            throw new Failure(
                    "the pods of %s have a copy of the key of %s; take it out of their settings, or deploy them with this release"
                            .formatted(String.join(", ", holders), member.program()));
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
        var readers = kubectl.workloads().stream().filter(it -> it.reads(secret)).toList();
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
