package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.call.once.OnceScope;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.wire.ScopeHeaders;

import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives a call of a method with {@link io.doudou.service.Once} the key of all its attempts.
 *
 * @param given by the program; empty if the client chooses it
 * @param beforeRandom gets the name of a call that has no attempt around it, and may refuse it
 */
record CallKey(String given, Consumer<String> beforeRandom) {

    static CallKey of(String given) {
        try {
            var _ = IdempotencyKey.parse(given);
            return new CallKey(given, _ -> {});
        } catch (Fault invalid) {
            throw new IllegalArgumentException(invalid.detail(), invalid);
        }
    }

    /** Adds the program's key, unless a parameter has set one. */
    void addTo(Outgoing request, Call call) {
        if (call.isOnce()) {
            if (!given.isEmpty() && request.headers().get(IdempotencyKey.HEADER) == null) {
                request.headers().set(IdempotencyKey.HEADER, given);
            }
            removeInherited(request);
        } else if (!given.isEmpty()) {
            throw new IllegalStateException(
                    request.name()
                            + " would ignore the idempotency key: give the method @Once, or call"
                            + " it with a client that has no key");
        }
    }

    /** Sends a request. If it lacks its key, that follows from the work around it, or is random. */
    NodeResponse send(String service, Outgoing request, Call call, Supplier<NodeResponse> sending) {
        var response = sendWithKey(service, request, call, sending);
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            OnceScope.current()
                    .ifPresent(it -> it.noteWrite(service, request.name(), call.isOnce()));
        }
        return response;
    }

    private NodeResponse sendWithKey(
            String service, Outgoing request, Call call, Supplier<NodeResponse> sending) {
        if ((request.idempotent() && !call.isOnce())
                || request.headers().get(IdempotencyKey.HEADER) != null) {
            return sending.get();
        }
        var outer = OnceScope.current();
        if (!call.isOnce()) {
            outer.ifPresent(it -> it.noteUnsafeCall(request.name() + " of " + service));
            return sending.get();
        }
        if (outer.isEmpty()) {
            beforeRandom.accept(request.name() + " of " + service);
        }
        Function<String, NodeResponse> withKey =
                key -> {
                    request.headers().set(IdempotencyKey.HEADER, key);
                    return sending.get();
                };
        var slots = outer.flatMap(it -> it.slots(route(request) + " of " + service));
        // The key of an anonymous caller protects its result, so it must not be guessable.
        return slots.isPresent()
                ? slots.get().call(withKey, fault -> fault.code().equals(IdempotencyKey.REUSED))
                : withKey.apply(UUID.randomUUID().toString());
    }

    /** Verb and path stay the same when the method is renamed. */
    private static String route(Outgoing request) {
        var meant = request.headers().get(MeantRoute.HEADER);
        return meant == null ? request.name() : MeantRoute.route(meant);
    }

    /** A node ignores a key that is also metadata, as it is after an RPC call with one. */
    private static void removeInherited(Outgoing request) {
        var metadata = CallScope.current().metadata();
        if (metadata.containsKey(IdempotencyKey.HEADER)) {
            var others = new LinkedHashMap<>(metadata);
            others.keySet().removeIf(IdempotencyKey.HEADER::equalsIgnoreCase);
            request.headers().remove(ScopeHeaders.BAGGAGE);
            if (!others.isEmpty()) {
                request.headers().add(ScopeHeaders.BAGGAGE, ScopeHeaders.baggage(others));
            }
        }
    }
}
