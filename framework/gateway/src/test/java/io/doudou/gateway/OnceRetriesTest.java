package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.gateway.Payments.Payment;
import io.doudou.http.Attempt;
import io.doudou.http.ClientOptions;
import io.doudou.http.Passing;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.client.RawNode;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Typed clients and the gateway repeat a call only among nodes that promise {@code @Once}. */
@SuppressWarnings("deprecation") // Backbone
class OnceRetriesTest {

    private static final String KEY = "Idempotency-Key";

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    @AutoClose private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Backbone BACKBONE = Backbone.inMemory();
    private static final List<Application> ON_BACKBONE = new ArrayList<>();
    private static final Bank BANK = new Bank();

    /** Makes the next node fail after its method has committed. */
    private static final AtomicBoolean FAILS_AFTER_COMMIT = new AtomicBoolean();

    /** The nodes that have got a request, by their labels. */
    private static final List<String> REACHED = new CopyOnWriteArrayList<>();

    private static Application front;
    private static Application overTransport;
    private static Application single;
    private static volatile Consumer<Attempt> afterAttempt = _ -> {};

    @BeforeAll
    static void start() {
        var routes = PaymentsRoutes.of(BANK);
        front =
                CLUSTER.join(
                        Map.of(
                                "GDD_CLIENT_TIMEOUT",
                                "1m",
                                "GDD_CORS_ORIGINS",
                                "https://shop.test"));
        Gateway.on(front.callFilter(OnceRetriesTest::observe)).start();
        overTransport = onBackbone().callFilter(OnceRetriesTest::observe);
        serve("mucp", onBackbone(), routes.named("mucp"));
        single = serve("http", "http", "", routes.named("http"));
        serve("grpc", "grpc", "", routes.named("grpc"));
        serve("new", "http", "/pair", routes.named("pair").asPublic());
        serve("other", "http", "/pair", routes.named("pair").asPublic());
        serve("new", "http", "/mixed", routes.named("mixed").asPublic());
        serve("old", "http", "/mixed", earlierVersion().named("mixed").asPublic());
        for (var service : List.of("http", "grpc", "mucp")) {
            eventually(() -> catchThrowable(() -> pay(service, "ready")) == null);
        }
    }

    private static Application serve(String label, String protocol, String root, Routes routes) {
        var node = CLUSTER.join(Map.of("GDD_TRANSPORT", protocol, "GDD_ROUTE_ROOT_PATH", root));
        return serve(label, node, routes);
    }

    private static Application serve(String label, Application node, Routes routes) {
        node.use(BANK);
        node.filter((request, next) -> {
            REACHED.add(label);
            var response = next.handle(request);
            if (FAILS_AFTER_COMMIT.getAndSet(false)) {
                throw new Fault(503, "node.failed", "The node has failed.");
            }
            return response;
        });
        return node.serve(routes).start();
    }

    /** The route without {@code @Once}, under the name that the interface has today. */
    private static Routes earlierVersion() {
        var route = EarlierPaymentsRoutes.of(BANK).list().getFirst();
        return Routes.of("payments", OnceRetriesTest.class)
                .route(route.procedure("Payments.PostPayment", Passing.BODY));
    }

    /** Calls over a transport are in go-micro's protocol. */
    private static Application onBackbone() {
        var settings = Settings.none().with(ClientOptions.TIMEOUT, Duration.ofMinutes(1));
        ON_BACKBONE.add(Application.with(settings, BACKBONE));
        return ON_BACKBONE.getLast();
    }

    private static void observe(Attempt attempt, Runnable next) {
        next.run();
        afterAttempt.accept(attempt);
    }

    @AfterAll
    static void stop() {
        ON_BACKBONE.forEach(Application::close);
        BACKBONE.close();
    }

    @BeforeEach
    void reset() {
        afterAttempt = _ -> {};
        FAILS_AFTER_COMMIT.set(false);
        REACHED.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void aCallWhoseResponseIsLostIsRepeatedWithItsKey(String service) {
        var account = newId();
        afterAttempt = OnceRetriesTest::loseFirstResponse;

        assertThat(pay(service, account).text()).isEqualTo(account);
        assertThat(REACHED).hasSize(2);
        assertThat(BANK.writes(account)).isOne();
    }

    private static void loseFirstResponse(Attempt attempt) {
        if (attempt.number() == 1) {
            throw new Unknown("the response was lost");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void aRepeatThatComesTooEarlyIsRetried(String service) throws Exception {
        var client = PaymentsClient.of(client(service).withIdempotencyKey(newId()));
        var payment = new Payment("slow " + service, 5);
        var first = CompletableFuture.supplyAsync(() -> client.postPayment(payment));
        BANK.slowBegun.acquire();
        afterAttempt =
                attempt -> {
                    if (attempt.status() == 409) {
                        BANK.slowMayEnd.release();
                        first.join();
                    }
                };

        assertThat(client.postPayment(payment)).isEqualTo(first.get());
        assertThat(BANK.writes(payment.account())).isOne();
    }

    @Test
    void waitingForTheFirstAttemptUsesUpNoRetry() throws Exception {
        var client = PaymentsClient.of(client("mucp").withIdempotencyKey(newId()));
        var payment = new Payment("slower", 5);
        var first = CompletableFuture.supplyAsync(() -> client.postPayment(payment));
        BANK.slowBegun.acquire();
        int attemptsMax = 1 + Settings.none().get(ClientOptions.RETRIES);
        afterAttempt =
                attempt -> {
                    if (attempt.number() == attemptsMax) {
                        BANK.slowMayEnd.release();
                        first.join();
                    }
                };

        assertThat(client.postPayment(payment)).isEqualTo(first.get());
        assertThat(BANK.writes(payment.account())).isOne();
    }

    @Test
    void aCallThatMayHaveRunNeverEndsAsUnreachable() {
        afterAttempt =
                attempt -> {
                    loseFirstResponse(attempt);
                    throw new Unreachable("the node is gone");
                };
        assertThatThrownBy(() -> pay("http", newId()))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("may have taken effect");
    }

    @Test
    void aNodeAtAFixedAddressIsAskedAndGetsTheRetry() {
        var client = PaymentsClient.of(CLUSTER.caller("payments", "http", single));
        var account = newId();
        FAILS_AFTER_COMMIT.set(true);

        assertThat(client.postPayment(new Payment(account, 5)).text()).isEqualTo(account);
        assertThat(REACHED).hasSize(2);
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void aProxyThatHangsUpOnTheQuestionGetsEachCallOnce() throws Exception {
        var calls = new AtomicInteger();
        RawNode.NodeScript script =
                connection -> {
                    if (connection.request().headerLines().getFirst().startsWith("POST")) {
                        calls.incrementAndGet();
                        connection.send(
                                RawNode.response(
                                        "503 Unavailable\r\nConnection: close",
                                        "text/plain",
                                        "down"));
                    }
                };
        try (var proxy = new RawNode(script);
                var caller =
                        Application.from("--payments=" + proxy.address(), "--client-timeout=1m")) {
            assertThatThrownBy(() -> PaymentsClient.of(caller).postPayment(new Payment("a", 5)))
                    .isInstanceOfSatisfying(
                            Fault.class, fault -> assertThat(fault.status()).isEqualTo(503));
            assertThat(calls).hasValue(1);
        }
    }

    @Test
    void noRetryRunsAtAnOldNodeThatHasTakenTheAddressOfANewOne() {
        var port = "--port=" + FreePort.find();
        var nodes =
                new ArrayList<>(
                        List.of(serve("new", Application.from(port), PaymentsRoutes.of(BANK))));
        var account = newId();
        try (var caller =
                Application.from(
                        "--payments=" + nodes.getFirst().address(), "--client-timeout=1m")) {
            caller.callFilter((attempt, next) -> {
                next.run();
                if (nodes.size() == 1) {
                    nodes.getFirst().close();
                    nodes.add(serve("old", Application.from(port), earlierVersion()));
                    throw new Unknown("the response was lost");
                }
            });
            var client = PaymentsClient.of(caller);

            assertThatThrownBy(() -> client.postPayment(new Payment(account, 5)))
                    .isInstanceOf(Unknown.class);
            client.postPayment(new Payment(newId(), 5));
        } finally {
            nodes.forEach(Application::close);
        }
        assertThat(BANK.writes(account)).isOne();
        assertThat(REACHED).containsExactly("new", "old");
    }

    @Test
    void theGatewayRepeatsNoRequestWithoutAKeyEvenIfTheMethodIsIdempotent() throws Exception {
        awaitBoth(account -> post("/pair", account).statusCode() == 200);
        var account = newId();
        FAILS_AFTER_COMMIT.set(true);

        assertThat(send("/pair/invoice", account).statusCode()).isEqualTo(503);
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void aMethodThatIsAlsoIdempotentIsRetriedAtAFixedAddressWithItsKey() {
        var client = PaymentsClient.of(CLUSTER.caller("payments", "http", single));
        var account = newId();
        FAILS_AFTER_COMMIT.set(true);

        assertThat(client.postInvoice(new Payment(account, 5)).value().text()).isEqualTo(account);
        assertThat(REACHED).hasSize(2);
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void besideAnOldNodeAClientRepeatsOnlyFromNewToNew() throws Exception {
        awaitBoth(account -> catchThrowable(() -> pay("mixed", account)) == null);

        assertThat(failAtEachNode(account -> catchThrowable(() -> pay("mixed", account)) == null))
                .isEqualTo(Map.of(List.of("new", "new"), true, List.of("old"), false));
    }

    @Test
    void besideAnOldNodeTheGatewayRepeatsNothing() throws Exception {
        Payer payer = account -> post("/mixed", account, KEY, newId()).statusCode() == 200;
        awaitBoth(payer);

        assertThat(failAtEachNode(payer))
                .isEqualTo(Map.of(List.of("new"), false, List.of("old"), false));
    }

    @Test
    void theGatewayRepeatsAtAnotherNewNodeIfTheCallHasAKey() throws Exception {
        Payer payer = account -> post("/pair", account, KEY, newId()).statusCode() == 200;
        awaitBoth(payer);

        assertThat(failAtEachNode(payer))
                .isEqualTo(Map.of(List.of("new", "other"), true, List.of("other", "new"), true));
        assertThat(failAtEachNode(account -> post("/pair", account).statusCode() == 200))
                .isEqualTo(Map.of(List.of("new"), false, List.of("other"), false));
    }

    @Test
    void aBrowserMaySendTheKeyThroughTheGateway() throws Exception {
        awaitBoth(account -> post("/pair", account).statusCode() == 200);
        var preflight =
                CLUSTER.send(
                        "OPTIONS",
                        front.address() + "/pair/payment",
                        "Origin",
                        "https://shop.test",
                        "Access-Control-Request-Method",
                        "POST",
                        "Access-Control-Request-Headers",
                        "idempotency-key");
        assertThat(preflight.headers().firstValue("Access-Control-Allow-Headers"))
                .contains("idempotency-key");

        var key = newId();
        post("/pair", key, KEY, key, "Origin", "https://shop.test");
        var again = post("/pair", key, KEY, key, "Origin", "https://shop.test");
        assertThat(again.headers().firstValue("Idempotent-Replayed")).contains("true");
        assertThat(BANK.writes(key)).isOne();
    }

    private interface Payer {
        boolean succeeds(String account) throws Exception;
    }

    private static void awaitBoth(Payer payer) throws Exception {
        eventually(() -> payer.succeeds("ready") && new HashSet<>(REACHED).size() == 2);
    }

    /** Whether calls succeed whose first node fails, by the nodes that they have reached. */
    private static Map<List<String>, Boolean> failAtEachNode(Payer payer) throws Exception {
        var outcomes = new HashMap<List<String>, Boolean>();
        eventually(() -> {
            var account = newId();
            REACHED.clear();
            FAILS_AFTER_COMMIT.set(true);
            boolean succeeded = payer.succeeds(account);
            outcomes.put(List.copyOf(REACHED), succeeded);
            assertThat(BANK.writes(account)).isOne();
            // Closes the breakers, and lets the next call begin at another node.
            for (int i = REACHED.size(); i < 5; i++) {
                payer.succeeds("between");
            }
            return outcomes.size() == 2;
        });
        return outcomes;
    }

    private static ServiceClient client(String service) {
        return (service.equals("mucp") ? overTransport : front).client(service);
    }

    private static Payments.Receipt pay(String service, String account) {
        return PaymentsClient.of(client(service)).postPayment(new Payment(account, 5));
    }

    private static HttpResponse<String> post(String root, String account, String... headers)
            throws Exception {
        return send(root + "/payment", account, headers);
    }

    private static HttpResponse<String> send(String path, String account, String... headers)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(front.address() + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/json")
                        .POST(
                                BodyPublishers.ofString(
                                        "{\"account\":\"" + account + "\",\"cents\":5}"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }
}
