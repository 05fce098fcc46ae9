package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;
import io.doudou.codec.tree.Json;
import io.doudou.contract.Contract;
import io.doudou.option.SettingsFiles;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.Wiring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes all objects of a service for one {@link Environment}. They follow from the classes, from
 * {@code .env.example} and from the profile: not from a cluster, the process or {@code .env}.
 */
public final class Rendering {

    /** No registry has this domain, so a pod cannot get the image of a stranger. */
    static final String NO_REGISTRY = "not-pushed.invalid/";

    private static final String CONTRACTS = "contracts of the image";

    private final Environment environment;
    private final Service program;
    private final String service;
    private final Optional<DeployedSystem> system;
    private final PodSettings settings;
    private final PodSettings fitted;
    private final Set<String> nonSecret;
    private final Set<String> live;
    private final FittedSettings own;

    /** For one process: the renderings of its programs. Otherwise empty. */
    private final List<Rendering> together;

    /**
     * @param isOfAnother whether another program of the system declares a setting
     * @throws Failure if a setting is missing or wrong
     */
    public Rendering(
            Environment environment,
            Service program,
            Optional<DeployedSystem> system,
            Predicate<String> isOfAnother) {
        this.environment = environment;
        this.program = program;
        this.service = Manifests.serviceName(environment.home());
        this.system = system;
        this.settings = environment.settings();
        requireInput();
        this.own = new FittedSettings(environment, program, system, isOfAnother);
        this.fitted = own.fitted();
        this.nonSecret = own.nonSecret();
        this.live = own.live();
        this.together = List.of();
        requireProtections();
    }

    private Rendering(Rendering gateway, List<Rendering> all, ProcessProfile profile) {
        this.environment = gateway.environment;
        this.program = gateway.program;
        this.service = gateway.service;
        this.own = gateway.own;
        // The process derives its wiring itself, and has no folder of live settings for each.
        this.system = Optional.empty();
        this.live = Set.of();
        this.together = all;
        this.settings = profile.ofPods();
        this.fitted =
                profile.ofPods(
                        all.stream()
                                .collect(
                                        Collectors.toMap(
                                                Rendering::folder, Rendering::withDatabase)));
        var names = profile.names();
        this.nonSecret =
                all.stream()
                        .flatMap(it ->
                                it.nonSecret.stream()
                                        .flatMap(name -> names.of(it.folder(), name).stream()))
                        .collect(Collectors.toSet());
        if (settings.isRegistry("memory")) {
            throw new Failure(
                    "GDD_REGISTRY=memory is for a process without replicas, but Kubernetes starts"
                            + " several; remove it");
        }
    }

    /**
     * The files of a system as one process. They take the place of this gateway's, so that its
     * Service, certificate and patches stay, and either form can replace the other while it runs.
     *
     * @param all those of all programs, with this one
     */
    public Rendering asOneProcess(List<Rendering> all, ProcessProfile profile) {
        return new Rendering(this, all, profile);
    }

    /** Throws a {@link Failure} for a setting that a program in a process of its own ignores. */
    public void requireSettingsApart() {
        own.requireNoPrefix();
    }

    /** One sentence for each service whose patches the one process does not get. */
    public List<String> warningsOfPatches() {
        return together.stream()
                .filter(it -> !it.environment.equals(environment))
                .filter(it -> Kustomizations.hasPatches(it.environment))
                .map(it ->
                        "the patches of %s do not apply to the one process; move their settings into its profile, and the rest into the gateway's patches"
                                .formatted(it.folder()))
                .toList();
    }

    private String folder() {
        return BuiltSystem.nameOf(environment.home());
    }

    /** A database in a file would be lost with the pod. */
    private PodSettings withDatabase() {
        var secrets = new HashSet<>(fitted.examples());
        if (program.project().usesDatabase()
                && !fitted.shipped().containsKey("DB_HOST")
                && !fitted.isFromFile(PodSettings.DATABASE)) {
            secrets.add(PodSettings.DATABASE);
        }
        return fitted.fitted(own.unused(), secrets);
    }

    private void requireInput() {
        if (Set.of(Environment.COMMON, "example").contains(environment.name())) {
            throw Failure.usageError("an environment cannot be named " + environment.name());
        }
        var others = Environment.all(environment.home()).stream().map(Environment::name).toList();
        if (environment.profile().isEmpty() && !environment.exists() && !others.isEmpty()) {
            throw Failure.usageError("set GDD_ENV to one of " + String.join(", ", others));
        }
        if (!environment.missingFiles().isEmpty()) {
            throw new Failure(
                    "%s was rendered from %s, which this clone lacks; copy it here, or create it empty if its settings are gone"
                            .formatted(service, String.join(", ", environment.missingFiles())));
        }
        settings.requireProfile();
        Kustomizations.requireNoOther(environment);
    }

    /** The only use of {@code .env}: it stops the step, and never changes its result. */
    private void requireProtections() {
        var manifest = new ManifestSettings(tree(NO_REGISTRY + service));
        new Protections(settings, manifest, environment.rendered()).require(service, _ -> false);
        var here = own.ofThisMachine();
        var lost =
                new ArrayList<>(
                        new Protections(here, manifest, environment.rendered()).missing(service));
        var name = "GDD_SERVICE_NAME";
        if (!here.value(name).isEmpty() && settings.value(name).isEmpty()) {
            lost.add(name);
        }
        lost.removeIf(settings::isChosen);
        if (!lost.isEmpty()) {
            throw new Failure(
                    "only .env sets %s, and nothing of that file is shipped"
                            .formatted(String.join(", ", lost)),
                    List.of(
                            "  Set it in %s, even if to nothing.".formatted(own.profileFile()),
                            "  A value for all environments that is no secret belongs into"
                                    + " .env.example."));
        }
    }

    /** What the user may expect of the files, and they do not have. */
    public List<String> warnings() {
        var warnings = new ArrayList<>(Manifests.warningsOfNewFile(fitted));
        warnings.addAll(settings.fileWarnings());
        warnings.addAll(own.misspelt());
        new SharedDatabase(environment.home(), fitted).warning().ifPresent(warnings::add);
        system.ifPresent(it -> warnings.addAll(it.warningsOfAddresses(ownValues())));
        system.ifPresent(
                it -> warnings.addAll(it.warningsOfAddressesIn(program.ownClasses().getFirst())));
        var ignored = settings.ignored().stream().filter(settings::isChosen).toList();
        if (!ignored.isEmpty()) {
            warnings.add(
                    "the Kubernetes files decide %s, not the profile; change it with a patch"
                            .formatted(String.join(", ", ignored)));
        }
        if (fitted.shipped().containsKey("JAVA_OPTS")) {
            warnings.add(
                    "an image has no start script, so it ignores JAVA_OPTS; use JAVA_TOOL_OPTIONS");
        }
        var identity = SystemOptions.IDENTITY.key();
        if (fitted.shipped().containsKey(identity) || fitted.isFromFile(identity)) {
            system.ifPresent(it -> warnings.addAll(it.warningsOfOwnIdentity(environment.name())));
        }
        if (program.isGateway()
                && settings.isGossip()
                && settings.remoteSeeds().isEmpty()
                && settings.systemSeeds().isEmpty()) {
            warnings.add(
                    "the gateway will find no service until GDD_MEM_SEED in %s names the headless Service of one, such as usersvc-headless"
                            .formatted(own.profileFile()));
        }
        return warnings;
    }

    /** A value at the root of a system may be meant for another program. */
    private Map<String, String> ownValues() {
        var values = new TreeMap<>(fitted.shipped());
        values.keySet().removeIf(name -> settings.origin(name).startsWith("../"));
        return values;
    }

    /** The settings that only {@code .env} has. */
    public List<String> leftAtHome() {
        return own.leftAtHome();
    }

    /** The settings that get another value than the present files have. */
    public List<String> changedSettings() {
        if (!environment.exists()) {
            return List.of();
        }
        var before =
                ContainerSettings.of(ManifestTree.read(environment.rendered()), service).texts();
        var after = ContainerSettings.of(tree(NO_REGISTRY + service), service).texts();
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .filter(name -> !Wiring.LISTS.contains(name))
                .filter(name -> !name.equals(SystemOptions.WIRING.key()))
                .distinct()
                .toList();
    }

    /** The folder with the static files of a gateway, if the settings name one. */
    public Optional<Path> staticFolder() {
        return Optional.of(environment.settings().value("GDD_GATEWAY_STATIC"))
                .filter(folder -> program.isGateway() && !folder.isEmpty())
                .map(environment.home()::resolve);
    }

    /** Writes the files for an image that was just built from the present classes. */
    public List<Manifests.Written> write(String image) {
        Manifests.requireValid(image);
        return write(image, wiring(), contracts(program));
    }

    /** Writes the files, and keeps their image. */
    public List<Manifests.Written> write() {
        return isPushed()
                ? write(
                        image(),
                        environment.fact("wiring of the image"),
                        environment.fact(CONTRACTS))
                : write(NO_REGISTRY + service, "", "");
    }

    /** A warning if {@link #write()} gives objects that do not fit their image. */
    public Optional<String> imageWarning() {
        var advice =
                "; run: "
                        + environment.command()
                        + (together.isEmpty() ? " push" : " push --one-process")
                        + " -r REPOSITORY";
        if (!isPushed()) {
            return Optional.of(service + " has no image yet" + advice);
        }
        return environment.fact("wiring of the image").equals(wiring())
                ? Optional.empty()
                : Optional.of(
                        "the image of "
                                + service
                                + " has other calls or queues than its code"
                                + advice);
    }

    private boolean isPushed() {
        return environment.exists() && !image().startsWith(NO_REGISTRY);
    }

    private String image() {
        return ManifestTree.read(environment.rendered()).container(service).at("image").text();
    }

    private String wiring() {
        return together.isEmpty()
                ? system.map(it -> hash(it.ownFacts())).orElse("")
                : hash(
                        together.stream()
                                .map(it -> it.folder() + it.wiring())
                                .sorted()
                                .toList()
                                .toString());
    }

    /** Whether the image of an environment is known to have other contracts than these classes. */
    public static boolean hasOtherContracts(Environment environment, Service built) {
        var pushed = environment.fact(CONTRACTS);
        return !pushed.isEmpty() && !pushed.equals(contracts(built));
    }

    private static String contracts(Service built) {
        return hash(
                built.ownClasses().stream()
                        .map(it -> it.resolve(Contract.FILE))
                        .filter(Files::isRegularFile)
                        .map(it ->
                                FileText.of(FileTree.read(it)).text().lines().toList().toString())
                        .sorted()
                        .collect(Collectors.joining()));
    }

    private List<Manifests.Written> write(String image, String wiring, String contracts) {
        var tree = tree(image);
        var manifest =
                new ManifestFile(environment.rendered(), tree.generatedObjects(), () -> tree);
        var objects = system.map(it -> it.objects(manifest, fitted)).orElse(manifest.objects());
        var body = YamlText.of(marked(objects));
        var files = new SettingsFiles(environment.home());
        var header =
                """
                # Written by "doudou svc render", so edits are lost. Change the profile, or add a patch to kustomization.yaml.
                # service: %s
                # profile: %s
                # settings: %s
                # wiring of the image: %s
                # contracts of the image: %s
                """
                        .formatted(
                                service,
                                String.join(
                                        ", ",
                                        settings.filesOfProfile().stream()
                                                .map(files::label)
                                                .toList()),
                                fingerprint(
                                        settings, new ManifestTree(body, environment.rendered())),
                                wiring,
                                contracts);
        if (!together.isEmpty()) {
            var programs = together.stream().map(Rendering::folder).sorted().toList();
            header += "# %s: %s\n".formatted(Environment.PROGRAMS, String.join(", ", programs));
        }
        var written = new ArrayList<Manifests.Written>();
        written.add(
                Kustomizations.write(environment.rendered(), header.replace(" \n", "\n") + body));
        Scraping.monitor(manifest, service)
                .ifPresent(it -> written.add(Kustomizations.writeMonitor(environment, it)));
        written.addAll(Kustomizations.create(environment));
        return written;
    }

    private ManifestTree tree(String image) {
        var text =
                new ManifestText(
                        service,
                        image,
                        fitted,
                        nonSecret,
                        live,
                        program.isGateway(),
                        together.isEmpty() && program.project().usesDatabase());
        return new ManifestTree(
                settings.isGossip() ? text.statefulSet() : text.deployment(),
                environment.rendered());
    }

    /** With the hash, any tool that applies a changed ConfigMap also replaces the pods. */
    private List<KubeObject> marked(List<KubeObject> objects) {
        var data =
                objects.stream()
                        .filter(it -> it.is("ConfigMap") && !SettingsStamp.isLive(it))
                        .map(it -> it.json().at("data").compact())
                        .collect(Collectors.joining());
        var path = new String[] {"spec", "template", "metadata", "annotations", "doudou.io/values"};
        return objects.stream()
                .map(new Ownership(service)::marked)
                .map(it ->
                        it.isWorkload()
                                ? it.with(Json.of(environment.name()), Environment.MARK)
                                        .with(Json.of(hash(data)), path)
                                : it)
                .toList();
    }

    /** Whether the settings of this machine are those that the files were rendered from. */
    static boolean isCurrent(Environment environment) {
        var tree = ManifestTree.read(environment.rendered());
        return fingerprint(environment.ofWorkload(Map.of()), tree)
                .equals(environment.fact("settings"));
    }

    /** Has only the name of a value that the files do not show, so that it tells no secret. */
    private static String fingerprint(PodSettings settings, ManifestTree rendered) {
        var shown =
                rendered.objects("ConfigMap").stream()
                        .flatMap(it -> it.at("data").keys().stream())
                        .toList();
        return hash(
                settings.names().stream()
                        .filter(it -> !settings.value(it).isEmpty())
                        .filter(it -> !it.matches("(\\w+__)?" + PodSettings.DATABASE))
                        .map(it ->
                                shown.contains(it) || PodSettings.isAdopted(it)
                                        ? it + "=" + settings.value(it)
                                        : it)
                        .collect(Collectors.joining("\n")));
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
