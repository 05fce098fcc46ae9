package io.doudou.cli.kube;

import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Repository;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.ExampleLogins;
import io.doudou.hosted.ProgramVariables;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A project's settings for its pods: the profile {@code .env.<GDD_ENV>} over {@code .env.example}
 * for an {@link Environment}, and over {@code .env} for a single manifest. They are divided into
 * those that pods can use, and those that are valid only on the developer's machine.
 */
final class PodSettings {

    static final String DATABASE = "GDD_DB_URL";
    static final String GOSSIP_KEY = "GDD_MEM_KEY";
    static final String MANAGE_PASS = "GDD_MANAGE_PASS";
    static final String MANAGE_ROLE = "GDD_MANAGE_ROLE";
    static final String LIVE_SETTINGS = "GDD_LIVE_SETTINGS";

    /** The suffix of a setting that names the file with a secret. */
    static final String FILE = "_FILE";

    /**
     * Where pods have the files of the Secret NAME-tls, with the names that cert-manager gives
     * them.
     */
    static final String TLS_FOLDER = "/tls/";

    private static final int PORT = 6060;
    private static final int MANAGE_PORT = 6061;

    /** Lower ports need privileges that pods do not have. */
    private static final int PORT_MIN = 1024;

    static final Duration STOP_DELAY = Duration.ofSeconds(10);

    private static final Option<Duration> GRACE =
            Option.duration("GDD_GRACE_TIMEOUT", Duration.ofSeconds(15));

    /** A loopback address, or a database in a file or in memory. */
    private static final Pattern LOCAL =
            Pattern.compile(
                    "(?i)(.*[^a-z0-9.-])?((?:doudou\\.)?localhost|127\\.\\d+\\.\\d+\\.\\d+|\\[?::1]?|0\\.0\\.0\\.0)"
                        + "([^a-z0-9.-].*)?|jdbc:(h2|sqlite):.*");

    /** Settings that the manifests set themselves, or that are useless in a container. */
    private static final Set<String> MACHINE_SETTINGS =
            Set.of(
                    "GDD_ENV",
                    "GDD_GATEWAY_STATIC",
                    "GDD_HOST",
                    "GDD_PORT",
                    "GDD_MODE",
                    "GDD_HTTP_ADVERTISE",
                    "GDD_HTTP_TLS_CERTIFICATE",
                    "GDD_HTTP_TLS_KEY",
                    LIVE_SETTINGS,
                    "GDD_LOG_PATH",
                    "GDD_MANAGE_ENABLE",
                    "GDD_MANAGE_PORT",
                    "GDD_STOP_DELAY",
                    "GDD_GRACE_TIMEOUT",
                    "GDD_MEM_BIND",
                    "GDD_MEM_HOST",
                    "GDD_MEM_MEMBERS_FILE",
                    "GDD_MEM_MEMORY",
                    "GDD_MEM_NAME",
                    "GDD_MEM_PORT",
                    "GDD_MEM_SEED",
                    "H2_EXAMPLE_ROWS");

    /** Those of the settings above that the manifests take over in some form. */
    private static final Set<String> ADOPTED =
            Set.of(
                    "GDD_GATEWAY_STATIC",
                    "GDD_PORT",
                    "GDD_MODE",
                    "GDD_GRACE_TIMEOUT",
                    "GDD_MEM_SEED");

    private static final String EXAMPLE = "example";

    /** No secret, even under a name such as {@code GDD_LOGIN_COOKIE}. */
    private static final Pattern SWITCH_OR_TIME = Pattern.compile("true|false|\\d{1,4}(ms|s|m|h)");

    private final Path project;
    private final SettingsFiles files;
    private final Source source;
    private final Map<String, String> shipped = new TreeMap<>();
    private final List<String> examples = new ArrayList<>();
    private final List<String> local = new ArrayList<>();

    /** For one process: the setting that each variable stands for. Otherwise empty. */
    private final Map<String, Part> parts = new TreeMap<>();

    /** A setting of one of the programs in a process. */
    private record Part(PodSettings settings, String name) {}

    /**
     * Where the values come from.
     *
     * @param base the files below the profile
     * @param chosen the names to which the profile or the process give a value, even an empty one
     * @param isCommitted whether the base is {@code .env.example}
     */
    private record Source(
            String profile,
            List<Path> base,
            Function<String, Optional<String>> values,
            Predicate<String> chosen,
            boolean isCommitted) {}

    /**
     * Reads {@code .env} and the profile.
     *
     * @param environment overrides the files, but only for names that occur in them and for the
     *     database URL
     */
    PodSettings(Path project, Map<String, String> environment) {
        this(project, ofMachine(project, environment));
    }

    private PodSettings(Path project, Source source) {
        this.project = project;
        this.files = new SettingsFiles(project);
        this.source = source;
        for (var name : names()) {
            var value = value(name);
            if (!value.isEmpty() && (!MACHINE_SETTINGS.contains(name) || isMountedTls(name))) {
                classify(name, value);
            }
        }
    }

    private static Source ofMachine(Path project, Map<String, String> environment) {
        var settings = Failure.ifInvalid(() -> Settings.load(new String[0], environment, project));
        var profile = settings.get(Settings.ENVIRONMENT);
        var files = new SettingsFiles(project);
        var own = variables(profile.isEmpty() ? List.of() : files.named(".env." + profile));
        return new Source(
                profile,
                files.named(".env"),
                settings::text,
                name -> own.containsKey(name) || environment.containsKey(name),
                false);
    }

    /**
     * Reads {@code .env.example} and the profile, and never {@code .env}.
     *
     * @param overrides as the environment of the constructor
     */
    static PodSettings committed(Path project, String profile, Map<String, String> overrides) {
        for (var name : List.of(EXAMPLE, profile)) {
            // Only this reports a file that is malformed.
            var selecting = Map.of(Settings.ENVIRONMENT.key(), name);
            var _ = Failure.ifInvalid(() -> Settings.load(new String[0], selecting, project));
        }
        var files = new SettingsFiles(project);
        var base = within(files, EXAMPLE);
        var own = variables(profile.isEmpty() ? List.of() : within(files, profile));
        own.putAll(overrides);
        var all = variables(base);
        all.putAll(own);
        Function<String, Optional<String>> values = name -> Optional.ofNullable(all.get(name));
        return new PodSettings(project, new Source(profile, base, values, own::containsKey, true));
    }

    /** For a clone that lacks the profile, without which the example's values would be wrong. */
    static PodSettings withoutFiles(Path project, Map<String, String> overrides) {
        Function<String, Optional<String>> values = it -> Optional.ofNullable(overrides.get(it));
        return new PodSettings(
                project, new Source("", List.of(), values, overrides::containsKey, true));
    }

    private static List<Path> within(SettingsFiles files, String profile) {
        return files.named(".env." + profile).stream().filter(it -> isShipped(files, it)).toList();
    }

    private static Map<String, String> variables(List<Path> nearestFirst) {
        var variables = new HashMap<String, String>();
        nearestFirst.reversed().forEach(file -> variables.putAll(SettingsFiles.variables(file)));
        return variables;
    }

    /**
     * A copy for a program that has no use for some settings.
     *
     * @param secrets those that it needs, whether or not they have a value yet
     */
    PodSettings fitted(Set<String> unused, Set<String> secrets) {
        var copy = new PodSettings(project, source);
        copy.shipped.keySet().removeAll(unused);
        copy.examples.removeAll(unused);
        copy.examples.addAll(secrets);
        return copy;
    }

    /**
     * The settings of a process with several programs.
     *
     * @param programs by their names
     */
    static PodSettings joined(JoinedNames names, Map<String, PodSettings> programs) {
        var front = Objects.requireNonNull(programs.get(names.front()));
        var none = new Source(front.profile(), List.of(), _ -> Optional.empty(), _ -> false, true);
        var joined = new PodSettings(front.project, none);
        programs.forEach((program, own) -> joined.add(own, name -> names.of(program, name)));
        return joined;
    }

    private void add(PodSettings own, Function<String, Optional<String>> variable) {
        for (var name : Stream.concat(own.names().stream(), own.examples.stream()).toList()) {
            variable.apply(name).ifPresent(it -> parts.putIfAbsent(it, new Part(own, name)));
        }
        own.shipped.forEach(
                (name, value) -> variable.apply(name).ifPresent(it -> shipped.put(it, value)));
        own.examples.forEach(name -> variable.apply(name).ifPresent(examples::add));
    }

    /** Asks the program whose setting a variable is. */
    private <T> Optional<T> ofPart(String name, BiFunction<PodSettings, String, T> question) {
        return Optional.ofNullable(parts.get(name)).map(it -> question.apply(it.settings, it.name));
    }

    /** The settings of the files alone, of the profile that the environment selects. */
    static PodSettings ofProfile(Path project, Map<String, String> environment) {
        var key = Settings.ENVIRONMENT.key();
        var profile = environment.getOrDefault(key, "");
        return new PodSettings(project, profile.isEmpty() ? Map.of() : Map.of(key, profile));
    }

    private boolean isMountedTls(String name) {
        return name.startsWith("GDD_HTTP_TLS_") && value(name).startsWith(TLS_FOLDER);
    }

    /** Whether the pods serve with the certificate in {@link #TLS_FOLDER}. */
    boolean hasMountedTls() {
        return isMountedTls("GDD_HTTP_TLS_CERTIFICATE");
    }

    /**
     * Whether {@code svc deploy} admits the service's callers, of which the system's gateway is the
     * only way in.
     */
    boolean isBehindGateway() {
        var system =
                SystemFolder.around(project)
                        .filter(BuiltSystem::hasModel)
                        .map(it -> Repository.in(it.root()));
        return system.filter(it -> it.whole().modules().stream().anyMatch(it::isGateway))
                .isPresent();
    }

    /** The names in the files. */
    Set<String> names() {
        if (!parts.isEmpty()) {
            return new TreeSet<>(parts.keySet());
        }
        var names = new TreeSet<>(Set.of(DATABASE));
        readFiles()
                .filter(file -> isShipped(files, file))
                .forEach(file -> names.addAll(SettingsFiles.variables(file).keySet()));
        names.remove(ShippedSettings.ACCEPT);
        return names;
    }

    /** All settings in the files that have a value. */
    Map<String, String> values() {
        var values = new TreeMap<String, String>();
        names().forEach(name -> values.put(name, value(name)));
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private Stream<Path> readFiles() {
        return Stream.concat(filesOfProfile().stream(), source.base().stream());
    }

    private static boolean isShipped(SettingsFiles files, Path file) {
        return files.isShared() || !files.label(file).startsWith("../");
    }

    /** The nearest file that has a setting, such as {@code ../.env.prod}; empty if none has. */
    String origin(String name) {
        return readFiles()
                .filter(file -> SettingsFiles.variables(file).containsKey(name))
                .findFirst()
                .map(files::label)
                .orElse("");
    }

    /** Whether the profile or the process sets it, even to nothing. */
    boolean isChosen(String name) {
        return ofPart(name, PodSettings::isChosen).orElseGet(() -> source.chosen().test(name));
    }

    /** Whether the manifests take a setting over in another form than its text. */
    static boolean isAdopted(String name) {
        return ADOPTED.contains(name);
    }

    /** The settings that no pod gets, because the manifests decide them. */
    List<String> ignored() {
        return names().stream()
                .filter(name -> MACHINE_SETTINGS.contains(name) && !isAdopted(name))
                .filter(name -> !value(name).isEmpty() && !shipped.containsKey(name))
                .toList();
    }

    /** One sentence for each file above the project with values that the pods will not get. */
    List<String> fileWarnings() {
        var warnings = new ArrayList<>(files.warnings(profile()));
        for (var file : readFiles().toList()) {
            var lost = new TreeSet<>(SettingsFiles.variables(file).keySet());
            lost.removeAll(names());
            lost.removeAll(MACHINE_SETTINGS);
            lost.remove(ShippedSettings.ACCEPT);
            if (!lost.isEmpty()) {
                warnings.add(
                        "%s sets %s, but is shipped only within a repository that has doudou.defaults 0.3.0; copy the values to the service's folder"
                                .formatted(files.label(file), String.join(", ", lost)));
            }
        }
        return warnings;
    }

    private void classify(String name, String value) {
        if (isOfThisMachine(name) && !ExampleLogins.isExample(value)) {
            local.add(name);
        } else if (isExample(name)) {
            examples.add(name);
        } else {
            shipped.put(name, value);
        }
    }

    /** Every reader of the repository knows a secret in {@code .env.example}. */
    private boolean isExample(String name) {
        return ExampleLogins.isExample(value(name))
                || (source.isCommitted() && !isChosen(name) && looksSecret(name));
    }

    /** In the profile of an environment, a loopback address may mean a sidecar. */
    private boolean isOfThisMachine(String name) {
        return isLocal(value(name))
                && !(source.isCommitted() && isChosen(name) && !name.equals(DATABASE));
    }

    /** A list is local only if all its entries are. Commas in a query or JDBC URL make no list. */
    private static boolean isLocal(String value) {
        return LOCAL.matcher(value).matches()
                && (value.startsWith("jdbc:")
                        || Stream.of(value.replaceFirst("\\?[^:]*$", "").split(","))
                                .filter(entry -> !entry.isBlank())
                                .allMatch(LOCAL.asMatchPredicate()));
    }

    /** Names of shipped lists that have an address of the developer's machine among others. */
    List<String> partlyLocal() {
        return shipped.keySet().stream().filter(it -> LOCAL.matcher(value(it)).matches()).toList();
    }

    /** Stops if the profile has no file while others have one, which suggests a misspelling. */
    void requireProfile() {
        if (profile().isEmpty() || !filesOfProfile().isEmpty()) {
            return;
        }
        var others = profileFiles();
        if (!others.isEmpty()) {
            throw new Failure(
                    "there is no .env.%s, only %s; correct GDD_ENV, or create the file"
                            .formatted(profile(), String.join(", ", others)));
        }
    }

    /** The names of the files of all profiles, such as {@code .env.prod}. */
    List<String> profileFiles() {
        var folders = files.isShared() ? files.folders() : List.of(project);
        return folders.stream().flatMap(each -> profilesIn(each).stream()).distinct().toList();
    }

    private static List<String> profilesIn(Path folder) {
        try (var files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches("\\.env\\.(?!example$)[\\w-]+"))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new Failure("cannot read " + folder + ": " + unreadable, unreadable);
        }
    }

    /** As for a running service, they may be above the project. */
    List<Path> filesOfProfile() {
        if (!parts.isEmpty()) {
            return parts.values().stream()
                    .map(Part::settings)
                    .distinct()
                    .flatMap(it -> it.filesOfProfile().stream())
                    .distinct()
                    .sorted()
                    .toList();
        }
        return profile().isEmpty() ? List.of() : files.named(".env." + profile());
    }

    /** Whether a profile is chosen, and leaves the value of a setting to {@code .env}. */
    boolean isInherited(String name) {
        return !profile().isEmpty()
                && !value(name).isEmpty()
                && filesOfProfile().stream()
                        .noneMatch(file -> SettingsFiles.variables(file).containsKey(name));
    }

    /** The settings that pods can use, secret or not. */
    Map<String, String> shipped() {
        return shipped;
    }

    /**
     * Whether the pods are to read a secret from a file, which a variable of its name would hide.
     */
    boolean isFromFile(String name) {
        return shipped.containsKey(name + FILE);
    }

    /** Whether name or value show that a setting is secret, however its option is declared. */
    boolean looksSecret(String name) {
        return ofPart(name, PodSettings::looksSecret).orElseGet(() -> hasCredential(name));
    }

    private boolean hasCredential(String name) {
        return CredentialPatterns.match(name, value(name))
                && !(source.isCommitted() && SWITCH_OR_TIME.matcher(value(name)).matches());
    }

    /** Names of secrets that pods need, and that have no value yet, or only that of an example. */
    List<String> examples() {
        return examples;
    }

    /** The name of the profile; empty if there is none. */
    String profile() {
        return source.profile();
    }

    /** Whether a setting is missing, or has a value that is only for the developer's machine. */
    boolean isUnusable(String name) {
        return ofPart(name, PodSettings::isUnusable)
                .orElseGet(() -> value(name).isEmpty() || isExample(name) || isOfThisMachine(name));
    }

    /** Names of settings whose addresses lead to the developer's machine only. */
    List<String> local() {
        return local;
    }

    int port() {
        var text = value("GDD_PORT");
        var chosen = text.matches("\\d{1,5}") ? Integer.parseInt(text) : PORT;
        return chosen < PORT_MIN ? PORT : chosen;
    }

    /** The port of the management pages: never that of the services. */
    int managePort() {
        return port() == MANAGE_PORT ? MANAGE_PORT + 1 : MANAGE_PORT;
    }

    /** The prefix of all paths, including those of the health checks. */
    String rootPath() {
        var name = "GDD_ROUTE_ROOT_PATH";
        var ofFront = ProgramVariables.prefix(BuiltSystem.nameOf(project)) + name;
        return value(parts.containsKey(ofFront) ? ofFront : name);
    }

    Duration grace() {
        var only = Map.of(GRACE.key(), value(GRACE.key()));
        return Failure.ifInvalid(() -> Settings.read(new String[0], only, project).get(GRACE));
    }

    /** Whether the nodes find each other by gossip. */
    boolean isGossip() {
        return value("GDD_REGISTRY").isEmpty()
                ? value("GDD_MODE").equals("micro")
                : isRegistry("gossip");
    }

    /** The headless Services of all programs of the project's system; none outside a system. */
    List<String> systemSeeds() {
        return SystemFolder.around(project).stream()
                .flatMap(system -> Project.containing(system.root()).homes().stream())
                .map(home -> Manifests.serviceName(home) + "-headless")
                .toList();
    }

    /** The seeds that are not on the developer's machine. */
    List<String> remoteSeeds() {
        return Stream.of(value("GDD_MEM_SEED").split(","))
                .map(String::strip)
                .filter(seed -> !seed.isEmpty() && !isLocal(seed))
                .toList();
    }

    /** Whether the settings select this registry. */
    boolean isRegistry(String name) {
        return List.of(value("GDD_REGISTRY").split("\\s*,\\s*")).contains(name);
    }

    /** The value of a setting; empty if it has none. */
    String value(String name) {
        return ofPart(name, PodSettings::value)
                .orElseGet(() -> source.values().apply(name).orElse("").strip());
    }
}
