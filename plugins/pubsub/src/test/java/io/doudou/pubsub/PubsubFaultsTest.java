package io.doudou.pubsub;

import static io.doudou.pubsub.PubsubServer.AMPLE;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;
import static io.doudou.testkit.Messaging.receivedSet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.pubsub.v1.PubsubMessage;
import com.google.pubsub.v1.Subscription;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Outages, data loss, refused logins, missing permissions, and invalid settings. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class PubsubFaultsTest {

    private static final Duration SHORT = Duration.ofMillis(200);

    /** Enough for several attempts. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(1);

    /** The shortest that Pub/Sub allows. */
    private static final Duration LEASE = Duration.ofSeconds(10);

    private static final int MESSAGES = 200;

    @TempDir private Path folder;

    @Tag("system")
    @Test
    void aSubscriptionIsMadeAgainWhenAServerReturnsThatHasForgottenIt() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings().with(PubsubOptions.TIMEOUT, OUTAGE_TIMEOUT))) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            publishUntilReceived(broker, "before", got);
            server.kill();
            eventually(() -> isUnreachableInTime(broker));
            server.begin();
            publishUntilReceived(broker, "after", got);
        }
    }

    @Tag("system")
    @Test
    void aMessageIsDeliveredAgainAfterAnErrorOutsideItsReceiver() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings())) {
            var got = new LinkedBlockingQueue<String>();
            var isFirst = new AtomicBoolean(true);
            broker.subscribe(
                    "orders",
                    each -> {
                        if (isFirst.getAndSet(false)) {
                            throw new Indescribable();
                        }
                        got.add(each.message().text());
                    },
                    SubscriptionOptions.queue("a").attempts(1));
            broker.publish("orders", Message.of("first"));
            assertThat(got.poll(30, TimeUnit.SECONDS)).isEqualTo("first");
        }
    }

    /** Stands for a heap that is full at the moment when a failure is recorded. */
    private static final class Indescribable extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new OutOfMemoryError("imitated");
        }
    }

    /** Publishing must fail; the result is unknown when the timeout ends during an attempt. */
    private static boolean isUnreachableInTime(Broker broker) {
        var failure =
                assertThatThrownBy(() -> broker.publish("orders", Message.of("lost")))
                        .isInstanceOfAny(Unreachable.class, Unknown.class)
                        .hasMessageContaining("127.0.0.1")
                        .actual();
        return failure instanceof Unreachable;
    }

    @Tag("system")
    @Test
    void closingWaitsForTheLastMessagesOfASubscriptionThatWasIdle() throws Exception {
        var ticker = new ManualTicker();
        var got = new LinkedBlockingQueue<String>();
        try (var server = PubsubServer.start();
                var broker = new PubsubBroker(server.settings(), ticker, new Random())) {
            var orders =
                    broker.subscribe(
                            "orders",
                            each -> got.add(each.message().text()),
                            SubscriptionOptions.defaults());
            ticker.advance(Duration.ofSeconds(1));
            var closing = Thread.ofVirtual().start(orders::close);
            assertThat(closing.join(SHORT)).isFalse();
            // As after a pause of the process.
            ticker.advance(Duration.ofSeconds(1));
            broker.publish("orders", Message.of("last"));
            assertThat(got.poll(30, TimeUnit.SECONDS)).isEqualTo("last");
            eventually(() -> {
                ticker.advance(Duration.ofSeconds(1));
                return !closing.isAlive();
            });
        }
    }

    @Tag("system")
    @Test
    void nothingThatWasAcceptedIsLostWhenConnectionsAreCut() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings().with(PubsubOptions.LEASE, LEASE))) {
            var left = ConcurrentHashMap.<String>newKeySet();
            broker.subscribe(
                    "orders",
                    each -> left.remove(each.message().text()),
                    SubscriptionOptions.queue("a"));
            var accepted = new AtomicInteger();
            var publishing = Thread.ofVirtual().start(() -> publish(broker, left, accepted));
            for (int i = 1; i <= 2; i++) {
                eventually(() -> left.size() < accepted.get());
                server.toggleOutage();
                // The length of the outage; no result depends on it.
                Ticker.system().sleep(SHORT);
                server.toggleOutage();
            }
            publishing.join();
            assertThat(accepted).hasValue(MESSAGES);
            eventually(left::isEmpty);
        }
    }

    private static void publish(Broker broker, Set<String> left, AtomicInteger accepted) {
        for (int i = 0; i < MESSAGES; i++) {
            left.add("" + i);
            broker.publish("orders", Message.of("" + i));
            accepted.incrementAndGet();
        }
    }

    /** More messages than fit into one request; Pub/Sub refuses three of them. */
    @Tag("system")
    @Test
    void eachOfManyPublishersGetsTheResultOfItsOwnMessage() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings())) {
            var got = receivedSet(broker, "orders", SubscriptionOptions.queue("a"));
            var accepted = ConcurrentHashMap.<String>newKeySet();
            var refused = ConcurrentHashMap.<String>newKeySet();
            try (var publishers = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < 2500; i++) {
                    var message = Message.of("" + i);
                    var sent = i % 1000 == 0 ? message.with("goog-name", "reserved") : message;
                    publishers.execute(() -> publish(broker, sent, accepted, refused));
                }
            }
            assertThat(refused).containsExactlyInAnyOrder("0", "1000", "2000");
            assertThat(accepted).hasSize(2497);
            eventually(() -> got.equals(accepted));
        }
    }

    private static void publish(
            Broker broker, Message message, Set<String> accepted, Set<String> refused) {
        try {
            broker.publish("orders", message);
            accepted.add(message.text());
        } catch (IllegalArgumentException wrong) {
            refused.add(message.text());
        }
    }

    @Tag("system")
    @Test
    void largeMessagesDoNotExceedTheSizeOfARequest() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings());
                var publishers = Executors.newVirtualThreadPerTaskExecutor()) {
            var published = new ArrayList<Future<?>>();
            for (int i = 0; i < 30; i++) {
                var large = Message.of(new byte[1 << 20]);
                published.add(publishers.submit(() -> broker.publish("orders", large)));
            }
            for (var each : published) {
                each.get();
            }
        }
    }

    @Tag("system")
    @Test
    void aForeignMessageThatIsTooLargeIsKeptAndADeadLetterSaysWhere() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings());
                var other = requests(server)) {
            var got = new LinkedBlockingQueue<String>();
            var scans =
                    broker.subscribe(
                            "scans",
                            each -> got.add(each.message().text()),
                            SubscriptionOptions.queue("a"));
            var body = ByteString.copyFrom(new byte[Message.BODY_BYTES_MAX + 1]);
            var large = PubsubMessage.newBuilder().setData(body).build();
            other.publish("projects/doudou/topics/scans", List.of(large), AMPLE);
            broker.publish("scans", Message.of("next"));
            assertThat(got.take()).isEqualTo("next");
            var kept = "projects/doudou/subscriptions/scans++oversized+a";
            var replay = scans.deadLetters().orElseThrow().replay(_ -> true);
            assertThat(replay.firstFailure().orElseThrow()).contains(kept);
            assertThat(got).isEmpty();
            assertThat(other.pull(kept, 2, AMPLE))
                    .map(each -> each.getMessage().getData())
                    .containsExactly(body);
        }
    }

    @Tag("system")
    @Test
    void anExistingSubscriptionIsContinuedWithTheKeysIdsAndTimesOfItsMessages() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings());
                var other = requests(server)) {
            var topic = "projects/doudou/topics/orders";
            var theirs = Subscription.newBuilder().setName("projects/doudou/subscriptions/billing");
            other.subscribe(theirs.setTopic(topic).setAckDeadlineSeconds(10).build());
            var waiting =
                    PubsubMessage.newBuilder()
                            .setData(ByteString.copyFromUtf8("1"))
                            .setOrderingKey("7");
            other.publish(topic, List.of(waiting.build()), AMPLE);
            var got = new LinkedBlockingQueue<Message>();
            broker.subscribe(
                    "orders",
                    each -> got.add(each.message()),
                    SubscriptionOptions.exactQueue("billing"));
            var message = got.take();
            assertThat(message.key()).contains("7");
            assertThat(message.offset()).contains("m0");
            assertThat(message.time().orElseThrow()).isAfter(Instant.EPOCH);
        }
    }

    @Tag("system")
    @Test
    void anExactSubscriptionIsRefusedForAnotherTopicThanItsOwn() throws Exception {
        try (var server = PubsubServer.start();
                var first = open(server.settings());
                var second = open(server.settings())) {
            var options = SubscriptionOptions.exactQueue("billing");
            received(first, "orders", options);
            for (var broker : List.of(second, first)) {
                assertThatThrownBy(() -> received(broker, "bills", options))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContainingAll("billing", "orders", "for each topic");
            }
            received(second, "orders", options);
        }
    }

    @Tag("system")
    @Test
    void theMessagesBehindOneThatCrashedAMemberAreHandled() throws Exception {
        try (var server = PubsubServer.start();
                var next = open(server.settings())) {
            var relay = new SilentRelay(server.port());
            var settings =
                    server.settings()
                            .with(PubsubOptions.EMULATOR, relay.address())
                            .with(PubsubOptions.LEASE, LEASE);
            var options = SubscriptionOptions.queue("a").drain(Duration.ZERO);
            next.subscribe("orders", _ -> {}, options).close();
            List.of("crash", "1", "2").forEach(text -> next.publish("orders", Message.of(text)));
            try (var crashing = open(settings)) {
                var hasCrashed = new CountDownLatch(1);
                crashing.subscribe(
                        "orders",
                        _ -> {
                            relay.close();
                            hasCrashed.countDown();
                            new CountDownLatch(1).await();
                        },
                        options);
                hasCrashed.await();
                var got = receivedSet(next, "orders", options);
                eventually(() -> got.containsAll(List.of("crash", "1", "2")));
            }
        }
    }

    @Tag("system")
    @Test
    void aDeadLetterIsKeptAfterItsSubscriptionWasDeleted() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings());
                var log = new LogLines(DeadLetterTopic.class);
                var operator = requests(server)) {
            Receiver failing =
                    _ -> {
                        throw new Malformed("on purpose");
                    };
            var orders =
                    broker.subscribe(
                            "orders",
                            failing,
                            SubscriptionOptions.queue("a").deadLetters("failed"));
            operator.unsubscribe("projects/doudou/subscriptions/failed");
            broker.publish("orders", Message.of("1"));
            eventually(() -> orders.status().deadLetters() == 1);
            assertThat(orders.deadLetters().orElseThrow().count()).isOne();
            assertThat(log.with("subscriptions/failed"))
                    .singleElement()
                    .asString()
                    .contains("31 days");
        }
    }

    /** The server's own seeking loses the content of messages, so its refusal shows the request. */
    @Tag("system")
    @Test
    void onlyANewQueueSeeksToItsStart() throws Exception {
        try (var server = PubsubServer.start("Seek=7");
                var broker = open(server.settings())) {
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("old"));
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("old").fromBeginning());
            assertThatThrownBy(() ->
                            broker.subscribe(
                                    "orders",
                                    _ -> {},
                                    SubscriptionOptions.queue("new").fromBeginning()))
                    .hasMessageContainingAll("orders+new", "denies permission");
        }
    }

    @Tag("system")
    @Test
    void aMessageThatTakesLongIsNotRedelivered() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings().with(PubsubOptions.LEASE, LEASE))) {
            var got = new LinkedBlockingQueue<String>();
            var mayEnd = new CountDownLatch(1);
            Receiver slow =
                    each -> {
                        got.add(each.message().text());
                        mayEnd.await();
                    };
            var options = SubscriptionOptions.queue("a").drain(Duration.ZERO);
            broker.subscribe("orders", slow, options);
            broker.subscribe("orders", slow, options);
            broker.publish("orders", Message.of("1"));
            assertThat(got.take()).isEqualTo("1");
            assertThat(got.poll(LEASE.toSeconds() + 1, TimeUnit.SECONDS)).isNull();
            mayEnd.countDown();
        }
    }

    @Tag("system")
    @Test
    void aDeletedSubscriptionIsMadeAgain() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings());
                var operator = requests(server)) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            publishUntilReceived(broker, "before", got);
            operator.unsubscribe("projects/doudou/subscriptions/orders+a");
            publishUntilReceived(broker, "after", got);
            assertThat(broker.incidents().orElseThrow().gaps())
                    .containsExactly(new Incidents.Gaps("orders", "a", 1, 0));
        }
    }

    @Tag("system")
    @Test
    void aSubscriptionWhoseTopicWasDeletedIsMadeAgain() throws Exception {
        try (var server = PubsubServer.start();
                var broker = open(server.settings().with(PubsubOptions.LEASE, LEASE));
                var operator = new PlainClient(server)) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            publishUntilReceived(broker, "before", got);
            operator.topics.deleteTopic("projects/doudou/topics/orders");
            publishUntilReceived(broker, "after", got);
        }
    }

    private static Requests requests(PubsubServer server) {
        var login = Login.of(server.settings());
        var connections = Connections.of(server.settings(), login.credentials());
        return new Requests(
                connections,
                AMPLE,
                true,
                new Incidents("operator", Ticker.system()),
                Ticker.system());
    }

    private static void publishUntilReceived(Broker broker, String text, BlockingQueue<String> got)
            throws Exception {
        while (!text.equals(got.poll(50, TimeUnit.MILLISECONDS))) {
            try {
                broker.publish("orders", Message.of(text));
            } catch (ServiceException notYet) {
                assertThat(notYet).hasMessageContaining("127.0.0.1");
            }
        }
    }

    @Tag("system")
    @Test
    void messagesWaitForDisconnectedMembers() throws Exception {
        try (var server = PubsubServer.start();
                var publisher = open(server.settings())) {
            try (var first = open(server.settings())) {
                first.subscribe("orders", _ -> {}, SubscriptionOptions.queue("a"));
            }
            publisher.publish("orders", Message.of("1"));
            var got = new LinkedBlockingQueue<String>();
            try (var second = open(server.settings())) {
                second.subscribe(
                        "orders",
                        each -> got.add(each.message().text()),
                        SubscriptionOptions.queue("a"));
                assertThat(got.take()).isEqualTo("1");
            }
            assertThat(got).isEmpty();
        }
    }

    @Tag("system")
    @Test
    void aRefusedLoginIsNamed() throws Exception {
        try (var server = PubsubServer.start("CreateSubscription=16", "Publish=16");
                var broker = open(server.settings())) {
            assertThatThrownBy(() ->
                            broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_PUBSUB_CREDENTIALS");
            assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_PUBSUB_CREDENTIALS");
        }
    }

    @Tag("system")
    @Test
    void aPermissionErrorNamesTheResource() throws Exception {
        try (var server = PubsubServer.start("CreateTopic=7");
                var broker = open(server.settings())) {
            assertThatThrownBy(() ->
                            broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("projects/doudou/topics/orders", "denies permission");
        }
    }

    /** None of these opens a connection. */
    @Test
    void aProjectAndALoginMustBeChosen() throws Exception {
        var project = Settings.none().with(PubsubOptions.PROJECT, "doudou");
        var missing = folder.resolve("missing.json").toString();
        var broken = Files.writeString(folder.resolve("broken.json"), "{}").toString();
        assertRefused(project, "GDD_PUBSUB_CREDENTIALS is empty");
        assertRefused(project.with(PubsubOptions.CREDENTIALS, missing), missing);
        assertRefused(project.with(PubsubOptions.CREDENTIALS, broken), broken);
        assertRefused(
                Settings.none().with(PubsubOptions.EMULATOR, "127.0.0.1:1"),
                "GDD_PUBSUB_PROJECT is empty");
    }

    private static void assertRefused(Settings settings, String reason) {
        assertThatThrownBy(() -> Login.of(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    private static Broker open(Settings settings) {
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }
}
