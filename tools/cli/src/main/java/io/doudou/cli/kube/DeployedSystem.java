package io.doudou.cli.kube;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.codec.tree.Json;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.SystemProgram.Trait;
import io.doudou.wiring.Wiring;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds to the objects of a program what follows from the model of its system: {@linkplain WiredPods
 * variables}, and the policies for its connections. It needs neither a cluster nor a key.
 *
 * <p>A policy belongs to the program whose code needs the connection, so deploying another program
 * from any commit cannot remove it. That is the caller for a call, and also the receiver for public
 * routes and for events.
 *
 * @param homes the folder of each program
 */
public record DeployedSystem(
        SystemModel model, SystemProgram program, Function<SystemProgram, Path> homes) {

    /** The objects of a manifest, and the derived ones. */
    List<KubeObject> objects(ManifestFile file, PodSettings own) {
        var workload = file.objects().stream().filter(KubeObject::isWorkload).findFirst();
        if (workload.isEmpty()) {
            return file.objects();
        }
        var pods = new WiredPods(member(program), name(), variables(file, own, workload.get()));
        var objects = new ArrayList<>(pods.in(file.objects()));
        var owner = file.owner(name());
        // A policy would isolate pods that have none.
        if (file.objects().stream().anyMatch(it -> it.is("NetworkPolicy"))
                && !program.has(Trait.GATEWAY)) {
            var selector = workload.get().json().at("spec", "selector");
            objects.add(policy(owner + ".inbound", selector, senders()));
        }
        for (var callee : callees()) {
            var selector = Json.object().put("matchLabels", Json.object().put("app", callee));
            objects.add(policy(owner + ".to." + callee, selector, List.of(name())));
        }
        return objects;
    }

    private SystemMember member(SystemProgram of) {
        return new SystemMember(model.name(), of.name());
    }

    private Map<String, String> variables(ManifestFile file, PodSettings own, KubeObject workload) {
        var variables = new TreeMap<>(derived(program, place(file.settings(), own, workload)));
        // A key of the user's replaces the derived key of the same program, which may have leaked.
        var key = SystemOptions.CALLERS.key();
        var callers = new ArrayList<>(WiredPods.programsIn(variables.getOrDefault(key, "")));
        callers.removeAll(
                WiredPods.programsIn(ContainerSettings.of(file.tree().get(), name()).text(key)));
        if (file.isRendered()) {
            callers.removeAll(WiredPods.programsIn(own.value(key)));
        }
        variables.compute(key, (_, _) -> callers.isEmpty() ? null : String.join(",", callers));
        return variables;
    }

    private Map<String, String> derived(SystemProgram of, Wiring.Place place) {
        return new Wiring(model, new SystemKeys(Map.of())).of(of, place);
    }

    private Wiring.Place place(ManifestSettings manifest, PodSettings own, KubeObject workload) {
        var container = ContainerSettings.of(manifest.tree(), name());
        Predicate<String> has =
                name ->
                        container
                                .get(name)
                                .filter(it -> !it.equals(new ContainerSettings.Text("")))
                                .isPresent();
        var image = workload.container(name()).at("image").text().replaceFirst("@.*", "");
        return new Wiring.Place(
                image.matches(".*:[\\w.-]+")
                        ? image.substring(image.lastIndexOf(':') + 1)
                        : "latest",
                "$(" + WiredPods.POD + ")",
                has.test("GDD_CLIENT_TRUST") ? hostNames() : List.of(),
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

    private List<String> hostNames() {
        var domain = ".$(" + WiredPods.NAMESPACE + ").svc";
        return model.programs().stream()
                .map(this::nameOf)
                .flatMap(name -> Stream.of(name, name + domain, name + domain + ".cluster.local"))
                .toList();
    }

    private String name() {
        return nameOf(program);
    }

    private String nameOf(SystemProgram other) {
        return Manifests.serviceName(homes.apply(other));
    }

    /** The programs that reach this one because of its own routes and subscriptions. */
    private List<String> senders() {
        var ofAnyCaller = Set.of(Trait.UNKNOWN_CALLS);
        var callee = without(program, program.calls(), Set.of(Trait.ISSUER));
        return model.programs().stream()
                .filter(it ->
                        it.equals(program) || mayReach(without(it, Set.of(), ofAnyCaller), callee))
                .map(this::nameOf)
                .toList();
    }

    private static SystemProgram without(SystemProgram it, Set<String> calls, Set<Trait> dropped) {
        var traits = new HashSet<>(it.traits());
        traits.removeAll(dropped);
        return new SystemProgram(
                it.name(), it.services(), calls, it.routes(), it.admits(), it.events(), traits);
    }

    private boolean mayReach(SystemProgram caller, SystemProgram callee) {
        return !new SystemModel(model.name(), List.of(caller)).callersOf(callee).isEmpty();
    }

    private List<String> callees() {
        return model.programs().stream()
                .filter(it -> !it.equals(program) && !it.has(Trait.GATEWAY))
                .filter(it -> mayReach(program, it) && !isOpen(it))
                .map(this::nameOf)
                .toList();
    }

    /** Whether the user has taken the policy out of the program's single manifests. */
    private boolean isOpen(SystemProgram other) {
        var home = homes.apply(other);
        var trees =
                Stream.of(
                                Manifests.deployment(home, nameOf(other)),
                                Manifests.statefulSet(home, nameOf(other)))
                        .filter(Files::exists)
                        .flatMap(file -> ManifestTree.readToEdit(file).stream());
        return trees.anyMatch(it -> it.objects("NetworkPolicy").isEmpty());
    }

    /** Policies only add to each other, so the user's own can admit further callers. */
    private KubeObject policy(String name, Json receivers, List<String> senders) {
        var apps =
                Json.object()
                        .put("key", "app")
                        .put("operator", "In")
                        .put("values", Json.texts(senders));
        var from =
                Json.object()
                        .put("podSelector", Json.object().put("matchExpressions", List.of(apps)));
        var rule =
                Json.object()
                        .put("from", List.of(from))
                        .put("ports", List.of(Json.object().put("port", "http")));
        var spec =
                Json.object()
                        .put("podSelector", receivers)
                        .put("policyTypes", Json.texts(List.of("Ingress")))
                        .put("ingress", List.of(rule));
        return WiredPods.derived("networking.k8s.io/v1", "NetworkPolicy", name, name())
                .with(spec, "spec");
    }

    /**
     * For a program with a key of the user's: one sentence for each callee that does not know it.
     */
    List<String> warningsOfOwnIdentity(String environment) {
        var key = SystemOptions.CALLERS.key();
        Function<SystemProgram, String> callers =
                it -> new Environment(homes.apply(it), environment).ofPods().text(key).orElse("");
        return model.programs().stream()
                .filter(it -> it.admits().contains(program.name()))
                .filter(it -> !WiredPods.programsIn(callers.apply(it)).contains(program.name()))
                .map(it ->
                        "%s has your own key, so %s refuses it until its %s has the public key"
                                .formatted(program.name(), it.name(), key))
                .toList();
    }

    /** Whether another program signs the system's tokens, and this one does not. */
    boolean hasOtherIssuer() {
        return !program.has(Trait.ISSUER)
                && model.programs().stream().anyMatch(it -> it.has(Trait.ISSUER));
    }

    /** What the program's own code says of its wiring, as a text that is the same anywhere. */
    String ownFacts() {
        return Stream.of(
                        program.calls(),
                        program.admits(),
                        program.events().published(),
                        program.events().queues())
                .map(facts -> facts.stream().map(String::valueOf).sorted().toList().toString())
                .collect(Collectors.joining());
    }

    /**
     * One sentence for each other program that runs without something that this one needs.
     *
     * @param later the programs that the same command deploys afterwards
     */
    public List<String> warnings(Kubectl kubectl, List<SystemProgram> later) {
        var live = kubectl.workloads();
        var warnings = new ArrayList<String>();
        for (var other : model.programs().stream().filter(it -> !it.equals(program)).toList()) {
            var running = live.stream().filter(it -> it.name().equals(nameOf(other))).toList();
            if (!later.contains(other) && SystemMember.of(running).isPresent()) {
                lack(other, running.getFirst())
                        .map(it ->
                                "%s was deployed without %s; push and deploy it from a commit that has both"
                                        .formatted(other.name(), it))
                        .ifPresent(warnings::add);
            }
            if (running.isEmpty() && model.unprotectedSubscribersOf(program).contains(other)) {
                warnings.add(
                        "a new queue of %s misses what %s publishes before it first subscribes; only an outbox with the broker http keeps events for it"
                                .formatted(other.name(), program.name()));
            }
        }
        if (later.isEmpty()) {
            live.stream()
                    .filter(this::isUnknown)
                    .map(DeployedSystem::warningOfUnknown)
                    .forEach(warnings::add);
        }
        return warnings;
    }

    private boolean isUnknown(KubeObject workload) {
        return SystemMember.of(List.of(workload))
                .filter(it -> it.system().equals(model.name()))
                .filter(it -> model.program(it.program()).isEmpty())
                .isPresent();
    }

    private static String warningOfUnknown(KubeObject workload) {
        return "%s keeps running, although this commit lacks it; to remove it, run doudou svc shutdown in its folder, at a commit that has it"
                .formatted(workload.name());
    }

    /** One sentence for each other program that has changed since the files were rendered. */
    List<String> warningsOfFiles(ManifestFile file) {
        var warnings = new ArrayList<String>();
        var command = Environment.at(file.path()).map(Environment::command).orElse("doudou svc");
        for (var workload :
                file.objects().stream()
                        .filter(it -> it.isWorkload() && it.name().equals(name()))
                        .toList()) {
            model.programs().stream()
                    .filter(it -> !it.equals(program))
                    .flatMap(it ->
                            new DeployedSystem(model, it, homes).lack(program, workload).stream())
                    .map(it ->
                            "the files of %s lack %s; run: %s render"
                                    .formatted(name(), it, command))
                    .forEach(warnings::add);
        }
        return warnings;
    }

    /** One sentence for each setting with the address of a program that no policy lets it reach. */
    List<String> warningsOfAddresses(Map<String, String> settings) {
        var warnings = new ArrayList<String>();
        for (var other : model.programs()) {
            if (other.has(Trait.GATEWAY) || mayReach(program, other) || isOpen(other)) {
                continue;
            }
            var address =
                    Pattern.compile(
                            "https?://"
                                    + Pattern.quote(nameOf(other))
                                    + "(-headless)?(\\.[\\w-]+\\.svc[\\w.]*)?(?![\\w.-])");
            var service = other.services().stream().sorted().findFirst().orElse(other.name());
            settings.forEach((key, value) -> {
                if (address.matcher(value).find()) {
                    warnings.add(
                            "%s has the address of %s, whose policy does not admit %s; add to its doudou.contract: also calls %s"
                                    .formatted(key, other.name(), program.name(), service));
                }
            });
        }
        return warnings;
    }

    /** The same for the string constants of the classes in a folder. */
    List<String> warningsOfAddressesIn(Path classes) {
        var texts = new TreeMap<String, String>();
        for (var file : Module.files(classes, ".class")) {
            texts.merge(
                    "the class " + String.valueOf(file.getFileName()).replaceFirst("[$.].*", ""),
                    new String(FileTree.read(file), StandardCharsets.ISO_8859_1),
                    String::concat);
        }
        return warningsOfAddresses(texts);
    }

    private Optional<String> lack(SystemProgram other, KubeObject workload) {
        var pair =
                new DeployedSystem(new SystemModel(model.name(), List.of(program)), other, homes);
        var needed = pair.derived(other, new Wiring.Place("", "", List.of(), false, _ -> false));
        for (var list : List.of(SystemOptions.QUEUES.key(), SystemOptions.SERVICES.key())) {
            var present = List.of(workload.variable(nameOf(other), list).split(","));
            if (needed.containsKey(list)
                    && !present.containsAll(List.of(needed.get(list).split(",")))) {
                return Optional.of("the entries of %s in %s".formatted(program.name(), list));
            }
        }
        var names = workload.variable(nameOf(other), SystemOptions.TLS_NAMES.key());
        if (names.contains(WiredPods.NAMESPACE) && !List.of(names.split(",")).contains(name())) {
            return Optional.of(
                    "the name %s in %s".formatted(name(), SystemOptions.TLS_NAMES.key()));
        }
        var hasIdentity =
                workload.reads(member(other).privateKey())
                        || workload.json().compact().contains(SystemOptions.IDENTITY.key());
        return program.admits().contains(other.name()) && !hasIdentity
                ? Optional.of("the identity that " + program.name() + " admits")
                : Optional.empty();
    }
}
