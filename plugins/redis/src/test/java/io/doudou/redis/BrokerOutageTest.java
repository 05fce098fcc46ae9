package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.received;
import static io.doudou.testkit.Messaging.receivedSet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.stream.Member;
import io.doudou.redis.stream.NewMessage;
import io.doudou.redis.stream.Stored;
import io.doudou.redis.stream.TopicStream;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The server is killed and comes back while messages are on their way; members die. */
@Tag("system")
@Timeout(60)
class BrokerOutageTest {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    @AutoClose private final RedisServer server = RedisServer.start();

    @Test
    void noAcknowledgedMessageIsLostWhenTheServerIsKilledUnderLoad() throws Exception {
        try (var durable = RedisServer.startDurable();
                var here = broker(durable.settings(), 1);
                var there = broker(durable.settings(), 2)) {
            var alone = receivedSet(here, "orders", SubscriptionOptions.defaults());
            var shared = ConcurrentHashMap.<String>newKeySet();
            for (int i = 0; i < 2; i++) {
                here.subscribe(
                        "orders",
                        each -> shared.add(each.message().text()),
                        SubscriptionOptions.queue("billing"));
            }
            var half = new CountDownLatch(1);
            var publishing = Thread.ofVirtual().start(() -> publishAll(there, 600, half));
            half.await();
            durable.kill();
            durable.restart();
            publishing.join();
            eventually(SOON, () -> alone.size() == 600 && shared.size() == 600);
        }
    }

    @Test
    void subscriptionsGoOnWhenTheServerHasForgottenThem() throws Exception {
        try (var here = broker(server.settings(), 1);
                var there = broker(server.settings(), 2)) {
            var got = receivedSet(here, "orders", SubscriptionOptions.queue("billing"));
            there.publish("orders", Message.of("before"));
            eventually(SOON, () -> got.contains("before"));
            server.kill();
            assertThatThrownBy(() -> there.publish("orders", Message.of("never")))
                    .isInstanceOf(ServiceException.class)
                    .hasMessageContaining("127.0.0.1:" + server.port());
            server.restart();
            there.publish("orders", Message.of("after"));
            eventually(SOON, () -> got.contains("after"));
        }
    }

    @Test
    void aSubscriptionMayBeginWhileTheServerIsDown() throws Exception {
        server.kill();
        var required = server.settings().with(RedisOptions.REQUIRED, true);
        try (var strict = broker(required, 1);
                var here = broker(server.settings(), 2)) {
            assertThatThrownBy(() -> subscribed(strict)).isInstanceOf(Unreachable.class);
            var got = subscribed(here);
            server.restart();
            eventually(SOON, () -> isReceived(here, got));
        }
    }

    @Test
    void pendingMessagesOfADeadMemberAreTakenOver() throws Exception {
        var quick = server.settings().with(RedisOptions.TAKEOVER, Duration.ofMillis(500));
        var dead = new DeadMember();
        try (var here = broker(quick, 1)) {
            IntStream.range(0, 5).forEach(i -> here.publish("orders", Message.of("" + i)));
            dead.take();
            var got = subscribed(here);
            for (int i = 0; i < 5; i++) {
                assertThat(got.take()).isEqualTo("" + i);
            }
        }
    }

    /** As text, the id {@code 1-10} would come before {@code 1-2}. */
    @Test
    void messagesOfOneMillisecondAreTakenOverInTheirOrder() throws Exception {
        var dead = new DeadMember();
        var ids = IntStream.range(0, 12).mapToObj(i -> "1-" + i).toList();
        ids.forEach(id -> server.execute("XADD", "doudou:topic:orders", id, "header", "{}"));
        dead.take();
        var stream = new TopicStream(server.client(), "orders", Optional.empty(), 1000, SOON);
        assertThat(
                        stream.pending(TopicStream.member(BILLING, "next"))
                                .takeOver(Duration.ZERO, 100, _ -> false))
                .map(each -> each.id().toString())
                .isEqualTo(ids);
    }

    /** Also before Redis 7.2, where the idle time counts from the last message. */
    @Test
    void heartbeatsKeepAMemberWithoutMessagesFromBeingIdle() throws Exception {
        var stream = new TopicStream(server.client(), "orders", Optional.empty(), 1000, SOON);
        var quiet = TopicStream.member(BILLING, "quiet");
        stream.join(quiet, "$", 1000);
        var limit = Duration.ofMillis(300);
        eventually(SOON, () -> idle().compareTo(limit) >= 0);
        eventually(
                SOON,
                () -> {
                    stream.heartbeat(quiet, 1000, List.of());
                    return idle().compareTo(limit) < 0;
                });
    }

    private Duration idle() {
        var consumers =
                server.execute("XINFO", "CONSUMERS", "doudou:topic:orders", "queue:billing");
        var facts = consumers.list().getFirst().list();
        for (int i = 0; i < facts.size(); i += 2) {
            if (facts.get(i).text().equals("idle")) {
                return Duration.ofMillis(facts.get(i + 1).number());
            }
        }
        throw new AssertionError("no idle time in " + facts);
    }

    @Test
    void aMessageThatWasTakenOverAgainAndAgainBecomesADeadLetter() throws Exception {
        var quick = server.settings().with(RedisOptions.TAKEOVER, Duration.ofMillis(300));
        var dead = new DeadMember();
        try (var here = broker(quick, 1)) {
            var deadLetters = new LinkedBlockingQueue<Message>();
            here.subscribe(
                    "orders.dead",
                    got -> deadLetters.add(got.message()),
                    SubscriptionOptions.defaults());
            here.publish("orders", Message.of("poison"));
            dead.take();
            dead.takeAgain();
            var once = SubscriptionOptions.queue("billing").attempts(1);
            here.subscribe("orders", delivery -> deadLetters.add(delivery.message()), once);
            var deadLetter = deadLetters.take();
            assertThat(deadLetter.text()).isEqualTo("poison");
            assertThat(deadLetter.header(DeadLetter.QUEUE)).contains("billing");
            assertThat(deadLetter.header(DeadLetter.TOPIC)).contains("orders");
        }
    }

    @Test
    void acknowledgedMessagesAreTrimmedAndUnsubscribedTopicsExpire() throws Exception {
        try (var here = broker(server.settings(), 1)) {
            var got = subscribed(here);
            for (int i = 0; i < 1000; i++) {
                here.publish("orders", Message.of("" + i));
            }
            for (int i = 0; i < 1000; i++) {
                got.take();
            }
            eventually(SOON, () -> length() <= 200);
            here.publish("heard by nobody", Message.of("1"));
            var ttl = server.execute("PTTL", "doudou:topic:heard by nobody").number();
            assertThat(ttl).isBetween(1L, 60_000L);
        }
    }

    @Test
    void aKeyThatMayBeMeantToSeparateTopicsIsNamed() {
        var staging = server.settings().with(RedisOptions.KEY, "staging");
        try (var log = new LogLines(RedisBroker.class)) {
            broker(staging.with(RedisOptions.DATABASE, 0), 1).close();
            assertThat(log.with("does not separate topics")).isEmpty();

            broker(staging, 2).close();
            assertThat(log.with("does not separate topics")).hasSize(1);
        }
    }

    @Test
    void anAbandonedQueueKeepsItsLimit() throws Exception {
        try (var here = broker(server.settings().with(RedisOptions.KEPT, 100), 1);
                var log = new LogLines(RedisBroker.class)) {
            here.subscribe("orders", delivery -> {}, SubscriptionOptions.queue("billing")).close();
            for (int i = 0; i < 1000; i++) {
                here.publish("orders", Message.of("" + i));
            }
            assertThat(length()).isBetween(100L, 300L);
            assertThat(log.with("GDD_REDIS_KEPT")).hasSize(1);
        }
    }

    @Test
    void aQueueWhoseOnlyMemberWasKilledDoesNotStopPublishers() throws Exception {
        var quick = server.settings().with(RedisOptions.TAKEOVER, Duration.ofMillis(300));
        new TopicStream(server.client(), "orders", Optional.empty(), 1000, SOON)
                .join(TopicStream.member(BILLING, "killed"), "$", 3);
        try (var here = broker(quick, 1)) {
            IntStream.range(0, 10).forEach(i -> here.publish("orders", Message.of("" + i)));
            var got = subscribed(here);
            eventually(SOON, () -> got.size() == 10);
        }
    }

    @Test
    void messagesArriveWhereTheCommandClientIsBlocked() throws Exception {
        try (var managed = RedisServer.start("--rename-command", "CLIENT", "");
                var here = broker(managed.settings(), 1)) {
            var shared = subscribed(here);
            var alone = received(here, "orders", SubscriptionOptions.defaults());
            here.publish("orders", Message.of("1"));
            eventually(SOON, () -> shared.contains("1") && alone.contains("1"));
        }
    }

    @Test
    void aBatchIsStoredUntilAQueueIsFull() throws Exception {
        var stream = new TopicStream(server.client(), "orders", Optional.empty(), 100, SOON);
        stream.join(TopicStream.member(SubscriptionOptions.queue("mails"), "a"), "$", 5);
        stream.join(TopicStream.member(BILLING, "b"), "$", 3);
        var three = Collections.nCopies(3, new NewMessage(new byte[] {'{', '}'}, new byte[1]));
        assertThat(stream.publish(three.subList(0, 2))).isEqualTo(new Stored(2, "", ""));
        assertThat(stream.publish(three)).isEqualTo(new Stored(1, "queue:billing", ""));
        assertThat(stream.publish(three)).isEqualTo(new Stored(0, "queue:billing", ""));
        assertThat(length()).isEqualTo(3);
    }

    @Test
    void manyPublishersAtATimeStoreEachMessageOnce() throws Exception {
        try (var here = broker(server.settings(), 1)) {
            var got = subscribed(here);
            try (var publishers = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < 1000; i++) {
                    var message = Message.of("" + i);
                    publishers.execute(() -> here.publish("orders", message));
                }
            }
            var all = new HashSet<String>();
            for (int i = 0; i < 1000; i++) {
                all.add(got.take());
            }
            assertThat(all).hasSize(1000);
            assertThat(got).isEmpty();
        }
    }

    @Test
    void publishersWhoseTimeIsOverLeaveTheQueueAndTheirMessagesAreNotStored() throws Exception {
        var settings = server.settings().with(RedisOptions.TIMEOUT, Duration.ofSeconds(6));
        try (var here = broker(settings, 1)) {
            here.publish("orders", Message.of("first"));
            server.execute("CLIENT", "PAUSE", "20000", "WRITE");
            var refused = new AtomicInteger();
            var scope = CallScope.NONE.within(Duration.ofMillis(300), Ticker.system());
            try (var publishers = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < 300; i++) {
                    publishers.execute(() -> {
                        try {
                            scope.call(() -> publish(here));
                        } catch (Unreachable notStored) {
                            refused.incrementAndGet();
                        } catch (ServiceException unknown) {
                            // Redis has the request.
                        }
                    });
                }
            }
            server.execute("CLIENT", "UNPAUSE");
            here.publish("orders", Message.of("last"));
            assertThat(refused.get()).isGreaterThan(150);
            assertThat(length()).isLessThanOrEqualTo(302 - refused.get());
        }
    }

    private static boolean publish(Broker here) {
        here.publish("orders", Message.of("late"));
        return true;
    }

    @Test
    void anInvalidEntryIsKeptAmongTheDeadLetters() throws Exception {
        try (var here = broker(server.settings(), 1)) {
            var got = subscribed(here);
            server.execute("XADD", "doudou:topic:orders", "*", "odd", "1");
            server.execute("XADD", "doudou:topic:orders", "*", "header", "[7", "body", "1");
            here.publish("orders", Message.of("good"));
            assertThat(got.take()).isEqualTo("good");
            var kept = server.execute("XLEN", "doudou:dead:orders:queue:billing");
            assertThat(kept.number()).isEqualTo(2);
        }
    }

    static Broker broker(Settings settings, int seed) {
        return new RedisBroker(settings, Ticker.system(), new Random(seed));
    }

    private static BlockingQueue<String> subscribed(Broker broker) {
        return received(broker, "orders", SubscriptionOptions.queue("billing"));
    }

    private static boolean isReceived(Broker broker, BlockingQueue<String> got) {
        broker.publish("orders", Message.of("anybody"));
        return !got.isEmpty();
    }

    /** Publishes each message until the broker has stored it. */
    private static void publishAll(Broker broker, int count, CountDownLatch half) {
        for (int i = 0; i < count; i++) {
            var text = "" + i;
            eventually(() -> isPublished(broker, "orders", text));
            if (i == count / 3) {
                half.countDown();
            }
        }
    }

    private long length() {
        return server.execute("XLEN", "doudou:topic:orders").number();
    }

    /** Joins a queue, takes its messages, and is never heard of again. */
    private final class DeadMember {
        private final TopicStream stream =
                new TopicStream(server.client(), "orders", Optional.empty(), 1000, SOON);
        private final Member member = TopicStream.member(BILLING, "dead");

        DeadMember() {
            stream.join(member, "$", 1000);
        }

        void take() throws Exception {
            try (var connection = server.client().open("gosd")) {
                stream.read(connection, member, 100, Duration.ZERO);
            }
        }

        void takeAgain() {
            var pending = stream.pending(member);
            pending.takeOver(Duration.ZERO, 100, _ -> false).forEach(pending::charge);
        }
    }
}
