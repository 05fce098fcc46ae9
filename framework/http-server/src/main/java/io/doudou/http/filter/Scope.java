package io.doudou.http.filter;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.RecordedStep;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.wire.PlaceholderParent;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.registry.canary.Canary;
import io.doudou.time.Ticker;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Binds the call scope of each incoming request: its id, which is accepted or created and returned
 * to the caller, its deadline, its metadata, and its trace.
 *
 * @param keyHeaders the headers in which this application's callers send keys, whatever their
 *     names; they are no metadata
 */
public record Scope(Ticker ticker, Deadline deadline, RequestIds ids, Set<String> keyHeaders)
        implements Filter {

    /** The address of callers in this process. */
    private static final String MEMORY = "memory";

    private static final int TAG_CHARS_MAX = 64;

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var headers = FieldList.of(request.headers());
        // An in-process call keeps its caller, its tenant and its trace.
        var isInProcess = request.remoteAddress().equals(MEMORY);
        var scope = isInProcess ? inherited(scope(headers)) : scope(headers).with(Caller.UNKNOWN);
        var step = isInProcess ? RecordedStep.of(CallScope.current()) : null;
        var response = (step == null ? scope : step.in(scope)).call(() -> next.handle(request));
        return response.with(HeaderNames.REQUEST_ID, scope.requestId());
    }

    private static CallScope inherited(CallScope scope) {
        var outer = Attribution.of(CallScope.current());
        return outer.withTenant(outer.sentTenant().orElse(null))
                .in(scope.with(CallScope.current().caller()));
    }

    /** Returns a copy with another time limit. */
    public Scope within(long nanos) {
        return new Scope(ticker, new Deadline(nanos), ids, keyHeaders);
    }

    /** Streaming requests have no deadline unless the client sends one. */
    private OptionalLong deadline(FieldList headers) {
        var type = headers.get(HeaderNames.CONTENT_TYPE);
        var isStreaming = type != null && type.startsWith(ItemFormat.LINES_TYPE);
        return isStreaming && ScopeHeaders.timeoutNanos(headers).isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(ticker.nanos() + deadline.nanos(headers));
    }

    private CallScope scope(FieldList headers) {
        return new CallScope(
                ids.of(headers.get(HeaderNames.REQUEST_ID)),
                deadline(headers),
                PlaceholderParent.unlessPlaceholder(headers.get(HeaderNames.TRACE_PARENT)),
                traceState(headers),
                withCanaryTag(metadata(headers), headers));
    }

    /** Several headers are one list (W3C Trace Context). */
    private static Optional<String> traceState(FieldList headers) {
        return headers.get(HeaderNames.TRACE_STATE) == null
                ? Optional.empty()
                : Optional.of(String.join(",", headers.all(HeaderNames.TRACE_STATE)));
    }

    /** As metadata, the header also reaches a canary behind other services. */
    private static Map<String, String> withCanaryTag(
            Map<String, String> metadata, FieldList headers) {
        var tag = headers.get(Canary.HEADER);
        if (tag == null || tag.length() > TAG_CHARS_MAX) {
            return metadata;
        }
        var more = new LinkedHashMap<>(metadata);
        more.put(Canary.KEY, tag);
        return more;
    }

    private Map<String, String> metadata(FieldList headers) {
        var all = ScopeHeaders.metadata(headers);
        if (all.isEmpty() || keyHeaders.isEmpty()) {
            return all;
        }
        var others = new LinkedHashMap<>(all);
        others.keySet().removeIf(name -> keyHeaders.stream().anyMatch(name::equalsIgnoreCase));
        return others;
    }
}
