package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The external servers (registries and brokers), and how each is started. */
enum SystemKind {
    REDIS("redis-server", "Ready to accept connections"),

    /** With JetStream, which keeps messages in files. */
    NATS("nats-server", "Server is ready"),

    /** One agent that is the only server of its datacenter. */
    CONSUL("consul", "Synced node info"),

    /** The only member of its cluster. */
    ETCD("etcd", "ready to serve client requests"),

    ZOOKEEPER(ServerProcess.JAVA, ZooKeeperHost.READY),

    /** With the settings of Spring Cloud, but alone; {@code dev/bench} builds it. */
    EUREKA(ServerProcess.JAVA, "Eureka serves"),

    MQTT("mosquitto", "running"),
    NSQ("nsqd", "TCP: listening"),

    /** A cluster whose only node has all slots: a topic is on one node in any cluster. */
    CLUSTER("redis-server", "Cluster state changed: ok"),

    RABBITMQ("rabbitmq-server", "Server startup complete"),

    KAFKA(ServerProcess.JAVA, "Kafka serves"),

    /** Google's in-memory server. */
    PUBSUB("pubsub-server", "127.0.0.1");

    /** The kinds that can be started with a password. */
    static final List<SystemKind> WITH_PASSWORD = List.of(REDIS, NATS, CONSUL);

    private static final String HEAP = "-Xmx256m";

    private final String program;
    private final String ready;

    SystemKind(String program, String ready) {
        this.program = program;
        this.ready = ready;
    }

    /** Its name in settings, arguments and reports. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name of its executable. */
    String program() {
        return program;
    }

    /** The file that starts a server of this program. */
    String starter(Path program) {
        // RabbitMQ's usual launcher would switch to another user.
        return this == RABBITMQ || this == KAFKA
                ? Path.of("dev", label()).toAbsolutePath().toString()
                : program.toString();
    }

    /** The log text that signals readiness. */
    String ready() {
        return ready;
    }

    /** The settings by which programs log in. */
    Map<String, String> login(String password) {
        return switch (this) {
            case REDIS -> Map.of("GDD_REDIS_PASSWORD", password);
            case NATS -> Map.of("GDD_NATS_TOKEN", password);
            case CONSUL -> Map.of("GDD_CONSUL_TOKEN", password);
            default -> Map.of();
        };
    }

    /** Where programs find a server with this port. */
    String address(String port) {
        return this == EUREKA ? "http://127.0.0.1:" + port + "/eureka" : "127.0.0.1:" + port;
    }

    /** All arguments; without a password when that is empty. */
    List<String> arguments(String port, Path folder, String password) throws IOException {
        var arguments = new ArrayList<>(baseArguments(port, folder));
        if (!password.isEmpty()) {
            arguments.addAll(passwordArguments(password));
        }
        return arguments;
    }

    /** The arguments of a server that persists as little as possible. */
    private List<String> baseArguments(String port, Path folder) throws IOException {
        return switch (this) {
            case REDIS -> List.of("--bind", "127.0.0.1", "--port", port, "--save", "");
            case NATS -> List.of("-a", "127.0.0.1", "-p", port, "-js", "-sd", folder.toString());
            case CONSUL ->
                    List.of(
                            "agent",
                            "-server",
                            "-bootstrap-expect=1",
                            "-node=bench",
                            "-bind=127.0.0.1",
                            "-client=127.0.0.1",
                            "-hcl=disable_update_check = true",
                            "-data-dir=" + folder,
                            "-http-port=" + port,
                            "-server-port=" + ServerProcess.freePort(),
                            "-serf-lan-port=" + ServerProcess.freePort(),
                            "-serf-wan-port=-1",
                            "-dns-port=-1",
                            "-hcl=ports { grpc = -1 }",
                            "-hcl=performance { raft_multiplier = 1 }");
            case ETCD -> {
                var url = "http://127.0.0.1:" + port;
                var peers = "http://127.0.0.1:" + ServerProcess.freePort();
                yield List.of(
                        "--data-dir=" + folder,
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers);
            }
            case ZOOKEEPER -> {
                var command =
                        ServerProcess.mainCommand(
                                List.of(HEAP), "zookeeper", port, folder.toString());
                yield command.subList(1, command.size());
            }
            case EUREKA ->
                    List.of(
                            HEAP,
                            "-jar",
                            Path.of("verification/benchmarks/eureka/target/eureka.jar")
                                    .toAbsolutePath()
                                    .toString(),
                            "--server.port=" + port);
            case MQTT -> List.of("-p", port);
            case NSQ ->
                    List.of(
                            "--tcp-address=" + address(port),
                            "--http-address=127.0.0.1:" + (Integer.parseInt(port) + 1));
            case CLUSTER -> {
                Files.writeString(
                        folder.resolve("nodes.conf"),
                        "%s %s@0 myself,master - 0 0 1 connected 0-16383\nvars currentEpoch 1 lastVoteEpoch 0\n"
                                .formatted("1".repeat(40), address(port)));
                yield List.of(
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        port,
                        "--save",
                        "",
                        "--cluster-enabled",
                        "yes",
                        "--cluster-announce-ip",
                        "127.0.0.1",
                        "--cluster-port",
                        "" + ServerProcess.freePort());
            }
            case RABBITMQ -> {
                var node = "" + ServerProcess.freePort();
                yield List.of(folder.toString(), port, node, "" + ServerProcess.freePort());
            }
            case KAFKA -> List.of(folder.toString(), port, "" + ServerProcess.freePort());
            case PUBSUB -> List.of(address(port));
        };
    }

    /** Extra arguments for a server that requires a password and persists acknowledged writes. */
    private List<String> passwordArguments(String password) {
        return switch (this) {
            case REDIS ->
                    List.of(
                            "--requirepass",
                            password,
                            "--appendonly",
                            "yes",
                            "--appendfsync",
                            "always");
            case NATS -> List.of("--auth", password);
            case CONSUL ->
                    List.of(
                            "-hcl=acl { enabled = true default_policy = \"deny\" tokens { master = \"%s\" agent = \"%s\" } }"
                                    .formatted(password, password));
            default ->
                    throw new UnsupportedOperationException(
                            this + " takes no password as an argument");
        };
    }
}
