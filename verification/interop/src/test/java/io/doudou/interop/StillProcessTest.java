package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Processes that are suspended for seconds or minutes, and then resume. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class StillProcessTest {

    private static final String GONE = "leave\t.*";

    @AutoClose private final TestPeers peers = new TestPeers();

    @Test
    void aFloodThatFillsTheBuffersOfTheSystemIsSurvived() throws IOException {
        var suspended = peers.javaProcess("still");
        var hostAndPort = suspended.address().split(":");
        suspended.program().signal("STOP");
        try (var socket = new DatagramSocket()) {
            var garbage = new byte[1200];
            var to = new InetSocketAddress(hostAndPort[0], Integer.parseInt(hostAndPort[1]));
            for (var i = 0; i < 50_000; i++) {
                socket.send(new DatagramPacket(garbage, garbage.length, to));
            }
        }
        suspended.program().signal("CONT");

        var other = peers.javaSeededBy(suspended, "other");
        TestPeers.awaitConverged(suspended, other);
        other.awaitPing(suspended);
    }

    @Tag("timing")
    @Test
    void aProcessThatStandsStillForThreeSecondsIsNotDropped() {
        var go = peers.go(GoLibrary.CURRENT, "go");
        var java = peers.javaSeededBy(go, "java");
        var suspended = peers.javaProcess("still", "GDD_MEM_SEED", go.address());
        TestPeers.awaitConverged(go, java, suspended);

        // One shell sends both signals: starting a second process would lengthen the pause.
        var pause = "kill -STOP $0 && sleep 3 && kill -CONT $0";
        var command = List.of("sh", "-c", pause, "" + suspended.program().pid());
        assertThat(CommandResult.of(command).failure()).isEmpty();

        java.program().expectNone(GONE, Duration.ofSeconds(5));
        assertThat(go.program().matchingLines(GONE)).isEmpty();
        TestPeers.awaitConverged(go, java, suspended);
    }

    @Test
    void aProcessThatStoodStillUntilItWasDroppedComesBack() {
        var go = peers.go(GoLibrary.CURRENT, "go");
        var java = peers.javaSeededBy(go, "java");
        var suspended = peers.javaProcess("still", "GDD_MEM_SEED", go.address());
        TestPeers.awaitConverged(go, java, suspended);

        suspended.program().signal("STOP");
        TestPeers.awaitOnly(Duration.ofMinutes(1), java, go);
        suspended.program().signal("CONT");

        TestPeers.awaitOnly(Duration.ofMinutes(1), java, go, suspended);
    }

    @Tag("timing")
    @Test
    void aProcessThatStoodStillForTwelveSecondsIsBackWithinASecond() {
        standStill(12);
    }

    @Tag("long")
    @Test
    void aProcessThatStoodStillForNinetySecondsIsBackWithinASecond() {
        standStill(90);
    }

    private void standStill(int seconds) {
        var go = peers.go(GoLibrary.CURRENT, "go");
        var java = peers.javaSeededBy(go, "java");
        var suspended = peers.javaProcess("still", "GDD_MEM_SEED", go.address());
        TestPeers.awaitConverged(go, java, suspended);

        suspended.program().signal("STOP");
        var until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        java.awaitNames(List.of("go", "java"), Duration.ofSeconds(seconds));
        go.awaitNames(List.of("go", "java"), Duration.ofSeconds(seconds));
        var left = Duration.ofNanos(until - System.nanoTime());
        java.program().expectNone("nothing to tell", left);
        suspended.program().signal("CONT");

        TestPeers.awaitOnly(Duration.ofSeconds(1), java, go, suspended);
    }
}
