package io.doudou.management;

import io.doudou.fault.Fault;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.registry.Roster;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Shows the registry view: as JSON for programs, and as events for the page and other watchers. A
 * successful read is cached for {@link RegistryEvents#POLL_INTERVAL}, however many clients watch,
 * and nothing is read while none does. Thread-safe; the lock guards the last snapshot.
 */
final class RegistryPage {

    /** The most watchers, because each needs a connection and a thread that mostly sleeps. */
    static final int WATCHERS_MAX = 64;

    private final Roster registryView;
    private final BooleanSupplier isOpen;
    private final Ticker ticker;
    private final Semaphore watcherPermits = new Semaphore(WATCHERS_MAX);
    private @Nullable RegistrySnapshot last;
    private long lastNanos;

    /**
     * @param isOpen false when the application stops, which ends all event streams
     */
    RegistryPage(Roster registryView, BooleanSupplier isOpen, Ticker ticker) {
        this.registryView = registryView;
        this.isOpen = isOpen;
        this.ticker = ticker;
    }

    /** The content of the page as JSON. */
    Response json(Request request) {
        return JsonResponse.of(200, snapshot().tree());
    }

    /** The changes of the page as server-sent events. */
    Response events(Request request) {
        if (!watcherPermits.tryAcquire()) {
            throw new Fault(
                    503,
                    "registry.watchers",
                    "The limit of %s watchers is reached; poll registry.json instead."
                            .formatted(WATCHERS_MAX));
        }
        var events = new RegistryEvents(this::snapshot, ticker, isOpen, watcherPermits::release);
        return Response.stream("text/event-stream", events)
                .with("Cache-Control", "no-store")
                // Proxies that buffer responses pass this one on at once.
                .with("X-Accel-Buffering", "no");
    }

    /** The last snapshot, if it is not older than one poll; otherwise a new one. */
    synchronized RegistrySnapshot snapshot() {
        var nowNanos = ticker.nanos();
        var known = last;
        if (known == null || nowNanos - lastNanos >= RegistryEvents.POLL_INTERVAL.toNanos()) {
            known = RegistrySnapshot.of(registryView, ticker.now());
            last = known;
            lastNanos = nowNanos;
        }
        return known;
    }
}
