package io.doudou.app;

import io.doudou.http.HttpOptions;
import io.doudou.http.loop.TestedThreads;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.Map;

/** Test settings: the loopback address, any free port, and no settings files. */
final class LocalSettings {

    private LocalSettings() {}

    /** Settings with these environment variables. */
    static Settings of(Map<String, String> environment) {
        var chosen = Settings.load(new String[0], environment, Path.of("no-such-folder"));
        return TestedThreads.in(chosen)
                .with(HttpOptions.HOST, "127.0.0.1")
                .with(HttpOptions.PORT, 0);
    }
}
