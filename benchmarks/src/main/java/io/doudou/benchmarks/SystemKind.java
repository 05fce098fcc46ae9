package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The external servers (registries and brokers), and how each is started. */
enum SystemKind {
    REDIS("redis-server", "Ready to accept connections") {
        @Override
        List<String> baseArguments(String port, Path folder) {
            return List.of("--bind", "127.0.0.1", "--port", port, "--save", "");
        }

        @Override
        List<String> passwordArguments(String password) {
            return List.of(
                    "--requirepass", password, "--appendonly", "yes", "--appendfsync", "always");
        }

        @Override
        Map<String, String> login(String password) {
            return Map.of("GDD_REDIS_PASSWORD", password);
        }
    },

    /** With JetStream, which keeps messages in files. */
    NATS("nats-server", "Server is ready") {
        @Override
        List<String> baseArguments(String port, Path folder) {
            return List.of("-a", "127.0.0.1", "-p", port, "-js", "-sd", folder.toString());
        }

        @Override
        List<String> passwordArguments(String password) {
            return List.of("--auth", password);
        }

        @Override
        Map<String, String> login(String password) {
            return Map.of("GDD_NATS_TOKEN", password);
        }
    },

    /** One agent that is the only server of its datacenter. */
    CONSUL("consul", "Synced node info") {
        @Override
        List<String> baseArguments(String port, Path folder) throws IOException {
            return List.of(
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
        }

        @Override
        List<String> passwordArguments(String password) {
            return List.of(
                    "-hcl=acl { enabled = true default_policy = \"deny\" tokens { master = \"%s\" agent = \"%s\" } }"
                            .formatted(password, password));
        }

        @Override
        Map<String, String> login(String password) {
            return Map.of("GDD_CONSUL_TOKEN", password);
        }
    },

    /** The only member of its cluster. */
    ETCD("etcd", "ready to serve client requests") {
        @Override
        List<String> baseArguments(String port, Path folder) throws IOException {
            var url = "http://127.0.0.1:" + port;
            var peers = "http://127.0.0.1:" + ServerProcess.freePort();
            return List.of(
                    "--data-dir=" + folder,
                    "--listen-client-urls=" + url,
                    "--advertise-client-urls=" + url,
                    "--listen-peer-urls=" + peers,
                    "--initial-advertise-peer-urls=" + peers,
                    "--initial-cluster=default=" + peers);
        }
    },

    ZOOKEEPER(ServerProcess.JAVA, ZooKeeperHost.READY) {
        @Override
        List<String> baseArguments(String port, Path folder) {
            var command = ServerProcess.mainCommand(SMALL, "zookeeper", port, folder.toString());
            return command.subList(1, command.size());
        }
    },

    /** With the settings of Spring Cloud, but alone; {@code dev/bench} builds it. */
    EUREKA(ServerProcess.JAVA, "Eureka serves") {
        @Override
        List<String> baseArguments(String port, Path folder) {
            return List.of(
                    SMALL.getFirst(),
                    "-jar",
                    Path.of("benchmarks/eureka/target/eureka.jar").toAbsolutePath().toString(),
                    "--server.port=" + port);
        }

        @Override
        String address(String port) {
            return "http://127.0.0.1:" + port + "/eureka";
        }
    },

    MQTT("mosquitto", "running") {
        @Override
        List<String> baseArguments(String port, Path folder) {
            return List.of("-p", port);
        }
    },

    RABBITMQ("rabbitmq-server", "Server startup complete") {
        /** The usual launcher would switch to another user. */
        @Override
        String starter(Path program) {
            return script("rabbitmq");
        }

        @Override
        List<String> baseArguments(String port, Path folder) throws IOException {
            var node = "" + ServerProcess.freePort();
            return List.of(folder.toString(), port, node, "" + ServerProcess.freePort());
        }
    },

    KAFKA(ServerProcess.JAVA, "Kafka serves") {
        @Override
        String starter(Path program) {
            return script("kafka");
        }

        @Override
        List<String> baseArguments(String port, Path folder) throws IOException {
            return List.of(folder.toString(), port, "" + ServerProcess.freePort());
        }
    },

    /** Google's in-memory server. */
    PUBSUB("pubsub-server", "127.0.0.1") {
        @Override
        List<String> baseArguments(String port, Path folder) {
            return List.of(address(port));
        }
    };

    /** The kinds that can be started with a password. */
    static final List<SystemKind> WITH_PASSWORD = List.of(REDIS, NATS, CONSUL);

    private static final List<String> SMALL = List.of("-Xmx256m");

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

    private static String script(String name) {
        return Path.of("dev", name).toAbsolutePath().toString();
    }

    /** The file that starts a server of this program. */
    String starter(Path program) {
        return program.toString();
    }

    /** The log text that signals readiness. */
    String ready() {
        return ready;
    }

    /** The arguments of a server that persists as little as possible. */
    abstract List<String> baseArguments(String port, Path folder) throws IOException;

    /** Extra arguments for a server that requires a password and persists acknowledged writes. */
    List<String> passwordArguments(String password) {
        throw new UnsupportedOperationException(this + " takes no password as an argument");
    }

    /** The settings by which programs log in. */
    Map<String, String> login(String password) {
        return Map.of();
    }

    /** Where programs find a server with this port. */
    String address(String port) {
        return "127.0.0.1:" + port;
    }

    /** All arguments; without a password when that is empty. */
    List<String> arguments(String port, Path folder, String password) throws IOException {
        var arguments = new ArrayList<>(baseArguments(port, folder));
        if (!password.isEmpty()) {
            arguments.addAll(passwordArguments(password));
        }
        return arguments;
    }
}
