package io.doudou.redis;

import static io.doudou.redis.BrokerOutageTest.broker;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Members crash or are slow: other messages are not charged, and keys keep their order. */
@Tag("system")
@Timeout(120)
class RedisCrashTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final SubscriptionOptions BILLING =
            SubscriptionOptions.queue("billing").attempts(2).drain(Duration.ZERO);

    @AutoClose private final RedisServer server = RedisServer.start();
    @AutoClose private final Broker publisher = broker(server.settings(), 0);

    @Test
    void aMessageThatCrashesItsMembersIsTheOnlyDeadLetter() {
        var dead = received(publisher, "orders.dead", SubscriptionOptions.defaults());
        publisher.subscribe("orders", _ -> {}, BILLING).close();
        IntStream.range(0, 40).forEach(i -> publisher.publish("orders", Message.of("" + i)));
        Set<String> handled = ConcurrentHashMap.newKeySet();
        var crashes = 0;
        while (crashes < 10 && crashes(crashes + 1, handled, dead)) {
            crashes++;
        }
        assertThat(dead).containsExactly("5");
        assertThat(handled).hasSize(39);
        assertThat(crashes).as("one with its neighbours, and two alone").isEqualTo(3);
    }

    /** Runs a member until it has crashed, or all messages are accounted for. */
    private boolean crashes(int number, Set<String> handled, Collection<String> dead) {
        var user = "member-" + number;
        var hasCrashed = new AtomicBoolean();
        try (var member = broker(quick(server.newUser(user)), number)) {
            member.subscribe(
                    "orders",
                    delivery -> {
                        if (delivery.message().text().equals("5")) {
                            server.cutOff(user);
                            hasCrashed.set(true);
                            new CountDownLatch(1).await();
                        }
                        handled.add(delivery.message().text());
                    },
                    BILLING);
            eventually(SOON, () -> hasCrashed.get() || handled.size() + dead.size() == 40);
        }
        return hasCrashed.get();
    }

    @Test
    void aJoiningMemberDoesNotOvertakeASlowOneWithinAKey() throws Exception {
        var handled = new CopyOnWriteArrayList<String>();
        var begun = new CountDownLatch(1);
        var mayEnd = new CountDownLatch(1);
        try (var slow = broker(server.settings(), 1);
                var joining = broker(server.settings(), 2)) {
            slow.subscribe(
                    "orders",
                    delivery -> {
                        begun.countDown();
                        mayEnd.await();
                        handled.add(delivery.message().text());
                    },
                    BILLING);
            publish("a1");
            begun.await();
            List.of("a2", "b1").forEach(this::publish);
            joining.subscribe("orders", each -> handled.add(each.message().text()), BILLING);
            eventually(SOON, () -> handled.contains("b1"));
            mayEnd.countDown();
            eventually(SOON, () -> handled.size() == 3);
            assertThat(handled).containsExactly("b1", "a1", "a2");
        }
    }

    @Test
    void theMessagesOfACrashedMemberComeBeforeLaterOnesOfTheirKey() throws Exception {
        var begun = new CountDownLatch(1);
        try (var crashing = broker(server.newUser("crashing"), 1)) {
            crashing.subscribe(
                    "orders",
                    _ -> {
                        begun.countDown();
                        new CountDownLatch(1).await();
                    },
                    BILLING);
            publish("a1");
            begun.await();
            server.cutOff("crashing");
        }
        publish("a2");
        try (var next = broker(quick(server.settings()), 2)) {
            var got = received(next, "orders", BILLING);
            assertThat(List.of(got.take(), got.take())).containsExactly("a1", "a2");
        }
    }

    private void publish(String text) {
        publisher.publish("orders", Message.of(text).with(Message.KEY, text.substring(0, 1)));
    }

    private static Settings quick(Settings settings) {
        return settings.with(RedisOptions.TAKEOVER, Duration.ofMillis(300));
    }
}
