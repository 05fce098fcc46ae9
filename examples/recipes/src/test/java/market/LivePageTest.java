package market;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.testkit.Browser;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import market.Orders.NewOrder;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The page in Chromium, behind an nginx that has no setting for streams. */
@Tag("system")
class LivePageTest {
    private static final String NGINX =
            """
            daemon off;
            user root;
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
              upstream orders { server 127.0.0.1:%d max_fails=0; server 127.0.0.1:%d max_fails=0; }
              server { listen 127.0.0.1:%d; location / { proxy_pass http://orders; } }
            }
            """;

    @AutoClose private final ServerProcess nginx = new ServerProcess("nginx");
    private final int port = FreePort.find();

    @Test
    void aMerchantSeesItsOrdersThroughAnUpdateUntilItLogsOut(@TempDir Path folder)
            throws Exception {
        int oldPort = FreePort.find();
        int newPort = FreePort.find();
        startNginx(oldPort, newPort);
        try (var nodes = new MarketNodes();
                var browser = Browser.open(folder)) {
            var old = nodes.start(oldPort);
            place(old, "teahouse", "Sencha");
            browser.open("http://127.0.0.1:" + port + "/");
            browser.await("!!document.getElementById('orders')");
            browser.eval("fetch('session?teahouse', { method: 'POST' })");
            awaitText(browser, "Sencha: PLACED");

            place(old, "bakery", "Bagel");
            place(old, "teahouse", "<b>Assam</b>");
            awaitText(browser, "<b>Assam</b>: PLACED");

            old.close();
            awaitText(browser, "connecting");
            var next = nodes.start(newPort);
            place(next, "teahouse", "Oolong");
            awaitText(browser, "Oolong: PLACED");

            assertThat(browser.text()).contains("live").doesNotContain("Bagel");
            assertThat(browser.eval("document.cookie")).isEmpty();
            browser.eval(
                    "fetch('session', { method: 'DELETE' }).then(() => fetch('orders/1')).then(it"
                            + " => window.seen = it.status)");
            browser.await("window.seen === 401");
        }
    }

    private void startNginx(int first, int second) throws IOException {
        var file =
                Files.writeString(
                        nginx.folder().resolve("nginx.conf"), NGINX.formatted(first, second, port));
        nginx.begin(
                List.of(
                        RequiredTool.debian("nginx").require().toString(),
                        "-p",
                        nginx.folder().toString(),
                        "-c",
                        file.toString()));
        nginx.awaitPort(port);
    }

    private static void place(Application node, String merchant, String product) {
        Caller.named("clerk")
                .withTenant(Tenant.of(merchant))
                .run(() -> OrdersClient.of(node).place(new NewOrder(product)));
    }

    private static void awaitText(Browser browser, String text) throws Exception {
        browser.await("document.body.innerText.includes('" + text + "')");
    }
}
