package io.doudou.data.outbox;

import io.doudou.data.outbox.StoredEvent.Lane;
import io.doudou.data.outbox.StoredEvent.Position;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses the events of each round of deliveries, so that a backlog drains in linear time. Not
 * thread-safe.
 *
 * <p>A search finds the first event of each lane, and may read the whole table for that. The
 * following rounds take batches from the lanes that have more events, by index. They are
 * interrupted by further searches, so that other lanes get their turn, but those get a fixed share
 * of the time at most.
 */
final class Rounds {

    /** The size of one lane's batch, which is delivered again if the process dies. */
    private static final int BATCH_MAX = 100;

    /** The number of events in all batches of a round. */
    private static final int BATCHES_MAX = 500;

    /** How many times longer than the last search the batches run before the next one. */
    private static final int BATCH_TIME_PER_SEARCH = 4;

    /** How often to search during a backlog for retries and the events of other processes. */
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(1);

    private final OutboxTable table;
    private final Ticker ticker;
    private final Function<List<StoredEvent>, List<Attempt>> delivery;

    /** The lanes of the last round that can go on. */
    private List<Position> backlogged = List.of();

    private boolean isMoreLikely = true;
    private boolean hasCaughtUp;
    private boolean wasSearch;
    private int rowsMax = BATCHES_MAX;
    private boolean isSearchWanted;
    private long searchedNanos;
    private long searchNanos;

    Rounds(OutboxTable table, Ticker ticker, Function<List<StoredEvent>, List<Attempt>> delivery) {
        this.table = table;
        this.ticker = ticker;
        this.delivery = delivery;
    }

    /** Whether another round may find events. */
    boolean hasNext() {
        return isMoreLikely;
    }

    /** Whether the last round has delivered all events that were due when it began. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /**
     * Runs a round.
     *
     * @param max the number of events that may be in flight
     * @param isWoken whether events were published since the last round
     */
    List<Attempt> next(int max, boolean isWoken) {
        isSearchWanted |= isWoken;
        wasSearch = max <= 0 || backlogged.isEmpty() || (!wasSearch && isSearchDue());
        int limit = Math.min(max, rowsMax);
        var attempts = wasSearch ? search(limit) : batches();
        rowsMax = rowsMax(attempts);
        backlogged = backlogged(attempts);
        hasCaughtUp =
                wasSearch
                        && attempts.size() < limit
                        && backlogged.isEmpty()
                        && attempts.stream().allMatch(Attempt::isDelivered);
        isMoreLikely =
                !wasSearch
                        || (attempts.size() == limit
                                && attempts.stream().anyMatch(Attempt::makesWay))
                        || attempts.stream().anyMatch(Rounds::mayUnblock);
        return attempts;
    }

    /** Spares the database the claim of many more large events than a round can load. */
    private static int rowsMax(List<Attempt> last) {
        double bytes =
                last.stream().mapToInt(attempt -> attempt.event().bytes()).average().orElse(0);
        return Math.clamp((long) (2 * OutboxTable.ROUND_BYTES_MAX / (bytes + 1)), 1, BATCHES_MAX);
    }

    private boolean isSearchDue() {
        long since = ticker.nanos() - searchedNanos;
        return (isSearchWanted || since >= SEARCH_INTERVAL.toNanos())
                && since >= BATCH_TIME_PER_SEARCH * searchNanos;
    }

    private List<Attempt> search(int max) {
        if (max <= 0) {
            return List.of();
        }
        long start = ticker.nanos();
        return table.take(
                max,
                events -> {
                    searchedNanos = ticker.nanos();
                    searchNanos = searchedNanos - start;
                    isSearchWanted = events.size() == max;
                    return delivery.apply(events);
                });
    }

    private List<Attempt> batches() {
        int size = Math.clamp(rowsMax / backlogged.size(), 1, BATCH_MAX);
        return table.take(backlogged, size, delivery);
    }

    private static List<Position> backlogged(List<Attempt> attempts) {
        var lanes = new LinkedHashMap<Lane, Position>();
        for (var attempt : attempts) {
            var event = attempt.event();
            if (event.hasKey() && event.mayHaveFollowers()) {
                lanes.putIfAbsent(event.lane(), new Position(event.lane(), event.id() - 1));
                if (attempt.isDelivered()) {
                    lanes.put(event.lane(), new Position(event.lane(), event.id()));
                }
            }
        }
        for (var attempt : attempts) {
            if (!attempt.isDelivered() && attempt.outcome() != Attempt.Outcome.POSTPONED) {
                lanes.remove(attempt.event().lane());
            }
        }
        return List.copyOf(lanes.values());
    }

    /** Whether later events may have been waiting for this one. */
    private static boolean mayUnblock(Attempt attempt) {
        return switch (attempt.outcome()) {
            case DELIVERED -> attempt.event().hasKey();
            case POSTPONED -> true;
            case FAILED, LEFT_BEHIND, NO_QUEUE, HELD -> false;
        };
    }
}
