package io.doudou.data;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A JSON value. If a codec wrote it, it also tells records from maps, and constants from texts. */
sealed interface JsonTree {

    JsonTree NULL = new Leaf(null);

    /**
     * A record or a map.
     *
     * @param fields those of the record; null for a map, and if no component was written
     * @param tag the value of its discriminator, or {@link #NULL}
     */
    record Members(
            Map<String, JsonTree> byName, boolean isMap, @Nullable JsonFields fields, JsonTree tag)
            implements JsonTree {

        Members(Map<String, JsonTree> byName) {
            this(byName, true, null, NULL);
        }

        /** Also true for an absent component, and for another spelling of a name. */
        boolean knows(String name) {
            return byName.containsKey(name) || (fields != null && fields.indexOf(name) >= 0);
        }

        boolean hasTypeOf(Members other) {
            return tag.equals(other.tag)
                    && (fields == null || other.fields == null || fields.equals(other.fields));
        }
    }

    record Elements(List<JsonTree> all) implements JsonTree {}

    /** An enum constant, which may stand in for one that the program does not know. */
    record Constant(JsonTree written) implements JsonTree {}

    /** A string, number, boolean or null. */
    record Leaf(@Nullable Object value) implements JsonTree {}

    static <T> JsonTree of(JsonCodec<T> codec, T value) {
        var out = new JsonTreeWriter();
        codec.write(out, value);
        return out.tree();
    }

    static JsonTree parse(byte[] json) {
        var problems = new Problems();
        JsonCodec.Read<JsonTree> any = in -> in.takeNull() ? NULL : ofAny(in.any());
        var tree = JsonReader.read(json, "the document", any, problems);
        if (problems.count() > 0) {
            var first = problems.list().getFirst();
            throw JsonMerge.uncertain(first.name() + " " + first.detail());
        }
        return tree;
    }

    private static JsonTree ofAny(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            var members = new LinkedHashMap<String, JsonTree>();
            map.forEach((name, member) -> members.put(String.valueOf(name), ofAny(member)));
            return new Members(members);
        }
        return value instanceof List<?> list
                ? new Elements(list.stream().map(JsonTree::ofAny).toList())
                : new Leaf(value);
    }

    /** This value and all that it contains. */
    default Stream<JsonTree> parts() {
        Stream<JsonTree> children =
                switch (this) {
                    case Members members -> members.byName().values().stream();
                    case Elements elements -> elements.all().stream();
                    case Constant _, Leaf _ -> Stream.empty();
                };
        return Stream.concat(Stream.of(this), children.flatMap(JsonTree::parts));
    }

    default byte[] json() {
        JsonCodec.Write<JsonTree> write = JsonTree::write;
        return JsonWriter.write(write, this);
    }

    private static void write(JsonWriter out, JsonTree tree) {
        switch (tree) {
            case Members members -> out.map(members.byName(), JsonTree::write);
            case Elements elements -> out.list(elements.all(), JsonTree::write);
            case Constant constant -> write(out, constant.written());
            case Leaf leaf -> out.any(leaf.value());
        }
    }
}
