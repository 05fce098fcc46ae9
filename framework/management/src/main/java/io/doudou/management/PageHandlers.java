package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.management.recording.Recording;
import io.doudou.time.Ticker;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Creates the handlers of all {@link Page}s of one application. */
final class PageHandlers {

    private final Surface.Mounted application;
    private final Documents documents;
    private final Prometheus prometheus;
    private final RegistryPage registry;
    private final EventsPage events;
    private final Optional<LogLevelPage> logLevels;

    private PageHandlers(Surface.Mounted application, RequestMetrics metrics, Ticker ticker) {
        var registryView = application.roster();
        this.application = application;
        this.documents = new Documents(application);
        this.prometheus =
                new Prometheus(
                        metrics,
                        Recording.of(application)::calls,
                        registryView,
                        application::workers,
                        application::figures);
        this.registry = new RegistryPage(registryView, application::ready, ticker);
        this.events = new EventsPage(application);
        this.logLevels = application.logLevels().map(LogLevelPage::new);
    }

    static Map<Page, Handler> of(
            Surface.Mounted application, RequestMetrics metrics, Ticker ticker) {
        var handlers = new PageHandlers(application, metrics, ticker);
        var all = new EnumMap<Page, Handler>(Page.class);
        for (var page : Page.values()) {
            all.put(page, handlers.handler(page));
        }
        return all;
    }

    private Handler handler(Page page) {
        return switch (page) {
            case INDEX -> Assets.page("index.html", title());
            case DOC -> Assets.page("doc.html", title());
            case DOC_FILE -> Assets::file;
            case OPENAPI -> documents::version30;
            case OPENAPI_31 -> documents::version31;
            case SERVICES -> documents::services;
            case SERVICE_OPENAPI -> documents::ofService;
            case PROMETHEUS -> prometheus;
            case REGISTRY -> Assets.page("registry.html", title());
            case REGISTRY_JSON -> registry::json;
            case REGISTRY_EVENTS -> registry::events;
            case CONFIG -> Assets.page("config.html", title());
            case CONFIG_JSON -> new ConfigPage(application)::json;
            case LOG_LEVEL -> request -> logLevels.orElseThrow().show(request);
            case CHANGE_LOG_LEVEL -> request -> logLevels.orElseThrow().change(request);
            case QUEUES -> events::queues;
            case FORGET_QUEUE -> events::forget;
            case DEAD_LETTERS -> events::deadLetters;
            case DELETE_DEAD_LETTERS -> events::delete;
            case REPLAY_DEAD_LETTERS -> events::replay;
            case DEAD_LETTER_PROGRESS -> events::progress;
            case PROBLEM -> _ -> problem();
        };
    }

    /** {@code GDD_SERVICE_NAME}, else the names of all services. */
    private String title() {
        var chosen = application.settings().text("GDD_SERVICE_NAME").orElse("");
        if (!chosen.isBlank()) {
            return chosen;
        }
        var names = application.services().stream().map(Routes::service).distinct().toList();
        return names.isEmpty() ? "Doudou" : String.join(", ", names);
    }

    /**
     * The compiler's error while the sources do not compile. In development, pages poll this every
     * second; otherwise the status is 204, and they stop.
     */
    private Response problem() {
        if (!application.live()) {
            return Response.noContent();
        }
        var text = application.problem().orElse("");
        return Response.of(200, "text/plain; charset=utf-8", text.getBytes(UTF_8));
    }
}
