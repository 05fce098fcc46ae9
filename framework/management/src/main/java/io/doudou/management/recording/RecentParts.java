package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** The latest parts up to one size, in a ring. Lock-free. */
final class RecentParts {

    private final int partBytesMax;
    private final AtomicReferenceArray<@Nullable TracePart> parts;

    /** Beside the parts, so that a search by id reads no object. */
    private final long[] traceLows;

    private final AtomicInteger next = new AtomicInteger();

    /**
     * @param count a power of two
     */
    RecentParts(int count, int partBytesMax) {
        this.partBytesMax = partBytesMax;
        this.parts = new AtomicReferenceArray<>(count);
        this.traceLows = new long[count];
    }

    /** Adds a part in place of the oldest; false if it is too large. */
    boolean add(TracePart part) {
        if (part.bytes() > partBytesMax) {
            return false;
        }
        int index = next.getAndIncrement() & (traceLows.length - 1);
        traceLows[index] = part.traceLow;
        parts.setRelease(index, part);
        return true;
    }

    void find(long traceLow, Collection<TracePart> found) {
        for (int i = 0; i < traceLows.length; i++) {
            if (traceLows[i] == traceLow) {
                var part = parts.get(i);
                if (part != null && part.traceLow == traceLow) {
                    found.add(part);
                }
            }
        }
    }

    void all(Collection<TracePart> found) {
        for (int i = 0; i < traceLows.length; i++) {
            var part = parts.get(i);
            if (part != null) {
                found.add(part);
            }
        }
    }
}
