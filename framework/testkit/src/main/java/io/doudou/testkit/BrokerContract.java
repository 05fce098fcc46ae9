package io.doudou.testkit;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.api.Spi;
import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The contract test for {@link Broker} implementations. Extend it and open a fresh broker whose
 * topics are empty:
 *
 * <pre>{@code
 * class NatsBrokerContractTest extends BrokerContract {
 *     @Override
 *     protected Broker open() {
 *         return NatsBroker.open(server.settings(), Ticker.system(), new Random(1));
 *     }
 * }
 * }</pre>
 *
 * <p>For a networked broker, override {@link #publisher}, so that messages pass through the server.
 * Override {@link #keeps} for guarantees that the system lacks. For a server that others use and
 * run, override {@link #publishAsOtherProgram}, and implement the interfaces of {@link
 * BrokerOperator}.
 */
@Spi
@Timeout(value = 2, unit = TimeUnit.MINUTES)
public abstract class BrokerContract {

    /** Optional guarantees. */
    public enum Promise {
        /** A subscriber that is too slow makes publishers wait, and then fail. */
        BACK_PRESSURE,
        /** Messages published while a queue has no member are kept for the next one. */
        DURABLE_QUEUES
    }

    private static final SubscriptionOptions QUICK = quick(SubscriptionOptions.defaults());

    private static final Duration SHORT = Duration.ofMillis(100);

    private Broker broker = Broker.inMemory(Ticker.system(), new Random(1));
    private Broker publisher = broker;

    /** Called by the implementing test class. */
    protected BrokerContract() {}

    /** A new broker without subscribers. The contract closes it. */
    protected abstract Broker open() throws Exception;

    /** Another client of the same system; the broker itself if the system has only one. */
    protected Broker publisher(Broker opened) throws Exception {
        return opened;
    }

    /** Whether the system gives this guarantee; true by default. */
    protected boolean keeps(Promise promise) {
        return true;
    }

    /**
     * Writes a message as a program without Doudou would. Override it with the system's plain
     * client, and use the system's own form for the key, the content type and a {@linkplain
     * Message#isTombstone tombstone}. By default the {@link #publisher} sends it.
     */
    protected void publishAsOtherProgram(String topic, Message message) throws Exception {
        publisher.publish(topic, message);
    }

    /** The prefix of a CloudEvent's headers in this system; {@code ce-} by default. */
    protected String cloudEventsPrefix() {
        return "ce-";
    }

    /** Whether a topic without subscribers holds its messages for the first; false by default. */
    protected boolean holdsMessagesForFirstSubscriber() {
        return false;
    }

    /** How long to wait for a message; only tests that fail wait so long. */
    protected Duration patience() {
        return Duration.ofSeconds(30);
    }

    /** The first test may have to start the server. */
    @BeforeEach
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    final void openBroker() throws Exception {
        broker.close();
        broker = open();
        publisher = publisher(broker);
    }

    @AfterEach
    final void closeBroker() {
        publisher.close();
        broker.close();
    }

    @Test
    void publishingWithoutSubscribersSucceeds() {
        publisher.publish("orders", Message.of("7"));
    }

    @Test
    void aSubscriberGetsTheMessagesOfItsTopic() throws Exception {
        var orders = subscribe("orders", SubscriptionOptions.defaults());
        publisher.publish("returns", Message.of("no"));
        publisher.publish("orders", Message.of(Map.of("X-Color", "gr\u00fcn"), bytes(7)));
        var delivery = orders.next();
        assertThat(delivery.topic()).isEqualTo("orders");
        assertThat(delivery.attempt()).isEqualTo(1);
        assertThat(delivery.message().header("x-color")).contains("gr\u00fcn");
        assertThat(delivery.message().body()).isEqualTo(bytes(7));
        assertThat(orders.isEmpty()).isTrue();
    }

    @Test
    void bodiesMayBeEmptyOrAsLargeAsTheLimit() throws Exception {
        var orders = subscribe("orders", SubscriptionOptions.defaults());
        for (int size : List.of(0, Message.BODY_BYTES_MAX)) {
            publisher.publish("orders", Message.of(bytes(size)));
            assertThat(orders.next().message().body()).isEqualTo(bytes(size));
        }
    }

    @Test
    void aSubscriberGetsNothingThatWasPublishedBefore() throws Exception {
        publisher.publish("orders", Message.of("before"));
        var orders = subscribe("orders", SubscriptionOptions.defaults());
        publisher.publish("orders", Message.of("after"));
        if (holdsMessagesForFirstSubscriber()) {
            assertThat(orders.texts(1)).containsExactly("before");
        }
        assertThat(orders.texts(1)).containsExactly("after");
    }

    @Test
    void eachSubscriptionGetsEveryMessage() throws Exception {
        var first = subscribe("orders", SubscriptionOptions.defaults());
        var second = subscribe("orders", SubscriptionOptions.defaults());
        publish(100);
        assertThat(first.texts(100)).isEqualTo(numbers(100));
        assertThat(second.texts(100)).isEqualTo(numbers(100));
    }

    @Test
    void theMembersOfAQueueShareItsMessages() throws Exception {
        var members = new CollectingReceiver(delivery -> {});
        subscribe("orders", SubscriptionOptions.queue("billing"), members);
        subscribe("orders", SubscriptionOptions.queue("billing"), members);
        publish(200);
        assertThat(members.texts(200)).containsExactlyInAnyOrderElementsOf(numbers(200));
        assertThat(members.isEmpty()).isTrue();
    }

    @Test
    void twoQueuesAndASubscriptionEachGetEveryMessage() throws Exception {
        var alone = subscribe("orders", SubscriptionOptions.defaults());
        var billing = subscribe("orders", SubscriptionOptions.queue("billing"));
        var stock = new CollectingReceiver(delivery -> {});
        subscribe("orders", SubscriptionOptions.queue("stock"), stock);
        subscribe("orders", SubscriptionOptions.queue("stock"), stock);
        publish(50);
        assertThat(alone.texts(50)).isEqualTo(numbers(50));
        assertThat(billing.texts(50)).isEqualTo(numbers(50));
        assertThat(stock.texts(50)).containsExactlyInAnyOrderElementsOf(numbers(50));
    }

    @Test
    void queuesWithSimilarNamesEachGetEveryMessage() throws Exception {
        var queues = new ArrayList<CollectingReceiver>();
        for (var name : List.of("a_b", "a/b", "a.b", "a b", "a+b", "a#b", "a%2Fb")) {
            queues.add(subscribe("orders", SubscriptionOptions.queue(name)));
        }
        publish(10);
        for (var queue : queues) {
            assertThat(queue.texts(10)).isEqualTo(numbers(10));
        }
    }

    @Test
    void tenThousandMessagesArriveInOrder() throws Exception {
        var orders = subscribe("orders", SubscriptionOptions.defaults());
        publish(10_000);
        assertThat(orders.texts(10_000)).isEqualTo(numbers(10_000));
    }

    @Test
    void theOrderOfEachPublisherIsKept() throws Exception {
        var orders = subscribe("orders", SubscriptionOptions.defaults());
        inParallel(4, i -> () -> publish(i + "-", 500));
        var texts = orders.texts(2000);
        for (int i = 0; i < 4; i++) {
            var prefix = i + "-";
            assertThat(texts.stream().filter(text -> text.startsWith(prefix)))
                    .isEqualTo(numbers(500).stream().map(prefix::concat).toList());
        }
    }

    @Test
    void aSubscriptionDeliversOneMessageAtATime() throws Exception {
        var inside = new AtomicInteger();
        var most = new AtomicInteger();
        var orders =
                new CollectingReceiver(delivery -> {
                    most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                    Ticker.system().sleep(Duration.ofNanos(1000));
                    inside.decrementAndGet();
                });
        subscribe("orders", SubscriptionOptions.defaults(), orders);
        inParallel(4, i -> () -> publish(i + "-", 100));
        orders.texts(400);
        assertThat(most).hasValue(1);
    }

    @Test
    void aMessageIsDeliveredAgainWhenItsReceiverThrows() throws Exception {
        var attempts = new ArrayList<Integer>();
        var orders =
                new CollectingReceiver(delivery -> {
                    attempts.add(delivery.attempt());
                    if (delivery.attempt() < 3) {
                        throw new IllegalStateException("not yet");
                    }
                });
        subscribe("orders", QUICK, orders);
        publish(2);
        assertThat(orders.texts(2)).isEqualTo(numbers(2));
        assertThat(attempts).containsExactly(1, 2, 3, 1, 2, 3);
    }

    @Test
    void aMessageThatFailsAtEveryAttemptBecomesADeadLetter() throws Exception {
        var dead = subscribe("orders.dead", SubscriptionOptions.defaults());
        var good = new CollectingReceiver(delivery -> refuse(delivery, "1"));
        subscribe("orders", quick(SubscriptionOptions.queue("billing")), good);
        publisher.publish("orders", Message.of("1").with("X-Color", "red"));
        publisher.publish("orders", Message.of("2"));
        assertThat(good.texts(1)).containsExactly("2");
        var deadLetter = dead.next().message();
        assertThat(deadLetter.text()).isEqualTo("1");
        assertThat(deadLetter.header("X-Color")).contains("red");
        assertThat(deadLetter.header(DeadLetter.TOPIC)).contains("orders");
        assertThat(deadLetter.header(DeadLetter.QUEUE)).contains("billing");
        assertThat(deadLetter.header(DeadLetter.ATTEMPTS)).contains("3");
        assertThat(deadLetter.header(DeadLetter.REASON).orElseThrow()).contains("no to 1");
    }

    @Test
    void aMalformedMessageIsADeadLetterAtOnce() throws Exception {
        var dead = subscribe("orders.dead", SubscriptionOptions.defaults());
        subscribe(
                "orders",
                QUICK,
                delivery -> {
                    throw new Malformed("no order");
                });
        publish(1);
        assertThat(dead.next().message().header(DeadLetter.ATTEMPTS)).contains("1");
    }

    @Test
    void aFailedDeadLetterIsNotRepublished() throws Exception {
        var attempts = new AtomicInteger();
        subscribe(
                "orders.dead",
                QUICK,
                delivery -> {
                    attempts.incrementAndGet();
                    refuse(delivery, "1");
                });
        var good = subscribe("orders.dead", SubscriptionOptions.defaults());
        publisher.publish("orders.dead", Message.of("1"));
        publisher.publish("orders.dead", Message.of("2"));
        assertThat(good.texts(2)).containsExactly("1", "2");
        eventually(patience(), () -> attempts.get() == 4);
    }

    @Test
    void aSubscriptionSurvivesAnErrorOfItsReceiver() throws Exception {
        var orders =
                new CollectingReceiver(delivery -> {
                    if (delivery.attempt() == 1) {
                        throw new StackOverflowError("too deep");
                    }
                });
        subscribe("orders", QUICK, orders);
        publish(2);
        assertThat(orders.texts(2)).isEqualTo(numbers(2));
    }

    @Test
    void aReceiverThatHangsIsInterruptedAndTriedAgain() throws Exception {
        var dead = subscribe("orders.dead", SubscriptionOptions.defaults());
        var orders =
                new CollectingReceiver(delivery -> {
                    if (delivery.message().text().equals("0")) {
                        new CountDownLatch(1).await();
                    }
                });
        subscribe("orders", QUICK.attempts(2).timeLimit(SHORT), orders);
        publish(2);
        assertThat(orders.texts(1)).containsExactly("1");
        var deadLetter = dead.next().message();
        assertThat(deadLetter.header(DeadLetter.ATTEMPTS)).contains("2");
        assertThat(deadLetter.header(DeadLetter.REASON).orElseThrow()).contains("100ms");
    }

    @Test
    void aFailingReceiverDoesNotAffectTheOthers() throws Exception {
        subscribe("orders", QUICK, delivery -> refuse(delivery, delivery.message().text()));
        var other = subscribe("orders", SubscriptionOptions.defaults());
        publish(20);
        assertThat(other.texts(20)).isEqualTo(numbers(20));
    }

    @Test
    void aReceiverMayPublish() throws Exception {
        var bills = subscribe("bills", SubscriptionOptions.defaults());
        subscribe(
                "orders",
                SubscriptionOptions.defaults(),
                each -> publisher.publish("bills", each.message()));
        publish(50);
        assertThat(bills.texts(50)).isEqualTo(numbers(50));
    }

    @Test
    void theCallScopeIsSentWithTheMessage() throws Exception {
        var scopes = new LinkedBlockingQueue<CallScope>();
        subscribe(
                "orders",
                SubscriptionOptions.defaults(),
                delivery -> scopes.add(CallScope.current()));
        var trace = Optional.of("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
        var metadata = Map.of("x-user-id", "john");
        var scope =
                new CallScope("request-7", OptionalLong.empty(), trace, Optional.empty(), metadata);
        scope.call(() -> sent(Message.of("1").with("Content-Type", "text/plain")));
        var seen = next(scopes);
        assertThat(seen.requestId()).isEqualTo("request-7");
        assertThat(seen.traceParent()).isEqualTo(trace);
        assertThat(seen.metadata()).containsExactlyEntriesOf(metadata);
        assertThat(seen.remaining(Ticker.system()).orElseThrow())
                .isLessThanOrEqualTo(SubscriptionOptions.defaults().timeLimit());
    }

    @Test
    void aClosedSubscriptionGetsNothingMore() throws Exception {
        var closed = new CollectingReceiver(delivery -> {});
        var subscription = subscribe("orders", SubscriptionOptions.defaults(), closed);
        var open = subscribe("orders", SubscriptionOptions.defaults());
        publish(1);
        assertThat(closed.texts(1)).hasSize(1);
        subscription.close();
        subscription.close();
        publish(10);
        assertThat(open.texts(11)).hasSize(11);
        assertThat(closed.isEmpty()).isTrue();
    }

    @Test
    void closingASubscriptionWaitsForItsReceiver() throws Exception {
        var begun = new CountDownLatch(1);
        var gate = new CountDownLatch(1);
        var orders =
                new CollectingReceiver(delivery -> {
                    begun.countDown();
                    gate.await();
                });
        var subscription = subscribe("orders", SubscriptionOptions.defaults(), orders);
        var publishing = Thread.ofVirtual().start(() -> publish(1));
        begun.await();
        var closing = Thread.ofVirtual().start(subscription::close);
        assertThat(closing.join(SHORT)).isFalse();
        gate.countDown();
        closing.join();
        assertThat(orders.texts(1)).hasSize(1);
        publishing.join();
    }

    @Test
    void closingASubscriptionInterruptsAReceiverThatTakesTooLong() throws Exception {
        var begun = new CountDownLatch(1);
        var ended = new CompletableFuture<Boolean>();
        Receiver hanging =
                delivery -> {
                    begun.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        ended.complete(true);
                    }
                };
        var subscription =
                subscribe("orders", SubscriptionOptions.defaults().drain(SHORT), hanging);
        var publishing = Thread.ofVirtual().start(this::publishIgnoringFailure);
        begun.await();
        subscription.close();
        assertThat(ended.get()).isTrue();
        publishing.join();
    }

    @Test
    void aReceiverMayCloseItsSubscription() throws Exception {
        var own = new CompletableFuture<Subscription>();
        var closer = new CollectingReceiver(delivery -> own.get().close());
        var open = subscribe("orders", SubscriptionOptions.defaults());
        own.complete(subscribe("orders", SubscriptionOptions.defaults(), closer));
        publish(1);
        assertThat(closer.texts(1)).hasSize(1);
        publish(5);
        assertThat(open.texts(6)).hasSize(6);
        assertThat(closer.isEmpty()).isTrue();
    }

    @Test
    void anUnacknowledgedMessageGoesToAnotherMember() throws Exception {
        var failed = new CountDownLatch(1);
        var slow =
                SubscriptionOptions.queue("billing")
                        .backoff(Duration.ofHours(1), Duration.ofHours(1));
        var dying =
                subscribe(
                        "orders",
                        slow,
                        delivery -> {
                            failed.countDown();
                            throw new IllegalStateException("I am not well");
                        });
        var publishing = Thread.ofVirtual().start(() -> publish(1));
        failed.await();
        var other = subscribe("orders", slow);
        dying.close();
        assertThat(other.texts(1)).containsExactly("0");
        publishing.join();
    }

    @Test
    void membersMayComeAndGoWhileMessagesArrive() throws Exception {
        var members = new CollectingReceiver(delivery -> {});
        subscribe("orders", SubscriptionOptions.queue("billing"), members);
        var publishing = Thread.ofVirtual().start(() -> publish(2000));
        for (int i = 0; i < 20; i++) {
            subscribe("orders", SubscriptionOptions.queue("billing"), members).close();
        }
        publishing.join();
        assertThat(new HashSet<>(members.texts(2000))).hasSize(2000);
    }

    @TestFactory
    Stream<DynamicTest> whileASubscriberIsTooSlowPublishersWaitAndThenFail() {
        return ifKept(
                Promise.BACK_PRESSURE,
                () -> {
                    var gate = new CountDownLatch(1);
                    var orders = new CollectingReceiver(delivery -> gate.await());
                    subscribe("orders", SubscriptionOptions.defaults().waiting(5), orders);
                    var taken = new ArrayList<String>();
                    assertThatThrownBy(
                                    () -> {
                                        for (int i = 0; i < 100; i++) {
                                            Messaging.publishWithin(
                                                    SHORT, publisher, "orders", Message.of("" + i));
                                            taken.add("" + i);
                                        }
                                    })
                            .isInstanceOf(ServiceException.class)
                            .hasMessageContaining("orders");
                    gate.countDown();
                    assertThat(orders.texts(taken.size())).containsAll(taken);
                    publisher.publish("orders", Message.of("last"));
                    eventually(patience(), () -> orders.next().message().text().equals("last"));
                });
    }

    @TestFactory
    Stream<DynamicTest> aPublisherThatWaitsCanBeInterrupted() {
        return ifKept(
                Promise.BACK_PRESSURE,
                () -> {
                    var gate = new CountDownLatch(1);
                    subscribe(
                            "orders",
                            SubscriptionOptions.defaults().waiting(1),
                            delivery -> gate.await());
                    var failure = new CompletableFuture<Throwable>();
                    var waiting =
                            Thread.startVirtualThread(
                                    () -> failure.complete(catchThrowable(() -> publish(100))));
                    waiting.interrupt();
                    assertThat(failure.get()).isInstanceOf(ServiceException.class);
                    gate.countDown();
                });
    }

    @TestFactory
    Stream<DynamicTest> aQueueWithoutMembersKeepsItsMessages() {
        return ifKept(
                Promise.DURABLE_QUEUES,
                () -> {
                    subscribe("orders", SubscriptionOptions.queue("billing"), delivery -> {})
                            .close();
                    publish(10);
                    assertThat(subscribe("orders", SubscriptionOptions.queue("billing")).texts(10))
                            .hasSize(10);
                });
    }

    @Test
    void aTopicNeedsAName() {
        for (var topic : List.of("", " ", "x".repeat(256))) {
            assertThatThrownBy(() -> publisher.publish(topic, Message.of("")))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() ->
                            broker.subscribe(topic, delivery -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aClosedBrokerRefusesEverythingButClosing() throws Exception {
        var orders = new CollectingReceiver(delivery -> {});
        var subscription = subscribe("orders", SubscriptionOptions.defaults(), orders);
        publish(3);
        broker.close();
        broker.close();
        assertThat(orders.texts(3)).isEqualTo(numbers(3));
        subscription.close();
        assertThatThrownBy(() -> broker.publish("orders", Message.of("")))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() ->
                        broker.subscribe("orders", delivery -> {}, SubscriptionOptions.defaults()))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aMessageThatIsNotTheEventIsADeadLetterWithItsReason() throws Exception {
        new OtherSenders(this, broker).otherMessagesAreDeadLetters();
    }

    @Test
    void anEventOfGoMicroGetsTheZerosThatItLeavesOut() throws Exception {
        new OtherSenders(this, broker).zerosAreFilledInForGoMicro();
    }

    @Test
    void aReceiverCanSayThatItsSendersLeaveOutZeros() throws Exception {
        new OtherSenders(this, broker).zerosAreFilledInOnRequest();
    }

    @Test
    void aCloudEventArrivesInBothModesWithItsId() throws Exception {
        new OtherSenders(this, broker).cloudEventsAreRead();
    }

    @Test
    void aReceiverThatAsksForTombstonesGetsTheirKeysInOrder() throws Exception {
        new OtherSenders(this, broker).tombstonesArriveOnRequest();
    }

    @Test
    void anyOtherTombstoneIsADeadLetter() throws Exception {
        new OtherSenders(this, broker).unwantedTombstonesAreDeadLetters();
    }

    @Test
    void anEventThatIsPublishedOnceASubscriptionHasItsPositionArrives() throws Exception {
        var prices = new ReceivedPrices();
        eventually(prices.subscribe(broker)::hasPosition);
        subscribed(ReceivedPrices.TOPIC);
        ReceivedPrices.publish(publisher, "tea", 450);
        assertThat(prices.next(1)).containsExactly("tea=450");
    }

    @TestFactory
    Stream<DynamicTest> aSubscriptionHasNoPositionUntilItReachesItsServer() {
        return ifOperated(
                BrokerOperator.Outages.class,
                new OperatedServer(broker, publisher)::positionsFollowOutages);
    }

    @TestFactory
    Stream<DynamicTest> aGapThatTheServerCausedIsReportedWithItsSize() {
        return ifOperated(
                BrokerOperator.Gaps.class, new OperatedServer(broker, publisher)::gapsAreReported);
    }

    @TestFactory
    Stream<DynamicTest> aGuestCreatesNothingAndNamesWhatIsMissing() {
        return ifOperated(
                BrokerOperator.Resources.class,
                new OperatedServer(broker, publisher)::nothingIsCreated);
    }

    @TestFactory
    Stream<DynamicTest> leastRightsAreEnoughAndAMissingOneShowsSteadily() {
        return ifOperated(
                BrokerOperator.Rights.class,
                new OperatedServer(broker, publisher)::missingRightsShowSteadily);
    }

    private <T> Stream<DynamicTest> ifOperated(Class<T> operator, ThrowingConsumer<T> test) {
        return OptionalTest.of(
                operator.isInstance(this),
                "implements BrokerOperator." + operator.getSimpleName(),
                () -> test.accept(operator.cast(this)));
    }

    private Stream<DynamicTest> ifKept(Promise promise, Executable test) {
        return OptionalTest.of(keeps(promise), "keeps " + promise, test);
    }

    private static SubscriptionOptions quick(SubscriptionOptions options) {
        return options.attempts(3).backoff(Duration.ofMillis(1), Duration.ofMillis(5));
    }

    private CollectingReceiver subscribe(String topic, SubscriptionOptions options)
            throws Exception {
        var collector = new CollectingReceiver(delivery -> {});
        subscribe(topic, options, collector);
        return collector;
    }

    private Subscription subscribe(String topic, SubscriptionOptions options, Receiver receiver)
            throws Exception {
        var subscription = broker.subscribe(topic, receiver, options);
        subscribed(topic);
        return subscription;
    }

    /** Called after each subscription; override it to wait until {@link #publisher} sees that. */
    protected void subscribed(String topic) throws Exception {}

    private void publish(int count) {
        publish("", count);
    }

    private void publish(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            publisher.publish("orders", Message.of(prefix + i));
        }
    }

    /** Publishes, and ignores the interruption of the receiver, which some publishers notice. */
    private void publishIgnoringFailure() {
        try {
            publish(1);
        } catch (ServiceException unprocessed) {
            assertThat(unprocessed).hasMessageContaining("orders");
        }
    }

    private boolean sent(Message message) {
        publisher.publish("orders", message);
        return true;
    }

    private static void refuse(Delivery delivery, String text) {
        if (delivery.message().text().equals(text)) {
            throw new IllegalStateException("no to " + text);
        }
    }

    private static byte[] bytes(int size) {
        var bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) i;
        }
        return bytes;
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static void inParallel(int count, IntFunction<Runnable> work)
            throws InterruptedException {
        var threads =
                IntStream.range(0, count)
                        .mapToObj(i -> Thread.ofVirtual().start(work.apply(i)))
                        .toList();
        for (var thread : threads) {
            thread.join();
        }
    }

    private <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        var next = queue.poll(patience().toMillis(), TimeUnit.MILLISECONDS);
        assertThat(next).as("what arrives within " + patience()).isNotNull();
        return next;
    }

    /** A receiver that collects the messages that it has acknowledged. */
    private final class CollectingReceiver implements Receiver {

        private final BlockingQueue<Delivery> acknowledged = new LinkedBlockingQueue<>();
        private final Receiver before;

        CollectingReceiver(Receiver before) {
            this.before = before;
        }

        @Override
        public void receive(Delivery delivery) throws Exception {
            before.receive(delivery);
            acknowledged.add(delivery);
        }

        Delivery next() throws InterruptedException {
            return BrokerContract.this.next(acknowledged);
        }

        List<String> texts(int count) throws InterruptedException {
            var texts = new ArrayList<String>();
            for (int i = 0; i < count; i++) {
                texts.add(next().message().text());
            }
            return texts;
        }

        boolean isEmpty() {
            return acknowledged.isEmpty();
        }
    }
}
