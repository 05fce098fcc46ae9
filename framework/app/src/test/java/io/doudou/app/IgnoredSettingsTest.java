package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** A setting has the effect that its author meant, or the program says that it has none. */
@Isolated("Application.from resets the loggers to which other tests listen")
class IgnoredSettingsTest {

    private static final Option<Boolean> DISCOUNT = Option.flag("SHOP_DISCOUNT", true).live();

    @TempDir private Path folder;

    @Test
    void aProgramKeepsItsFlagWhenDoudouGetsAnOptionOfThatName() {
        var own = Option.flag("CANARY", false);

        try (var app = Application.from(new String[] {"--canary"}, own)) {
            assertThat(app.settings().get(own)).isTrue();
            assertThat(app.settings().get(ApplicationOptions.CANARY)).isEmpty();
        }
        try (var app = Application.from(new String[] {"--canary=2.0 10%"}, DISCOUNT)) {
            assertThat(app.settings().get(ApplicationOptions.CANARY)).isEqualTo("2.0 10%");
        }
        assertThatThrownBy(() -> Plugins.find(Option.flag("GDD_CANARY", false)))
                .hasMessageContaining("clashes");
    }

    @Test
    void openTelemetryGetsTheSettingsOfAFileUnlessTheProcessHasItsOwn() throws IOException {
        var environment = Map.of("OTEL_TRACES_SAMPLER", "always_on");
        var properties = new Properties();
        properties.setProperty("otel.logs.exporter", "none");
        var file = "OTEL_SERVICE_NAME=shop\nOTEL_TRACES_SAMPLER=no\nOTEL_LOGS_EXPORTER=otlp\n";

        assertThat(TelemetrySettings.passOn(settings("0.6.0", file), environment, properties))
                .isEmpty();

        assertThat(properties)
                .isEqualTo(Map.of("otel.service.name", "shop", "otel.logs.exporter", "none"));
    }

    @Test
    void anOlderProjectIsToldThatOpenTelemetryDoesNotGetThem() throws IOException {
        var properties = new Properties();
        var settings = settings("0.5.0", "OTEL_SERVICE_NAME=shop\n");

        assertThat(TelemetrySettings.passOn(settings, Map.of(), properties))
                .singleElement()
                .asString()
                .contains("OTEL_SERVICE_NAME");
        assertThat(properties).isEmpty();
        assertThat(TelemetrySettings.passOn(settings, Map.of("OTEL_SERVICE_NAME", "a"), properties))
                .isEmpty();
    }

    @Test
    void anEmptyLiveSettingStopsANewProgramOnly() throws IOException {
        assertThatThrownBy(() -> discountAfterStart("0.6.0", ""))
                .hasMessageContaining("SHOP_DISCOUNT is empty");
        assertThat(discountAfterStart("0.6.0", "false")).isFalse();
        assertThat(discountAfterStart("0.5.0", "")).isTrue();
    }

    private boolean discountAfterStart(String defaults, String value) throws IOException {
        var live = Files.writeString(folder.resolve("live"), "SHOP_DISCOUNT=" + value + "\n");
        var settings = settings(defaults, "").with(ApplicationOptions.LIVE_SETTINGS, "" + live);
        try (var app = Application.onFreePort(settings)) {
            boolean discount = app.settings().get(DISCOUNT);
            app.start();
            return discount;
        }
    }

    private Settings settings(String defaults, String file) throws IOException {
        Files.writeString(folder.resolve(".env"), file);
        return Settings.load(new String[0], Map.of("GDD_DEFAULTS", defaults), folder);
    }
}
