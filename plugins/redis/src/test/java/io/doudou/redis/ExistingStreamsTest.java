package io.doudou.redis;

import static io.doudou.redis.BrokerOutageTest.broker;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.fault.Malformed;
import io.doudou.option.ListedNames;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Streams and groups that an earlier release or another program has made. */
@Tag("system")
@Timeout(60)
class ExistingStreamsTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    @AutoClose private final RedisServer server = RedisServer.start();

    /** The commands are those of release 05b1fff7, whose member stopped with one message read. */
    @Test
    void anUpgradeLosesNoWaitingMessage() throws Exception {
        var key = "doudou:topic:orders";
        server.execute("XGROUP", "CREATE", key, "queue:billing", "$", "MKSTREAM");
        server.execute("HSETNX", "doudou:room:orders", "queue:billing", "1000");
        server.execute("XADD", key, "5-0", "header", "{\"Message-Key\":\"a\"}", "body", "read");
        server.execute("XADD", key, "5-1", "header", "{\"Message-Key\":\"a\"}", "body", "unread");
        server.execute(
                "XREADGROUP", "GROUP", "queue:billing", "old", "COUNT", "1", "STREAMS", key, ">");
        server.execute(
                "XCLAIM",
                key,
                "queue:billing",
                "old",
                "0",
                "5-0",
                "IDLE",
                "86400000",
                "RETRYCOUNT",
                "0",
                "JUSTID");
        try (var broker = broker(server.settings(), 1)) {
            var got = received(broker, "orders", BILLING);
            assertThat(List.of(got.take(), got.take())).containsExactly("read", "unread");
        }
    }

    /** The header is that of release 05b1fff7, for an event published outside a request. */
    @Test
    void aWaitingMessageKeepsItsMetadataAndANewOneGainsNone() throws Exception {
        var key = "doudou:topic:orders";
        var header = "{\"ShopId\":\"7\",\"Tenant\":\"west\",\"Token\":\"s3\"}";
        server.execute("XGROUP", "CREATE", key, "queue:billing", "$", "MKSTREAM");
        server.execute("XADD", key, "5-0", "header", header, "body", "x");
        try (var broker = broker(server.settings(), 1)) {
            var got = new LinkedBlockingQueue<Map<String, String>>();
            broker.subscribe("orders", _ -> got.add(CallScope.current().metadata()), BILLING);
            broker.publish("orders", Message.of("y").with("Color", "red"));
            assertThat(got.poll(30, TimeUnit.SECONDS))
                    .isEqualTo(Map.of("tenant", "west", "shopid", "7"));
            assertThat(got.poll(30, TimeUnit.SECONDS)).isEqualTo(Map.of());
        }
    }

    @Test
    void theGroupOfAnotherProgramIsContinuedAndItsStreamIsNotTrimmed() throws Exception {
        IntStream.rangeClosed(1, 300)
                .forEach(i -> server.execute("XADD", "shop:orders", i + "-0", "n", "" + i));
        server.execute("XGROUP", "CREATE", "shop:orders", "billing", "299-0");
        try (var broker = broker(foreign().with(RedisOptions.KEPT, 1), 1)) {
            var got = new LinkedBlockingQueue<Message>();
            var options = SubscriptionOptions.exactQueue("billing").fromBeginning();
            var billing = broker.subscribe("orders", each -> got.add(each.message()), options);
            var first = got.take();
            assertThat(first.text()).isEqualTo("{\"n\":\"300\"}");
            assertThat(first.offset()).contains("300-0");
            assertThat(first.time()).contains(Instant.ofEpochMilli(300));
            broker.publish("orders", Message.of("ours"));
            assertThat(got.take().text()).isEqualTo("ours");
            billing.close();
        }
        assertThat(server.execute("XLEN", "shop:orders").number()).isEqualTo(301);
        assertThat(server.execute("KEYS", "*").list()).hasSize(1);
    }

    @Test
    void aNewQueueStartsAtItsTime() throws Exception {
        List.of("1-0", "2-0", "2-1")
                .forEach(id -> server.execute("XADD", "shop:orders", id, "id", id));
        try (var broker = broker(foreign(), 1)) {
            var later = received(broker, "orders", BILLING.from(Instant.ofEpochMilli(2)));
            var all = received(broker, "orders", SubscriptionOptions.defaults().fromBeginning());
            assertThat(later.take()).contains("2-0");
            assertThat(all.take()).contains("1-0");
        }
    }

    @Test
    void theBacklogCountsWhatIsNotAcknowledged() {
        var mayEnd = new CountDownLatch(1);
        try (var broker = broker(server.settings(), 1)) {
            var billing = broker.subscribe("orders", _ -> mayEnd.await(), BILLING);
            IntStream.range(0, 50).forEach(i -> broker.publish("orders", Message.of("" + i)));
            assertThat(billing.backlog()).hasValue(50);
            mayEnd.countDown();
            eventually(() -> billing.backlog().orElseThrow() == 0);
        }
    }

    @Test
    void aMessageWaitsWhileTheUserMayNotStoreItsDeadLetter() {
        try (var broker = broker(server.newUser("shop"), 1)) {
            var billing =
                    broker.subscribe(
                            "orders",
                            _ -> {
                                throw new Malformed("on purpose");
                            },
                            BILLING.deadLetters("shop:failed"));
            assertThat(billing.status().failure().orElseThrow()).contains("NOPERM");
            broker.publish("orders", Message.of("1"));
            eventually(() -> billing.status().failedAttempts() > 1);
            server.execute("ACL", "SETUSER", "shop", "~shop:*");
            eventually(() -> server.execute("XLEN", "shop:failed").number() == 1);
            eventually(() -> billing.backlog().orElseThrow() == 0);
        }
    }

    @Test
    void namesThatWouldLoseMessagesAreRefused() {
        try (var broker = broker(foreign(), 1)) {
            assertThatThrownBy(() ->
                            received(broker, "orders", SubscriptionOptions.exactQueue("alone:a")))
                    .hasMessageContaining("temporary");
            assertThatThrownBy(() -> received(broker, "orders", BILLING.deadLetters("shop:orders")))
                    .hasMessageContaining("is a topic");
        }
        assertThatThrownBy(() -> broker(server.settings().with(RedisOptions.STREAMS, "orders"), 1))
                .hasMessageContaining("topic=key");
    }

    @Test
    void aMisspeltTopicIsNamed() {
        try (var log = new LogLines(ListedNames.class);
                var broker = broker(foreign(), 1)) {
            received(broker, "order", BILLING);
            assertThat(log.with("GDD_REDIS_STREAMS lists \"orders\"")).hasSize(1);
        }
    }

    private Settings foreign() {
        return server.settings().with(RedisOptions.STREAMS, "mails=outgoing, orders=shop:orders");
    }
}
