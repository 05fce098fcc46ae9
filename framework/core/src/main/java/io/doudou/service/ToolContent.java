package io.doudou.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.api.Api;

/**
 * A text, image, sound or file for a model. A {@link Tool} returns one, or a list of them, instead
 * of a structured result. Other callers of the method get it as JSON, like any record.
 *
 * @param mediaType such as {@code image/png}
 * @param data the content; a text is in UTF-8
 * @param uri identifies a file, such as {@code reports://2026/march.csv}; empty for other content
 */
@Api
public record ToolContent(String mediaType, byte[] data, String uri) {

    /** Creates a plain text. */
    public static ToolContent text(String text) {
        return of("text/plain", text.getBytes(UTF_8));
    }

    /** Creates an image, a sound or a text, as its media type says. */
    public static ToolContent of(String mediaType, byte[] data) {
        return new ToolContent(mediaType, data, "");
    }

    /** Creates a file, which the protocol calls an embedded resource. */
    public static ToolContent file(String uri, String mediaType, byte[] data) {
        return new ToolContent(mediaType, data, uri);
    }
}
