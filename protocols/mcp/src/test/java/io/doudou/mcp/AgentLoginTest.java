package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An agent learns from the endpoint all that it needs to log in. */
class AgentLoginTest {

    private static final RequiredTool PYTHON = new RequiredTool("mcp-python", "dev/tools");
    private static final RequiredTool PROVIDER = new RequiredTool("oidc-provider", "dev/tools");

    private final int port = FreePort.find();
    private final String url = "http://127.0.0.1:" + port + "/mcp";

    @ParameterizedTest
    @CsvSource({"scope, vault.read vault.write, true", "'roles,scp', '', true", "roles, '', false"})
    void rolesThatAreScopesAreAnnounced(String claims, String supported, boolean isInChallenge) {
        try (var issuer = TokenIssuer.start();
                var service = service(issuer.url(), claims)) {
            var metadata =
                    Agent.parse(
                            new Agent(
                                            service.address()
                                                    + ProtectedResource.WELL_KNOWN
                                                    + "/mcp",
                                            Map.of())
                                    .send("GET", "")
                                    .body());
            var refusal =
                    Agent.of(service)
                            .with("Authorization", "Bearer " + issuer.token("ada", url))
                            .attempt("deleteAll", "{}");

            assertThat(metadata.at("resource").text()).isEqualTo(url);
            assertThat(
                            metadata.at("scopes_supported").elements().stream()
                                    .map(Json::text)
                                    .collect(Collectors.joining(" ")))
                    .isEqualTo(supported);
            assertThat(refusal.headers().firstValue("WWW-Authenticate").orElseThrow())
                    .endsWith(isInChallenge ? ", scope=\"vault.write\"" : "/mcp\"");
        }
    }

    @Test
    void theAddressMayEndWithASlash() {
        try (var service = Agent.application().serve(MemoryWorkshop.routes()).start()) {
            assertThat(new Agent(service.address() + "/mcp/", Map.of()).names())
                    .isNotEmpty()
                    .isEqualTo(Agent.of(service).names());
        }
    }

    @Test
    @Tag("system")
    @Timeout(600)
    void theOfficialPythonClientGetsFromNoTokenToAProtectedTool(@TempDir Path folder)
            throws Exception {
        int issuerPort = FreePort.find();
        try (var provider = new ServerProcess("oidc-provider");
                var _ = service("http://127.0.0.1:" + issuerPort, "scope")) {
            provider.begin(
                    List.of("" + PROVIDER.require(), script("provider.cjs"), "" + issuerPort));
            provider.awaitPort(issuerPort);

            assertThat(
                            OfficialClient.output(
                                    folder,
                                    "" + PYTHON.require(),
                                    script("agent.py"),
                                    url,
                                    "getReader"))
                    .contains("tools: deleteAll getReader", "result: ada")
                    .containsOnlyOnce("logged in");
        }
    }

    private static String script(String name) {
        return Path.of("src/test/resources", name).toAbsolutePath().toString();
    }

    /** Lists the URL of a gateway before its own. */
    private Application service(String issuer, String roleClaims) {
        var settings =
                Map.of(
                        "GDD_HOST",
                        "127.0.0.1",
                        "GDD_PORT",
                        "" + port,
                        "GDD_MCP_PATH",
                        "/mcp",
                        "GDD_LOGIN_ISSUER",
                        issuer,
                        "GDD_LOGIN_TIMEOUT",
                        "1m",
                        "GDD_LOGIN_ROLES",
                        roleClaims,
                        "GDD_LOGIN_AUDIENCE",
                        "http://127.0.0.1:" + port + "/gateway/mcp," + url);
        return Application.with(Settings.load(new String[0], settings, Path.of("no-such-folder")))
                .serve(VaultRoutes.of(new Vault.Empty()))
                .start();
    }
}
