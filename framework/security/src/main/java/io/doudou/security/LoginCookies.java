package io.doudou.security;

import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.option.Settings;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names, reads and writes the cookies of one service's browser login. Browsers share cookies
 * between the ports and paths of a host, so names and keys depend on the settings that give a
 * session its meaning. A cookie's name is that of the service and a suffix. Immutable.
 */
final class LoginCookies {

    private static final int HASH_BYTES_IN_NAME = 4;

    private final String service;
    private final String name;
    private final String secret;

    LoginCookies(Settings settings) {
        this.service =
                Stream.of(
                                LoginOptions.ISSUER,
                                LoginOptions.TENANTS,
                                LoginOptions.CLIENT_ID,
                                LoginOptions.AUDIENCE,
                                LoginOptions.NAME,
                                LoginOptions.ROLES,
                                HttpOptions.ROUTE_ROOT_PATH)
                        .map(settings::get)
                        .collect(Collectors.joining("\n"));
        this.name =
                "login-" + HexFormat.of().formatHex(Secrets.hash(service), 0, HASH_BYTES_IN_NAME);
        this.secret = settings.get(LoginOptions.CLIENT_SECRET);
    }

    /** Seals the values of this service's cookies of one kind. */
    Sealer sealer(String kind, SecureRandom random) {
        return new Sealer(kind + "\n" + service, secret, random);
    }

    /** This service's cookies in a request, by suffix; browsers send the oldest first. */
    Map<String, String> of(Request request) {
        var cookies = new LinkedHashMap<String, String>();
        for (var header : request.headers().all("Cookie")) {
            for (var pair : header.split(";", -1)) {
                var parts = pair.strip().split("=", 2);
                var at = parts[0].indexOf(name);
                var suffix = at < 0 ? "" : parts[0].substring(at + name.length());
                if (parts.length == 2
                        && parts[0].equals(name(request, suffix))
                        && suffix.matches("[\\w.-]*")) {
                    // Java's own client puts values in quotation marks (RFC 6265, 4.1.1).
                    cookies.putIfAbsent(suffix, parts[1].replace("\"", ""));
                }
            }
        }
        return cookies;
    }

    /**
     * The {@code Set-Cookie} header that stores a value. With {@code SameSite=Lax}, browsers send
     * it when a link of another site leads here, but not with that site's POST forms and scripts.
     */
    String set(Request request, String suffix, String value, Duration lifetime) {
        return "%s=%s; Path=%s; Max-Age=%s; HttpOnly; SameSite=Lax%s"
                .formatted(
                        name(request, suffix),
                        value,
                        isBelowPath(suffix) ? path(request) : "/",
                        lifetime.toSeconds(),
                        isSecure(request) ? "; Secure" : "");
    }

    /** The {@code Set-Cookie} header that deletes a cookie. */
    String delete(Request request, String suffix) {
        return set(request, suffix, "", Duration.ZERO);
    }

    /** Another host of the domain cannot set a {@code __Host-} cookie, whose path must be "/". */
    private String name(Request request, String suffix) {
        var prefix = isBelowPath(suffix) ? "__Secure-" : "__Host-";
        return (isSecure(request) ? prefix : "") + name + suffix;
    }

    /** The large cookies are not sent to the other services of the host. */
    private static boolean isBelowPath(String suffix) {
        return suffix.startsWith(SessionCookies.DICTIONARY);
    }

    private static String path(Request request) {
        var path = request.link("");
        return path.matches("(/[\\w.~-]+)+") ? path : "/";
    }

    private static boolean isSecure(Request request) {
        return request.scheme().equals("https");
    }
}
