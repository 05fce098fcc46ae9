package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.system.SystemKeys;
import io.doudou.system.SystemModel;
import io.doudou.system.SystemOptions;
import io.doudou.system.SystemProgram;
import io.doudou.system.SystemProgram.Trait;
import io.doudou.system.Wiring;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to the objects of a program's manifest what follows from the model of its system: a
 * ConfigMap and a Secret with its derived settings, and a policy that admits its callers. The pods
 * read those settings first, so that their own win.
 *
 * @param pods the name in Kubernetes of each program
 */
public record DeployedSystem(
        SystemModel model, SystemProgram program, Function<SystemProgram, String> pods) {

    private static final String SUFFIX = "-system";
    private static final String POD = "DOUDOU_POD";
    private static final String[] FACTS = {"metadata", "annotations", "doudou.io/system"};

    /** The Secret with all keys of the system. No pod reads it. */
    String keysName() {
        return "doudou-system."
                + model.name()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
    }

    /**
     * The objects of a manifest, and the derived ones.
     *
     * @param own the settings that the user has chosen
     */
    List<KubeObject> objects(
            ManifestFile file, PodSettings own, SystemKeys keys, String namespace) {
        var workload = file.objects().stream().filter(KubeObject::isWorkload).findFirst();
        if (workload.isEmpty()) {
            return file.objects();
        }
        var variables =
                new TreeMap<>(
                        new Wiring(model, keys)
                                .of(program, place(file, own, workload.get(), namespace)));
        var traces = Optional.ofNullable(variables.remove(Wiring.TRACE_NAMES));
        var objects = new ArrayList<>(List.of(configMap(variables), secret(variables)));
        // A policy would isolate pods that have none.
        if (file.objects().stream().anyMatch(it -> it.is("NetworkPolicy"))
                && !program.has(Trait.GATEWAY)) {
            objects.add(policy(workload.get()));
        }
        var all = new ArrayList<>(file.objects());
        all.replaceAll(it -> it.isWorkload() ? withSettings(it, traces) : it);
        all.addAll(objects);
        return all;
    }

    private Wiring.Place place(
            ManifestFile file, PodSettings own, KubeObject workload, String namespace) {
        var manifest = ManifestSettings.read(file.path());
        var container =
                new ContainerSettings(
                        manifest.tree(),
                        manifest.tree().container(name()),
                        ContainerSettings.NO_SECRETS);
        Predicate<String> has =
                name ->
                        container
                                .get(name)
                                .filter(it -> !it.equals(new ContainerSettings.Text("")))
                                .isPresent();
        var image = container(workload).at("image").text().replaceFirst("@.*", "");
        return new Wiring.Place(
                image.matches(".*:[\\w.-]+")
                        ? image.substring(image.lastIndexOf(':') + 1)
                        : "latest",
                "$(" + POD + ")",
                has.test("GDD_CLIENT_TRUST") ? hostNames(namespace) : List.of(),
                Stream.of(
                                PodSettings.MANAGE_PASS,
                                PodSettings.MANAGE_PASS + PodSettings.FILE,
                                PodSettings.MANAGE_ROLE)
                        .anyMatch(has),
                name ->
                        manifest.provides(name)
                                || own.shipped().containsKey(name)
                                || own.isFromFile(name));
    }

    private List<String> hostNames(String namespace) {
        return model.programs().stream()
                .map(pods)
                .flatMap(
                        name ->
                                Stream.of(
                                        name,
                                        name + "." + namespace + ".svc",
                                        name + "." + namespace + ".svc.cluster.local"))
                .toList();
    }

    private String name() {
        return pods.apply(program);
    }

    private KubeObject configMap(Map<String, String> variables) {
        var data = Json.object();
        variables.entrySet().stream()
                .filter(it -> !isSecret(it.getKey()))
                .forEach(it -> data.put(it.getKey(), it.getValue()));
        var map = derived("v1", "ConfigMap").with(Json.of(facts(program)), FACTS);
        return data.isEmpty() ? map : map.with(data, "data");
    }

    private KubeObject secret(Map<String, String> variables) {
        var data = Json.object();
        variables.entrySet().stream()
                .filter(it -> isSecret(it.getKey()))
                .forEach(
                        it ->
                                data.put(
                                        it.getKey(),
                                        Base64.getEncoder()
                                                .encodeToString(it.getValue().getBytes(UTF_8))));
        return derived("v1", "Secret").with(data, "data");
    }

    private static boolean isSecret(String name) {
        return name.equals(Wiring.CONSOLE_KEY)
                || SystemOptions.ALL.stream()
                        .anyMatch(it -> it.key().equals(name) && it.isSecret());
    }

    private KubeObject derived(String version, String kind) {
        var labels = Json.object().put("app", name()).put(PodSecrets.MANAGED_BY, "doudou");
        return KubeObject.named(version, kind, name() + SUFFIX).with(labels, "metadata", "labels");
    }

    /** Policies only add to each other, so the file's own can admit further callers. */
    private KubeObject policy(KubeObject workload) {
        var callers =
                Json.object()
                        .put("key", "app")
                        .put("operator", "In")
                        .put(
                                "values",
                                Json.texts(model.callersOf(program).stream().map(pods).toList()));
        var from =
                Json.object()
                        .put(
                                "podSelector",
                                Json.object().put("matchExpressions", List.of(callers)));
        var rule =
                Json.object()
                        .put("from", List.of(from))
                        .put("ports", List.of(Json.object().put("port", "http")));
        var spec =
                Json.object()
                        .put("podSelector", workload.json().at("spec", "selector"))
                        .put("policyTypes", Json.texts(List.of("Ingress")))
                        .put("ingress", List.of(rule));
        return derived("networking.k8s.io/v1", "NetworkPolicy").with(spec, "spec");
    }

    private Json container(KubeObject workload) {
        var all = workload.podSpec().at("containers").elements();
        return all.stream()
                .filter(it -> it.at("name").text().equals(name()))
                .findFirst()
                .or(() -> all.stream().findFirst())
                .orElse(Json.object());
    }

    private KubeObject withSettings(KubeObject workload, Optional<String> traces) {
        var own = container(workload);
        var reference = Json.object().put("name", name() + SUFFIX);
        var changed = own.copy();
        changed.put(
                "envFrom",
                before(
                        own.at("envFrom"),
                        Json.object().put("configMapRef", reference),
                        Json.object().put("secretRef", reference)));
        traces.ifPresent(
                names ->
                        changed.put(
                                "env",
                                before(
                                        own.at("env"),
                                        podName(),
                                        Json.object()
                                                .put("name", Wiring.TRACE_NAMES)
                                                .put("value", names))));
        var containers =
                workload.podSpec().at("containers").elements().stream()
                        .map(it -> it.equals(own) ? changed : it)
                        .toList();
        return workload.with(
                new Json.Elements(containers), "spec", "template", "spec", "containers");
    }

    private static List<Json> before(Json list, Json... first) {
        return Stream.concat(Stream.of(first), list.elements().stream()).toList();
    }

    private static Json podName() {
        return Json.object()
                .put("name", POD)
                .put(
                        "valueFrom",
                        Json.object()
                                .put("fieldRef", Json.object().put("fieldPath", "metadata.name")));
    }

    /** A hash of what a program's derived objects take from the model, without any secret. */
    private String facts(SystemProgram of) {
        var callers = model.callersOf(of).stream().map(SystemProgram::name).toList();
        var text = callers + " " + new Wiring(model, new SystemKeys(Map.of())).withoutKeys(of);
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    /**
     * One sentence for each other program that this deployment concerns, and leaves as it is.
     *
     * @param later the programs that the same command deploys afterwards
     */
    public List<String> warnings(Kubectl kubectl, List<SystemProgram> later) {
        var others = model.programs().stream().filter(it -> !it.equals(program)).toList();
        Function<SystemProgram, KubeObject> mapOf =
                it -> KubeObject.named("v1", "ConfigMap", pods.apply(it) + SUFFIX);
        var live = kubectl.get(others.stream().map(mapOf).toList());
        var warnings = new ArrayList<String>();
        for (var other : others) {
            var map = mapOf.apply(other).findIn(live);
            if (!later.contains(other)
                    && map.filter(it -> !it.json().at(FACTS).text().equals(facts(other)))
                            .isPresent()) {
                warnings.add(
                        "%s was deployed with other callers, queues or services than the system has now; deploy it again"
                                .formatted(other.name()));
            }
            if (map.isEmpty() && model.unprotectedSubscribersOf(program).contains(other)) {
                warnings.add(
                        "a new queue of %s misses what %s publishes before it first subscribes; only an outbox with the broker http keeps events for it"
                                .formatted(other.name(), program.name()));
            }
        }
        return warnings;
    }
}
