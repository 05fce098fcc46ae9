package io.doudou.console;

import static io.doudou.testkit.Eventually.eventually;

import static java.lang.System.Logger.Level.INFO;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.call.login.ConsoleToken;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.data.Database;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;
import io.doudou.testkit.Browser;
import io.doudou.testkit.FreePort;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A small system for the console to show: one node for each service, joined by gossip on loopback.
 * A checkout goes from the storefront through orders and billing to the ledger, which accepts only
 * {@link #GOOD_CARD}.
 */
final class Bookshop implements AutoCloseable {

    static final String GOOD_CARD = "4111";

    private static final System.Logger LOG = System.getLogger("bookshop");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final StoredCatalog catalog;

    /** How many of the next mails cannot be sent. */
    final AtomicInteger failingMails = new AtomicInteger();

    private final String seedPort = String.valueOf(FreePort.find());
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Application> nodes = new ArrayList<>();
    private final AtomicLong entries = new AtomicLong(1040);
    private final Path folder;
    private final Application storefront;
    private final Application mail;

    /** Starts the system; {@code folder} has no {@code .env} file. */
    Bookshop(Path folder) throws Exception {
        this.folder = folder;
        storefront = startStorefront();
        var books = node("catalog", Map.of());
        catalog = new StoredCatalog(books.use(Database.at("jdbc:h2:mem:books")));
        books.serve(CatalogRoutes.of(catalog)).start();
        startOrders();
        var billing = node("billing", Map.of());
        var ledger = LedgerClient.of(billing);
        billing.serve(BillingRoutes.of(ledger::postEntry)).start();
        node("ledger", Map.of("GDD_LOG_LEVEL", "debug")).serve(LedgerRoutes.of(this::book)).start();
        mail = startMail();
        eventually(PATIENCE, () -> checkOut(GOOD_CARD) == 200 && get("/book?id=1") == 200);
        eventually(PATIENCE, () -> api("map").at("answered").text().equals("6"));
    }

    private Application startStorefront() {
        var app = node("storefront", Map.of("GDD_MEM_PORT", seedPort));
        var front = new Front(CatalogClient.of(app), OrdersClient.of(app), AdvisorClient.of(app));
        return app.serve(StorefrontRoutes.of(front)).start();
    }

    private void startOrders() {
        var app = node("orders", Map.of());
        var books = CatalogClient.of(app);
        var billing = BillingClient.of(app);
        var events = OrderEventsTopics.publisher(app.broker());
        Orders orders =
                (book, card) -> {
                    LOG.log(INFO, "Ordering " + books.getTitle(book));
                    long entry = billing.postCharge(card);
                    events.placed(new OrderEvents.Placed(book));
                    return entry;
                };
        app.serve(OrdersRoutes.of(orders)).start();
    }

    private long book(String card) {
        LOG.log(INFO, "Booking a payment from account " + card);
        if (!card.equals(GOOD_CARD)) {
            throw new IllegalStateException("account " + card + " is closed");
        }
        return entries.incrementAndGet();
    }

    private Application startMail() {
        OrderEvents sender =
                _ -> {
                    if (failingMails.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                        throw new IllegalStateException("the mailbox is full");
                    }
                };
        var listeners = OrderEventsTopics.of(sender).queue("mail");
        return node("mail", Map.of())
                .serve(MailRoutes.of(() -> "shop@example.org"))
                .subscribe(listeners.options(usual -> usual.attempts(1)))
                .job(Job.of("newsletter", Schedule.every(Duration.ofHours(24)), () -> {}))
                .start();
    }

    /** Starts the service that is otherwise missing; the caller may close it. */
    Application startAdvisor() throws Exception {
        var app = node("advisor", Map.of()).serve(AdvisorRoutes.of(() -> "Emma")).start();
        eventually(PATIENCE, () -> get("/advice") == 200);
        return app;
    }

    private Application node(String name, Map<String, String> own) {
        var settings = new HashMap<String, String>();
        settings.put("GDD_SERVICE_NAME", name);
        settings.put("GDD_SERVICE_VERSION", "1.4.2");
        settings.put("GDD_HOST", "127.0.0.1");
        settings.put("GDD_BROKER", "http");
        settings.put("GDD_MODE", "micro");
        settings.put("GDD_MEM_NAME", name);
        settings.put("GDD_MEM_HOST", "127.0.0.1");
        settings.put("GDD_MEM_BIND", "127.0.0.1");
        settings.put("GDD_MEM_SEED", nodes.isEmpty() ? "" : "127.0.0.1:" + seedPort);
        settings.put("GDD_MANAGE_ENABLE", "true");
        settings.put("GDD_MANAGE_PEER_TIMEOUT", "1m");
        settings.put("GDD_MANAGE_TRUST_LOOPBACK", "false");
        settings.putAll(own);
        var app = Application.onFreePort(Settings.load(new String[0], settings, folder));
        nodes.add(app);
        return app;
    }

    /** The address of the console, on the node of the storefront. */
    String console() {
        return storefront.address() + "/go-doudou/";
    }

    /** Opens the address that a node prints at its start. */
    void logIn(Browser browser) throws Exception {
        browser.open(console() + "#token=" + ConsoleToken.ofUser());
        browser.await("location.hash === '#/'");
    }

    /** A response of the console's API. */
    Json api(String path) throws Exception {
        return TreeParser.lenient().parse(send("GET", console() + "api/" + path).body());
    }

    /** The status of a request to the storefront. */
    int get(String path) throws Exception {
        return send("GET", storefront.address() + path).statusCode();
    }

    int checkOut(String card) throws Exception {
        var path = "/checkout?book=1&card=" + URLEncoder.encode(card, UTF_8);
        return send("POST", storefront.address() + path).statusCode();
    }

    /** Publishes an order on the node that subscribes to it. */
    void announceOrder() {
        OrderEventsTopics.publisher(mail.broker()).placed(new OrderEvents.Placed(1));
    }

    private HttpResponse<String> send(String method, String address) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(address))
                        .header(ConsoleToken.HEADER, ConsoleToken.ofUser());
        return client.send(
                request.method(method, BodyPublishers.noBody()).build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.close();
        nodes.reversed().forEach(Application::close);
    }

    private record Front(Catalog catalog, Orders orders, Advisor advisor) implements Storefront {

        @Override
        public String getBook(long id) {
            return catalog.getTitle(id);
        }

        @Override
        public String getSearch(String words) {
            return catalog.getMatch(words);
        }

        @Override
        public String getAdvice() {
            return advisor.getTip();
        }

        @Override
        public long postCheckout(long book, String card) {
            return orders.postOrder(book, card);
        }
    }
}
