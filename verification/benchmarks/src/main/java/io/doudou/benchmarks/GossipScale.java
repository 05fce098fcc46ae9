package io.doudou.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how gossip grows with real members. Each half of a cluster is a process in a network
 * namespace of its own, which loses packets. Runs inside an {@link IsolatedNetwork}.
 */
record GossipScale(int size, List<NodesProcess> halves, Report report) {
    private static final List<Integer> SIZES = List.of(100, 250);
    private static final String LOSS =
            "iptables -A INPUT -m statistic --mode random --probability 0.05 -j DROP";
    private static final String META = "m".repeat(172);
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Duration REST = Duration.ofMinutes(4);
    private static final int CRASHES = 5;

    static void run() throws IOException, InterruptedException {
        var report = new Report();
        for (int size : SIZES) {
            try (var one = NodesProcess.ours("standard", META, true);
                    var other = NodesProcess.ours("standard", META, true)) {
                new GossipScale(size, List.of(one, other), report).measure();
            }
        }
        report.end();
    }

    private void measure() throws IOException, InterruptedException {
        var emptyHeap = heap();
        connect();
        form();
        Pause.of(SETTLING);
        var bytes = bytes();
        Pause.of(REST);
        result("bytes", (bytes() - bytes) / size / REST.toSeconds());
        result("heap.kb", (heap() - emptyHeap) / size / 1024);
        partition();
        Pause.of(SETTLING);
        crashes();
    }

    private void connect() throws IOException, InterruptedException {
        shell(
                "ip link add wire netns %d type veth peer name wire netns %d"
                        .formatted(pid(0), pid(1)));
        for (int half = 0; half < 2; half++) {
            inside(half, "ip address add 10.54.0.%d/24 dev wire".formatted(half + 1));
            inside(half, "ip link set wire up");
        }
    }

    private void form() throws IOException, InterruptedException {
        for (int i = 0; i < size / 2; i++) {
            halves.getFirst().execute("add 10.54.0.1");
            halves.getLast()
                    .execute("add 10.54.0.2 10.54.0.1:" + (int) halves.getFirst().execute("port"));
        }
        result("formed.s", secondsUntilAllSee(size));
        inBoth(LOSS);
    }

    private void partition() throws IOException, InterruptedException {
        inBoth("iptables -I INPUT -i wire -j DROP");
        result("partition.s", secondsUntilAllSee(size / 2));
        inBoth("iptables -D INPUT -i wire -j DROP");
        result("healed.s", secondsUntilAllSee(size));
    }

    private void crashes() {
        var times = new ArrayList<Double>();
        for (int gone = 1; gone <= CRASHES; gone++) {
            halves.getLast().execute("remove");
            times.add(secondsUntilAllSee(size - gone));
        }
        result("crash.s", ServerResults.median(times));
    }

    private double secondsUntilAllSee(int members) {
        var begin = System.nanoTime();
        while (!halves.stream().allMatch(half -> half.execute("see " + members) == 1)) {
            if (System.nanoTime() - begin > REST.toNanos()) {
                throw new IllegalStateException(
                        "not all see " + members + " members after " + REST);
            }
            Pause.of(Duration.ofMillis(50));
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    private double heap() {
        return halves.stream().mapToDouble(half -> half.execute("heap")).sum();
    }

    private double bytes() {
        return halves.stream().mapToDouble(NodesProcess::networkBytes).sum();
    }

    private void result(String name, double value) {
        report.progress("%d members: %s %.2f".formatted(size, name, value));
        report.result("scale." + size + "." + name, value);
    }

    private long pid(int half) {
        return halves.get(half).process().pid();
    }

    private void inBoth(String command) throws IOException, InterruptedException {
        inside(0, command);
        inside(1, command);
    }

    private void inside(int half, String command) throws IOException, InterruptedException {
        shell("nsenter --net --target " + pid(half) + " " + command);
    }

    private static void shell(String command) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin; " + command)
                        .inheritIO()
                        .start();
        if (!process.waitFor(SETTLING) || process.exitValue() != 0) {
            throw new IllegalStateException("failed: " + command);
        }
    }
}
