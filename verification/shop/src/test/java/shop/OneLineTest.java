package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.plugin.Reach;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.Untested;

import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import shop.order.Orders;
import shop.sales.Sales;
import shop.user.Users;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Registry, broker and transport are each chosen by one line in {@code .env}: nothing else changes
 * for the four processes, three services and a customer.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("thorough")
class OneLineTest {

    /** The example's settings, adapted for services in separate processes. */
    private static final Map<String, String> SEPARATE_PROCESSES =
            Map.of("GDD_REGISTRY", "gossip", "GDD_BROKER", "http", "GDD_TRANSPORT", "http");

    private static final String EXPECTED_OUTPUT = "3.00 for each order";

    /** Servers that run in a JVM or in Erlang start slowly on a busy machine. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    @TempDir private Path folder;

    private final Map<String, String> addresses = new HashMap<>();
    private final List<Process> servers = new ArrayList<>();
    private final Map<String, ShopProcess> services = new ConcurrentHashMap<>();

    private List<String> commandPrefix = List.of();

    @AfterEach
    void end() throws IOException, InterruptedException {
        stop(services.values().stream().map(ShopProcess::process).toList());
        stop(servers);
        if (!commandPrefix.isEmpty()) {
            run("ip", "netns", "delete", commandPrefix.get(3));
        }
    }

    private static void stop(List<Process> running) throws InterruptedException {
        running.forEach(Process::destroy);
        for (var process : running) {
            process.waitFor();
        }
    }

    @Test
    void discoveryUsesGossipAndEventsUseHttp() throws Exception {
        assertThat(customerOutput("GDD_REGISTRY=gossip")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void discoveryUsesMulticastDns() throws Exception {
        commandPrefix = networkNamespace();
        assertThat(customerOutput("GDD_REGISTRY=mdns")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void discoveryUsesConsul() throws Exception {
        startConsul();
        assertThat(customerOutput("GDD_REGISTRY=consul")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void discoveryUsesEtcd() throws Exception {
        startEtcd();
        assertThat(customerOutput("GDD_REGISTRY=etcd")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    void discoveryUsesZooKeeper() throws Exception {
        try (var server = new TestingServer()) {
            addresses.put("GDD_REGISTRY_ADDRESS", server.getConnectString());
            assertThat(customerOutput("GDD_REGISTRY=zookeeper")).isEqualTo(EXPECTED_OUTPUT);
        }
    }

    @Test
    @Tag("system")
    void discoveryUsesEureka() throws Exception {
        startEureka();
        assertThat(customerOutput("GDD_REGISTRY=eureka")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void natsIsRegistryBrokerAndTransport() throws Exception {
        startNats("GDD_REGISTRY_ADDRESS", "GDD_BROKER_ADDRESS", "GDD_TRANSPORT_ADDRESS");
        assertThat(customerOutput("GDD_REGISTRY=nats", "GDD_BROKER=nats", "GDD_TRANSPORT=nats"))
                .isEqualTo(EXPECTED_OUTPUT);
    }

    /** DNS cannot store the subscriptions that the {@code http} broker registers. */
    @Test
    @Tag("system")
    void discoveryUsesDns() throws Exception {
        startNats("GDD_BROKER_ADDRESS");
        addresses.put("GDD_BROKER", "nats");
        var port = FreePort.find();
        addresses.put("GDD_REGISTRY_ADDRESS", "127.0.0.1:" + port);
        addresses.put("GDD_DNS_URL", "http://{service}.test.:6060");
        startServices("GDD_REGISTRY=dns");
        startDns(port);
        assertThat(lastLine(builder(Customer.class, "customer", "0", "0")))
                .isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void redisIsRegistryAndBroker() throws Exception {
        startRedis("GDD_REGISTRY_ADDRESS", "GDD_BROKER_ADDRESS");
        assertThat(customerOutput("GDD_REGISTRY=redis", "GDD_BROKER=redis"))
                .isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void messagesGoThroughMqtt() throws Exception {
        var program = RequiredTool.debian("mosquitto").require().toString();
        var port = FreePort.find();
        var lines = "listener %d 127.0.0.1\nallow_anonymous true\nuser root\n".formatted(port);
        var file = Files.writeString(folder.resolve("mqtt"), lines);
        addresses.put("GDD_BROKER_ADDRESS", "127.0.0.1:" + port);
        start(program, "-c", file.toString());
        assertThat(customerOutput("GDD_BROKER=mqtt")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void messagesGoThroughNsq() throws Exception {
        var port = FreePort.find();
        var httpPort = FreePort.find();
        addresses.put("GDD_BROKER_ADDRESS", "127.0.0.1:" + port + "/" + httpPort);
        start(
                RequiredTool.go("nsqd").require().toString(),
                "--data-path=" + folder,
                "--tcp-address=127.0.0.1:" + port,
                "--http-address=127.0.0.1:" + httpPort);
        assertThat(customerOutput("GDD_BROKER=nsq")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void messagesGoThroughPubsub() throws Exception {
        var address = "127.0.0.1:" + FreePort.find();
        addresses.put("PUBSUB_EMULATOR_HOST", address);
        addresses.put("GDD_PUBSUB_PROJECT", "shop");
        start(RequiredTool.go("pubsub-server").require().toString(), address);
        assertThat(customerOutput("GDD_BROKER=pubsub")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void messagesGoThroughCoreNats() throws Exception {
        startNats("GDD_BROKER_ADDRESS");
        addresses.put("GDD_NATS_DELIVERY", "core");
        assertThat(customerOutput("GDD_BROKER=nats")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void rabbitmqIsBrokerAndTransport() throws Exception {
        RequiredTool.conda("rabbitmq-server").require();
        startScript("rabbitmq", 2, "GDD_BROKER_ADDRESS", "GDD_TRANSPORT_ADDRESS");
        assertThat(customerOutput("GDD_BROKER=rabbitmq", "GDD_TRANSPORT=rabbitmq"))
                .isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    @Tag("system")
    void messagesGoThroughKafka() throws Exception {
        startScript("kafka", 1, "GDD_BROKER_ADDRESS");
        assertThat(customerOutput("GDD_BROKER=kafka")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    void callsUseTheGrpcTransport() throws Exception {
        assertThat(customerOutput("GDD_TRANSPORT=grpc")).isEqualTo(EXPECTED_OUTPUT);
    }

    @Test
    void callsUseTheWebSocketTransport() throws Exception {
        assertThat(customerOutput("GDD_TRANSPORT=websocket")).isEqualTo(EXPECTED_OUTPUT);
    }

    /** Returns the customer's output when {@code .env} has these lines. */
    private String customerOutput(String... lines) throws Exception {
        return lastLine(builder(Customer.class, "customer", "0", startServices(lines)));
    }

    /** Starts all services, and returns the port of the first member of their cluster. */
    private String startServices(String... lines) throws IOException {
        Files.writeString(folder.resolve(".env"), lines(lines));
        var seed = Integer.toString(FreePort.find());
        var programs =
                Map.of(
                        "usersvc", builder(Users.class, "users", seed, seed),
                        "ordersvc", builder(Orders.class, "orders", "0", seed),
                        "salessvc", builder(Sales.class, "sales", "0", seed));
        programs.entrySet().parallelStream()
                .forEach(each -> services.put(each.getKey(), ShopProcess.start(each.getValue())));
        return seed;
    }

    /** The example's {@code .env}, with these lines replaced. */
    private static String lines(String... changed) throws IOException {
        var text = Files.readString(Path.of(".env"));
        for (var line : SEPARATE_PROCESSES.entrySet()) {
            text = replaced(text, line.getKey(), line.getValue());
        }
        for (var line : changed) {
            var parts = line.split("=");
            text = replaced(text, parts[0], parts[1]);
        }
        return text;
    }

    private static String replaced(String text, String name, String value) {
        var changed = text.replaceFirst("(?m)^" + name + "=.*$", name + "=" + value);
        assertThat(changed).contains(name + "=" + value);
        return changed;
    }

    private ProcessBuilder builder(Class<?> program, String name, String port, String seed) {
        var command = new ArrayList<>(commandPrefix);
        command.addAll(ShopProcess.command(program));
        // Processes on one machine need distinct names to be separate cluster members.
        command.addAll(List.of("--mem-name", name, "--mem-bind", "127.0.0.1", "--mem-port", port));
        command.addAll(List.of("--mem-seed", port.equals(seed) ? "" : "127.0.0.1:" + seed));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(addresses);
        return builder;
    }

    private static String lastLine(ProcessBuilder builder) throws IOException {
        var process = builder.redirectErrorStream(true).start();
        try (var output = process.inputReader()) {
            var lines = output.readAllLines();
            assertThat(lines).isNotEmpty();
            return lines.getLast();
        }
    }

    private void startRedis(String... settings) throws Exception {
        var program = new RequiredTool("redis-server", "dev/tools").require().toString();
        var port = FreePort.find();
        for (var setting : settings) {
            addresses.put(setting, "127.0.0.1:" + port);
        }
        start(program, "--bind", "127.0.0.1", "--port", "" + port, "--save", "");
    }

    private void startNats(String... settings) throws Exception {
        var program = RequiredTool.debian("nats-server").require().toString();
        var port = FreePort.find();
        for (var setting : settings) {
            addresses.put(setting, "nats://127.0.0.1:" + port);
        }
        start(program, "-a", "127.0.0.1", "-p", "" + port, "-js", "-sd", folder.toString());
    }

    /** Starts a server with more ports. Nothing can be sent before it runs, which takes seconds. */
    private void startScript(String name, int morePorts, String... settings) throws Exception {
        var script = Path.of("../../dev", name).toRealPath().toString();
        var port = FreePort.find();
        for (var setting : settings) {
            addresses.put(setting, "127.0.0.1:" + port);
        }
        var command = new ArrayList<>(List.of(script, folder.toString(), "" + port));
        for (int i = 0; i < morePorts; i++) {
            command.add("" + FreePort.find());
        }
        start(command.toArray(String[]::new));
        awaitServer(port);
    }

    private void awaitServer(int port) {
        eventually(
                START_TIMEOUT,
                () -> {
                    assertThat(servers.getFirst().isAlive()).as("the server").isTrue();
                    return Reach.of("127.0.0.1:" + port, Duration.ofSeconds(1)) == Reach.REACHED;
                });
    }

    /** Eureka refreshes its cache every second here; otherwise discovery takes half a minute. */
    private void startEureka() throws Exception {
        var program = new RequiredTool("eureka-server", "dev/tools").require().toString();
        var port = FreePort.find();
        addresses.put("GDD_REGISTRY_ADDRESS", "127.0.0.1:" + port);
        start(
                program,
                "--server.port=" + port,
                "--eureka.server.response-cache-update-interval-ms=1000");
        awaitServer(port);
    }

    private void startConsul() throws Exception {
        var program = RequiredTool.go("consul").require().toString();
        var port = FreePort.find();
        addresses.put("GDD_REGISTRY_ADDRESS", "127.0.0.1:" + port);
        start(
                program,
                "agent",
                "-server",
                "-bootstrap-expect=1",
                "-node=shop",
                "-bind=127.0.0.1",
                "-client=127.0.0.1",
                "-data-dir=" + folder.resolve("consul"),
                "-http-port=" + port,
                "-server-port=" + FreePort.find(),
                "-serf-lan-port=" + FreePort.find(),
                "-serf-wan-port=-1",
                "-dns-port=-1",
                "-hcl=ports { grpc = -1 }",
                "-hcl=performance { raft_multiplier = 1 }",
                "-hcl=disable_update_check = true");
    }

    private void startEtcd() throws Exception {
        var program = new RequiredTool("etcd", "apt-get install etcd-server").require().toString();
        var address = "127.0.0.1:" + FreePort.find();
        var peers = "http://127.0.0.1:" + FreePort.find();
        addresses.put("GDD_REGISTRY_ADDRESS", address);
        start(
                program,
                "--data-dir=" + folder.resolve("etcd"),
                "--listen-client-urls=http://" + address,
                "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
    }

    /** Starts a DNS server that knows the services which run. */
    private void startDns(int port) throws IOException {
        var program = new RequiredTool("knotd", "apt-get install knot").require().toString();
        var zone = new StringBuilder("test. 0 SOA test. test. 1 60 60 60 0\n");
        services.forEach((name, service) ->
                zone.append(name + ".test. 0 SRV 0 0 ")
                        .append(URI.create(service.address()).getPort())
                        .append(" host.test.\n"));
        Files.writeString(folder.resolve("zone"), zone + "host.test. 0 A 127.0.0.1\n");
        var configuration =
                """
                server:
                    listen: 127.0.0.1@%d
                    rundir: %2$s
                database:
                    storage: %2$s
                zone:
                  - domain: test
                    file: %2$s/zone
                    zonefile-sync: -1
                """;
        Files.writeString(folder.resolve("dns"), configuration.formatted(port, folder));
        start(program, "-c", folder.resolve("dns").toString());
    }

    /** Starts a server without waiting for it; the services retry until it is up. */
    private void start(String... command) throws IOException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        var log = folder.resolve("server.log").toFile();
        servers.add(builder.redirectErrorStream(true).redirectOutput(log).start());
    }

    /** A separate network namespace, so that multicast packets reach no other host. */
    private static List<String> networkNamespace() throws Exception {
        new RequiredTool("ip", "apt-get install iproute2").require();
        var name = "shop" + ProcessHandle.current().pid();
        var inside = List.of("ip", "netns", "exec", name);
        if (run("ip", "netns", "add", name) != 0) {
            Untested.because("no namespaces for networks here");
        }
        run("ip", "netns", "exec", name, "ip", "link", "set", "lo", "up");
        run("ip", "netns", "exec", name, "ip", "route", "add", "224.0.0.0/4", "dev", "lo");
        return inside;
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor();
    }
}
