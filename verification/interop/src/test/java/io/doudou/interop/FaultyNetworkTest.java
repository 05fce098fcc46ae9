package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Tests clusters under packet loss and partitions. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FaultyNetworkTest {

    private static final int PORT = 7946;
    private static final String GONE = "leave\t.*";
    private static final Duration HANG = Duration.ofMinutes(1);

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void end() throws Exception {
        for (var one : open.reversed()) {
            one.close();
        }
    }

    /** A stall on top of the lost packets would make a member look dead. */
    @Tag("timing")
    @Test
    void aNetworkThatLosesThirtyPercentKillsNobody() {
        loseThirtyPercent(Duration.ofSeconds(15));
    }

    @Tag("long")
    @Test
    void aNetworkThatLosesThirtyPercentKillsNobodyInAMinute() {
        loseThirtyPercent(Duration.ofSeconds(60));
    }

    private void loseThirtyPercent(Duration duration) {
        var network = network(4);
        var all = mixed(network);
        TestPeers.awaitConverged(all);

        network.lose(30);

        all[0].program().expectNone(GONE, duration);
        for (var peer : all) {
            assertThat(peer.program().matchingLines(GONE)).as(peer.name()).isEmpty();
        }
        network.heal();
        TestPeers.awaitConverged(all);
    }

    @Test
    void aPartitionHealsByItself() {
        var network = network(4);
        var all = mixed(network);
        TestPeers.awaitConverged(all);

        network.partitionAfter(2);
        TestPeers.awaitOnly(HANG, all[0], all[1]);
        TestPeers.awaitOnly(HANG, all[2], all[3]);
        network.heal();

        TestPeers.awaitOnly(HANG, all);
    }

    @Tag("timing")
    @Test
    void aPartitionHealsByItselfWithinTenSeconds() {
        partition(15);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {60, 120})
    void aLongPartitionHealsByItselfWithinTenSeconds(int seconds) {
        partition(seconds);
    }

    private void partition(int seconds) {
        var network = network(4);
        var all = mixed(network);
        TestPeers.awaitConverged(all);

        network.partitionAfter(2);
        var until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        all[0].awaitNames(List.of("java1", "go2"), Duration.ofSeconds(seconds));
        all[2].awaitNames(List.of("java3", "go4"), Duration.ofSeconds(seconds));
        var left = Duration.ofNanos(until - System.nanoTime());
        all[0].program().expectNone("nothing to tell", left);
        network.heal();

        TestPeers.awaitOnly(Duration.ofSeconds(10), all);
    }

    @Test
    void datagramsThatAreBlockedWhileConnectionsWorkAreReportedAsSuch() {
        var network = network(2);
        var first = java(network, 1, Map.of());
        var second = java(network, 2, Map.of("GDD_MEM_SEED", network.address(1) + ":" + PORT));
        TestPeers.awaitConverged(first, second);

        network.blockDatagrams(2);

        first.expect("log\t.*java2.*over TCP but not over UDP.*");
        assertThat(first.program().matchingLines(GONE)).isEmpty();
    }

    @Test
    void aFullSendBufferLosesDatagramsAndNothingElse() {
        var network = network(2);
        var java = java(network, 1, Map.of("GDD_MEM_COMPRESSION", "false"));
        var go = go(network, 2, "-profile", "lan", "-join", network.address(1) + ":" + PORT);
        TestPeers.awaitConverged(java, go);

        network.unplug(2);
        var command = "datagram go2 " + "x".repeat(1000);
        for (var i = 0; i < 5_000; i++) {
            java.send(command);
        }
        assertThat(java.request("stats", "stats").get(1))
                .containsPattern("SEND_BUFFER_FULL=[1-9]")
                .contains("DEFECT=0");
        network.plug(2);

        // Suspects are listed too, so the lists do not show that the link works again.
        eventually(HANG, () -> java.request("ping go2", "pinged").contains("true"));
        TestPeers.awaitOnly(HANG, java, go);
        java.send("stream go2 hello");
        go.expect("message\thello");
    }

    private FaultyNetwork network(int hosts) {
        var network = new FaultyNetwork(hosts);
        open.add(network);
        return network;
    }

    /** Two Java nodes and two Go members, one of each in each half of the network. */
    private Peer[] mixed(FaultyNetwork network) {
        var seed = Map.of("GDD_MEM_SEED", network.address(1) + ":" + PORT);
        var join = new String[] {"-profile", "lan", "-join", network.address(1) + ":" + PORT};
        return new Peer[] {
            java(network, 1, Map.of()),
            go(network, 2, join),
            java(network, 3, seed),
            go(network, 4, join)
        };
    }

    private Peer java(FaultyNetwork network, int host, Map<String, String> settings) {
        var at = network.address(host) + ":" + PORT;
        return started(
                "java" + host, network.on(host, Peer.javaCommand("java" + host, at, settings)));
    }

    private Peer go(FaultyNetwork network, int host, String... options) {
        var at = network.address(host) + ":" + PORT;
        var command = Peer.goCommand(GoLibrary.CURRENT, "go" + host, at, options);
        return started("go" + host, network.on(host, command));
    }

    private Peer started(String name, Collection<String> command) {
        var peer = Peer.process(name, List.copyOf(command));
        open.add(peer);
        return peer;
    }
}
