package io.doudou.cli.kube;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.gateway.Gateway;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The manual's table of what is open behind a proxy agrees with real nginx and HAProxy. */
@Tag("system")
class OpenBehindProxyTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `(/\\S+)` \\| (open|protected|off) \\| (\\w+) \\|$");
    private static final Map<String, String> ACCESS =
            Map.of("200", "open", "403", "protected", "404", "off");

    private static final String NGINX =
            """
            daemon off; master_process off; pid nginx.pid; error_log stderr;
            events {}
            http {
              access_log off; client_body_temp_path t; proxy_temp_path t;
              fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
              server { listen 127.0.0.1:%d; location / { proxy_pass http://%s; } }
            }
            """;

    private static final String HAPROXY =
            """
            global
              maxconn 100
            listen front
              mode http
              bind 127.0.0.1:%d
              server node %s
            """;

    @TempDir private Path folder;
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();

    @ParameterizedTest
    @CsvSource({
        "nginx, env, ''",
        "haproxy, env, ''",
        "nginx, gateway-env, ''",
        "haproxy, gateway-env, ''",
        "nginx, gateway-env, password",
        "haproxy, gateway-env, password"
    })
    void aVisitorGetsWhatTheTableSays(String program, String template, String password)
            throws Exception {
        var isGateway = template.startsWith("gateway");
        var rows =
                ROW.matcher(Files.readString(Path.of("../../docs/guides/security.md")))
                        .results()
                        .toList();
        assertThat(rows).hasSize(5);
        try (var node = Application.with(settings(template, password));
                var proxy = new ServerProcess(program)) {
            (isGateway ? Gateway.on(node) : node.serve(Routes.of("shop", getClass()))).start();
            eventually(() -> access(node.address() + "/health/ready").equals("open"));
            var address = start(proxy, program, URI.create(node.address()).getAuthority());

            for (var row : rows) {
                assertThat(access(address + row.group(1)))
                        .as(row.group(1))
                        .isEqualTo(row.group(isGateway ? 3 : 2));
            }
        }
    }

    /** Those of a new project, on a free port and without a cluster. */
    private Settings settings(String template, String password) throws IOException {
        var text =
                Files.readString(
                        Path.of("src/main/resources/io/doudou/cli/scaffold/skeleton", template));
        Files.writeString(folder.resolve(".env"), text.replaceAll("\\$\\{.*}", "shop"));
        var local =
                Map.of(
                        "GDD_PORT",
                        "0",
                        "GDD_REGISTRY",
                        "memory",
                        "GDD_DEFAULTS",
                        "0.3.0",
                        "GDD_MEM_SEED",
                        "",
                        "GDD_GATEWAY_STATIC",
                        "",
                        "GDD_MANAGE_PASS",
                        password);
        return Settings.load(new String[0], local, folder);
    }

    private static String start(ServerProcess proxy, String program, String node)
            throws IOException {
        var port = FreePort.find();
        var isNginx = program.equals("nginx");
        var file =
                ""
                        + Files.writeString(
                                proxy.folder().resolve("proxy.conf"),
                                (isNginx ? NGINX : HAPROXY).formatted(port, node));
        var path = "" + RequiredTool.debian(program).require();
        proxy.begin(
                isNginx
                        ? List.of(path, "-p", "" + proxy.folder(), "-c", file)
                        : List.of(path, "-f", file));
        proxy.awaitPort(port);
        return "http://127.0.0.1:" + port;
    }

    private String access(String url) throws Exception {
        var status =
                ""
                        + http.send(
                                        HttpRequest.newBuilder(URI.create(url)).build(),
                                        BodyHandlers.discarding())
                                .statusCode();
        return ACCESS.getOrDefault(status, status);
    }
}
