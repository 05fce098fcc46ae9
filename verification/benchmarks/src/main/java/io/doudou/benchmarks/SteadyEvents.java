package io.doudou.benchmarks;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.fault.ServiceException;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Publishes numbered events at a steady rate, and tracks which have not arrived. An event that the
 * broker rejected is reported to its publisher and no longer expected.
 */
final class SteadyEvents implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** The number in the events that {@link #begin} publishes until each receiver has had one. */
    private static final long FIRST = 0;

    private static final Duration FIRST_EVENT_TIMEOUT = Duration.ofSeconds(20);

    private final Broker broker;
    private final String topic;
    private final Duration pause;

    /** The numbers of the expected events, by receiver. */
    private final Map<String, Set<Long>> awaited = new TreeMap<>();

    private final Map<String, AtomicLong> newest = new TreeMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final LongAdder refused = new LongAdder();
    private final Thread thread;
    private volatile boolean isPaused = true;
    private volatile boolean isStopped;

    /**
     * Publishes nothing before {@link #begin}.
     *
     * @param receivers the receivers, each of which must get every event
     */
    SteadyEvents(Broker broker, String topic, Set<String> receivers, int perSecond) {
        this.broker = broker;
        this.topic = topic;
        this.pause = Duration.ofSeconds(1).dividedBy(perSecond);
        receivers.forEach(each -> {
            awaited.put(each, new ConcurrentSkipListSet<>());
            newest.put(each, new AtomicLong(FIRST - 1));
        });
        this.thread = Thread.ofPlatform().name("events").start(this::run);
    }

    /**
     * Starts to publish, and returns when each receiver has had an event: a broker need not deliver
     * what was published before it knew the receiver.
     */
    void begin() {
        var end = System.nanoTime() + FIRST_EVENT_TIMEOUT.toNanos();
        do {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("no event arrives: " + newest);
            }
            publish(FIRST);
        } while (!awaitEventAfter(FIRST - 1, pause));
        awaitComplete(pause);
        awaited.values().forEach(Set::clear);
        resume();
    }

    private void run() {
        while (!isStopped) {
            Pause.of(pause);
            if (!isPaused) {
                publish(lastNumber.incrementAndGet());
            }
        }
    }

    private void publish(long number) {
        awaited.values().forEach(each -> each.add(number));
        try {
            broker.publish(topic, Message.of(Long.toString(number)));
        } catch (ServiceException reported) {
            refused.increment();
            awaited.values().forEach(each -> each.remove(number));
        }
    }

    /** To be called by each receiver with each event. */
    void received(String receiver, Message event) {
        var number = Long.parseLong(event.text());
        awaited.getOrDefault(receiver, Set.of()).remove(number);
        newest.getOrDefault(receiver, new AtomicLong()).accumulateAndGet(number, Math::max);
    }

    /** Stops publishing until {@link #resume}. */
    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
    }

    /** The number of the event that was published last, or is being published. */
    long last() {
        return lastNumber.get();
    }

    /**
     * Waits until each receiver has had an event that was published after this one.
     *
     * @return false on timeout
     */
    boolean awaitEventAfter(long number, Duration timeout) {
        return await(() -> newest.values().stream().allMatch(each -> each.get() > number), timeout);
    }

    /** Waits until no event is missing; returns false on timeout. */
    boolean awaitComplete(Duration timeout) {
        return await(() -> missing() == 0, timeout);
    }

    private static boolean await(BooleanSupplier condition, Duration timeout) {
        var end = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            Pause.of(POLL_INTERVAL);
        }
        return true;
    }

    /** The largest number of events that one receiver still lacks. */
    long missing() {
        return awaited.values().stream().mapToLong(Set::size).max().orElse(0);
    }

    /** A human-readable list of the missing numbers, by receiver. */
    String missingText() {
        return awaited.toString();
    }

    /** The number of events whose publication failed. */
    long refused() {
        return refused.sum();
    }

    /** Stops publishing, and waits for the event in flight. */
    @Override
    public void close() {
        isStopped = true;
        Pause.untilEnded(thread);
    }
}
