package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * PostgreSQL's scripts and the careful statements get the same random events, failures and crashes,
 * and their receivers see the same.
 */
@Tag("system")
class SameHistoryTest {

    private static final List<String> QUEUES = List.of("billing", "stock");
    private static final int TRANSACTIONS = 120;
    private static final int CRASHES = 3;

    private enum Kind {
        PLAIN,
        LARGE,
        FAILS_ONCE,
        MALFORMED
    }

    /** An event without a key is a lane of its own. */
    private record Event(int number, String key, Kind kind) {

        String lane(String queue) {
            return queue + " " + (key.isEmpty() ? "#" + number : key);
        }

        Message message() {
            var text = number + (kind == Kind.LARGE ? " ".repeat(20_000) : "");
            return key.isEmpty() ? Message.of(text) : Message.of(text).with(Message.KEY, key);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void eachQueueGetsEachEventInTheOrderOfItsKey(long seed) {
        var history = history(new Random(seed));
        var expected = new TreeMap<String, List<Integer>>();
        for (var event : history.stream().flatMap(List::stream).toList()) {
            for (var queue : event.kind() == Kind.MALFORMED ? List.<String>of() : QUEUES) {
                expected.computeIfAbsent(event.lane(queue), _ -> new ArrayList<>())
                        .add(event.number());
            }
        }

        var quick = new Run(Databases.create(Dialect.POSTGRES), history).play();
        var careful =
                new Run(Databases.create(Dialect.POSTGRES) + "&prepareThreshold=-1", history)
                        .play();

        assertThat(quick).as("seed %s", seed).isEqualTo(careful).isEqualTo(expected);
    }

    private static List<List<Event>> history(Random random) {
        var history = new ArrayList<List<Event>>();
        for (int i = 0, number = 0; i < TRANSACTIONS; i++) {
            var events = new ArrayList<Event>();
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                int keys = List.of(0, 3, 1000, 1000).get(random.nextInt(4));
                int kind = random.nextInt(60);
                events.add(
                        new Event(
                                number++,
                                keys == 0 ? "" : "k" + random.nextInt(keys),
                                kind < Kind.values().length ? Kind.values()[kind] : Kind.PLAIN));
            }
            history.add(events);
        }
        return history;
    }

    /** Two nodes on one database, of which the first crashes from time to time. */
    private static final class Run {
        private final SkippingClock clock = new SkippingClock();
        private final String url;
        private final List<List<Event>> history;
        private final List<Event> events;

        // Guarded by this.
        private final Map<String, List<Integer>> seen = new TreeMap<>();
        private final Set<String> failed = new HashSet<>();

        Run(String url, List<List<Event>> history) {
            this.url = url;
            this.history = history;
            this.events = history.stream().flatMap(List::stream).toList();
        }

        /** What the receivers saw in each lane. An event may come again, but only at once. */
        Map<String, List<Integer>> play() {
            try (var steady = new Node()) {
                int part = TRANSACTIONS / CRASHES;
                for (int begin = 0; begin < TRANSACTIONS; begin += part) {
                    try (var doomed = new Node()) {
                        IntStream.range(begin, begin + part)
                                .forEach(i ->
                                        (i % 4 == 0 ? steady : doomed).publish(history.get(i)));
                    }
                }
                steady.deliverAll();
                assertThat(steady.count("doudou_outbox_delivery"))
                        .as("dead letters")
                        .isEqualTo(
                                QUEUES.size()
                                        * events.stream()
                                                .filter(it -> it.kind() == Kind.MALFORMED)
                                                .count());
            }
            synchronized (this) {
                return new TreeMap<>(seen);
            }
        }

        private synchronized void receive(Node node, String queue, Delivery delivery) {
            var event = events.get(Integer.parseInt(delivery.message().text().strip()));
            if (node.database.isClosed()
                    || (event.kind() == Kind.FAILS_ONCE && failed.add(queue + event.number()))) {
                throw new Unreachable("not now");
            }
            if (event.kind() == Kind.MALFORMED) {
                throw new Malformed("never");
            }
            var lane = seen.computeIfAbsent(event.lane(queue), _ -> new ArrayList<>());
            if (lane.isEmpty() || lane.getLast() != event.number()) {
                lane.add(event.number());
            }
        }

        private final class Node implements AutoCloseable {
            private final Broker broker = Broker.inMemory(Ticker.system(), new Random(7));
            private final Database database = Database.at(url);
            private final Outbox outbox;

            Node() {
                for (var queue : QUEUES) {
                    broker.subscribe(
                            "orders",
                            it -> receive(this, queue, it),
                            SubscriptionOptions.queue(queue).concurrency(3));
                }
                outbox = Outbox.of(database, broker, clock);
            }

            void publish(List<Event> all) {
                database.transaction(
                        () -> all.forEach(it -> outbox.publish("orders", it.message())));
            }

            /** Skips time only while this node is idle, because its own claims must not run out. */
            void deliverAll() {
                eventually(
                        Duration.ofMinutes(2),
                        () -> {
                            var workers =
                                    outbox.queues().stream()
                                            .map(it -> ((OutboxQueue) it).worker())
                                            .toList();
                            if (workers.stream().allMatch(QueueWorker::hasCaughtUp)) {
                                clock.skip(Duration.ofSeconds(1));
                            }
                            return count("doudou_outbox")
                                            + count("doudou_outbox_delivery where state < 2")
                                    == 0;
                        });
            }

            long count(String rows) {
                return new OutboxSql(database).number("select count(*) from " + rows).orElseThrow();
            }

            /** A crash: without its database, the outbox records nothing more. */
            @Override
            public void close() {
                database.close();
                outbox.close();
                broker.close();
            }
        }
    }
}
