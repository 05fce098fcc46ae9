package io.doudou.http.filter;

import io.doudou.call.CallScope;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.text.FieldNames;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.time.Ticker;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Binds the call scope of each incoming request: its id, which is accepted or created and returned
 * to the caller, its deadline, its metadata, and its trace.
 */
public record Scope(Ticker ticker, Deadline deadline, RequestIds ids) implements Filter {

    /** The address of callers in this process. */
    private static final String MEMORY = "memory";

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var fields = FieldList.of(request.headers());
        // An in-process call keeps its caller.
        var isWithin = request.remoteAddress().equals(MEMORY);
        var scope = isWithin ? scope(fields).with(CallScope.current().caller()) : scope(fields);
        var response = scope.call(() -> next.handle(request));
        return response.with(FieldNames.REQUEST_ID, scope.requestId());
    }

    /** Streaming requests have no deadline unless the client sends one. */
    private OptionalLong deadline(FieldList headers) {
        var type = headers.get(FieldNames.CONTENT_TYPE);
        var isLasting = type != null && type.startsWith(ItemFormat.LINES_TYPE);
        return isLasting && ScopeHeaders.timeoutNanos(headers).isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(ticker.nanos() + deadline.nanos(headers));
    }

    private CallScope scope(FieldList headers) {
        return new CallScope(
                ids.of(headers.get(FieldNames.REQUEST_ID)),
                deadline(headers),
                Optional.ofNullable(headers.get(FieldNames.TRACE_PARENT)),
                Optional.ofNullable(headers.get(FieldNames.TRACE_STATE)),
                ScopeHeaders.metadata(headers));
    }
}
