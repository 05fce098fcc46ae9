package io.doudou.mcp;

import io.doudou.http.Headers;
import io.doudou.http.HttpOptions;
import io.doudou.http.text.CorsOrigins;
import io.doudou.option.Settings;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides which web pages may call the endpoint. After DNS rebinding, a hostile page has the same
 * origin as the {@code Host} of its request, so being same-origin is not enough.
 */
final class Origins {

    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(https?://)?(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d{1,5})?");

    private final List<String> named;

    Origins(Settings settings) {
        this.named = CorsOrigins.of(settings.get(HttpOptions.CORS_ORIGINS), false).names();
    }

    /** Whether the request has no origin, one that the settings name, or stays on this machine. */
    boolean allow(Headers headers) {
        boolean isToLoopback = isLoopback(headers.first("Host").orElse(""));
        return headers.all("Origin").stream()
                .allMatch(origin ->
                        (origin.contains("://") && named.contains(origin))
                                || (isToLoopback && isLoopback(origin)));
    }

    /** Whether an origin or a host names this machine, whatever DNS says. */
    static boolean isLoopback(String name) {
        return LOOPBACK.matcher(name).matches();
    }
}
