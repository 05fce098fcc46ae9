package io.doudou.telemetry;

import io.doudou.call.CallScope;
import io.doudou.call.SpanRecorder;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.http.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A span of OpenTelemetry. Errors follow the conventions: a 4xx is an error for the client, but not
 * for the server.
 */
final class RecordedSpan implements Tracing.Span, SpanRecorder.Span {

    private final Span span;
    private final Context context;
    private final CallScope scope;
    private final SpanKind kind;

    /** The protocol of a remote procedure call; empty for other spans. */
    private final Optional<String> rpc;

    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile boolean hasResponse;
    private volatile boolean hasErrorType;

    RecordedSpan(Span span, Context context, CallScope scope, SpanDescription description) {
        this.span = span;
        this.context = context;
        this.scope = scope;
        this.kind = description.kind();
        this.rpc = Optional.ofNullable(description.attributes().get(AttributeKeys.RPC_SYSTEM));
    }

    @Override
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return scope.<R, X>call(() -> {
            try (var _ = context.makeCurrent()) {
                return work.call();
            }
        });
    }

    @Override
    public void answered(int httpStatus) {
        hasResponse = true;
        span.setAttribute(AttributeKeys.STATUS, (long) httpStatus);
        var status = rpc.map(system -> RpcStatus.of(system, httpStatus));
        status.ifPresent(name -> span.setAttribute(AttributeKeys.RPC_STATUS, name));
        if (isError(httpStatus) && !hasErrorType) {
            span.setAttribute(
                    AttributeKeys.ERROR_TYPE, status.orElse(Integer.toString(httpStatus)));
            span.setStatus(StatusCode.ERROR);
        }
    }

    @Override
    public void replayed() {
        span.setAttribute(AttributeKeys.REPLAYED, true);
    }

    @Override
    public void failed(Throwable failure) {
        if (!failed.compareAndSet(false, true)) {
            return;
        }
        if (failure instanceof Fault fault) {
            recordFault(fault);
        } else if (isCancelled(failure)) {
            span.setAttribute(AttributeKeys.CANCELLED, true);
        } else {
            recordException(failure);
        }
    }

    /** A fault is a response: its status tells whether it is an error. */
    private void recordFault(Fault fault) {
        span.setAttribute(AttributeKeys.FAULT_CODE, fault.code());
        if (isError(fault.status())) {
            hasErrorType = true;
            span.setAttribute(AttributeKeys.ERROR_TYPE, fault.code());
            span.setStatus(StatusCode.ERROR, fault.detail());
        }
    }

    private void recordException(Throwable failure) {
        hasErrorType = true;
        span.recordException(failure);
        span.setAttribute(AttributeKeys.ERROR_TYPE, failure.getClass().getName());
        span.setStatus(StatusCode.ERROR);
    }

    /** Whether the caller cancelled; for a client, only after a response, else the call failed. */
    private boolean isCancelled(Throwable failure) {
        return (failure instanceof Cancelled || failure instanceof InterruptedException)
                && (isServed() || hasResponse);
    }

    private boolean isError(int httpStatus) {
        return httpStatus >= (isServed() ? 500 : 400);
    }

    private boolean isServed() {
        return kind == SpanKind.SERVER || kind == SpanKind.INTERNAL;
    }

    @Override
    public void close() {
        span.end();
    }
}
