package io.doudou.pubsub;

import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/** Google's in-memory server of Pub/Sub, on a free port of a loopback address. */
final class PubsubServer implements AutoCloseable {

    private static final RequiredTool PROGRAM = RequiredTool.go("pubsub-server");

    /** A timeout that is long enough for many megabytes on a busy machine. */
    static final Duration AMPLE = Duration.ofMinutes(1);

    private final String address;
    private Process process;
    private BufferedReader output;

    private PubsubServer(String address, String... refusals) throws IOException {
        this.process = run(address, refusals);
        this.output = process.inputReader();
        this.address = readLine();
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param refusals methods that it refuses, with a status of gRPC: {@code CreateTopic=7}
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static PubsubServer start(String... refusals) throws IOException {
        // Any outgoing connection could take an ephemeral port during an outage.
        return new PubsubServer("127.0.0.1:" + FreePort.find(), refusals);
    }

    private static Process run(String address, String... refusals) throws IOException {
        var program = PROGRAM.require().toString();
        var command = Stream.concat(Stream.of(program, address), Stream.of(refusals)).toList();
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private String readLine() throws IOException {
        var line = output.readLine();
        if (line == null) {
            throw new AssertionError("the server has ended");
        }
        return line;
    }

    /** Toggles an outage, which closes and refuses all connections but keeps the data. */
    void toggleOutage() throws IOException {
        var input = process.outputWriter();
        input.newLine();
        input.flush();
        readLine();
    }

    /** Starts it again at the same address, with nothing stored. */
    void begin() throws IOException {
        process = run(address);
        output = process.inputReader();
        readLine();
    }

    int port() {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    Settings settings() {
        return Settings.none()
                .with(PubsubOptions.EMULATOR, address)
                .with(PubsubOptions.PROJECT, "doudou")
                .with(PubsubOptions.TIMEOUT, AMPLE);
    }

    /** Ends the server as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly();
        Processes.awaitEnd(process);
    }

    @Override
    public void close() {
        kill();
    }
}
