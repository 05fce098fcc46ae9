package io.doudou.http.client;

import io.doudou.http.text.OnceRoutes;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The routes that take effect once at a node whose registry does not tell, as the node has said.
 * The address may lead to another node at any time, so each request that relies on a promise also
 * {@linkplain OnceRoutes#EXPECTATION expects} it. Thread-safe.
 */
final class OncePromises {

    /** After this time a node is asked again, because it may have been updated. */
    private static final long REFUSAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final Set<String> given = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> refusedAt = new ConcurrentHashMap<>();

    /** Whether the node has promised it, or does so now. */
    boolean ask(String route, long now, BooleanSupplier question) {
        if (given.contains(route)) {
            return true;
        }
        var refusal = refusedAt.get(route);
        if (refusal != null && now - refusal < REFUSAL_NANOS) {
            return false;
        }
        if (question.getAsBoolean()) {
            given.add(route);
            return true;
        }
        withdraw(route, now);
        return false;
    }

    void withdraw(String route, long now) {
        refusedAt.put(route, now);
        given.remove(route);
    }
}
