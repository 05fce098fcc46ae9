package shop.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.client.RemoteServices;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.inbox.Inbox;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import shop.ledger.LedgerService.Payment;
import shop.ledger.LedgerService.Receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * What a method with {@code @Once} sends takes effect once too, although its first attempt fails.
 */
class DerivedKeysTest {

    private final List<Long> charged = new CopyOnWriteArrayList<>();
    private final List<UUID> ids = new CopyOnWriteArrayList<>();

    @AutoClose private final LogLines log = new LogLines(Inbox.class);

    @AutoClose
    private final Application bank =
            withInbox(Settings.none()).serve(LedgerServiceRoutes.of(this::charge)).start();

    @AutoClose private final RemoteServices remote = RemoteServices.at(bank.address());
    private final LedgerService next = LedgerServiceClient.of(remote);

    private Receipt charge(Payment payment) {
        charged.add(payment.number());
        return new Receipt(payment.number());
    }

    @Test
    void twoEqualCallsBothTakeEffectAndAnotherCallHasOtherKeys() {
        twoAttempts(Settings.none(), () -> pay(5, 5));
        assertThat(charged).containsExactly(5L, 5L);
        assertThat(Set.copyOf(ids)).hasSize(1);

        twoAttempts(Settings.none(), () -> pay(5));
        assertThat(charged).hasSize(3);
        assertThat(Set.copyOf(ids)).hasSize(2);
        assertThat(log.records()).isEmpty();
    }

    @Test
    void callsInAnotherOrderFindTheirOwnResults() {
        twoAttempts(
                Settings.none(),
                () -> {
                    if (ids.size() == 1) {
                        pay(1, 2);
                    } else {
                        pay(3, 2, 1);
                    }
                });

        assertThat(charged).containsExactly(1L, 2L, 3L);
        assertThat(log.records()).isEmpty();
    }

    @Test
    void equalCallsForTenantsMaySwapTheirOrder() {
        twoAttempts(
                Settings.none(),
                () -> {
                    for (var tenant : ids.size() == 1 ? List.of("a", "b") : List.of("b", "a")) {
                        CallScope.current()
                                .with("tenant", tenant)
                                .call(() -> next.postPayment(new Payment(5)));
                    }
                });

        assertThat(charged).containsExactly(5L, 5L);
    }

    @Test
    void otherArgumentsSucceedAndAreReported() {
        twoAttempts(Settings.none(), () -> pay(ids.size()));

        assertThat(charged).containsExactly(1L, 2L);
        assertThat(log.with("both calls have taken effect")).hasSize(1);
    }

    @Test
    void earlierDefaultsKeepRandomKeysWithAWarning() {
        twoAttempts(Settings.none().with(ProjectDefaults.SETTING, "0.4.0"), () -> pay(5));

        assertThat(charged).containsExactly(5L, 5L);
        assertThat(log.with("a new key in each attempt")).hasSize(1);
    }

    @Test
    void aCallThatIsNotSafeToRepeatIsReported() {
        twoAttempts(
                Settings.none(),
                () -> {
                    for (var verb : List.of("GET", "POST")) {
                        assertThatThrownBy(() ->
                                        remote.client("mail")
                                                .none(Call.of(verb + " mail", verb, "/mail")))
                                .isInstanceOf(Fault.class);
                    }
                });

        assertThat(log.with("would run again")).singleElement().asString().contains("POST mail");
    }

    @Test
    void eventsBesideTheOutboxHaveTheSameIdsInEachAttempt() {
        var direct = new ArrayList<String>();
        twoAttempts(
                Settings.none(),
                () ->
                        Stream.of("a", "a", "b")
                                .forEach(body ->
                                        direct.add(
                                                Message.of(body)
                                                        .sentIn(CallScope.current())
                                                        .id()
                                                        .orElseThrow())));

        assertThat(direct.subList(0, 3)).doesNotHaveDuplicates().isEqualTo(direct.subList(3, 6));
        assertThat(log.with("without the outbox")).hasSize(1);
    }

    private void pay(long... numbers) {
        for (long number : numbers) {
            assertThat(next.postPayment(new Payment(number)).id()).isEqualTo(number);
        }
    }

    /** Calls a method whose first attempt fails after this work. */
    private void twoAttempts(Settings settings, Runnable work) {
        var attempts = new AtomicInteger();
        try (var shop = withInbox(settings)) {
            shop.serve(
                            LedgerServiceRoutes.of(_ -> {
                                ids.add(Inbox.currentId());
                                work.run();
                                if (attempts.incrementAndGet() == 1) {
                                    throw new Fault(503, "node.failed", "The node has failed.");
                                }
                                return new Receipt(0);
                            }))
                    .start();
            try (var caller = RemoteServices.at(shop.address())) {
                LedgerServiceClient.of(caller).postPayment(new Payment(0));
            }
        }
        assertThat(attempts).hasValue(2);
    }

    private static Application withInbox(Settings settings) {
        var app = Application.onFreePort(settings);
        app.use(
                Inbox.of(
                        app.use(
                                Database.of(
                                        settings.with(
                                                DatabaseOptions.URL,
                                                "jdbc:h2:mem:" + UUID.randomUUID())))));
        return app;
    }
}
