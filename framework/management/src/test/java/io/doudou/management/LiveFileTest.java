package io.doudou.management;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.ApplicationOptions;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A running service follows the file of its live settings. */
class LiveFileTest {

    @TempDir private Path folder;
    private Path file;
    @AutoClose private Shop shop;

    @BeforeEach
    void start() throws IOException {
        file = Files.writeString(folder.resolve("live.env"), "# nothing yet\n");
        shop =
                new Shop(
                        Shop.managed()
                                .with(ManagementOptions.TRUST_LOOPBACK, true)
                                .with(ApplicationOptions.LIVE_SETTINGS, file.toString()));
    }

    private int status() throws Exception {
        return shop.get("/user").statusCode();
    }

    private void awaitHealth(String text) throws Exception {
        eventually(() -> shop.get("/health").body().contains(text));
    }

    @Test
    void aRateLimitComesKeepsItsCountsAndGoes() throws Exception {
        Files.writeString(file, "GDD_RATE_ROUTES=GET /user=2/h\n");
        eventually(() -> status() == 429);
        assertThat(shop.get("/go-doudou/api/settings").body())
                .containsPattern(
                        "\"value\":\"GET /user=2/h\",\"origin\":\"the live"
                                + " settings\",[^}]*\"since\":\\[\"20");

        Files.writeString(
                file, "GDD_RATE_ROUTES=GET /user=2/h\nGDD_RATE_CALLER=1000/s\nGDD_BANNER=on\n");
        awaitHealth("GDD_BANNER has changed, but needs a restart");
        assertThat(status()).isEqualTo(429);

        Files.writeString(file, "GDD_RATE_ROUTES=GET /usr=2/h\n");
        awaitHealth("the last good live settings stay: GDD_RATE_ROUTES has a limit for");
        assertThat(status()).isEqualTo(429);
        assertThat(shop.get("/health/ready").statusCode()).isEqualTo(200);

        Files.writeString(file, "# none\n");
        eventually(() -> status() == 200 && !shop.get("/health").body().contains("live"));
    }

    @Test
    void aCanaryWithoutARegistryIsRefused() throws Exception {
        Files.writeString(file, "GDD_CANARY=2.0 10%\n");

        awaitHealth("GDD_CANARY needs a service, and a registry");
    }
}
