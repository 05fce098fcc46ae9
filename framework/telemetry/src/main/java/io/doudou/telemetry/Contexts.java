package io.doudou.telemetry;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts between the call scope, which carries the trace, and the context of OpenTelemetry. An
 * invalid {@code traceparent} is ignored, so a new trace begins (W3C Trace Context, 3.2.2.3).
 */
final class Contexts {

    private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

    private Contexts() {}

    /**
     * The parent of the next span: that of this thread if it belongs to the trace of the scope,
     * else the caller that the scope names.
     */
    static Context parent(CallScope scope) {
        var current = Context.current();
        var caller = W3C.extract(Context.root(), scope, ScopeGetter.HERE);
        var currentSpan = Span.fromContext(current).getSpanContext();
        var callerSpan = Span.fromContext(caller).getSpanContext();
        var isOfThisThread =
                !callerSpan.isValid() || currentSpan.getTraceId().equals(callerSpan.getTraceId());
        return currentSpan.isValid() && isOfThisThread ? current : withBaggage(caller, scope);
    }

    private static Context withBaggage(Context context, CallScope scope) {
        if (scope.metadata().isEmpty()) {
            return context;
        }
        var baggage = Baggage.builder();
        scope.metadata().forEach(baggage::put);
        return context.with(baggage.build());
    }

    /** Whether the span in the context was recorded in this process. */
    static boolean isLocal(Context parent) {
        var caller = Span.fromContext(parent).getSpanContext();
        return caller.isValid() && !caller.isRemote();
    }

    /** The call scope with the span of the context. */
    static CallScope scope(Context context, CallScope outer) {
        var headers = new HashMap<String, String>(4);
        W3C.inject(context, headers, (carrier, name, value) -> headers.put(name, value));
        var scope =
                new CallScope(
                        outer.requestId(),
                        outer.deadlineNanos(),
                        Optional.ofNullable(headers.get("traceparent")),
                        Optional.ofNullable(headers.get("tracestate")),
                        metadata(context, outer));
        return Attribution.of(outer).in(outer.hasCaller() ? scope.with(outer.caller()) : scope);
    }

    private static Map<String, String> metadata(Context context, CallScope outer) {
        var baggage = Baggage.fromContext(context);
        if (baggage.isEmpty()) {
            return outer.metadata();
        }
        var all = new HashMap<>(outer.metadata());
        baggage.forEach((name, entry) -> all.put(name, entry.getValue()));
        return Map.copyOf(all);
    }

    /** Reads {@code traceparent} and {@code tracestate} from a call scope. */
    private enum ScopeGetter implements TextMapGetter<CallScope> {
        HERE;

        @Override
        @SuppressWarnings("deprecation") // Abstract in earlier versions, which a program may have.
        public Iterable<String> keys(CallScope scope) {
            return List.of("traceparent", "tracestate");
        }

        @Override
        public @Nullable String get(@Nullable CallScope scope, String key) {
            if (scope == null) {
                return null;
            }
            return switch (key) {
                case "traceparent" -> scope.traceParent().orElse(null);
                case "tracestate" -> scope.traceState().orElse(null);
                default -> null;
            };
        }
    }
}
