package io.doudou.management.recording;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.doudou.app.Application;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.PublisherAware;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DatabaseSpans;
import io.doudou.call.RecordedStep;
import io.doudou.call.SpanRecorder;
import io.doudou.call.Uninterruptible;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Fault;
import io.doudou.health.Resource;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.management.recording.Span.Kind;
import io.doudou.management.recording.TraceQuery.View;
import io.doudou.option.Settings;
import io.doudou.stream.Source;
import io.doudou.system.ServiceIdentities;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Real applications record their requests, calls, events, jobs and statements. */
class RecordingTest {

    private static final System.Logger LOG = System.getLogger("com.shop.Orders");
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    private final ArrayDeque<Application> applications = new ArrayDeque<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        http.close();
        applications.forEach(Application::close);
    }

    @Test
    void a401IsAnErrorForAServiceButNotForAUser() throws Exception {
        var stock = application().serve(service("stock", _ -> Response.of(401)));
        var ofStock = RecordingProbe.start(stock);
        var shop = application("STOCK", stock.address());
        var client = shop.client("stock");
        Handler asItself =
                _ -> {
                    Caller.PROGRAM.run(() -> call(client, "stock"));
                    return Response.noContent();
                };
        var ofShop = RecordingProbe.start(shop.serve(service("shop", asItself)));

        get(shop, "/shop/1", "X-Request-ID", "own");
        get(stock, "/stock/1", "X-Request-ID", "user");
        var signed =
                HttpRequest.newBuilder(URI.create(stock.address() + "/stock/1"))
                        .headers("X-Request-ID", "signed", ServiceIdentities.HEADER, "withdrawn");
        http.send(signed.build(), BodyHandlers.discarding());

        eventually(() ->
                !ofStock.trace("signed").isEmpty()
                        && !ofStock.trace("user").isEmpty()
                        && ofShop.trace("own").size() == 2);
        assertThat(ofShop.trace("own")).extracting(Span::failed).containsExactly(false, true);
        assertThat(ofStock.trace("user")).extracting(Span::failed).containsExactly(false);
        assertThat(ofStock.trace("signed")).extracting(Span::failed).containsExactly(true);
    }

    @Test
    void aFailureIsOneTraceAcrossNodesWithoutTheValuesOfTheRequest() throws Exception {
        var headers = new CopyOnWriteArrayList<String>();
        var stock =
                application()
                        .serve(
                                service(
                                        "stock",
                                        request -> {
                                            headers.addAll(request.headers().all("traceparent"));
                                            LOG.log(Level.INFO, "counting {0}", "shelves");
                                            throw new IllegalStateException("no shelf");
                                        }));
        var ofStock = RecordingProbe.start(stock);
        var shop = application("STOCK", stock.address());
        var ofShop =
                RecordingProbe.start(shop.serve(forwarding("shop", shop.client("stock"), "stock")));

        assertThat(get(shop, "/shop/secret?card=secret", "X-Request-ID", "r-1")).isEqualTo(500);

        var spans = new ArrayList<>(ofShop.trace("r-1"));
        spans.addAll(ofStock.trace(spans.getFirst().traceId()));
        assertThat(spans)
                .extracting(
                        Span::kind,
                        Span::service,
                        Span::route,
                        Span::status,
                        Span::faultCode,
                        Span::failed)
                .containsExactly(
                        tuple(Kind.REQUEST, "shop", "GET /shop/{id}", 500, "internal", true),
                        tuple(Kind.CALL, "shop", "", 500, "internal", true),
                        tuple(Kind.REQUEST, "stock", "GET /stock/{id}", 500, "", true));
        assertIsChain(spans);
        var cause = spans.getLast();
        assertThat(cause.failure().orElseThrow().stackTrace())
                .startsWith("java.lang.IllegalStateException: no shelf\n\tat ");
        assertThat(cause.logs()).extracting(Span.Log::message).containsExactly("counting shelves");
        assertThat(spans.toString()).doesNotContain("secret");
        assertThat(headers).singleElement().asString().startsWith("00-" + cause.traceId());
        assertThat(ofShop.search(new TraceQuery(View.FAILED, "", "shop", "stock", "", "5xx", 9)))
                .extracting(TraceSummary::requestId)
                .containsExactly("r-1");
        assertThat(ofShop.search(new TraceQuery(View.RECENT, "/shop/", "", "", "", "404", 9)))
                .isEmpty();
        assertThat(ofShop.edges())
                .extracting(Edge::kind, Edge::from, Edge::to, edge -> edge.traffic().errors())
                .containsExactly(tuple(Edge.Kind.OUTSIDE, "shop", "stock", 1L));
        assertThat(ofShop.load().inFlight()).isZero();
        assertThat(text(shop, "/go-doudou/prometheus"))
                .contains(
                        "doudou_calls_total{service=\"shop\",target=\"stock\",method=\"Get\",status=\"5xx\"}"
                            + " 1")
                .contains(
                        "doudou_call_duration_seconds_count{service=\"shop\",target=\"stock\",method=\"Get\"}"
                            + " 1");
        assertThat(get(shop, "/health/ready", "X-Request-ID", "probe")).isEqualTo(200);
        assertThat(ofShop.search(TraceQuery.of(View.RECENT, 9))).hasSize(1);
    }

    @Test
    void theTraceParentOfACallerNamesTheTraceAndIsPassedOnUnchanged() throws Exception {
        var received = new CopyOnWriteArrayList<String>();
        var stock =
                application()
                        .serve(
                                service(
                                        "stock",
                                        request -> {
                                            received.addAll(request.headers().all("traceparent"));
                                            return Response.noContent();
                                        }));
        var ofStock = RecordingProbe.start(stock);
        var shop = application("STOCK", stock.address());
        shop.serve(forwarding("shop", shop.client("stock"), "stock")).start();
        var parent = "00-" + TRACE + "-00f067aa0ba902b7-00";

        get(shop, "/shop/1", "traceparent", parent);

        assertThat(received).containsExactly(parent);
        assertThat(ofStock.trace(TRACE)).hasSize(1);
    }

    @Test
    void theOtherNodesPartOfAFailedTraceSurvivesAFlood() throws Exception {
        var stock = application().serve(service("stock", _ -> Response.noContent()));
        var ofStock = RecordingProbe.start(stock);
        var shop = application("STOCK", stock.address());
        var client = shop.client("stock");
        shop.serve(
                        service(
                                "shop",
                                _ -> {
                                    call(client, "stock");
                                    throw new Fault(500, "late", "After the call.");
                                }))
                .start();
        // The first requests of a process are slow, and would be kept for that reason.
        for (int i = 0; i < 20; i++) {
            call(client, "stock");
        }

        get(shop, "/shop/1", "X-Request-ID", "rare");
        call(client, "stock");
        for (int i = 0; i < 1100; i++) {
            call(client, "stock");
        }

        assertThat(ofStock.trace("rare")).extracting(Span::status).containsExactly(204);
    }

    @Test
    void eachServiceOfOneProcessOwnsItsEdgesEventsAndJobs() throws Exception {
        var app = application();
        var clock = new ManualTicker();
        openShop(app, clock);
        openStock(app);
        openMail(app);
        var recording = RecordingProbe.start(app);
        var edges =
                List.of(
                        tuple(Edge.Kind.DELIVERY, "sold", "mail"),
                        tuple(Edge.Kind.CALL, "shop", "stock"),
                        tuple(Edge.Kind.DATABASE, "stock", "h2:mem:stock"),
                        tuple(Edge.Kind.PUBLICATION, "stock", "sold"));
        assertThat(recording.edges())
                .extracting(Edge::kind, Edge::from, Edge::to)
                .containsExactlyInAnyOrderElementsOf(edges);
        clock.awaitSleepers(1);
        var due = Recorder.micros(clock.now().plusSeconds(10));
        assertThat(recording.jobs())
                .containsExactly(
                        new JobState("sale", "shop", "every 10s", false, 0, 0, false, "", due));

        clock.advance(Duration.ofSeconds(10));

        eventually(() -> !recording.jobs().getFirst().lastTraceId().isEmpty());
        var trace = recording.jobs().getFirst().lastTraceId();
        eventually(() -> recording.trace(trace).size() == 6);
        var spans = new ArrayList<>(recording.trace(trace));
        assertThat(spans)
                .extracting(Span::kind, Span::service)
                .containsExactly(
                        tuple(Kind.JOB, "shop"),
                        tuple(Kind.CALL, "shop"),
                        tuple(Kind.REQUEST, "stock"),
                        tuple(Kind.STATEMENT, "stock"),
                        tuple(Kind.PUBLICATION, "stock"),
                        tuple(Kind.DELIVERY, "mail"));
        assertThat(spans.remove(3).attributes()).containsEntry("sql", "select ?");
        assertIsChain(spans);
        assertThat(recording.edges())
                .allMatch(edge -> edge.traffic().count() == 1)
                .extracting(Edge::kind, Edge::from, Edge::to)
                .containsExactlyInAnyOrderElementsOf(edges);
        assertThat(recording.services())
                .extracting(
                        ServedService::name, each -> each.methods().getFirst().traffic().count())
                .containsExactly(tuple("shop", 0L), tuple("stock", 1L), tuple("mail", 0L));
    }

    @Test
    void aQueueWithTheNameOfAServiceBelongsToItWhereverItIsSubscribed() {
        var app = application();
        app.serve(service("shop", _ -> Response.noContent()))
                .subscribe(Listeners.none().on("paid", _ -> {}).queue("mail"))
                .serve(service("mail", _ -> Response.noContent()));

        assertThat(RecordingProbe.start(app).edges())
                .extracting(Edge::from, Edge::to)
                .containsExactly(tuple("paid", "mail"));
    }

    @Test
    void thePlaceOfASubscriptionInTheCodeDoesNotMatter() {
        var app = application("GDD_SERVICE_NAME", "all");
        openMail(app);
        app.serve(service("membersvc", _ -> Response.noContent()))
                .subscribe(Listeners.none().on("late", _ -> {}).queue("members"))
                .subscribe(Listeners.none().on("paid", _ -> {}));

        assertThat(RecordingProbe.start(app).edges())
                .extracting(Edge::from, Edge::to)
                .containsExactlyInAnyOrder(
                        tuple("sold", "mail"), tuple("late", "membersvc"), tuple("paid", "all"));
    }

    private static void openShop(Application app, Ticker clock) {
        var stock = app.client("stock");
        var job =
                Job.of("sale", Schedule.every(Duration.ofSeconds(10)), () -> call(stock, "stock"));
        app.serve(service("shop", _ -> Response.noContent())).job(job.by(clock));
    }

    private static void openStock(Application app) {
        var database = app.use(new OneStatement());
        var broker = app.broker();
        PublisherAware.tell(broker, "sold");
        app.serve(
                service(
                        "stock",
                        _ -> {
                            // On another thread, as a handler may work.
                            Uninterruptible.call(database::run);
                            broker.publish("sold", Message.of(new byte[0]));
                            return Response.noContent();
                        }));
    }

    private static void openMail(Application app) {
        app.subscribe(Listeners.none().on("sold", _ -> {}).queue("mail"))
                .serve(service("mail", _ -> Response.noContent()));
    }

    @Test
    void aStoredMessageThatIsPublishedLaterStaysInItsTraceAndService() throws Exception {
        var stored = new CopyOnWriteArrayList<Message>();
        var app = application().serve(service("mail", _ -> Response.noContent()));
        app.serve(
                service(
                        "shop",
                        _ -> {
                            stored.add(Message.of(new byte[0]).sentIn(CallScope.current()));
                            return Response.noContent();
                        }));
        var recording = RecordingProbe.start(app);
        get(app, "/shop/1", "X-Request-ID", "r-2");

        var message = stored.getFirst();
        message.scope()
                .call(() -> {
                    app.broker().publish("sold", message);
                    return message;
                });

        assertThat(message.scope().metadata()).isEmpty();
        assertThat(recording.trace("r-2"))
                .extracting(Span::service)
                .containsExactly("shop", "shop");
        assertIsChain(recording.trace("r-2"));
    }

    @Test
    void switchedOffItRecordsAndSendsNothing() throws Exception {
        var steps = new CopyOnWriteArrayList<Boolean>();
        var app =
                application("GDD_MANAGE_RECORD", "false")
                        .serve(
                                service(
                                        "shop",
                                        _ -> {
                                            steps.add(RecordedStep.of(CallScope.current()) != null);
                                            return Response.noContent();
                                        }));
        var recording = RecordingProbe.start(app);

        get(app, "/shop/1", "X-Request-ID", "r-3");

        assertThat(steps).containsExactly(false);
        assertThat(recording.isOn()).isFalse();
        assertThat(recording.services().getFirst().methods()).hasSize(1);
    }

    @Test
    void aStreamThatEndsWithAFaultIsCountedByItOnBothSides() throws Exception {
        JsonCodec<Integer> numbers =
                JsonCodec.of(JsonReader::intValue, (out, value) -> out.value((long) value));
        Handler breaking =
                request ->
                        Response.items(
                                request,
                                numbers,
                                Source.<Integer>of(() ->
                                        Stream.of(1, 0).map(divisor -> 1 / divisor).iterator()));
        var stock =
                application()
                        .serve(
                                Routes.of("stock", getClass())
                                        .route(
                                                Route.of("Watch", "GET", "/watch", breaking)
                                                        .producing(MediaType.ITEMS)));
        var ofStock = RecordingProbe.start(stock);
        var shop = application("STOCK", stock.address());
        var ofShop = RecordingProbe.start(shop.serve(service("shop", _ -> Response.noContent())));

        try (var values = shop.client("stock").items(Call.of("Watch", "GET", "/watch"), numbers)) {
            assertThat(values.next()).isEqualTo(1);
            assertThat(catchThrowable(values::next)).isInstanceOf(Fault.class);
        }

        assertThat(ofShop.calls().getFirst().statuses()).isEqualTo(Map.of("5xx", 1L));
        eventually(
                () -> ofStock.services().getFirst().methods().getFirst().traffic().errors() == 1);
    }

    @Test
    void aQueryValueReachesNoTraceThroughAnExceptionOfTheJdk() throws Exception {
        Handler parsing =
                request ->
                        Response.of(NumberFormat.getInstance().parse(request.query()).intValue());
        var app = application().serve(service("shop", parsing));
        var recording = RecordingProbe.start(app);

        get(app, "/shop/1?hunter2", "X-Request-ID", "r-4");

        assertThat(recording.trace("r-4").toString())
                .contains("ParseException", "RecordingTest.java")
                .doesNotContain("hunter2");
    }

    private static void assertIsChain(List<Span> spans) {
        assertThat(spans.getFirst().parentId()).isEmpty();
        for (int i = 1; i < spans.size(); i++) {
            assertThat(spans.get(i).traceId()).isEqualTo(spans.getFirst().traceId());
            assertThat(spans.get(i).parentId()).isEqualTo(spans.get(i - 1).id());
        }
    }

    private Application application() {
        return application("GDD_MANAGE_RECORD", "true");
    }

    private Application application(String name, String value) {
        var environment = Map.of("GDD_DEFAULTS", "0.3.0", "GDD_MANAGE_ENABLE", "true", name, value);
        var application =
                Application.onFreePort(
                        Settings.load(new String[0], environment, Path.of("no-such-folder")));
        applications.push(application);
        return application;
    }

    private static Routes service(String name, Handler handler) {
        return Routes.of(name, RecordingTest.class)
                .route(Route.of("Get", "GET", "/" + name + "/{id}", handler));
    }

    private static Routes forwarding(String name, ServiceClient client, String target) {
        return service(
                name,
                _ -> {
                    call(client, target);
                    return Response.noContent();
                });
    }

    private static void call(ServiceClient client, String target) {
        client.none(Call.of("Get", "GET", "/" + target + "/secret"));
    }

    private int get(Application app, String path, String header, String value) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + path)).header(header, value);
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    private String text(Application app, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(app.address() + path));
        return http.send(request.build(), BodyHandlers.ofString()).body();
    }

    /** Reports a statement as a database does. */
    private static final class OneStatement implements Resource {

        private final List<SpanRecorder> recorders = new ArrayList<>();

        @Override
        public void recordSpans(SpanRecorder recorder) {
            recorders.add(((DatabaseSpans) recorder).of("h2:mem:stock"));
        }

        boolean run() {
            recorders.forEach(
                    each -> each.begin("select", Map.of("db.query.text", "select ?")).close());
            return true;
        }

        @Override
        public void close() {}
    }
}
