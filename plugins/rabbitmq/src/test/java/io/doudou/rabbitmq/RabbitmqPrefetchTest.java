package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Messages that are prefetched must not pay for a crashing or slow one. */
@Tag("system")
class RabbitmqPrefetchTest extends WithOtherProgram {

    private static final SubscriptionOptions BILLING =
            SubscriptionOptions.queue("billing").drain(Duration.ZERO);
    private static final String POISON = "20";

    private final String queue = exchange + ":orders:billing";
    private final List<String> texts = IntStream.range(0, 60).mapToObj(Integer::toString).toList();
    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    @Test
    void aMessageThatCrashesItsProcessTakesNoOtherAlong() throws Exception {
        fill();
        var crashes = 0;
        while (crashes <= 25 && runUntilCrashOrEnd()) {
            crashes++;
        }

        assertThat(handled).hasSize(texts.size() - 1);
        var letters = awaitDeadLetters(broker(settings).subscribe("orders", _ -> {}, BILLING), 1);
        assertThat(letters).map(Message::text).containsExactly(POISON);
        assertThat(letters.getFirst().header(DeadLetter.REASON).orElseThrow())
                .contains("delivery_limit");
    }

    private void fill() throws Exception {
        broker(settings).subscribe("orders", _ -> {}, BILLING).close();
        send(exchange, "orders", texts);
    }

    /** Runs one process; returns whether it crashed. */
    private boolean runUntilCrashOrEnd() throws Exception {
        var crashed = new CountDownLatch(1);
        try (var link = server.link();
                var process = broker(settings.with(RabbitmqOptions.ADDRESS, link.address()))) {
            var subscription =
                    process.subscribe(
                            "orders",
                            each -> {
                                if (each.message().text().equals(POISON)) {
                                    crashed.countDown();
                                    new CountDownLatch(1).await();
                                }
                                handled.add(each.message().text());
                            },
                            BILLING);
            eventually(() -> crashed.getCount() == 0 || isAllDone(subscription));
            if (crashed.getCount() == 0) {
                link.cut();
            }
        }
        return crashed.getCount() == 0;
    }

    private boolean isAllDone(Subscription subscription) {
        return handled.size() == texts.size() - 1
                && subscription.deadLetters().orElseThrow().count() > 0;
    }

    /** The server's consumer timeout runs for each message from the moment that it is sent. */
    @Test
    void aSlowReceiverHoldsOneMessageAtATime() throws Exception {
        fill();
        var clock = new SkippingTicker();
        var waiting = new CopyOnWriteArrayList<Long>();
        broker(settings, clock)
                .subscribe(
                        "orders",
                        _ -> {
                            clock.skip(Duration.ofSeconds(10));
                            waiting.add(other.messageCount(queue));
                        },
                        BILLING.timeLimit(Duration.ofMinutes(5)));

        eventually(() -> waiting.size() == texts.size());
        for (int i = 0; i < texts.size(); i++) {
            assertThat(waiting.get(i)).isGreaterThanOrEqualTo(texts.size() - i - 1);
        }
    }

    @Test
    void aFastReceiverGetsMessagesAheadInTheirOrder() throws Exception {
        fill();
        var got = new CopyOnWriteArrayList<String>();
        var clock = new SkippingTicker();
        broker(settings, clock)
                .subscribe(
                        "orders",
                        each -> {
                            if (got.size() == 40) {
                                eventually(() -> other.messageCount(queue) == 0);
                            }
                            got.add(each.message().text());
                        },
                        BILLING.timeLimit(Duration.ofMinutes(5)));

        eventually(() -> got.size() == texts.size());
        assertThat(got).isEqualTo(texts);
    }

    /** Sleeps in real time, but measures only the time that it is told to skip. */
    private static final class SkippingTicker implements Ticker {

        private final AtomicLong nanos = new AtomicLong();

        void skip(Duration time) {
            nanos.addAndGet(time.toNanos());
        }

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public Instant now() {
            return Ticker.system().now();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            Ticker.system().sleep(time);
        }
    }
}
