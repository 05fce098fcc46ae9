package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Publisher;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.call.Tenant;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tests the subscriptions of an application from its start to its stop. */
class SubscriptionsTest {

    @AutoClose private final Application application = Local.application(Map.of());
    private final LinkedBlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<Delivery> dead = new LinkedBlockingQueue<>();

    @Test
    void aValueThatIsPublishedReachesTheReceiverOfItsTopic() throws Exception {
        application.subscribe(Listeners.none().json("orders", TEXT, events::add)).start();
        Publisher.json(application.broker(), "orders", TEXT).publish("\u00fc 7");
        assertThat(events.take()).isEqualTo("\u00fc 7");
    }

    @Test
    void aSettingGivesATenantOnlyToTheEventsFromBeforeTenants() throws Exception {
        try (var adopter = Local.application(Map.of("GDD_EVENTS_TENANT", "first"))) {
            adopter.subscribe(
                            "bills",
                            _ -> events.add(Tenant.find().map(Tenant::id).orElse("none")),
                            SubscriptionOptions.defaults())
                    .start();
            Runnable publish = () -> adopter.broker().publish("bills", Message.of("bill"));

            publish.run();
            Tenant.of("second").run(publish);
            Tenant.ALL.run(publish);

            assertThat(List.of(events.take(), events.take(), events.take()))
                    .containsExactly("first", "second", "none");
        }
    }

    @Test
    @SuppressWarnings("deprecation") // Only a Backbone takes a broker of the test.
    void aReplayedDeadLetterFromBeforeTenantsHasTheTenantOfTheSetting() throws Exception {
        var isBroken = new AtomicBoolean(true);
        var memory = Backbone.inMemory();
        var broker = new KeptSubscriptions(memory.broker(), new ConcurrentHashMap<>());
        try (var backbone = new Backbone(memory.registry(), broker, memory.transport());
                var adopter =
                        Application.with(
                                Local.settings(Map.of("GDD_EVENTS_TENANT", "first")), backbone)) {
            adopter.subscribe(
                            "bills",
                            _ -> {
                                if (isBroken.get()) {
                                    throw new IllegalStateException("not yet");
                                }
                                events.add(Tenant.current().id());
                            },
                            SubscriptionOptions.queue("billing").attempts(1))
                    .subscribe("bills.dead", dead::add, SubscriptionOptions.defaults())
                    .start();
            adopter.broker().publish("bills", Message.of("bill"));
            dead.take();
            isBroken.set(false);

            var letters = broker.byTopic().get("bills").deadLetters().orElseThrow();
            assertThat(letters.replay(_ -> true).handled()).isOne();
            assertThat(events).containsExactly("first");
        }
    }

    /** Shows the subscriptions that an application makes, as its management pages do. */
    @SuppressWarnings("deprecation") // A broker must implement the method with Terms.
    private record KeptSubscriptions(Broker inner, Map<String, Subscription> byTopic)
            implements Broker {
        @Override
        public void publish(String topic, Message message) {
            inner.publish(topic, message);
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return byTopic.computeIfAbsent(topic, _ -> inner.subscribe(topic, receiver, options));
        }

        @Override
        public void close() {
            inner.close();
        }
    }

    @Test
    void theMembersOfAQueueShareWhatIsPublished() throws Exception {
        var listeners = Listeners.none().json("orders", TEXT, events::add).queue("billing");
        application.subscribe(listeners).subscribe(listeners).start();
        var publisher = Publisher.json(application.broker(), "orders", TEXT);
        for (int i = 0; i < 10; i++) {
            publisher.publish("" + i);
        }
        application.close();
        assertThat(events).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void anUndecodableEventBecomesADeadLetterWithTheReason() throws Exception {
        application
                .subscribe(Listeners.none().json("orders", TEXT, events::add))
                .subscribe("orders.dead", dead::add, SubscriptionOptions.defaults())
                .start();
        var broker = application.broker();
        broker.publish("orders", Message.of("7"));
        assertThat(reason()).contains("event must be");
        broker.publish("orders", Message.of("{"));
        assertThat(reason()).contains("Malformed");
        broker.publish("orders", Message.of("a").with("Content-Type", "text/csv"));
        assertThat(reason()).contains("cannot read a message of type text/csv");
        broker.publish("orders", Message.of("\"a\"").with("content-type", "application/json; a=b"));
        assertThat(events.take()).isEqualTo("a");
    }

    @Test
    void theBrokerHttpRefusesToBeginWithEarlierEvents() {
        var history = SubscriptionOptions.defaults().fromBeginning();
        try (var earlier =
                        Local.application(Map.of("GDD_BROKER", "http", "GDD_DEFAULTS", "0.4.0"));
                var present =
                        Local.application(Map.of("GDD_BROKER", "http", "GDD_DEFAULTS", "0.5.0"))) {
            earlier.subscribe("orders", dead::add, history).start();

            assertThatThrownBy(() -> present.subscribe("orders", dead::add, history).start())
                    .hasMessageContaining("keeps no earlier events");
        }
    }

    private String reason() throws InterruptedException {
        return dead.take().message().header(DeadLetter.REASON).orElseThrow();
    }

    @Test
    void theCallScopeReachesTheReceiver() throws Exception {
        var seen = new LinkedBlockingQueue<CallScope>();
        application
                .subscribe(
                        "orders",
                        delivery -> seen.add(CallScope.current()),
                        SubscriptionOptions.defaults())
                .start();
        var scope = CallScope.named("request-7").with("tenant", "a");
        scope.call(() -> {
            application.broker().publish("orders", Message.of("7"));
            return scope;
        });
        assertThat(seen.take()).extracting(CallScope::requestId).isEqualTo("request-7");
    }

    @Test
    void stoppingWaitsForRunningAndQueuedDeliveries() throws Exception {
        var begun = new CountDownLatch(1);
        var mayFinish = new CountDownLatch(1);
        application
                .subscribe(
                        "orders",
                        delivery -> {
                            begun.countDown();
                            mayFinish.await();
                            events.add(delivery.message().text());
                        },
                        SubscriptionOptions.defaults())
                .start();
        application.broker().publish("orders", Message.of("7"));
        application.broker().publish("orders", Message.of("8"));
        begun.await();
        var stopping = Thread.ofVirtual().start(application::close);
        mayFinish.countDown();
        stopping.join();
        assertThat(events).containsExactly("7", "8");
        assertThatThrownBy(() -> application.broker().publish("orders", Message.of("9")))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void overHttpAProgramReceivesItsOwnMessagesThroughItsPort() throws Exception {
        var settings = Map.of("GDD_BROKER", "http", "GDD_ROUTE_ROOT_PATH", "/shop");
        try (var program = Local.application(settings)) {
            program.subscribe(Listeners.none().json("orders", TEXT, events::add)).start();
            Publisher.json(program.broker(), "orders", TEXT).publish("7");
            assertThat(events.take()).isEqualTo("7");
        }
    }

    @Test
    void anUnknownBrokerIsRefusedAndTheKnownOnesAreListed() {
        assertThatThrownBy(() -> Local.application(Map.of("GDD_BROKER", "pigeon")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("there is no broker \"pigeon\" (GDD_BROKER), only ")
                .hasMessageContaining("memory");
    }
}
