package io.doudou.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
                    // fetch labels a string as text.
                    case "application/x-www-form-urlencoded", "text/plain", "" ->
                            starts(
                                    names,
                                    it -> "&" + URLEncoder.encode(it, UTF_8),
                                    "=",
                                    "[",
                                    "%5B");
                    case "multipart/form-data" ->
                            starts(names, it -> "form-data; name=\"" + it, "\"", "[");
                    default -> List.of();
                };
        this.charsMax = starts.stream().mapToInt(String::length).max().orElse(0);
    }

    private static List<String> starts(
            Set<String> names, UnaryOperator<String> written, String... ends) {
        return names.stream()
                .flatMap(it -> Stream.of(ends).map(written.apply(it)::concat))
                .toList();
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
