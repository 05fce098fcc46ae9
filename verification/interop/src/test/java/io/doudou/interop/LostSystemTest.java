package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.fault.ServiceException;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The registry server is killed while services are called, stays down while one of two nodes is
 * killed, and restarts without its data. Nodes are separate processes.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LostSystemTest {

    private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);
    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final int PER_SECOND = 100;

    /** A share of one CPU: more than an idle JVM uses, less than a spinning one. */
    private static final double IDLE_SHARE_MAX = 0.05;

    private final List<Program> programs = new ArrayList<>();
    private ExternalServer system;
    private String[] flags;

    @AfterEach
    void end() {
        programs.forEach(Program::close);
        if (system != null) {
            system.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void noCallIsLostAndNobodySpinsAndNodesComeBack(ExternalServer.Kind kind) {
        loseTheSystem(kind, Duration.ofMinutes(1));
    }

    @Tag("timing")
    @ParameterizedTest
    @EnumSource
    void nodesAreBackWithinFiveSeconds(ExternalServer.Kind kind) {
        loseTheSystem(kind, RECOVERY_MAX);
    }

    private void loseTheSystem(ExternalServer.Kind kind, Duration limit) {
        system = ExternalServer.start(kind);
        flags =
                new String[] {
                    "--registry=" + kind.registry(), "--registry-address=" + system.address()
                };
        var survivor = startNode("one");
        var other = startNode("other");
        var waiting = startCaller();
        awaitNodes(kind, 2);
        try (var caller = Application.with(settings())) {
            var client = caller.client("hellosvc");
            SteadyCalls.awaitFound(client);
            assertNoCallLost(
                    client,
                    calls -> {
                        system.kill();
                        calls.awaitCalls(PER_SECOND);
                        other.kill();
                    });
            eventually(Program.TIMEOUT, () -> survivor.cpuShare(WINDOW) < IDLE_SHARE_MAX);
            eventually(Program.TIMEOUT, () -> waiting.cpuShare(WINDOW) < IDLE_SHARE_MAX);
            assertNoCallLost(
                    client,
                    calls -> {
                        system.begin();
                        var began = System.nanoTime();
                        awaitNodes(kind, 1);
                        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(limit);
                    });
        }
    }

    /** Asserts that no idempotent call fails while the action runs. */
    private static void assertNoCallLost(ServiceClient client, Consumer<SteadyCalls> action) {
        try (var calls = new SteadyCalls(client, PER_SECOND)) {
            calls.awaitCalls(PER_SECOND);
            action.accept(calls);
            calls.awaitCalls(2 * PER_SECOND);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.made()).isGreaterThan(2 * PER_SECOND);
        }
    }

    private Program startNode(String name) {
        var node = start(name, ServiceNode.class, "--host=127.0.0.1", "--port=0");
        node.expect(".*listening on .*", Program.START_MAX);
        return node;
    }

    /** A program that has called the service, and may do so again at any time. */
    private Program startCaller() {
        var caller = start("caller", SteadyCaller.class);
        caller.ready();
        caller.assertReply("finish", "calls\t.*");
        return caller;
    }

    private Program start(String name, Class<?> main, String... more) {
        var command = new ArrayList<>(Program.java(main, "-Xmx128m"));
        command.addAll(List.of(more));
        command.addAll(List.of(flags));
        var program = Program.startLogging(name, command);
        programs.add(program);
        return program;
    }

    private Settings settings() {
        return Settings.load(flags, Map.of(), Path.of("target"));
    }

    /** Waits until a newly opened registry lists at least this many nodes. */
    private void awaitNodes(ExternalServer.Kind kind, int count) {
        try (var registry = kind.open(settings())) {
            eventually(Program.TIMEOUT, () -> count(registry) >= count);
        }
    }

    private static int count(Registry registry) {
        try {
            return registry.lookup("hellosvc").stream()
                    .mapToInt(service -> service.nodes().size())
                    .sum();
        } catch (ServiceException notYet) {
            return 0;
        }
    }
}
