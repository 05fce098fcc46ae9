package io.doudou.generator.model;

import java.util.Locale;

/** The HTTP methods that routes can have. */
public enum Verb {
    GET,
    POST,
    PUT,
    PATCH,
    DELETE,
    /** Only in {@code @Remote} services. */
    HEAD;

    /** Whether its requests have a body by default. A DELETE has one only with {@code @Body}. */
    public boolean hasBody() {
        return switch (this) {
            case POST, PUT, PATCH -> true;
            case GET, DELETE, HEAD -> false;
        };
    }

    /** Whether a request is safe to repeat (RFC 9110, 9.2.2). */
    public boolean isIdempotent() {
        return switch (this) {
            case GET, PUT, DELETE, HEAD -> true;
            case POST, PATCH -> false;
        };
    }

    /** The simple name of its annotation, such as {@code Get}. */
    public String annotation() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }
}
