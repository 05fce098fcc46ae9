package io.doudou.app;

import io.doudou.hosted.ProgramVariables;
import io.doudou.http.HttpOptions;
import io.doudou.option.MisspeltSettings;
import io.doudou.option.ProgramSettings;
import io.doudou.option.Settings;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.SystemProgram.Trait;
import io.doudou.wiring.Wiring;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of each program of {@link OneProcess}: those that the user gives it, those that
 * follow from the model of the system, and its addresses. The keys with which the programs know
 * each other never leave the process, so each start has new ones. Thread-safe.
 */
final class ProcessSettings {

    private static final String LOOPBACK = "127.0.0.1";

    // Names, because the options belong to modules that a program need not have.
    private static final String ISSUER = "GDD_LOGIN_ISSUER";
    private static final String SIGNING_KEYS = "GDD_LOGIN_SIGNING_KEYS";
    private static final String STATIC_FILES = "GDD_GATEWAY_STATIC";

    /** The port of the gateway is the only one that these describe. */
    private static final List<String> OF_PUBLIC_PORT =
            List.of(
                    HttpOptions.ADVERTISE.key(),
                    HttpOptions.TLS_CERTIFICATE.key(),
                    HttpOptions.TLS_KEY.key(),
                    HttpOptions.TLS_CLIENT_TRUST.key(),
                    HttpOptions.STOP_DELAY.key(),
                    ApplicationOptions.SERVER_ADDRESS.key(),
                    "GDD_MANAGE_PORT");

    private final PackedSystem system;
    private final Map<String, String> environment;
    private final Path folder;
    private final Map<String, String> all;
    private final Map<String, Settings> given = new TreeMap<>();
    private final Wiring wiring;

    /** Keeps the port of the issuer free until it listens, because the others need its number. */
    private final Socket issuerPort = new Socket();

    private ProcessSettings(PackedSystem system, Map<String, String> environment, Path folder)
            throws IOException {
        this.system = system;
        this.environment = environment;
        this.folder = folder;
        this.all = variablesOf(Settings.load(new String[0], environment, folder));
        system.programs().forEach(it -> given.put(it, with(it, Map.of())));
        requireFit();
        var programs = new ArrayList<SystemProgram>();
        for (var name : system.programs()) {
            programs.add(system.read(name, with(name, broker(given(name)))));
        }
        this.wiring =
                new Wiring(new SystemModel(system.name(), programs), new SystemKeys(Map.of()));
        requireTimeToStop();
        issuerPort.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0));
    }

    /**
     * @param folder has the file {@code .env}
     * @throws IllegalArgumentException with one line for each setting that cannot be followed
     */
    static ProcessSettings read(PackedSystem system, Map<String, String> environment, Path folder)
            throws IOException {
        return new ProcessSettings(system, environment, folder);
    }

    private static Map<String, String> variablesOf(Settings settings) {
        return ProgramSettings.startingWith(settings, "");
    }

    private Settings with(String program, Map<String, String> decided) {
        var shared = new HashMap<>(system.marksOf(program));
        shared.putAll(environment);
        var variables = ProgramVariables.over(ProgramVariables.own(program, all), shared);
        variables.putAll(decided);
        return Settings.read(new String[0], variables, folder);
    }

    private Settings given(String program) {
        return Objects.requireNonNull(given.get(program), program);
    }

    private void requireFit() {
        var mistakes =
                new ArrayList<>(
                        ProgramVariables.misplaced(
                                system.programs(),
                                all,
                                (name, known) ->
                                        !MisspeltSettings.among(List.of(name), known).isEmpty()));
        if (mistakes.isEmpty()) {
            var variables = new TreeMap<String, Map<String, String>>();
            given.forEach((name, settings) -> variables.put(name, variablesOf(settings)));
            mistakes.addAll(ProgramVariables.contradictions(variables));
        }
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", mistakes));
        }
    }

    /** The process and its supervisor wait as long as the gateway asks for. */
    private void requireTimeToStop() {
        var limit = given(front().name()).get(HttpOptions.GRACE_TIMEOUT);
        for (var program : system.programs()) {
            if (given(program).get(HttpOptions.GRACE_TIMEOUT).compareTo(limit) > 0) {
                throw new IllegalArgumentException(
                        "GDD_GRACE_TIMEOUT of %s is longer than that of %s, after which the process ends; raise that one too"
                                .formatted(program, front().name()));
            }
        }
    }

    /** A service before its callers, and the gateway last. */
    List<SystemProgram> inOrder() {
        return wiring.model().inOrder(wiring.model().programs(), _ -> List.of());
    }

    SystemProgram front() {
        return inOrder().getLast();
    }

    /** Whether the user has said that the process has no replica. */
    boolean isAlone() {
        return given.values().stream()
                .allMatch(it -> it.get(ApplicationOptions.REGISTRY).equals(Plugins.MEMORY));
    }

    /** The settings with which a program runs. */
    Settings of(SystemProgram program) {
        var own = given(program.name());
        var variables = new HashMap<>(derived(program, own));
        variables.put(ApplicationOptions.REGISTRY.key(), Plugins.MEMORY);
        variables.put(ApplicationOptions.MODE.key(), "");
        variables.putAll(program.has(Trait.GATEWAY) ? ofFront(own) : behindFront(program, own));
        issuer().filter(it -> !it.equals(program) && signsFor(it, own))
                .ifPresent(it -> variables.put("GDD_LOGIN_KEY_SET", keySetOf(it)));
        return with(program.name(), variables);
    }

    private Map<String, String> derived(SystemProgram program, Settings own) {
        var place =
                new Wiring.Place(
                        system.version(),
                        all.getOrDefault("HOSTNAME", "") + "-" + ProcessHandle.current().pid(),
                        List.of(),
                        Stream.of("GDD_MANAGE_PASS", "GDD_MANAGE_ROLE")
                                .anyMatch(it -> has(own, it)),
                        name -> has(own, name));
        var variables = new HashMap<>(wiring.of(program, place));
        // The JVM has one OpenTelemetry, whose resource is the whole system.
        variables.computeIfPresent(
                Wiring.TRACE_NAMES,
                (_, names) ->
                        names.replace(
                                "service.name=" + program.name(), "service.name=" + system.name()));
        return Wiring.joined(variables, own);
    }

    private static boolean has(Settings settings, String name) {
        return Stream.of(name, name + "_FILE")
                .anyMatch(it -> !settings.text(it).orElse("").isBlank());
    }

    private Map<String, String> ofFront(Settings own) {
        return own.text(STATIC_FILES).isEmpty() && Files.isDirectory(system.staticFiles())
                ? Map.of(STATIC_FILES, system.staticFiles().toString())
                : Map.of();
    }

    private Map<String, String> behindFront(SystemProgram program, Settings own) {
        var variables = new HashMap<>(broker(own));
        OF_PUBLIC_PORT.forEach(name -> variables.put(name, ""));
        variables.put(HttpOptions.HOST.key(), LOOPBACK);
        variables.put(
                HttpOptions.PORT.key(), isIssuer(program) ? "" + issuerPort.getLocalPort() : "0");
        return variables;
    }

    /** Events must reach the other programs. */
    private static Map<String, String> broker(Settings own) {
        return own.get(ApplicationOptions.BROKER).equals(Plugins.MEMORY)
                ? Map.of(ApplicationOptions.BROKER.key(), "http")
                : Map.of();
    }

    /** The service that signs the tokens of users. */
    private Optional<SystemProgram> issuer() {
        return wiring.model().programs().stream()
                .filter(it -> !it.has(Trait.GATEWAY) && has(given(it.name()), SIGNING_KEYS))
                .findFirst();
    }

    private boolean isIssuer(SystemProgram program) {
        return issuer().filter(program::equals).isPresent();
    }

    private boolean signsFor(SystemProgram issuer, Settings other) {
        return has(other, ISSUER)
                && !has(other, SIGNING_KEYS)
                && other.text(ISSUER).equals(given(issuer.name()).text(ISSUER));
    }

    private String keySetOf(SystemProgram issuer) {
        var root = given(issuer.name()).get(HttpOptions.ROUTE_ROOT_PATH);
        var path = ("/" + root + "/.well-known/jwks.json").replaceAll("/+", "/");
        return "http://" + LOOPBACK + ":" + issuerPort.getLocalPort() + path;
    }

    /** Called just before a program opens its port. */
    void releasePortOf(SystemProgram program) throws IOException {
        if (issuer().isEmpty() || isIssuer(program)) {
            issuerPort.close();
        }
    }
}
