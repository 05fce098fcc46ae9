package io.doudou.cli.run;

import io.doudou.app.ApplicationOptions;
import io.doudou.cli.feature.SigningKey;
import io.doudou.cli.project.DeclaredName;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.DatabaseOptions;
import io.doudou.gateway.GatewayOptions;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.local.LocalPostgres;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables that make programs the nodes of one cluster on this machine, and of no other. */
final class ClusterSettings {

    /** Where the console and the gateway offer their tools to agents. */
    static final String TOOLS_PATH = "/mcp";

    /** What a {@code .env} file says of its service, and a gateway that reads it must not take. */
    private static final List<String> OF_SERVICE =
            List.of(
                    "GDD_SERVICE_NAME",
                    "GDD_SERVICE_VERSION",
                    "GDD_ROUTE_ROOT_PATH",
                    "GDD_MCP_CONSOLE");

    private static final String ISSUER = "GDD_LOGIN_ISSUER";
    private static final String KEY_SET = "GDD_LOGIN_KEY_SET";

    private static final List<String> STATIC_FOLDERS = List.of("web", "public", "static");

    /** The same for all nodes. An empty value turns off what a {@code .env} file has. */
    private static final Map<String, String> FIXED =
            withoutSecrets(
                    Map.ofEntries(
                            Map.entry("GDD_HOST", Ports.HOST),
                            Map.entry("GDD_HTTP_ADVERTISE", ""),
                            Map.entry("GDD_REGISTRY", "gossip"),
                            Map.entry("GDD_MEM_BIND", Ports.HOST),
                            Map.entry("GDD_MEM_HOST", Ports.HOST),
                            Map.entry("GDD_MEM_ENCRYPTION", ""),
                            Map.entry("GDD_MEM_DIALECT", "memberlist"),
                            Map.entry("GDD_MEM_CIDRS_ALLOWED", ""),
                            Map.entry("GDD_MEM_MEMBERS_FILE", ""),
                            Map.entry("GDD_MANAGE_ENABLE", "true"),
                            Map.entry("GDD_MANAGE_ROLE", ""),
                            Map.entry("GDD_MANAGE_PORT", "")));

    private static final Set<String> CHOSEN =
            Set.of("GDD_MEM_SEED", "GDD_MEM_PORT", "GDD_MEM_LABEL", "GDD_MEM_NAME", "GDD_NODE_ID");

    private static final Pattern LOCAL_ADDRESS =
            Pattern.compile("\\w+://(?:localhost|127\\.0\\.0\\.1|\\[::1])(?:[:/].*)?");

    private final Path folder;
    private final RunOptions options;
    private final Ports ports;
    private final String label;
    private final DerivedSettings derived;

    /** By the folder of a service; kept, so that a reload reads no other sources. */
    private final Map<Path, List<String>> declaredNames = new HashMap<>();

    ClusterSettings(Path folder, RunOptions options, Ports ports, DerivedSettings derived) {
        this.derived = derived;
        this.folder = folder;
        this.options = options;
        this.ports = ports;
        this.label = "run-" + Integer.toHexString(folder.toString().hashCode());
    }

    /** Without a login, nodes on one machine know each other by the console's token. */
    private static Map<String, String> withoutSecrets(Map<String, String> others) {
        var all = new HashMap<>(others);
        for (var name :
                List.of(
                        "MEM_KEY",
                        "MANAGE_USER",
                        "MANAGE_PASS",
                        "MANAGE_OTHER_PASS",
                        "MANAGE_KEY")) {
            all.put("GDD_" + name, "");
            all.put("GDD_" + name + "_FILE", "");
        }
        return Map.copyOf(all);
    }

    /** Whether a flag, such as {@code --mem-seed}, would override one of these variables. */
    static boolean isReserved(String flag) {
        var key = "GDD_" + flag.replaceFirst("^--", "").replace('-', '_').toUpperCase(Locale.ROOT);
        return flag.startsWith("--") && (FIXED.containsKey(key) || CHOSEN.contains(key));
    }

    /** The options with which {@code doudou cluster} reaches this cluster. */
    String clusterOptions() {
        return "--seed " + seed() + " --label " + label;
    }

    private String seed() {
        return Ports.HOST + ":" + ports.seed();
    }

    /** The address on which a process listens for a debugger. */
    String debugger(String process) {
        return Ports.HOST + ":" + ports.debugger(process);
    }

    /** The variables of the console, through which the others join. */
    Map<String, String> ofConsole() {
        var variables = common(ports.console());
        variables.put("GDD_MEM_SEED", "");
        variables.put("GDD_MEM_PORT", String.valueOf(ports.seed()));
        variables.put("GDD_MEM_NAME", "doudou-console");
        variables.put("GDD_MANAGE_TRUST_LOOPBACK", "false");
        // Nodes that have just started or reloaded respond slowly.
        variables.put("GDD_MANAGE_PEER_TIMEOUT", "3s");
        variables.put("GDD_MCP_PATH", TOOLS_PATH);
        variables.put("GDD_MCP_CONSOLE", "true");
        return variables;
    }

    /** The variables of the gateway that the command starts. */
    Map<String, String> ofGateway() {
        var variables = common(ports.gateway());
        variables.put("GDD_MEM_NAME", "doudou-gateway");
        variables.put("GDD_MANAGE_TRUST_LOOPBACK", "false");
        variables.put("GDD_BROKER", "memory");
        variables.put("GDD_TRANSPORT", "http");
        variables.put("GDD_PROTOCOLS", "http");
        OF_SERVICE.forEach(key -> variables.put(key, ""));
        var own = options.settingsIn(folder);
        variables.put("GDD_MCP_PATH", own.text("GDD_MCP_PATH").orElse(TOOLS_PATH));
        variables.put("GDD_DEFAULTS", GatewayDefaults.of(own));
        variables.putAll(derived.ofGateway(own));
        var files = own.text(GatewayOptions.STATIC.key()).orElseGet(this::usualStaticFolder);
        variables.put(
                GatewayOptions.STATIC.key(),
                files.isBlank() ? "" : folder.resolve(files).toString());
        return variables;
    }

    /** The settings of that gateway: its variables, and those of the run's folder. */
    Settings gatewaySettings(List<LocalService> all) {
        var variables = ofGateway();
        variables.putAll(ofKeySet(options.settingsIn(folder), all));
        return options.settingsIn(folder, variables);
    }

    /** A folder with a page that is ready to serve, and is not the source of one; or empty. */
    private String usualStaticFolder() {
        return STATIC_FOLDERS.stream()
                .filter(name -> Files.exists(folder.resolve(name, "index.html")))
                .filter(name -> !Files.exists(folder.resolve(name, "package.json")))
                .filter(name -> !Files.exists(folder.resolve(name, "pom.xml")))
                .findFirst()
                .orElse("");
    }

    /** The variables of a node, except its name as a member, which each process has anew. */
    Map<String, String> ofNode(String node, LocalService service, List<LocalService> all) {
        var isFrontDoor = node.equals(frontDoor(all));
        var own = options.settingsIn(service.home());
        var keySet = ofKeySet(own, all); // First, because it may choose this node's port.
        var variables = common(isFrontDoor ? ports.gateway() : ports.node(node));
        variables.putAll(keySet);
        variables.put("GDD_NODE_ID", String.valueOf(service.nodeNames().indexOf(node) + 1));
        variables.putAll(ofBroker(own));
        variables.putAll(derived.ofNode(node, service));
        // In a system, services know their gateway by its key, as they do in production.
        if (!service.isGateway()
                && !variables.containsKey(SystemOptions.GATEWAY_KEY.key())
                && own.text("GDD_HTTP_TRUSTED_PROXIES").orElse("").isBlank()) {
            variables.put("GDD_HTTP_TRUSTED_PROXIES", Ports.HOST);
        }
        var files = own.get(GatewayOptions.STATIC);
        if (options.oneProcess() && !files.isBlank()) {
            variables.put(GatewayOptions.STATIC.key(), service.home().resolve(files).toString());
        }
        all.forEach(other -> dropLocalAddress(other, own, variables));
        return variables;
    }

    /** Events must reach other processes. */
    static Map<String, String> ofBroker(Settings own) {
        return own.get(ApplicationOptions.BROKER).equals("memory")
                ? Map.of("GDD_BROKER", "http")
                : Map.of();
    }

    /**
     * The address of the public keys, if a service of this run signs the tokens. The settings name
     * the port that it has when it is started alone.
     */
    private Map<String, String> ofKeySet(Settings own, List<LocalService> all) {
        var issuer = own.text(ISSUER).orElse("");
        var source = own.text(KEY_SET).filter(url -> !url.isBlank()).orElse(issuer);
        if (!source.startsWith("http:") || !LOCAL_ADDRESS.matcher(source).matches()) {
            return Map.of();
        }
        return all.stream()
                .filter(it -> !it.isGateway() && signsFor(issuer, it))
                .findFirst()
                .map(signer -> Map.of(KEY_SET, keySetOf(signer, all)))
                .orElse(Map.of());
    }

    private boolean signsFor(String issuer, LocalService service) {
        var settings = options.settingsIn(service.home());
        return settings.text(ISSUER).orElse("").equals(issuer)
                && Stream.of(SigningKey.SETTING, SigningKey.SETTING + "_FILE")
                        .anyMatch(name -> !settings.text(name).orElse("").isBlank());
    }

    private String keySetOf(LocalService signer, List<LocalService> all) {
        // The nodes keep their ports in the order of their names.
        all.stream()
                .flatMap(it -> it.nodeNames().stream())
                .filter(node -> !node.equals(frontDoor(all)))
                .forEach(ports::node);
        var root = options.settingsIn(signer.home()).text("GDD_ROUTE_ROOT_PATH").orElse("");
        var path = ("/" + root + "/.well-known/jwks.json").replaceAll("/+", "/");
        return "http://" + Ports.HOST + ":" + ports.knownNode(signer.nodeNames().getFirst()) + path;
    }

    /** The node that gets the port of the gateway; empty if the repository has no gateway. */
    static String frontDoor(List<LocalService> all) {
        return all.stream()
                .filter(LocalService::isGateway)
                .map(gateway -> gateway.nodeNames().getFirst())
                .findFirst()
                .orElse("");
    }

    private Map<String, String> common(int port) {
        var variables = new HashMap<>(FIXED);
        variables.put("GDD_PORT", String.valueOf(port));
        variables.put("GDD_MEM_PORT", "0");
        variables.put("GDD_MEM_SEED", seed());
        variables.put("GDD_MEM_LABEL", label);
        return variables;
    }

    /** An address such as {@code USERSVC=http://localhost:6061} names a port of another start. */
    private void dropLocalAddress(LocalService other, Settings own, Map<String, String> variables) {
        var name = options.settingsIn(other.home()).get(ApplicationOptions.SERVICE_NAME);
        var names =
                name.isEmpty()
                        ? declaredNames.computeIfAbsent(other.home(), DeclaredName::all)
                        : List.of(name);
        names.stream()
                .map(Registry::addressKey)
                .filter(key -> LOCAL_ADDRESS.matcher(own.text(key).orElse("")).matches())
                .forEach(key -> variables.put(key, ""));
    }

    /** The variable with which a gateway finds its files, although it runs in another folder. */
    Map<String, String> ofStaticFiles(LocalService service) {
        var key = GatewayOptions.STATIC.key();
        return options.settingsIn(service.home())
                .text(key)
                .filter(files -> service.isGateway() && !files.isBlank())
                .map(files -> Map.of(key, service.home().resolve(files).toString()))
                .orElse(Map.of());
    }

    /**
     * The variable that keeps the default database of a service in its folder, although its process
     * runs in another; none if it has chosen a database.
     */
    Map<String, String> ofDatabase(LocalService service) {
        var own = options.settingsIn(service.home());
        var url = own.get(DatabaseOptions.URL);
        return (url.isBlank() && own.get(DatabaseOptions.HOST).isBlank())
                        || LocalPostgres.database(url).isPresent()
                ? Map.of(DatabaseOptions.URL.key(), DatabaseAddress.of(own, service.home()).url())
                : Map.of();
    }
}
