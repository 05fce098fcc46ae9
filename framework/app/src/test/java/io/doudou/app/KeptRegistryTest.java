package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Map;

/** A node under {@code doudou run} stays registered while its code is replaced. */
class KeptRegistryTest {

    private final Registry cluster = Registry.inMemory();
    @AutoClose private final LivePort port = new LivePort(() -> {});

    @BeforeEach
    void start() throws Exception {
        port.runAsNode(Map.of(), Path.of(""));
        port.registry(() -> cluster).close();
        load("users");
    }

    @Test
    void aStoppedVersionIsRegisteredUntilTheNextHasStarted() throws Exception {
        port.stop();
        assertThat(cluster.list()).containsExactly("users");

        load("users");
        assertThat(cluster.lookup("users").getFirst().nodes()).hasSize(1);

        port.stop();
        load("people");
        assertThat(cluster.list()).containsExactly("people");
    }

    @Test
    void aNodeWhoseNextVersionFailsIsDeregistered() {
        port.stop();
        port.refuse("it failed");

        assertThat(cluster.list()).isEmpty();
    }

    private void load(String service) throws Exception {
        var settings =
                Settings.none()
                        .with(HttpOptions.HOST, "127.0.0.1")
                        .with(HttpOptions.PORT, 0)
                        .with(ApplicationOptions.NODE_ID, "1");
        var routes = Routes.of(service, KeptRegistryTest.class);
        port.run(() -> Application.with(settings).serve(routes).start());
    }
}
