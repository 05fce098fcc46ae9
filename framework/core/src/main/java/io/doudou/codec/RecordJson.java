package io.doudou.codec;

import io.doudou.api.Internal;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads, writes and validates one type outside of a route, for the class of a {@code @JsonRecord}.
 *
 * @param name begins the paths of problems
 */
@Internal
public record RecordJson<T>(String name, JsonCodec<T> codec) {

    /** Reads a document as the body of a request. */
    public T read(byte[] json) {
        var problems = new Problems();
        var value = JsonReader.read(json, name, JsonCodec.forRequests(codec), problems);
        problems.throwIfAny();
        return value;
    }

    /** Reads texts by name as the fields of a form. Null is an absent value. */
    public T readTexts(Map<String, ? extends @Nullable String> texts) {
        var present = new LinkedHashMap<String, String>();
        texts.forEach((key, text) -> {
            if (text != null) {
                present.put(key, text);
            }
        });
        var json = JsonWriter.write(JsonCodec.TEXTS, present);
        var problems = new Problems();
        var value = JsonReader.readTexts(json, name, JsonCodec.forRequests(codec), problems);
        problems.throwIfAny();
        return value;
    }

    /** Writes a value as the body of a response. */
    public byte[] write(T value) {
        return JsonWriter.write(JsonCodec.forResponses(codec), value);
    }

    /** The problems that a request with this value would have. */
    public List<Problem> validate(T value) {
        var problems = new Problems();
        JsonReader.read(
                JsonWriter.write(codec, value), name, JsonCodec.forRequests(codec), problems);
        return problems.list();
    }
}
