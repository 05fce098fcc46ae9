package io.doudou.management.recording;

import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Makes the ids of spans and traces, which must be unique but need not be secret. Thread-safe: a
 * span costs one atomic addition, where a shared {@code Random} would retry under contention.
 */
final class SpanIds {

    // The step and the mixer of SplitMix64: a counter that looks random and has no repeats.
    private static final long STEP = 0x9e3779b97f4a7c15L;

    private final AtomicLong counter;
    private final long highSalt;
    private final long lowSalt;

    SpanIds(RandomGenerator random) {
        this.counter = new AtomicLong(random.nextLong());
        this.highSalt = random.nextLong();
        this.lowSalt = random.nextLong();
    }

    /** The id of a new span; never 0. */
    long next() {
        return mix(counter.getAndAdd(STEP)) | 1;
    }

    /** The first part of a new trace that begins with this span. */
    TracePart newTrace(long spanId, String requestId) {
        return new TracePart(mix(spanId + highSalt), mix(spanId + lowSalt), requestId);
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
