package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Response;
import io.doudou.mcp.Agent;
import io.doudou.mcp.MemoryWorkshop;
import io.doudou.mcp.OfficialClient;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The gateway offers the public tools of services, which have no endpoint for tools themselves. */
@Timeout(900)
class PublicToolsTest {

    private static final String AUDIENCE = "https://shop.example/mcp";

    private final LocalCluster cluster = new LocalCluster();

    @TempDir private Path folder;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void publicToolsAreForwardedAndOthersDoNotExist() throws IOException {
        Files.writeString(folder.resolve("index.html"), "a page");
        var gateway = gateway(Map.of("GDD_GATEWAY_STATIC", folder.toString()));
        gateway.filter((request, next) -> {
            if (request.path().equals("/api/parts/13")) {
                throw new Fault(409, "part.unlucky", "The gateway's filter refuses this part.");
            }
            return next.handle(request);
        });
        var agent = Agent.of(gateway.start());
        service("shop", Map.of("GDD_ROUTE_ROOT_PATH", "/api"));
        await(agent, "shop_getPart");

        assertThat(agent.names())
                .containsExactly(
                        "shop_addPart",
                        "shop_catalog",
                        "shop_count",
                        "shop_getPart",
                        "shop_note",
                        "shop_shelf",
                        "shop_whoami");
        assertThat(agent.text("shop_getPart", "{'id':'9007199254740993'}"))
                .contains("\"9007199254740993\"");
        assertThat(agent.text("shop_note", "{'text':'a&b'}")).isEqualTo("a&b of null");
        assertThat(agent.text("shop_count", "{'from':1,'to':3}")).contains("[1,2,3]");
        assertThat(agent.call("shop_catalog", "{'lines':1}").toString()).contains("1,bolt");
        assertThat(agent.error("shop_count", "{'from':12,'to':14}")).contains("number.unlucky");
        assertThat(agent.error("shop_getPart", "{'id':0}")).contains("id must be at least 1");
        assertThat(agent.error("shop_getPart", "{'id':13}")).contains("part.unlucky");
        assertThat(agent.error("shop_getPart", "{'id':500}")).doesNotContain("swordfish");
        assertThat(agent.attempt("shop_search", "{}").body()).contains("Unknown tool");
        for (var name : List.of("locked", "..", "../search")) {
            assertThat(agent.attempt("shop_shelf", "{'name':'" + name + "'}").body())
                    .doesNotContain("no tool", "10 null");
        }
        var watched =
                "{'name':'shop_count','arguments':{'from':1,'to':2},'_meta':{'progressToken':1}}";
        assertThat(
                        agent.post(
                                        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':"
                                                + watched
                                                + "}")
                                .body())
                .contains("\"progress\":2", "[1,2]");
        assertThat(agent.send("GET", "").statusCode()).isEqualTo(405);
        assertThat(agent.with("Origin", "https://other.example").list().statusCode())
                .isEqualTo(403);
    }

    @Test
    void theListFollowsTheRegistryAndAClashIsReported() {
        try (var log = new LogLines(PublicTools.class)) {
            var agent = Agent.of(gateway(Map.of()).start());
            service("work.shop", Map.of("GDD_ROUTE_ROOT_PATH", "/second"));
            await(agent, "work-shop_addPart");
            service("work-shop", Map.of("GDD_ROUTE_ROOT_PATH", "/first"));
            var part = "{'part':{'id':1,'name':'nut','price':1,'tags':[]}}";

            Eventually.eventually(() ->
                    agent.call("work-shop_addPart", part).toString().contains("/first/parts/1"));

            assertThat(
                            log.with(
                                    "the tool addPart of work.shop is not offered, because a tool"
                                            + " of work-shop"))
                    .hasSize(1);
        }
    }

    @Test
    void aCallerSeesItsToolsAndTheServiceChecksItsRoles() {
        try (var issuer = TokenIssuer.start()) {
            var login = Map.of("GDD_LOGIN_ISSUER", issuer.url(), "GDD_LOGIN_AUDIENCE", AUDIENCE);
            var gateway = gateway(login).start();
            var anonymous = Agent.of(gateway);
            var ann = anonymous.with("Authorization", "Bearer " + issuer.token("ann", AUDIENCE));
            var keeper =
                    anonymous.with(
                            "Authorization", "Bearer " + issuer.token("bob", AUDIENCE, "keeper"));
            cluster.join(login)
                    .filter((request, next) ->
                            switch (request.path()) {
                                case "/parts/204" -> Response.noContent();
                                case "/parts/401" ->
                                        throw new Fault(401, "login.missing", "Refused.");
                                default -> next.handle(request);
                            })
                    .serve(MemoryWorkshop.routes().named("shop"))
                    .start();
            await(keeper, "shop_removePart");

            assertThat(keeper.text("shop_removePart", "{'id':1}")).isEqualTo("Done.");
            assertThat(keeper.error("shop_removePart", "{'id':401}")).contains("login.missing");
            assertThat(ann.error("shop_getPart", "{'id':204}")).startsWith("The tool has run");
            assertThat(ann.names()).contains("shop_whoami").doesNotContain("shop_removePart");
            assertThat(ann.text("shop_whoami", "{}")).startsWith("ann ");
            assertThat(ann.attempt("shop_removePart", "{'id':1}").statusCode()).isEqualTo(403);
            assertThat(
                            anonymous
                                    .attempt("shop_whoami", "{}")
                                    .headers()
                                    .firstValue("WWW-Authenticate")
                                    .orElse(""))
                    .contains("resource_metadata=");
            assertThat(
                            new Agent(
                                            gateway.address()
                                                    + "/.well-known/oauth-protected-resource/mcp",
                                            Map.of())
                                    .send("GET", "")
                                    .body())
                    .contains(issuer.url());
        }
    }

    @Test
    void aNameThatThePrefixMakesTooLongIsReported() {
        try (var log = new LogLines(PublicTools.class)) {
            var agent = Agent.of(gateway(Map.of()).start());
            service("s".repeat(57), Map.of());
            await(agent, "s".repeat(57) + "_getPart");

            assertThat(log.with("_getPart has more than 64 characters")).hasSize(1);
            assertThat(log.with("_whoami")).isEmpty();
        }
    }

    @Test
    @Tag("system")
    void theOfficialClientListsAndCallsATool() throws Exception {
        var agent = Agent.of(gateway(Map.of()).start());
        service("shop", Map.of());
        await(agent, "shop_getPart");

        var seen = OfficialClient.run(agent, "{'shop_getPart':{'id':7}}", folder);

        assertThat(seen.at("names").elements()).extracting(Json::text).isEqualTo(agent.names());
        assertThat(seen.at("results").elements().getFirst().at("structuredContent", "name").text())
                .isEqualTo("bolt");
    }

    private Application gateway(Map<String, String> settings) {
        var all = new HashMap<>(settings);
        all.put("GDD_MCP_PATH", "/mcp");
        return Gateway.on(cluster.join(all));
    }

    private void service(String name, Map<String, String> settings) {
        cluster.join(settings).serve(MemoryWorkshop.routes().named(name)).start();
    }

    private static void await(Agent agent, String tool) {
        Eventually.eventually(() -> agent.list().body().contains('"' + tool + '"'));
    }
}
