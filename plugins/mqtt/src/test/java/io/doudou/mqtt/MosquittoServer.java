package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** A real server of MQTT, Mosquitto, on a free port. */
final class MosquittoServer implements AutoCloseable {

    private static final RequiredTool PROGRAM = RequiredTool.debian("mosquitto");

    private final Path program = PROGRAM.require();
    private final ServerProcess process = new ServerProcess("mqtt");
    private final int port = FreePort.find();
    private final Path configuration = process.folder().resolve("configuration");
    private final Path data = process.folder().resolve("data");

    private MosquittoServer(String... lines) throws IOException {
        var all =
                """
                listener %d 127.0.0.1
                user root
                max_queued_messages 0
                persistence_location %s/
                %s
                """;
        Files.writeString(configuration, all.formatted(port, data, String.join("\n", lines)));
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param lines of its configuration, beside those for the port
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static MosquittoServer start(String... lines) throws IOException {
        var server = new MosquittoServer(lines);
        Files.createDirectory(server.data);
        server.begin();
        return server;
    }

    /** Starts one that stores its data on a disk of a megabyte. */
    static MosquittoServer onSmallDisk(String... lines) throws IOException {
        var server = new MosquittoServer(lines);
        server.process.onSmallDisk(1);
        server.begin();
        return server;
    }

    void begin() {
        process.begin(List.of(program.toString(), "-c", configuration.toString()));
        process.awaitPort(port);
    }

    static Broker open(Settings settings) {
        return new MqttBroker(settings, Ticker.system(), new Random());
    }

    Settings settings() {
        return Settings.none().with(MqttOptions.ADDRESS, "127.0.0.1:" + port);
    }

    int port() {
        return port;
    }

    /** The server's output since its start. */
    String log() {
        return process.log();
    }

    /** Makes the server save its messages now, as after each {@code autosave_interval}. */
    void save() throws IOException, InterruptedException {
        signal("USR1");
        eventually(() -> log().contains("Saving in-memory database"));
    }

    /** Sends a signal by its name: {@code STOP} suspends the server until {@code CONT}. */
    void signal(String name) throws IOException, InterruptedException {
        process.signal(name);
    }

    /** Ends the server as an operator does, so that it can store its data. */
    void stop() throws IOException, InterruptedException {
        signal("TERM");
        process.awaitEnd();
    }

    /** Ends the server as {@code kill -9} does. */
    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.close();
    }

    /** The settings of a client that reaches the server through this relay. */
    static Settings through(SilentRelay relay) {
        return Settings.none().with(MqttOptions.ADDRESS, relay.address());
    }
}
