package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Tests messages between members, and how members learn that one has left or died. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MembersTest {

    /** The time within which a graceful leave must be known. */
    private static final Duration LEAVE_MAX = Duration.ofSeconds(5);

    /** The time within which a killed member must be found dead. */
    private static final Duration DEATH_MAX = Duration.ofSeconds(15);

    @AutoClose private final TestPeers peers = new TestPeers();

    /** How long to wait: here only a hang ends it, and {@link MembersTimeTest} checks the bound. */
    Duration limit(Duration bound) {
        return Duration.ofMinutes(1);
    }

    @ParameterizedTest
    @EnumSource
    void memberMetadataReachesTheOtherSide(GoLibrary library) {
        var go = peers.go(library, "go", "-meta", "first of go");
        var java = peers.javaSeededBy(go, "java", "META", "first of java");
        go.expect("join\tjava\t.*\tfirst of java");
        java.expect("join\tgo\t.*\tfirst of go");

        java.send("meta second of java");
        go.expect("update\tjava\t.*\tsecond of java");
        go.send("meta second of go");
        java.expect("update\tgo\t.*\tsecond of go");
    }

    @ParameterizedTest
    @EnumSource
    void applicationMessagesArriveInBothDirections(GoLibrary library) {
        var go = peers.go(library, "go");
        var java = peers.javaSeededBy(go, "java");
        TestPeers.awaitConverged(go, java);

        java.send("datagram go one");
        go.expect("message\tone");
        java.send("stream go two");
        go.expect("message\ttwo");
        java.send("broadcast three");
        go.expect("message\tthree");

        go.send("stream java five");
        java.expect("message\tfive");
        go.send("broadcast six");
        java.expect("message\tsix");
        if (library != GoLibrary.OLD) {
            // The old library resolves the member's name as a host before it sends a datagram.
            go.send("datagram java four");
            java.expect("message\tfour");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatLeavesIsGone(GoLibrary library) {
        var first = peers.go(library, "go1");
        var second = peers.go(library, "go2", "-join", first.address());
        var stays = peers.javaSeededBy(first, "java1");
        var leaves = peers.javaSeededBy(first, "java2");
        TestPeers.awaitConverged(first, second, stays, leaves);

        leaves.leave();
        TestPeers.awaitOnly(limit(LEAVE_MAX), first, second, stays);
        second.leave();
        stays.expect("leave\tgo2\tleft", limit(LEAVE_MAX));
        TestPeers.awaitOnly(limit(LEAVE_MAX), first, stays);
    }

    @ParameterizedTest
    @EnumSource(names = {"CURRENT", "OLD"})
    void aMemberInGoThatIsKilledIsFoundDead(GoLibrary library) {
        var killed = peers.go(library, "go1");
        var go = peers.go(library, "go2", "-join", killed.address());
        var java = peers.javaSeededBy(killed, "java");
        TestPeers.awaitConverged(killed, go, java);

        killed.kill();

        java.expect("leave\tgo1\tdied", limit(DEATH_MAX));
        TestPeers.awaitOnly(limit(DEATH_MAX), go, java);
    }

    @ParameterizedTest
    @EnumSource(names = {"CURRENT", "OLD"})
    void aNodeInJavaThatIsKilledIsFoundDead(GoLibrary library) {
        var go = peers.go(library, "go");
        var java = peers.javaSeededBy(go, "java1");
        var killed = peers.javaProcess("java2", "GDD_MEM_SEED", go.address());
        TestPeers.awaitConverged(go, java, killed);

        killed.kill();

        java.expect("leave\tjava2\tdied", limit(DEATH_MAX));
        TestPeers.awaitOnly(limit(DEATH_MAX), go, java);
    }

    @ParameterizedTest
    @EnumSource
    void aNodeInJavaComesBackUnderItsNameWhereverItIs(GoLibrary library) {
        // A JVM may start more slowly than the profile lan finds a member dead.
        var profile = library == GoLibrary.DOUDOU ? "doudou" : "wan";
        var go = peers.go(library, "go", "-profile", profile);
        var seed = new String[] {"GDD_MEM_SEED", go.address()};
        var address = peers.address();
        var before = peers.javaProcessAt(address, "java", seed);
        TestPeers.awaitConverged(go, before);
        before.kill();

        // At the old address, before any member has noticed its death.
        var again = peers.javaProcessAt(address, "java", seed);
        TestPeers.awaitConverged(go, again);
        assertThat(go.program().matchingLines("leave\tjava")).isEmpty();

        // At a new address, after it has left.
        again.leave();
        go.expect("leave\tjava", limit(LEAVE_MAX));
        again.kill();
        var moved = peers.java("java", seed);
        TestPeers.awaitConverged(go, moved);
        assertThat(go.members()).contains("java=" + moved.address());
    }

    @ParameterizedTest
    @EnumSource
    void aMemberInGoComesBackUnderItsNameWhereverItIs(GoLibrary library) {
        // On a busy machine a restart may take longer than the profile lan takes to find a member
        // dead.
        var java = peers.java("java", "GDD_MEM_PROFILE", "wan");
        var address = peers.address();
        var join = new String[] {"-join", java.address()};
        var before = peers.goAt(address, library, "go", join);
        TestPeers.awaitConverged(java, before);
        before.kill();

        var again = peers.goAt(address, library, "go", join);
        TestPeers.awaitConverged(java, again);
        assertThat(java.program().matchingLines("leave\tgo\t.*")).isEmpty();

        again.leave();
        java.expect("leave\tgo\tleft", limit(LEAVE_MAX));
        again.kill();
        var moved = peers.go(library, "go", join);
        TestPeers.awaitConverged(java, moved);
        assertThat(java.members()).contains("go=" + moved.address());
    }
}
