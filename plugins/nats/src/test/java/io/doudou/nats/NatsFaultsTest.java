package io.doudou.nats;

import static io.doudou.nats.NatsServer.broker;
import static io.doudou.nats.NatsServer.transport;
import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.publishWithin;
import static io.doudou.testkit.Messaging.received;
import static io.doudou.testkit.Messaging.receivedSet;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.testkit.FailingTicker;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamConfiguration;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests messages and calls while servers are down, full or without JetStream. */
@Tag("system")
@Timeout(60)
class NatsFaultsTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofMillis(300);

    @AutoClose private NatsServer server;

    @Test
    void noAcceptedMessageIsLostWhenTheServerIsKilledAndRestarted() throws Exception {
        server = NatsServer.start();
        var taken = ConcurrentHashMap.<String>newKeySet();
        var half = new CountDownLatch(1);
        try (var broker = broker(server.settings());
                var other = broker(server.settings())) {
            var shared = receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
            var alone = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            var publishing = Thread.ofVirtual().start(() -> publish(other, 2000, taken, half));
            half.await();
            server.kill();
            server.begin();
            publishing.join();
            assertThat(taken).hasSize(2000);
            eventually(() -> shared.containsAll(taken));
            eventually(() -> alone.containsAll(taken));
        }
    }

    /** Publishes each message until the broker has stored it. */
    private static void publish(Broker broker, int count, Set<String> taken, CountDownLatch half) {
        for (int i = 0; i < count; ) {
            try {
                broker.publish("orders", Message.of("" + i));
                taken.add("" + i++);
            } catch (ServiceException unreachable) {
                assertThat(unreachable.getMessage()).isNotBlank();
            }
            if (i == count / 2) {
                half.countDown();
            }
        }
    }

    @Test
    void aCallWaitsForANodeThatComesBackLaterThanItsCaller() throws Exception {
        server = NatsServer.start();
        var ticker = new ManualTicker();
        try (var caller = new NatsTransport(server.settings(), ticker, new Random(1))) {
            assertThatThrownBy(() -> caller.call("greeter", Message.of("John"), LONG))
                    .isInstanceOf(Unreachable.class);
            server.kill();
            eventually(() -> isFailing(caller.workers()));
            server.begin();
            var call = new FutureTask<>(() -> caller.call("greeter", Message.of("John"), LONG));
            Thread.ofVirtual().start(call);
            ticker.awaitSleepers(1);
            try (var node = new NatsTransport(server.settings(), Ticker.system(), new Random(2))) {
                node.listen("greeter", request -> Message.of("Hello " + request.text()));
                assertThat(node.call("greeter", Message.of("Ada"), LONG).text())
                        .isEqualTo("Hello Ada");
                ticker.advance(Duration.ofMillis(100));
                assertThat(call.get().text()).isEqualTo("Hello John");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void subscriptionsGoOnWhenTheServerHasForgottenItsStreams(boolean isInQueue) throws Exception {
        server = NatsServer.start();
        var options =
                isInQueue ? SubscriptionOptions.queue("billing") : SubscriptionOptions.defaults();
        try (var broker = broker(server.settings());
                var other = broker(server.settings())) {
            var received = receivedSet(broker, "orders", options);
            other.publish("orders", Message.of("before"));
            eventually(() -> received.contains("before"));
            server.kill();
            server.wipe();
            server.begin();
            eventually(() -> isReceived(other, received));
        }
    }

    @Test
    void noMessageAcceptedAfterDataLossIsLost() throws Exception {
        server = NatsServer.start();
        var taken = ConcurrentHashMap.<String>newKeySet();
        try (var broker = broker(server.settings());
                var other = broker(server.settings());
                var publisher = broker(server.settings())) {
            var first = receivedSet(broker, "orders", SubscriptionOptions.queue("a"));
            var second = receivedSet(other, "orders", SubscriptionOptions.defaults());
            publisher.publish("orders", Message.of("before"));
            eventually(() -> first.contains("before") && second.contains("before"));
            server.kill();
            server.wipe();
            server.begin();
            publish(publisher, 20, taken, new CountDownLatch(1));
            assertThat(taken).hasSize(20);
            eventually(() -> first.containsAll(taken) && second.containsAll(taken));
        }
    }

    private static boolean isReceived(Broker publisher, Set<String> received) {
        try {
            publisher.publish("orders", Message.of("after"));
        } catch (ServiceException unreachable) {
            assertThat(unreachable.getMessage()).isNotBlank();
        }
        return received.contains("after");
    }

    @Test
    void everythingGoesOnWhenTheServerHadRefusedTheTokenForAWhile() throws Exception {
        var lines = "jetstream { store_dir: \"%%s\" }\nauthorization { token: %s }";
        server = NatsServer.start(lines.formatted("right"));
        var settings = server.withDefaultTimeout().with(NatsOptions.TOKEN, "right");
        try (var broker = broker(settings);
                var other = broker(settings);
                var transport = transport(settings)) {
            // Repeated, because the first connection may take longer than the default timeout.
            eventually(despiteOutages(() -> transport.listen("echo", request -> request) != null));
            var received = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            server.kill();
            server.configure(lines.formatted("other"));
            server.begin();
            eventually(() -> refused() > 20);
            server.kill();
            server.configure(lines.formatted("right"));
            server.begin();
            eventually(() -> isReceived(other, received));
            awaitResponse(transport, "echo");
        }
    }

    private int refused() {
        return server.log().split("authentication error", -1).length - 1;
    }

    @Test
    @SuppressWarnings("try") // closing a connection may be interrupted
    void aQueueMayTakeItsMessagesFromAWorkQueueOfTheOperators() throws Exception {
        server = NatsServer.start();
        var configuration =
                StreamConfiguration.builder()
                        .name("SHOP")
                        .subjects("orders")
                        .retentionPolicy(RetentionPolicy.WorkQueue);
        try (var connection = server.connect();
                var broker = broker(server.settings())) {
            connection.jetStreamManagement().addStream(configuration.build());
            broker.publish("orders", Message.of("early"));
            var received = received(broker, "orders", SubscriptionOptions.queue("billing"));
            assertThat(received.take()).isEqualTo("early");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"doudou-nats-subscription", "doudou-nats-pull"})
    void aSubscriptionContinuesAfterAnUnexpectedFailure(String thread) throws Exception {
        server = NatsServer.start();
        var ticker = new FailingTicker(thread);
        try (var broker = NatsBroker.open(server.settings(), ticker, new Random());
                var other = broker(server.settings())) {
            var received = receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));
            var failing = Thread.ofVirtual().start(() -> fail(ticker));
            eventually(() -> isReceived(other, received) && !failing.isAlive());
            received.clear();
            eventually(() -> isReceived(other, received));
            eventually(() -> broker.workers().stream().anyMatch(each -> each.restarts() == 1));
        }
    }

    private static void fail(FailingTicker ticker) {
        try {
            ticker.fail();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Test
    @SuppressWarnings("try") // Closing the connection may be interrupted.
    void aMonitorOfAllSubjectsDoesNotTakeAnAddress() throws Exception {
        server = NatsServer.startWithoutStreams();
        try (var monitor = server.connect();
                var transport = transport(server.settings())) {
            monitor.subscribe(">");
            monitor.flush(LONG);
            transport.listen("orders", request -> request);
            assertThat(transport.call("orders", Message.of("1"), LONG).text()).isEqualTo("1");
        }
    }

    @Test
    void callsFailWithTheServerAndGoOnAfterItIsBack() throws Exception {
        callDuringARestart(Duration.ofMinutes(1));
    }

    @Tag("timing")
    @Test
    void callsGoOnWithinFiveSecondsAfterTheServerIsBack() throws Exception {
        callDuringARestart(Duration.ofSeconds(5));
    }

    private void callDuringARestart(Duration limit) throws Exception {
        server = NatsServer.start();
        var arrived = new CountDownLatch(1);
        try (var transport = transport(server.settings());
                var other = transport(server.settings());
                var echo = transport.listen("", request -> request);
                var slow =
                        transport.listen(
                                "",
                                request -> {
                                    arrived.countDown();
                                    new CountDownLatch(1).await();
                                    return request;
                                })) {
            var calling = new FutureTask<>(() -> other.call(slow.address(), Message.of("x"), LONG));
            Thread.ofVirtual().start(calling);
            arrived.await();
            assertThat(other.call(echo.address(), Message.of("1"), LONG).text()).isEqualTo("1");
            server.kill();
            assertThatThrownBy(() -> calling.get(limit.toSeconds(), TimeUnit.SECONDS))
                    .hasCauseInstanceOf(ServiceException.class);
            assertThatThrownBy(() -> other.call(echo.address(), Message.of("2"), SHORT))
                    .isInstanceOf(ServiceException.class);
            server.begin();
            var began = Ticker.system().nanos();
            awaitResponse(other, echo.address());
            assertThat(Duration.ofNanos(Ticker.system().nanos() - began)).isLessThan(limit);
        }
    }

    @Test
    void aProgramThatSubscribesMayStartSoonerThanItsServer() throws Exception {
        server = NatsServer.prepare();
        try (var broker = broker(shortTimeout(server))) {
            assertThatThrownBy(() -> publishSoon(broker))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(server.url());
            var received = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            eventually(() -> isFailing(broker.workers(), "nats-pull-orders"));
            server.begin();
            eventually(() -> isPublished(broker, "orders", "first"));
            eventually(() -> received.contains("first"));
            eventually(() -> !isFailing(broker.workers(), "nats-pull-orders"));
        }
    }

    @Test
    void whenAStreamIsFullPublishersWaitAndThenFail() throws Exception {
        server = NatsServer.start();
        var settings = server.settings().with(NatsOptions.STREAM_MESSAGES_MAX, 5);
        var gate = new CountDownLatch(1);
        var received = new AtomicInteger();
        try (var broker = broker(settings)) {
            broker.subscribe(
                    "orders", countingAfter(gate, received), SubscriptionOptions.defaults());
            for (int i = 0; i < 5; i++) {
                broker.publish("orders", Message.of("" + i));
            }
            eventually(() -> isRefusedInTime(broker));
            gate.countDown();
            eventually(() -> received.get() == 5);
            broker.publish("orders", Message.of("5"));
            eventually(() -> received.get() == 6);
        }
    }

    /** Publishing must fail; the result is unknown when the refusal comes after the deadline. */
    private static boolean isRefusedInTime(Broker broker) {
        var failure =
                assertThatThrownBy(() -> publishSoon(broker))
                        .isInstanceOfAny(Unreachable.class, Unknown.class)
                        .hasMessageContaining("orders")
                        .actual();
        return failure instanceof Unreachable;
    }

    @Test
    void publishersFailWhileTheStorageIsFullAndThenRecover() throws Exception {
        server = NatsServer.start("jetstream { store_dir: \"%s\", max_file_store: 1MB }");
        var gate = new CountDownLatch(1);
        var received = new AtomicInteger();
        try (var broker = broker(server.settings())) {
            broker.subscribe(
                    "orders", countingAfter(gate, received), SubscriptionOptions.queue("billing"));
            var outcomes = new ArrayList<Outcome>();
            while (!outcomes.contains(Outcome.FULL)) {
                assertThat(outcomes).as("messages of 100 kB until it is full").hasSizeLessThan(30);
                outcomes.add(publishLarge(broker));
            }
            gate.countDown();
            eventually(() -> received.get() >= Collections.frequency(outcomes, Outcome.STORED));
            assertThat(received.get()).as("without the refused one").isLessThan(outcomes.size());
            eventually(() -> publishLarge(broker) == Outcome.STORED);
        }
    }

    private enum Outcome {
        STORED,
        FULL,
        /** The time limit ended during an attempt, as it may on a busy machine. */
        UNCERTAIN
    }

    private static Outcome publishLarge(Broker broker) {
        try {
            publishWithin(Duration.ofSeconds(2), broker, "orders", Message.of(new byte[100_000]));
            return Outcome.STORED;
        } catch (Unreachable full) {
            assertThat(full).hasMessageContainingAll("orders", "not stored");
            return Outcome.FULL;
        } catch (Unknown late) {
            return Outcome.UNCERTAIN;
        }
    }

    @Test
    void callsToAnUnresponsiveServerTimeOutAndThenRecover() throws Exception {
        server = NatsServer.start();
        try (var broker = broker(server.settings());
                var transport = transport(server.settings());
                var echo = transport.listen("", request -> request)) {
            var received = receivedSet(broker, "orders", SubscriptionOptions.defaults());
            eventually(() -> isReceived(broker, received));
            server.signal("STOP");
            try {
                assertThatThrownBy(() -> publishSoon(broker)).isInstanceOf(ServiceException.class);
                assertThatThrownBy(() -> transport.call(echo.address(), Message.of("1"), SHORT))
                        .isInstanceOf(ServiceException.class);
            } finally {
                server.signal("CONT");
            }
            received.clear();
            eventually(() -> isReceived(broker, received));
            awaitResponse(transport, echo.address());
        }
    }

    @Test
    void withoutStreamsAPublisherWithoutAConnectionFails() {
        publishWithoutAServer();
    }

    @Tag("timing")
    @Test
    void withoutStreamsAPublisherDoesNotWaitPastItsDeadlineForAConnection() {
        assertThat(publishWithoutAServer()).isLessThan(Duration.ofSeconds(5));
    }

    /** Returns how long it took to fail. */
    private Duration publishWithoutAServer() {
        server = NatsServer.prepare();
        var settings = server.settings().with(NatsOptions.DELIVERY, NatsOptions.Delivering.CORE);
        try (var broker = broker(settings)) {
            var began = Ticker.system().nanos();
            assertThatThrownBy(() -> publishSoon(broker)).isInstanceOf(Unreachable.class);
            return Duration.ofNanos(Ticker.system().nanos() - began);
        }
    }

    @Test
    void theErrorWithoutJetStreamSaysHowToEnableIt() {
        server = NatsServer.startWithoutStreams();
        try (var broker = broker(server.settings())) {
            assertThatThrownBy(() ->
                            broker.subscribe(
                                    "orders", delivery -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("-js", "GDD_NATS_DELIVERY=core");
        }
    }

    @Test
    void withoutStreamsASlowReceiverLosesMessagesAndTheOthersDoNot() throws Exception {
        server = NatsServer.startWithoutStreams();
        var settings = server.settings().with(NatsOptions.DELIVERY, NatsOptions.Delivering.CORE);
        var gate = new CountDownLatch(1);
        var slow = new AtomicInteger();
        var quick = new AtomicInteger();
        try (var broker = broker(settings);
                var publisher = broker(settings);
                var log = new LogLines(CoreMessageBuffer.class)) {
            broker.subscribe(
                    "orders",
                    countingAfter(gate, slow),
                    SubscriptionOptions.defaults().waiting(10));
            broker.subscribe(
                    "orders", delivery -> quick.incrementAndGet(), SubscriptionOptions.queue("a"));
            broker.subscribe(
                    "orders", delivery -> quick.incrementAndGet(), SubscriptionOptions.queue("a"));
            for (int i = 0; i < 100; i++) {
                publisher.publish("orders", Message.of("" + i));
            }
            eventually(() -> quick.get() == 100);
            log.await("dropped");
            gate.countDown();
            eventually(() -> slow.get() >= 10);
            assertThat(slow.get()).isLessThan(50);
        }
    }

    @Test
    void theBufferOfASlowReceiverHasALimitInBytes() throws Exception {
        server = NatsServer.startWithoutStreams();
        var received = new AtomicInteger();
        var gate = new CountDownLatch(1);
        var options =
                new SubjectSubscription.Interest(
                        List.of("photos"), Optional.empty(), 1000, 100_000);
        var connection = server.connect();
        try {
            var slow =
                    new SubjectSubscription(
                            options,
                            photo -> {
                                gate.await();
                                received.incrementAndGet();
                            });
            slow.subscribeOn(connection);
            for (int i = 0; i < 100; i++) {
                connection.publish("photos", new byte[10_000]);
            }
            connection.flush(LONG);
            gate.countDown();
            slow.drain(LONG);
            assertThat(received.get()).isBetween(5, 20);
        } finally {
            connection.close();
        }
    }

    @Test
    void headersOfAnyTextArriveWithALargeBody() {
        server = NatsServer.start();
        var headers = new TreeMap<String, String>();
        for (int i = 0; i < 50; i++) {
            headers.put("Nats-Expected-" + i, " \u00fc%41: ".repeat(100));
        }
        try (var transport = transport(server.settings());
                var echo = transport.listen("", request -> request)) {
            var large = Message.of(headers, new byte[Message.BODY_BYTES_MAX]);
            assertThat(transport.call(echo.address(), large, LONG).header())
                    .isEqualTo(large.header());
        }
    }

    /** A receiver that blocks until the latch opens, and counts its messages. */
    private static Receiver countingAfter(CountDownLatch gate, AtomicInteger count) {
        return _ -> {
            gate.await();
            count.incrementAndGet();
        };
    }

    private static void awaitResponse(Transport caller, String address) {
        eventually(
                despiteOutages(
                        () -> caller.call(address, Message.of("3"), SHORT).text().equals("3")));
    }

    private static Settings shortTimeout(NatsServer server) {
        return server.settings().with(NatsOptions.CONNECT_TIMEOUT, Duration.ofMillis(200));
    }

    private static void publishSoon(Broker broker) {
        publishWithin(SHORT, broker, "orders", Message.of("x"));
    }
}
