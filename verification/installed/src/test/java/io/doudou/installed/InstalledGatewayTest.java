package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The release has all that a gateway needs. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class InstalledGatewayTest {

    @Test
    void theCommandStartsWithoutMaven(@TempDir Path home) throws Exception {
        var release = InstalledRelease.in(home);
        var port = FreePort.find();
        try (var gateway = new ServerProcess("gateway");
                var http = HttpClient.newHttpClient()) {
            gateway.begin(
                    release.command(
                            "gateway",
                            "--host=127.0.0.1",
                            "--port=" + port,
                            "--mem-bind=127.0.0.1",
                            "--mem-port=" + FreePort.find()));
            try {
                gateway.await(() -> gateway.log().contains("listening on"));
                var page = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/docs"));

                assertThat(http.send(page.build(), BodyHandlers.ofString()).body())
                        .contains("swagger-ui");
                assertThat(gateway.log()).doesNotContain("Maven");
            } finally {
                // Killing the command would leave the gateway's own process running.
                gateway.signal("TERM");
                gateway.awaitEnd();
            }
        }
    }
}
