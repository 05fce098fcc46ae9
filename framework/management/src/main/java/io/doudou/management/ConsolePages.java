package io.doudou.management;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Surface;
import io.doudou.management.console.Console;
import io.doudou.management.console.OwnPages;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;

/**
 * Creates the console when it is first used, not when metrics are scraped, and gives it the content
 * of this node's pages. Thread-safe.
 */
final class ConsolePages implements OwnPages {

    private final Surface.Mounted application;
    private final Health health;
    private final EventsPage events;
    private final Documents documents;
    private final Ticker ticker;

    // Guarded by this.
    private @Nullable Console console;

    ConsolePages(
            Surface.Mounted application,
            Health health,
            EventsPage events,
            Documents documents,
            Ticker ticker) {
        this.application = application;
        this.health = health;
        this.events = events;
        this.documents = documents;
        this.ticker = ticker;
    }

    synchronized Console get() {
        if (console == null) {
            var settings = ManagementOptions.ofConsole(application.settings());
            console = new Console(application, settings, this, ticker);
        }
        return console;
    }

    @Override
    public Json health() throws InterruptedException {
        return health.detailed();
    }

    @Override
    public Json queues() {
        return events.queues();
    }

    @Override
    public Json document(String service) throws IOException {
        return documents.ofName(service);
    }

    @Override
    public Json deadLetters(String query) throws Exception {
        return content(events::deadLetters, query);
    }

    @Override
    public Json replay(String query) throws Exception {
        return content(events::replay, query);
    }

    @Override
    public Json progress(String query) throws Exception {
        return content(events::progress, query);
    }

    /** Calls a page that reads only its query, and responds with JSON. */
    private static Json content(Handler page, String query) throws Exception {
        var request =
                new Request(
                        "GET",
                        "/",
                        query,
                        Map.of(),
                        new FieldList(),
                        Response.NO_BODY,
                        "memory",
                        "http");
        return TreeParser.lenient().parse(((Body.Bytes) page.handle(request).body()).content());
    }
}
