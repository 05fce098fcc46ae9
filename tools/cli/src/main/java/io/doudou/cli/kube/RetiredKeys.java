package io.doudou.cli.kube;

import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.Wiring;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The identities that a system's keys have, and that a commit gives to no program. The commit may
 * be old, so only the cluster can tell that one is no longer used.
 */
public record RetiredKeys(SystemModel model, Kubectl kubectl, Terminal terminal) {

    /** The names of the programs with such an identity among these entries of the keys. */
    public static Set<String> among(Set<String> entries, SystemModel model) {
        var prefix = SystemKeys.entryOf("");
        var names = new TreeSet<String>();
        entries.stream()
                .filter(it -> it.startsWith(prefix))
                .forEach(it -> names.add(it.substring(prefix.length())));
        var wiring = new Wiring(model, new SystemKeys(Map.of()));
        model.programs().stream()
                .filter(it -> !wiring.identityOf(it).isEmpty())
                .forEach(it -> names.remove(it.name()));
        return names;
    }

    /**
     * Names each, and deletes none: an earlier revision of a workload or a CronJob may read it, and
     * a deployer may lack the right.
     */
    public void show() {
        for (var member : unused()) {
            terminal.warning(
                    "the cluster keeps the key of %s, which no pod uses, and a rollback would accept it again; delete it with: %s"
                            .formatted(member.program(), deletion(member)));
        }
    }

    /** The entry goes last, so that the warning stays until all is gone. */
    private String deletion(SystemMember member) {
        var target = kubectl.target();
        var command = "kubectl --context %s -n %s".formatted(target.context(), target.namespace());
        var entry = SystemKeys.entryOf(member.program());
        return "%1$s delete secret --ignore-not-found %2$s %3$s && %1$s patch secret %4$s -p '{\"data\":{\"%5$s\":null,\"%6$s\":null}}'"
                .formatted(
                        command,
                        member.privateKey(),
                        member.publicKeys(),
                        member.allKeys(),
                        entry,
                        KeyRotation.PENDING + entry);
    }

    private List<SystemMember> unused() {
        var system = new SystemMember(model.name(), "");
        var stored = StoredKeys.values(StoredKeys.read(system.allKeys(), kubectl));
        var retired = among(stored.keySet(), model).stream().map(system::sibling).toList();
        if (retired.isEmpty()) {
            return retired;
        }
        var workloads = kubectl.workloads();
        retired.forEach(it -> warnIfAccepted(it, workloads));
        // Pods of release 0.5.0 have copies of their keys.
        if (workloads.stream()
                .anyMatch(it -> it.reads(new EarlierWiring(it.name()).secret().name()))) {
            return List.of();
        }
        var read =
                Stream.concat(workloads.stream().map(KubeObject::podSpec), podSpecs())
                        .flatMap(SettingsStamp::sourcesOf)
                        .map(KubeObject::name)
                        .toList();
        return retired.stream()
                .filter(it -> !read.contains(it.privateKey()) && !read.contains(it.publicKeys()))
                .toList();
    }

    /** A partition keeps pods of an earlier template. */
    private Stream<Json> podSpecs() {
        return KubeObject.in(kubectl.json("get", "pods")).stream()
                .filter(it -> !it.isBeingDeleted())
                .map(it -> it.json().at("spec"));
    }

    private void warnIfAccepted(SystemMember member, List<KubeObject> workloads) {
        var callees =
                workloads.stream()
                        .filter(it -> it.reads(member.publicKeys()))
                        .map(KubeObject::name)
                        .toList();
        if (!callees.isEmpty()) {
            terminal.warning(
                    "the key of %s is still accepted by %s, although this commit gives it no identity; if this is the latest commit, run at the root: doudou svc render, then doudou svc deploy"
                            .formatted(member.program(), String.join(", ", callees)));
        }
    }
}
