package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.data.Bounded;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** Delegates to another broker, except for the messages that it is told to reject. */
final class RefusingBroker implements Broker {

    private final Broker broker;
    private final List<String> published = new CopyOnWriteArrayList<>();
    private final CountDownLatch blocked = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile String refused = "";
    private volatile String slow = "";

    RefusingBroker(Broker broker) {
        this.broker = broker;
    }

    /** Refuses messages with this text from now on, and no others. */
    void refuse(String text) {
        refused = text;
    }

    /** Blocks messages with this text until {@link #release} is called. */
    void block(String text) {
        slow = text;
    }

    void awaitBlocked() throws InterruptedException {
        Bounded.await(blocked);
    }

    void release() {
        released.countDown();
    }

    /** The texts of all published messages. */
    List<String> published() {
        return published;
    }

    @Override
    public void publish(String topic, Message message) {
        if (message.text().equals(refused)) {
            throw new Unreachable("this broker refuses " + refused);
        }
        if (message.text().equals(slow)) {
            awaitRelease();
        }
        broker.publish(topic, message);
        published.add(message.text());
    }

    private void awaitRelease() {
        blocked.countDown();
        try {
            Bounded.await(released);
        } catch (InterruptedException stopped) {
            throw new Cancelled("stopped", stopped);
        }
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        return broker.subscribe(topic, receiver, options);
    }

    @Override
    public void close() {
        broker.close();
    }
}
