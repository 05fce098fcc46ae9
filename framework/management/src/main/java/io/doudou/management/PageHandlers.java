package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.management.console.ConsoleAccess;
import io.doudou.management.console.ShownSettings;
import io.doudou.time.Ticker;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the handlers of all {@link Page}s of one application. */
final class PageHandlers {

    private final Surface.Mounted application;
    private final Health health;
    private final Documents documents;
    private final Prometheus prometheus;
    private final RegistryPage registry;
    private final EventsPage events;
    private final Optional<LogLevelPage> logLevels;
    private final ConsoleAccess access;
    private final ErrorExposure errors;
    private final ConsolePages console;

    private PageHandlers(QueueOwner owner, RequestMetrics metrics, Health health, Ticker ticker) {
        var application = owner.application();
        var registryView = application.roster();
        this.application = application;
        this.health = health;
        this.documents = new Documents(application);
        this.prometheus = new Prometheus(application, metrics, registryView, ticker);
        this.registry = new RegistryPage(registryView, () -> !application.isStopping(), ticker);
        this.events = new EventsPage(owner::withThoseBehind);
        this.logLevels = application.logLevels().map(LogLevelPage::new);
        this.access = new ConsoleAccess(ManagementOptions.ofConsole(application.settings()));
        this.errors = new ErrorExposure(application.settings());
        // The console asks each program by itself.
        var own = owner.program() == null ? events : new EventsPage(() -> List.of(owner));
        this.console = new ConsolePages(application, health, own, documents, ticker);
    }

    static Map<Page, Handler> of(
            QueueOwner owner, RequestMetrics metrics, Health health, Ticker ticker) {
        var handlers = new PageHandlers(owner, metrics, health, ticker);
        var all = new EnumMap<Page, Handler>(Page.class);
        for (var page : Page.values()) {
            all.put(page, handlers.handler(page));
        }
        return all;
    }

    private Handler handler(Page page) {
        return switch (page) {
            case INDEX, REGISTRY, CONFIG -> Assets.console(title());
            case CONSOLE_FILE -> Assets::consoleFile;
            case DOC -> Assets.documentation(title());
            case DOC_FILE -> Assets::documentationFile;
            case OPENAPI -> documents::version30;
            case OPENAPI_31 -> documents::version31;
            case SERVICES -> documents::services;
            case SERVICE_OPENAPI -> documents::ofService;
            case PROMETHEUS -> prometheus;
            case REGISTRY_JSON -> registry::json;
            case REGISTRY_EVENTS -> registry::events;
            case CONFIG_JSON ->
                    _ -> JsonResponse.of(200, new Json.Elements(ShownSettings.json(application)));
            case LOG_LEVEL -> request -> logLevels.orElseThrow().show(request);
            case CHANGE_LOG_LEVEL -> this::changeLogLevel;
            case DRAIN, UNDRAIN -> request -> drain(request, page == Page.DRAIN);
            case QUEUES ->
                    request -> JsonResponse.of(200, errors.shownTo(request, events.queues()));
            case FORGET_QUEUE -> ofDeadLetters(events::forget);
            case ADOPT_EVENTS -> ofDeadLetters(events::adopt);
            case DEAD_LETTERS -> ofDeadLetters(events::deadLetters);
            case DELETE_DEAD_LETTERS -> ofDeadLetters(events::delete);
            case REPLAY_DEAD_LETTERS -> ofDeadLetters(events::replay);
            case DEAD_LETTER_PROGRESS -> ofDeadLetters(events::progress);
            case MAP -> request -> console.get().map(request);
            case SERVICE -> request -> console.get().service(request);
            case HISTORY -> request -> console.get().history(request);
            case DOCUMENT -> request -> console.get().document(request);
            case SETTINGS -> request -> console.get().settings(request);
            case CONTRACTS -> request -> console.get().contracts(request);
            case TRACES -> request -> console.get().traces(request);
            case TRACE -> request -> console.get().trace(request);
            case SERVICE_LOG_LEVEL -> request -> console.get().changeLogLevel(request);
            case NODE_DEAD_LETTERS -> request -> console.get().deadLetters(request);
            case NODE_REPLAY -> request -> console.get().replay(request);
            case NODE_PROGRESS -> request -> console.get().progress(request);
            case THREADS -> request -> console.get().threads(request);
            case PROFILE -> request -> console.get().profile(request);
            case PEER -> request -> console.get().peer(request);
            case PROBLEM -> _ -> problem();
        };
    }

    private Response changeLogLevel(Request request) {
        access.requireTrusted(request);
        return logLevels.orElseThrow().change(request);
    }

    private Response drain(Request request, boolean isDrained) {
        access.requireTrusted(request);
        return health.drain(isDrained);
    }

    /** Dead letters hold users' data. */
    private Handler ofDeadLetters(Handler page) {
        return request -> {
            ConsoleAccess.requireSameOrigin(request);
            if (!access.isTrusted(request)) {
                throw new Fault(403, "events.no-login", ConsoleAccess.LOGIN_NEEDED);
            }
            return page.handle(request);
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
