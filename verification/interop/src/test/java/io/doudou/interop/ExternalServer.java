package io.doudou.interop;

import io.doudou.option.Settings;
import io.doudou.plugin.Plugin;
import io.doudou.plugin.RegistryPlugin;
import io.doudou.registry.Registry;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * A real registry or broker server on free ports. Unless told otherwise it keeps no files, so
 * killing it loses its data.
 */
final class ExternalServer implements AutoCloseable {

    private final String ready;
    private final Supplier<List<String>> command;
    private final int port;
    private Program server;

    /** A data folder that the server requires; deleted when it is killed. */
    private Optional<Path> data = Optional.empty();

    /** Which system, by the name of its registry. */
    enum Kind {
        REDIS,
        CONSUL,
        ETCD,
        ZOOKEEPER,
        EUREKA,
        NATS;

        /** What {@code GDD_REGISTRY} calls it. */
        String registry() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Its registry, as an application opens it. */
        Registry open(Settings settings) {
            return ServiceLoader.load(Plugin.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(RegistryPlugin.class::isInstance)
                    .map(RegistryPlugin.class::cast)
                    .filter(plugin -> plugin.name().equals(registry()))
                    .findFirst()
                    .orElseThrow()
                    .open(settings);
        }
    }

    private ExternalServer(String ready, List<String> command, int port) {
        this(ready, () -> command, port);
    }

    private ExternalServer(String ready, Supplier<List<String>> command, int port) {
        this.ready = ready;
        this.command = command;
        this.port = port;
    }

    /**
     * Starts one, and waits until it serves.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static ExternalServer start(Kind kind) {
        var port = FreePort.find();
        var host =
                switch (kind) {
                    case REDIS -> redis(port);
                    case CONSUL -> consul(port);
                    case ETCD -> etcd(port);
                    case ZOOKEEPER -> zookeeper(port);
                    case EUREKA -> eureka(port);
                    case NATS -> nats(port);
                };
        host.begin();
        return host;
    }

    private static ExternalServer redis(int port) {
        var program = new RequiredTool("redis-server", "dev/tools").require().toString();
        return new ExternalServer(
                ".*Ready to accept connections.*",
                List.of(program, "--bind", "127.0.0.1", "--port", "" + port, "--save", ""),
                port);
    }

    /** Starts a server of NATS that keeps messages in a folder. */
    static ExternalServer startNats(Path folder) {
        var host = nats(FreePort.find(), "-js", "-sd", folder.toString());
        host.begin();
        return host;
    }

    /** Starts a server of RabbitMQ that keeps messages in a folder. */
    static ExternalServer startRabbitmq(Path folder) {
        RequiredTool.conda("rabbitmq-server").require();
        return startScript("rabbitmq", 2, ".*Server startup complete.*", folder);
    }

    /** Starts a server of Kafka that keeps messages in a folder. */
    static ExternalServer startKafka(Path folder) {
        return startScript("kafka", 1, "Kafka serves", folder);
    }

    /** Starts a server by a script in {@code dev}; its extra ports are new at each start. */
    private static ExternalServer startScript(
            String name, int morePorts, String ready, Path folder) {
        var port = FreePort.find();
        var host =
                new ExternalServer(
                        ready,
                        () -> {
                            var arguments =
                                    new ArrayList<>(List.of("../../dev/" + name, "" + folder));
                            arguments.add("" + port);
                            for (int i = 0; i < morePorts; i++) {
                                arguments.add("" + FreePort.find());
                            }
                            return arguments;
                        },
                        port);
        host.begin();
        return host;
    }

    /** Starts an nsqd that keeps messages in a folder. */
    static ExternalServer startNsq(Path folder, int httpPort) {
        var port = FreePort.find();
        var command =
                List.of(
                        RequiredTool.go("nsqd").require().toString(),
                        "--data-path=" + folder,
                        "--tcp-address=127.0.0.1:" + port,
                        "--http-address=127.0.0.1:" + httpPort);
        var host = new ExternalServer(".*TCP: listening.*", command, port);
        host.begin();
        return host;
    }

    /** Starts a server of MQTT. */
    static ExternalServer startMosquitto() {
        var program = RequiredTool.debian("mosquitto").require().toString();
        var port = FreePort.find();
        var host = new ExternalServer(".*running", List.of(program, "-p", "" + port), port);
        host.begin();
        return host;
    }

    /** Starts Google's server of Pub/Sub, which keeps messages in memory. */
    static ExternalServer startPubsub() {
        var program = RequiredTool.go("pubsub-server").require().toString();
        var port = FreePort.find();
        var address = "127.0.0.1:" + port;
        var host = new ExternalServer(".*" + port, List.of(program, address), port);
        host.begin();
        return host;
    }

    private static ExternalServer nats(int port, String... more) {
        var program = RequiredTool.debian("nats-server").require().toString();
        var command = new ArrayList<>(List.of(program, "-a", "127.0.0.1", "-p", "" + port));
        command.addAll(List.of(more));
        return new ExternalServer(".*Server is ready.*", command, port);
    }

    private static ExternalServer consul(int port) {
        var command = new ArrayList<>(List.of(RequiredTool.go("consul").require().toString()));
        command.addAll(
                List.of(
                        "agent",
                        "-dev",
                        "-log-level=info",
                        "-client=127.0.0.1",
                        "-http-port=" + port,
                        "-server-port=" + FreePort.find(),
                        "-serf-lan-port=" + FreePort.find(),
                        "-serf-wan-port=-1",
                        "-grpc-port=-1",
                        "-dns-port=-1",
                        "-hcl=disable_update_check = true"));
        return new ExternalServer(".*cluster leadership acquired.*", command, port);
    }

    private static ExternalServer etcd(int port) {
        var program = new RequiredTool("etcd", "apt-get install etcd-server").require();
        var peers = "http://127.0.0.1:" + FreePort.find();
        var url = "http://127.0.0.1:" + port;
        var data = temporaryFolder();
        var host =
                new ExternalServer(
                        ".*ready to serve client requests.*",
                        List.of(
                                program.toString(),
                                "--data-dir=" + data,
                                "--listen-client-urls=" + url,
                                "--advertise-client-urls=" + url,
                                "--listen-peer-urls=" + peers,
                                "--initial-advertise-peer-urls=" + peers,
                                "--initial-cluster=default=" + peers,
                                "--unsafe-no-fsync"),
                        port);
        host.data = Optional.of(data);
        return host;
    }

    /** In a process of its own, with the libraries of the tests. */
    private static ExternalServer zookeeper(int port) {
        var data = temporaryFolder();
        var command = new ArrayList<>(Program.java(ZooKeeperHost.class, "-Xmx128m"));
        command.addAll(List.of("" + port, "" + data));
        var host = new ExternalServer(ZooKeeperHost.READY, command, port);
        host.data = Optional.of(data);
        return host;
    }

    /** It renews its cache every second, which is said on the page about Eureka. */
    private static ExternalServer eureka(int port) {
        var program = new RequiredTool("eureka-server", "dev/tools").require().toString();
        var refresh = "--eureka.server.response-cache-update-interval-ms=1000";
        return new ExternalServer(
                "Eureka serves", List.of(program, "--server.port=" + port, refresh), port);
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("doudou-system");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void begin() {
        server = Program.startLogging("system", command.get());
        // RabbitMQ and Kafka take long on a busy machine.
        server.expect(ready, Program.TIMEOUT.multipliedBy(5));
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    void kill() {
        server.kill();
        data.ifPresent(ExternalServer::delete);
    }

    /** Stops it gracefully, as an operator does for a restart. */
    void stop() {
        End.TERMINATED.applyTo(server);
    }

    @Override
    public void close() {
        server.close();
        data.ifPresent(ExternalServer::delete);
    }

    private static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
