package io.doudou.http.once;

import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.wire.ScopeHeaders;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code Idempotency-Key} of a request as it arrived, before the program's filters. A filter
 * may choose another key, but none of its changes leaves a call without the key that was sent.
 *
 * @param sent the values of the header
 * @param inherited those that also arrived as metadata: a service that passes its own caller's key
 *     on in that way sends it with all its calls, so it is the key of none
 */
public record ArrivedKey(List<String> sent, List<String> inherited) {

    private static final ScopedValue<ArrivedKey> CURRENT = ScopedValue.newInstance();

    /** Returns a handler that notes the key, and then runs the filters and the method. */
    public static Handler around(Handler filtered) {
        return request ->
                ScopedValue.where(CURRENT, of(request)).call(() -> filtered.handle(request));
    }

    /**
     * The key of a request that has passed the filters; empty if it has none.
     *
     * @throws io.doudou.fault.Fault 400 if it has several
     */
    static Optional<String> effective(Request request) {
        // A filter that continues on a thread of its own leaves only the request.
        var arrived = CURRENT.isBound() ? CURRENT.get() : of(request);
        var present = request.headers().all(IdempotencyKey.HEADER);
        var values = present.isEmpty() ? arrived.sent : present;
        if (values.size() > 1) {
            throw IdempotencyKey.invalid("must appear only once");
        }
        return values.stream().filter(value -> !arrived.inherited.contains(value)).findFirst();
    }

    private static ArrivedKey of(Request request) {
        var headers = FieldList.of(request.headers());
        var inherited =
                ScopeHeaders.metadata(headers).entrySet().stream()
                        .filter(entry -> entry.getKey().equalsIgnoreCase(IdempotencyKey.HEADER))
                        .map(Map.Entry::getValue);
        return new ArrivedKey(headers.all(IdempotencyKey.HEADER), inherited.toList());
    }
}
