package io.doudou.http.client;

import io.doudou.codec.ServiceShapes;
import io.doudou.http.Invocation;
import io.doudou.http.Outgoing;
import io.doudou.time.Ticker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** The methods of one service that a client has called. Thread-safe. */
final class CalledMethods {

    /** Further methods count as one: a hand-written call may have a new name each time. */
    private static final int METHODS_MAX = 1024;

    private static final Key FURTHER = new Key("", "", "");

    private final BiFunction<Key, BooleanSupplier, CalledMethod> create;
    private final Map<Key, CalledMethod> methods = new ConcurrentHashMap<>();

    CalledMethods(Peers peers, Balancing balancing, Ticker ticker) {
        this.create =
                (key, isFromProto) ->
                        new CalledMethod(key.procedure(), isFromProto, peers, balancing, ticker);
    }

    CalledMethod of(Outgoing request) {
        var procedure = request.invocation().map(Invocation::procedure).orElse("");
        var key = new Key(request.method(), request.name(), procedure);
        var known = methods.get(key);
        if (known != null) {
            return known;
        }
        var shapes = request.invocation().map(Invocation::shapes).orElse(ServiceShapes::none);
        return methods.computeIfAbsent(
                methods.size() < METHODS_MAX ? key : FURTHER,
                each -> create.apply(each, () -> shapes.get().isFromProto()));
    }

    private record Key(String verb, String name, String procedure) {}
}
