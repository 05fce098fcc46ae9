package io.doudou.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;

import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A real server on free ports, in a folder that begins empty. The test classes of a JVM share one,
 * because each start takes seconds; an exchange of its own keeps each test apart.
 */
final class RabbitmqServer {

    private static final RequiredTool PROGRAM = RequiredTool.debian("rabbitmq-server");

    private static final long READY_SECONDS = 300;

    /** The users and their permissions. */
    private static final String DEFINITIONS =
            """
            {"vhosts": [{"name": "/"}],
             "users": [
              {"name": "guest", "password": "guest", "tags": "administrator"},
              {"name": "reader", "password": "right", "tags": ""},
              {"name": "clerk", "password": "right", "tags": ""},
              {"name": "porter", "password": "right", "tags": ""}],
             "permissions": [
              {"user": "guest", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"},
              {"user": "reader", "vhost": "/", "configure": ".*", "write": "^$", "read": ".*"},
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
    private final Path folder;
    private final int port = FreePort.find();
    private final int tlsPort = FreePort.find();
    private final int nodePort = FreePort.find();
    private final Certificate certificate;
    private int mapperPort;
    private Process process;

    private RabbitmqServer() throws IOException, InterruptedException, GeneralSecurityException {
        folder = Files.createTempDirectory("doudou-rabbitmq");
        certificate = Certificate.make(folder, "ip:127.0.0.1");
        Files.writeString(folder.resolve("definitions.json"), DEFINITIONS);
        var configuration =
                """
                listeners.tcp.1 = 127.0.0.1:%d
                listeners.ssl.1 = 127.0.0.1:%d
                ssl_options.cacertfile = %3$s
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
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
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
     * A server that is killed and begins again. RabbitMQ 3.10 leaves a queue without a leader when
     * a client asks for it at the moment of its recovery, which takes long with the queues of other
     * tests.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static RabbitmqServer ofItsOwn() {
        PROGRAM.require();
        return create();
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

    /** Starts it, after {@link #kill} with what it has stored. */
    void begin() throws IOException, InterruptedException {
        mapperPort = FreePort.find();
        process = start();
        var end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (!isReady()) {
            if (System.nanoTime() - end > 0 || !process.isAlive()) {
                throw new AssertionError(Files.readString(folder.resolve("log")));
            }
            Ticker.system().sleep(Duration.ofMillis(20));
        }
    }

    private boolean isReady() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private Process start(String... command) throws IOException {
        var words = new ArrayList<>(List.of("../dev/rabbitmq", folder.toString()));
        words.addAll(List.of("" + port, "" + nodePort, "" + mapperPort));
        words.addAll(List.of(command));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    /** Runs a command of {@code rabbitmqctl}, which takes about a second. */
    void control(String... words) throws IOException, InterruptedException {
        var command = Stream.concat(Stream.of("rabbitmqctl"), Arrays.stream(words));
        if (start(command.toArray(String[]::new)).waitFor() != 0) {
            throw new IOException(Files.readString(folder.resolve("log")));
        }
    }

    /** A connection of another program. */
    Connection connect() throws IOException, TimeoutException {
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port);
        return factory.newConnection();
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

    /** Settings with an exchange that no other test uses. */
    Settings settings() {
        return Settings.none()
                .with(RabbitmqOptions.ADDRESS, address())
                .with(RabbitmqOptions.EXCHANGE, "test" + exchanges.incrementAndGet());
    }

    /**
     * Writes the tables in which it keeps the names of quorum queues to the disk now, as it does by
     * itself after some seconds. Messages are not in these tables.
     */
    void saveQueues() throws IOException, InterruptedException {
        control("eval", "[dets:sync(Table) || Table <- dets:all()].");
    }

    /** Ends it as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Kills the server and deletes its data, as in a pod without a volume. */
    void lose() {
        kill();
        delete(folder.resolve("data"));
    }

    private void end() {
        if (process != null) {
            kill();
        }
        delete(folder);
    }

    private static void delete(Path folder) {
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
