package io.doudou.management.recording;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.call.SpanRecorder;
import io.doudou.fault.Answered;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.http.RequestEnd;
import io.doudou.http.Tracing;
import io.doudou.management.recording.Span.Kind;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A span while it runs, and its compact form afterwards. Ids become text only when they are read.
 * Thread-safe: the lock of its part guards what changes, and nothing does once the part has ended.
 */
final class LiveSpan implements Tracing.Span, SpanRecorder.Span, RecordedStep {

    private static final int OWN_BYTES = 160;

    private static final int SITE_BYTES = 64 + 4 * (48 + 2 * Texts.NAME_CHARS_MAX);

    /** A part that is nearly full still takes steps of this duration. */
    private static final long NOTABLE_NANOS = Duration.ofMillis(10).toNanos();

    final Recorder recorder;
    final TracePart part;
    final Site site;
    final long id;
    final long parentId;

    // Set before other threads see the span.
    long startNanos;
    String node = "";
    int attempt;
    boolean needsScope = true;

    /** Whether it is the wait for a connection, which the traffic counts only if it fails. */
    boolean isWait;

    /** The SQL of a statement, the queue of a delivery, or the invalid fields of a request. */
    String detail = "";

    /** The trace id of the export, if it is another one. */
    String exportedTraceId = "";

    /** The span of the part that ended before this one. */
    @Nullable LiveSpan earlier;

    // Dropped at the end, so that an ended span holds nothing of unknown size.
    @Nullable RequestEnd request;
    private @Nullable LiveSpan parent;
    private Tracing.@Nullable Span exported;
    private @Nullable Throwable thrown;

    private volatile int status;
    private volatile boolean isReplayed;
    private long latencyNanos = -1;
    private long durationNanos;
    private boolean isEnded;
    private boolean isFailed;

    /**
     * Whether a service calls as itself, for which a 401 is a fault of the system, not of a user.
     */
    boolean isOfProgram;

    private boolean isThrownAfterResponse;
    private boolean hasChildren;
    private String faultCode = "";
    private Span.@Nullable Failure failure;
    private @Nullable List<LogLine> lines;
    private @Nullable Repeats repeats;
    private long droppedNanos;
    private int droppedSpans;
    private int droppedLines;

    /**
     * @param parent in the same part; null for its first span
     */
    LiveSpan(
            Recorder recorder,
            TracePart part,
            Site site,
            long id,
            long parentId,
            @Nullable LiveSpan parent,
            Tracing.@Nullable Span exported) {
        this.recorder = recorder;
        this.part = part;
        this.site = site;
        this.id = id;
        this.parentId = parentId;
        this.parent = parent;
        this.request = parent == null ? null : parent.request;
        this.exported = exported;
        this.startNanos = recorder.nanos();
    }

    @Override
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        var outer = exported;
        if (!needsScope) {
            return work.call();
        }
        return outer == null
                ? in(CallScope.current()).<R, X>call(work)
                : outer.<R, X>call(() -> in(CallScope.current()).<R, X>call(work));
    }

    @Override
    public boolean needsScope() {
        return needsScope;
    }

    @Override
    public String header() {
        return header(";" + site.key().service());
    }

    String header(String rest) {
        return new TraceHeader(part.traceHigh, part.traceLow, id, rest).text();
    }

    @Override
    public void answered(int responseStatus) {
        var outer = exported;
        if (outer != null) {
            outer.answered(responseStatus);
        }
        latencyNanos = recorder.nanos() - startNanos;
        status = responseStatus;
    }

    @Override
    public void replayed() {
        var outer = exported;
        if (outer != null) {
            outer.replayed();
        }
        isReplayed = true;
    }

    @Override
    public void failed(Throwable cause) {
        var outer = exported;
        if (outer != null) {
            outer.failed(cause);
        }
        synchronized (part) {
            if (thrown == null && !isEnded) {
                thrown = cause;
                isThrownAfterResponse = status != 0;
            }
        }
    }

    @Override
    public void log(
            int severity, String logger, Supplier<String> message, @Nullable Throwable cause) {
        if (!LogLine.isRecorded(logger) || part.isEnded()) {
            return;
        }
        var line = LogLine.of(recorder, severity, logger, message, cause);
        var isWarning = severity >= System.Logger.Level.WARNING.getSeverity();
        synchronized (part) {
            if (isEnded) {
                return;
            }
            if (part.reserve(line.bytes(), isWarning, recorder.store())) {
                lines = lines == null ? new ArrayList<>(2) : lines;
                lines.add(line);
            } else {
                droppedLines++;
            }
        }
    }

    @Override
    public void close() {
        var outer = exported;
        if (outer != null) {
            outer.close();
        }
        long now = recorder.nanos();
        TracePart ended;
        synchronized (part) {
            if (isEnded) {
                return;
            }
            end(now);
            ended = joinPart();
        }
        recorder.count(this, now);
        if (ended != null) {
            recorder.store().add(ended, now);
        }
    }

    private void end(long now) {
        isEnded = true;
        durationNanos = now - startNanos;
        latencyNanos = status == 0 ? durationNanos : latencyNanos;
        isFailed = status >= 500;
        if (isAbandoned()) {
            status = RequestEnd.CLIENT_GONE;
            faultCode = "client.gone";
            isFailed = false;
        } else if (thrown != null) {
            describe(thrown);
        }
        isFailed |= isOfProgram && status == 401;
        thrown = null;
        exported = null;
        request = null;
    }

    /** Whether it was cancelled before its response, because the client of the request had left. */
    private boolean isAbandoned() {
        if (request == null || !request.isClientGone() || isThrownAfterResponse) {
            return false;
        }
        if (thrown == null) {
            // A call within the process gets the cancellation as a response.
            return status == 504 && site.key().kind() == Kind.CALL && node.isEmpty();
        }
        // Each driver has its own exception for an interrupt.
        return request.isCausedByClient(thrown)
                || (site.key().kind() == Kind.STATEMENT && Thread.currentThread().isInterrupted());
    }

    private void describe(Throwable cause) {
        var kind = site.key().kind();
        var isCall = kind == Kind.CALL;
        if (request != null && request.isCausedByClient(cause)) {
            // The client has left in the middle of a stream.
            return;
        }
        if (cause instanceof Answered answered && kind == Kind.REQUEST) {
            describeFault(answered.fault());
        }
        if (cause instanceof Fault fault) {
            describeFault(fault);
            if (isCall || (isThrownAfterResponse && fault.status() < 500)) {
                // Its detail is the body of a response.
                isFailed |= fault.status() >= 500;
                return;
            }
        }
        if (isThrownAfterResponse
                && (cause instanceof Cancelled || cause instanceof InterruptedException)) {
            // The reader of a stream has had enough.
            return;
        }
        if (kind == Kind.STATEMENT && Failures.isViolatedConstraint(cause)) {
            // The database works. If the program did not expect this, its own span fails.
            failure = recorder.failures().of(cause, false);
            return;
        }
        // The status tells whether the exception of a handler was a refusal.
        isFailed |= kind != Kind.REQUEST || isThrownAfterResponse || status == 0;
        if (isFailed) {
            failure = recorder.failures().of(cause, !isCall && kind != Kind.STATEMENT);
        }
    }

    private void describeFault(Fault fault) {
        faultCode = Texts.name(fault.code());
        if (isThrownAfterResponse && status / 100 == 2) {
            // Streams and gRPC begin with 200, and tell their result at the end.
            status = fault.status();
        }
        if (site.key().kind() == Kind.REQUEST && fault.status() < 500) {
            detail = Refusals.problems(fault);
        }
    }

    /** Adds this span to its part, and returns the part that has ended with it, if one has. */
    private @Nullable TracePart joinPart() {
        var above = parent;
        parent = null;
        if (above == null) {
            part.end(this, bytes(), recorder.store());
            return part;
        }
        if (part.isEnded()) {
            // It has outlived the first span, so it becomes a part of its own.
            var own = new TracePart(part.traceHigh, part.traceLow, part.requestId);
            own.end(this, bytes() + part.bytes(), recorder.store());
            return own;
        }
        var same = isRepeatable() ? part.repeatedBy(this) : null;
        if (same != null && same.absorb(this)) {
            return null;
        }
        var isNotable = isFailed || hasChildren || lines != null || durationNanos >= NOTABLE_NANOS;
        if (part.reserve(bytes(), isNotable, recorder.store())) {
            part.add(this);
            above.hasChildren = true;
        } else {
            above.droppedSpans += 1 + droppedSpans;
            above.droppedNanos += durationNanos;
        }
        return null;
    }

    private boolean isRepeatable() {
        return site.key().kind() == Kind.STATEMENT && !isFailed && failure == null && status == 0;
    }

    boolean isRepeatedBy(LiveSpan next) {
        return parentId == next.parentId
                && isRepeatable()
                && detail.equals(next.detail)
                && site.key().equals(next.site.key());
    }

    /** Counts another run, and lasts until its end; false if there is no room for that. */
    private boolean absorb(LiveSpan next) {
        if (repeats == null) {
            if (!part.reserve(Repeats.BYTES, true, recorder.store())) {
                return false;
            }
            repeats = new Repeats(durationNanos);
        }
        repeats.add(next.durationNanos, recorder.program());
        durationNanos = Math.max(durationNanos, next.startNanos + next.durationNanos - startNanos);
        return true;
    }

    /** Its memory without the log lines, which have taken theirs. */
    private int bytes() {
        int texts = Texts.bytes(detail) + Texts.bytes(exportedTraceId) + Texts.bytes(faultCode);
        if (failure != null) {
            texts +=
                    Texts.bytes(failure.type())
                            + Texts.bytes(failure.message())
                            + Texts.bytes(failure.stackTrace())
                            + Texts.bytes(failure.line());
        }
        return OWN_BYTES + texts + (site.isShared() ? 0 : SITE_BYTES);
    }

    // The methods below are for ended spans.

    int status() {
        return status;
    }

    boolean isFailed() {
        return isFailed;
    }

    /** The time until the response began, so that a long stream is not taken for a slow one. */
    long latencyNanos() {
        return latencyNanos;
    }

    long durationNanos() {
        return durationNanos;
    }

    String faultCode() {
        return faultCode;
    }

    /** The line of the program at which it failed; may be empty. */
    String line() {
        return failure == null ? "" : failure.line();
    }

    Optional<Span.Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /** The same for spans of one site that ended in the same way. */
    long outcomeHash() {
        // Not by fault code or the names beyond the table of sites, of which there may be any
        // number.
        int type = failure == null ? 0 : failure.type().hashCode() + failure.line().hashCode();
        return ((long) System.identityHashCode(site.meter()) << 32) + 31L * type + status;
    }

    /**
     * The span as readers get it.
     *
     * @param originMicros the time at which the recording began
     */
    Span read(long originMicros) {
        var key = site.key();
        return new Span(
                part.traceId(),
                HexFormat.of().toHexDigits(id),
                parentId == 0 ? "" : HexFormat.of().toHexDigits(parentId),
                part.requestId,
                key.kind(),
                key.service(),
                key.name(),
                key.target(),
                key.route(),
                originMicros + startNanos / 1000,
                durationNanos / 1000,
                status,
                isFailed,
                faultCode,
                failure(),
                attributes(),
                lines == null
                        ? List.of()
                        : lines.stream().map(line -> line.read(originMicros)).toList(),
                droppedSpans,
                droppedLines);
    }

    private Map<String, String> attributes() {
        var attributes = new TreeMap<String, String>();
        var detailName =
                switch (site.key().kind()) {
                    case STATEMENT -> "sql";
                    case REQUEST -> "invalid";
                    case CALL, PUBLICATION, DELIVERY, JOB -> "queue";
                };
        attributes.put(detailName, detail);
        attributes.put("replayed", isReplayed ? "true" : "");
        attributes.put("line", line());
        attributes.put("wait", isWait ? "true" : "");
        attributes.put(
                "droppedMicros", droppedNanos == 0 ? "" : Long.toString(droppedNanos / 1000));
        if (repeats != null) {
            attributes.putAll(repeats.attributes());
        }
        attributes.put("node", Texts.origin(node));
        attributes.put("attempt", attempt > 1 ? Integer.toString(attempt) : "");
        attributes.put("outside", site.isOutside() ? "true" : "");
        attributes.put("otel.trace_id", exportedTraceId);
        attributes.values().removeIf(String::isEmpty);
        return Collections.unmodifiableMap(attributes);
    }
}
