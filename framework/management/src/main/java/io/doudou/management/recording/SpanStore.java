package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The ended parts of traces, in bounded memory. Thread-safe; an ordinary part takes no lock.
 *
 * <p>Every part goes into a ring of recent ones. There is a ring for each range of sizes, which
 * bounds the bytes without counting them. Failed, refused and slow parts are also kept by group,
 * and so are the other parts of their traces, here and on the nodes that they called. All limits
 * add up to 10 MB, with two bytes for each character.
 */
final class SpanStore {

    /** Parts from this duration on are slow. Each fourfold duration has groups of its own. */
    static final long SLOW_NANOS = Duration.ofMillis(25).toNanos();

    private static final int GROUP_PARTS_MAX = 16;
    private static final int RUNNING_BYTES_MAX = 2 << 20;

    /** Of a flood of similar parts, this many are kept in a second; the others take no lock. */
    private static final int KEPT_PER_SECOND = 8;

    private static final int COUNT_BITS = 4;
    private static final int FLOOD_SLOTS = 256;
    static final long MIXER = 0x9e3779b97f4a7c15L;

    private final RecentParts[] recent = {
        new RecentParts(1024, 1 << 10),
        new RecentParts(256, 4 << 10),
        new RecentParts(64, 16 << 10),
        new RecentParts(16, TracePart.BYTES_MAX)
    };
    private final KeptParts notable = new KeptParts(2 << 20, GROUP_PARTS_MAX);

    // Apart, because any client can ask to keep a trace.
    private final KeptParts related = new KeptParts(1 << 20, 4 * GROUP_PARTS_MAX);
    private final KeptParts viewed = new KeptParts(1 << 20, Integer.MAX_VALUE);

    private final FailureCounts failures = new FailureCounts();
    private final KeepRequests keepRequests = new KeepRequests();
    private final AtomicLongArray floods = new AtomicLongArray(FLOOD_SLOTS);
    private final AtomicInteger runningBytes = new AtomicInteger();

    /** Grants memory to a running part. Ordinary steps get only three quarters of it. */
    boolean grant(int bytes, boolean isNotable) {
        if (runningBytes.addAndGet(bytes)
                <= (isNotable ? RUNNING_BYTES_MAX : RUNNING_BYTES_MAX / 4 * 3)) {
            return true;
        }
        release(bytes);
        return false;
    }

    void release(int bytes) {
        runningBytes.addAndGet(-bytes);
    }

    void add(TracePart part, long nowNanos) {
        for (var ring : recent) {
            if (ring.add(part)) {
                break;
            }
        }
        var first = part.first();
        var cause = part.cause();
        var isSlow = first.latencyNanos() >= SLOW_NANOS;
        if (cause == null && !isSlow && first.status() < 400) {
            return;
        }
        if (cause != null) {
            failures.add(part, nowNanos);
        }
        long group = group(first, cause);
        if (!isFlood(group, nowNanos) && notable.add(group, part) && (cause != null || isSlow)) {
            var request = new KeepRequests.Request(part.traceLow, group);
            passOn(request, part);
            keep(request, part);
        }
    }

    /** Parts are similar if they have the same operation, outcome, cause and order of duration. */
    private static long group(LiveSpan first, @Nullable LiveSpan cause) {
        int slowness = (65 - Long.numberOfLeadingZeros(first.latencyNanos() / SLOW_NANOS)) / 2;
        long group = (first.outcomeHash() * MIXER + slowness) * MIXER;
        return cause == null ? group : (group + cause.outcomeHash()) * MIXER;
    }

    /** Each slot has the hash of a group and a second, with a count. A lost update does no harm. */
    private boolean isFlood(long group, long nowNanos) {
        int slot = (int) (group >>> 56);
        long stamp = (group + (nowNanos >> 30)) << COUNT_BITS;
        long seen = floods.get(slot);
        long count = (seen ^ stamp) >>> COUNT_BITS == 0 ? seen - stamp : 0;
        if (count >= KEPT_PER_SECOND) {
            return true;
        }
        floods.set(slot, stamp + count + 1);
        return false;
    }

    /** Keeps the recent parts of a trace, as another node asks. */
    void keep(KeepRequests.Request request) {
        keep(request, null);
    }

    private void keep(KeepRequests.Request request, @Nullable TracePart except) {
        var found = new ArrayList<TracePart>();
        for (var ring : recent) {
            ring.find(request.traceLow(), found);
        }
        for (var part : found.subList(0, Math.min(found.size(), GROUP_PARTS_MAX))) {
            if (part != except && related.add(request.group(), part)) {
                passOn(request, part);
            }
        }
    }

    private void passOn(KeepRequests.Request request, TracePart part) {
        for (var span : part.spans()) {
            if (!span.node.isEmpty()) {
                keepRequests.add(span.node, request);
            }
        }
    }

    /** The requests to keep traces that wait for a call to this node. */
    String takeKeepRequests(String address) {
        return keepRequests.take(address);
    }

    /** Keeps a part that a reader has opened, in place of the one that was viewed longest ago. */
    void keepViewed(TracePart part) {
        viewed.add(0, part);
    }

    Set<TracePart> all() {
        var all = new HashSet<TracePart>();
        for (var ring : recent) {
            ring.all(all);
        }
        notable.all(all);
        related.all(all);
        viewed.all(all);
        return all;
    }

    FailureCounts failures() {
        return failures;
    }
}
