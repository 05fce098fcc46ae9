package io.doudou.app;

import io.doudou.option.ProgramSettings;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/**
 * Gives OpenTelemetry the {@code OTEL_} settings of {@code .env} files, as system properties. It
 * reads only those and the environment, once for the whole process.
 */
final class TelemetrySettings {

    private static final String PREFIX = "OTEL_";

    private TelemetrySettings() {}

    /** Returns a warning if the project's defaults leave such settings without effect. */
    static List<String> passOn(Settings settings) {
        return settings.hasNameStarting(PREFIX)
                ? passOn(settings, System.getenv(), System.getProperties())
                : List.of();
    }

    static List<String> passOn(
            Settings settings, Map<String, String> environment, Properties properties) {
        var unseen = ProgramSettings.startingWith(settings, PREFIX);
        unseen.keySet()
                .removeIf(
                        it -> environment.containsKey(it) || properties.containsKey(property(it)));
        if (unseen.isEmpty() || StricterRule.IGNORED_SETTINGS.binds(settings)) {
            unseen.forEach((name, text) -> properties.setProperty(property(name), text));
            return List.of();
        }
        return List.of(
                "OpenTelemetry gets %s from a file only from doudou.defaults 0.6.0 on; until then, use the environment"
                        .formatted(String.join(", ", unseen.keySet())));
    }

    private static String property(String variable) {
        return variable.toLowerCase(Locale.ROOT).replace('_', '.');
    }
}
