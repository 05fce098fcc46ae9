package io.doudou.http.wire;

import static io.doudou.http.text.HeaderNames.REQUEST_ID;
import static io.doudou.http.text.HeaderNames.TRACE_PARENT;
import static io.doudou.http.text.HeaderNames.TRACE_STATE;

import io.doudou.call.CallScope;
import io.doudou.call.HeaderList;
import io.doudou.http.text.Percent;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Propagates a call scope in headers: the request id in {@code X-Request-ID}, the trace in {@code
 * traceparent} and {@code tracestate} (W3C Trace Context), metadata in {@code baggage} (W3C
 * Baggage), and the remaining time in {@code X-Request-Timeout} (milliseconds) or, from some
 * clients, {@code Timeout} (nanoseconds). A duration is sent because clocks of machines differ.
 */
public final class ScopeHeaders {

    public static final String BAGGAGE = "baggage";
    public static final String TIMEOUT = "X-Request-Timeout";

    /** The timeout header of third-party clients, in nanoseconds. */
    private static final String TIMEOUT_NANOS = "Timeout";

    /** The most baggage members that are read (W3C Baggage, 3.3.2). */
    static final int METADATA_MAX = 180;

    private ScopeHeaders() {}

    /** Writes the scope to headers, except the timeout, which shrinks until the request is sent. */
    public static void write(CallScope scope, HeaderList headers) {
        writeWithoutMetadata(scope, headers);
        writeMetadata(scope, headers);
    }

    /** Like {@link #write}, for a third party. */
    public static void writeWithoutMetadata(CallScope scope, HeaderList headers) {
        if (!scope.requestId().isEmpty()) {
            headers.add(REQUEST_ID, scope.requestId());
        }
        writeTrace(scope, headers);
    }

    /** Replaces the trace headers with those of the scope. */
    public static void replaceTrace(CallScope scope, HeaderList headers) {
        headers.remove(TRACE_PARENT);
        headers.remove(TRACE_STATE);
        writeTrace(scope, headers);
    }

    /** Replaces the metadata header with that of the scope. */
    public static void replaceMetadata(CallScope scope, HeaderList headers) {
        headers.remove(BAGGAGE);
        writeMetadata(scope, headers);
    }

    private static void writeTrace(CallScope scope, HeaderList headers) {
        scope.traceParent().ifPresent(value -> headers.add(TRACE_PARENT, value));
        scope.traceState().ifPresent(value -> headers.add(TRACE_STATE, value));
    }

    private static void writeMetadata(CallScope scope, HeaderList headers) {
        if (!scope.metadata().isEmpty()) {
            headers.add(BAGGAGE, baggage(scope.metadata()));
        }
    }

    /** The time that is left, as the value of {@link #TIMEOUT}; never less than a millisecond. */
    public static String timeout(long leftNanos) {
        return Long.toString(Math.max(1, leftNanos / 1_000_000));
    }

    /** The caller's remaining time; empty if the header is missing or invalid. */
    public static OptionalLong timeoutNanos(HeaderList headers) {
        var millis = headers.get(TIMEOUT);
        if (millis != null) {
            return isNumber(millis, 9)
                    ? OptionalLong.of(Duration.ofMillis(Long.parseLong(millis)).toNanos())
                    : OptionalLong.empty();
        }
        var nanos = headers.get(TIMEOUT_NANOS);
        return nanos != null && isNumber(nanos, 18)
                ? OptionalLong.of(Long.parseLong(nanos))
                : OptionalLong.empty();
    }

    private static boolean isNumber(String text, int digitsMax) {
        return !text.isEmpty()
                && text.length() <= digitsMax
                && text.chars().allMatch(Character::isDigit);
    }

    /** The metadata of a request; members that are invalid are skipped. */
    public static Map<String, String> metadata(HeaderList headers) {
        if (headers.get(BAGGAGE) == null) {
            return Map.of();
        }
        var metadata = new LinkedHashMap<String, String>();
        for (var header : headers.all(BAGGAGE)) {
            for (var member : header.split(",", METADATA_MAX + 1)) {
                readMember(member, metadata);
            }
        }
        return Collections.unmodifiableMap(metadata);
    }

    private static void readMember(String member, Map<String, String> metadata) {
        var withoutProperties = member.split(";", 2)[0].strip();
        var equals = withoutProperties.indexOf('=');
        if (equals <= 0 || metadata.size() >= METADATA_MAX) {
            return;
        }
        var name = withoutProperties.substring(0, equals).strip();
        var value = withoutProperties.substring(equals + 1).strip();
        try {
            metadata.put(
                    name, URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException brokenEncoding) {
            // One wrong member is no reason to lose the others (W3C Baggage, 3.3.1).
        }
    }

    /** Metadata as the value of {@link #BAGGAGE}. */
    public static String baggage(Map<String, String> metadata) {
        var text = new StringBuilder();
        metadata.forEach((name, value) -> {
            text.append(text.isEmpty() ? "" : ",");
            text.append(Percent.encode(name)).append('=').append(Percent.encode(value));
        });
        return text.toString();
    }
}
