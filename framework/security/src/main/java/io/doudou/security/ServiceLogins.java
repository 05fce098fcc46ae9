package io.doudou.security;

import io.doudou.http.Attempt;
import io.doudou.http.CallFilter;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Adds this program's credentials to outgoing calls, as configured in {@code PETSTORE_LOGIN} for
 * the service {@code petstore}. Thread-safe.
 */
final class ServiceLogins implements CallFilter {

    /** The suffix of the setting's name, after the service name. */
    static final String SUFFIX = "_LOGIN";

    private static final int UNAUTHORIZED = 401;

    private final Settings settings;
    private final Ticker ticker;
    private final Map<String, List<ServiceLogin>> logins = new ConcurrentHashMap<>();

    ServiceLogins(Settings settings, Ticker ticker) {
        this.settings = settings;
        this.ticker = ticker;
    }

    @Override
    public void around(Attempt attempt, Runnable next) {
        var all = logins.computeIfAbsent(attempt.service(), this::read);
        all.forEach(login -> login.addTo(attempt));
        next.run();
        if (attempt.status() == UNAUTHORIZED) {
            all.forEach(login -> login.refused(attempt));
        }
    }

    private List<ServiceLogin> read(String service) {
        var key = Registry.addressKey(service) + SUFFIX;
        return Optional.of(settings.get(Option.text(key, "").secret()))
                .filter(text -> !text.isBlank())
                .map(text -> new ServiceLoginReader(key, text, settings, ticker).read())
                .orElse(List.of());
    }
}
