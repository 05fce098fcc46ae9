package io.doudou.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;

import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.process.Processes;
import io.doudou.testkit.silence.SilentRelay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real server on free ports, in a folder that begins empty. The test classes of a JVM share one,
 * because each start takes seconds; an exchange of its own keeps each test apart.
 */
final class RabbitmqServer {

    private static final RequiredTool PROGRAM = RequiredTool.conda("rabbitmq-server");

    /** The users and their permissions. */
    private static final String DEFINITIONS =
            """
            {"vhosts": [{"name": "/"}],
             "users": [
              {"name": "guest", "password": "guest", "tags": "administrator"},
              {"name": "reader", "password": "right", "tags": ""},
              {"name": "watcher", "password": "right", "tags": ""},
              {"name": "clerk", "password": "right", "tags": ""},
              {"name": "tenant", "password": "right", "tags": ""},
              {"name": "porter", "password": "right", "tags": ""}],
             "permissions": [
              {"user": "guest", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"},
              {"user": "reader", "vhost": "/", "configure": ".*", "write": "^$", "read": ".*"},
              {"user": "watcher", "vhost": "/", "configure": "^$", "write": "^$", "read": ".*"},
              {"user": "clerk", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"},
              {"user": "porter", "vhost": "/", "configure": "^doudou",
               "write": "^(doudou|amq.default$)", "read": "^doudou"}],
             "topic_permissions": [
              {"user": "clerk", "vhost": "/", "exchange": "clerks",
               "write": "^orders$", "read": ".*"}]}
            """;

    /** Confirms messages before the disk has them: tests end the process, not the machine. */
    private static final String QUICK = "[{ra, [{wal_write_strategy, sync_after_notify}]}].";

    private final AtomicInteger exchanges = new AtomicInteger();
    private final ServerProcess process = new ServerProcess("rabbitmq");
    private final int port = FreePort.find();
    private final int tlsPort = FreePort.find();
    private final int nodePort = FreePort.find();
    private final Certificate certificate;
    private final Certificate clerk;
    private int mapperPort;

    private RabbitmqServer() throws IOException, InterruptedException, GeneralSecurityException {
        var folder = process.folder();
        certificate = Certificate.make(folder, "ip:127.0.0.1");
        clerk = Certificate.client(folder, "clerk");
        // Erlang accepts a self-signed client certificate only from a trust store.
        var trusted = Files.createDirectory(folder.resolve("trusted"));
        Files.copy(clerk.certificate(), trusted.resolve("clerk.pem"));
        Files.writeString(
                folder.resolve("plugins"), "[rabbitmq_auth_mechanism_ssl, rabbitmq_trust_store].");
        Files.writeString(folder.resolve("definitions.json"), DEFINITIONS);
        var configuration =
                """
                listeners.tcp.1 = 127.0.0.1:%d
                listeners.ssl.1 = 127.0.0.1:%d
                ssl_options.cacertfile = %3$s
                ssl_options.verify = verify_peer
                trust_store.directory = %5$s/trusted
                ssl_cert_login_from = common_name
                auth_mechanisms.1 = PLAIN
                auth_mechanisms.2 = EXTERNAL
                ssl_options.certfile = %3$s
                ssl_options.keyfile = %4$s
                load_definitions = %5$s/definitions.json
                log.console = true
                """;
        Files.writeString(
                folder.resolve("server.conf"),
                configuration.formatted(
                        port, tlsPort, certificate.certificate(), certificate.key(), folder));
        Files.writeString(folder.resolve("advanced.config"), QUICK);
        Runtime.getRuntime().addShutdownHook(new Thread(process::close));
        begin();
    }

    /**
     * The running server that the tests of this JVM share.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static RabbitmqServer shared() {
        PROGRAM.require();
        return Shared.SERVER;
    }

    /**
     * A second server, for the tests that kill it: with few queues, it begins again quickly.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static RabbitmqServer restartable() {
        PROGRAM.require();
        return Restartable.SERVER;
    }

    private static RabbitmqServer create() {
        try {
            return new RabbitmqServer();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("no server of RabbitMQ", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a server started", e);
        }
    }

    private static final class Shared {
        static final RabbitmqServer SERVER = create();
    }

    private static final class Restartable {
        static final RabbitmqServer SERVER = create();
    }

    /** Starts it, after {@link #kill} with what it has stored. */
    void begin() {
        mapperPort = FreePort.find();
        process.begin(command());
        process.awaitPort(port);
    }

    private List<String> command(String... tool) {
        var arguments = new ArrayList<>(List.of("../../dev/rabbitmq", process.folder().toString()));
        arguments.addAll(List.of("" + port, "" + nodePort, "" + mapperPort));
        arguments.addAll(List.of(tool));
        return arguments;
    }

    /**
     * Evaluates Erlang in the server, which spares the seconds that {@code rabbitmqctl} takes to
     * start.
     */
    String evaluate(String expression) throws IOException, InterruptedException {
        var input = Files.writeString(process.folder().resolve("expression"), expression + ".\n");
        var call =
                new ProcessBuilder(
                        command("erl_call", "-address", "127.0.0.1:" + nodePort, "-R", "-e"));
        var result =
                Processes.run(
                        call.redirectInput(input.toFile()), process.folder().resolve("value"));
        if (result.status() != 0 || !result.output().startsWith("{ok")) {
            throw new IOException(expression + ": " + result.output());
        }
        return result.output();
    }

    /**
     * Sets the permissions of the user {@code tenant}, and returns once they hold for new channels.
     */
    void permitTenant(String configure, String write, String read)
            throws IOException, InterruptedException {
        evaluate(
                "ok = rabbit_auth_backend_internal:set_permissions(<<\"tenant\">>, <<\"/\">>, <<\"%s\">>, <<\"%s\">>, <<\"%s\">>, <<\"test\">>)"
                        .formatted(configure, write, read));
    }

    void changePassword(String user, String password) throws IOException, InterruptedException {
        evaluate(
                "ok = rabbit_auth_backend_internal:change_password(<<\"%s\">>, <<\"%s\">>, <<\"test\">>)"
                        .formatted(user, password));
    }

    void closeConnections(String user) throws IOException, InterruptedException {
        evaluate(
                "rabbit_networking:close_all_user_connections(<<\"%s\">>, \"by the test\")"
                        .formatted(user));
    }

    /** Makes the server block publishers while it has less free disk. */
    void limitFreeDisk(String size) throws IOException, InterruptedException {
        evaluate("rabbit_disk_monitor:set_disk_free_limit(\"%s\")".formatted(size));
    }

    private void control(String... arguments) throws IOException, InterruptedException {
        var command = command("rabbitmqctl");
        command.addAll(List.of(arguments));
        process.run(command);
    }

    /** The state of its queues, and the warnings and errors in its log, for a failed test. */
    String report() {
        var problems = process.log().lines().filter(line -> line.matches(".*\\[(warn|erro).*"));
        var log = String.join("\n", problems.limit(200).toList());
        return "The queues: %s%nThe server's log: %s".formatted(queues(), log);
    }

    private String queues() {
        try {
            control(
                    "list_queues",
                    "--timeout=20",
                    "name",
                    "state",
                    "leader",
                    "consumers",
                    "messages_ready",
                    "messages_unacknowledged");
            return Files.readString(process.folder().resolve("tool-output"));
        } catch (IOException failure) {
            return failure.toString();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return stopped.toString();
        }
    }

    /** A connection of another program. */
    Connection connect() throws IOException, TimeoutException {
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port);
        return factory.newConnection();
    }

    /** A way to the server that the test can cut. */
    SilentRelay link() throws IOException {
        return new SilentRelay(port);
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    String encryptedAddress() {
        return "amqps://127.0.0.1:" + tlsPort;
    }

    Path certificate() {
        return certificate.certificate();
    }

    /** The client certificate of the user {@code clerk}. */
    Certificate clerk() {
        return clerk;
    }

    /** Settings with an exchange that no other test uses, and a timeout for a busy machine. */
    Settings settings() {
        return Settings.none()
                .with(RabbitmqOptions.ADDRESS, address())
                .with(RabbitmqOptions.CONNECT_TIMEOUT, Duration.ofSeconds(20))
                .with(RabbitmqOptions.EXCHANGE, "test" + exchanges.incrementAndGet());
    }

    /**
     * Writes the tables in which it keeps the names of quorum queues to the disk now, as it does by
     * itself after some seconds. Messages are not in these tables.
     */
    void saveQueues() throws IOException, InterruptedException {
        evaluate("[dets:sync(Table) || Table <- dets:all()]");
    }

    /** Ends it as {@code kill -9} does. */
    void kill() {
        process.kill();
    }

    /** Kills the server and deletes its data, as in a pod without a volume. */
    void killAndWipe() {
        kill();
        process.delete("data");
    }
}
