package io.doudou.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;

/**
 * Looks for certain fields in a form that is discarded. Confined to the event loop of its
 * connection.
 */
final class FormFields {

    /** The text with which each of those fields begins. */
    private final List<String> starts;

    private final int charsMax;
    private final StringBuilder tail = new StringBuilder("&");
    private boolean isFound;

    /**
     * @param mediaType that of the body; any but those of forms has no fields
     */
    FormFields(Set<String> names, String mediaType) {
        this.starts =
                switch (mediaType) {
                    case "application/x-www-form-urlencoded" ->
                            names.stream()
                                    .map(it -> "&" + URLEncoder.encode(it, UTF_8) + "=")
                                    .toList();
                    case "multipart/form-data" ->
                            names.stream().map(it -> "form-data; name=\"" + it + "\"").toList();
                    default -> List.of();
                };
        this.charsMax = starts.stream().mapToInt(String::length).max().orElse(0);
    }

    /** Looks at the next {@code count} bytes of {@code in}, and does not consume them. */
    void add(ByteBuf in, int count) {
        if (!starts.isEmpty() && !isFound) {
            tail.append(in.toString(in.readerIndex(), count, UTF_8));
            isFound = starts.stream().anyMatch(it -> tail.indexOf(it) >= 0);
            tail.delete(0, Math.max(0, tail.length() - charsMax));
        }
    }

    boolean isFound() {
        return isFound;
    }

    boolean isSearching() {
        return !starts.isEmpty();
    }
}
