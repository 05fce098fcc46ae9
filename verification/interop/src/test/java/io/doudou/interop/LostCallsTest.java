package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Three nodes of a service in separate processes, found by gossip and called continuously: no call
 * is lost, however one of them ends (go-doudou lost thousands).
 */
@Tag("system")
class LostCallsTest {

    private static final int PER_SECOND = 200;

    /** A rate so low that no call waits for a connection, even while none completes. */
    private static final int FEW_PER_SECOND = 20;

    private final TestPeers peers = new TestPeers();
    private final String seed = peers.address();
    private final List<Program> nodes = new ArrayList<>();

    /** How long nodes are called before one ends, and at least thereafter. */
    int seconds() {
        return 2;
    }

    /** The call rate during a rolling restart. */
    int rollingPerSecond() {
        return PER_SECOND;
    }

    @AfterEach
    void end() {
        nodes.forEach(Program::close);
        peers.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aNodeThatIsStoppedLosesNoCall(String signal) {
        startThree();
        try (var caller = caller();
                var calls = calls(caller, PER_SECOND)) {
            calls.awaitCalls(seconds() * PER_SECOND);
            nodes.get(2).signal(signal);
            assertThat(nodes.get(2).awaitEnd()).isZero();
            calls.awaitCalls(seconds() * PER_SECOND);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
            assertThat(calls.made()).isGreaterThan(2 * seconds() * PER_SECOND);
        }
    }

    @Test
    void aNodeThatIsKilledLosesNoCallThatMayBeRepeated() {
        startThree();
        try (var caller = caller();
                var calls = calls(caller, PER_SECOND)) {
            calls.awaitCalls(seconds() * PER_SECOND);
            nodes.get(2).kill();
            calls.awaitCalls((seconds() + 6) * PER_SECOND);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.made()).isGreaterThan((2 * seconds() + 6) * PER_SECOND);
        }
    }

    /** Its machine still accepts connections, but they get no response. */
    @Test
    void aNodeThatIsSuspendedLosesNoCallThatMayBeRepeated() {
        startThree();
        try (var caller = caller();
                var calls = calls(caller, PER_SECOND)) {
            calls.awaitCalls(seconds() * PER_SECOND);
            nodes.get(2).signal("STOP");
            calls.awaitCalls((seconds() + 2) * PER_SECOND);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown())
                    .allSatisfy(lost -> assertThat(lost).hasMessageContaining("is dead"));
        }
    }

    /** The cluster declares it dead after half of that time, but callers keep waiting. */
    @Test
    void theOnlyNodeLosesNoCallWhenItStandsStillForEightSeconds() {
        nodes.add(start(0));
        try (var caller = caller();
                var calls = calls(caller, FEW_PER_SECOND)) {
            nodes.getFirst().signal("STOP");
            calls.awaitCalls(8 * FEW_PER_SECOND);
            nodes.getFirst().signal("CONT");
            calls.awaitCalls(seconds() * FEW_PER_SECOND);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
        }
    }

    /** They end ten seconds after it was declared dead, because it may only have been busy. */
    @Test
    void callsToTheOnlyNodeEndSoonAfterItWasSuspended() {
        nodes.add(start(0));
        try (var caller = caller();
                var calls = calls(caller, FEW_PER_SECOND)) {
            nodes.getFirst().signal("STOP");
            calls.awaitCalls(2 * FEW_PER_SECOND);
            calls.finish();
            assertThat(calls.unknown())
                    .isNotEmpty()
                    .allSatisfy(lost ->
                            assertThat(lost)
                                    .hasMessageContaining("the node is dead")
                                    .hasMessageContaining("may have been executed"));
            assertThat(calls.failed())
                    .isNotEmpty()
                    .extracting(Throwable::getMessage)
                    .allSatisfy(reason ->
                            assertThat(reason)
                                    .containsAnyOf("node is dead", "no node of hellosvc"));
        }
    }

    @Test
    void aRollingRestartLosesNoCall() {
        startThree();
        try (var caller = caller();
                var calls = calls(caller, rollingPerSecond())) {
            for (var i = 0; i < nodes.size(); i++) {
                calls.awaitCalls((seconds() - 1) * rollingPerSecond());
                nodes.get(i).signal("TERM");
                assertThat(nodes.get(i).awaitEnd()).isZero();
                nodes.set(i, start(i));
            }
            calls.awaitCalls((seconds() - 1) * rollingPerSecond());
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
        }
    }

    private void startThree() {
        for (var i = 0; i < 3; i++) {
            nodes.add(start(i));
        }
    }

    private Program start(int number) {
        var at = number == 0 ? seed : peers.address();

        // A build that runs in the background ignores SIGINT, and child processes inherit that.
        var command = new ArrayList<>(List.of("env", "--default-signal=INT"));
        command.addAll(Program.java(ServiceNode.class, "-Xmx128m"));
        command.addAll(List.of("--host=" + Peer.host(at), "--port=0"));
        command.addAll(List.of(Peer.flags("node" + number, at, seed)));
        var node = Program.startLogging("service" + number, command);
        try {
            node.expect(".*listening on .*", Program.START_MAX);
            return node;
        } catch (AssertionError late) {
            node.close();
            throw late;
        }
    }

    private Application caller() {
        var flags = Peer.flags("caller", peers.address(), seed);
        return Application.with(Settings.load(flags, Map.of(), Path.of("target")));
    }

    private static SteadyCalls calls(Application caller, int perSecond) {
        var client = caller.client("hellosvc");
        SteadyCalls.awaitFound(client);
        return new SteadyCalls(client, perSecond);
    }
}
