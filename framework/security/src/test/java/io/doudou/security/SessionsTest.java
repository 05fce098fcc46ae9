package io.doudou.security;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.stream.Collectors.joining;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.codec.Scalar;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The life of browser sessions, one request at a time. */
class SessionsTest {

    /** Has passed, but is within the clock skew: the session's first request needs a refresh. */
    private static final long EXPIRED = -1;

    private static final int REDIRECTS_MAX = 10;

    @AutoClose private final Services services = new Services();
    @AutoClose private final ScriptedIssuer issuer = new ScriptedIssuer();
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();

    /** The cookies of the browser, which all ports of a host share. */
    private final Map<String, String> jar = new LinkedHashMap<>();

    @Test
    void anExpiredTokenIsRefreshedAndEveryNodeGetsTheNewOne() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        issuer.accessClaims = "{'sub':'ada','aud':'library','roles':['new']}";

        var token = fetch(node, "/token").body();

        assertThat(token).startsWith("Bearer ey");
        var other = node();
        assertThat(fetch(other, "/token").body()).isEqualTo(token);
        assertThat(fetch(other, "/who").body()).isEqualTo("ada [new]");
        assertThat(issuer.refreshRequests).hasValue(1);
    }

    @Test
    void aClaimOfEitherTokenIsNotAbsentInASession() throws Exception {
        issuer.idClaims = "{'sub':'ada','aud':'library','branch':7,'email':'new@city.example'}";
        issuer.accessClaims = "{'sub':'ada','aud':'library','restaurant':3,'email_verified':true}";
        var node = logIn(node());

        assertThat(fetch(node, "/claim?restaurant").body()).isEqualTo("3");
        assertThat(fetch(node, "/claim?branch").body()).isEqualTo("7");
        assertThat(fetch(node, "/claim?other").body()).isEqualTo("none");
        assertThat(fetch(node, "/claim?email_verified").body())
                .as("is about another address")
                .isEqualTo("none");
    }

    @Test
    void aClaimOfAnIdTokenThatIsTooLongForTheCookieIsNotAbsentEither() throws Exception {
        issuer.idClaims =
                "{'sub':'ada','aud':'library','branch':7,'photo':'%s'}".formatted("x".repeat(9000));
        issuer.accessClaims = "";
        var node = logIn(node());

        assertThat(fetch(node, "/claim?branch").body()).isEqualTo("7");
        assertThat(fetch(node, "/claim?other").body()).isEqualTo("none");
        assertThat(fetch(node, "/claim?photo").statusCode()).isEqualTo(500);
    }

    @Test
    void theLogSaysOnceWhyTheAccessTokenIsNotPassedOn() throws Exception {
        issuer.accessClaims = "{'sub':'ada','aud':'account'}";
        try (var log = new Warnings(BrowserSessions.class)) {
            var node = logIn(node());
            jar.clear();
            logIn(node);

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("[account]", "GDD_LOGIN_AUDIENCE", "Audience mapper");
        }
    }

    @Test
    void onlyTheBrowserNeedsThePublicAddressOfTheIssuer() throws Exception {
        issuer.publicUrl = "http://127.0.0.1:" + FreePort.find();
        issuer.firstSeconds = EXPIRED;
        var node =
                node(
                        "GDD_LOGIN_ISSUER",
                        issuer.publicUrl + "/realms/city",
                        "GDD_LOGIN_INTERNAL_URL",
                        issuer.url() + "/realms/city/");

        var loginPage = location(open(node.address() + "/who"));
        assertThat(loginPage).startsWith(issuer.publicUrl + "/realms/city/authorize?");
        open(location(open(loginPage.replace(issuer.publicUrl, issuer.url()))));

        assertThat(fetch(node, "/token").body()).startsWith("Bearer ey");
        assertThat(issuer.refreshRequests).hasValue(1);
        assertThat(Caller.PROGRAM.<String, RuntimeException>call(() -> whoInProcess(node)))
                .as("with the program's token")
                .isEqualTo("ada []");
    }

    private static String whoInProcess(Application node) {
        return node.client("who").text(Call.of("Who", "GET", "/who"));
    }

    @Test
    void parallelAndLateRequestsShareOneRefresh() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var request = request(logIn(node()).address() + "/token", "*/*");
        issuer.gate = new CompletableFuture<>();
        var responses =
                Stream.generate(() -> http.sendAsync(request, BodyHandlers.ofString()))
                        .limit(8)
                        .toList();
        eventually(() -> issuer.refreshRequests.get() > 0 || responses.getFirst().isDone());
        issuer.gate.complete(true);

        var tokens =
                responses.stream()
                        .map(each -> each.orTimeout(1, TimeUnit.MINUTES).join().body())
                        .toList();
        var late = http.send(request, BodyHandlers.ofString());

        assertThat(tokens).containsOnly(late.body()).allMatch(it -> it.startsWith("Bearer ey"));
        assertThat(late.headers().allValues("Set-Cookie")).hasSize(1);
        assertThat(late.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(issuer.refreshRequests).hasValue(1);
    }

    @Test
    void aFaultAlsoBringsTheRefreshedCookie() throws Exception {
        issuer.firstSeconds = EXPIRED;

        assertThat(fetch(logIn(node()), "/missing").statusCode()).isEqualTo(404);

        assertThat(fetch(node(), "/token").body()).startsWith("Bearer ey");
    }

    @Test
    void aNodeThatLosesTheRaceLeavesTheCookieOfTheWinner() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var winner = logIn(node());
        var loser = node();
        var old = request(loser.address() + "/token", "*/*");
        fetch(winner, "/token");

        var lost = http.send(old, BodyHandlers.ofString());

        assertThat(lost.statusCode()).isEqualTo(401);
        assertThat(lost.headers().allValues("Set-Cookie")).isEmpty();
        assertThat(fetch(loser, "/token").body()).startsWith("Bearer ey");
    }

    @Test
    void withoutARefreshTokenTheUserLogsInAgain() throws Exception {
        issuer.firstSeconds = EXPIRED;
        issuer.givesRefreshTokens = false;
        var node = logIn(node());
        issuer.firstSeconds = 3600;

        assertThat(fetch(node, "/token").statusCode()).isEqualTo(401);
        assertThat(follow(node.address() + "/token").body()).startsWith("Bearer ey");
    }

    @Test
    void aRefreshWithoutAUsableTokenEndsTheSession() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        issuer.accessClaims = "";

        assertThat(fetch(node, "/token").statusCode()).isEqualTo(401);
    }

    @Test
    void aRefreshForAnotherUserEndsTheSession() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        issuer.idClaims = "{'sub':'grace','aud':'library'}";

        assertThat(fetch(node, "/who").statusCode()).isEqualTo(401);
    }

    @Test
    void aSessionOutlastsAFailingIssuer() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        issuer.isFailing = true;
        assertThat(fetch(node, "/token").body()).contains("issuer.unreachable");

        issuer.isFailing = false;

        assertThat(fetch(node(), "/token").body()).startsWith("Bearer ey");
    }

    @Test
    void aSessionWithAnOpaqueTokenFollowsChangedRoles() throws Exception {
        issuer.firstSeconds = EXPIRED;
        issuer.accessClaims = "";
        issuer.idClaims = "{'sub':'ada','aud':'library','roles':['old']}";
        var node = logIn(node());
        issuer.idClaims = "{'sub':'ada','aud':'library','roles':['new']}";

        assertThat(fetch(node, "/who").body()).isEqualTo("ada [new]");
        assertThat(fetch(node, "/token").body()).isEqualTo("none");
    }

    @Test
    void aRefreshWithoutAnIdTokenTakesTheRolesOfTheAccessToken() throws Exception {
        issuer.firstSeconds = EXPIRED;
        issuer.idClaims = "{'sub':'ada','aud':'library','roles':['old','kept']}";
        issuer.accessClaims = issuer.idClaims;
        var node = logIn(node());
        issuer.accessClaims = "{'sub':'ada','aud':'library','roles':['kept']}";
        issuer.quirk = tokens -> tokens.remove("id_token");

        assertThat(fetch(node, "/who").body()).isEqualTo("ada [kept]");
    }

    @Test
    void rolesThatARefreshCannotConfirmNeedANewLogin() throws Exception {
        issuer.firstSeconds = EXPIRED;
        issuer.idClaims = "{'sub':'ada','aud':'library','roles':['old']}";
        var node = logIn(node());
        issuer.quirk = tokens -> tokens.remove("id_token");

        assertThat(fetch(node, "/who").statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOpaqueTokenExpiresAsATextOrTheIdTokenSays(boolean isText) throws Exception {
        var expiry = Instant.now().getEpochSecond() + (isText ? 3600 : EXPIRED);
        issuer.accessClaims = "";
        issuer.idClaims = "{'sub':'ada','aud':'library','exp':" + expiry + "}";
        issuer.quirk = tokens -> tokens.compute("expires_in", (_, _) -> isText ? "0" : null);
        var node = logIn(node());
        issuer.refreshTokens.clear();

        assertThat(fetch(node, "/who").statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "'false'"})
    void anUnverifiedAddressNamesNoCaller(String verified) throws Exception {
        var claims = "{'sub':'eve','aud':'library','email':'ada@city.example','email_verified':%s}";
        issuer.idClaims = claims.replace("%s", verified);
        var node = node("GDD_LOGIN_NAME", "email");
        var wrong = "Bearer " + issuer.token("at+jwt", issuer.idClaims);
        var right = "Bearer " + issuer.token("at+jwt", claims.replace("%s", "true"));

        assertThat(follow(node.address() + "/who").statusCode()).isEqualTo(401);
        assertThat(services.get(node, "/who", "Authorization", wrong).statusCode()).isEqualTo(401);
        assertThat(services.get(node, "/who", "Authorization", right).statusCode()).isEqualTo(200);
    }

    @Test
    void theScopeAlwaysAsksForAnIdToken() throws Exception {
        var node = node("GDD_LOGIN_BROWSER_SCOPE", "profile, email");

        assertThat(query(open(node.address() + "/who")))
                .containsEntry("scope", "openid profile email");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401})
    void aRefusedClientIsAWarning(int status) throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        issuer.clientRefusal = status;

        try (var log = new Warnings(BrowserSessions.class)) {
            assertThat(fetch(node, "/who").statusCode()).isEqualTo(401);
            assertThat(log.lines()).anyMatch(line -> line.contains("GDD_LOGIN_CLIENT_SECRET"));
        }
    }

    @Test
    void theSecretIsSentAsTheIssuerAsks() throws Exception {
        issuer.wantsSecretInForm = true;
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());

        assertThat(fetch(node, "/who").body()).isEqualTo("ada []");
        open(node.address() + "/logout");
        assertThat(issuer.refreshTokens).isEmpty();
        Caller.PROGRAM.run(() -> node.client("who").none(Call.of("Who", "GET", "/who")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "ws"})
    void aLogoutEndsTheStreamsOfTheSession(String protocol) throws Exception {
        var node = logIn(node());
        var address = node.address().replaceFirst("http", protocol);
        var client = services.plain(Map.of("WHO", address)).client("who");
        var call = Call.of("Feed", "GET", "/feed").header("Cookie", Scalar.STRING, cookieHeader());
        try (var values = client.items(call, TEXTS)) {
            assertThat(values.next()).isNotNull();

            open(node.address() + "/logout");

            assertThatThrownBy(values::next)
                    .isInstanceOfSatisfying(
                            Fault.class, it -> assertThat(it.code()).isEqualTo("token.expired"));
        }
    }

    @Test
    void aLogoutDuringARefreshRevokesTheNewToken() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        var first = Set.copyOf(issuer.refreshTokens);
        issuer.rotated = new CompletableFuture<>();
        var slow = http.sendAsync(request(node.address() + "/who", "*/*"), BodyHandlers.ofString());
        eventually(() -> !first.containsAll(issuer.refreshTokens));

        open(node.address() + "/logout");
        issuer.rotated.complete(true);

        assertThat(slow.orTimeout(1, TimeUnit.MINUTES).join().statusCode()).isEqualTo(401);
        eventually(issuer.refreshTokens::isEmpty);
    }

    @Test
    void bothTokensCountEvenIfTheirSubjectsDifferAsAtOkta() throws Exception {
        issuer.idClaims = "{'sub':'00u','aud':'library','groups':['a'],'email':'ada@city.example'}";
        issuer.accessClaims = "{'sub':'ada','uid':'00u','aud':'library','roles':['b']}";
        var node = logIn(node());

        assertThat(fetch(node, "/who").body()).isEqualTo("00u [a, b]");
        assertThat(fetch(node, "/token").body()).startsWith("Bearer ey");
    }

    @Test
    void theRolesAndTheAddressOfTheIdTokenAreKept() throws Exception {
        issuer.idClaims = "{'sub':'ada','aud':'library','groups':['a'],'email':'ada@city.example'}";
        var node = logIn(node());

        assertThat(fetch(node, "/who").body()).isEqualTo("ada [a]");
        assertThat(fetch(node, "/email").body()).isEqualTo("ada@city.example");
    }

    @Test
    void aSessionHolds200GroupsAndItsTokenAlsoAfterARefresh() throws Exception {
        var groups = inGroups(200);
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());

        var refreshed = fetch(node, "/who");

        assertThat(refreshed.body()).contains(groups);
        assertThat(refreshed.headers().allValues("Set-Cookie")).hasSize(1);
        assertThat(cookieHeader().length()).isLessThan(8000);
        var token = fetch(node(), "/token").body();
        assertThat(services.get(node, "/who", "Authorization", token).body()).contains(groups);
    }

    @Test
    void aSmallSessionReplacesALargeOne() throws Exception {
        inGroups(200);
        var node = logIn(node());
        jar.keySet().removeIf(name -> name.endsWith(".s0"));
        var groups = inGroups(1);

        assertThat(follow(node.address() + "/who").body()).isEqualTo("ada " + groups);
        assertThat(jar).hasSize(1);
    }

    @Test
    void aSessionThatWouldLockTheBrowserOutIsRefused() throws Exception {
        inGroups(800);

        assertThat(follow(node().address() + "/who").body()).contains("login.too-large");
    }

    @Test
    void twoServicesOnOneHostKeepTheirOwnSessions() throws Exception {
        var shop = logIn(node());
        issuer.idClaims = "{'sub':'grace','aud':'admin'}";
        issuer.accessClaims = "";
        var admin = logIn(node("GDD_LOGIN_CLIENT_ID", "admin", "GDD_LOGIN_CLIENT_SECRET", "other"));

        assertThat(fetch(shop, "/who").body()).isEqualTo("ada []");
        assertThat(fetch(admin, "/who").body()).isEqualTo("grace []");
    }

    @Test
    void aSessionIsNotValidAtAServiceWithTheSameClientButOtherRoles() throws Exception {
        logIn(node());

        assertThat(fetch(node("GDD_LOGIN_ROLES", "teams"), "/who").statusCode()).isEqualTo(401);
    }

    @Test
    void eachTabCompletesItsOwnLogin() throws Exception {
        var node = node();
        var first = location(open(node.address() + "/who?tab=1"));
        var second = location(open(node.address() + "/who?tab=2"));

        assertThat(follow(first).uri()).hasQuery("tab=1");
        assertThat(follow(second).uri()).hasQuery("tab=2");
        assertThat(jar).hasSize(1);
    }

    @Test
    void abandonedLoginsDoNotPileUp() throws Exception {
        var node = node();
        for (int i = 0; i < 50; i++) {
            open(node.address() + "/who");
        }

        assertThat(cookieHeader().length()).isLessThan(3000);
    }

    @Test
    void aFailedLoginIsAPageThatOffersAnother() throws Exception {
        var node = node();
        var login = location(open(node.address() + "/who"));
        jar.clear();

        var page = follow(login);

        assertThat(page.statusCode()).isEqualTo(401);
        assertThat(page.body()).contains("login.foreign", "<a href=\"/\">");
    }

    @Test
    void aCookieOfTheFirstFormatLeadsToANewLogin() throws Exception {
        jar.put("login", "c2VhbGVkIGJ5IGFuIGVhcmxpZXIgcmVsZWFzZQ");

        assertThat(follow(node().address() + "/who").body()).isEqualTo("ada []");
    }

    @Test
    void aLogoutNamesTheUserToTheIssuerAndDoesNotLogInAgain() throws Exception {
        var node = logIn(node());

        var logout = query(open(node.address() + "/logout"));

        assertThat(logout)
                .containsEntry("post_logout_redirect_uri", node.address() + "/")
                .hasEntrySatisfying("id_token_hint", hint -> assertThat(hint).startsWith("ey"));
        assertThat(follow(node.address() + "/").body()).contains("You have logged out.");
        assertThat(jar).isEmpty();
        assertThat(follow(node.address() + "/").body()).isEqualTo("ada []");
    }

    @Test
    void cognitoGetsThePageAfterTheLogoutInItsOwnParameter() throws Exception {
        var node =
                logIn(
                        node(
                                "GDD_LOGIN_ISSUER",
                                issuer.url() + "/cognito-idp.example",
                                "GDD_LOGIN_BROWSER_AFTER_LOGOUT",
                                "/logout/done"));
        var page = node.address() + "/logout/done";

        assertThat(query(open(node.address() + "/logout")))
                .isEqualTo(Map.of("client_id", "library", "logout_uri", page));
        assertThat(open(page).body()).contains("You have logged out.");
    }

    @Test
    void aCopyOfTheCookieEndsWithTheLogout() throws Exception {
        var node = logIn(node());
        var copy = Map.copyOf(jar);
        open(node.address() + "/logout");
        jar.putAll(copy);

        assertThat(fetch(node, "/who").statusCode()).isEqualTo(401);
    }

    @Test
    void afterALogoutNoNodeCanRefreshTheSession() throws Exception {
        issuer.firstSeconds = EXPIRED;
        var node = logIn(node());
        var copy = Map.copyOf(jar);
        open(node.address() + "/logout");
        jar.putAll(copy);

        assertThat(fetch(node(), "/who").statusCode()).isEqualTo(401);
    }

    @Test
    void aLogoutThatOtherNodesCannotLearnOfIsReported() throws Exception {
        issuer.revokes = false;
        var node = logIn(node());

        try (var warnings = new Warnings(BrowserSessions.class)) {
            open(node.address() + "/logout");

            assertThat(warnings.lines()).anyMatch(line -> line.contains("holds only on this node"));
        }
    }

    @Test
    void anOperatorLogsInOnTheManagementPort() throws Exception {
        issuer.idClaims = "{'sub':'olga','aud':'library','roles':['operator']}";
        issuer.accessClaims = "";
        var port = "" + FreePort.find();
        node("GDD_MANAGE_ENABLE", "true", "GDD_MANAGE_PORT", port, "GDD_MANAGE_ROLE", "operator");

        var page = follow("http://127.0.0.1:" + port + "/go-doudou/config.json");

        assertThat(page.body()).contains("GDD_MANAGE_ROLE");
        assertThat(open("http://127.0.0.1:" + port + "/logout").statusCode()).isEqualTo(302);
    }

    /** Starts a node; further settings are names and values in turn. */
    private Application node(String... more) {
        var settings = new HashMap<String, String>();
        settings.put("GDD_LOGIN_ISSUER", issuer.url());
        settings.put("GDD_LOGIN_BROWSER", "true");
        settings.put("GDD_LOGIN_CLIENT_ID", "library");
        settings.put("GDD_LOGIN_CLIENT_SECRET", "secret");
        settings.put("GDD_LOGIN_CLOCK_SKEW", "1m");
        settings.put("GDD_LOGIN_ROLES", "roles,groups,realm_access.roles");
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return services.application(settings).serve(Who.routes()).start();
    }

    private List<String> inGroups(int count) {
        var groups = Stream.generate(() -> UUID.randomUUID().toString()).limit(count).toList();
        var json = groups.stream().collect(joining("','", "['", "']"));
        issuer.idClaims = "{'sub':'ada','aud':'library','groups':" + json + "}";
        issuer.accessClaims = issuer.idClaims;
        return groups;
    }

    /** Logs in, but does not open the page that the login leads back to. */
    private Application logIn(Application node) throws Exception {
        var callback = location(open(location(open(node.address() + "/who"))));
        assertThat(location(open(callback))).isEqualTo(node.address() + "/who");
        return node;
    }

    private HttpResponse<String> follow(String address) throws Exception {
        var response = open(address);
        for (int i = 0; i < REDIRECTS_MAX && response.statusCode() == 302; i++) {
            response = open(location(response));
        }
        return response;
    }

    private HttpResponse<String> open(String address) throws Exception {
        return send(request(address, "text/html,*/*"));
    }

    /** Sends a request as a script does. */
    private HttpResponse<String> fetch(Application node, String path) throws Exception {
        return send(request(node.address() + path, "*/*"));
    }

    private HttpRequest request(String address, String accept) {
        return HttpRequest.newBuilder(URI.create(address))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Accept", accept, "Cookie", cookieHeader())
                .build();
    }

    private HttpResponse<String> send(HttpRequest request) throws Exception {
        var response = http.send(request, BodyHandlers.ofString());
        for (var header : response.headers().allValues("Set-Cookie")) {
            var pair = header.substring(0, header.indexOf(';')).split("=", 2);
            jar.compute(pair[0], (_, _) -> header.contains("Max-Age=0") ? null : pair[1]);
        }
        return response;
    }

    private String cookieHeader() {
        return jar.entrySet().stream().map(Object::toString).collect(joining("; "));
    }

    private static String location(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(302);
        return response.uri().resolve(response.headers().firstValue("Location").orElseThrow()) + "";
    }

    private static Map<String, String> query(HttpResponse<String> redirect) {
        return ScriptedIssuer.form(URI.create(location(redirect)).getRawQuery());
    }
}
