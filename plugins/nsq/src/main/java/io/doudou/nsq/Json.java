package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonParts;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An object in a response of NSQ. A missing member is zero, false or empty. */
record Json(Map<String, byte[]> members) {

    /** Reads an object; an {@link IOException} if it is something else. */
    static Json of(byte[] json) throws IOException {
        try {
            return new Json(JsonParts.ofObject(json));
        } catch (RuntimeException other) {
            throw new IOException("its response is not that of NSQ 1", other);
        }
    }

    boolean isTrue(String name) {
        return member(name).map(it -> new String(it, UTF_8).equals("true")).orElse(false);
    }

    long number(String name) {
        return member(name).map(it -> Long.parseLong(new String(it, UTF_8))).orElse(0L);
    }

    String text(String name) {
        return member(name).map(JsonParts::text).orElse("");
    }

    List<Json> objects(String name) {
        return member(name).map(JsonParts::ofList).orElse(List.of()).stream()
                .map(each -> new Json(JsonParts.ofObject(each)))
                .toList();
    }

    private Optional<byte[]> member(String name) {
        return Optional.ofNullable(members.get(name)).filter(it -> !JsonParts.isNull(it));
    }
}
