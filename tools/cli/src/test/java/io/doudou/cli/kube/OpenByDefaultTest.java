package io.doudou.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The manual's table of what is open by default agrees with a service that has those settings. */
class OpenByDefaultTest {

    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (.*?) \\| \\*\\*(\\w+)\\*\\*.*\\| \\*\\*(\\w+)\\*\\*");

    private static final Pattern SETTING =
            Pattern.compile("(?m)^(?:  )?([A-Z_]+)(?:=|: \")([^\"\\n]*)");

    @TempDir private Path folder;
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void aNewProject() throws Exception {
        var settings = settingsIn(ManifestsTest.project(folder, false).resolve(".env"));

        assertThat(settings).containsEntry("GDD_HOST", "127.0.0.1");
        assertThat(observe(settings)).isEqualTo(documented(2));
    }

    @Test
    void itsKubernetesFiles() throws Exception {
        var project = ManifestsTest.project(folder, false);
        var file = ProjectManifests.write(project, "usersvc", "usersvc:v1").getLast().file();
        var settings = settingsIn(file);
        for (var secret : new String[] {"usersvc", PodSecrets.GOSSIP}) {
            ManifestSettings.read(file)
                    .requiredKeys(secret)
                    .forEach(key -> settings.put(key, "5a".repeat(32)));
        }

        assertThat(observe(settings)).isEqualTo(documented(3));
        assertThat(file)
                .content()
                .contains("kind: NetworkPolicy")
                .containsPattern("- port: 6061\\s+from:\\s+- podSelector")
                .containsPattern("protocol: UDP\\s+from:\\s+- podSelector")
                .doesNotContainPattern("- port: 6060\\s+from:");
    }

    @Test
    void aPortThatReceivesEventsIsClosedToOtherNamespaces() throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_BROKER=http\n");

        assertThat(ProjectManifests.write(folder, "usersvc", "usersvc:v1"))
                .allSatisfy(it ->
                        assertThat(it.file())
                                .content()
                                .containsPattern("- port: 6060\\s+from:\\s+- podSelector"));
    }

    private static Map<String, String> documented(int column) throws IOException {
        return ROW.matcher(Files.readString(Path.of("../../docs/guides/security.md")))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(column)));
    }

    private static Map<String, String> settingsIn(Path file) throws IOException {
        var settings = new HashMap<String, String>();
        SETTING.matcher(Files.readString(file))
                .results()
                .forEach(it -> settings.put(it.group(1), it.group(2)));
        return settings;
    }

    private Map<String, String> observe(Map<String, String> settings) throws Exception {
        var seen = new HashMap<String, String>();
        var gossip = settings.containsKey("GDD_MEM_KEY") ? "protected" : "open";
        seen.put("gossip", "micro".equals(settings.get("GDD_MODE")) ? gossip : "off");
        seen.put(
                "gRPC, go-micro and WebSocket",
                "http".equals(settings.get("GDD_PROTOCOLS")) ? "off" : "open");
        try (var app = Application.with(onLoopback(settings))) {
            var item = Route.of("GetItem", "GET", "/item", _ -> Response.of(200));
            app.serve(Routes.of("usersvc", getClass()).route(item)).start();
            seen.put("methods without an annotation", access(app, "GET", "/item"));
            seen.put("management pages and metrics", access(app, "GET", "/go-doudou/prometheus"));
            seen.put("`/health/live` and `/health/ready`", access(app, "GET", "/health/live"));
            seen.put("the endpoint for events", access(app, "POST", "/_sub?id=a"));
        }
        return seen;
    }

    /** The same settings for one free port, without a cluster. */
    private Settings onLoopback(Map<String, String> settings) {
        var local = new HashMap<>(settings);
        local.keySet().removeIf(name -> name.matches("GDD_(MODE|MEM_.*|MANAGE_PORT|STOP_DELAY)"));
        local.putAll(Map.of("GDD_HOST", "127.0.0.1", "GDD_PORT", "0"));
        return Settings.load(new String[0], local, folder);
    }

    private String access(Application app, String method, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + path))
                        .method(method, BodyPublishers.noBody());
        return switch (http.send(request.build(), BodyHandlers.discarding()).statusCode()) {
            case 401 -> "protected";
            case 404 -> "off";
            default -> "open";
        };
    }
}
