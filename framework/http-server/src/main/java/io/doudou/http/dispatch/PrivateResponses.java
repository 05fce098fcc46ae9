package io.doudou.http.dispatch;

import io.doudou.http.Response;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Keeps the responses to authenticated callers out of shared caches, unless a method allows these.
 *
 * @param credentials the headers that tell callers apart, for a browser in which the user changes
 */
record PrivateResponses(String credentials) {

    private static final String CACHE_CONTROL = "Cache-Control";
    private static final Pattern DECIDED =
            Pattern.compile("(?i)(^|,)\\s*(public|private|no-store|s-maxage=[^,]*)\\s*(,|$)");

    static PrivateResponses varyingBy(Set<String> keyHeaders) {
        var names = new TreeSet<>(keyHeaders);
        names.addAll(List.of("Authorization", "Cookie"));
        return new PrivateResponses(String.join(", ", names));
    }

    Response of(Response response) {
        var given = String.join(", ", response.headers().all(CACHE_CONTROL));
        if (given.isEmpty()) {
            return response.with(CACHE_CONTROL, "private");
        }
        if (DECIDED.matcher(given).find()) {
            return response;
        }
        var varying = new ArrayList<>(response.headers().all("Vary"));
        varying.add(credentials);
        return response.with(CACHE_CONTROL, "private, " + given)
                .with("Vary", String.join(", ", varying));
    }
}
