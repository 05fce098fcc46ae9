package io.doudou.gateway.site;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The media types of the files of web applications. The JDK's table lacks several of them, and
 * {@code Files.probeContentType} differs between machines.
 */
final class MediaTypes {

    private static final String TABLE =
            """
            text/html html htm
            text/css css
            text/javascript js mjs cjs
            text/plain txt
            text/csv csv
            text/markdown md
            text/vtt vtt
            application/json json map
            application/manifest+json webmanifest
            application/xml xml
            application/atom+xml atom
            application/rss+xml rss
            application/yaml yaml yml
            application/wasm wasm
            application/pdf pdf
            application/zip zip
            application/gzip gz
            image/svg+xml svg
            image/png png
            image/jpeg jpg jpeg
            image/gif gif
            image/webp webp
            image/avif avif
            image/vnd.microsoft.icon ico
            font/woff woff
            font/woff2 woff2
            font/ttf ttf
            font/otf otf
            audio/mpeg mp3
            audio/ogg ogg
            audio/wav wav
            video/mp4 mp4
            video/webm webm
            """;

    private static final Map<String, String> BY_EXTENSION = byExtension();

    private MediaTypes() {}

    /** The type of a file with this name; empty for an unknown extension. */
    static Optional<String> of(String fileName) {
        var dot = fileName.lastIndexOf('.');
        var extension = dot < 0 ? "" : fileName.substring(dot + 1).toLowerCase(Locale.ROOT);
        return Optional.ofNullable(BY_EXTENSION.get(extension));
    }

    private static Map<String, String> byExtension() {
        var types = new HashMap<String, String>();
        for (var line : TABLE.lines().toList()) {
            var words = line.split(" ", -1);
            var type = words[0].startsWith("text/") ? words[0] + "; charset=utf-8" : words[0];
            for (int i = 1; i < words.length; i++) {
                types.put(words[i], type);
            }
        }
        return Map.copyOf(types);
    }
}
