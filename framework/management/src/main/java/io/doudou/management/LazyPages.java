package io.doudou.management;

import io.doudou.http.Handler;
import io.doudou.http.Surface;
import io.doudou.time.Ticker;

import java.util.Map;
import java.util.Objects;

/** Loads the management pages when the first one is requested, not at the start. Thread-safe. */
final class LazyPages {

    private final Surface.Mounted application;
    private final RequestMetrics metrics;
    private final Health health;
    private final Ticker ticker;

    // Guarded by this.
    private Map<Page, Handler> handlers = Map.of();

    LazyPages(Surface.Mounted application, RequestMetrics metrics, Health health, Ticker ticker) {
        this.application = application;
        this.metrics = metrics;
        this.health = health;
        this.ticker = ticker;
    }

    Handler handler(Page page) {
        return request -> loaded(page).handle(request);
    }

    private synchronized Handler loaded(Page page) {
        if (handlers.isEmpty()) {
            handlers = PageHandlers.of(application, metrics, health, ticker);
        }
        return Objects.requireNonNull(handlers.get(page));
    }
}
