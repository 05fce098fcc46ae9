package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Checks whether a server leaks memory per call while a connection is open. Sends calls over one
 * connection, several at a time, and compares the server's live heap before and after.
 */
final class RetainedMemory {

    private static final int CALLS = 1_000_000;

    /** The number of calls in flight. */
    private static final int PIPELINED = 50;

    /** Warm-up calls, so that one-time allocations precede the first measurement. */
    private static final int WARM = 10_000;

    /** The limit for one series of calls; a busy machine then makes fewer. */
    private static final Duration TIME_MAX = Duration.ofSeconds(60);

    private static final double KB = 1024;
    private static final Pattern TOTAL = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");

    private static final String BODY = "{\"id\":7}";

    private final PlainConnection connection;
    private long sent;

    private RetainedMemory(PlainConnection connection) {
        this.connection = connection;
    }

    static void measure(ServerProcess server, Report report) throws IOException {
        report.progress("memory: " + CALLS + " calls on one connection");
        var residentMb = server.residentMb();
        try (var connection = new PlainConnection(server.port(), Duration.ofSeconds(30))) {
            var caller = new RetainedMemory(connection);
            caller.call(WARM);
            var before = liveBytes(server);
            var made = caller.call(CALLS);
            var retainedKb = Math.max(0, liveBytes(server) - before) / KB;
            report.line(
                    "%-28s %.0f KB of heap more after %d calls, %.0f MB resident before, %.0f"
                            + " after",
                    "one connection", retainedKb, made, residentMb, server.residentMb());
            report.result("rpc.memory.million.kb", retainedKb * CALLS / made);
        }
    }

    /** The live heap after a full collection. */
    static double liveBytes(ServerProcess server) {
        var jcmd = Path.of(ServerProcess.JAVA).resolveSibling("jcmd").toString();
        var builder = new ProcessBuilder(jcmd, "" + server.pid(), "GC.class_histogram");
        var histogram = Programs.output(builder.redirectErrorStream(true));
        var total = TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IllegalStateException("jcmd printed no total:\n" + histogram);
        }
        return Double.parseDouble(total.group(1));
    }

    /** Makes {@code count} calls, or as many as the time allows; returns how many. */
    private int call(int count) throws IOException {
        var end = System.nanoTime() + TIME_MAX.toNanos();
        int made = 0;
        while (made < count && System.nanoTime() < end) {
            var requests = new StringBuilder();
            for (int i = 0; i < PIPELINED; i++) {
                requests.append(request());
            }
            connection.exchange(requests.toString().getBytes(US_ASCII), PIPELINED);
            made += PIPELINED;
        }
        return made;
    }

    /** A request in go-micro's header protocol, with a unique number as real callers send. */
    private String request() {
        return """
        POST / HTTP/1.1\r
        Host: 127.0.0.1\r
        Content-Type: application/json\r
        Micro-Service: usersvc\r
        Micro-Method: UserService.GetUser\r
        Micro-Endpoint: UserService.GetUser\r
        Micro-Id: %d\r
        Content-Length: %d\r
        \r
        %s\
        """
                .formatted(++sent, BODY.length(), BODY);
    }
}
