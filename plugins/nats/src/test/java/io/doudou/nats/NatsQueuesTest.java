package io.doudou.nats;

import static io.doudou.nats.NatsServer.broker;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.testkit.LogLines;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamConfiguration;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Queues on JetStream: crashing and slow members, and streams and consumers that exist already. */
@Tag("system")
@Timeout(120)
class NatsQueuesTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final SubscriptionOptions BILLING =
            SubscriptionOptions.queue("billing").attempts(2).drain(Duration.ZERO);

    @AutoClose private static NatsServer server;

    @AutoClose private Broker broker;
    @AutoClose private Connection operator;
    private JetStreamManagement management;

    @BeforeAll
    static void startServer() {
        server = NatsServer.start();
    }

    @BeforeEach
    void connect() throws Exception {
        server.deleteAll();
        broker = broker(server.settings());
        operator = server.connect();
        management = operator.jetStreamManagement();
    }

    @Test
    void aMessageThatCrashesItsMembersIsTheOnlyDeadLetter() throws Exception {
        var dead = received(broker, "orders.dead", SubscriptionOptions.defaults());
        addStream("ORDERS", "orders");
        addConsumer(consumer("queue-billing").filterSubject("orders"));
        IntStream.range(0, 40).forEach(i -> broker.publish("orders", Message.of("" + i)));
        Set<String> handled = ConcurrentHashMap.newKeySet();
        var crashes = 0;
        while (crashes < 6 && crashes(handled, dead)) {
            crashes++;
        }
        assertThat(dead).containsExactly("5");
        assertThat(handled).hasSize(39);
    }

    /** Runs a member until it has crashed, or all messages are accounted for. */
    private boolean crashes(Set<String> handled, Collection<String> dead) throws Exception {
        var hasCrashed = new AtomicBoolean();
        try (var link = new CuttableLink(server)) {
            var member = broker(link.settings());
            member.subscribe(
                    "orders",
                    delivery -> {
                        if (delivery.message().text().equals("5")) {
                            link.cut();
                            hasCrashed.set(true);
                            new CountDownLatch(1).await();
                        }
                        handled.add(delivery.message().text());
                    },
                    BILLING);
            eventually(SOON, () -> hasCrashed.get() || handled.size() + dead.size() == 40);
            // Without a connection, closing waits for timeouts.
            Thread.ofVirtual().start(member::close);
        }
        return hasCrashed.get();
    }

    /** The consumer's own limit is far shorter than the setting. */
    @Test
    void messagesBehindASlowOneStayClaimed() throws Exception {
        addStream("ORDERS", "orders");
        addConsumer(
                consumer("queue-billing").filterSubject("orders").ackWait(Duration.ofSeconds(2)));
        var progress = operator.subscribe("$JS.ACK.ORDERS.>");
        operator.flush(SOON);
        var mayEnd = new CountDownLatch(1);
        var settings = server.settings().with(NatsOptions.ACKNOWLEDGE_WAIT, Duration.ofHours(1));
        try (var slow = broker(settings)) {
            broker.publish("orders", Message.of("slow"));
            broker.publish("orders", Message.of("behind"));
            slow.subscribe("orders", _ -> mayEnd.await(), BILLING);
            for (int i = 0; i < 6; i++) {
                assertThat(progress.nextMessage(SOON)).as("a sign of progress").isNotNull();
            }
            mayEnd.countDown();
        }
    }

    @Test
    void aConsumerThatLimitsDeliveriesGetsAWarning() throws Exception {
        addStream("ORDERS", "orders");
        addConsumer(consumer("queue-billing").filterSubject("orders").maxDeliver(3));
        try (var log = new LogLines(PullConsumer.class)) {
            broker.subscribe("orders", _ -> {}, BILLING);

            assertThat(log.with("queue-billing of orders has max_deliver")).isNotEmpty();
        }
    }

    @Test
    void aQueueGetsEachOfTwoTopicsThatShareAStream() throws Exception {
        addStream("ORDERS", "orders.*");
        var placed = received(broker, "orders.placed", BILLING);
        var paid = received(broker, "orders.paid", BILLING);
        broker.publish("orders.placed", Message.of("placed"));
        broker.publish("orders.paid", Message.of("paid"));
        eventually(SOON, () -> placed.contains("placed") && paid.contains("paid"));
    }

    /** The stream and the consumer are those that release 05b1fff7 creates. */
    @Test
    void anUpgradeLosesNoWaitingMessage() throws Exception {
        var stream =
                StreamConfiguration.builder()
                        .name("doudou-orders=2Eplaced")
                        .subjects("orders.placed");
        management.addStream(stream.retentionPolicy(RetentionPolicy.Interest).build());
        var billing = consumer("queue-billing").filterSubject("orders.placed");
        management.addOrUpdateConsumer(
                "doudou-orders=2Eplaced", billing.deliverPolicy(DeliverPolicy.New).build());
        operator.jetStream().publish("orders.placed", "waiting".getBytes(UTF_8));
        assertThat(received(broker, "orders.placed", BILLING).take()).isEqualTo("waiting");
    }

    @Test
    void theConsumerOfAnotherProgramIsContinuedWithinItsLimits() throws Exception {
        addStream("ORDERS", "orders.>");
        List.of("1", "2").forEach(text -> broker.publish("orders.placed", Message.of(text)));
        addConsumer(
                consumer("billing")
                        .filterSubject("orders.*")
                        .deliverPolicy(DeliverPolicy.ByStartSequence)
                        .startSequence(2)
                        .maxBatch(1)
                        .maxExpires(Duration.ofSeconds(1)));
        var got = new LinkedBlockingQueue<Message>();
        var options = SubscriptionOptions.exactQueue("billing").fromBeginning();
        broker.subscribe("orders.placed", each -> got.add(each.message()), options);
        var first = got.take();
        assertThat(first.text()).isEqualTo("2");
        assertThat(first.offset()).contains("2");
        assertThat(first.time()).contains(management.getMessage("ORDERS", 2).getTime().toInstant());
    }

    @Test
    void consumersAndNamesThatCannotBeUsedAreRefused() throws Exception {
        addStream("ORDERS", "orders.*");
        addConsumer(consumer("paid").filterSubject("orders.paid"));
        addConsumer(consumer("pushed").deliverSubject("elsewhere"));
        addConsumer(consumer("careless").ackPolicy(AckPolicy.All));
        Map.of(
                        SubscriptionOptions.exactQueue("paid"), "filter",
                        SubscriptionOptions.exactQueue("pushed"), "push",
                        SubscriptionOptions.exactQueue("careless"), "ack_policy",
                        SubscriptionOptions.exactQueue("a.b"), "cannot be a consumer",
                        BILLING.deadLetters("orders.placed"), "is a topic")
                .forEach((options, reason) ->
                        assertThatThrownBy(() -> received(broker, "orders.placed", options))
                                .isInstanceOf(IllegalArgumentException.class)
                                .hasMessageContaining(reason));
        try (var core =
                broker(server.settings().with(NatsOptions.DELIVERY, NatsOptions.Delivering.CORE))) {
            assertThatThrownBy(() -> received(core, "orders", BILLING.fromBeginning()))
                    .hasMessageContaining("stores nothing");
        }
    }

    @Test
    void aNewQueueStartsAtItsTimeAndCountsItsBacklog() throws Exception {
        addStream("ORDERS", "orders");
        List.of("1", "2").forEach(text -> broker.publish("orders", Message.of(text)));
        var second = management.getMessage("ORDERS", 2).getTime().toInstant();
        assertThat(received(broker, "orders", SubscriptionOptions.defaults().from(second)).take())
                .isEqualTo("2");
        var mayEnd = new CountDownLatch(1);
        var billing = broker.subscribe("orders", _ -> mayEnd.await(), BILLING.fromBeginning());
        eventually(SOON, () -> billing.backlog().orElseThrow() == 2);
        mayEnd.countDown();
        eventually(SOON, () -> billing.backlog().orElseThrow() == 0);
    }

    @Test
    void aDeadLetterDoesNotFlowBackIntoTheStreamOfAnOperator() throws Exception {
        addStream("ORDERS", "orders.>");
        var billing = broker.subscribe("orders.placed", NatsQueuesTest::refuse, BILLING);
        broker.publish("orders.placed", Message.of("1"));
        eventually(SOON, () -> billing.backlog().orElseThrow() == 0);
        assertThat(billing.deadLetters().orElseThrow().count()).isEqualTo(1);
        assertThat(management.getStreamInfo("ORDERS").getStreamState().getMsgCount()).isEqualTo(1);
    }

    @Test
    void aMessageWaitsWhileItsDeadLetterWouldBeDropped() throws Exception {
        var dropping = StreamConfiguration.builder().name("FAILED").subjects("failed");
        management.addStream(dropping.retentionPolicy(RetentionPolicy.Interest).build());
        var billing =
                broker.subscribe("orders", NatsQueuesTest::refuse, BILLING.deadLetters("failed"));
        assertThat(billing.status().failure().orElseThrow()).contains("retention");
        broker.publish("orders", Message.of("1"));
        eventually(SOON, () -> billing.status().failedAttempts() > 1);
        management.deleteStream("FAILED");
        eventually(SOON, () -> billing.backlog().orElseThrow() == 0);
        assertThat(billing.deadLetters().orElseThrow().count()).isEqualTo(1);
    }

    @Test
    void anOversizedMessageIsKept() throws Exception {
        var billing = broker.subscribe("orders", _ -> {}, BILLING);
        operator.jetStream().publish("orders", new byte[Message.BODY_BYTES_MAX + 1]);
        eventually(SOON, () -> billing.deadLetters().orElseThrow().count() == 1);
        assertThat(billing.deadLetters().orElseThrow().find(_ -> true, 1)).isEmpty();
    }

    @Test
    void membersKeepTheOrderOfAConsumerWithOnePendingMessage() throws Exception {
        addStream("ORDERS", "orders");
        addConsumer(consumer("queue-billing").maxAckPending(1).ackWait(SOON));
        var got = new CopyOnWriteArrayList<Integer>();
        Receiver receiver = each -> got.add(Integer.valueOf(each.message().text()));
        IntStream.range(0, 200).forEach(i -> broker.publish("orders", Message.of("" + i)));
        var leaving = broker.subscribe("orders", receiver, SubscriptionOptions.queue("billing"));
        broker.subscribe("orders", receiver, SubscriptionOptions.queue("billing"));
        leaving.close();
        eventually(SOON.multipliedBy(2), () -> got.contains(199));
        assertThat(got).isSorted().hasSizeGreaterThanOrEqualTo(200);
    }

    @Test
    void theNextMemberGetsWhatAStoppedOneHadBufferedInOrder() throws Exception {
        var begun = new CountDownLatch(1);
        var first =
                broker.subscribe(
                        "orders",
                        _ -> {
                            begun.countDown();
                            new CountDownLatch(1).await();
                        },
                        BILLING);
        var all = IntStream.range(0, 150).mapToObj(Integer::toString).toList();
        all.forEach(text -> broker.publish("orders", Message.of(text)));
        begun.await();
        first.close();
        eventually(SOON, () -> first.backlog().orElseThrow() == all.size());
        var got = received(broker, "orders", BILLING);
        eventually(SOON, () -> got.size() >= all.size());
        assertThat(got).containsExactlyElementsOf(all);
    }

    private static void refuse(Object delivery) {
        throw new Malformed("on purpose");
    }

    private void addStream(String name, String subject) throws Exception {
        management.addStream(StreamConfiguration.builder().name(name).subjects(subject).build());
    }

    private static ConsumerConfiguration.Builder consumer(String name) {
        return ConsumerConfiguration.builder()
                .durable(name)
                .ackPolicy(AckPolicy.Explicit)
                .ackWait(Duration.ofSeconds(1));
    }

    private void addConsumer(ConsumerConfiguration.Builder consumer) throws Exception {
        management.addOrUpdateConsumer("ORDERS", consumer.build());
    }
}
