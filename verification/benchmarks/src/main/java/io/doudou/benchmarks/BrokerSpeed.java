package io.doudou.benchmarks;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;

import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Measures throughput and latency from publishers to one subscriber, for a broker or a plain client
 * library. It has no warm-up of its own, but can be run repeatedly.
 */
final class BrokerSpeed implements Rounds {

    /** The topic of every message. */
    static final String TOPIC = "speed";

    private static final byte[] BODY = new byte[100];

    /** The limit of messages in flight: brokers without storage drop those not read in time. */
    private static final int IN_FLIGHT_MAX = 1_000;

    private final BlockingQueue<Long> arrived = new LinkedBlockingQueue<>();
    private final Client client;

    /** A client that publishes and receives messages. */
    interface Client {

        /** Publishes a message; returns when it is stored, if the system stores any. */
        void publish(byte[] body) throws Exception;

        void close() throws Exception;
    }

    /** Connects a client. */
    interface ClientOpener {

        /**
         * Returns when the subscription has begun, or soon will.
         *
         * @param arrived to be run for each message
         */
        Client open(Runnable arrived) throws Exception;
    }

    BrokerSpeed(ClientOpener opener) {
        try {
            client = opener.open(() -> arrived.add(System.nanoTime()));
            awaitFirst();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Measures two brokers on the same system, which may be one object; does not close them. */
    static BrokerSpeed of(Broker publisher, Broker subscriber) {
        return new BrokerSpeed(arrived -> {
            var subscription =
                    subscriber.subscribe(TOPIC, _ -> arrived.run(), SubscriptionOptions.defaults());
            return new Client() {
                @Override
                public void publish(byte[] body) {
                    publisher.publish(TOPIC, Message.of(body));
                }

                @Override
                public void close() {
                    subscription.close();
                }
            };
        });
    }

    /** Waits until the publisher has learned of the subscription. */
    private void awaitFirst() throws InterruptedException {
        long end = System.nanoTime() + SystemsPlan.TIMEOUT.toNanos();
        do {
            publish();
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("no message arrives");
            }
        } while (arrived.poll(50, TimeUnit.MILLISECONDS) == null);
        while (arrived.poll(200, TimeUnit.MILLISECONDS) != null) {
            // Discards the messages that were published meanwhile.
        }
    }

    private void publish() {
        try {
            client.publish(BODY);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public Speed measure(int messages, int singles, int publishers) throws InterruptedException {
        var perSecond = perSecond(messages / publishers, publishers);
        return Speed.of(perSecond, nanos(singles));
    }

    private double perSecond(int perPublisher, int publishers) throws InterruptedException {
        var permits = new Semaphore(IN_FLIGHT_MAX);
        long begin = System.nanoTime();
        for (int i = 0; i < publishers; i++) {
            Thread.ofVirtual().start(() -> publish(perPublisher, permits));
        }
        for (int i = 0; i < perPublisher * publishers; i++) {
            take();
            permits.release();
        }
        return perPublisher * publishers / ((System.nanoTime() - begin) / 1e9);
    }

    private void publish(int count, Semaphore permits) {
        for (int i = 0; i < count; i++) {
            permits.acquireUninterruptibly();
            publish();
        }
    }

    /** The sorted latencies of {@code count} messages. */
    private long[] nanos(int count) throws InterruptedException {
        var nanos = new long[count];
        for (int i = 0; i < count; i++) {
            long begin = System.nanoTime();
            publish();
            nanos[i] = take() - begin;
        }
        Arrays.sort(nanos);
        return nanos;
    }

    private long take() throws InterruptedException {
        var nanos = arrived.poll(SystemsPlan.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (nanos == null) {
            throw new IllegalStateException("a message is lost");
        }
        return nanos;
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
