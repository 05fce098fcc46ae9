package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.codec.JsonParts;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.memory.Decoding;
import io.doudou.memory.Sizes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The parameters of a remote procedure call: members of one JSON object, by the names that the same
 * parameters have over HTTP. Not thread-safe.
 */
@Internal
public final class Arguments {

    private final Supplier<Map<String, byte[]>> parser;
    private @Nullable Map<String, byte[]> members;

    private Arguments(Supplier<Map<String, byte[]>> parser) {
        this.parser = parser;
    }

    /**
     * Parses a JSON object; members that are {@code null} count as absent.
     *
     * @throws IllegalArgumentException when it is no JSON object
     */
    public static Arguments of(byte[] json) {
        var members = read(json);
        return new Arguments(() -> members);
    }

    /**
     * Wraps a message in any encoding. It is decoded lazily, so a rejected caller costs no
     * decoding; an invalid message causes a fault at first access.
     */
    public static Arguments in(Body.Bytes message) {
        return new Arguments(() -> {
            try {
                return Decoding.isSmall(message.length())
                        ? read(message.content())
                        : Decoding.charged(() -> read(message.content()));
            } catch (Malformed | IllegalArgumentException broken) {
                throw new Fault(400, "body.malformed", String.valueOf(broken.getMessage()));
            }
        });
    }

    private static Map<String, byte[]> read(byte[] json) {
        var members = JsonParts.ofObject(json);
        members.values().removeIf(JsonParts::isNull);
        return members;
    }

    private Map<String, byte[]> members() {
        var cached = members;
        if (cached == null) {
            cached = parser.get();
            members = cached;
        }
        return cached;
    }

    /** The JSON of one parameter; null when it was left out. */
    Body.@Nullable Bytes body(String name) {
        var json = members().get(name);
        return json == null ? null : new Body.Bytes(json);
    }

    /**
     * The values of one parameter as texts: a list has several.
     *
     * @throws IllegalArgumentException when it is an object, or a list with an object, a list or
     *     null
     */
    List<String> texts(String name) {
        var json = members().get(name);
        if (json == null) {
            return List.of();
        }
        if (json[0] != '[') {
            Decoding.charge(2L * json.length);
            return List.of(JsonParts.text(json));
        }
        var elements = JsonParts.ofList(json);
        Decoding.hold(Sizes.ofParameters(elements.size(), json.length));
        var texts = new ArrayList<String>();
        elements.forEach(element -> texts.add(JsonParts.text(element)));
        return Collections.unmodifiableList(texts);
    }
}
