package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;

import io.doudou.gossip.Cluster;
import io.doudou.gossip.ClusterApplication;
import io.doudou.gossip.Member;
import io.doudou.gossip.wire.Bytes;
import io.doudou.option.Settings;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The members of one cluster in this process, controlled by one command per line. Each command
 * prints one number: the value that it asks for, or the seconds until all members knew of its
 * change, infinite if they did not. {@code nodes.go} accepts the same commands, except those for a
 * cluster of several processes: {@code add HOST [SEED]}, {@code remove} and {@code see COUNT}.
 */
final class GossipNodes {

    private static final long POLL_NANOS = Duration.ofMillis(2).toNanos();

    /** An update that missed a member waits for the next full sync, which is not awaited. */
    private static final long CONVERGENCE_MAX_NANOS = Duration.ofSeconds(20).toNanos();

    /** A strong reference, because the JDK discards unreferenced loggers. */
    private static final Logger LOGGER = Logger.getLogger("io.doudou.gossip");

    private final List<Cluster> all = new ArrayList<>();
    private final String profile;
    private final Bytes meta;
    private final LongAdder received = new LongAdder();
    private int number;

    private GossipNodes(String profile, Bytes meta) {
        this.profile = profile;
        this.meta = meta;
    }

    /**
     * Runs commands until the standard input ends.
     *
     * @param arguments the profile, and the metadata of each node
     */
    static void run(String[] arguments) throws IOException {
        // memberlist discards its log in this benchmark, too.
        LOGGER.setLevel(Level.OFF);
        var nodes = new GossipNodes(arguments[0], Bytes.of(arguments[1]));
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = commands.readLine(); line != null; line = commands.readLine()) {
            System.out.println(nodes.execute(line.split(" ")));
        }
    }

    private double execute(String[] words) {
        var begin = System.nanoTime();
        switch (words[0]) {
            case "burst" -> start(Integer.parseInt(words[1]));
            case "join" -> start(1);
            case "crash" -> all.removeLast().abandon();
            case "stop" -> stop();
            case "add" -> {
                start(words[1], words.length > 2 ? words[2] : "");
                return all.size();
            }
            case "remove" -> {
                all.removeLast().abandon();
                return all.size();
            }
            case "see" -> {
                return allSee(Integer.parseInt(words[1])) ? 1 : 0;
            }
            case "port" -> {
                return all.getFirst().self().address().port();
            }
            case "received" -> {
                return received.sum();
            }
            case "allocated" -> {
                return allocatedBytes();
            }
            case "heap" -> {
                return heapBytes();
            }
            default -> throw new IllegalArgumentException("no command: " + words[0]);
        }
        var hasConverged = awaitAll(begin + CONVERGENCE_MAX_NANOS);
        return hasConverged ? (System.nanoTime() - begin) / 1e9 : Double.POSITIVE_INFINITY;
    }

    private void start(int count) {
        for (int i = 0; i < count; i++) {
            start("127.0.0.1", "");
        }
    }

    /**
     * @param seed where the first member joins, if anywhere; the others join the first
     */
    private void start(String host, String seed) {
        var environment = new HashMap<>(Map.of("GDD_MEM_HOST", host, "GDD_MEM_BIND", host));
        environment.put("GDD_MEM_PROFILE", profile);
        environment.put("GDD_MEM_NAME", (seed.isEmpty() ? "node-" : "guest-") + number++);
        environment.put(
                "GDD_MEM_SEED",
                all.isEmpty() ? seed : host + ":" + all.getFirst().self().address().port());
        var settings = Settings.load(new String[0], environment, Path.of("."));
        all.add(Cluster.with(settings).meta(meta).application(new Counting()).start());
    }

    private void stop() {
        all.forEach(Cluster::abandon);
        all.clear();
    }

    private boolean awaitAll(long endNanos) {
        while (!allSee(all.size())) {
            if (System.nanoTime() > endNanos) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    private boolean allSee(int count) {
        return all.stream()
                .allMatch(one -> one.members().stream().filter(Member::isPresent).count() == count);
    }

    /** Bytes allocated by all threads since the process started, including ended threads. */
    private static double allocatedBytes() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.getTotalThreadAllocatedBytes();
    }

    private static double heapBytes() {
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Counts the messages that the members' applications receive. */
    private final class Counting implements ClusterApplication {

        @Override
        public void received(Bytes payload) {
            received.increment();
        }
    }
}
