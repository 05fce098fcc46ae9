package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.CallScope;
import io.doudou.fault.Fault;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.ClientOptions;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Copies of a client that fail fast, or have their own timeout. */
class FailFastTest extends RegisteredNodesTest {

    private static final Settings SETTINGS =
            Settings.none().with(ClientOptions.BREAKER_FAILURES, 2);

    private final List<String> timeouts = new CopyOnWriteArrayList<>();
    private final ManualTicker clock = (ManualTicker) ticker;
    private final ServiceClient usual =
            TypedClient.of("usersvc", _ -> clients.client("usersvc"), SETTINGS, clock);
    private volatile boolean isBroken;

    FailFastTest() {
        super(SETTINGS, new ManualTicker());
    }

    @BeforeEach
    void start() throws IOException {
        join("a", new RawNode(this::serve));
    }

    private void serve(RawNode.RawConnection connection) throws Exception {
        for (var request = connection.request(); request != null; request = connection.request()) {
            timeouts.add(request.header("X-Request-Timeout"));
            connection.send(
                    isBroken
                            ? RawNode.response("500 Broken", "application/json", "{}")
                            : RawNode.ok("a"));
        }
    }

    @Test
    void nothingIsSentWhileAllBreakersAreOpenAndATrialClosesThem() {
        var fast = usual.failFast().withTimeout(Duration.ofMinutes(5)).at("");
        isBroken = true;
        assertThatThrownBy(() -> call(fast)).isInstanceOf(Fault.class);
        assertThatThrownBy(() -> call(fast)).isInstanceOf(Fault.class);

        assertThatThrownBy(() -> call(fast))
                .isInstanceOf(Unreachable.class)
                .hasMessageContainingAll("usersvc", "fails fast");
        assertThat(timeouts).hasSize(2);
        assertThatThrownBy(() -> call(usual)).isInstanceOf(Fault.class);

        isBroken = false;
        clock.advance(SETTINGS.get(ClientOptions.BREAKER_PAUSE));
        call(fast);
        call(fast);
        assertThat(timeouts).hasSize(5);
    }

    @Test
    void aCopyHasAShorterOrLongerTimeoutWithinTheDeadlineOfItsCaller() {
        var patient = usual.withTimeout(Duration.ofMinutes(5));
        call(usual.withTimeout(Duration.ofSeconds(40)));
        call(patient);
        call(usual);
        CallScope.NONE.within(Duration.ofMinutes(2), clock).call(() -> call(patient));

        assertThat(timeouts).containsExactly("40000", "300000", "60000", "120000");
    }

    @Test
    void anImpossibleTimeoutIsRefused() {
        for (var wrong : List.of(Duration.ZERO, ChronoUnit.FOREVER.getDuration())) {
            assertThatThrownBy(() -> usual.withTimeout(wrong))
                    .hasMessageEndingWith("must be longer than 0 and at most 365 days");
        }
    }

    private static int call(ServiceClient client) {
        return client.reply(Call.of("GetUser", "GET", "/user")).status();
    }
}
