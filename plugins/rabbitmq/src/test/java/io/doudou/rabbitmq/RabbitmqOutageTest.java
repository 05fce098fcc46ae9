package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.receivedSet;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.function.Predicate.not;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;
import io.doudou.transport.Conversation;
import io.doudou.transport.Transport;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/** Delivery while the server is down, and after it has lost a queue. */
@Tag("system")
@Timeout(180)
class RabbitmqOutageTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final RabbitmqServer server = RabbitmqServer.restartable();

    private final Settings settings = server.settings();

    /**
     * After {@code kill -9}, RabbitMQ 3.10 itself sometimes leaves a quorum queue that is a few
     * seconds old without a leader. The queue {@code archive} has no member until the server is
     * back.
     */
    @Test
    void noStoredMessageIsLostWhenTheServerIsKilledUnderLoad() throws Exception {
        var stored = ConcurrentHashMap.<String>newKeySet();
        var shouldStop = new AtomicBoolean();
        try (var broker = broker();
                var publisher = broker()) {
            var shared = receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
            var alone = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("archive")).close();
            server.saveQueues();
            var publishing = Thread.ofVirtual().start(() -> publish(publisher, stored, shouldStop));
            eventually(() -> stored.size() >= 200);
            server.kill();
            eventually(() -> isFailing(broker.workers()));
            // A subscription made during the outage starts when the server is back.
            var late = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            server.begin();
            var before = stored.size();
            eventually(() -> stored.size() > before + 100 && !late.isEmpty());
            shouldStop.set(true);
            publishing.join();
            awaitAll(stored, shared, broker);
            awaitAll(stored, alone, broker);
            awaitAll(
                    stored,
                    receivedSet(broker, "orders", SubscriptionOptions.queue("archive")),
                    broker);
            assertThat(broker.workers()).allMatch(each -> each.restarts() == 0);
            eventually(() -> !isFailing(broker.workers()));
        }
    }

    /** Fails with the missing messages, and with what the subscriber and the server report. */
    private static void awaitAll(Set<String> stored, Set<String> received, Broker subscriber) {
        try {
            eventually(() -> received.containsAll(stored));
        } catch (AssertionError timedOut) {
            var missing = stored.stream().filter(not(received::contains)).map(Integer::valueOf);
            throw new AssertionError(
                    "of %d stored messages, these are missing: %s%nThe subscriber: %s%n%s"
                            .formatted(
                                    stored.size(),
                                    missing.sorted().toList(),
                                    subscriber.workers(),
                                    server.report()),
                    timedOut);
        }
    }

    @Test
    void callsGoOnAndStreamsEndWhenTheServerIsKilledAndComesBack() throws Exception {
        try (var transport = transport();
                var caller = transport();
                var echo = transport.listen("", new Echo())) {
            var stream = caller.open(echo.address(), Message.of(""), TIMEOUT);
            stream.send(Message.of("1"));
            assertThat(Objects.requireNonNull(stream.receive()).text()).isEqualTo("1");
            server.kill();
            assertThatThrownBy(stream::receive).isInstanceOf(Unknown.class);
            stream.close();
            var soon = Duration.ofMillis(300);
            assertThatThrownBy(() -> caller.call(echo.address(), Message.of("2"), soon))
                    .isInstanceOf(ServiceException.class)
                    .hasMessageContaining("RabbitMQ");
            server.begin();
            eventually(() -> isCallable(caller, echo.address()));
            var early = new FutureTask<>(() -> caller.call("late", Message.of("4"), TIMEOUT));
            Thread.ofVirtual().start(early);
            try (var _ = transport.listen("late", new Echo())) {
                assertThat(early.get().text()).isEqualTo("4");
            }
        }
    }

    /** Sends everything back. */
    private static final class Echo implements Transport.Answerer {

        @Override
        public Message answer(Message request) {
            return request;
        }

        @Override
        public void converse(Message opening, Conversation caller) {
            for (var next = caller.receive(); next != null; next = caller.receive()) {
                caller.send(next);
            }
        }
    }

    private static boolean isCallable(Transport caller, String address) {
        try {
            return caller.call(address, Message.of("3"), TIMEOUT).text().equals("3");
        } catch (Unreachable notYet) {
            return false;
        }
    }

    private Transport transport() {
        return new RabbitmqTransport(settings, Ticker.system(), new Random());
    }

    /** Publishes each message until the broker has stored it. */
    private static void publish(Broker broker, Set<String> stored, AtomicBoolean shouldStop) {
        for (int i = 0; !shouldStop.get(); ) {
            try {
                broker.publish("orders", Message.of("" + i));
                stored.add("" + i++);
            } catch (ServiceException unreachable) {
                assertThat(unreachable.getMessage()).contains("orders", "RabbitMQ");
            }
        }
    }

    @Test
    void aSubscriptionWhoseQueueWasDeletedGetsAnotherOne() throws Exception {
        try (var broker = broker();
                var other = server.connect()) {
            var got = receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
            broker.publish("orders", Message.of("before"));
            eventually(() -> got.contains("before"));
            var queue = settings.get(RabbitmqOptions.EXCHANGE) + ":orders:billing";
            other.createChannel().queueDelete(queue);
            eventually(() -> {
                broker.publish("orders", Message.of("after"));
                return got.contains("after");
            });
            assertThat(broker.incidents().orElseThrow().gaps())
                    .containsExactly(new Incidents.Gaps("orders", "billing", 1, 0));
        }
    }

    @Test
    void aLateServerOnWhichNothingWasEverPublishedIsNoGap() throws Exception {
        server.kill();
        try (var broker = broker()) {
            var subscription =
                    broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("billing"));
            server.begin();

            eventually(subscription::hasPosition);
            assertThat(broker.incidents().orElseThrow().gaps()).isEmpty();
        }
    }

    @Test
    void noMessageIsLostAfterTheServerHasLostEverything() throws Exception {
        noneIsLostAfter(() -> {
            server.killAndWipe();
            server.begin();
        });
    }

    @Test
    void noMessageIsLostAfterTheExchangeWasDeleted() throws Exception {
        try (var operator = server.connect()) {
            var exchange = settings.get(RabbitmqOptions.EXCHANGE);
            noneIsLostAfter(() -> operator.createChannel().exchangeDelete(exchange));
        }
    }

    /** Publishers and subscribers are processes of their own, of which any may be back first. */
    private void noneIsLostAfter(Disaster disaster) throws Exception {
        var stored = ConcurrentHashMap.<String>newKeySet();
        var shouldStop = new AtomicBoolean();
        try (var broker = broker();
                var other = broker();
                var publisher = broker()) {
            var shared = receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
            var alone = receivedSet(other, "orders", SubscriptionOptions.defaults());
            publisher.publish("orders", Message.of("before"));
            eventually(() -> shared.contains("before") && alone.contains("before"));
            disaster.happen();
            var publishing = Thread.ofVirtual().start(() -> publish(publisher, stored, shouldStop));

            eventually(() -> stored.size() > 100);
            shouldStop.set(true);
            publishing.join();
            awaitAll(stored, shared, broker);
            awaitAll(stored, alone, other);
        }
    }

    /** A failure of the server. */
    private interface Disaster {
        void happen() throws Exception;
    }

    @Test
    void aSubscriptionWhoseLoginIsRefusedForAWhileGoesOnAfterwards() throws Exception {
        var clerk =
                settings.with(RabbitmqOptions.USER, "clerk")
                        .with(RabbitmqOptions.PASSWORD, "right");
        try (var broker = new RabbitmqBroker(clerk, Ticker.system(), new Random());
                var publisher = broker()) {
            var got = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            server.changePassword("clerk", "another");
            // The server lists a connection some time after it was opened.
            eventually(() -> {
                server.closeConnections("clerk");
                return broker.workers().toString().contains("GDD_RABBITMQ_PASSWORD");
            });
            publisher.publish("orders", Message.of("meanwhile"));
            server.changePassword("clerk", "right");
            eventually(() -> got.contains("meanwhile"));
        }
    }

    @Test
    void aNewConnectionReadsThePasswordFromItsFileAgain(@TempDir Path folder) throws Exception {
        var file = Files.writeString(folder.resolve("password"), "right");
        var variables =
                Map.of(
                        "GDD_RABBITMQ_USER",
                        "reader",
                        "GDD_RABBITMQ_PASSWORD_FILE",
                        file.toString());
        var reader =
                Settings.load(new String[0], variables, folder)
                        .with(RabbitmqOptions.ADDRESS, server.address())
                        .with(RabbitmqOptions.CONNECT_TIMEOUT, TIMEOUT);
        try (var connection =
                new ServerConnection(reader, RabbitmqOptions.ADDRESS, "test", Ticker.system())) {
            connection.connection().abort();
            server.changePassword("reader", "rotated");
            Files.writeString(file, "rotated");

            assertThat(connection.connection().isOpen()).isTrue();
        }
    }

    private Broker broker() {
        return new RabbitmqBroker(settings, Ticker.system(), new Random());
    }
}
