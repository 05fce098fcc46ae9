package io.doudou.http.broker;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.DirectDelivery.GivenUp;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.DirectDelivery.Verdict;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.client.RawNode;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/** What senders learn of a receiver that fails or is slow. */
@Timeout(60)
class FailingReceiverTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final Progress FIRST = new Progress("a", 0, Duration.ZERO, false, false);

    private final Registry registry = Registry.inMemory();
    private final List<Integer> attempts = new CopyOnWriteArrayList<>();

    @AutoClose private HttpBrokerProcess process;
    private DirectDelivery direct;

    @BeforeEach
    void open() throws IOException {
        process = new HttpBrokerProcess(registry);
        direct = process.broker.direct().orElseThrow();
    }

    @Test
    void aBrokerThatEndsWithDeadLettersInMemorySaysSo() throws IOException {
        for (var broker :
                List.of(
                        Broker.inMemory(Ticker.system(), new Random(1)),
                        new HttpBrokerProcess(registry))) {
            try (var log = new LogLines("io.doudou")) {
                try (broker) {
                    broker.subscribe("bills", _ -> {}, BILLING);
                    var failing =
                            broker.subscribe(
                                    "orders",
                                    _ -> {
                                        throw new IllegalStateException("no price");
                                    },
                                    BILLING.attempts(1));
                    broker.publish("orders", Message.of("7"));
                    eventually(() -> failing.deadLetters().orElseThrow().count() == 1);
                }
                assertThat(log.with("dead letters are lost"))
                        .singleElement()
                        .asString()
                        .contains("orders: closed, and 1");
            }
        }
    }

    @Test
    void aPublisherDoesNotWaitOutAnOutageAndIsToldSo() {
        var isDown = new AtomicBoolean(true);
        process.subscribe(
                "orders",
                delivery -> {
                    if (isDown.get()) {
                        throw new Unreachable("the database is down");
                    }
                    attempts.add(delivery.attempt());
                },
                BILLING.backoff(Duration.ofMillis(100), Duration.ofMillis(100)));
        assertThatThrownBy(() -> process.publish("orders", Message.of("7")))
                .isInstanceOf(Unknown.class)
                .hasMessageContainingAll("orders", "from its memory", "the database is down");
        isDown.set(false);
        eventually(() -> attempts.size() == 1);
    }

    @Test
    void theTermsOfTheSubscriptionJudgeEachSingleAttempt() {
        var billing =
                process.subscribe(
                        "orders",
                        delivery -> {
                            attempts.add(delivery.attempt());
                            throw new Unreachable("gr\u00fcn\nis down");
                        },
                        BILLING.concurrency(3));
        assertThat(direct.members()).singleElement().returns(3, each -> each.concurrency());

        var retry = (Retry) deliver(new Progress("a", 30, Duration.ofMinutes(9), false, false));
        assertThat(retry.reason()).endsWith("gr\u00fcn\nis down");
        assertThat(retry.isOutage()).isTrue();
        assertThat(retry.spent()).isGreaterThan(Duration.ofMinutes(9));
        assertThat(deliver(new Progress("b", 31, Duration.ofMinutes(10), true, false)))
                .isInstanceOf(GivenUp.class);
        assertThat(attempts).containsExactly(31, 32);
        assertThat(billing.status().failedAttempts()).isEqualTo(2);
        assertThat(billing.deadLetters().orElseThrow().count()).isZero();
    }

    @Test
    void anAttemptThatOutlastsItsRequestRunsOnce() throws Exception {
        var gate = new CountDownLatch(1);
        process.subscribe(
                "orders",
                delivery -> {
                    attempts.add(delivery.attempt());
                    gate.await();
                },
                BILLING.concurrency(2));
        var sender = new FutureTask<>(() -> deliver(FIRST));
        Thread.ofVirtual().start(sender);
        eventually(() -> attempts.size() == 1);
        var id = direct.members().getFirst().id();
        var endpoint = process.broker.endpoint(id, "orders").orElseThrow();
        assertThat(endpoint.attempt(Message.of("7"), FIRST)).hasToString("RUNNING");
        assertThat(attempts).hasSize(1);
        gate.countDown();
        assertThat(sender.get()).isEqualTo(new Handled());
    }

    @Test
    void aSubscriberThatKnowsNoSingleAttemptsIsJudgedByItsStatus() throws Exception {
        try (var node =
                new RawNode(line -> {
                    for (var status : List.of(200, 500, 409, 504)) {
                        line.request();
                        line.send("HTTP/1.1 " + status + " X\r\nContent-Length: 0\r\n\r\n");
                    }
                })) {
            var old = new Node("old", node.address(), Map.of("topic", "orders"));
            registry.register(
                    new Service("micro.http.broker", "billing", Map.of(), List.of(), List.of(old)));
            assertThat(deliver(FIRST)).isEqualTo(new Handled());
            assertThat(deliver(FIRST)).isInstanceOf(GivenUp.class);
            assertThatThrownBy(() -> deliver(FIRST)).isInstanceOf(Unreachable.class);
            assertThatThrownBy(() -> deliver(FIRST)).isInstanceOf(Unreachable.class);
        }
    }

    private Verdict deliver(Progress progress) {
        return direct.deliver(direct.members("orders").getFirst(), Message.of("7"), progress);
    }
}
