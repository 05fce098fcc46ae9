package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;
import io.doudou.codec.tree.Json;
import io.doudou.contract.Contract;
import io.doudou.option.MisspeltSettings;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.Wiring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final String SIGNING_KEYS = "GDD_LOGIN_SIGNING_KEYS";

    /** Addresses of this machine in the example of a new project, which pods do without. */
    private static final Set<String> DISPENSABLE =
            Set.of(PodSettings.DATABASE, "GDD_LOGIN_KEY_SET", "GDD_HTTP_TRUSTED_PROXIES");

    private final Environment environment;
    private final Service program;
    private final String service;
    private final Optional<DeployedSystem> system;
    private final PodSettings settings;
    private final PodSettings fitted;
    private final Set<String> nonSecret;
    private final Set<String> live;
    private final List<String> misspelt;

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
        try (var options = DeclaredOptions.of(program)) {
            this.nonSecret = options.nonSecret();
            this.live = options.live();
            var unknown =
                    settings.shipped().keySet().stream()
                            .filter(it -> !options.names().contains(it))
                            .filter(isOfAnother.negate());
            this.misspelt = MisspeltSettings.among(unknown.toList(), List.copyOf(options.names()));
            var missing = missing(options);
            var secrets = missing.stream().filter(Predicate.not(this::isPlain)).toList();
            this.fitted = settings.fitted(unused(options, isOfAnother), Set.copyOf(secrets));
            requireValues(options, missing.stream().filter(this::isPlain).toList());
        }
        requireProtections();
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

    private List<String> missing(DeclaredOptions options) {
        return options.required().stream()
                .filter(key -> options.spellings(key).stream().allMatch(settings::isUnusable))
                .toList();
    }

    private boolean isPlain(String name) {
        return nonSecret.contains(name) && !settings.looksSecret(name);
    }

    /** The secrets at the root of a system that are meant for other programs. */
    private Set<String> unused(DeclaredOptions options, Predicate<String> isOfAnother) {
        var names = options.names();
        return settings.names().stream()
                .filter(name -> !isPlain(name) && settings.origin(name).startsWith("../"))
                .filter(
                        name ->
                                switch (name) {
                                    case SIGNING_KEYS ->
                                            system.filter(DeployedSystem::hasOtherIssuer)
                                                    .isPresent();
                                    case PodSettings.DATABASE -> !program.project().usesDatabase();
                                    default -> !names.contains(name) && isOfAnother.test(name);
                                })
                .collect(Collectors.toSet());
    }

    private void requireValues(DeclaredOptions options, List<String> missing) {
        var values = new TreeMap<>(fitted.shipped());
        settings.names().stream()
                .filter(PodSettings::isAdopted)
                .forEach(name -> values.put(name, settings.value(name)));
        var mistakes = new ArrayList<>(options.mistakes(values, settings::origin));
        missing.stream()
                .filter(name -> !settings.local().contains(name))
                .forEach(name -> mistakes.add(name + " is required; set it in " + profileFile()));
        for (var name : settings.local()) {
            if (!DISPENSABLE.contains(name)) {
                mistakes.add(
                        "%s is an address of this machine (from %s); set it in %s, even if to nothing"
                                .formatted(name, settings.origin(name), profileFile()));
            }
        }
        if (!mistakes.isEmpty()) {
            throw new Failure(
                    "%s cannot run with the settings for %s".formatted(service, environment.name()),
                    mistakes.stream().map(it -> "  " + it).toList());
        }
    }

    private String profileFile() {
        return environment.profile().isEmpty()
                ? ".env.prod, with GDD_ENV=prod"
                : ".env." + environment.profile();
    }

    /** The only use of {@code .env}: it stops the step, and never changes its result. */
    private void requireProtections() {
        var manifest = new ManifestSettings(tree(NO_REGISTRY + service));
        new Protections(settings, manifest, environment.rendered()).require(service, _ -> false);
        var here = ofThisMachine();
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
                            "  Set it in %s, even if to nothing.".formatted(profileFile()),
                            "  A value for all environments that is no secret belongs into"
                                    + " .env.example."));
        }
    }

    private PodSettings ofThisMachine() {
        return new PodSettings(
                environment.home(), Map.of(Settings.ENVIRONMENT.key(), environment.profile()));
    }

    /** What the user may expect of the files, and they do not have. */
    public List<String> warnings() {
        var warnings = new ArrayList<>(Manifests.warningsOfNewFile(fitted));
        warnings.addAll(settings.fileWarnings());
        warnings.addAll(misspelt);
        system.ifPresent(it -> warnings.addAll(it.warningsOfAddresses(ownValues())));
        system.ifPresent(
                it -> warnings.addAll(it.warningsOfAddressesIn(program.ownClasses().getFirst())));
        var ignored = settings.ignored().stream().filter(settings::isChosen).toList();
        if (!ignored.isEmpty()) {
            warnings.add(
                    "the Kubernetes files decide %s, not the profile; change it with a patch"
                            .formatted(String.join(", ", ignored)));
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
                            .formatted(profileFile()));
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
        var names = settings.names();
        return ofThisMachine().shipped().keySet().stream()
                .filter(name -> !names.contains(name) || settings.value(name).isEmpty())
                .filter(name -> !settings.isChosen(name))
                .toList();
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
        return Optional.of(settings.value("GDD_GATEWAY_STATIC"))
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
        var advice = "; run: " + environment.command() + " push -r REPOSITORY";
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
        return system.map(it -> hash(it.ownFacts())).orElse("");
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
                        .map(
                                it ->
                                        FileText.of(FileTree.read(it))
                                                .text()
                                                .lines()
                                                .toList()
                                                .toString())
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
                        program.project().usesDatabase());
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
                .map(
                        it ->
                                it.isWorkload()
                                        ? it.with(Json.of(environment.name()), Environment.MARK)
                                                .with(Json.of(hash(data)), path)
                                        : it)
                .toList();
    }

    /** Whether the settings of this machine are those that the files were rendered from. */
    static boolean isCurrent(Environment environment) {
        var tree = ManifestTree.read(environment.rendered());
        return fingerprint(environment.settings(), tree).equals(environment.fact("settings"));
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
                        .filter(it -> !it.equals(PodSettings.DATABASE))
                        .map(
                                it ->
                                        shown.contains(it) || PodSettings.isAdopted(it)
                                                ? it + "=" + settings.value(it)
                                                : it)
                        .collect(Collectors.joining("\n")));
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
