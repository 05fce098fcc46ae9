package io.doudou.nsq;

import io.doudou.broker.MessageBudget;
import io.doudou.broker.SubscriptionOptions;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The messages that wait for a receiver. It decides how many the servers may send ahead: what the
 * receiver has lately taken in a round, and what memory allows. Thread-safe.
 */
final class Inbox {

    private static final int FIRST_WINDOW = 32;
    private static final int WINDOW_MAX = 256;
    private static final Duration MEMORY_PAUSE = Duration.ofSeconds(1);

    private final BlockingQueue<ChannelReader.Held> waiting = new LinkedBlockingQueue<>();
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final AtomicInteger taken = new AtomicInteger();
    private final AtomicLong largest = new AtomicLong();
    private final int windowMin;
    private final int windowMax;

    Inbox(SubscriptionOptions options) {
        this.windowMin = options.concurrency();
        this.windowMax = options.concurrency() + Math.min(options.waitingMax(), WINDOW_MAX - 1);
    }

    void add(ChannelReader.Held message) {
        largest.accumulateAndGet(message.bytes(), Math::max);
        if (waiting.isEmpty()) {
            budget.count(message.bytes());
        } else if (!budget.tryTake(message.bytes(), false)) {
            message.reader().allow(windowMin);
            message.giveBack(MEMORY_PAUSE);
            return;
        }
        waiting.add(message);
    }

    /** The next message; null when none has come in this time. */
    ChannelReader.@Nullable Held poll(Duration wait) throws InterruptedException {
        var next = waiting.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        if (next != null) {
            budget.giveBack(next.bytes());
            taken.incrementAndGet();
        }
        return next;
    }

    /** Shares the window of the next round among the readers. */
    void regulate(Collection<ChannelReader> readers) {
        long wanted = Math.max(taken.getAndSet(0), waiting.isEmpty() ? FIRST_WINDOW : 0);
        var fitting =
                budget.hasRoom(false) ? budget.aheadMax() / Math.max(1, largest.getAndSet(0)) : 0;
        var shared = Math.min(wanted, fitting / Math.max(1, readers.size()));
        readers.forEach(reader -> reader.allow(Math.clamp(shared, windowMin, windowMax)));
    }

    /** Releases the memory; their readers give the messages back. */
    void clear() {
        for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            budget.giveBack(next.bytes());
        }
    }
}
