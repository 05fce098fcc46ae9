package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.client.RemoteServices;
import io.doudou.fault.Fault;
import io.doudou.gateway.Ledger.Visit;
import io.doudou.http.Access;
import io.doudou.http.ClientOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.doudou.stream.Source;
import io.doudou.testkit.Certificate;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;

/** With mutual TLS, a certificate is the caller only for its program's own work. */
@Tag("thorough")
class CertificateRightsTest {

    private static final String MARK = "Doudou-Gateway-Certificate";
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final Visit ANONYMOUS = new Visit("", true, "[]");
    private static final Visit SHOP = new Visit("shop", true, "[]");
    private static final ScopedValue<Boolean> HAS_CERTIFICATE = ScopedValue.newInstance();

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    @AutoClose private static HttpClient curl;
    private static Certificate server;
    private static Certificate shop;
    private static Application ledger;
    private static Application gateway;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server = Certificate.make(folder, "ip:127.0.0.1");
        shop = Certificate.client(folder, "shop");
        ledger = CLUSTER.join(asServer(Map.of("GDD_LOGIN_API_KEYS", "cron:" + KEY)));
        ledger.filter((request, next) ->
                ScopedValue.where(HAS_CERTIFICATE, request.clientCertificate().isPresent())
                        .call(() -> next.handle(request)));
        ledger.serve(LedgerRoutes.of(new Visits())).start();
        gateway = Gateway.on(CLUSTER.join(asClient(Map.of("GDD_MCP_PATH", "/mcp")))).start();
        var context =
                Trust.context(
                        settings(asClient(Map.of())),
                        ClientOptions.TRUST,
                        ClientOptions.OWN_CERTIFICATE,
                        ClientOptions.OWN_KEY);
        curl = HttpClient.newBuilder().sslContext(context).build();
        CLUSTER.await(gateway, "/visit", 200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "grpcs", "mucps", "wss"})
    void aClientLogsInByItsCertificateOnlyAsTheProgram(String scheme) throws Exception {
        var app = CLUSTER.alone(asClient(Map.of("LEDGER", address(ledger, scheme))));
        var client = LedgerClient.of(app.serve(WhoService.routes()).start());
        List<Callable<Visit>> calls = List.of(client::visit, () -> streamed(client));

        for (var call : calls) {
            assertThat(Caller.UNKNOWN.call(call::call)).isEqualTo(ANONYMOUS);
            assertThat(Caller.named("ada").call(call::call)).isEqualTo(ANONYMOUS);
            assertThat(onAnotherThread(call)).isEqualTo(ANONYMOUS);
            assertThat(Caller.PROGRAM.call(call::call)).isEqualTo(SHOP);
            assertThat(call.call()).as("start-up code").isEqualTo(SHOP);
        }
        assertThatThrownBy(() -> Caller.UNKNOWN.call(client::totals))
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.status()).isEqualTo(401));
    }

    @Test
    void aCallerWithACertificateDoesNotGetThatOfTheServiceBetween() throws Exception {
        var reports = CLUSTER.alone(asServer(asClient(Map.of("LEDGER", ledger.address()))));
        var client = LedgerClient.of(reports);
        reports.serve(report(() -> Caller.current().name() + " as " + client.visit())).start();

        assertThat(get(reports, "/report").body()).isEqualTo("shop as " + ANONYMOUS);
    }

    @Test
    void startUpCodeIsTheProgramAlsoThroughAServiceOfItsProcess() {
        var app = CLUSTER.alone(asClient(Map.of("REMOTE", ledger.address())));
        app.serve(LedgerRoutes.of(LedgerClient.of(app.client("remote")))).start();

        assertThat(LedgerClient.of(app).visit()).isEqualTo(SHOP);
    }

    @Test
    void aProgramWithoutCallersLogsInOnEveryThread() throws Exception {
        var settings = asClient(Map.of("LEDGER", ledger.address()));
        var batch = LedgerClient.of(CLUSTER.alone(settings).start());
        try (var remote = RemoteServices.with(settings(settings))) {
            for (var client : List.of(batch, LedgerClient.of(remote))) {
                assertThat(onAnotherThread(client::totals)).isEqualTo(SHOP);
                assertThat(Caller.UNKNOWN.call(client::visit)).isEqualTo(ANONYMOUS);
            }
        }
    }

    @Test
    void aProgramWithOnlyACertificateNamesItsTenant() {
        var seen = new AtomicReference<Optional<Tenant>>();
        var service =
                CLUSTER.alone(
                        asServer(
                                Map.of(
                                        "GDD_LOGIN_CERTIFICATES",
                                        "shop=program",
                                        "GDD_LOGIN_TENANT_ROLE",
                                        "program")));
        service.filter((request, next) -> {
            seen.set(Tenant.find());
            return next.handle(request);
        });
        service.serve(
                        LedgerRoutes.of(
                                LedgerClient.of(
                                        CLUSTER.alone(
                                                asClient(Map.of("LEDGER", ledger.address()))))))
                .start();
        var worker =
                CLUSTER.alone(
                        asClient(
                                Map.of(
                                        "LEDGER",
                                        service.address(),
                                        "GDD_LOGIN_FORWARD",
                                        "ledger")));

        Caller.PROGRAM.run(() -> Tenant.of("bakery").run(LedgerClient.of(worker)::visit));

        assertThat(seen.get()).contains(Tenant.of("bakery"));
    }

    @Test
    void otherProgramsLogInByTheirCertificate() throws Exception {
        assertThat(get(ledger, "/totals").body()).contains("\"shop\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "ws"})
    void aGatewayLendsItsCertificateToNoCaller(String scheme) {
        var client = LedgerClient.of(CLUSTER.caller("ledger", scheme, gateway));

        assertThat(client.visit()).isEqualTo(ANONYMOUS);
        assertThat(streamed(client)).isEqualTo(ANONYMOUS);
        assertThatThrownBy(client::totals)
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.status()).isEqualTo(401));
    }

    @Test
    void aToolOfTheGatewayHasNoCallerEither() throws Exception {
        var call =
                "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'ledger_visit'}}";
        var request =
                HttpRequest.newBuilder(URI.create(gateway.address() + "/mcp"))
                        .header("Content-Type", "application/json")
                        .header("Accept", "application/json, text/event-stream")
                        .POST(BodyPublishers.ofString(call.replace('\'', '"')))
                        .build();
        eventually(() -> curl.send(request, BodyHandlers.ofString()).body().contains("metadata"));

        assertThat(curl.send(request, BodyHandlers.ofString()).body()).doesNotContain("shop");
    }

    @Test
    void noHeaderGivesAClientTheRightsOfACertificate() throws Exception {
        assertThat(CLUSTER.get(gateway, "/totals", MARK, "caller").statusCode()).isEqualTo(401);
        assertThat(CLUSTER.get(gateway, "/totals", "baggage", MARK + "=caller").statusCode())
                .isEqualTo(401);
        assertThat(CLUSTER.get(gateway, "/totals", "X-API-Key", KEY).body()).contains("cron");
        assertThat(get(ledger, "/totals", MARK, "unknown").statusCode()).isEqualTo(401);
    }

    @Test
    void aGatewayOfAnEarlierReleaseLendsNothing() throws Exception {
        assertThat(get(ledger, "/totals", "Doudou-Gateway", "public").statusCode()).isEqualTo(401);
    }

    @Test
    void aGatewayThatLogsInByCertificateTellsAProgramFromItsCallers() throws Exception {
        var inner = Gateway.on(CLUSTER.join(asServer(lending()))).start();
        eventually(() -> get(inner, "/totals").statusCode() == 200);
        var client = LedgerClient.of(CLUSTER.alone(asClient(Map.of("LEDGER", inner.address()))));

        assertThat(Caller.PROGRAM.<Visit, RuntimeException>call(client::totals)).isEqualTo(SHOP);
        assertThatThrownBy(() -> Caller.UNKNOWN.call(client::totals))
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.status()).isEqualTo(401));
        assertThat(get(inner, "/totals", "Doudou-Gateway", "public").statusCode()).isEqualTo(401);
    }

    @Test
    void aSettingLendsTheCertificate() {
        var settings = lending();
        settings.put("LEDGER", ledger.address());
        var client = LedgerClient.of(CLUSTER.alone(settings));

        assertThat(Caller.UNKNOWN.<Visit, RuntimeException>call(client::totals)).isEqualTo(SHOP);
    }

    private static Map<String, String> lending() {
        return asClient(Map.of("GDD_LOGIN_PROGRAM_FALLBACK", "ledger"));
    }

    private static Map<String, String> asServer(Map<String, String> more) {
        var all = new HashMap<>(more);
        all.put("GDD_HTTP_TLS_CERTIFICATE", server.certificate().toString());
        all.put("GDD_HTTP_TLS_KEY", server.key().toString());
        all.put("GDD_HTTP_TLS_CLIENT_TRUST", shop.certificate().toString());
        return all;
    }

    private static Map<String, String> asClient(Map<String, String> more) {
        var all = new HashMap<>(more);
        all.put("GDD_CLIENT_TRUST", server.certificate().toString());
        all.put("GDD_CLIENT_TLS_CERTIFICATE", shop.certificate().toString());
        all.put("GDD_CLIENT_TLS_KEY", shop.key().toString());
        all.put("GDD_CLIENT_TIMEOUT", "1m");
        return all;
    }

    private static Settings settings(Map<String, String> values) {
        return Settings.load(new String[0], values, Path.of("no-folder"));
    }

    private static String address(Application service, String scheme) {
        return service.address().replace("https:", scheme + ":");
    }

    private static Routes report(Callable<String> text) {
        var route =
                Route.of(
                        "Report",
                        "GET",
                        "/report",
                        _ -> Response.content("text/plain", text.call()));
        return Routes.of("reports", CertificateRightsTest.class)
                .route(route.producing(MediaType.ANY).allowing(Access.ANYONE));
    }

    private static Visit streamed(Ledger client) {
        try (var visits = client.visits(Source.of(List.of(ANONYMOUS)))) {
            return visits.iterator().next();
        }
    }

    private static Visit onAnotherThread(Callable<Visit> call) throws Exception {
        var task = new FutureTask<>(call);
        Thread.ofVirtual().start(task);
        return task.get(1, MINUTES);
    }

    /** Calls as a program that is not made with Doudou, with the shop's certificate. */
    private static HttpResponse<String> get(Application service, String path, String... headers)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create(service.address() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return curl.send(request.build(), BodyHandlers.ofString());
    }

    private static final class Visits implements Ledger {

        @Override
        public Visit visit() {
            var metadata = CallScope.current().metadata().keySet().toString();
            return new Visit(Caller.current().name(), HAS_CERTIFICATE.get(), metadata);
        }

        @Override
        public Source<Visit> visits(Source<Visit> sent) {
            sent.forEach(visit -> assertThat(visit).isEqualTo(ANONYMOUS));
            return Source.of(List.of(visit()));
        }

        @Override
        public Visit totals() {
            return visit();
        }
    }
}
