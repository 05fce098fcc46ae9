package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends one shape of traffic to one server with {@code h2load}, and measures the server's CPU time.
 * A run has a number of requests, which follows from the rate of the run before, because h2load's
 * own time limit can hang. Not thread-safe.
 */
final class H2Load {
    private static final String SECONDS_MAX = "120";
    private static final int QUIET_RUNS = 3;
    private static final double QUIET_SHARE = 0.05;

    private final Shape shape;
    private final ServerProcess server;
    private final String scheme;
    private final Path folder;
    private double perSecond;

    H2Load(Shape shape, ServerProcess server, String scheme, Path folder) {
        this.shape = shape;
        this.server = server;
        this.scheme = scheme;
        this.folder = folder;
    }

    /**
     * Sends load until the server's JIT compiler rests, which takes between seconds and a minute.
     *
     * @return false if it still works after {@code limit}
     */
    boolean warmUp(Duration limit) throws IOException {
        var end = System.nanoTime() + limit.toNanos();
        // The first runs are short, and only find the rate.
        run(Duration.ofMillis(100));
        run(Duration.ofMillis(500));
        int quiet = 0;
        while (quiet < QUIET_RUNS && System.nanoTime() < end) {
            var before = ThreadTimes.of(server.pid());
            run(Duration.ofSeconds(1));
            var spent = ThreadTimes.of(server.pid()).since(before);
            quiet = spent.compiling() < QUIET_SHARE * spent.total() ? quiet + 1 : 0;
        }
        return quiet == QUIET_RUNS;
    }

    /**
     * @throws IllegalStateException unless every response is a 2xx
     */
    ServerResults.Slice run(Duration time) throws IOException {
        var rate = shape.perSecond() > 0 ? shape.perSecond() : perSecond;
        var count = Math.max(shape.requestsMin(), (long) (rate * time.toMillis() / 1e3));
        var command = new ProcessBuilder(command(count)).redirectErrorStream(true);
        var before = ThreadTimes.of(server.pid());
        var begin = System.nanoTime();
        var output = Programs.output(command);
        perSecond = count * 1e9 / (System.nanoTime() - begin);
        var cpu = ThreadTimes.of(server.pid()).since(before).total();
        if (!output.contains(" " + count + " 2xx")
                || output.contains(
                        "protocol: " + (shape.options().contains("--h1") ? "h2" : "http/1.1"))) {
            throw new IllegalStateException(
                    "h2load (Debian: nghttp2-client) failed at "
                            + shape.name()
                            + ":\n"
                            + output
                            + server.output());
        }
        return new ServerResults.Slice(load(), Duration.ofNanos(cpu));
    }

    private List<String> command(long count) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                "timeout",
                                SECONDS_MAX,
                                "h2load",
                                "-n" + count,
                                "--log-file=" + folder.resolve("times")));
        command.addAll(List.of(shape.options().replace("COUNT", "" + count).split(" ")));
        if (!shape.request().body().isEmpty()) {
            var body = Files.writeString(folder.resolve("body"), shape.request().body());
            command.addAll(List.of("-d", body.toString(), "-H", "Content-Type: application/json"));
        }
        command.add(scheme + "://" + server.address() + shape.request().path());
        return command;
    }

    private Load load() throws IOException {
        var file = folder.resolve("times");
        var nanos =
                Files.readAllLines(file).stream()
                        .mapToLong(line -> 1000 * Long.parseLong(line.split("\t")[2]))
                        .sorted()
                        .toArray();
        Files.delete(file);
        return new Load(
                nanos.length,
                perSecond,
                Duration.ofNanos(nanos[nanos.length / 2]),
                Duration.ofNanos(nanos[(int) (nanos.length * 0.99)]));
    }
}
