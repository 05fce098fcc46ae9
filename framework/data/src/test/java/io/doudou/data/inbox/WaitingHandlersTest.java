package io.doudou.data.inbox;

import static io.doudou.data.inbox.Keys.call;
import static io.doudou.data.inbox.Keys.event;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.CallScope;
import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseException;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Handlers that wait leave connections to other work, and do not keep their keys for good. */
class WaitingHandlersTest {

    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final Semaphore begun = new Semaphore(0);

    @Test
    void otherMethodsReceiversAndStatementsGoOn() throws Exception {
        var settings =
                settings(Dialect.H2)
                        .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofMinutes(5));
        try (var database = Database.of(settings);
                var inbox = Inbox.of(database)) {
            var waiting = new ArrayList<>(begin(inbox.forHandler("POST /slow"), Keys::call, 20, 6));
            assertThat(Keys.run(inbox, call("other"), () -> "")).isEqualTo("done ");
            waiting.addAll(begin(inbox.forHandler("POST /slower"), id -> call("b" + id), 20, 1));
            assertThat(Keys.run(inbox, event("other"), () -> "")).isEqualTo("done ");
            waiting.addAll(begin(inbox.forHandler("slow"), Keys::event, 20, 1));
            assertThat(database.transaction(() -> database.jooq().fetch("select 1"))).hasSize(1);
            assertThat(begun.availablePermits()).isZero();

            end.complete("");
            for (var each : waiting) {
                assertThat(Bounded.result(each)).isInstanceOf(OnceStore.Done.class);
            }
        }
    }

    @Test
    void theWaitForAShareHasALimit() throws Exception {
        var settings =
                settings(Dialect.H2)
                        .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofSeconds(2))
                        .with(DatabaseOptions.CONNECTIONS_MAX, 2);
        try (var database = Database.of(settings);
                var inbox = Inbox.of(database)) {
            var first = begin(inbox, Keys::call, 1, 1).getFirst();
            assertThatThrownBy(() -> Keys.run(inbox, call("next"), () -> ""))
                    .isInstanceOf(DatabaseUnavailable.class)
                    .hasMessageContaining("share of the pool");
            end.complete("");
            Bounded.result(first);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void theServerFreesTheKeyOfAFrozenNodeButNotBeforeTheDeadlineOfItsCall(Dialect dialect)
            throws Exception {
        var settings =
                settings(dialect).with(DatabaseOptions.INBOX_IDLE_TIMEOUT, Duration.ofSeconds(2));
        try (var database = Database.of(settings);
                var frozen = Inbox.of(database);
                var other = Inbox.of(database)) {
            var patient =
                    Bounded.started(() ->
                            CallScope.NONE
                                    .within(Duration.ofMinutes(5), Ticker.system())
                                    .call(() -> frozen.run(call("patient"), this::await)));
            begun.acquire();
            var first = begin(frozen, Keys::call, 1, 1).getFirst();

            eventually(() -> Keys.run(other, call("0"), () -> "second").endsWith("second"));
            end.complete("first");
            assertThatThrownBy(() -> Bounded.result(first))
                    .hasCauseInstanceOf(DatabaseException.class);
            assertThat(Bounded.result(patient)).isInstanceOf(OnceStore.Done.class);
        }
    }

    private static Settings settings(Dialect dialect) {
        return Settings.none().with(DatabaseOptions.URL, Databases.create(dialect));
    }

    /** Starts handlers that wait for the end, and returns when so many of them run. */
    private List<Future<OnceStore.Outcome>> begin(
            OnceStore store, Function<String, OnceKey> keys, int count, int running)
            throws InterruptedException {
        var all =
                IntStream.range(0, count)
                        .mapToObj(i ->
                                Bounded.started(() -> store.run(keys.apply("" + i), this::await)))
                        .toList();
        assertThat(begun.tryAcquire(running, Bounded.SECONDS, TimeUnit.SECONDS)).isTrue();
        return all;
    }

    private byte[] await() {
        begun.release();
        return Bounded.joined(end).getBytes(UTF_8);
    }
}
