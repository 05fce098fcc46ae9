package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Opened;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** FastAPI, Express and Socket.IO below prefixes, of which they know nothing. */
@Tag("system")
class WebApplicationsTest {

    private static final RequiredTool FASTAPI = new RequiredTool("fastapi-shop", "dev/tools");
    private static final RequiredTool NODE = new RequiredTool("express-node", "dev/tools");
    private static final Path SCRIPTS = Path.of("src/test/resources").toAbsolutePath();
    private static final Pattern ADDRESS = Pattern.compile("(http://127\\.0\\.0\\.1:\\d+)\\s");

    @AutoClose private final Opened opened = new Opened();
    private final LocalCluster cluster = opened.add(new LocalCluster());
    private final HttpClient browser =
            opened.add(
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .followRedirects(HttpClient.Redirect.NORMAL)
                            .cookieHandler(new CookieManager())
                            .build());

    @Test
    void aRedirectOfFastApiStaysAtTheGateway() throws Exception {
        var front = gateway("/py=app", start("" + FASTAPI.require()));

        // FastAPI redirects to remove the slash, and then the method redirects to the user.
        var response = visit(front + "/py/users/first/");

        assertThat(response.uri()).hasToString(front + "/py/users/7");
        assertThat(response.statusCode()).isEqualTo(200);
    }

    @Test
    void aLoginOfExpressKeepsItsRedirectAndItsCookie() throws Exception {
        var front = gateway("/js=app", express());

        var home = visit(front + "/js");
        var account = visit(home.uri().resolve(home.body()).toString());

        assertThat(account.uri()).hasToString(front + "/js/account");
        assertThat(account.body()).isEqualTo("user=ann");
    }

    @Test
    void socketIoPollsAndUpgradesOnTwoNodesThatCheckTheOrigin() throws Exception {
        var front = gateway("/js=app sticky", express() + "," + express());
        var client = opened.add(new ServerProcess("socket-io"));

        client.begin(
                List.of("" + NODE.require(), "" + SCRIPTS.resolve("socket-client.cjs"), front));
        client.awaitEnd();

        assertThat(client.log().lines().filter("hello by websocket"::equals))
                .as(client.log())
                .hasSize(6);
    }

    private String express() {
        return start("" + NODE.require(), "" + SCRIPTS.resolve("express-app.cjs"));
    }

    private String start(String... command) {
        var server = opened.add(new ServerProcess("web"));
        server.begin(List.of(command));
        server.await(() -> ADDRESS.matcher(server.log()).find());
        return ADDRESS.matcher(server.log()).results().findFirst().orElseThrow().group(1);
    }

    private String gateway(String prefix, String nodes) throws Exception {
        var gateway =
                Gateway.on(cluster.alone(Map.of("GDD_GATEWAY_PREFIXES", prefix, "APP", nodes)))
                        .start();
        cluster.await(gateway, "/none", 404);
        return gateway.address();
    }

    private HttpResponse<String> visit(String url) throws Exception {
        return browser.send(
                HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
    }
}
