package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.Wiring;
import io.doudou.wiring.local.LocalPostgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a system's programs on a plain machine. As for pods, they follow from {@code
 * .env.example} and the profile, and never from {@code .env}. The example's addresses stay, because
 * they describe a system on one machine.
 */
public final class MachineSettings {

    private static final String STATIC_FILES = "GDD_GATEWAY_STATIC";
    private static final String KEY_SET = "GDD_LOGIN_KEY_SET";
    private static final String LOOPBACK = "127\\.0\\.0\\.1|localhost";
    private static final String MANAGE_PORT = "GDD_MANAGE_PORT";

    /** Without one of these, a program admits other callers than on the developer's machine. */
    private static final Pattern PROTECTION =
            Pattern.compile(
                    "GDD_(LOGIN_(?!SIGNING_KEYS|KEY_SET).*|RATE_.*|GATEWAY_SERVICES|SERVICE_NAME)");

    private final SystemKeys keys;
    private final Map<String, Program> programs = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    private record Program(
            Service built,
            DeployedSystem place,
            Map<String, String> values,
            FittedSettings settings) {

        String name() {
            return place.program().name();
        }

        boolean hasStaticFiles() {
            return !settings.fitted().value(STATIC_FILES).isEmpty();
        }

        boolean hasOwnKeySet() {
            return settings.fitted().isChosen(KEY_SET);
        }

        boolean isGateway() {
            return place.program().has(SystemProgram.Trait.GATEWAY);
        }

        boolean has(String setting) {
            return Stream.of(setting, setting + PodSettings.FILE).anyMatch(values::containsKey);
        }
    }

    /**
     * @param keys gets those that are missing
     */
    public MachineSettings(SystemKeys keys) {
        this.keys = keys;
    }

    /** The name of the file at the root that keeps the keys of a profile. */
    public static String keysFile(String profile) {
        return ".env." + profile + ".keys";
    }

    /**
     * Adds a program.
     *
     * @param isOfAnother whether another program of the system declares a setting
     * @throws Failure if a setting is missing or wrong
     */
    public void add(
            Environment environment,
            Service built,
            DeployedSystem place,
            Predicate<String> isOfAnother) {
        var settings = new FittedSettings(environment, built, Optional.of(place), isOfAnother);
        var program = new Program(built, place, values(settings), settings);
        var mistakes = new ArrayList<>(missing(settings, program));
        settings.leftAtHome().stream()
                .filter(PROTECTION.asMatchPredicate())
                .map(it ->
                        "only .env sets %s; set it in %s, even if to nothing"
                                .formatted(it, settings.profileFile()))
                .forEach(mistakes::add);
        if (!mistakes.isEmpty()) {
            throw new Failure(
                    "%s cannot run with the settings for %s"
                            .formatted(program.name(), environment.name()),
                    mistakes.stream().map(it -> "  " + it).toList());
        }
        warnings.addAll(settings.misspelt());
        if (!settings.leftAtHome().isEmpty()) {
            warnings.add(
                    "only in .env, so %s does not get: %s"
                            .formatted(program.name(), String.join(", ", settings.leftAtHome())));
        }
        warnOfUntrustedProxy(program);
        protectManagement(program);
        programs.put(program.name(), program);
    }

    private static Map<String, String> values(FittedSettings settings) {
        var own = settings.fitted();
        var values = own.values();
        values.keySet().removeAll(settings.unused());
        values.keySet().removeAll(own.examples());
        values.keySet().removeAll(List.of("GDD_ENV", STATIC_FILES));
        if (!own.isChosen("H2_EXAMPLE_ROWS")) {
            values.remove("H2_EXAMPLE_ROWS");
        }
        // The example has the address of the keys of the example's issuer.
        if (own.isChosen("GDD_LOGIN_ISSUER") && !own.isChosen(KEY_SET)) {
            values.remove(KEY_SET);
        }
        return values;
    }

    private static List<String> missing(FittedSettings settings, Program program) {
        var file = settings.profileFile();
        var sentences = new ArrayList<String>();
        settings.fitted().examples().stream()
                .distinct()
                .filter(name -> !name.equals(PodSettings.MANAGE_PASS))
                .filter(name -> !name.equals(PodSettings.GOSSIP_KEY))
                .forEach(name ->
                        sentences.add(name + " needs a value of its own; set it in " + file));
        var url = program.values().getOrDefault(PodSettings.DATABASE, "");
        if (program.built().project().usesDatabase() && LocalPostgres.database(url).isPresent()) {
            sentences.add(
                    "GDD_DB_URL names the PostgreSQL of doudou run; set that of a server in %s/%s"
                            .formatted(program.name(), file));
        }
        return sentences;
    }

    /** Only a proxy on its machine can reach such a gateway from outside. */
    private void warnOfUntrustedProxy(Program program) {
        if (program.isGateway()
                && program.values().getOrDefault("GDD_HOST", "").matches(LOOPBACK)
                && !program.has("GDD_HTTP_TRUSTED_PROXIES")) {
            warnings.add(
                    "behind a proxy, %s takes all clients for one, so their limits and wrong passwords add up; if the proxy writes X-Forwarded-For, set GDD_HTTP_TRUSTED_PROXIES=127.0.0.1 for it"
                            .formatted(program.name()));
        }
    }

    private void protectManagement(Program program) {
        if (hasPages(program) && !hasConsoleLogin(program)) {
            program.values().putIfAbsent("GDD_MANAGE_USER", "admin");
            program.values().put(PodSettings.MANAGE_PASS, keys.secret("management"));
        }
    }

    private static boolean hasPages(Program program) {
        return program.values().getOrDefault("GDD_MANAGE_ENABLE", "").matches("(?i)true|on");
    }

    private static boolean hasConsoleLogin(Program program) {
        return program.has(PodSettings.MANAGE_PASS) || program.has(PodSettings.MANAGE_ROLE);
    }

    /**
     * Whether a program declares this setting of its own, and none has a value for it; or whether
     * this is the URL of a database, and a program that needs one has none.
     */
    public boolean lacksDeclared(String name) {
        if (name.matches("(\\w+__)?" + PodSettings.DATABASE)) {
            return programs.values().stream()
                    .filter(it -> it.built().project().usesDatabase())
                    .anyMatch(it -> !it.has(PodSettings.DATABASE) && !it.has("GDD_DB_HOST"));
        }
        return !name.startsWith("GDD_")
                && programs.values().stream()
                        .anyMatch(it -> it.settings().declared().contains(name))
                && programs.values().stream().noneMatch(it -> it.has(name));
    }

    /** What the user may expect of the files, and they do not have. */
    public List<String> warnings() {
        return warnings.stream().distinct().toList();
    }

    /** The variables of one process, which derives the wiring itself. */
    public Map<String, String> ofOneProcess() {
        var front = programs.values().stream().filter(Program::isGateway).findFirst().orElseThrow();
        var values = new TreeMap<String, Map<String, String>>();
        programs.forEach((name, it) -> values.put(name, withManagementPort(it, Stream.of(front))));
        return new JoinedNames(front.name(), values).variables();
    }

    /** The variables of each program in a process of its own, by the name of its package. */
    public Map<String, Map<String, String>> ofEach() {
        var files = new TreeMap<String, Map<String, String>>();
        for (var program : programs.values()) {
            program.settings().requireNoPrefix();
            var home = program.built().project().home();
            var name = Manifests.serviceName(home);
            var values = withManagementPort(program, programs.values().stream());
            values.putAll(derived(program));
            if (!program.hasOwnKeySet()) {
                values.computeIfPresent(KEY_SET, (_, address) -> atPortOfIssuer(address));
            }
            if (isGossip(values) && !program.has(PodSettings.GOSSIP_KEY)) {
                values.put(PodSettings.GOSSIP_KEY, keys.secret("gossip"));
            }
            if (program.isGateway() && program.hasStaticFiles()) {
                values.put(STATIC_FILES, "/opt/" + name + "/public");
            }
            files.put(name, values);
        }
        return files;
    }

    /** At the example's port, the issuer of another environment may answer. */
    private String atPortOfIssuer(String address) {
        var ports =
                programs.values().stream()
                        .filter(it -> it.place().program().has(SystemProgram.Trait.ISSUER))
                        .map(it -> it.values().getOrDefault("GDD_PORT", "6060"))
                        .toList();
        return ports.size() == 1
                ? address.replaceFirst(
                        "^(https?://(?:" + LOOPBACK + ")):\\d+",
                        "$1:" + Matcher.quoteReplacement(ports.getFirst()))
                : address;
    }

    private static boolean isGossip(Map<String, String> values) {
        return values.containsKey("GDD_REGISTRY")
                ? values.getOrDefault("GDD_REGISTRY", "").contains("gossip")
                : "micro".equals(values.get("GDD_MODE"));
    }

    /** A gateway keeps its pages off the public port, and would choose another at each start. */
    private static Map<String, String> withManagementPort(
            Program program, Stream<Program> listening) {
        var values = new TreeMap<>(program.values());
        if (program.isGateway() && hasPages(program)) {
            var taken = listening.map(it -> it.values().getOrDefault("GDD_PORT", "6060")).toList();
            var free =
                    Stream.iterate(6061, it -> it + 1)
                            .map(String::valueOf)
                            .filter(it -> !taken.contains(it));
            values.putIfAbsent(MANAGE_PORT, free.findFirst().orElseThrow());
        }
        return values;
    }

    private Map<String, String> derived(Program program) {
        var place =
                new Wiring.Place(
                        program.built().module().version(),
                        program.name(),
                        List.of(),
                        hasConsoleLogin(program),
                        program::has);
        var wiring = new Wiring(program.place().model(), keys);
        return Wiring.joined(
                wiring.of(program.place().program(), place),
                Environment.asSettings(program.values()));
    }
}
