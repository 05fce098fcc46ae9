package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Unreachable;
import io.doudou.health.Resource;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Nodes of an earlier release, new nodes and a program with another broker on one database. */
@Tag("system")
@ParameterizedClass
@ValueSource(strings = {"05b1fff7", "dd47eba76"})
class SharedOutboxTest {

    private static final long SEED = Long.getLong("doudou.fuzz.seed", new Random().nextLong());
    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final int KEYS = 3;

    @TempDir private static Path folder;
    private static EarlierOutbox release;

    @Parameter String commit;

    private final Random random = new Random(SEED);
    private final Map<String, List<String>> accepted = new HashMap<>();
    private final String url = asClerk(Databases.create(Dialect.POSTGRES));

    /** All nodes of the program reach the same subscribers, as with the broker http. */
    @AutoClose
    private final Broker cluster = new Posting(Broker.inMemory(Ticker.system(), new Random(SEED)));

    @AutoClose private final Database database = Database.at(url);

    @BeforeParameterizedClassInvocation
    @Timeout(240)
    static void compile(String commit) throws Exception {
        release = EarlierOutbox.compile(commit, folder.resolve(commit));
    }

    /** Makes the tables by the manual's migration, for a user who may not change them. */
    private static String asClerk(String url) {
        var user = "clerk_" + UUID.randomUUID().toString().replace('-', '_');
        try (var owner = Database.at(url)) {
            owner.jooq().execute(fromManual("reference/outbox.md", "create table doudou_outbox ("));
            owner.jooq().execute("create user " + user);
            owner.jooq()
                    .execute(
                            "grant select, insert, update, delete on all tables in schema public to"
                                    + " "
                                    + user);
        }
        return url.replace("user=postgres", "user=" + user);
    }

    private static String fromManual(String page, String beginning) {
        try {
            var manual = Files.readString(Path.of("../../docs", page));
            int start = manual.indexOf(beginning);
            return manual.substring(start, manual.indexOf("```", start));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void everyEventIsHandledOnceAndInOrderThroughAnUpgradeAndARollback() throws Exception {
        var orders = Messaging.received(cluster, "orders", BILLING);
        try (var second = new OutboxRig(url, ServerBroker::new);
                var log = new LogLines(Outbox.class.getPackageName())) {
            var stock = Messaging.received(second.broker, "stock", BILLING);
            var old = release.open(database, cluster);
            run(second, old);
            var upgraded = Outbox.of(database, cluster);
            run(second, old, upgraded);
            stop(old);
            run(second, upgraded);
            try (var rolledBack = release.open(database, cluster)) {
                run(second, rolledBack, upgraded);
                if (commit.equals("05b1fff7")) {
                    // As the manual asks, because that release knows no queues.
                    eventually(() -> isEmpty(second));
                }
                stop(upgraded);
                run(second, rolledBack);
                eventually(() -> isEmpty(second));
            }
            assertAccounted("stock", stock);
            assertAccounted("orders", orders);
            assertThat(log.with("a node of a release before 0.3.0 publishes orders")).isNotEmpty();
        }
    }

    private static boolean isEmpty(OutboxRig program) {
        return program.count("doudou_outbox") + program.count("doudou_outbox_delivery") == 0;
    }

    private void run(OutboxRig second, Broker... nodes) {
        for (int i = 0; i < 40; i++) {
            publish(nodes[random.nextInt(nodes.length)], "orders");
            publish(second.outbox, "stock");
        }
    }

    private void publish(Broker outbox, String topic) {
        var texts = accepted.computeIfAbsent(topic, _ -> new ArrayList<>());
        var text = random.nextInt(KEYS) + ":" + (1000 + texts.size());
        outbox.publish(topic, keyed(text));
        texts.add(text);
    }

    private static Message keyed(String text) {
        return Message.of(text).with(Message.KEY, text.substring(0, 1));
    }

    private static void stop(Broker outbox) {
        ((Resource) outbox).flush();
        outbox.close();
    }

    private void assertAccounted(String topic, Collection<String> handled) {
        var replay = topic + "; replay with -Ddoudou.fuzz.seed=" + SEED;
        var all = accepted.getOrDefault(topic, List.of());
        try {
            eventually(() -> handled.size() >= all.size());
        } finally {
            assertThat(handled).as(replay).containsExactlyInAnyOrderElementsOf(all);
        }
        for (int key = 0; key < KEYS; key++) {
            var prefix = key + ":";
            assertThat(handled.stream().filter(text -> text.startsWith(prefix)))
                    .as(replay)
                    .isSorted();
        }
    }

    @Test
    void anEarlierNodeLeavesNewRowsAloneAndSaysSoUntilTheyAreConverted() throws Exception {
        try (var upgraded = Outbox.of(database, cluster)) {
            upgraded.flush();
            upgraded.publish("tasks", keyed("a1"));
            upgraded.after(Duration.ZERO).publish("tasks", keyed("b1"));
        }
        var tasks = Messaging.received(cluster, "tasks", BILLING);
        try (var old = release.open(database, cluster)) {
            old.publish("tasks", keyed("c1"));
            eventually(() -> tasks.contains("c1"));
            assertThat(tasks).containsExactly("c1");
            eventually(() -> OutboxRig.health((Resource) old).contains("needs Doudou 0.3.0"));
        }
        database.jooq()
                .execute(fromManual("upgrade/0.3.0.md", Owner.toFirstFormat(OutboxTable.NAME)));
        // The first release has no events for a later time.
        var known = commit.equals("05b1fff7") ? List.of("a1") : List.of("a1", "b1");
        try (var _ = release.open(database, cluster)) {
            eventually(() -> tasks.containsAll(known));
        }
    }

    @Test
    void anEarlierNodeDoesNotOvertakeAnEventThatWaitsInAQueue() throws Exception {
        var handled = new CopyOnWriteArrayList<String>();
        var isMended = new AtomicBoolean();
        cluster.subscribe(
                "orders",
                delivery -> {
                    if (delivery.message().text().equals("a1") && !isMended.get()) {
                        throw new Unreachable("the bank is down");
                    }
                    handled.add(delivery.message().text());
                },
                BILLING);
        try (var upgraded = Outbox.of(database, cluster)) {
            upgraded.publish("orders", keyed("a1"));
            eventually(() ->
                    upgraded.queues().stream()
                            .anyMatch(each -> each.status().failedAttempts() > 0));
            try (var old = release.open(database, cluster)) {
                old.publish("orders", keyed("a2"));
                old.publish("orders", keyed("b1"));
                eventually(() -> handled.contains("b1"));
                isMended.set(true);
                eventually(() -> handled.size() == 3);
            }
        }
        assertThat(handled).containsExactly("b1", "a1", "a2");
    }

    /** Returns from {@code publish} when the receivers are done, as the broker http does. */
    private record Posting(Broker memory) implements Broker {
        @Override
        public void publish(String topic, Message message) {
            var direct = memory.direct().orElseThrow();
            var first =
                    new DirectDelivery.Progress(
                            UUID.randomUUID().toString(), 0, Duration.ZERO, false, false);
            for (var member : direct.members(topic)) {
                if (!(direct.deliver(member, message, first) instanceof DirectDelivery.Handled)) {
                    throw new Unreachable("the receiver fails");
                }
            }
        }

        @Override
        public Optional<DirectDelivery> direct() {
            return memory.direct();
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return memory.subscribe(topic, receiver, options);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
