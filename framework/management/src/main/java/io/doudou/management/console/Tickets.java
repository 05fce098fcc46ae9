package io.doudou.management.console;

import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a change from being replayed, or redirected to another node. Each answer of this node has a
 * new ticket, and a change must bring one: it names this run of this node, and is good once and for
 * a minute by this node's clock, so the clocks of nodes need not agree. A ticket is no secret; the
 * {@link Seal} keeps others from attaching it to a change. Thread-safe.
 */
final class Tickets {

    static final Duration LIFETIME = Duration.ofMinutes(1);

    /** The most changes within one lifetime. */
    static final int USED_MAX = 1000;

    private final String instance = UUID.randomUUID().toString();
    private final AtomicLong serial = new AtomicLong();
    private final Ticker ticker;

    /** When each used ticket was issued. Guarded by this. */
    private final Map<String, Long> used = new HashMap<>();

    Tickets(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Tells this run of this node from all others. */
    String instance() {
        return instance;
    }

    String issue() {
        return instance + " " + ticker.nanos() + " " + serial.incrementAndGet();
    }

    /** Uses a ticket up; false if it is of another node, too old, or was used. */
    synchronized boolean redeem(String ticket) {
        var parts = ticket.split(" ", -1);
        if (parts.length != 3 || !parts[0].equals(instance)) {
            return false;
        }
        long now = ticker.nanos();
        used.values().removeIf(issued -> !isValid(issued, now));
        try {
            long issued = Long.parseLong(parts[1]);
            return isValid(issued, now)
                    && used.size() < USED_MAX
                    && used.putIfAbsent(ticket, issued) == null;
        } catch (NumberFormatException forged) {
            return false;
        }
    }

    private static boolean isValid(long issued, long now) {
        return now - issued >= 0 && now - issued <= LIFETIME.toNanos();
    }
}
