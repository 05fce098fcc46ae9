package io.doudou.generator.model;

import java.util.Locale;

/** The location of a parameter in a request. */
public enum Place {
    PATH,
    QUERY,
    /** A field of the form: urlencoded, or a text part beside {@link #FILE} parts. */
    FORM,
    HEADER,
    COOKIE,
    BODY,
    /** The entire raw body, with its own media type. */
    CONTENT,
    FILE;

    /** The name in lower case, as messages, OpenAPI and generated code have it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
