package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.SmallDisk;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A real server of MQTT, Mosquitto, on a free port. */
final class MosquittoServer implements AutoCloseable {

    private static final RequiredTool PROGRAM = RequiredTool.debian("mosquitto");

    private final Path folder;
    private final int port;
    private Optional<SmallDisk> disk = Optional.empty();
    private Process process;

    private MosquittoServer(Path folder, int port) {
        this.folder = folder;
        this.port = port;
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param lines of its configuration, beside those for the port
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static MosquittoServer start(String... lines) throws IOException, InterruptedException {
        var server = prepare(lines);
        server.begin();
        return server;
    }

    /** Starts one that stores its data on a disk of a megabyte. */
    static MosquittoServer onSmallDisk(String... lines) throws IOException, InterruptedException {
        var server = prepare(lines);
        server.disk = Optional.of(SmallDisk.mount(server.folder.resolve("data"), 1));
        server.begin();
        return server;
    }

    private static MosquittoServer prepare(String... lines) throws IOException {
        PROGRAM.require();
        var server = new MosquittoServer(Files.createTempDirectory("doudou-mqtt"), FreePort.find());
        var data = Files.createDirectory(server.folder.resolve("data"));
        var configuration =
                "listener %d 127.0.0.1\nuser root\nmax_queued_messages 0\npersistence_location %s/\n%s\n"
                        .formatted(server.port, data, String.join("\n", lines));
        Files.writeString(server.folder.resolve("configuration"), configuration);
        return server;
    }

    void begin() throws IOException, InterruptedException {
        var command =
                List.of(
                        PROGRAM.require().toString(),
                        "-c",
                        folder.resolve("configuration").toString());
        process =
                new ProcessBuilder(disk.map(own -> own.command(command)).orElse(command))
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile())
                        .start();
        while (!accepts()) {
            if (!process.isAlive()) {
                throw new AssertionError(log());
            }
            Ticker.system().sleep(Duration.ofMillis(10));
        }
    }

    private boolean accepts() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    Settings settings() {
        return Settings.none().with(MqttOptions.ADDRESS, "127.0.0.1:" + port);
    }

    int port() {
        return port;
    }

    /** The server's output since its start. */
    String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    /** Makes the server save its messages now, as after each {@code autosave_interval}. */
    void save() throws IOException, InterruptedException {
        signal("USR1");
        eventually(() -> log().contains("Saving in-memory database"));
    }

    /** Suspends the process until {@link #resume}; its connections stay open. */
    void suspend() throws IOException, InterruptedException {
        signal("STOP");
        var status = Path.of("/proc", "" + process.pid(), "status");
        eventually(() -> Files.readString(status).contains("State:\tT"));
    }

    void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, "" + process.pid()).inheritIO().start().waitFor();
    }

    /** Ends the server as an operator does, so that it can store its data. */
    void stop() {
        process.destroy();
        process.onExit().join();
    }

    /** Ends the server as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        kill();
        disk.ifPresent(SmallDisk::close);
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
