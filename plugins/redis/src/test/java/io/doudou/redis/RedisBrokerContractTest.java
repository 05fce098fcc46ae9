package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.wire.Command;
import io.doudou.testkit.BrokerContract;
import io.doudou.testkit.BrokerOperator;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/** Every message goes through the server, from one broker to another. */
@Tag("system")
class RedisBrokerContractTest extends BrokerContract
        implements BrokerOperator.Gaps,
                BrokerOperator.Outages,
                BrokerOperator.Resources,
                BrokerOperator.Rights {

    /** As in the manual. */
    private static final String LEAST_RIGHTS =
            "~doudou:*:%1$s ~doudou:*:%1$s.dead ~doudou:dead:%1$s:* +ping +info +client|id"
                + " +client|unblock +eval +evalsha +scan +exists +persist +pexpire +hget +hsetnx"
                + " +hdel +xadd +xlen +xrange +xrevrange +xdel +xtrim +xinfo +xgroup +xreadgroup"
                + " +xack +xpending +xclaim";

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    @AutoClose private static RedisServer server;

    @BeforeAll
    static void startServer(TestInfo test) {
        server = RedisServer.startFor(test);
    }

    @Override
    protected Broker open() {
        return new RedisBroker(server.emptied().settings(), Ticker.system(), new Random(1));
    }

    @Override
    protected Broker publisher(Broker opened) {
        return open(server.settings());
    }

    private static Broker open(Settings settings) {
        return new RedisBroker(settings, Ticker.system(), new Random(2));
    }

    /** The headers of the contract need no escaping. */
    @Override
    protected void publishAsOtherProgram(String topic, Message message) {
        var header =
                message.header().entrySet().stream()
                        .map(each -> "\"%s\":\"%s\"".formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
        server.execute(
                "XADD",
                "doudou:topic:" + topic,
                "*",
                "header",
                header,
                "body",
                new String(message.body(), UTF_8));
    }

    @Override
    public OptionalLong dropUnread(String topic, String queue) {
        var key = "doudou:topic:" + topic;
        var group = server.execute("XINFO", "GROUPS", key).list().getFirst().map();
        var unread =
                server.execute("XRANGE", key, "(" + group.get("last-delivered-id").text(), "+");
        server.execute("XTRIM", key, "MAXLEN", "0");
        return OptionalLong.of(unread.list().size());
    }

    /** A server that lacks its replicas takes no writes, and so counts as down. */
    @Override
    public Broker openCutOff() {
        server.execute("CONFIG", "SET", "min-replicas-to-write", "1");
        return open(server.settings());
    }

    @Override
    public void reconnect() {
        server.execute("CONFIG", "SET", "min-replicas-to-write", "0");
    }

    @Test
    void aQueueThatIsCreatedAfterAnOutageBeginsWhenItWasSubscribed() throws Exception {
        try (var broker = openCutOff()) {
            var got = received(broker, "orders", BILLING);
            // One round trip, so that the subscription cannot come between the two.
            server.client()
                    .primaryOf("doudou:topic:orders")
                    .execute(
                            List.of(
                                    Command.of("CONFIG", "SET", "min-replicas-to-write", "0"),
                                    Command.of(
                                            "XADD",
                                            "doudou:topic:orders",
                                            "*",
                                            "header",
                                            "{}",
                                            "body",
                                            "1")));

            reconnect();
            assertThat(got.take()).isEqualTo("1");
            assertThat(broker.incidents().orElseThrow().gaps()).isEmpty();
        }
    }

    @Test
    void aQueueThatIsCreatedAfterAnOutageReportsWhatWasTrimmedMeanwhile() throws Exception {
        var key = "doudou:topic:orders";
        try (var broker = openCutOff()) {
            var got = received(broker, "orders", BILLING);
            server.client()
                    .primaryOf("doudou:topic:orders")
                    .execute(
                            List.of(
                                    Command.of("CONFIG", "SET", "min-replicas-to-write", "0"),
                                    Command.of("XADD", key, "*", "header", "{}", "body", "1"),
                                    Command.of("XADD", key, "*", "header", "{}", "body", "2"),
                                    Command.of("XTRIM", key, "MAXLEN", "1")));

            reconnect();
            assertThat(got.take()).isEqualTo("2");
            assertThat(broker.incidents().orElseThrow().gaps())
                    .containsExactly(new Incidents.Gaps("orders", "billing", 1, 0));
        }
    }

    @Override
    public Broker openWithoutCreating() {
        return open(server.settings().with(PluginOptions.BROKER_CREATE, false));
    }

    @Override
    public boolean hasResourcesOf(String topic) {
        return !server.execute("KEYS", "*" + topic + "*").list().isEmpty();
    }

    @Override
    public void createResources(String topic, String queue) {
        server.execute(
                "XGROUP", "CREATE", "doudou:topic:" + topic, "queue:" + queue, "$", "MKSTREAM");
        server.execute(
                "XADD",
                "doudou:dead:" + topic + ":queue:" + queue,
                "MAXLEN",
                "0",
                "*",
                "created",
                "true");
    }

    @Override
    public Broker openWithLeastRights(String topic, String queue) {
        var rights =
                this instanceof RedisServer.OnCluster
                        ? LEAST_RIGHTS
                                + " ~doudou:room:%1$s{* ~doudou:room:%1$s.dead{* +cluster|slots"
                                + " +asking"
                        : LEAST_RIGHTS;
        server.execute(("ACL SETUSER shop reset on >pw " + rights.formatted(topic)).split(" ", -1));
        return open(
                server.settings()
                        .with(RedisOptions.USER, "shop")
                        .with(RedisOptions.PASSWORD, "pw"));
    }

    @Override
    public void allowReceiving(boolean isAllowed) {
        server.execute("ACL", "SETUSER", "shop", isAllowed ? "+xreadgroup" : "-xreadgroup");
    }

    @Test
    void leastRightsAreEnoughForDeadLetters() {
        try (var shop = openWithLeastRights("orders", "billing")) {
            server.execute("ACL", "LOG", "RESET");
            var billing =
                    shop.subscribe(
                            "orders",
                            _ -> {
                                throw new Malformed("on purpose");
                            },
                            BILLING);
            shop.publish("orders", Message.of("1"));
            var letters = billing.deadLetters().orElseThrow();
            eventually(() -> billing.backlog().orElseThrow() == 0);

            assertThat(letters.delete(_ -> true)).isOne();
        }
        assertThat(server.execute("ACL", "LOG").list()).isEmpty();
    }

    @Test
    void aPublisherWhoMayNotSeeTheGroupsIsRefusedAndLetsNoStreamExpire() {
        createResources("orders", "billing");
        try (var shop = openWithLeastRights("orders", "billing")) {
            server.execute("ACL", "SETUSER", "shop", "-xinfo");

            assertThatThrownBy(() -> shop.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class);
            assertThat(shop.incidents().orElseThrow().statuses())
                    .singleElement()
                    .asString()
                    .contains("lacks the right");
            assertThat(server.execute("TTL", "doudou:topic:orders").number()).isEqualTo(-1);
        }
    }

    /** Redis 7.0 does not replicate how many entries a group has read. */
    @Test
    void aLagThatIsTooHighAfterAFailoverStopsNoPublisher() throws Exception {
        try (var broker = open(server.settings())) {
            var got = received(broker, "orders", BILLING.waiting(5));
            for (int number = 0; number < 40; number++) {
                if (number == 20) {
                    server.execute(
                            "XGROUP",
                            "SETID",
                            "doudou:topic:orders",
                            "queue:billing",
                            "$",
                            "ENTRIESREAD",
                            "1");
                }
                broker.publish("orders", Message.of("" + number));
                assertThat(got.take()).isEqualTo("" + number);
            }
        }
    }

    @Test
    void aGroupThatIsDeletedUnderItsMemberIsReported() throws Exception {
        try (var broker = open(server.settings())) {
            var got = received(broker, "orders", BILLING);
            server.execute("XGROUP", "DESTROY", "doudou:topic:orders", "queue:billing");
            broker.publish("orders", Message.of("1"));

            assertThat(got.take()).isEqualTo("1");
            assertThat(broker.incidents().orElseThrow().gaps())
                    .containsExactly(new Incidents.Gaps("orders", "billing", 1, 0));
        }
    }

    @Test
    void entriesThatTheirOwnerTrimsWhileAMemberIsBehindAreReported() throws Exception {
        var isBusy = new CountDownLatch(1);
        var isTrimmed = new CountDownLatch(1);
        server.execute("XGROUP", "CREATE", "shop", "queue:billing", "$", "MKSTREAM");
        for (int i = 0; i < 100; i++) {
            server.execute("XADD", "shop", "*", "n", "" + i);
        }
        try (var broker = open(server.settings().with(RedisOptions.STREAMS, "orders=shop"))) {
            broker.subscribe(
                    "orders",
                    _ -> {
                        isBusy.countDown();
                        isTrimmed.await();
                    },
                    BILLING);
            isBusy.await();
            var read =
                    server.execute("XPENDING", "shop", "queue:billing").list().getFirst().number();
            server.execute("XTRIM", "shop", "MAXLEN", "10");
            isTrimmed.countDown();

            var incidents = broker.incidents().orElseThrow();
            eventually(() -> !incidents.gaps().isEmpty());
            assertThat(incidents.gaps())
                    .containsExactly(new Incidents.Gaps("orders", "billing", 1, 90 - read));
        }
    }

    @Test
    void aNewConnectionReadsThePasswordFromItsFileAgain(@TempDir Path folder) throws Exception {
        var file = Files.writeString(folder.resolve("password"), "old");
        var variables =
                Map.of(
                        "GDD_REDIS_ADDRESS",
                        "127.0.0.1:" + server.port(),
                        "GDD_REDIS_CLUSTER",
                        "" + server.settings().get(RedisOptions.CLUSTER),
                        "GDD_REDIS_TIMEOUT",
                        "60s",
                        "GDD_REDIS_USER",
                        "rotated",
                        "GDD_REDIS_PASSWORD_FILE",
                        file.toString());
        try (var broker = open(Settings.load(new String[0], variables, folder))) {
            server.execute("ACL", "SETUSER", "rotated", "on", ">new", "~*", "+@all");
            Files.writeString(file, "new");
            broker.publish("orders", Message.of("1"));

            assertThat(hasResourcesOf("orders")).isTrue();
        }
    }
}
