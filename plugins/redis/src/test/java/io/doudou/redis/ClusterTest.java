package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;

/** A Redis Cluster that changes while it is used. */
@Tag("system")
@Timeout(300)
class ClusterTest {

    private static final String STREAM = "doudou:topic:orders";
    private static final int EVENTS = 10_000;

    @Test
    void allEventsOfAnOutboxAreHandledWhileTheirSlotMovesAndItsPrimaryHandsOver() {
        try (var cluster = RedisServer.startCluster();
                var broker = open(cluster.settings());
                var database = Database.at("jdbc:h2:mem:cluster");
                var outbox = Outbox.of(database, broker)) {
            var source = primaryOf(cluster, STREAM);
            var target =
                    cluster.nodes().stream()
                            .filter(node -> !node.equals(source))
                            .findFirst()
                            .orElseThrow();
            var replica = cluster.addNode();
            eventually(() -> replica.executeHere("CLUSTER", "SLOTS").list().size() == 3);
            replica.executeHere("CLUSTER", "REPLICATE", id(target));
            eventually(() ->
                    replica.executeHere("INFO", "replication")
                            .text()
                            .contains("master_link_status:up"));
            var got = Messaging.receivedSet(broker, "orders", SubscriptionOptions.queue("billing"));

            publish(database, outbox, 0);
            eventually(() -> !got.isEmpty());
            moveSlot(source, target);
            eventually(Duration.ofMinutes(2), () -> got.size() >= EVENTS / 2);
            publish(database, outbox, EVENTS / 2);
            eventually(() -> got.size() > EVENTS / 2);
            replica.executeHere("CLUSTER", "FAILOVER");

            eventually(() ->
                    replica.executeHere("INFO", "replication").text().contains("role:master"));
            eventually(Duration.ofMinutes(2), () -> got.size() == EVENTS);
            assertThat(replica.executeHere("EXISTS", STREAM).number()).isOne();
            assertThat(broker.incidents().orElseThrow().gaps()).isEmpty();
        }
    }

    private static void publish(Database database, Outbox outbox, int first) {
        database.transaction(() ->
                IntStream.range(first, first + EVENTS / 2)
                        .forEach(number -> outbox.publish("orders", Message.of("" + number))));
    }

    /**
     * As {@code redis-cli} does, but one key at a time, so that scripts find theirs on two nodes.
     */
    private static void moveSlot(RedisServer source, RedisServer target) {
        var slot = source.executeHere("CLUSTER", "KEYSLOT", STREAM).text();
        target.executeHere("CLUSTER", "SETSLOT", slot, "IMPORTING", id(source));
        source.executeHere("CLUSTER", "SETSLOT", slot, "MIGRATING", id(target));
        for (var key : source.executeHere("CLUSTER", "GETKEYSINSLOT", slot, "100").list()) {
            source.executeHere(
                    "MIGRATE", "127.0.0.1", "" + target.port(), key.text(), "0", "10000");
        }
        target.executeHere("CLUSTER", "SETSLOT", slot, "NODE", id(target));
        source.executeHere("CLUSTER", "SETSLOT", slot, "NODE", id(target));
    }

    private static String id(RedisServer node) {
        return node.executeHere("CLUSTER", "MYID").text();
    }

    private static RedisServer primaryOf(RedisServer cluster, String key) {
        var port = cluster.client().primaryOf(key).server().addresses().getFirst().port();
        return cluster.nodes().stream()
                .filter(node -> node.port() == port)
                .findFirst()
                .orElseThrow();
    }

    private static Broker open(Settings settings) {
        return new RedisBroker(settings, Ticker.system(), new Random(1));
    }

    @Test
    void aSettingThatDoesNotFitTheServerIsNamed() {
        try (var cluster = RedisServer.startCluster();
                var single = RedisServer.start();
                var unaware = open(cluster.settings().with(RedisOptions.CLUSTER, false));
                var mistaken = open(single.settings().with(RedisOptions.CLUSTER, true))) {
            assertThatThrownBy(() -> unaware.publish("orders", Message.of("1")))
                    .hasMessageContaining("doudou add redis-cluster");
            assertThatThrownBy(() -> mistaken.publish("orders", Message.of("1")))
                    .hasMessageContaining("check GDD_REDIS_CLUSTER");
            assertThatThrownBy(() -> open(cluster.settings().with(RedisOptions.DATABASE, 2)))
                    .hasMessageContaining("only the database 0");

            cluster.nodes()
                    .forEach(it ->
                            it.executeHere(
                                    "CONFIG",
                                    "SET",
                                    "cluster-preferred-endpoint-type",
                                    "unknown-endpoint"));
            try (var nameless = open(cluster.settings())) {
                assertThatThrownBy(() -> nameless.publish("orders", Message.of("1")))
                        .isInstanceOf(Unreachable.class)
                        .hasMessageContaining("cluster-preferred-endpoint-type");
            }
        }
    }
}
