package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.fault.ServiceException;
import io.doudou.http.Attempt;
import io.doudou.http.Outgoing;
import io.doudou.http.Tracing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.RelayedProtocol;
import io.doudou.http.span.SpanStream;
import io.doudou.http.text.RemoteScope;
import io.doudou.http.wire.ScopeHeaders;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;
import java.util.function.Function;

/** Records an attempt as a span, to the end of the response, and sends the trace along. */
final class TracedAttempt {

    private TracedAttempt() {}

    /**
     * @param relayed null for a program's own call, for which a redirect is a failure
     */
    static NodeResponse run(
            Tracing tracing,
            Attempt attempt,
            @Nullable RelayedProtocol relayed,
            Function<Outgoing, NodeResponse> next) {
        var span = tracing.begin(new Tracing.Asked(attempt));
        try {
            var response =
                    span instanceof RecordedStep step && !step.needsScope()
                            ? next.apply(attempt.request())
                            : sendIn(span, attempt, next);
            attempt.answered(response.status());
            return recordResponse(response, span, relayed);
        } catch (RuntimeException | Error failure) {
            try (span) {
                span.failed(failure);
                throw failure;
            }
        }
    }

    private static NodeResponse sendIn(
            Tracing.Span span, Attempt attempt, Function<Outgoing, NodeResponse> next) {
        var outer = CallScope.current();
        return span.call(() -> sendWithTrace(attempt, outer, next));
    }

    private static NodeResponse sendWithTrace(
            Attempt attempt, CallScope outer, Function<Outgoing, NodeResponse> next) {
        var scope = CallScope.current();
        if (!scope.equals(outer)) {
            ScopeHeaders.replaceTrace(scope, attempt.request().headers());
            // The typed client has decided what a third party gets.
            if (!RemoteScope.isActive()) {
                ScopeHeaders.replaceMetadata(scope, attempt.request().headers());
            }
        }
        return next.apply(attempt.request());
    }

    private static NodeResponse recordResponse(
            NodeResponse response, Tracing.Span span, @Nullable RelayedProtocol relayed) {
        span.answered(response.status());
        if (response.content() instanceof NodeResponse.Flow flow) {
            var body =
                    new SpanStream(
                            span::failed,
                            () -> close(span, response, relayed),
                            flow.stream(),
                            OptionalLong.empty());
            return response.with(new NodeResponse.Flow(body, flow.received()));
        }
        try {
            if (relayed == null || response.status() / 100 != 3) {
                ResponseReader.requireSuccess(response);
            }
        } catch (ServiceException refusal) {
            span.failed(refusal);
        }
        close(span, response, relayed);
        return response;
    }

    private static void close(
            Tracing.Span span, NodeResponse response, @Nullable RelayedProtocol relayed) {
        var fault = relayed == null ? null : relayed.fault(response);
        if (fault != null) {
            span.failed(fault);
        }
        span.close();
    }
}
