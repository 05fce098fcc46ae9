package databench;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Measures how fast the outbox delivers a backlog with one key, to a broker that does nothing. */
final class OutboxDrain implements Broker {

    private static final int TIMEOUT_MINUTES = 5;

    private final int events;
    private final CountDownLatch pending;

    OutboxDrain(int events) {
        this.events = events;
        this.pending = new CountDownLatch(events);
    }

    /** The events per second, from the commit that stores all of them to the last delivery. */
    double rate(Database database) throws InterruptedException {
        try (var outbox = Outbox.of(database, this)) {
            database.transaction(() -> fill(outbox));
            long start = System.nanoTime();
            if (!pending.await(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(
                        pending.getCount() + " events did not arrive in order");
            }
            return events * 1e9 / (System.nanoTime() - start);
        }
    }

    private void fill(Outbox outbox) {
        for (int left = events; left > 0; left--) {
            outbox.publish("stock", Message.of(Integer.toString(left)).with(Message.KEY, "one"));
        }
    }

    @Override
    public void publish(String topic, Message message) {
        if (Long.parseLong(message.text()) == pending.getCount()) {
            pending.countDown();
        }
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        throw new UnsupportedOperationException("this broker only counts");
    }

    /** Prevents the outbox's warning. */
    @Override
    public boolean keepsMessages() {
        return true;
    }

    @Override
    public void close() {}
}
