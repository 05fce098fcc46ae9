package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;

/** Tests the browser login. */
class BrowserTest {

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_LOGIN_BROWSER", "true",
                    "GDD_LOGIN_CLIENT_ID", "library",
                    "GDD_LOGIN_CLIENT_SECRET", "a secret of the program");

    @AutoClose private final Services services = new Services();
    private final CookieManager cookies = new CookieManager();

    @AutoClose
    private final HttpClient browser =
            HttpClient.newBuilder().cookieHandler(cookies).followRedirects(Redirect.NORMAL).build();

    private Application service;

    @BeforeEach
    void start() {
        service = services.application(SETTINGS).serve(Greeter.routes()).start();
        services.issuer().logsIn("grace", "librarian");
    }

    private HttpResponse<String> open(String path, String... headers) throws Exception {
        var page = HttpRequest.newBuilder(URI.create(service.address() + path));
        page.header("Accept", "text/html,*/*");
        if (headers.length > 0) {
            page.headers(headers);
        }
        return browser.send(page.build(), BodyHandlers.ofString());
    }

    @Test
    void aPageIsShownAfterTheLoginAtTheIssuer() throws Exception {
        var page = open("/greet?times=2");

        assertThat(page.body()).isEqualTo("{\"text\":\"grace grace\"}");
        assertThat(page.uri().toString()).isEqualTo(service.address() + "/greet?times=2");
        assertThat(services.issuer().tokenRequests()).isEqualTo(1);
        assertThat(open("/greet?times=1").body()).isEqualTo("{\"text\":\"grace\"}");
        assertThat(services.issuer().tokenRequests()).isEqualTo(1);
        assertThat(cookies.getCookieStore().getCookies())
                .filteredOn(cookie -> cookie.getName().startsWith("login-"))
                .singleElement()
                .satisfies(cookie -> {
                    assertThat(cookie.isHttpOnly()).isTrue();
                    assertThat(cookie.getValue()).doesNotContain("grace");
                });
    }

    @Test
    void scriptsAndProgramsGetA401() throws Exception {
        assertThat(open("/greet?times=1", "Sec-Fetch-Mode", "cors").statusCode()).isEqualTo(401);
    }

    @Test
    void aCrossSiteRequestCannotUseTheSession() throws Exception {
        open("/greet?times=1");

        var forged = open("/greet?times=1", "Sec-Fetch-Site", "cross-site");
        var own = open("/greet?times=1", "Sec-Fetch-Site", "same-origin");
        var call =
                HttpRequest.newBuilder(URI.create(service.address() + "/"))
                        .header("Content-Type", "application/json")
                        .header("Micro-Endpoint", "Greeter.Greet")
                        .header("Origin", "http://evil.example")
                        .POST(BodyPublishers.ofString("{\"times\":1}"));

        assertThat(forged.statusCode()).isEqualTo(403);
        assertThat(forged.body()).contains("request.forged");
        assertThat(own.statusCode()).isEqualTo(200);
        assertThat(browser.send(call.build(), BodyHandlers.ofString()).body()).contains("403");
    }

    @Test
    void aResponseThatThisBrowserHasNotAskedForIsRefused() throws Exception {
        assertThat(open("/login/callback?code=stolen&state=made-up").body())
                .contains("login.foreign");
    }

    @Test
    void aLogoutEndsTheSession() throws Exception {
        open("/greet?times=1");
        services.issuer().logsIn("ada", "librarian");

        open("/logout");

        assertThat(open("/greet?times=1").body()).isEqualTo("{\"text\":\"ada\"}");
    }

    @Test
    void anEndpointOfTheIssuerKeepsItsOwnQuery() {
        var form = Map.of("client_id", "a b");

        assertThat(IssuerConnection.withQuery("/out", form)).isEqualTo("/out?client_id=a+b");
        assertThat(IssuerConnection.withQuery("/out?p=1", form))
                .isEqualTo("/out?p=1&client_id=a+b");
    }

    @Test
    void aTamperedCookieIsIgnored() throws Exception {
        open("/greet?times=1");
        var cookie =
                cookies.getCookieStore().getCookies().stream()
                        .filter(each -> each.getName().startsWith("login-"))
                        .findFirst()
                        .orElseThrow();
        var value = cookie.getValue();
        cookie.setValue((value.charAt(0) == 'A' ? 'B' : 'A') + value.substring(1));

        assertThat(open("/greet?times=1", "Sec-Fetch-Mode", "cors").statusCode()).isEqualTo(401);
    }
}
