package io.doudou.testkit;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Courier;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Delivery;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Retries, dead letters and the order of keys, on a clock that the delivering thread moves. */
@Timeout(120)
@SuppressWarnings("deprecation") // Courier
class DispatcherTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    private final SkippingTicker ticker = new SkippingTicker();
    private final RefusingStore store = new RefusingStore();

    static List<Exception> outages() {
        return List.of(
                new Unreachable("no node"),
                new Fault(503, "overloaded", "Try again later."),
                new SQLTransientConnectionException("no connection"),
                new UncheckedIOException(new ConnectException("refused")));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void anOutageOfFiveMinutesMakesNoDeadLetter(Exception failure) {
        assertThat(deadLettersDuring(Duration.ofMinutes(5), failure)).isZero();
    }

    @Test
    void anOutageThatIsNotRecognizedCostsNothingIfItIsShort() {
        assertThat(deadLettersDuring(Duration.ofSeconds(15), new Exception("down"))).isZero();
    }

    @Test
    void aLongOutageThatIsNotRecognizedCostsOneDeadLetter() {
        assertThat(deadLettersDuring(Duration.ofMinutes(5), new Exception("down"))).isOne();
    }

    private long deadLettersDuring(Duration outage, Exception failure) {
        Receiver receiver =
                _ -> {
                    if (ticker.nanos() < outage.toNanos()) {
                        throw failure;
                    }
                };
        try (var dispatcher = dispatcher(BILLING, receiver)) {
            for (int i = 0; i < 20; i++) {
                assertThat(dispatcher.deliver(Message.of("" + i))).isEqualTo(Result.DONE);
            }
            assertThat(dispatcher.status().failingSince()).isEmpty();
        }
        return store.count();
    }

    @Test
    void eachBadMessageHoldsItsQueueForHalfAMinuteAtMost() {
        try (var dispatcher = dispatcher(BILLING, DispatcherTest::refuse)) {
            for (int i = 0; i < 3; i++) {
                var begin = ticker.nanos();
                dispatcher.deliver(Message.of("" + i));
                assertThat(Duration.ofNanos(ticker.nanos() - begin).toSeconds())
                        .isBetween(20L, 30L);
            }
        }
        assertThat(store.count()).isEqualTo(3);
    }

    @Test
    void aChosenNumberOfAttemptsHoldsInAnOutageToo() {
        Receiver down =
                _ -> {
                    throw new Unreachable("no node");
                };
        try (var dispatcher = dispatcher(BILLING.attempts(3), down)) {
            dispatcher.deliver(Message.of("1"));
            assertThat(dispatcher.status().failedAttempts()).isEqualTo(3);
        }
    }

    @Test
    void failedAttemptsAreLoggedAtABoundedRate() {
        try (var log = new LogLines(Courier.class)) {
            deadLettersDuring(Duration.ofMinutes(5), new Unreachable("no node"));
            assertThat(log.with("a message of invoices in the queue billing failed"))
                    .hasSizeBetween(8, 11);
        }
    }

    @Test
    void aMessageWhoseDeadLetterIsRefusedStaysWithTheBrokerAndTheStatusSaysWhy() {
        try (var dispatcher = dispatcher(BILLING.attempts(1), DispatcherTest::refuse)) {
            store.failures.add(new IllegalStateException("the user may only read"));
            assertThat(dispatcher.deliver(Message.of("1"))).isEqualTo(Result.STUCK);
            assertThat(dispatcher.status().failure().orElseThrow())
                    .contains("invoices", "may only read");

            store.failures.add(new Unreachable("away for a moment"));
            assertThat(dispatcher.deliver(Message.of("1"))).isEqualTo(Result.DONE);
            assertThat(dispatcher.status().failure()).isEmpty();
        }
        assertThat(store.count()).isOne();
    }

    @Test
    void aReplayedMessageHasItsOffsetAndTimeAgain() {
        var seen = new ArrayList<Message>();
        Receiver receiver =
                _ -> {
                    seen.add(Delivery.current().orElseThrow().message());
                    if (seen.size() == 1) {
                        throw new Malformed("not yet");
                    }
                };
        try (var dispatcher = dispatcher(BILLING, receiver)) {
            dispatcher.deliver(Message.of("1").withOffset(3, "1207").withTime(Instant.EPOCH));
            assertThat(dispatcher.deadLetters().replay(_ -> true).handled()).isOne();
        }
        assertThat(seen.getLast().header()).isEmpty();
        assertThat(seen.getLast().partition()).isEqualTo(3);
        assertThat(seen.getLast().offset()).contains("1207");
        assertThat(seen.getLast().time()).contains(Instant.EPOCH);
    }

    @Test
    void queuesThatNameOneStoreSeeOnlyTheirOwnDeadLetters() {
        var stock = SubscriptionOptions.queue("stock").attempts(1).deadLetters("all.DLT");
        try (var billed =
                        dispatcher(
                                BILLING.attempts(1).deadLetters("all.DLT"),
                                DispatcherTest::refuse);
                var stocked = dispatcher(stock, DispatcherTest::refuse)) {
            billed.deliver(Message.of("1"));
            stocked.deliver(Message.of("2"));
            store.add(
                    DeadLetter.of(
                            new Delivery("returns", Message.of("3"), 1), BILLING.queue(), "no"));

            assertThat(billed.deadLetters().count()).isOne();
            assertThat(billed.deadLetters().delete(_ -> true)).isOne();
            assertThat(stocked.deadLetters().find(_ -> true, 9))
                    .map(Message::text)
                    .containsExactly("2");
            assertThat(store.count()).isEqualTo(2);
        }
    }

    @Test
    void aSlowKeyKeepsItsOrderAndHoldsNoOtherKey() throws Exception {
        var gate = new CountDownLatch(1);
        var handled = new CopyOnWriteArrayList<String>();
        Receiver receiver =
                delivery -> {
                    if (delivery.message().text().equals("a0")) {
                        gate.await();
                    }
                    handled.add(delivery.message().text());
                };
        try (var dispatcher = dispatcher(BILLING.concurrency(2), receiver)) {
            for (var text : List.of("a0", "a1", "b0", "a2", "c0")) {
                dispatcher.submit(keyed(text), _ -> {});
            }
            eventually(() -> handled.size() == 2);
            gate.countDown();
            dispatcher.awaitIdle();
        }
        assertThat(handled).containsExactly("b0", "c0", "a0", "a1", "a2");
    }

    @Test
    void aRecallEndsRetriesAndHandsBackTheMessagesBehindThem() throws Exception {
        var results = new CopyOnWriteArrayList<Result>();
        Receiver receiver =
                delivery -> {
                    if (results.isEmpty()) {
                        refuse(delivery);
                    }
                };
        try (var dispatcher = dispatcher(BILLING.concurrency(2), receiver)) {
            for (var message : IntStream.range(0, 3).mapToObj(i -> keyed("a" + i)).toList()) {
                dispatcher.submit(message, results::add);
            }
            eventually(() -> dispatcher.status().failedAttempts() == 1);
            dispatcher.recall();
            assertThat(results).containsExactly(Result.RETURNED, Result.RETURNED, Result.RETURNED);

            dispatcher.submit(keyed("a0"), results::add);
            dispatcher.awaitIdle();
            assertThat(results).endsWith(Result.DONE);
        }
    }

    private static Message keyed(String text) {
        return Message.of(text).with(Message.KEY, text.substring(0, 1));
    }

    private static void refuse(Delivery delivery) {
        throw new IllegalStateException("no price for " + delivery.message().text());
    }

    private Dispatcher dispatcher(SubscriptionOptions options, Receiver receiver) {
        ticker.owner = Thread.currentThread();
        var dispatchContext = new Dispatcher.Context((_, _) -> {}, ticker, new Random(1));
        return new Dispatcher(dispatchContext, "invoices", receiver, options, store);
    }

    /** Time passes at once when the test's thread sleeps; other threads sleep until interrupted. */
    private static final class SkippingTicker implements Ticker {

        private volatile Thread owner = Thread.currentThread();
        private volatile long nanos;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            if (Thread.currentThread() != owner) {
                new CountDownLatch(1).await();
            }
            nanos += duration.toNanos();
        }
    }

    private static final class RefusingStore implements DeadLetterStore {

        final Deque<RuntimeException> failures = new ArrayDeque<>();
        private final DeadLetterStore memory = DeadLetterStore.inMemory();

        @Override
        public void prepare() {}

        @Override
        public void add(Message deadLetter) {
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
            memory.add(deadLetter);
        }

        @Override
        public long count() {
            return memory.count();
        }

        @Override
        public void scan(Visitor visitor) {
            memory.scan(visitor);
        }
    }
}
