package program;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.doudou.app.Application;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Parallel;
import io.doudou.call.once.OnceScope;
import io.doudou.client.RemoteServices;
import io.doudou.data.Bounded;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.inbox.Inbox;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A task without a context would give a call a new key in each attempt of its starter. */
@Isolated("counts the lines of a logger that all tests share")
class RepeatedCallsTest {

    private static final String PROBLEM = "would repeat the call";

    @AutoClose private final Application bank = Application.onFreePort(Settings.none());
    @AutoClose private Application shop;
    private final AtomicInteger payments = new AtomicInteger();

    private ServiceClient clientOfShop(String defaults) {
        var pay =
                Route.of(
                        "Pay",
                        "POST",
                        "/pay",
                        _ -> {
                            payments.incrementAndGet();
                            return Response.noContent();
                        });
        bank.serve(Routes.of("bank", getClass()).route(pay)).start();
        var environment = Map.of("BANK", bank.address(), "GDD_DEFAULTS", defaults);
        shop =
                Application.onFreePort(
                        Settings.load(new String[0], environment, Path.of("no-such-folder")));
        return shop.client("bank");
    }

    private void addInbox() {
        shop.use(Inbox.of(shop.use(Databases.withDefaults("0.7.0", Databases.create(Dialect.H2)))));
    }

    private static Runnable payment(ServiceClient client) {
        return () -> client.none(Call.of("Pay", "POST", "/pay").once());
    }

    @Test
    void theCallIsRefusedAndLogged() {
        var payment = payment(clientOfShop("0.7.0"));
        addInbox();

        try (var log = new LogLines(Application.class)) {
            assertThatThrownBy(() -> Bounded.joined(runAsync(payment)))
                    .hasStackTraceContaining(PROBLEM);
            assertThat(log.with(PROBLEM)).singleElement().asString().startsWith("SEVERE");
        }
        assertThat(payments).hasValue(0);
    }

    @Test
    void soIsThatOfAPoolOfStartup() {
        var payment = payment(clientOfShop("0.8.0"));
        addInbox();

        try (var pool = Executors.newFixedThreadPool(1)) {
            assertThatThrownBy(() -> Bounded.joined(runAsync(payment, pool)))
                    .hasStackTraceContaining(PROBLEM);
            Bounded.joined(runAsync(() -> Caller.PROGRAM.run(payment), Parallel.on(pool)));
        }
        assertThat(payments).hasValue(1);
    }

    @Test
    void soIsThatOfATaskWhichRunsAsTheProgram() {
        var payment = payment(clientOfShop("0.8.0"));
        addInbox();
        Runnable ofProgram = () -> Caller.PROGRAM.run(payment);
        Runnable ofUser = () -> Caller.PROGRAM.run(() -> Caller.named("ada").run(ofProgram));
        Runnable onwards =
                () ->
                        Caller.PROGRAM.run(
                                () -> Bounded.joined(runAsync(payment, Parallel.executor())));

        try (var pool = Executors.newFixedThreadPool(1)) {
            for (var task : List.of(ofProgram, ofUser, onwards)) {
                assertThatThrownBy(() -> Bounded.joined(runAsync(task, pool)))
                        .hasStackTraceContaining(PROBLEM);
            }
        }
        assertThat(payments).hasValue(0);
    }

    @Test
    void theProgramMayCallWithAKeyWithoutAnInboxOrOutsideOfAPool() {
        var client = clientOfShop("0.8.0");
        var keyed = payment(client.withIdempotencyKey("order-2027-0001-payment"));
        Runnable task = () -> Caller.PROGRAM.run(payment(client));
        Bounded.joined(runAsync(task));
        addInbox();

        task.run();
        Bounded.joined(runAsync(task, Thread::startVirtualThread));
        Bounded.joined(runAsync(() -> Caller.PROGRAM.run(keyed)));
        CallScope.named("r1").call(() -> Bounded.joined(runAsync(task, Parallel.executor())));

        assertThat(payments).hasValue(5);
    }

    @Test
    void earlierDefaultsWarnOfATaskWhichRunsAsTheProgram() {
        var payment = payment(clientOfShop("0.7.0"));
        addInbox();

        try (var log = new LogLines(Application.class)) {
            Bounded.joined(runAsync(() -> Caller.PROGRAM.run(payment)));
            assertThat(log.with(PROBLEM)).singleElement().asString().matches("WARNING .*0.8.0.*");
        }
        assertThat(payments).hasValue(1);
    }

    @Test
    void soIsThatOfRemoteServicesUnlessItsClientIsOfATest() throws Exception {
        var _ = clientOfShop("0.8.0");
        var seed = new OnceScope.Seed(new byte[32], new byte[32]);
        var attempt = new OnceScope("Order", seed, () -> "", true, _ -> {});

        try (var services = RemoteServices.at(bank.address())) {
            var ofProgram = supplyAsync(() -> services.client("bank"), Thread::startVirtualThread);
            var payment = payment(Bounded.joined(ofProgram));

            assertThatThrownBy(() -> attempt.call(() -> Bounded.joined(runAsync(payment))))
                    .hasStackTraceContaining(PROBLEM);
            assertThat(payments).hasValue(0);

            attempt.call(() -> Bounded.joined(runAsync(payment, Parallel.executor())));
            Bounded.joined(runAsync(payment(services.client("bank"))));
        }
        assertThat(payments).hasValue(2);
    }

    @Test
    void aReceiverWithoutOnceNeedsAKey() {
        var client = clientOfShop("0.8.0");
        var keyed = payment(client.withIdempotencyKey("order-2027-0001-payment"));
        shop.subscribe(Listeners.none().on("plain", _ -> payment(client).run()))
                .subscribe(Listeners.none().on("keyed", _ -> keyed.run()))
                .start();

        try (var log = new LogLines(Application.class)) {
            shop.broker().publish("plain", Message.of("placed"));
            eventually(() -> !log.with("subscribe with once()").isEmpty());
            assertThat(log.with("subscribe with once()").getFirst()).startsWith("SEVERE");
            assertThat(payments).hasValue(0);
        }
        shop.broker().publish("keyed", Message.of("placed"));
        eventually(() -> payments.get() == 1);
    }

    @Test
    void aReceiverWithOnceMayCallAlsoAfterItsCommit() {
        var payment = payment(clientOfShop("0.8.0"));
        var database = shop.use(Databases.withDefaults("0.8.0", Databases.create(Dialect.H2)));
        shop.use(Inbox.of(database));
        Receiver paying =
                _ -> {
                    payment.run();
                    database.afterCommit(payment);
                };
        shop.subscribe(Listeners.none().on("orders", paying).queue("shop").once()).start();

        try (var log = new LogLines(Application.class)) {
            shop.broker().publish("orders", Message.of("placed"));
            eventually(() -> payments.get() == 2);
            assertThat(log.with("subscribe with once()")).isEmpty();
        }
    }

    @Test
    void anAttemptThatFailsAfterTwoWritesToOneServiceIsReported() {
        var client = clientOfShop("0.8.0");
        Runnable refund = () -> client.none(Call.of("Refund", "POST", "/pay").once());
        shop.use(Inbox.of(shop.use(Databases.withDefaults("0.8.0", Databases.create(Dialect.H2)))));
        Runnable failure =
                () -> {
                    throw new IllegalStateException("sold out");
                };
        var steps =
                Map.of(
                        "undone", List.of(payment(client), refund, failure),
                        "failed", List.of(payment(client), failure),
                        "declined", List.of(payment(client), refund));
        steps.forEach((topic, all) ->
                shop.subscribe(
                        Listeners.none()
                                .on(topic, _ -> all.forEach(Runnable::run))
                                .queue(topic)
                                .once()));
        shop.start();

        try (var log = new LogLines(Inbox.class)) {
            steps.keySet().forEach(it -> shop.broker().publish(it, Message.of("placed")));
            eventually(() -> payments.get() >= 5 && !log.with("undoes the first").isEmpty());

            assertThat(log.with("undoes the first"))
                    .singleElement()
                    .asString()
                    .contains("undone has failed after it had called Pay and then Refund of bank");
        }
    }

    @Test
    void earlierDefaultsWarnAReceiverWithoutOnceForEachPlace() {
        var payment = payment(clientOfShop("0.7.0"));
        var calls = List.of(payment, payment, payment);
        shop.subscribe("orders", _ -> calls.forEach(Runnable::run), SubscriptionOptions.defaults())
                .start();

        try (var log = new LogLines(Application.class)) {
            shop.broker().publish("orders", Message.of("placed"));
            eventually(() -> payments.get() == 3);
            assertThat(log.with("subscribe with once()"))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING");
        }
    }

    @Test
    void itIsSentWithoutAnInboxWithAContextOrWithAKey() {
        var client = clientOfShop("0.7.0");
        var payment = payment(client);
        Bounded.joined(runAsync(payment));
        addInbox();

        payment.run();
        Bounded.joined(runAsync(payment, Parallel.executor()));
        Bounded.joined(runAsync(() -> Caller.PROGRAM.run(payment)));
        Bounded.joined(runAsync(payment(client.withIdempotencyKey("order-2027-0001-payment"))));

        assertThat(payments).hasValue(5);
    }

    @Test
    void theDefaultsOfTheLastReleaseWarnOnceForEachPlace() {
        var payment = payment(clientOfShop("0.6.0"));
        addInbox();

        try (var log = new LogLines(Application.class)) {
            Bounded.joined(runAsync(payment));
            Bounded.joined(runAsync(payment));
            assertThat(log.with(PROBLEM)).singleElement().asString().startsWith("WARNING");

            Bounded.joined(runAsync(() -> payment.run()));
            assertThat(log.with("RepeatedCallsTest.java")).hasSize(2);
        }
        assertThat(payments).hasValue(3);
    }
}
