package io.doudou.security;

import io.doudou.app.Application;
import io.doudou.option.Settings;
import io.doudou.testkit.TokenIssuer;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** An issuer and applications that accept its tokens, for one test. */
final class Services implements AutoCloseable {

    private final Deque<Application> running = new ArrayDeque<>();
    private final TokenIssuer issuer = TokenIssuer.start();

    TokenIssuer issuer() {
        return issuer;
    }

    /** An application with issuer and audience set, and further settings. */
    Application application(Map<String, String> more) {
        var all = new HashMap<String, String>();
        all.put("GDD_LOGIN_ISSUER", issuer.url());
        all.put("GDD_LOGIN_AUDIENCE", "library");
        all.putAll(more);
        return plain(all);
    }

    /** An application with these settings alone. */
    Application plain(Map<String, String> settings) {
        var application =
                Application.onFreePort(
                        Settings.load(new String[0], settings, Path.of("no-such-folder")));
        running.push(application);
        return application;
    }

    @Override
    public void close() {
        running.forEach(Application::close);
        issuer.close();
    }
}
