package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.gateway.Payments.Payment;
import io.doudou.http.Access;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.ServiceClient;
import io.doudou.http.Tracing;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** A method with {@code @Once}, as callers that repeat a key see it. */
@Tag("thorough")
class OnceServerTest {

    private static final String KEY = "Idempotency-Key";
    private static final String REPLAYED = "Idempotent-Replayed";

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    @AutoClose private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Bank BANK = new Bank();
    private static final AtomicInteger REPLAYED_SPANS = new AtomicInteger();
    private static final Map<String, ServiceClient> CLIENTS = new HashMap<>();
    private static Application server;

    private final String key = UUID.randomUUID().toString();
    private final String account = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        server = CLUSTER.alone(Map.of("GDD_CLIENT_TIMEOUT", "1m"));
        server.use(BANK);
        server.authenticate(OnceServerTest::login)
                .tracing(_ -> new CountedSpan())
                .filter((request, next) -> {
                    if (request.headers().first("X-Refuse").isPresent()) {
                        throw new Fault(403, "refused", "The filter refuses.");
                    }
                    return next.handle(request);
                })
                .filter(OnceServerTest::handleKey)
                .serve(PaymentsRoutes.of(BANK).allowing(Access.ANYONE))
                .start();
        for (var scheme : List.of("http", "grpc", "mucp")) {
            CLIENTS.put(scheme, CLUSTER.caller("payments", scheme, server).client("payments"));
        }
        CLIENTS.put("in-process", server.client("payments"));
    }

    /** Does with the key what the header X-Filter says. */
    private static Response handleKey(Request request, Handler next) throws Exception {
        var sent = request.headers().first(KEY).orElse("");
        return switch (request.headers().first("X-Filter").orElse("")) {
            case "scope" -> CallScope.current().with(KEY, sent).call(() -> next.handle(request));
            case "baggage" -> next.handle(request.with("baggage", KEY + "=" + sent));
            case "remove" -> next.handle(request.without(KEY));
            case "remove-on-another-thread" -> {
                var task = new FutureTask<>(() -> next.handle(request.without(KEY)));
                Thread.ofVirtual().start(task);
                yield task.get();
            }
            case "set" -> next.handle(request.with(KEY, "the-same-for-" + request.query()));
            default -> next.handle(request);
        };
    }

    private static Optional<Caller> login(Request request) {
        var claims = new HashMap<String, Object>();
        request.headers().first("X-Tenant").ifPresent(id -> claims.put("tenant", id));
        request.headers().first("X-Program").ifPresent(id -> claims.put("azp", id));
        return request.headers().first("X-User").map(name -> Caller.named(name).withClaims(claims));
    }

    @Test
    void aRepeatGetsTheStoredResultAndItsSpanSaysSo() throws Exception {
        int spans = REPLAYED_SPANS.get();
        var first = pay(5, KEY, key);
        var again = pay(5, KEY, '"' + key + '"');

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(first.headers().firstValue(REPLAYED)).isEmpty();
        assertThat(again.body()).isEqualTo(first.body());
        assertThat(again.headers().firstValue(REPLAYED)).contains("true");
        assertThat(BANK.writes(account)).isOne();
        assertThat(REPLAYED_SPANS).hasValue(spans + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp", "in-process"})
    void aRepeatMayComeInAnyProtocol(String first) {
        var receipt = keyed(first).postPayment(new Payment(account, 0));

        for (var protocol : CLIENTS.keySet()) {
            assertThat(keyed(protocol).postPayment(new Payment(account, 0))).isEqualTo(receipt);
            assertThatThrownBy(() -> keyed(protocol).postPayment(new Payment(account, 1)))
                    .isInstanceOfSatisfying(
                            Fault.class,
                            fault ->
                                    assertThat(fault.status() + " " + fault.code())
                                            .isEqualTo("422 once.key-reused"));
        }
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void statusAndHeadersAreStoredWithTheResult() throws Exception {
        var created = keyed("http").postInvoice(new Payment(account, 5));
        assertThat(keyed("grpc").postInvoice(new Payment(account, 5))).isEqualTo(created);
        assertThat(created.location()).isEqualTo("/invoices/7");

        post("/terms", "{}", KEY, key);
        var again = post("/terms", "{}", KEY, key);
        assertThat(again.statusCode()).isEqualTo(202);
        assertThat(again.headers().allValues("X-Step")).containsExactly("a", "b: c");
        assertThat(again.headers().map().keySet())
                .noneMatch(name -> name.endsWith("status") && !name.startsWith(":"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"tags":["a","b"],"days":1}  | {"days":1,"tags":["b","a"]}          | 202
                    {"limits":{"a":1,"b":2}}     | {"limits":{"b":2,"a":1}}             | 202
                    {}                           | {"days":null,"grace":5,"steps":[]}   | 202
                    {"steps":["a","b"]}          | {"steps":["b","a"]}                  | 422
                    {}                           | {"days":0}                           | 422
                    {}                           | {"grace":0}                          | 422
                    {}                           | {"note":null}                        | 422
                    {}                           | {"limits":{"a":0}}                   | 422
                    """)
    void argumentsAreComparedByTheirMeaning(String first, String second, int status)
            throws Exception {
        assertThat(post("/terms", first, KEY, key).statusCode()).isEqualTo(202);
        assertThat(post("/terms", second, KEY, key).statusCode()).isEqualTo(status);
    }

    @Test
    void aVersionWithOtherNamesAndMoreComponentsKnowsTheKey() {
        var later = CLUSTER.alone(Map.of("GDD_CLIENT_TIMEOUT", "1m"));
        later.use(BANK);
        later.serve(LaterPaymentsRoutes.of(_ -> BANK.postPayment(new Payment(account, 5)))).start();
        var receipt = keyed("http").postPayment(new Payment(account, 5));

        var client = LaterPaymentsClient.of(later.client("payments").withIdempotencyKey(key));
        assertThat(client.transfer(new LaterPayments.Transfer(5, null, "EUR", List.of(), account)))
                .isEqualTo(receipt);
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void keysAndFingerprintsHaveTheFormThatIsStored() throws Exception {
        post("/terms", "{\"tags\":[\"b\",\"a\"],\"days\":10}", KEY, key, "X-User", "ada");

        var canonical = "{\"body\":{\"days\":1E+1,\"tags\":[\"a\",\"b\"]}}";
        assertThat(BANK.fingerprint("payments POST /terms", "{\"name\":\"ada\"}", key))
                .contains(MessageDigest.getInstance("SHA-256").digest(canonical.getBytes(UTF_8)));
    }

    @Test
    void usersTenantsAndProgramsHaveKeysOfTheirOwn() throws Exception {
        for (int round = 0; round < 2; round++) {
            pay(5, KEY, key);
            pay(5, KEY, key, "X-User", "ada");
            pay(5, KEY, key, "X-User", "bob");
            pay(5, KEY, key, "X-User", "ada", "X-Tenant", "north");
            pay(5, KEY, key, "X-User", "ada", "X-Program", "north");
            assertThat(BANK.writes(account)).isEqualTo(5);
        }
    }

    @Test
    void aCallerWhomOnlyAFilterKnowsDoesNotGetAnothersResult() throws Exception {
        assertThat(pay(5, KEY, key, "X-API-Key", "ada").statusCode()).isEqualTo(200);
        assertThat(pay(5, KEY, key, "X-API-Key", "bob").statusCode()).isEqualTo(422);
    }

    @Test
    void onlyACallerWithALoginMayUseAShortKey() throws Exception {
        assertThat(pay(5, KEY, "1").body()).contains("once.key-invalid", "16 characters");
        assertThat(pay(5, KEY, "1", "X-User", "ada").statusCode()).isEqualTo(200);
    }

    @Test
    void anInvalidKeyIsRefused() throws Exception {
        for (var invalid :
                List.of("", "\"\"", "\"" + key, "\"a\"b\"", "\"a\\\"", "x".repeat(256))) {
            assertThat(pay(5, KEY, invalid, "X-User", "ada").body()).contains("once.key-invalid");
        }
        assertThat(pay(5, KEY, key, KEY, key).statusCode()).isEqualTo(400);
        assertThat(BANK.writes(account)).isZero();
        assertThat(pay(5, KEY, "x".repeat(255)).statusCode()).isEqualTo(200);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> server.client("payments").withIdempotencyKey("a\nb"));
    }

    @Test
    void aFaultOrARefusalLeavesTheKeyUnused() throws Exception {
        assertThat(pay(-5, KEY, key).statusCode()).isEqualTo(402);
        assertThat(pay(6, KEY, key, "X-Refuse", "1").statusCode()).isEqualTo(403);
        assertThat(post("/payment", "{\"cents\":[]}", KEY, key).statusCode()).isEqualTo(400);
        assertThat(BANK.writes(account)).isZero();

        assertThat(pay(5, KEY, key).statusCode()).isEqualTo(200);
        assertThat(pay(5, KEY, key, "X-Refuse", "1").statusCode()).isEqualTo(403);
    }

    @Test
    void aCallWithoutAKeyRunsEachTimeInATransaction() throws Exception {
        pay(5);
        pay(5);
        assertThat(pay(-5).statusCode()).isEqualTo(402);
        assertThat(BANK.writes(account)).isEqualTo(2);
    }

    @Test
    void aResultThatCannotBeStoredRollsTheCallBack() {
        assertThatThrownBy(() -> keyed("http").postPayment(new Payment("large", 5)))
                .hasMessageContaining("once.result-too-large");
        assertThat(BANK.writes("large")).isZero();
    }

    @Test
    void aRepeatDuringTheFirstCallGets409WhichTypedClientsReportAsUnknown() throws Exception {
        var slow = new Payment("slow", 5);
        var first = CompletableFuture.supplyAsync(() -> keyed("http").postPayment(slow));
        BANK.slowBegun.acquire();
        try {
            var early = post("/payment", "{\"account\":\"slow\",\"cents\":5}", KEY, key);
            assertThat(early.statusCode()).isEqualTo(409);
            assertThat(early.headers().firstValue("Retry-After")).contains("1");
            for (var client : CLIENTS.values()) {
                // A repeat may wait until its deadline, which must come before that of the first.
                var brief = client.withIdempotencyKey(key).withTimeout(Duration.ofSeconds(8));
                assertThatThrownBy(() -> PaymentsClient.of(brief).postPayment(slow))
                        .isInstanceOf(Unknown.class);
            }
        } finally {
            BANK.slowMayEnd.release();
        }
        assertThat(first.get()).isEqualTo(keyed("http").postPayment(slow));
    }

    @Test
    void aCallThatTimesOutTakesEffectOnceWithItsRepeat() throws Exception {
        var body = "{\"account\":\"late\",\"cents\":5}";
        var late = post("/payment", body, KEY, key, "X-Request-Timeout", "200");
        BANK.lateMayEnd.complete(null);
        assertThat(late.statusCode()).isEqualTo(504);

        eventually(() -> post("/payment", body, KEY, key).statusCode() == 200);
        assertThat(BANK.writes("late")).isOne();
    }

    @Test
    void aParameterMayHoldTheKeyInEveryProtocol() {
        CLIENTS.values().forEach(it -> PaymentsClient.of(it).postRefund(account, Optional.of(key)));
        assertThat(BANK.writes(account)).isOne();

        CLIENTS.values().forEach(it -> PaymentsClient.of(it).postRefund(account, Optional.empty()));
        assertThat(BANK.writes(account)).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp", "in-process"})
    void theKeyIsNoMetadataAndMetadataIsNoKey(String protocol) {
        assertThat(keyed(protocol).postMetadata().text()).doesNotContainIgnoringCase(KEY);

        var payment = new Payment(account, 5);
        var inherited = CallScope.NONE.with(KEY, key);
        for (int i = 0; i < 2; i++) {
            inherited.call(() -> PaymentsClient.of(CLIENTS.get(protocol)).postPayment(payment));
            inherited.call(() -> keyed(protocol).postPayment(payment));
        }
        assertThat(BANK.writes(account)).isEqualTo(3);
    }

    @Test
    void aKeyThatAnEarlierProgramPassesOnAsMetadataIsIgnored() throws Exception {
        pay(5, KEY, key, "baggage", "idempotency-key=" + key);
        pay(5, KEY, key, "baggage", "idempotency-key=" + key);
        assertThat(BANK.writes(account)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scope", "baggage", "remove", "remove-on-another-thread"})
    void aFilterCannotTurnTheKeyOff(String filter) throws Exception {
        pay(5, KEY, key, "X-Filter", filter);
        var again = pay(5, KEY, key, "X-Filter", filter);

        assertThat(again.headers().firstValue(REPLAYED)).contains("true");
        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void aFilterMayChooseTheKey() throws Exception {
        post("/refunds/" + account + "?" + key, "", "X-Filter", "set");
        post("/refunds/" + account + "?" + key, "", "X-Filter", "set", KEY, key);

        assertThat(BANK.writes(account)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc"})
    void aFilterOfTheGatewayCannotTurnTheKeyOff(String protocol) throws Exception {
        var prefixes = Map.of("GDD_GATEWAY_PREFIXES", "/=" + server.address() + " all");
        var gateway = Gateway.on(CLUSTER.alone(prefixes));
        gateway.filter((request, next) ->
                CallScope.current().with(KEY, key).call(() -> next.handle(request)));
        CLUSTER.await(gateway.start(), "/health/ready", 200);
        var outside = CLUSTER.caller("payments", protocol, gateway).client("payments");

        for (int i = 0; i < 2; i++) {
            PaymentsClient.of(outside.withIdempotencyKey(key)).postPayment(new Payment(account, 5));
        }

        assertThat(BANK.writes(account)).isOne();
    }

    @Test
    void aKeyForAMethodWithoutTheAnnotationIsRefused() {
        var client = EarlierPaymentsClient.of(CLIENTS.get("http").withIdempotencyKey(key));
        assertThatIllegalStateException()
                .isThrownBy(() -> client.postPayment(new Payment(account, 5)))
                .withMessageContaining("give the method @Once");
    }

    @Test
    void theDocumentsShowTheKeyAndPromiseAgentsNothing() throws Exception {
        var operation = document(".openapi.json").at("paths", "/payment", "post");
        var header = operation.at("parameters").elements().getFirst();
        assertThat(header.at("name").text()).isEqualTo(KEY);
        assertThat(header.at("required").text()).isEqualTo("false");
        assertThat(operation.at("responses").members()).containsKeys("400", "409", "422");

        var tool = document(".tools.json").elements().getFirst();
        assertThat(tool.at("definition", "annotations", "idempotentHint").text())
                .isEqualTo("false");
    }

    private static Json document(String suffix) throws Exception {
        try (var in = PaymentsRoutes.of(BANK).document(suffix).orElseThrow()) {
            return TreeParser.lenient().parse(in.readAllBytes());
        }
    }

    @Test
    void theStartFailsWithoutAStore() {
        var bare = CLUSTER.alone(Map.of()).serve(LaterPaymentsRoutes.of(_ -> BANK.postMetadata()));
        assertThatIllegalArgumentException()
                .isThrownBy(bare::start)
                .withMessageContainingAll(
                        "LaterPayments has @Once on POST /payment", "app.use(Inbox.of(database))");
    }

    private Payments keyed(String protocol) {
        return PaymentsClient.of(CLIENTS.get(protocol).withIdempotencyKey(key));
    }

    private HttpResponse<String> pay(long cents, String... headers) throws Exception {
        var body = "{\"account\":\"%s\",\"cents\":%s}".formatted(account, cents);
        return post("/payment", body, headers);
    }

    private static HttpResponse<String> post(String path, String body, String... headers)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static final class CountedSpan implements Tracing.Span {

        @Override
        public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work)
                throws X {
            return work.call();
        }

        @Override
        public void replayed() {
            REPLAYED_SPANS.incrementAndGet();
        }

        @Override
        public void answered(int status) {}

        @Override
        public void failed(Throwable failure) {}

        @Override
        public void close() {}
    }
}
