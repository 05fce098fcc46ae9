package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.Browser;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A static page in Chromium logs in through the gateway at the certified {@code oidc-provider}. */
@Tag("system")
class RealProviderTest {

    private static final RequiredTool PROVIDER = new RequiredTool("oidc-provider", "dev/tools");
    private static final Path SCRIPT = Path.of("../security/src/test/resources/provider.cjs");

    @AutoClose private final LocalCluster cluster = new LocalCluster();
    @AutoClose private final ServerProcess provider = new ServerProcess("oidc-provider");
    private final int providerPort = FreePort.find();
    private final int port = FreePort.find();
    private final String front = "http://127.0.0.1:" + port;

    @Test
    void theServiceGetsTheTokenOfASessionUntilTheLogout(@TempDir Path folder, @TempDir Path profile)
            throws Exception {
        Files.writeString(
                folder.resolve("index.html"),
                "<a id=in href='/login/start?to=/shelf/7'>Log in</a>");
        start(folder);
        try (var browser = Browser.open(profile)) {
            browser.open(front);
            assertThat(fetch(browser, "/who")).contains("login.missing");

            browser.click("#in");
            // This user's tokens last for two seconds.
            browser.click("#brief");
            browser.await("location.pathname === '/shelf/7' && !!document.querySelector('#in')");

            var first = fetch(browser, "/seen");
            assertThat(first).contains("Authorization: Bearer ey").doesNotContain("login-");
            eventually(() -> !fetch(browser, "/seen").equals(first));
            assertThat(fetch(browser, "/who")).isEqualTo("brief");
            assertThat(fetch(browser, "/staff")).contains("access.denied");

            browser.open(front + "/logout");
            browser.click("#confirm");
            browser.await("!!document.querySelector('#in')");
            assertThat(fetch(browser, "/who")).contains("login.missing");
        }
    }

    private void start(Path folder) throws Exception {
        var script = SCRIPT.toAbsolutePath().toString();
        provider.begin(List.of("" + PROVIDER.require(), script, "" + providerPort, front));
        provider.awaitPort(providerPort);
        var settings = new HashMap<String, String>();
        settings.put("GDD_LOGIN_ISSUER", "http://127.0.0.1:" + providerPort);
        settings.put("GDD_LOGIN_AUDIENCE", "library");
        settings.put("GDD_LOGIN_CLOCK_SKEW", "1m");
        settings.put("GDD_LOGIN_ROLES", "roles,groups,realm_access.roles");
        cluster.join(settings).serve(WhoService.routes()).start();
        settings.putAll(
                Map.of(
                        "GDD_LOGIN_BROWSER", "true",
                        "GDD_LOGIN_CLIENT_ID", "library",
                        "GDD_LOGIN_CLIENT_SECRET", "secret",
                        "GDD_GATEWAY_STATIC", "" + folder,
                        "GDD_PORT", "" + port));
        var gateway = Gateway.on(cluster.join(settings)).start();
        cluster.await(gateway, "/open", 200);
        cluster.await(gateway, "/health/ready", 200);
    }

    private static String fetch(Browser browser, String path) throws Exception {
        browser.eval("window.fetched = undefined");
        browser.eval("fetch('%s').then(it => it.text()).then(it => fetched = it)".formatted(path));
        browser.await("fetched !== undefined");
        return browser.eval("fetched");
    }
}
