package io.doudou.telemetry;

import io.doudou.api.Api;
import io.doudou.call.CallScope;
import io.doudou.call.SpanRecorder;
import io.doudou.hosted.ProgramLoader;
import io.doudou.http.Tracing;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records calls and messages with OpenTelemetry. Adding the jar is enough: applications find it,
 * and it uses {@link GlobalOpenTelemetry} when the first span begins. {@link #of} is for programs
 * that want another instance. Thread-safe.
 */
@Api
public final class Telemetry implements Tracing {

    private static final String SCOPE = "io.doudou";

    /** The resource names the process, which may have several programs. */
    private static final String PROGRAM = "doudou.program";

    private static final SpanRecorder.Span UNRECORDED =
            new SpanRecorder.Span() {
                @Override
                public void failed(Throwable failure) {}

                @Override
                public void close() {}
            };

    private final Supplier<OpenTelemetry> source;
    private volatile @Nullable Tracer tracer;

    /** For the service loader. */
    public Telemetry() {
        this(GlobalOpenTelemetry::get);
    }

    private Telemetry(Supplier<OpenTelemetry> source) {
        this.source = source;
    }

    /** Records with this instance, which the program closes after the application. */
    public static Telemetry of(OpenTelemetry openTelemetry) {
        return new Telemetry(() -> openTelemetry);
    }

    @Override
    public Tracing.Span begin(Work work) {
        var parent = Contexts.parent(CallScope.current());
        return begin(SpanDescription.of(work, Contexts.isLocal(parent)), parent);
    }

    @Override
    public Optional<SpanRecorder> resources() {
        return Optional.of(this::begin);
    }

    private SpanRecorder.Span begin(String name, Map<String, String> attributes) {
        if (isOwnPolling()) {
            return UNRECORDED;
        }
        var builder = Attributes.builder();
        attributes.forEach((key, value) -> builder.put(key, value));
        var description = new SpanDescription(name, SpanKind.CLIENT, builder.build());
        return begin(description, Contexts.parent(CallScope.current()));
    }

    /** Requests, events and jobs have a caller, also on the framework's threads. */
    private static boolean isOwnPolling() {
        var scope = CallScope.current();
        return !scope.hasCaller()
                && scope.traceParent().isEmpty()
                && Thread.currentThread().getName().startsWith("doudou-");
    }

    private RecordedSpan begin(SpanDescription description, Context parent) {
        var span =
                tracer().spanBuilder(description.name())
                        .setSpanKind(description.kind())
                        .setParent(parent)
                        .setAllAttributes(description.attributes())
                        .startSpan();
        var program = ProgramLoader.currentProgram();
        if (!program.isEmpty()) {
            span.setAttribute(PROGRAM, program);
        }
        var context = parent.with(span);
        var scope = Contexts.scope(context, CallScope.current());
        return new RecordedSpan(span, context, scope, description);
    }

    private Tracer tracer() {
        var cached = tracer;
        if (cached == null) {
            cached = source.get().getTracer(SCOPE);
            tracer = cached;
        }
        return cached;
    }
}
