package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.http.Attempt;
import io.doudou.http.Tracing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.span.SpanStream;
import io.doudou.http.wire.ScopeHeaders;

import java.util.OptionalLong;
import java.util.function.Supplier;

/** Records an attempt as a span, to the end of the response, and sends the trace along. */
final class TracedAttempt {

    private TracedAttempt() {}

    /**
     * @param isRelayed whether a redirect is a result like any other
     */
    static NodeResponse run(
            Tracing tracing, Attempt attempt, boolean isRelayed, Supplier<NodeResponse> next) {
        var outer = CallScope.current();
        var span = tracing.begin(new Tracing.Asked(attempt));
        try {
            return recordResponse(
                    span.call(() -> sendWithTrace(attempt, outer, next)), span, isRelayed);
        } catch (RuntimeException | Error failure) {
            try (span) {
                span.failed(failure);
                throw failure;
            }
        }
    }

    private static NodeResponse sendWithTrace(
            Attempt attempt, CallScope outer, Supplier<NodeResponse> next) {
        var scope = CallScope.current();
        if (!scope.equals(outer)) {
            ScopeHeaders.replaceTrace(scope, attempt.request().headers());
        }
        return next.get();
    }

    private static NodeResponse recordResponse(
            NodeResponse response, Tracing.Span span, boolean isRelayed) {
        span.answered(response.status());
        if (response.content() instanceof NodeResponse.Flow flow) {
            var body =
                    new SpanStream(span::failed, span::close, flow.stream(), OptionalLong.empty());
            return response.with(new NodeResponse.Flow(body));
        }
        try {
            if (!isRelayed || response.status() / 100 != 3) {
                ResponseReader.requireSuccess(response);
            }
        } catch (ServiceException refusal) {
            span.failed(refusal);
        }
        span.close();
        return response;
    }
}
