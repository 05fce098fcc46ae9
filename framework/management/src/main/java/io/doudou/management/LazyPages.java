package io.doudou.management;

import io.doudou.hosted.ProgramLoader;
import io.doudou.http.Handler;
import io.doudou.http.Surface;
import io.doudou.time.Ticker;

import java.util.Map;
import java.util.Objects;

/** Loads the management pages when the first one is requested, not at the start. Thread-safe. */
final class LazyPages {

    private final QueueOwner owner;
    private final RequestMetrics metrics;
    private final Health health;
    private final Ticker ticker;

    // Guarded by this.
    private Map<Page, Handler> handlers = Map.of();

    LazyPages(Surface.Mounted application, RequestMetrics metrics, Health health, Ticker ticker) {
        this.owner = QueueOwner.offered(application);
        this.metrics = metrics;
        this.health = health;
        this.ticker = ticker;
    }

    Handler handler(Page page) {
        var program = ProgramLoader.current();
        if (page == Page.PROMETHEUS && program != null && joinsScrape(program)) {
            return _ -> prometheus().page(program.metrics());
        }
        return request -> loaded(page).handle(request);
    }

    /** False for the pages that the warm-up mounts after those of the program. */
    private boolean joinsScrape(ProgramLoader program) {
        return program.metrics().putIfAbsent(program.program(), () -> prometheus().programText())
                == null;
    }

    private Prometheus prometheus() {
        return (Prometheus) loaded(Page.PROMETHEUS);
    }

    private synchronized Handler loaded(Page page) {
        if (handlers.isEmpty()) {
            handlers = PageHandlers.of(owner, metrics, health, ticker);
        }
        return Objects.requireNonNull(handlers.get(page));
    }
}
