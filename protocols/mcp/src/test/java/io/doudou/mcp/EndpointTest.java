package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.FieldList;
import io.doudou.http.HttpOptions;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Who may use the endpoint, and which messages it refuses. */
@Timeout(300)
class EndpointTest {

    private static final String URL = "https://tools.example/mcp";
    private static final String METADATA = "/.well-known/oauth-protected-resource";

    private static TokenIssuer issuer;
    private static Application application;
    private static Agent anonymous;
    private static Agent ann;

    @BeforeAll
    static void start() {
        issuer = TokenIssuer.start();
        application =
                Agent.application(
                                "GDD_LOGIN_ISSUER=" + issuer.url(),
                                "GDD_LOGIN_AUDIENCE=workshop," + URL,
                                "GDD_CORS_ORIGINS=https://chat.example")
                        .serve(MemoryWorkshop.routes())
                        .start();
        anonymous = Agent.of(application);
        ann = bearing(issuer.token("ann", URL));
    }

    @AfterAll
    static void stop() {
        application.close();
        issuer.close();
    }

    private static Agent bearing(String token) {
        return anonymous.with("Authorization", "Bearer " + token);
    }

    @Test
    void toolsAreOffByDefault() {
        try (var plain =
                Application.onFreePort(Settings.none()).serve(MemoryWorkshop.routes()).start()) {
            assertThat(Agent.of(plain).list().statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aClientWithoutATokenIsToldWhereToGetOne() {
        var challenge = "Bearer resource_metadata=\"https://tools.example" + METADATA + "/mcp\"";

        for (var response :
                List.of(
                        anonymous.list(),
                        anonymous.attempt("whoami", "{}"),
                        anonymous.attempt("none", "{}"))) {
            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.headers().firstValue("WWW-Authenticate")).contains(challenge);
        }
        var metadata =
                Agent.parse(
                        new Agent(application.address() + METADATA + "/mcp", Map.of())
                                .send("GET", "")
                                .body());
        assertThat(metadata.at("resource").text()).isEqualTo(URL);
        assertThat(metadata.at("authorization_servers").elements())
                .containsExactly(new Json.Text(issuer.url()));
    }

    @Test
    void aTokenForAnotherAudienceIsRefused() {
        var response =
                bearing(issuer.token("ann", "https://other.example/mcp")).attempt("whoami", "{}");

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("WWW-Authenticate").orElse(""))
                .startsWith("Bearer error=\"invalid_token\", resource_metadata=");
    }

    @Test
    void aCallerSeesAndCallsOnlyTheToolsOfItsRoles() {
        var keeper = bearing(issuer.token("bob", URL, "keeper"));

        assertThat(keeper.names()).contains("removePart");
        assertThat(keeper.text("removePart", "{'id':1}")).isEqualTo("Done.");
        assertThat(ann.names()).contains("whoami").doesNotContain("removePart");
        assertThat(ann.text("whoami", "{}")).startsWith("ann ");
        for (var response :
                List.of(
                        ann.attempt("removePart", "{'id':1}"),
                        ann.attempt("removePart", "{'x':1}"))) {
            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(response.headers().firstValue("WWW-Authenticate").orElse(""))
                    .contains("insufficient_scope");
        }
    }

    /** After a 401 or 403, clients log in again and repeat the call. */
    @ParameterizedTest
    @CsvSource({"401, login.missing", "403, access.denied"})
    void aRefusalAfterTheCallerWasAdmittedIsAResult(int status, String code) {
        try (var failing =
                Agent.application(
                        "GDD_LOGIN_ISSUER=" + issuer.url(), "GDD_LOGIN_AUDIENCE=" + URL)) {
            failing.filter((request, next) -> {
                next.handle(request);
                throw new Fault(status, code, "The next service has refused.");
            });
            var agent =
                    new Agent(
                            Agent.of(failing.serve(MemoryWorkshop.routes()).start()).url(),
                            ann.headers());

            assertThat(agent.error("note", "{'text':'hi'}")).contains(status + " " + code);
        }
    }

    @Test
    void theDefaultRuleHidesToolsWithoutAnAnnotation() {
        try (var closed =
                Agent.application(
                        "GDD_LOGIN_ISSUER=" + issuer.url(),
                        "GDD_LOGIN_AUDIENCE=" + URL,
                        "GDD_LOGIN_DEFAULT=nobody")) {
            var keeper =
                    Agent.of(closed.serve(MemoryWorkshop.routes()).start())
                            .with("Authorization", "Bearer " + issuer.token("bob", URL, "keeper"));

            assertThat(keeper.names()).containsExactly("removePart");
            assertThat(keeper.attempt("whoami", "{}").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void theMetadataFollowsRootPathAndProxy() {
        try (var behind =
                Agent.application(
                                "GDD_LOGIN_ISSUER=" + issuer.url(),
                                "GDD_LOGIN_AUDIENCE=workshop",
                                "GDD_ROUTE_ROOT_PATH=/api",
                                "GDD_HTTP_TRUSTED_PROXIES=*")
                        .serve(MemoryWorkshop.routes())
                        .start()) {
            var origin = URI.create(behind.address()).resolve("/");
            var proxy = Map.of("X-Forwarded-Host", "shop.example", "X-Forwarded-Proto", "https");
            var agent = new Agent(origin + "api/mcp", proxy);

            assertThat(agent.list().headers().firstValue("WWW-Authenticate").orElse(""))
                    .contains("https://shop.example" + METADATA + "/api/mcp");
            assertThat(
                            new Agent(origin.resolve(METADATA + "/api/mcp").toString(), proxy)
                                    .send("GET", "")
                                    .body())
                    .contains("\"https://shop.example/api/mcp\"");
            assertThat(
                            agent.with("Authorization", "Bearer " + issuer.token("ann", "workshop"))
                                    .text("shelf", "{'name':'top'}"))
                    .isEqualTo("top");
        }
    }

    @Test
    void filtersAndLimitsSeeACallOnceAsARequestToItsRoute() {
        var seen = new CopyOnWriteArrayList<String>();
        try (var limited = Agent.application("GDD_RATE_ADDRESS=1/24h")) {
            limited.filter((request, next) -> {
                seen.add(request.method() + " " + request.path() + " " + request.pathVariables());
                return next.handle(request);
            });
            var agent = Agent.of(limited.serve(MemoryWorkshop.routes()).start());

            agent.text("getPart", "{'id':7}");

            assertThat(agent.error("getPart", "{'id':8}"))
                    .contains("429 rate.exceeded", "Try again in");
            assertThat(seen).containsExactly("GET /parts/7 {id=7}");
        }
    }

    @Test
    void onlyNamedAndLocalPagesMayCall() {
        var chat = ann.with("Origin", "https://chat.example");
        var preflight = chat.with("Access-Control-Request-Method", "POST").send("OPTIONS", "");

        assertThat(preflight.headers().firstValue("Access-Control-Allow-Methods")).contains("POST");
        assertThat(chat.attempt("whoami", "{}").headers().firstValue("Access-Control-Allow-Origin"))
                .contains("https://chat.example");
        assertThat(ann.with("Origin", "http://localhost:6274").list().statusCode()).isEqualTo(200);
        for (var origin :
                List.of("https://other.example", "null", "http://localhost.other.example")) {
            assertThat(ann.with("Origin", origin).attempt("whoami", "{}").statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void aPageWhoseNameWasReboundToThisServerIsRefused() {
        var origins = new Origins(Settings.none().with(HttpOptions.CORS_ORIGINS, "*"));

        assertThat(
                        origins.allow(
                                FieldList.of(
                                        "Host",
                                        "other.example:6060",
                                        "Origin",
                                        "http://other.example:6060")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {                                                                   | -32700
                    {'jsonrpc':'2.0','id':1,'method':'ping','method':'tools/list'}      | -32700
                    [{'jsonrpc':'2.0','id':1,'method':'ping'}]                          | -32600
                    {'jsonrpc':'2.0','id':null,'method':'ping'}                         | -32600
                    {'jsonrpc':'2.0','id':1,'method':'tools/call'}                      | -32602
                    {'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'whoami','arguments':[]}} | -32602
                    """)
    void aMalformedMessageIsRefused(String message, String code) {
        var response = ann.post(message);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(Agent.parse(response.body()).at("error", "code").text()).isEqualTo(code);
    }

    @Test
    void thereAreNoFormsStreamsOrSessions() {
        assertThat(ann.with("Content-Type", "text/plain").list().statusCode()).isEqualTo(415);
        assertThat(ann.send("GET", "").statusCode()).isEqualTo(405);
        assertThat(ann.send("DELETE", "").statusCode()).isEqualTo(405);
        assertThat(
                        ann.post("{'jsonrpc':'2.0','id':1,'method':'initialize','params':{}}")
                                .headers()
                                .map())
                .doesNotContainKey("mcp-session-id");
    }

    @Test
    void twoToolsWithOneNameStopTheStart() {
        var document =
                "[{'javaMethod':'whoami','method':'GET','path':'/twin','definition':{'name':'whoami'}}]";
        var twin =
                Routes.of("twin", Workshop.class)
                        .route(Route.of("Twin", "GET", "/twin", _ -> Response.noContent()));

        try (var clashing =
                Agent.application()
                        .serve(MemoryWorkshop.routes())
                        .serve(withTools(twin, document))) {
            assertThatThrownBy(clashing::start)
                    .hasMessageContaining(
                            "the tool whoami of Workshop has the name of another tool");
        }
    }

    @Test
    void aDocumentThatAnEarlierBuildLeftBehindOffersNothing() {
        var document =
                "[{'javaMethod':'lockedShelf','method':'GET','path':'/shelves/locked','definition':{'name':'old'}}]";

        try (var stale =
                Agent.application().serve(withTools(MemoryWorkshop.routes(), document)).start()) {
            assertThat(Agent.of(stale).names()).isEmpty();
        }
    }

    private static Routes withTools(Routes routes, String document) {
        var bytes = Agent.json(document).compact().getBytes(UTF_8);
        return routes.documented(
                name -> name.endsWith(".tools.json") ? new ByteArrayInputStream(bytes) : null);
    }

    @Test
    void aPathWithoutTheProtocolIsReported() {
        try (var log = new LogLines(Application.class);
                var _ =
                        Agent.application("GDD_PROTOCOLS=http")
                                .serve(MemoryWorkshop.routes())
                                .start()) {
            assertThat(log.with("add mcp to GDD_PROTOCOLS")).hasSize(1);
        }
    }

    @Test
    void aRouteAtThePathOfTheEndpointStopsTheStart() {
        try (var clashing =
                Agent.application("GDD_MCP_PATH=/search").serve(MemoryWorkshop.routes())) {
            assertThatThrownBy(clashing::start)
                    .hasMessageContaining(
                            "GDD_MCP_PATH is /search, but the route GET /search exists");
        }
    }
}
