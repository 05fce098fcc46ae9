package warehouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.doudou.app.Application;
import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.option.Settings;
import io.doudou.protocol.GrpcCapture;
import io.doudou.protocol.GrpcResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import warehouse.tracker.Issue;
import warehouse.tracker.IssueService;
import warehouse.tracker.IssueService.ListIssuesState;
import warehouse.tracker.IssueServiceClient;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs the code of the guides to gRPC and to third-party APIs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WarehouseTest {

    private static final String ISSUE = "{\"id\":7,\"title\":\"Slow start\",\"votes\":3}";

    /** The responses of the other companies; any other request gets a 404. */
    private static final Map<String, Canned> RESPONSES =
            Map.of(
                    "GET /issues", Canned.json("[" + ISSUE + "]"),
                    "POST /issues", Canned.json(ISSUE),
                    "GET /issues/7", Canned.json(ISSUE),
                    "PUT /issues/7", Canned.json(""),
                    "GET /report", new Canned("text/csv", "open,1\n"),
                    "GET /changes", new Canned("text/event-stream", "data: " + ISSUE + "\n\n"),
                    "GET /parcels/42.json", Canned.json("{\"id\":\"42\",\"place\":\"Bern\"}"));

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer others;
    private Application warehouse;
    private Application app;
    private IssueService issues;

    @BeforeAll
    void start() throws IOException {
        others = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        others.createContext("/", this::respond);
        others.start();
        warehouse = Application.onFreePort(Settings.none());
        warehouse.serve(StockRoutes.of(new Reserved())).start();
        var address = "http://127.0.0.1:" + others.getAddress().getPort();
        var environment =
                Map.of(
                        "TRACKER",
                        address,
                        "TRACKER_LOGIN",
                        "bearer secret",
                        "PARCELS",
                        address,
                        "WAREHOUSE",
                        warehouse.address().replaceFirst("http", "grpc"));
        app = Application.with(Settings.load(new String[0], environment, Path.of("")));
        issues = IssueServiceClient.of(app.client("tracker"));
    }

    @AfterAll
    void stop() {
        app.close();
        warehouse.close();
        others.stop(0);
    }

    @Test
    void aGeneratedClientCallsWithItsLogin() {
        // region: call
        var issues = IssueServiceClient.of(app.client("tracker"));
        var issue = issues.getIssue(7);
        // endregion

        assertThat(issue.title()).isEqualTo("Slow start");
        assertThat(requests).endsWith("Bearer secret GET /issues/7 ");
    }

    @Test
    void onlyTheParametersThatWereSetAreSent() {
        // region: options
        issues.listIssues();
        issues.listIssues(options -> options.state(ListIssuesState.OPEN).page(2));
        // endregion

        assertThat(requests)
                .endsWith(
                        "Bearer secret GET /issues ",
                        "Bearer secret GET /issues?state=open&page=2 ");
    }

    @Test
    void aBuilderTellsNullFromAbsent() {
        // region: builder
        issues.addIssue(Issue.builder().title("Slow start").build());
        issues.addIssue(Issue.builder().title("Slow start").assignee(null).build());
        // endregion

        assertThat(requests)
                .endsWith(
                        "Bearer secret POST /issues {\"title\":\"Slow start\"}",
                        "Bearer secret POST /issues {\"title\":\"Slow start\",\"assignee\":null}");
    }

    @Test
    void aMemberThatTheDocumentLacksIsSentBack() {
        // region: change
        var issue = issues.getIssue(7);
        issues.replaceIssue(7, issue.toBuilder().assignee("ada").build());
        // endregion

        assertThat(requests.getLast())
                .endsWith("{\"title\":\"Slow start\",\"assignee\":\"ada\",\"votes\":3}");
    }

    @Test
    void anErrorStatusIsAFault() {
        assertThat(find(7)).isPresent();
        assertThat(find(8)).isEmpty();
    }

    Optional<Issue> find(long id) {
        try {
            return Optional.of(issues.getIssue(id));
        } catch (Fault fault) {
            if (fault.status() == 404) {
                return Optional.empty();
            }
            throw fault;
        }
    }

    @Test
    void anotherMediaTypeHasItsOwnMethod() {
        // region: csv
        String csv = issues.reportAsCsv();
        // endregion

        assertThat(csv).isEqualTo("open,1\n");
    }

    @Test
    void eventsAreASource() {
        var titles = new ArrayList<String>();
        // region: events
        try (var changes = issues.watchIssues()) {
            for (var issue : changes) {
                titles.add(issue.title());
            }
        }
        // endregion

        assertThat(titles).containsExactly("Slow start");
    }

    @Test
    void anInterfaceOfYourOwnGetsAClient() {
        // region: parcels
        var parcel = ParcelServiceClient.of(app.client("parcels")).getParcel("42");
        // endregion

        assertThat(parcel.place()).isEqualTo("Bern");
    }

    @Test
    void theClientCallsOverGrpcAndReadsTrailers() {
        // region: client
        var stock = StockClient.of(app);
        var item = stock.getItem("tea");
        // endregion
        assertThat(item.count()).isEqualTo(12);

        // region: capture
        var capture = new GrpcCapture();
        var tea = capture.call(() -> stock.getItem("tea"));
        var shelf = capture.trailers().get("x-shelf");
        // endregion
        assertThat(tea).isEqualTo(item);
        assertThat(shelf).isEqualTo("B4");
    }

    @Test
    void aChosenGrpcCodeReachesTheClient() {
        assertThatThrownBy(() -> StockClient.of(app).addItem(new Stock.Delivery("tea", 1)))
                .isInstanceOfSatisfying(
                        Fault.class,
                        fault -> assertThat(GrpcCode.of(fault)).isEqualTo(GrpcCode.ABORTED));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var verb = exchange.getRequestMethod();
            var login = exchange.getRequestHeaders().getFirst("Authorization");
            var sent = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(login + " " + verb + " " + exchange.getRequestURI() + " " + sent);
            var canned = RESPONSES.get(verb + " " + exchange.getRequestURI().getPath());
            if (canned == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            exchange.getResponseHeaders().add("Content-Type", canned.type());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(canned.body().getBytes(UTF_8));
        }
    }

    private record Canned(String type, String body) {
        static Canned json(String body) {
            return new Canned("application/json", body);
        }
    }

    /** A stock that names its shelves, and takes no deliveries. */
    private static final class Reserved implements Stock {
        private final Stock stock = new Warehouse();

        @Override
        public Item getItem(String sku) {
            // region: trailer
            GrpcResponse.current().addTrailer("x-shelf", "B4");
            // endregion
            return stock.getItem(sku);
        }

        @Override
        public Item addItem(Delivery delivery) {
            // region: code
            throw GrpcCode.ABORTED.fault("stock.changed", "Try again.");
            // endregion
        }
    }
}
