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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The record of a manifest's deployments. The cluster keeps it, so that each machine sees the same,
 * and in a Secret, because a manifest may have Secrets.
 *
 * @param secret the Secret as it was read, or only its name
 * @param revisions the objects of the deployments that worked, oldest first
 * @param deployed the names of the disposable objects that deployments may have left
 * @param fingerprint that of the cluster after the last deployment; empty if that did not finish
 * @param undone the images that had worked, and that an undo has left
 */
record History(
        KubeObject secret,
        List<List<KubeObject>> revisions,
        List<KubeObject> deployed,
        String fingerprint,
        List<String> undone) {

    private static final String KEY = "history.json";
    private static final int VERSION = 1;

    /**
     * The same content. Release 0.5.0 refuses it, and so cannot delete the policies by which a
     * program of a system reaches others.
     */
    private static final int VERSION_OF_SYSTEM = 2;

    private static final int REVISIONS_MAX = 10;

    /** A Secret holds 1 MiB. */
    private static final int BYTES_MAX = 1_000_000;

    static History read(String owner, Kubectl kubectl) {
        var name = KubeObject.named("v1", "Secret", "doudou-history." + owner);
        return name.findIn(kubectl.get(List.of(name)))
                .map(History::of)
                .orElseGet(() -> new History(name, List.of(), List.of(), "", List.of()));
    }

    private static History of(KubeObject secret) {
        var unknown =
                "this release cannot read the %s; upgrade doudou, or delete it and lose the revisions for --undo"
                        .formatted(secret);
        try {
            var json = TreeParser.lenient().parse(secret.secretValue(KEY));
            var version = Kubectl.number(json.at("version"));
            if (version != VERSION && version != VERSION_OF_SYSTEM) {
                throw new Failure(unknown);
            }
            var revisions = json.at("revisions").elements().stream().map(KubeObject::in).toList();
            return new History(
                    secret,
                    revisions,
                    KubeObject.in(json.at("deployed")),
                    json.at("fingerprint").text(),
                    json.at("undone").elements().stream().map(Json::text).toList());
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
        var left =
                Stream.concat(images(last).stream(), undone.stream())
                        .distinct()
                        .limit(REVISIONS_MAX);
        return new History(secret, earlier.toList().reversed(), deployed, "", left.toList());
    }

    /** Whether an image has worked, and a later deployment or an undo has replaced it. */
    boolean hasReplaced(String image) {
        return !images(lastWorking()).contains(image)
                && (undone.contains(image)
                        || revisions.stream().anyMatch(it -> images(it).contains(image)));
    }

    /** The same for the settings that an image has worked with. */
    boolean hasReplaced(String image, KubeObject settings) {
        Predicate<List<KubeObject>> hasThem =
                revision ->
                        images(revision).contains(image)
                                && settings.findIn(revision)
                                        .filter(it ->
                                                it.json()
                                                        .at("data")
                                                        .equals(settings.json().at("data")))
                                        .isPresent();
        return !hasThem.test(lastWorking()) && revisions.stream().anyMatch(hasThem);
    }

    private static List<String> images(List<KubeObject> objects) {
        return objects.stream().filter(KubeObject::isWorkload).map(KubeObject::image).toList();
    }

    /** A copy in which each revision is changed. */
    History mapped(UnaryOperator<List<KubeObject>> change) {
        return new History(
                secret, revisions.stream().map(change).toList(), deployed, fingerprint, undone);
    }

    /** A copy that knows of further objects of the service, and leaves some out. */
    History knowing(List<KubeObject> more, List<KubeObject> spared) {
        var all = new ArrayList<>(deployed);
        more.stream().filter(it -> !it.isIn(deployed)).forEach(all::add);
        all.removeIf(it -> it.isIn(spared));
        return new History(secret, revisions, all, fingerprint, undone);
    }

    /** Before a deployment changes these objects. */
    History begun(List<KubeObject> objects) {
        return new History(secret, revisions, names(objects), "", undone);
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
        return new History(secret, all, names(objects), fingerprint(essence(live)), undone);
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
        var isOfSystem = revisions.stream().anyMatch(it -> SystemMember.of(it).isPresent());
        var bytes =
                Json.object()
                        .put("version", isOfSystem ? VERSION_OF_SYSTEM : VERSION)
                        .put("revisions", revisions.stream().map(KubeObject::list).toList())
                        .put("deployed", KubeObject.list(deployed))
                        .put("fingerprint", fingerprint)
                        .put("undone", Json.texts(undone))
                        .compact()
                        .getBytes(UTF_8);
        if (revisions.size() > REVISIONS_MAX
                || (bytes.length > BYTES_MAX && !revisions.isEmpty())) {
            return new History(
                            secret,
                            revisions.subList(1, revisions.size()),
                            deployed,
                            fingerprint,
                            undone)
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
        return new History(stored, revisions, deployed, fingerprint, undone);
    }
}
