package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A canary starts only with a registry that carries versions. */
@SuppressWarnings("deprecation") // Backbone
class CanaryRegistryTest {

    @AutoClose private final Backbone backbone = Backbone.inMemory();

    @ParameterizedTest
    @ValueSource(strings = {"dns", "kubernetes"})
    void aRegistryWithoutVersionsStopsTheStart(String registry) {
        try (var app = canary(registry)) {
            assertThatThrownBy(app::start).hasMessageContaining("announce their version");
        }
    }

    @Test
    void aRegistryWithVersionsDoesNot() {
        try (var app = canary("gossip")) {
            assertThat(app.start().address()).isNotEmpty();
        }
    }

    private Application canary(String registry) {
        var settings =
                Settings.none()
                        .with(ApplicationOptions.REGISTRY, registry)
                        .with(ApplicationOptions.CANARY, "2.0 10%");
        return Application.with(settings, backbone).serve(Routes.of("shop", getClass()));
    }
}
