package io.doudou.benchmarks;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * A server in its own process, and that process's resource usage. Closing stops it with SIGTERM and
 * waits, and is idempotent.
 *
 * @param startTime from the start of the process to its first response
 */
record ServerProcess(Process process, int port, Path log, Duration startTime)
        implements AutoCloseable {

    /** The JVM arguments of every server, including the baseline. */
    static final List<String> JVM = List.of("-Xmx256m");

    /** The Java executable of this process. */
    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final int STARTS_MAX = 3;
    private static final String PORT_IN_USE = "Address already in use";
    private static final Duration START_MAX = Duration.ofMinutes(5);
    private static final long POLL_NANOS = Duration.ofMillis(1).toNanos();
    private static final byte[] OK = "HTTP/1.1 200".getBytes(StandardCharsets.US_ASCII);

    /** Starts a server of this jar that serves {@code GET /user}, and waits until it responds. */
    static ServerProcess start(String name, Map<String, String> environment) {
        return start(name, List.of(), environment, BenchRequest.getUser());
    }

    /**
     * Starts a server of this jar and waits until it responds.
     *
     * @param name the server's name in {@link Main}
     * @param jvm arguments in addition to {@link #JVM}
     * @param ready a request that gets a 200 as soon as the server is up
     */
    static ServerProcess start(
            String name, List<String> jvm, Map<String, String> environment, BenchRequest ready) {
        var jar = name.startsWith("baseline") ? jar() : serviceJar();
        var options = new ArrayList<>(JVM);
        options.addAll(jvm);
        return program(name, java(options, program(jar), name), environment, ready);
    }

    /** Starts a server with all libraries of this jar, including those of external systems. */
    static ServerProcess startWithAllLibraries(String name, Map<String, String> environment) {
        return program(name, mainCommand(JVM, name), environment, BenchRequest.getUser());
    }

    /** Starts a service of {@code verification/benchmarks/peer}, which has libraries of its own. */
    static ServerProcess peer(String name, Map<String, String> environment) {
        var jar = jar().resolveSibling("../peer/target/peer.jar").normalize();
        var program = List.of("-jar", jar.toString());
        return program(
                "peer-" + name, java(JVM, program, name), environment, BenchRequest.getUser());
    }

    /**
     * Starts any program that reads {@code --port} or {@code PORT}, and waits until it responds.
     *
     * @param name names its log file
     */
    static ServerProcess program(
            String name,
            List<String> command,
            Map<String, String> environment,
            BenchRequest ready) {
        for (int left = STARTS_MAX; ; left--) {
            try {
                return started(name, command, environment, ready);
            } catch (IllegalStateException failure) {
                // Another program may have taken the port that was free a moment ago.
                if (left == 1 || !String.valueOf(failure.getMessage()).contains(PORT_IN_USE)) {
                    throw failure;
                }
            }
        }
    }

    private static ServerProcess started(
            String name,
            List<String> command,
            Map<String, String> environment,
            BenchRequest ready) {
        try {
            var port = freePort();
            var log = Files.createTempFile("bench-" + name, ".log");
            var begin = System.nanoTime();
            var process = launch(command, environment, port, log);
            awaitReady(process, port, ready, log);
            var start = Duration.ofNanos(System.nanoTime() - begin);
            return new ServerProcess(process, port, log, start);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The command that runs a part of this jar in another JVM, with all libraries. */
    static List<String> mainCommand(List<String> jvm, String... arguments) {
        return java(jvm, program(jar()), arguments);
    }

    static List<String> java(List<String> jvm, List<String> program, String... arguments) {
        var command = new ArrayList<String>();
        command.add(JAVA);
        command.addAll(jvm);
        command.addAll(program);
        command.addAll(List.of(arguments));
        return command;
    }

    /**
     * How the JVM finds {@link Main}: in the jar, or in newer classes that the class path of this
     * process has in front of it.
     */
    private static List<String> program(Path jar) {
        var path = classPath();
        if (path.size() == 1) {
            return List.of("-jar", jar.toString());
        }
        var newer = new ArrayList<>(path.subList(0, path.size() - 1));
        newer.add(jar.toString());
        return List.of("-cp", String.join(File.pathSeparator, newer), Main.class.getName());
    }

    private static List<String> classPath() {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    private static Path serviceJar() {
        try {
            return ServiceJar.beside(jar());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Process launch(
            List<String> program, Map<String, String> environment, int port, Path log)
            throws IOException {
        var command = new ArrayList<>(program);
        command.addAll(List.of("--port", "" + port));
        var builder = new ProcessBuilder(command).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        // For programs that have no flag --port.
        builder.environment().put("PORT", "" + port);
        return Programs.startServer(builder);
    }

    /** The packaged jar, whose manifest names its libraries: the end of the class path. */
    private static Path jar() {
        return Path.of(classPath().getLast()).toAbsolutePath();
    }

    static int freePort() throws IOException {
        return LowPorts.find();
    }

    private static void awaitReady(Process process, int port, BenchRequest ready, Path log)
            throws IOException {
        var end = System.nanoTime() + START_MAX.toNanos();
        while (!isReady(port, ready)) {
            if (!process.isAlive() || System.nanoTime() > end) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        "the server does not respond:\n" + Files.readString(log));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Polls over a plain socket, so as not to take CPU time from the starting server. */
    private static boolean isReady(int port, BenchRequest request) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            if (request.equals(BenchRequest.NONE)) {
                return true;
            }
            socket.getOutputStream().write(request.bytes(port));
            var status = socket.getInputStream().readNBytes(OK.length);
            return Arrays.equals(status, OK);
        } catch (IOException notYet) {
            return false;
        }
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    long pid() {
        return process.pid();
    }

    /** Sends a signal by its name, such as {@code KILL}. */
    void signal(String name) throws IOException {
        new ProcessBuilder("kill", "-" + name, "" + pid()).inheritIO().start();
    }

    /** User and system time of the process so far. */
    Duration cpu() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Resident memory in MB, from the Linux process table. */
    double residentMb() {
        return memoryMb("VmRSS:");
    }

    /** The highest {@link #residentMb} since the start. */
    double peakResidentMb() {
        return memoryMb("VmHWM:");
    }

    private double memoryMb(String label) {
        try (var lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith(label))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                            .sum()
                    / 1024.0;
        } catch (IOException notLinux) {
            return 0;
        }
    }

    /** All that the server printed. */
    String output() {
        try {
            return Files.readString(log);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        stop();
    }

    /**
     * Stops the server as {@link #close} does.
     *
     * @return whether the process ended by itself; if not, it was killed
     */
    boolean stop() {
        var ended = Programs.stop(process);
        try {
            Files.deleteIfExists(log);
            return ended;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
