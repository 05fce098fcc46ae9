package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.DeclaredName;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Names;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Kubernetes manifests of a project: {@code usersvc_deployment.yaml} and {@code
 * usersvc_statefulset.yaml}, which projects have in place of an {@link Environment} up to the
 * defaults 0.5.0. Both are generated once; after that the user owns them, and only their image is
 * updated.
 */
public final class Manifests {

    private static final Pattern IMAGE = Pattern.compile("[\\w][\\w.:/@-]*");
    private static final int NAME_CHARS_MAX = 50;
    private static final String SIGNING_KEYS = "GDD_LOGIN_SIGNING_KEYS";

    /** How a manifest was changed. */
    public enum Change {
        CREATED,
        UPDATED,
        UNCHANGED
    }

    /** A file, and what was done with it. */
    public record Written(Path file, Change change) {}

    private final Path project;
    private final String service;
    private final PodSettings settings;
    private final Supplier<Set<String>> declared;
    private final Supplier<Set<String>> live;
    private final boolean isGateway;
    private final boolean hasDatabase;

    /**
     * @param project the folder with the service's {@code .env}
     * @param service the result of {@link #serviceName}
     * @param environment its {@code GDD_ENV} selects the profile
     * @param declared the result of {@link DeclaredOptions#nonSecret}; asked only for new files
     */
    public Manifests(
            Path project,
            String service,
            Map<String, String> environment,
            Supplier<Set<String>> declared) {
        this(
                project,
                service,
                PodSettings.ofProfile(project, environment),
                declared,
                Set::of,
                false,
                false);
    }

    private Manifests(
            Path project,
            String service,
            PodSettings settings,
            Supplier<Set<String>> declared,
            Supplier<Set<String>> live,
            boolean isGateway,
            boolean hasDatabase) {
        this.project = project;
        this.service = service;
        this.settings = settings;
        this.declared = declared;
        this.live = live;
        this.isGateway = isGateway;
        this.hasDatabase = hasDatabase;
    }

    /** The same manifests for a program that is a gateway. */
    public Manifests ofGateway() {
        return new Manifests(project, service, settings, declared, live, true, hasDatabase);
    }

    /** The same manifests for a program that has a database, or has none. */
    public Manifests withDatabase(boolean has) {
        return new Manifests(project, service, settings, declared, live, isGateway, has);
    }

    /**
     * The same manifests with a ConfigMap for live settings.
     *
     * @param names the result of {@link DeclaredOptions#live}; asked only for new files
     */
    public Manifests withLive(Supplier<Set<String>> names) {
        return new Manifests(project, service, settings, declared, names, isGateway, hasDatabase);
    }

    /** The folder with the static files of a gateway, if the profile names one. */
    public Optional<Path> staticFolder() {
        return Optional.of(settings.value("GDD_GATEWAY_STATIC"))
                .filter(folder -> isGateway && !folder.isEmpty())
                .map(project::resolve);
    }

    /**
     * Compares the profile with the manifest that would be deployed, and returns warnings.
     *
     * @throws Failure when a protection of the profile would be missing or differ in the cluster,
     *     or the profile seems misspelled
     */
    public List<String> check() {
        settings.requireProfile();
        var warnings = new ArrayList<>(compare());
        warnings.addAll(settings.fileWarnings());
        var profile = settings.profile();
        if (!profile.isEmpty() && settings.filesOfProfile().isEmpty()) {
            warnings.add("there is no .env." + profile + ", so the settings of .env are shipped");
        }
        if (isGateway
                && settings.isGossip()
                && settings.remoteSeeds().isEmpty()
                && settings.systemSeeds().isEmpty()
                && chosen(project, service, settings).isEmpty()) {
            warnings.add(
                    "the gateway will find no service until GDD_MEM_SEED in %s also names the headless Service of one, such as usersvc-headless"
                            .formatted(statefulSet(project, service).getFileName()));
        }
        if (settings.isInherited(SIGNING_KEYS)) {
            warnings.add(
                    "%s comes from .env, so whoever has that file can sign tokens for the cluster; put another key into .env.%s"
                            .formatted(SIGNING_KEYS, profile));
        }
        return warnings;
    }

    private List<String> compare() {
        var existing = chosen(project, service, settings);
        if (existing.isEmpty()) {
            protectionsOfNewFile().require(service, _ -> false);
            return warningsOfNewFile(settings);
        }
        try {
            return compare(existing.get());
        } catch (Failure failure) {
            if (!ManifestTree.isNotYaml(failure) || protectionsOfNewFile().hasAny()) {
                throw failure;
            }
            return List.of(
                    failure.message() + ", unless it is a template; its settings are not checked");
        }
    }

    static List<String> warningsOfNewFile(PodSettings settings) {
        var local =
                settings.partlyLocal().stream()
                        .map(name -> name + " is shipped whole, with its address of this machine");
        var paths =
                settings.shipped().keySet().stream()
                        .filter(name -> name.endsWith(PodSettings.FILE))
                        .map(name ->
                                name
                                        + " is shipped as a path; mount the file there,"
                                        + " under volumes and volumeMounts");
        return Stream.concat(local, paths).toList();
    }

    /** The settings that new manifests take from {@code .env}, and that a clone would not have. */
    public List<String> uncommitted() {
        var committed = PodSettings.committed(project, settings.profile(), Map.of());
        return settings.shipped().keySet().stream()
                .filter(name -> !committed.value(name).equals(settings.value(name)))
                .toList();
    }

    private Protections protectionsOfNewFile() {
        // The check does not depend on whether a value is in the ConfigMap or in the Secret.
        var text =
                new ManifestText(
                        service, service, settings, Set.of(), Set.of(), isGateway, hasDatabase);
        var manifest = settings.isGossip() ? text.statefulSet() : text.deployment();
        var file = deployment(project, service);
        return new Protections(
                settings, new ManifestSettings(new ManifestTree(manifest, file)), file);
    }

    private List<String> compare(Path file) {
        var protections = new Protections(settings, ManifestSettings.read(file), file);
        // Only the cluster knows its Secret, so svc deploy checks these again.
        protections.require(
                service, name -> settings.looksSecret(name) && !settings.value(name).isEmpty());
        var warnings = new ArrayList<>(protections.differences());
        new SecondProfile(project, service, settings, file).check().ifPresent(warnings::add);
        return warnings;
    }

    /**
     * Sets the image in the manifests. If neither exists, both are created; a deleted one is not
     * recreated while the other exists.
     *
     * @param image such as {@code registry.example/usersvc:v1}
     * @throws Failure when a file cannot be read or written, or has no image
     */
    public List<Written> write(String image) {
        requireValid(image);
        var files = List.of(deployment(project, service), statefulSet(project, service));
        var existing = files.stream().filter(Files::exists).toList();
        if (!existing.isEmpty()) {
            return existing.stream().map(file -> update(file, service, image)).toList();
        }
        var text =
                new ManifestText(
                        service,
                        image,
                        settings,
                        declared.get(),
                        live.get(),
                        isGateway,
                        hasDatabase);
        return List.of(
                create(deployment(project, service), text.deployment()),
                create(statefulSet(project, service), text.statefulSet()));
    }

    static void requireValid(String image) {
        if (!IMAGE.matcher(image).matches()) {
            throw new Failure("'" + image + "' is not a valid image name");
        }
    }

    /**
     * The name of a project's service in Kubernetes, and of its files: {@code GDD_SERVICE_NAME},
     * else its {@link DeclaredName}, else the name that {@code doudou svc init} gives a project in
     * this folder; always in lower case, with dashes for what the DNS does not allow, and cut to 50
     * characters.
     */
    public static String serviceName(Path project) {
        return serviceName(project, DeclaredName.binds(project));
    }

    /** A warning if newer defaults would give the service another name. */
    public static Optional<String> comingName(Path project) {
        return Optional.of(serviceName(project, true))
                .filter(name -> !name.equals(serviceName(project)))
                .map(name ->
                        "with doudou.defaults %s, the package and the image are named %s, as in @Service"
                                .formatted(StricterRule.DECLARED_NAME.since(), name));
    }

    private static String serviceName(Path project, boolean asDeclared) {
        var rendered = Environment.all(project).stream().findFirst();
        var settings =
                rendered.isPresent()
                        ? PodSettings.committed(project, "", Map.of())
                        : new PodSettings(project, Map.of());
        return label(
                Optional.ofNullable(settings.shipped().get("GDD_SERVICE_NAME"))
                        // The folder of a clone may have any name.
                        .or(() -> rendered.map(it -> it.fact("service")))
                        .or(() -> asDeclared ? declared(project) : Optional.empty())
                        .orElseGet(() -> ofFolder(project)));
    }

    /**
     * Once there are manifests, a declared name counts only if it is theirs, so that no second
     * deployment appears.
     */
    private static Optional<String> declared(Path project) {
        var names = DeclaredName.all(project);
        var files =
                Optional.ofNullable(project.toFile().list()).stream()
                        .flatMap(Stream::of)
                        .filter(file -> file.matches(".*_(deployment|statefulset)\\.yaml"))
                        .toList();
        return names.stream()
                .filter(name ->
                        files.isEmpty()
                                ? names.size() == 1
                                : files.stream()
                                        .anyMatch(file -> file.startsWith(label(name) + "_")))
                .findFirst();
    }

    public static String label(String name) {
        var label = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        var cut = label.substring(0, Math.min(label.length(), NAME_CHARS_MAX));
        var valid = cut.replaceAll("^[^a-z]+|-+$", "");
        if (valid.isEmpty()) {
            throw new Failure(
                    "no name for Kubernetes can be made of '"
                            + name
                            + "'; set GDD_SERVICE_NAME in .env to one that begins with a letter");
        }
        return valid;
    }

    private static String ofFolder(Path project) {
        var folder = project.toAbsolutePath().normalize().getFileName();
        return Names.of(folder == null ? "" : folder.toString(), Optional.empty()).service();
    }

    /** The file for a service whose nodes need not know each other. */
    public static Path deployment(Path project, String service) {
        return project.resolve(service + "_deployment.yaml");
    }

    /** The file for a service whose nodes find each other by gossip. */
    public static Path statefulSet(Path project, String service) {
        return project.resolve(service + "_statefulset.yaml");
    }

    /**
     * The manifest to use: the one that exists, or if both do, the one that suits the settings.
     *
     * @throws Failure when there is none
     */
    public static Path chosen(Path project, String service, Map<String, String> environment) {
        var none =
                "there are no Kubernetes files in %s; doudou svc push -r REPOSITORY writes them"
                        .formatted(project);
        return existing(project, service, environment).orElseThrow(() -> new Failure(none));
    }

    /** As {@link #chosen}; empty if there is none. */
    public static Optional<Path> existing(
            Path project, String service, Map<String, String> environment) {
        return chosen(project, service, PodSettings.ofProfile(project, environment));
    }

    private static Optional<Path> chosen(Path project, String service, PodSettings settings) {
        var files = List.of(deployment(project, service), statefulSet(project, service));
        return (settings.isGossip() ? files.reversed() : files)
                .stream().filter(Files::exists).findFirst();
    }

    private static Written create(Path file, String text) {
        try {
            Files.writeString(file, text, UTF_8);
            return new Written(file, Change.CREATED);
        } catch (IOException failure) {
            throw new Failure("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    private static Written update(Path file, String service, String image) {
        var notYaml = file + " is not YAML, so it keeps its old image; set it by hand to " + image;
        var tree = ManifestTree.readToEdit(file).orElseThrow(() -> new Failure(notYaml));
        var noImage = file + " has no container with an image; set it by hand to " + image;
        var after =
                tree.replace(tree.container(service).at("image"), image)
                        .orElseThrow(() -> new Failure(noImage));
        try {
            if (Arrays.equals(after, Files.readAllBytes(file))) {
                return new Written(file, Change.UNCHANGED);
            }
            Files.write(file, after);
            return new Written(file, Change.UPDATED);
        } catch (IOException failure) {
            throw new Failure("cannot change " + file + ": " + failure.getMessage(), failure);
        }
    }
}
