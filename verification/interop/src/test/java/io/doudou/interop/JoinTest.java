package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Nodes in Java and members in Go find each other, in any order of start. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class JoinTest {

    private static final String MEMBERSHIP_CHANGES = "(suspect|leave|conflict|update)\t.*";

    @AutoClose private final TestPeers peers = new TestPeers();

    @ParameterizedTest
    @EnumSource
    void aJavaNodeJoinsAMemberInGo(GoLibrary library) {
        var go = peers.go(library, "go");
        var java = peers.javaSeededBy(go, "java");

        TestPeers.awaitConverged(go, java);
        assertThat(java.members()).isEqualTo(go.members());
    }

    @ParameterizedTest
    @EnumSource
    void aMemberInGoJoinsAJavaNode(GoLibrary library) {
        var java = peers.java("java");
        var go = peers.go(library, "go");
        go.join(java);

        TestPeers.awaitConverged(go, java);
        assertThat(java.members()).isEqualTo(go.members());
    }

    @Test
    void aSeedThatComesLateIsJoinedAllTheSame() {
        var late = peers.address();
        var java = peers.java("java", "GDD_MEM_SEED", late);
        assertThat(java.names()).containsExactly("java");
        var go = peers.goAt(late, GoLibrary.DOUDOU, "go");

        TestPeers.awaitConverged(go, java);
    }

    @Test
    void aJavaNodeOfTheOtherDialectSaysSoAndNeitherListsTheOther() {
        var go = peers.go(GoLibrary.DOUDOU, "go");
        var java = peers.javaSeededBy(go, "java", "GDD_MEM_DIALECT", "memberlist");

        java.expect("log\t.*127\\.10\\..*go-doudou.*GDD_MEM_DIALECT.*");
        assertThat(java.names()).containsExactly("java");
        assertThat(go.names()).containsExactly("go");
    }

    @Test
    void threeOfEachSeeSix() {
        assertSameMembers(sixMembers());
    }

    @Tag("timing")
    @Test
    void nobodyIsSuspected() {
        assertStable(Duration.ofSeconds(20), sixMembers());
    }

    @Tag("long")
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Execution(ExecutionMode.CONCURRENT)
    void nobodyIsSuspectedForTenMinutes() {
        assertStable(Duration.ofMinutes(10), sixMembers());
    }

    /** Starts three members of each kind, and waits until each lists all six. */
    private Peer[] sixMembers() {
        var first = peers.java("java1");
        var join = new String[] {"-join", first.address()};
        var all =
                new Peer[] {
                    first,
                    peers.javaSeededBy(first, "java2"),
                    peers.javaSeededBy(first, "java3"),
                    peers.go(GoLibrary.CURRENT, "go1", join),
                    peers.go(GoLibrary.CURRENT, "go2", join),
                    peers.go(GoLibrary.OLD, "go3", join)
                };
        TestPeers.awaitConverged(all);
        return all;
    }

    @Test
    void threeOfEachSeeSixInTheDialectOfGoDoudou() {
        assertSameMembers(sixMembersOfGoDoudou());
    }

    @Tag("timing")
    @Test
    void nobodyIsSuspectedInTheDialectOfGoDoudou() {
        assertStable(Duration.ofSeconds(5), sixMembersOfGoDoudou());
    }

    @Tag("long")
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Execution(ExecutionMode.CONCURRENT)
    void nobodyIsSuspectedForTenMinutesInTheDialectOfGoDoudou() {
        assertStable(Duration.ofMinutes(10), sixMembersOfGoDoudou());
    }

    /** The same with the library of go-doudou. */
    private Peer[] sixMembersOfGoDoudou() {
        var first = peers.go(GoLibrary.DOUDOU, "go1");
        var join = new String[] {"-join", first.address()};
        var all =
                new Peer[] {
                    first,
                    peers.javaSeededBy(first, "java1"),
                    peers.javaSeededBy(first, "java2"),
                    peers.javaSeededBy(first, "java3"),
                    peers.go(GoLibrary.DOUDOU, "go2", join),
                    peers.go(GoLibrary.DOUDOU, "go3", join)
                };

        TestPeers.awaitConverged(all);
        return all;
    }

    private static void assertSameMembers(Peer... all) {
        eventually(() -> Stream.of(all).map(Peer::members).distinct().count() == 1);
    }

    private static void assertStable(Duration time, Peer... all) {
        TestPeers.expectStable(MEMBERSHIP_CHANGES, time, all);
        TestPeers.awaitConverged(all);
    }
}
