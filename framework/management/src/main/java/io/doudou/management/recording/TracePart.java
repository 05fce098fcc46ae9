package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The spans of one trace that began with one request, delivery or job on this node. It is kept or
 * forgotten as a whole. Thread-safe; it no longer changes once its first span has ended.
 */
final class TracePart {

    /** The part itself, with its request id and the head of its list. */
    private static final int OWN_BYTES = 200;

    /** Beyond this size only failed and slow steps are added, and warnings. */
    private static final int ORDINARY_BYTES_MAX = 32 << 10;

    private static final int NOTABLE_BYTES_MAX = 50 << 10;

    /** Leaves room for the first span with its exception. */
    static final int BYTES_MAX = 64 << 10;

    /** Up to this size, a running part takes nothing from the shared budget. */
    private static final int FREE_BYTES = 1 << 10;

    private static final int GRANT_BYTES = 2 << 10;

    final long traceHigh;
    final long traceLow;
    final String requestId;

    // Guarded by this. The first span comes last.
    private @Nullable LiveSpan latest;
    private int bytes;
    private int grantedBytes;

    private volatile boolean isEnded;

    TracePart(long traceHigh, long traceLow, String requestId) {
        this.traceHigh = traceHigh;
        this.traceLow = traceLow;
        this.requestId = Texts.name(requestId);
        this.bytes = OWN_BYTES + 2 * this.requestId.length();
    }

    boolean isEnded() {
        return isEnded;
    }

    /** Takes room for a span or log line; false if there is none. */
    synchronized boolean reserve(int more, boolean isNotable, SpanStore store) {
        if (isEnded || bytes + more > (isNotable ? NOTABLE_BYTES_MAX : ORDINARY_BYTES_MAX)) {
            return false;
        }
        int lacking = bytes + more - FREE_BYTES - grantedBytes;
        if (lacking > 0) {
            int grant = Math.max(lacking, GRANT_BYTES);
            if (!store.grant(grant, isNotable)) {
                return false;
            }
            grantedBytes += grant;
        }
        bytes += more;
        return true;
    }

    /** Adds an ended span, for which there is room. */
    synchronized void add(LiveSpan span) {
        span.earlier = latest;
        latest = span;
    }

    /** The ended span that this one repeats; null if there is none. */
    synchronized @Nullable LiveSpan repeatedBy(LiveSpan next) {
        for (var span = latest; span != null; span = span.earlier) {
            if (span.isRepeatedBy(next)) {
                return span;
            }
        }
        return null;
    }

    /** Adds the first span, which ends the part. */
    synchronized void end(LiveSpan first, int more, SpanStore store) {
        first.earlier = latest;
        latest = first;
        bytes += more;
        isEnded = true;
        if (grantedBytes > 0) {
            store.release(grantedBytes);
        }
    }

    // The methods below are for ended parts, which were published through the store.

    int bytes() {
        return bytes;
    }

    LiveSpan first() {
        return Objects.requireNonNull(latest);
    }

    /** The spans, the last to end first. */
    List<LiveSpan> spans() {
        var spans = new ArrayList<LiveSpan>();
        for (var span = latest; span != null; span = span.earlier) {
            spans.add(span);
        }
        return spans;
    }

    /** The failed span that ended first, which is the innermost; null if none has failed. */
    @Nullable LiveSpan cause() {
        LiveSpan cause = null;
        for (var span = latest; span != null; span = span.earlier) {
            cause = span.isFailed() ? span : cause;
        }
        return cause;
    }

    String traceId() {
        return TraceHeader.traceId(traceHigh, traceLow);
    }
}
