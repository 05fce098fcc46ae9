package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.ServiceClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The resource use of two processes that call each other must not grow over time. */
@Tag("system")
@Isolated
class SteadyServiceTest {

    private static final int PER_SECOND = 1_000;

    /** Enough for JIT compilation to finish, and for all buffers and connections to exist. */
    private static final int WARM_UP_CALLS = 5 * PER_SECOND;

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    /** Each call waits for the one before, so the test goes at the pace of the machine. */
    @Test
    void twentyThousandCallsCostNothingMore() {
        var service = service();
        var client = clientOf(service, "mucp");
        IntStream.range(0, WARM_UP_CALLS).forEach(_ -> hello(client));
        var here = Footprint.now();
        var there = footprint(service);

        IntStream.range(0, 20_000).forEach(_ -> hello(client));

        Footprint.now().assertNotMoreThan(here);
        footprint(service).assertNotMoreThan(there);
    }

    @Tag("timing")
    @Test
    void aThousandCallsASecondCostNothingMore() {
        assertSteady("mucp", Duration.ofSeconds(20));
    }

    /** The calls keep their rate whatever the machine can do, so it must be idle. */
    @Tag("timing")
    @ParameterizedTest
    @ValueSource(strings = {"mucp", "http"})
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void tenMinutesOfCallsCostNothingMore(String protocol) {
        assertSteady(protocol, Duration.ofMinutes(10));
    }

    private void assertSteady(String protocol, Duration time) {
        var service = service();
        var client = clientOf(service, protocol);
        // A stall makes the pool open all its connections, so one happens before the first count.
        service.signal("STOP");
        callSteadily(
                client,
                calls -> {
                    calls.awaitCalls(PER_SECOND / 2);
                    service.signal("CONT");
                    calls.awaitCalls(WARM_UP_CALLS - PER_SECOND / 2);
                });
        var here = Footprint.now();
        var there = footprint(service);

        var count = Math.toIntExact(time.toSeconds()) * PER_SECOND;
        callSteadily(client, calls -> calls.awaitCalls(count));

        Footprint.now().assertNotMoreThan(here);
        footprint(service).assertNotMoreThan(there);
    }

    private Program service() {
        return programs.java(GreeterNode.class, Map.of("GDD_PORT", "0"), "serve");
    }

    private ServiceClient clientOf(Program service, String protocol) {
        var address = URI.create(TestPrograms.addressOf(service));
        var node = protocol + "://127.0.0.1:" + address.getPort();
        return programs.application(Map.of("GREETER", node)).client("greeter");
    }

    /** Returns when all calls have ended, because those that wait after a stall take memory. */
    private static void callSteadily(ServiceClient client, Consumer<SteadyCalls> meanwhile) {
        try (var calls = new SteadyCalls(repeatable -> hello(client), PER_SECOND)) {
            meanwhile.accept(calls);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
        }
    }

    private static void hello(ServiceClient client) {
        assertThat(GreeterNode.hello(client, "John")).isEqualTo("Hello John of Java");
    }

    private static Footprint footprint(Program service) {
        service.send("footprint");
        return Footprint.of(service.expect("footprint\t.*"));
    }
}
