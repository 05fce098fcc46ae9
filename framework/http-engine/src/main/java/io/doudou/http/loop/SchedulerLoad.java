package io.doudou.http.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells from a look at the carrier threads at each check whether virtual threads hold them. They
 * also wait when the machine is busy, or while code is cold, and more carriers would only take the
 * processors from other work then. Confined to one thread.
 */
final class SchedulerLoad {

    /** A virtual thread that has computed for this long without a pause holds its carrier. */
    private static final long COMPUTED_NANOS = Duration.ofMillis(5).toNanos();

    /**
     * So does one that stays for so many looks: it blocks, for no busy machine stops it as long.
     */
    static final int BLOCKED_LOOKS = 10;

    /** Many short computations hold the carriers if they fill the processors for so many looks. */
    static final int FULL_LOOKS = 3;

    /** Not all, because some are always between two threads, or lose their processor. */
    private static final double MOST = 0.75;

    private final int processors;
    private Map<Long, Stay> stays = Map.of();
    private long lookedNanos;
    private int fullLooks;

    /**
     * A carrier thread at one moment.
     *
     * @param guest the id of the virtual thread that it runs; negative if there is none
     * @param nanos its processor time
     */
    record Carrier(long id, long guest, long nanos) {}

    /** How long a carrier has had its guest. */
    private record Stay(Carrier first, Carrier last, int looks) {

        boolean isLong() {
            return last.guest >= 0 && looks > 1;
        }

        boolean isProven() {
            return isLong()
                    && (last.nanos - first.nanos >= COMPUTED_NANOS || looks > BLOCKED_LOOKS);
        }
    }

    /**
     * @param processors how many of them the carriers can use at a time
     */
    SchedulerLoad(int processors) {
        this.processors = processors;
    }

    void look(List<Carrier> carriers, long nowNanos) {
        var next = new HashMap<Long, Stay>();
        long spent = 0;
        for (var now : carriers) {
            var stay = stays.get(now.id);
            spent += stay == null ? 0 : now.nanos - stay.last.nanos;
            next.put(
                    now.id,
                    stay != null && stay.last.guest == now.guest
                            ? new Stay(stay.first, now, stay.looks + 1)
                            : new Stay(now, now, 1));
        }
        var isFull = spent > 0 && spent >= MOST * processors * (nowNanos - lookedNanos);
        fullLooks = isFull ? fullLooks + 1 : 0;
        stays = next;
        lookedNanos = nowNanos;
    }

    /** Whether so many carriers are too few for what their threads do. */
    boolean areHeld(int count) {
        long staying = stays.values().stream().filter(Stay::isLong).count();
        return fullLooks >= FULL_LOOKS
                || (staying > MOST * count && stays.values().stream().anyMatch(Stay::isProven));
    }
}
