package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Programs of go-micro and of ours on one network find each other by multicast DNS. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MdnsTest {

    /** The documented time to remove a crashed node, plus a margin for a busy machine. */
    private static final Duration CRASH_DETECTION_MAX = Duration.ofSeconds(8 + 4);

    private static final Duration LEAVE_MAX = Duration.ofSeconds(2);

    @RegisterExtension private final TestPrograms programs = TestPrograms.onIsolatedHost();

    /** How long to wait: here only a hang ends it, and {@link MdnsTimeTest} checks the bound. */
    Duration limit(Duration bound) {
        return Duration.ofMinutes(1);
    }

    @ParameterizedTest
    @EnumSource
    void aProgramInGoFindsAJavaNode(GoMicro release) {
        var java = java();
        java.send("register greeter 1.2 greeter-7 http://127.0.0.1:6060/api");
        java.expect("registered\t.*");
        var go = go(release, "lookup");

        awaitNodes(go, "greeter", 1);

        assertThat(go.matchingLines("node\t.*").getLast())
                .startsWith("node\tgreeter-7\t127.0.0.1:6060\t1.2\t")
                .contains("\"protocol\":\"mucp\"", "\"transport\":\"http\"");
        await(go, "list", "services\tgreeter");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaProgramFindsANodeInGo(GoMicro release) {
        var ready = go(release, "serve").expect("ready\t.*").split("\t");
        var java = java();

        awaitNodes(java, "greeter", 1);

        assertThat(java.matchingLines("node\t.*").getLast())
                .startsWith("node\t" + ready[2] + "\t" + ready[1] + "\tlatest\t")
                .contains("protocol=mucp", "server=mucp");
        await(java, "list", "services\t(.*\t)?greeter");
    }

    @ParameterizedTest
    @EnumSource
    void aNodeInGoThatStopsIsGone(GoMicro release) {
        var go = go(release, "serve").ready();
        var java = java();
        java.assertReply("watch greeter", "seen\tgreeter.*");

        go.signal("TERM");

        java.expect("seen\t", limit(LEAVE_MAX));
    }

    @ParameterizedTest
    @EnumSource
    void aNodeInGoThatIsKilledIsGoneAndItsSuccessorThere(GoMicro release) {
        var go = go(release, "serve").ready();
        var java = java();
        java.assertReply("watch greeter", "seen\tgreeter.*");

        go.kill();
        var next = go(release, "serve").expect("ready\t.*").split("\t");

        java.expect("seen\t" + next[2] + "=" + next[1], limit(CRASH_DETECTION_MAX));
    }

    @ParameterizedTest
    @EnumSource
    void aGoWatcherSeesAJavaNodeRegisterAndDeregister(GoMicro release) {
        var go = go(release, "lookup");
        go.assertReply("watch greeter", "watching\t.*");
        var java = java();
        java.send("register greeter 1 greeter-7 127.0.0.1:6060");
        go.expect("create\tgreeter-7\t127.0.0.1:6060");

        java.send("deregister greeter greeter-7");

        go.expect("delete\tgreeter-7\t.*", limit(LEAVE_MAX));
        awaitNodes(go, "greeter", 0);
    }

    @ParameterizedTest
    @EnumSource
    void aJavaNodeThatEndsSaysGoodbyeAndOneThatIsKilledIsNotFound(GoMicro release) {
        var ending = java();
        ending.assertReply("register greeter 1 greeter-1 127.0.0.1:6060", "registered\t.*");
        var killed = java();
        killed.assertReply("register greeter 1 greeter-2 127.0.0.1:6061", "registered\t.*");
        var go = go(release, "lookup");
        awaitNodes(go, "greeter", 2);
        var java = java();
        java.send("watch greeter");
        java.expect("seen\tgreeter-1=127.0.0.1:6060\tgreeter-2=127.0.0.1:6061");

        // Drops earlier snapshots, in which one node may be listed without the other.
        java.discardLines();
        killed.kill();
        java.expect("seen\tgreeter-1=127.0.0.1:6060", limit(CRASH_DETECTION_MAX));
        awaitNodes(go, "greeter", 1);
        ending.send("end");
        java.expect("seen\t", limit(LEAVE_MAX));
        awaitNodes(go, "greeter", 0);
    }

    @ParameterizedTest
    @EnumSource
    void theDomainOfOldReleasesIsSupported(GoMicro release) {
        var java = java();
        java.assertReply("register greeter 1 greeter-7 127.0.0.1:6060", "registered\t.*");
        var go = go(release, "lookup", "-domain", "local");
        awaitNodes(go, "greeter", 1);

        go(release, "serve", "-domain", "local", "-name", "localgreeter").ready();
        awaitNodes(java, "localgreeter", 1);
    }

    @Test
    void programsOfAllReleasesFindAllThatTheyCan() {
        go(GoMicro.MICRO5, "serve").ready();
        go(GoMicro.MICRO1, "serve").ready();
        var java = java();
        java.assertReply("register greeter 1 greeter-7 127.0.0.1:6060", "registered\t.*");
        var other = java();
        awaitNodes(other, "greeter", 3);

        var five = go(GoMicro.MICRO5, "lookup");
        // Release 5 does not find release 1.18, whose responses do not repeat the question.
        awaitNodes(five, "greeter", 2);
        var one = go(GoMicro.MICRO1, "lookup");
        awaitNodes(one, "greeter", 3);
    }

    /**
     * Repeats the look-up until there are this many nodes: Go programs wait a tenth of a second for
     * responses, which is not always enough on a busy machine.
     */
    private static void awaitNodes(Program program, String service, int count) {
        await(program, "lookup " + service, "nodes\t" + count + "(\t.*)?");
    }

    private static void await(Program program, String command, String wanted) {

        var word = wanted.substring(0, wanted.indexOf('\t'));
        program.repeatUntil(command, word + "(\t.*)?", wanted);
    }

    private Program go(GoMicro release, String role, String... arguments) {
        var program = programs.go(release, role, arguments);
        if (role.equals("lookup")) {
            program.ready();
        }
        return program;
    }

    private Program java() {
        return programs.java(MdnsPeer.class, Map.of()).ready();
    }
}
