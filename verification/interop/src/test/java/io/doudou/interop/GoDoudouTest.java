package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Nodes of go-doudou and nodes in Java find each other's services and call them. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GoDoudouTest {

    @AutoClose private final TestPeers peers = new TestPeers();

    @Test
    void bothSidesFindAndCallTheServicesOfTheOther() {
        var go = peers.go(GoLibrary.DOUDOU, "go", "-service", "usersvc", "-root", "/api");
        var java = peers.javaSeededBy(go, "java", "SERVICE", "ordersvc", "ROOT", "/v1");
        TestPeers.awaitConverged(go, java);

        var nodes = go.request("discover ordersvc", "nodes");
        assertThat(nodes.get(1))
                .matches("java ordersvc http://127\\.10\\.[0-9.]+:[0-9]+/v1 [0-9]+");
        go.send("call ordersvc");
        go.expect("called\tjava\t200\thello from java");
        java.send("call usersvc");
        java.expect("called\tgo\t200\thello from go");
    }

    @Test
    void aNodeOfGoDoudouMayBeSeededByAJavaNode() {
        var java = peers.java("java", "SERVICE", "ordersvc");
        var go = peers.go(GoLibrary.DOUDOU, "go", "-service", "usersvc", "-join", java.address());
        TestPeers.awaitConverged(go, java);

        go.send("call ordersvc");
        go.expect("called\tjava\t200\thello from java");
        java.send("call usersvc");
        java.expect("called\tgo\t200\thello from go");
    }

    @Test
    void hostNamesAreAdvertisedAndResolvedByEachSide() {
        var go =
                peers.goAt(
                        "127.0.0.1:" + port(), GoLibrary.DOUDOU, "go", "-advertise", "localhost");
        var java =
                peers.java(
                        "java",
                        "GDD_MEM_BIND",
                        "127.0.0.1",
                        "GDD_MEM_HOST",
                        "localhost",
                        "GDD_MEM_SEED",
                        "localhost:" + go.address().split(":")[1]);
        TestPeers.awaitConverged(go, java);

        assertThat(go.members()).allMatch(member -> member.contains("=localhost:"));
        assertThat(java.members()).isEqualTo(go.members());
        java.send("datagram go one");
        go.expect("message\tone");
        go.send("datagram java two");
        java.expect("message\ttwo");
    }

    @Tag("long")
    @Test
    void aKilledNodeIsDroppedByBothSidesWithinAMinute() {
        var first = peers.go(GoLibrary.DOUDOU, "go1");
        var seed = new String[] {"GDD_MEM_SEED", first.address()};
        var go = peers.go(GoLibrary.DOUDOU, "go2", "-join", first.address());
        var stays = peers.java("java1", seed);
        var java = peers.javaProcess("java2", seed);
        TestPeers.awaitConverged(first, go, stays, java);

        // One at a time: go-doudou probes one node after another, and waits for each dead one.
        java.kill();
        TestPeers.awaitOnly(Duration.ofMinutes(1), first, go, stays);
        go.kill();
        TestPeers.awaitOnly(Duration.ofMinutes(1), first, stays);
    }

    private int port() {
        return Integer.parseInt(peers.address().split(":")[1]);
    }
}
