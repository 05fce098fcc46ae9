package io.doudou.security;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.Browser;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Chromium logs in at the certified provider {@code oidc-provider}, which rotates refresh tokens,
 * and revokes all when one is used twice. Two nodes are behind nginx with its default buffers.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealProviderTest {

    private static final RequiredTool PROVIDER = new RequiredTool("oidc-provider", "dev/tools");
    private static final RequiredTool NGINX = RequiredTool.debian("nginx");

    private static final String NGINX_CONFIGURATION =
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              upstream shop { server %s; server %s; }
              server {
                listen 127.0.0.1:%d;
                location /shop/ {
                  proxy_pass http://shop/;
                  proxy_set_header X-Forwarded-Host $http_host;
                  proxy_set_header X-Forwarded-Prefix /shop;
                }
                location = /favicon.ico { return 204; }
              }
            }
            """;

    private final Services services = new Services();
    private final ServerProcess provider = new ServerProcess("oidc-provider");
    private final ServerProcess nginx = new ServerProcess("nginx");
    private final int providerPort = FreePort.find();
    private final int port = FreePort.find();
    private final String shop = "http://127.0.0.1:" + port + "/shop";
    private Browser browser;

    @BeforeAll
    void start(@TempDir Path profile) throws Exception {
        var script = Path.of("src/test/resources/provider.cjs").toAbsolutePath();
        provider.begin(List.of("" + PROVIDER.require(), "" + script, "" + providerPort, shop));
        provider.awaitPort(providerPort);
        var text = NGINX_CONFIGURATION.formatted(node(), node(), port);
        var configuration = Files.writeString(nginx.folder().resolve("nginx.conf"), text);
        nginx.begin(
                List.of("" + NGINX.require(), "-p", "" + nginx.folder(), "-c", "" + configuration));
        nginx.awaitPort(port);
        browser = Browser.open(profile);
    }

    /** Each test also checks that the logout before it has ended the provider's session. */
    @AfterEach
    void logOut() throws Exception {
        browser.open(shop + "/logout");
        browser.click("#confirm");
        awaitText("You have logged out.");
    }

    @AfterAll
    void stop() {
        try (services;
                provider;
                nginx) {
            if (browser != null) {
                browser.close();
            }
        }
    }

    @Test
    void aUserLogsInAndIsAskedAgainAfterTheLogout() throws Exception {
        logIn("ada");
        assertThat(browser.text()).isEqualTo("ada [reader]");
        assertThat(fetch("/email")).isEqualTo("ada@city.example");

        logOut();

        assertThat(fetch("/who")).contains("login.missing");
        browser.click("a");
        browser.click("#ada");
        awaitText("ada [reader]");
    }

    @Test
    void tokensAreRefreshedAgainAndAgainOnBothNodes() throws Exception {
        logIn("brief");

        awaitRefresh();
        awaitRefresh();

        assertThat(fetch("/who")).isEqualTo("brief [reader]");
    }

    @Test
    void aUserIn200GroupsLogsInAndKeepsHerToken() throws Exception {
        logIn("many");

        awaitRefresh();

        assertThat(fetch("/who").split(", ", -1)).hasSize(200);
    }

    @Test
    void twoTabsLogInAtOnce() throws Exception {
        browser.open(shop + "/who?tab=1");
        browser.await("!!document.querySelector('#ada')");
        var first = browser.eval("location.href");
        // The tabs of a browser share nothing but cookies, so one tab can play both in turn.
        browser.open(shop + "/email?tab=2");
        browser.await("!!document.querySelector('#ada') && location.href !== '" + first + "'");
        var second = browser.eval("location.href");

        browser.open(first + "?user=ada");
        awaitText("ada [reader]");
        assertThat(browser.eval("location.search")).isEqualTo("?tab=1");
        browser.open(second + "?user=ada");
        awaitText("ada@city.example");
    }

    private String node() {
        var settings =
                Map.of(
                        "GDD_LOGIN_ISSUER", "http://127.0.0.1:" + providerPort,
                        "GDD_LOGIN_BROWSER", "true",
                        "GDD_LOGIN_CLIENT_ID", "library",
                        "GDD_LOGIN_CLIENT_SECRET", "secret",
                        "GDD_LOGIN_ROLES", "roles,groups,realm_access.roles",
                        "GDD_LOGIN_CLOCK_SKEW", "1m",
                        "GDD_HTTP_TRUSTED_PROXIES", "127.0.0.1");
        var node = services.application(settings).serve(Who.routes()).start();
        return URI.create(node.address()).getAuthority();
    }

    private void logIn(String user) throws Exception {
        browser.open(shop + "/who");
        browser.click("#" + user);
        awaitText(user + " [");
    }

    /** Waits for a new token; every request until then must have one, too. */
    private void awaitRefresh() throws Exception {
        var old = fetch("/token");
        eventually(
                Duration.ofMinutes(1),
                () -> {
                    var token = fetch("/token");
                    assertThat(token).startsWith("Bearer ey");
                    return !token.equals(old);
                });
    }

    private void awaitText(String start) throws Exception {
        browser.await("document.body?.innerText.startsWith('" + start + "')");
    }

    private String fetch(String path) throws Exception {
        browser.eval("window.fetched = undefined");
        browser.eval(
                "fetch('%s').then(it => it.text()).then(it => fetched = it)"
                        .formatted(shop + path));
        browser.await("fetched !== undefined");
        return browser.eval("fetched");
    }
}
