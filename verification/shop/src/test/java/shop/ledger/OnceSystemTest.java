package shop.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Unknown;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Calls and their events take effect once, in processes on PostgreSQL and Redis that are killed,
 * lose responses, and replace those of an earlier release.
 */
class OnceSystemTest {

    private static final String EARLIER_RELEASE = "35a8834d0";

    /** Starts at once, while packing needs the release's zip and a minute. */
    private static final List<String> UNPACKED = java(Ledger.class);

    private static final String QUICK_TAKEOVER = "GDD_REDIS_TAKEOVER=2s";

    /** Earlier nodes would double an event that is taken from a member that is only slow. */
    private static final String[] UPDATED = {"GDD_REDIS_TAKEOVER=10m", "GDD_STOP_DELAY=2s"};

    private static final int LOST_RESPONSES = 5;

    @AutoClose private final LedgerCluster cluster = new LedgerCluster();

    @Test
    @Tag("system")
    @Timeout(600)
    void noCallFailsAndNoWriteIsDoubledThroughKillsAndLostResponses() throws Exception {
        suffer(UNPACKED, 1, Duration.ZERO);
    }

    @Test
    @Tag("long")
    @Timeout(1800)
    void theSameHoldsForPackedPrograms(@TempDir Path folder) throws Exception {
        suffer(PackedLedger.current(folder), 6, Duration.ZERO);
    }

    /** The part {@code once} of {@code dev/soak}, which sets the property. */
    @Test
    @Tag("long")
    @Timeout(86_400)
    void theSameHoldsForManyKills() throws Exception {
        double minutes = Double.parseDouble(System.getProperty("soak.minutes", "0"));
        suffer(UNPACKED, 6, Duration.ofSeconds(Math.round(minutes * 60)));
    }

    private void suffer(List<String> program, int killsMin, Duration time) throws Exception {
        var end = Ticker.system().now().plus(time);
        var nodes = new ArrayDeque<>(List.of(cluster.add(program, QUICK_TAKEOVER)));
        nodes.add(cluster.add(program, QUICK_TAKEOVER));
        cluster.awaitNodes();
        var writers = cluster.startWriters();
        int kills = 0;
        try (writers) {
            while (kills < killsMin || Ticker.system().now().isBefore(end)) {
                if (nodes.size() == 1) {
                    nodes.add(cluster.add(program, QUICK_TAKEOVER));
                    cluster.awaitNodes();
                }
                loseResponses(nodes.getLast(), writers);
                kill(nodes.removeFirst(), writers);
                kills++;
            }
            // A repeat has no other node to go to.
            loseResponses(nodes.getFirst(), writers);
        }
        cluster.assertAllTookEffectOnce(writers);
        assertThat(writers.failures()).isEmpty();
        System.out.printf(
                "ONCE: %d calls and their events took effect once through %d kills%n",
                writers.receipts().size(), kills);
    }

    private void kill(LedgerNode node, Writers writers) throws Exception {
        node.killAtTheWorstMoment();
        writers.awaitRound();
        cluster.remove(node);
    }

    @Test
    @Tag("long")
    @Timeout(1800)
    void anUpdateDoublesNothingAndOnlyEarlierNodesLetCallsFail(@TempDir Path folder)
            throws Exception {
        var earlier = PackedLedger.earlier(EARLIER_RELEASE, folder);
        var current = PackedLedger.current(folder);
        var old = List.of(cluster.add(earlier, UPDATED), cluster.add(earlier, UPDATED));
        cluster.awaitNodes();
        var writers = cluster.startWriters();
        try (writers) {
            for (var node : old) {
                var next = cluster.add(current, UPDATED);
                cluster.awaitNodes();
                replace(node, next, writers);
            }
        }
        cluster.assertAllTookEffectOnce(writers);
        assertThat(writers.failures())
                .hasSize(old.size() * LOST_RESPONSES)
                .hasOnlyElementsOfType(Unknown.class);
    }

    private void replace(LedgerNode old, LedgerNode next, Writers writers) throws Exception {
        int failures = writers.failures().size();
        loseResponses(next, writers);
        assertThat(writers.failures()).as("failures at a new node").hasSize(failures);
        loseResponses(old, writers);
        old.stop();
        cluster.remove(old);
    }

    static List<String> java(Class<?> main) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
    }

    /** One at a time, because a client gives up on a call that loses all its attempts. */
    private static void loseResponses(LedgerNode node, Writers writers) {
        for (int i = 0; i < LOST_RESPONSES; i++) {
            node.loseResponse();
            writers.awaitRound();
        }
    }
}
