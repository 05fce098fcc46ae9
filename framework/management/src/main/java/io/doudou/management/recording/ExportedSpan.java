package io.doudou.management.recording;

import io.doudou.call.SpanRecorder;
import io.doudou.http.Tracing;

import org.jspecify.annotations.Nullable;

/**
 * The exported span of a resource, as one of a {@link Tracing}.
 *
 * @param span null if nothing is exported; then this does nothing
 */
record ExportedSpan(SpanRecorder.@Nullable Span span) implements Tracing.Span, SpanRecorder.Span {

    /** A span that is both already, as those of OpenTelemetry are, shows its ids and stays. */
    static Tracing.@Nullable Span of(SpanRecorder.@Nullable Span span) {
        if (span == null) {
            return null;
        }
        return span instanceof Tracing.Span both ? both : new ExportedSpan(span);
    }

    @Override
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return work.call();
    }

    @Override
    public void answered(int status) {}

    @Override
    public void failed(Throwable failure) {
        if (span != null) {
            span.failed(failure);
        }
    }

    @Override
    public void close() {
        if (span != null) {
            span.close();
        }
    }
}
