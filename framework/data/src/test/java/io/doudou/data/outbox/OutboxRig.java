package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.StoredQueue;
import io.doudou.data.Database;
import io.doudou.figure.Metric;
import io.doudou.health.Resource;
import io.doudou.time.Ticker;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** One program with an outbox and the in-memory broker, on a clock that can skip. */
final class OutboxRig implements AutoCloseable {

    final SkippingClock clock = new SkippingClock();
    final Broker broker = Broker.inMemory(Ticker.system(), new Random(7));
    final Database database;
    final Outbox outbox;

    OutboxRig(String url) {
        this(url, UnaryOperator.identity());
    }

    OutboxRig(String url, UnaryOperator<Broker> decorator) {
        database = Database.at(url);
        // Loads the driver, because the outbox waits only a few seconds for its tables.
        database.jdbc(Connection::getAutoCommit);
        outbox = Outbox.of(database, decorator.apply(broker), clock);
        eventually(() -> new OutboxSchema(new OutboxSql(database)).exists(OutboxSchema.EVENTS));
    }

    /** Publishes texts whose first letter is their key. */
    void publish(String... texts) {
        for (var text : texts) {
            outbox.publish("orders", Message.of(text).with(Message.KEY, text.substring(0, 1)));
        }
    }

    StoredQueue queue(String name) {
        eventually(() -> !queues(name).isEmpty());
        return queues(name).getFirst();
    }

    List<StoredQueue> queues(String name) {
        return outbox.queues().stream()
                .filter(each -> each.queue().orElse("").equals(name))
                .toList();
    }

    /** Skips time in steps until the condition holds. */
    void skipUntil(Duration step, BooleanSupplier condition) {
        eventually(() -> {
            if (condition.getAsBoolean()) {
                return true;
            }
            clock.skip(step);
            outbox.queues().forEach(each -> ((OutboxQueue) each).worker().wake());
            return false;
        });
    }

    /** The events that no queue has, each group as its name, topic and number. */
    List<String> unqueued() {
        return outbox.unqueued().stream()
                .map(each -> each.queue().orElseThrow() + " " + each.topic() + " " + each.backlog())
                .toList();
    }

    /** Why the check fails; empty if it passes. */
    String health() {
        return health(outbox);
    }

    static String health(Resource outbox) {
        try {
            outbox.checks().getFirst().inspection().look(null);
            return "";
        } catch (Exception failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    long count(String rows) {
        return database.jooq().fetchSingle("select count(*) from " + rows).get(0, Long.class);
    }

    double metric(String name) {
        return outbox.metrics().stream()
                .filter(metric -> metric.name().equals("doudou_outbox_" + name))
                .mapToDouble(Metric::value)
                .sum();
    }

    @Override
    public void close() {
        outbox.close();
        broker.close();
        database.close();
    }
}
