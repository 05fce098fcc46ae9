package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/**
 * Measures how fast a backlog of the outbox drains to receivers that wait, on one node and on two.
 * All are in this process.
 */
record WaitingReceivers(Report report, Duration delay) {

    private static final Duration WAIT = Duration.ofMillis(50);
    private static final Duration PERIOD = Duration.ofSeconds(8);
    private static final int CONCURRENCY = 32;
    private static final int EVENTS = 60_000;

    void measure() throws IOException {
        int seed = LowPorts.find();
        var handled = new LongAdder();
        try (var server = new ShopDatabase(delay);
                var publisher = node(seed, seed)) {
            var database = publisher.use(Database.at(server.url("orders")));
            var outbox = publisher.use(Outbox.of(database, publisher.broker()));
            publisher.start();
            outbox.publish("work", Message.of("a task"));
            try (var copies = server.session("orders")) {
                copies.run(
                        "insert into doudou_outbox (topic, event_key, message, published_at, due_at, attempts, failure) select topic, event_key, message, published_at, due_at, attempts, failure from doudou_outbox, generate_series(1, %s)"
                                .formatted(EVENTS));
            }
            try (var _ = receiver(seed, handled)) {
                double one = perSecond(handled);
                try (var _ = receiver(seed, handled)) {
                    report.result("shop.receivers.one", one);
                    report.result("shop.receivers.two.ratio", perSecond(handled) / one);
                }
            }
        }
    }

    private static Application receiver(int seed, LongAdder handled) {
        return node(0, seed)
                .subscribe(
                        "work",
                        _ -> {
                            Pause.of(WAIT);
                            handled.increment();
                        },
                        SubscriptionOptions.queue("workers").concurrency(CONCURRENCY))
                .start();
    }

    private static Application node(int port, int seed) {
        return Application.from(
                "--port=0",
                "--host=127.0.0.1",
                "--registry=gossip",
                "--broker=http",
                "--mem-name=" + UUID.randomUUID(),
                "--mem-bind=127.0.0.1",
                "--mem-host=127.0.0.1",
                "--mem-port=" + port,
                "--mem-seed=127.0.0.1:" + seed);
    }

    /** After a period in which the node is found and warmed. */
    private static double perSecond(LongAdder handled) {
        Pause.of(PERIOD.multipliedBy(2));
        handled.reset();
        Pause.of(PERIOD);
        return handled.doubleValue() / PERIOD.toSeconds();
    }
}
