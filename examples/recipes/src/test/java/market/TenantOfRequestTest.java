package market;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.AccessOptions;
import io.doudou.http.Filter;

import market.Orders.NewOrder;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Over the network, only a verified login decides the tenant. */
@Tag("thorough")
class TenantOfRequestTest {
    private static final String HEADER = "Doudou-Tenant-Authorization";

    @AutoClose private final MarketNodes nodes = new MarketNodes();
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    private Application app = nodes.start(0);
    private final Caller ada = Caller.named("ada").withTenant(Tenant.of("teahouse"));

    TenantOfRequestTest() throws Exception {}

    @BeforeEach
    void placeAnOrder() {
        ada.run(() -> OrdersClient.of(app).place(new NewOrder("Sencha")));
    }

    @Test
    void noHeaderOfAClientSetsTheTenant() throws Exception {
        var eve = Caller.named("eve");

        assertThat(get(ada)).contains("Sencha");
        assertThat(get(eve.withTenant(Tenant.of("bakery")))).isEqualTo("null");
        assertThat(get(eve.withTenant(Tenant.of("bakery")), HEADER, "teahouse"))
                .contains("tenant.denied");
        assertThat(
                        get(
                                eve,
                                HEADER,
                                "teahouse",
                                "X-Tenant",
                                "teahouse",
                                "baggage",
                                HEADER + "=teahouse"))
                .contains("tenant.missing");
        assertThat(get(eve.withClaims(Map.of("merchant", "*")))).contains("tenant.invalid");
        assertThat(get(eve.withClaims(Map.of("merchant", List.of("teahouse")))))
                .contains("tenant.invalid");
    }

    @Test
    void aProgramNamesOneTenantAndNeverAll() throws Exception {
        var program = Caller.named("billing").withRoles("program");

        assertThat(get(program, HEADER, "teahouse")).contains("Sencha");
        assertThat(get(program, HEADER, "*")).contains("tenant.missing");
    }

    @Test
    void aPageOfAnotherSiteNeitherUsesNorSetsTheCookie() throws Exception {
        var cookie =
                send(request("/session?teahouse").POST(BodyPublishers.noBody()))
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow();
        var order = request("/orders/1").header("Cookie", cookie.split(";", 2)[0]);
        var foreignLogin =
                send(
                        request("/session?bakery")
                                .POST(BodyPublishers.noBody())
                                .header("Sec-Fetch-Site", "cross-site"));

        assertThat(cookie).contains("HttpOnly", "SameSite=Lax");
        assertThat(send(order).body()).contains("Sencha");
        assertThat(send(order.header("Sec-Fetch-Site", "cross-site")).body())
                .contains("request.forged");
        assertThat(foreignLogin.statusCode()).isEqualTo(403);
        assertThat(foreignLogin.headers().firstValue("Set-Cookie")).isEmpty();
    }

    @Test
    void aFilterChoosesOnlyTheCallersTenantUnlessItsRoleMayNameAny() throws Exception {
        Filter byHost = (request, next) -> Tenant.of("teahouse").call(() -> next.handle(request));
        app = nodes.start(UnaryOperator.identity(), 0, node -> node.filter(byHost));

        assertThat(get(ada)).contains("Sencha");
        assertThat(get(Caller.named("nils"))).contains("tenant.denied");
        assertThat(get(Caller.named("staff").withRoles("program"))).contains("Sencha");
        assertThat(get(Caller.named("eve").withTenant(Tenant.of("bakery"))))
                .contains("tenant.denied");
    }

    @Test
    void namesakesOfTwoTenantsHaveTheirOwnRateLimits() throws Exception {
        app = nodes.start(settings -> settings.with(AccessOptions.RATE_CALLER, "1/h"), 0, _ -> {});

        assertThat(get(ada)).contains("Sencha");
        assertThat(get(ada)).contains("rate.exceeded");
        assertThat(get(ada.withTenant(Tenant.of("bakery")))).isEqualTo("null");
    }

    @Test
    void theCookieWorksBehindAProxyThatEndsTlsAndIsNotListed() throws Exception {
        var login =
                request("/session?teahouse")
                        .POST(BodyPublishers.noBody())
                        .header("X-Forwarded-Proto", "https");
        var cookie = send(login).headers().firstValue("Set-Cookie").orElseThrow();
        var order = request("/orders/1").header("Cookie", cookie.split(";", 2)[0]);
        var page = app.address().replace("http:", "https:");

        assertThat(cookie).startsWith("__Host-").endsWith("Secure");
        assertThat(send(order.setHeader("Origin", page)).body()).contains("Sencha");
        assertThat(send(order.setHeader("Origin", page + "0")).body()).contains("request.forged");
    }

    private String get(Caller caller, String... headers) throws Exception {
        var request = request("/orders/1").header("Authorization", "Bearer " + nodes.token(caller));
        return send(headers.length == 0 ? request : request.headers(headers)).body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(app.address() + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
