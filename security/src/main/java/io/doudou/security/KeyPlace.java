package io.doudou.security;

import io.doudou.codec.Scalar;
import io.doudou.http.FieldList;
import io.doudou.http.Input;
import io.doudou.http.Request;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * The location of the API key in a request.
 *
 * @param in the part of a request: {@code header}, {@code query} or {@code cookie}; or {@code
 *     bearer}, which is {@code Authorization: Bearer} and the key
 * @param name of the header, parameter or cookie; empty for {@code bearer}
 */
record KeyPlace(String in, String name) {

    private static final Pattern FORM =
            Pattern.compile("(header|query|cookie) +([\\w!#$%&'*+.^`|~-]+)|bearer");

    private static final KeyPlace BEARER = new KeyPlace("bearer", "");
    private static final String BEGINNING = "Bearer ";

    static boolean isOne(String text) {
        return FORM.matcher(text).matches();
    }

    /** Reads a place as settings have it: {@code header X-API-Key}. */
    static KeyPlace of(String text) {
        var place = FORM.matcher(text);
        if (!place.matches()) {
            throw new IllegalArgumentException("invalid API key location: " + text);
        }
        return place.group(1) == null ? BEARER : new KeyPlace(place.group(1), place.group(2));
    }

    /** The key of a request; null when there is none, or the query has several. */
    @Nullable String key(Request request) {
        if (isBearer()) {
            var sent = FieldList.of(request.headers()).get("Authorization");
            return sent != null && sent.regionMatches(true, 0, BEGINNING, 0, BEGINNING.length())
                    ? sent.substring(BEGINNING.length()).strip()
                    : null;
        }
        if (in.equals("header")) {
            return FieldList.of(request.headers()).get(name);
        }
        // Calls in other protocols have neither a query nor cookies.
        if (request.arguments() != null) {
            return null;
        }
        var input = Input.of(request);
        var found = in.equals("query") ? input.query(name) : input.cookie(name);
        return found.optional(Scalar.STRING);
    }

    /** Whether the key is sent as a bearer token. */
    boolean isBearer() {
        return in.equals("bearer");
    }

    /** Browsers send cookies by themselves, also with requests of other sites. */
    boolean isSentByBrowsers() {
        return in.equals("cookie");
    }
}
