package io.doudou.security;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.http.Access;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Tests token authentication in a service configured with two settings. */
class TokenTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private TokenIssuer issuer;
    private Application service;

    @BeforeEach
    void start() {
        issuer = TokenIssuer.start();
        service = serve(issuer, Map.of());
    }

    @AfterEach
    void stop() {
        service.close();
        issuer.close();
    }

    private static Application serve(TokenIssuer issuer, Map<String, String> more) {
        var settings = new HashMap<>(more);

        settings.put("GDD_LOGIN_ISSUER", issuer.url());
        settings.put("GDD_LOGIN_AUDIENCE", "library");
        var routes =
                Routes.of("loansvc", TokenTest.class)
                        .route(name("/open").allowing(Access.ANYONE))
                        .route(name("/librarians").allowing(Access.roles("librarian")))
                        .route(name("/closed").allowing(Access.NOBODY))
                        .route(name("/other"));
        return Application.onFreePort(Settings.load(new String[0], settings, Path.of("")))
                .serve(routes)
                .start();
    }

    private static Route name(String path) {
        return Route.of(
                path.substring(1),
                "GET",
                path,
                request -> {
                    var name = Caller.current().name().getBytes(StandardCharsets.UTF_8);
                    return Response.of(200, "text/plain", name);
                });
    }

    private HttpResponse<String> get(String path, String token)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(service.address() + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    @Test
    void aRoleInTheTokenGrantsAccess() throws Exception {
        var librarian = get("/librarians", issuer.token("grace", "library", "librarian"));
        var reader = get("/librarians", issuer.token("ada", "library", "reader"));
        var unknown = get("/librarians", "");

        assertThat(librarian.body()).isEqualTo("grace");
        assertThat(reader.statusCode()).isEqualTo(403);
        assertThat(reader.body()).contains("access.denied").doesNotContain("librarian\"");
        assertThat(unknown.statusCode()).isEqualTo(401);
        assertThat(unknown.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    }

    @Test
    void aMethodWithoutAnAccessRuleRequiresALogin() throws Exception {
        assertThat(get("/other", "").statusCode()).isEqualTo(401);
        assertThat(get("/other", issuer.token("ada", "library")).body()).isEqualTo("ada");
        assertThat(get("/open", "").body()).isEmpty();
        assertThat(get("/open", issuer.token("ada", "library")).body()).isEqualTo("ada");
        assertThat(get("/closed", issuer.token("ada", "library")).statusCode()).isEqualTo(403);
    }

    @Test
    void expiredAndWrongAudienceTokensHaveDifferentCodes() throws Exception {
        var claims = Map.<String, Object>of("sub", "ada", "aud", "library");
        var expired = get("/other", issuer.token(claims, Duration.ofMinutes(-2)));
        var others = get("/other", issuer.token("ada", "archive"));

        assertThat(expired.body()).contains("token.expired");
        assertThat(expired.headers().firstValue("WWW-Authenticate"))
                .contains("Bearer error=\"invalid_token\"");
        assertThat(others.statusCode()).isEqualTo(401);
        assertThat(others.body()).contains("token.invalid");
    }

    @Test
    void clocksMayDifferByAsMuchAsTheSettingSays() throws Exception {
        var claims = Map.<String, Object>of("sub", "ada", "aud", "library");
        var justExpired = issuer.token(claims, Duration.ofSeconds(-2));
        assertThat(get("/other", justExpired).body()).isEqualTo("ada");

        service.close();
        service = serve(issuer, Map.of("GDD_LOGIN_CLOCK_SKEW", "0s"));

        assertThat(get("/other", justExpired).body()).contains("token.expired");
    }

    @Test
    void aSettingChangesTheDefaultAccessRule() throws Exception {
        service.close();
        service = serve(issuer, Map.of("GDD_LOGIN_DEFAULT", "anyone"));
        assertThat(get("/other", "").statusCode()).isEqualTo(200);
        assertThat(get("/librarians", "").statusCode()).isEqualTo(401);

        service.close();
        service = serve(issuer, Map.of("GDD_LOGIN_DEFAULT", "nobody"));
        assertThat(get("/other", issuer.token("ada", "library")).statusCode()).isEqualTo(403);
    }

    @Test
    void aRotatedKeyAppliesAtOnce() throws Exception {
        var old = issuer.token("ada", "library");
        assertThat(get("/other", old).statusCode()).isEqualTo(200);

        issuer.changeKey();

        assertThat(get("/other", issuer.token("grace", "library")).body()).isEqualTo("grace");
        assertThat(get("/other", old).statusCode()).isEqualTo(401);
    }

    @Test
    void madeUpKeysDoNotFloodTheIssuer() throws Exception {
        assertThat(get("/other", issuer.token("ada", "library")).statusCode()).isEqualTo(200);
        try (var other = TokenIssuer.start()) {
            for (int i = 0; i < 20; i++) {
                other.changeKey();
                var forged =
                        other.token(
                                Map.of("iss", issuer.url(), "sub", "eve", "aud", "library"),
                                Duration.ofMinutes(1));
                assertThat(get("/other", forged).statusCode()).isEqualTo(401);
            }
        }
        assertThat(issuer.keyRequests()).isLessThan(10);
    }

    @Test
    void knownKeysStayValidWhileTheIssuerIsDown() throws Exception {
        assertThat(get("/other", issuer.token("ada", "library")).statusCode()).isEqualTo(200);

        issuer.goAway();

        assertThat(get("/other", issuer.token("grace", "library")).body()).isEqualTo("grace");
    }

    @Test
    void anIssuerThatIsDownAtTheStartIsRetried() throws Exception {
        service.close();
        issuer.goAway();
        service = serve(issuer, Map.of());
        assertThat(get("/other", issuer.token("ada", "library")).statusCode()).isEqualTo(503);
        assertThat(get("/open", "").statusCode()).isEqualTo(200);

        issuer.comeBack();

        eventually(
                Duration.ofSeconds(20),
                () -> get("/other", issuer.token("ada", "library")).statusCode() == 200);
    }
}
