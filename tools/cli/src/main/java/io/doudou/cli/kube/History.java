package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The record of a manifest's deployments. The cluster keeps it, so that each machine sees the same,
 * and in a Secret, because a manifest may have Secrets.
 *
 * @param secret the Secret as it was read, or only its name
 * @param revisions the objects of the deployments that worked, oldest first
 * @param deployed the names of the disposable objects that deployments may have left
 * @param fingerprint that of the cluster after the last deployment; empty if that did not finish
 */
record History(
        KubeObject secret,
        List<List<KubeObject>> revisions,
        List<KubeObject> deployed,
        String fingerprint) {

    private static final String KEY = "history.json";
    private static final int VERSION = 1;
    private static final int REVISIONS_MAX = 10;

    /** A Secret holds 1 MiB. */
    private static final int BYTES_MAX = 1_000_000;

    static History read(String owner, Kubectl kubectl) {
        var name = KubeObject.named("v1", "Secret", "doudou-history." + owner);
        return name.findIn(kubectl.get(List.of(name)))
                .map(History::of)
                .orElseGet(() -> new History(name, List.of(), List.of(), ""));
    }

    private static History of(KubeObject secret) {
        var unknown =
                "this release cannot read the %s; upgrade doudou, or delete it and lose the revisions for --undo"
                        .formatted(secret);
        try {
            var json = TreeParser.lenient().parse(secret.secretValue(KEY));
            if (Kubectl.number(json.at("version")) != VERSION) {
                throw new Failure(unknown);
            }
            var revisions = json.at("revisions").elements().stream().map(KubeObject::in).toList();
            return new History(
                    secret,
                    revisions,
                    KubeObject.in(json.at("deployed")),
                    json.at("fingerprint").text());
        } catch (MalformedJsonException damaged) {
            throw new Failure(unknown, damaged);
        }
    }

    boolean exists() {
        return secret.json().has("data");
    }

    /** The objects of the last deployment that worked; none if there was none. */
    List<KubeObject> lastWorking() {
        return revisions.isEmpty() ? List.of() : revisions.getLast();
    }

    /**
     * Without the last revision if the cluster still has it, since an undo then leaves it. Release
     * 0.5.0 counted live settings, in the fingerprint and as a reason for a revision.
     */
    History before(List<KubeObject> live) {
        if (revisions.isEmpty()
                || !List.of(fingerprint(essence(live)), fingerprint(live)).contains(fingerprint)) {
            return this;
        }
        var last = essence(lastWorking());
        var earlier = revisions.reversed().stream().dropWhile(it -> essence(it).equals(last));
        return new History(secret, earlier.toList().reversed(), deployed, "");
    }

    /** A copy in which each revision is changed. */
    History mapped(UnaryOperator<List<KubeObject>> change) {
        return new History(secret, revisions.stream().map(change).toList(), deployed, fingerprint);
    }

    /** A copy that knows of further objects of the service, and leaves some out. */
    History knowing(List<KubeObject> more, List<KubeObject> spared) {
        var all = new ArrayList<>(deployed);
        more.stream().filter(it -> !it.isIn(deployed)).forEach(all::add);
        all.removeIf(it -> it.isIn(spared));
        return new History(secret, revisions, all, fingerprint);
    }

    /** Before a deployment changes these objects. */
    History begun(List<KubeObject> objects) {
        return new History(secret, revisions, names(objects), "");
    }

    /**
     * After a deployment has worked. One without any pod proves nothing, and makes no revision.
     *
     * @param live the cluster's versions of the objects
     */
    History finished(List<KubeObject> objects, List<KubeObject> live) {
        var all = new ArrayList<>(revisions);
        if (!essence(objects).equals(essence(lastWorking()))) {
            var workloads = Workload.in(live);
            if (!workloads.isEmpty()
                    && workloads.stream().allMatch(it -> it.desiredReplicas() == 0)) {
                return begun(objects);
            }
            all.add(objects);
        }
        return new History(secret, all, names(objects), fingerprint(essence(live)));
    }

    /** An undo keeps the number of nodes and the live settings, so neither makes a revision. */
    private static List<KubeObject> essence(List<KubeObject> objects) {
        return objects.stream()
                .filter(it -> !SettingsStamp.isLive(it))
                .map(it -> it.without("spec", "replicas"))
                .toList();
    }

    private static List<KubeObject> names(List<KubeObject> objects) {
        return objects.stream()
                .filter(KubeObject::isDisposable)
                .map(KubeObject::withoutContent)
                .toList();
    }

    /** Changes when pods or settings are edited by other means. */
    private static String fingerprint(List<KubeObject> live) {
        var text =
                live.stream()
                        .filter(it -> it.isWorkload() || it.is("ConfigMap"))
                        .map(it -> it + it.podSpec().compact() + it.json().at("data").compact())
                        .sorted()
                        .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    /**
     * Stores as many of the latest revisions as fit.
     *
     * @throws Failure if another deployment has stored its history since this one was read
     */
    History save(Kubectl kubectl) {
        var bytes =
                Json.object()
                        .put("version", VERSION)
                        .put("revisions", revisions.stream().map(KubeObject::list).toList())
                        .put("deployed", KubeObject.list(deployed))
                        .put("fingerprint", fingerprint)
                        .compact()
                        .getBytes(UTF_8);
        if (revisions.size() > REVISIONS_MAX
                || (bytes.length > BYTES_MAX && !revisions.isEmpty())) {
            return new History(
                            secret, revisions.subList(1, revisions.size()), deployed, fingerprint)
                    .save(kubectl);
        }
        var changed =
                secret.withoutContent()
                        .with(
                                secret.json().at("metadata", "resourceVersion"),
                                "metadata",
                                "resourceVersion")
                        .with(Json.of("doudou"), "metadata", "labels", PodSecrets.MANAGED_BY)
                        .with(Json.of(Base64.getEncoder().encodeToString(bytes)), "data", KEY);
        var stored = changed.findIn(kubectl.apply(List.of(changed))).orElse(changed);
        return new History(stored, revisions, deployed, fingerprint);
    }
}
