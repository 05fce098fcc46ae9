package io.doudou.codec;

import com.fasterxml.jackson.core.JsonToken;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads lists, sets and maps. Duplicates are problems unless the codec is tolerant. */
final class JsonCollections {

    private JsonCollections() {}

    /** Fills an empty list or set, and returns it. */
    static <T extends @Nullable Object, C extends Collection<T>> C elements(
            JsonTextReader in, JsonCodec.Read<T> element, C elements) {
        var cursor = in.cursor();
        int problemsBefore = cursor.problems().count();
        if (cursor.isAt(JsonToken.START_ARRAY)) {
            while (cursor.tokens().next() != JsonToken.END_ARRAY) {
                add(in, element, elements);
            }
        } else if (cursor instanceof FormCursor) {
            FormLists.addAll(in, element, elements);
        } else if (!cursor.isAtNone()) {
            cursor.mismatch("a list", elements);
        }
        cursor.endValue(problemsBefore);
        return elements;
    }

    private static <T extends @Nullable Object> void add(
            JsonTextReader in, JsonCodec.Read<T> element, Collection<T> elements) {
        var cursor = in.cursor();
        int problemsBefore = cursor.problems().count();
        var value = element.read(in);
        // In a set, the placeholders of two invalid elements would look like a duplicate.
        boolean isKept = cursor.problems().count() == problemsBefore || elements instanceof List;
        if (isKept && !elements.add(value) && !cursor.isTolerant()) {
            cursor.problem("must not be a duplicate in the list");
        }
    }

    /** See {@link JsonReader#map}. */
    static <T extends @Nullable Object> Map<String, T> map(
            JsonTextReader in, JsonCodec.Read<T> value) {
        var cursor = in.cursor();
        int problemsBefore = cursor.problems().count();
        var map = new LinkedHashMap<String, T>();
        if (cursor.isAt(JsonToken.START_OBJECT)) {
            putAll(in, value, map);
        } else if (!cursor.isAtNone()) {
            cursor.mismatch("an object", map);
        }
        cursor.endValue(problemsBefore);
        return map;
    }

    private static <T extends @Nullable Object> void putAll(
            JsonTextReader in, JsonCodec.Read<T> value, Map<String, T> map) {
        var cursor = in.cursor();
        var tokens = cursor.tokens();
        for (var key = tokens.nextName(); key != null; key = tokens.nextName()) {
            tokens.next();
            if (refusesDuplicate(cursor, key, map)) {
                tokens.skip();
            } else if (JsonScalars.isWellFormed(key)) {
                map.put(key, value.read(in));
            } else {
                cursor.mismatch("named by valid Unicode strings", map);
            }
        }
    }

    /** See {@link JsonReader#rest}. */
    static <T extends @Nullable Object> Map<String, T> rest(
            JsonTextReader in, Map<String, T> before, JsonCodec.Read<T> value) {
        var map = before.isEmpty() ? new LinkedHashMap<String, T>() : before;
        var key = in.cursor().tokens().name();
        refusesDuplicate(in.cursor(), key, map);
        map.put(key, value.read(in));
        return map;
    }

    /** Records a problem, and returns true, if the key is a duplicate that is not tolerated. */
    private static <T extends @Nullable Object> boolean refusesDuplicate(
            JsonCursor cursor, String key, Map<String, T> map) {
        boolean isRefused = !cursor.isTolerant() && map.containsKey(key);
        if (isRefused) {
            cursor.problem("must not appear twice in the object");
        }
        return isRefused;
    }
}
