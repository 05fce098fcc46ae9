package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.app.Application;
import io.doudou.http.Access;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Login, CORS and rate limits that are set at the gateway, and what services see of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GatewayLoginTest {

    private static final String APP = "https://app.example";
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private final TokenIssuer issuer = TokenIssuer.start();
    private final LocalCluster cluster = new LocalCluster();
    private Application gateway;
    private Application outside;
    private String session;

    @BeforeAll
    void start() throws Exception {
        var tokens = Map.of("GDD_LOGIN_ISSUER", issuer.url(), "GDD_LOGIN_AUDIENCE", "library");
        var ofService = new HashMap<>(tokens);
        ofService.put("GDD_HTTP_TRUSTED_PROXIES", "127.0.0.1");
        ofService.put("GDD_CORS_ORIGINS", "*");
        cluster.join(ofService).serve(WhoService.routes()).start();
        cluster.join(Map.of("GDD_RATE_ADDRESS", "1000/s")).serve(withoutLogin()).start();
        outside = cluster.alone(Map.of()).serve(WhoService.routes()).start();
        gateway = Gateway.on(cluster.join(ofGateway(tokens))).start();
        cluster.await(gateway, "/open", 200);
        cluster.await(gateway, "/limited", 204);
        issuer.logsIn("ada", "reader");
        session = logIn();
    }

    private Map<String, String> ofGateway(Map<String, String> tokens) {
        var settings = new HashMap<>(tokens);
        settings.put("GDD_LOGIN_BROWSER", "true");
        settings.put("GDD_LOGIN_CLIENT_ID", "library");
        settings.put("GDD_LOGIN_CLIENT_SECRET", "secret");
        settings.put("GDD_LOGIN_API_KEYS", "shop:" + KEY + ":reader");
        // Such as USER or HOME: a variable with the name of a service does not make it foreign.
        settings.put("WHO", "root");
        settings.put("GDD_CORS_ORIGINS", APP);
        settings.put("GDD_RATE_ROUTES", "GET /limited=2/h");
        settings.put("GDD_GATEWAY_PREFIXES", "/outside=" + outside.address());
        return settings;
    }

    private static Routes withoutLogin() {
        var limited = Route.of("Limited", "GET", "/limited", _ -> Response.noContent());
        return Routes.of("plain", GatewayLoginTest.class)
                .route(Route.of("Plain", "GET", "/plain", _ -> Response.noContent()))
                .route(limited.allowing(Access.ANYONE))
                .asPublic();
    }

    @AfterAll
    void stop() {
        cluster.close();
        issuer.close();
    }

    @Test
    void aServiceWithoutALoginOfItsOwnIsProtected() throws Exception {
        assertThat(cluster.get(gateway, "/plain").statusCode()).isEqualTo(401);
        assertThat(cluster.get(gateway, "/outside/open").statusCode()).isEqualTo(401);
        assertThat(cluster.get(gateway, "/plain", "Authorization", bearer("ada")).statusCode())
                .isEqualTo(204);
    }

    @Test
    void permitAllAndTheDocumentationNeedNoLogin() throws Exception {
        assertThat(cluster.get(gateway, "/open").body()).isEqualTo("unknown");
        assertThat(cluster.get(gateway, "/open", "Authorization", "Bearer old").body())
                .isEqualTo("unknown");
        assertThat(cluster.get(gateway, "/docs").statusCode()).isEqualTo(200);
    }

    @Test
    void theServiceLearnsTheCallerOfASessionAndChecksRoles() throws Exception {
        assertThat(cluster.get(gateway, "/who", "Cookie", session).body()).isEqualTo("ada");
        assertThat(cluster.get(gateway, "/open", "Cookie", session).body()).isEqualTo("ada");
        assertThat(cluster.get(gateway, "/staff", "Cookie", session).statusCode()).isEqualTo(403);
        assertThat(
                        cluster.get(
                                        gateway,
                                        "/staff",
                                        "Authorization",
                                        bearer("grace", "librarian"))
                                .body())
                .isEqualTo("grace");
    }

    @Test
    void anAnonymousCallerGetsNoCredentialOfTheGatewayAndCannotForgeItsAddress() throws Exception {
        var seen = cluster.get(gateway, "/seen", "X-Forwarded-For", "203.0.113.7");

        assertThat(seen.body()).isEqualTo("address: 127.0.0.1\n");
    }

    @Test
    void theSessionCookieStaysBetweenBrowserAndGateway() throws Exception {
        var name = session.substring(0, session.indexOf('='));

        var seen = cluster.get(gateway, "/seen?" + name, "Cookie", "a=1; " + session + "; b=2");

        assertThat(seen.body()).contains("Cookie: a=1; b=2\n").doesNotContain("login-");
        assertThat(seen.headers().allValues("Set-Cookie")).containsExactly("theme=light");
    }

    @Test
    void aServiceAtAFixedAddressGetsNoCredentials() throws Exception {
        var seen = cluster.get(gateway, "/outside/seen", "Cookie", session, "X-API-Key", KEY);
        var withToken = cluster.get(gateway, "/outside/seen", "Authorization", bearer("ada"));

        assertThat(seen.body()).isEqualTo("address: 127.0.0.1\n");
        assertThat(withToken.body()).isEqualTo("address: 127.0.0.1\n");
    }

    @Test
    void aFixedAddressThatIsListedGetsThem() throws Exception {
        var settings =
                Map.of(
                        "GDD_LOGIN_API_KEYS", "shop:" + KEY + ":reader",
                        "GDD_GATEWAY_PREFIXES",
                                "/outside=%s,/seen=%<s/seen".formatted(outside.address()),
                        "GDD_LOGIN_FORWARD", URI.create(outside.address()).getAuthority());
        var other = Gateway.on(cluster.alone(settings)).start();
        cluster.await(other, "/outside/seen", 401);

        assertThat(cluster.get(other, "/outside/seen", "X-API-Key", KEY).body()).contains(KEY);
        assertThat(cluster.get(other, "/seen", "X-API-Key", KEY).body()).contains(KEY);
    }

    @Test
    void anotherSiteCannotUseTheSession() throws Exception {
        String[] forged = {"Cookie", session, "Sec-Fetch-Site", "cross-site"};

        assertThat(cluster.send("POST", gateway.address() + "/who", forged).body())
                .contains("request.forged");
        assertThat(cluster.send("POST", gateway.address() + "/open", forged).body())
                .isEqualTo("unknown");
    }

    @Test
    void onlyTheCorsSettingsOfTheGatewayCount() throws Exception {
        assertThat(allowedOrigins(cluster.get(gateway, "/open", "Origin", APP))).isEqualTo(APP);
        assertThat(allowedOrigins(cluster.get(gateway, "/who", "Origin", APP))).isEqualTo(APP);
        assertThat(allowedOrigins(cluster.get(gateway, "/open", "Origin", "https://other.example")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"/who", "/outside/who"})
    void aPreflightNeedsNoLogin(String path) throws Exception {
        var preflight =
                cluster.send(
                        "OPTIONS",
                        gateway.address() + path,
                        "Origin",
                        APP,
                        "Access-Control-Request-Method",
                        "POST");

        assertThat(preflight.statusCode()).isEqualTo(204);
        assertThat(preflight.headers().firstValue("Access-Control-Allow-Methods").orElse(""))
                .contains("POST");
    }

    @Test
    void aRateLimitNamesARouteOfAService() throws Exception {
        String[] caller = {"Authorization", bearer("eager")};

        assertThat(cluster.get(gateway, "/limited", caller).statusCode()).isEqualTo(204);
        assertThat(cluster.get(gateway, "/limited", caller).statusCode()).isEqualTo(204);
        assertThat(cluster.get(gateway, "/limited", caller).statusCode()).isEqualTo(429);
    }

    @ParameterizedTest
    @CsvSource({
        "/orders/7%3Ftab%3D2,/orders/7?tab=2",
        "/b%C3%BCcher/%E4%B9%A6%3Fq%3Da+b%2520c,/b%C3%BCcher/%E4%B9%A6?q=a%20b%20c",
        "/%C4%AFother.example,/%C4%AFother.example",
        "//other.example,/",
        "/%5Cother.example,/",
        "/%09/other.example,/",
        "https://other.example,/"
    })
    void aLoginEndsOnThisHost(String wanted, String target) throws Exception {
        var response = cluster.get(gateway, "/login/start?to=" + wanted, "Cookie", session);

        assertThat(response.headers().firstValue("Location")).contains(target);
    }

    @Test
    void halfALoginStopsTheStart() {
        var half = cluster.alone(Map.of("GDD_LOGIN_AUDIENCE", "library", "GDD_LOGIN_ISSUER", ""));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Gateway.on(half).start())
                .withMessageContaining("would be open to anyone");
    }

    /** Follows the redirects of a login, and returns the cookies. */
    private String logIn() throws Exception {
        var cookies = new HashMap<String, String>();
        var url = URI.create(gateway.address() + "/login/start?to=/open");
        for (int i = 0; i < 10 && !url.getPath().equals("/open"); i++) {
            var response =
                    cluster.send("GET", "" + url, "Accept", "text/html", "Cookie", joined(cookies));
            for (var cookie : response.headers().allValues("Set-Cookie")) {
                var pair = cookie.substring(0, cookie.indexOf(';')).split("=", 2);
                cookies.compute(pair[0], (_, _) -> pair[1].isEmpty() ? null : pair[1]);
            }
            url = url.resolve(response.headers().firstValue("Location").orElseThrow());
        }
        return joined(cookies);
    }

    private static String joined(Map<String, String> cookies) {
        return cookies.entrySet().stream().map(String::valueOf).collect(Collectors.joining("; "));
    }

    private String bearer(String name, String... roles) {
        return "Bearer " + issuer.token(name, "library", roles);
    }

    private static String allowedOrigins(HttpResponse<String> response) {
        return String.join(", ", response.headers().allValues("Access-Control-Allow-Origin"));
    }
}
