package io.doudou.app;

import io.doudou.http.HttpOptions;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.nio.file.Path;
import java.util.Map;

/** Applications of tests: on the loopback address, any free port, and without settings files. */
@SuppressWarnings("deprecation") // Backbone
public final class Local {

    private Local() {}

    /** An application with these environment variables, not started. */
    public static Application application(Map<String, String> environment) {
        return Application.with(settings(environment));
    }

    /** An application that measures its timeouts with {@code clock}. */
    public static Application application(Map<String, String> environment, Ticker clock) {
        return application(settings(environment), clock);
    }

    /** An application with these settings, which measures its timeouts with {@code clock}. */
    public static Application application(Settings settings, Ticker clock) {
        return Application.open(settings, Plugins.find(), Launch.silent(settings), null, clock);
    }

    /** An application that opens no port, and reaches others through the backbone. */
    public static Application application(Backbone backbone) {
        return Application.with(settings(Map.of()), backbone);
    }

    /** Settings with these environment variables. */
    public static Settings settings(Map<String, String> environment) {
        var chosen = Settings.load(new String[0], environment, Path.of("no-such-folder"));
        return chosen.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
    }
}
