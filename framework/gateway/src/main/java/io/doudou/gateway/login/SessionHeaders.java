package io.doudou.gateway.login;

import io.doudou.http.FieldList;
import io.doudou.http.Response;

import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the cookies of browser sessions between the browser and the gateway. */
final class SessionHeaders {

    /** The beginning of a cookie of {@code doudou-security}: its name has a hash and a suffix. */
    private static final Pattern SESSION =
            Pattern.compile("\\s*(?:__Host-|__Secure-)?login-[0-9a-f]{8}[\\w.-]*\\s*=");

    /**
     * The cookie with one of the system's own tokens, which only trusted services may see or set.
     */
    private static final Pattern TOKEN = Pattern.compile("\\s*(?:__Host-)?doudou-token\\s*=");

    private static final String COOKIE = "Cookie";
    private static final String SET_COOKIE = "Set-Cookie";

    private SessionHeaders() {}

    /** Removes them and the named ones from the headers of a request; other cookies stay. */
    static void removeFrom(FieldList request, Set<String> named, boolean isTrusted) {
        var others =
                request.all(COOKIE).stream()
                        .flatMap(header -> Arrays.stream(header.split(";")))
                        .map(String::strip)
                        .filter(cookie -> !cookie.isEmpty() && !isWithheld(cookie, isTrusted))
                        .filter(cookie -> !named.contains(cookie.split("=", 2)[0].strip()))
                        .collect(Collectors.joining("; "));
        request.remove(COOKIE);
        if (!others.isEmpty()) {
            request.add(COOKIE, others);
        }
    }

    /** The response of a service without the cookies that would replace or end a session. */
    static Response without(Response response, boolean isTrusted) {
        var cookies = response.headers().all(SET_COOKIE);
        if (cookies.stream().noneMatch(cookie -> isWithheld(cookie, isTrusted))) {
            return response;
        }
        var headers = FieldList.of(response.headers()).copy();
        headers.remove(SET_COOKIE);
        cookies.stream()
                .filter(cookie -> !isWithheld(cookie, isTrusted))
                .forEach(cookie -> headers.add(SET_COOKIE, cookie));
        return Response.of(response.status(), headers, response.body())
                .followedBy(response.trailers());
    }

    private static boolean isWithheld(String cookie, boolean isTrusted) {
        return SESSION.matcher(cookie).lookingAt()
                || (!isTrusted && TOKEN.matcher(cookie).lookingAt());
    }
}
