package io.doudou.codec;

import io.doudou.api.Api;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The last component of a record that is read from another service and sent back. It holds what the
 * other components cannot: members that are null, unknown members, and members whose value was not
 * read exactly, such as an unknown enum constant. Immutable.
 *
 * <p>The client of a {@code @Remote} service sends these members back as they came, except the
 * values and elements that have changed since. Other services read and write only the nulls, so
 * that nothing unknown passes through them.
 */
@Api
public final class Remainder {

    /** The remainder of a new record. */
    public static final Remainder NONE = new Remainder(Map.of());

    static final String NULL = "null";

    private static final JsonCodec<@Nullable Object> ANY =
            JsonCodec.<@Nullable Object>tolerant(
                    JsonCodec.<@Nullable Object>of(JsonTextReader::anyOrNull, JsonWriter::any));

    private final Map<String, Member> members;

    /** Takes ownership of the map. */
    Remainder(Map<String, Member> members) {
        this.members = members;
    }

    /** Returns a copy that sends null for the member of this JSON name while it has no value. */
    public Remainder withNull(String name) {
        var more = new LinkedHashMap<>(members);
        more.put(name, new Member(NULL, null));
        return new Remainder(more);
    }

    /** Returns a copy without the member of this JSON name. */
    public Remainder without(String name) {
        if (!members.containsKey(name)) {
            return this;
        }
        var fewer = new LinkedHashMap<>(members);
        fewer.remove(name);
        return new Remainder(fewer);
    }

    /**
     * Returns the remainder for a record whose component of this JSON name is set to a value. The
     * member stays if the value may still need it: a list, a map, or the same enum constant.
     */
    public Remainder afterSetting(String name, @Nullable Object value) {
        var member = members.get(name);
        boolean isNeeded =
                member != null
                        && !isNull(name)
                        && (value instanceof Collection<?>
                                || value instanceof Map<?, ?>
                                || (value instanceof Enum<?> && value.equals(member.read())));
        return isNeeded ? this : without(name);
    }

    /** Whether the member of this JSON name is null, as opposed to absent. */
    public boolean isNull(String name) {
        var member = members.get(name);
        return member != null && member.json().equals(NULL);
    }

    /** The members by their JSON names, with values as {@link JsonReader#any} returns them. */
    public Map<String, @Nullable Object> members() {
        var values = new LinkedHashMap<String, @Nullable Object>();
        members.forEach((name, member) -> values.put(name, member.parsed()));
        return Collections.unmodifiableMap(values);
    }

    /** See {@link JsonWriter#unchanged}. */
    boolean writeUnchanged(JsonWriter out, JsonFields fields, int index, @Nullable Object value) {
        var name = fields.name(index);
        if (index == fields.restIndex()) {
            if (out instanceof JsonTextWriter text && value != null && !members.isEmpty()) {
                text.expect(new ChangedCollection(name, value, List.of(), inRest()));
            }
            return false;
        }
        var member = members.get(name);
        if (member == null) {
            return false;
        }
        if (Objects.deepEquals(member.read(), value)) {
            out.name(fields, index);
            member.write(out);
            return true;
        }
        if (out instanceof JsonTextWriter text) {
            text.expect(ChangedCollection.of(name, member, value));
        }
        return false;
    }

    private Map<String, Member> inRest() {
        var entries = new LinkedHashMap<>(members);
        entries.values().removeIf(each -> !each.isInRest());
        return entries;
    }

    /** See {@link JsonWriter#unknown}. */
    void writeUnknown(JsonWriter out, JsonFields fields) {
        for (var each : members.entrySet()) {
            if (fields.indexOf(each.getKey()) < 0 && !each.getValue().isInRest()) {
                out.name(each.getKey());
                each.getValue().write(out);
            }
        }
    }

    /** See {@link JsonWriter#omitUnknown}. */
    void reportOmitted(JsonFields fields, Class<?> record) {
        if (!members.isEmpty()
                && !members.keySet().stream().allMatch(this::isNull)
                && fields.mayWarnOfRemainder()) {
            System.getLogger(Remainder.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "{0} is written without the values in its remainder, which only the"
                                + " client of its own service sends; read it there again before you"
                                + " send it back, or add them to the document",
                            record.getName());
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Remainder remainder && texts().equals(remainder.texts());
    }

    @Override
    public int hashCode() {
        return texts().hashCode();
    }

    /** The names only, because the value of an unknown member may be a secret. */
    @Override
    public String toString() {
        return members.keySet().toString();
    }

    private Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        members.forEach((name, member) -> texts.put(name, member.json()));
        return texts;
    }

    /**
     * A member as it was received.
     *
     * @param read the value that its component got; null if it has no component
     * @param isInRest whether that value is an entry of the catch-all map
     */
    record Member(String json, @Nullable Object read, boolean isInRest) {

        Member(String json, @Nullable Object read) {
            this(json, read, false);
        }

        /** Copies lists and maps, so that a change within the component's own is noticed. */
        static Member of(String json, @Nullable Object read, boolean isInRest) {
            return new Member(json, copy(read), isInRest);
        }

        private static @Nullable Object copy(@Nullable Object value) {
            if (value instanceof List<?> elements) {
                var copy = new ArrayList<@Nullable Object>();
                elements.forEach(each -> copy.add(copy(each)));
                return copy;
            }
            if (value instanceof Map<?, ?> entries) {
                var copy = new LinkedHashMap<@Nullable Object, @Nullable Object>();
                entries.forEach((key, each) -> copy.put(key, copy(each)));
                return copy;
            }
            return value instanceof Set<?> elements ? new LinkedHashSet<>(elements) : value;
        }

        private @Nullable Object parsed() {
            return JsonReader.readAnswer(bytes(), ANY, new Problems());
        }

        private void write(JsonWriter out) {
            if (out instanceof JsonTextWriter) {
                out.raw(bytes());
            } else {
                out.any(parsed());
            }
        }

        byte[] bytes() {
            return json.getBytes(StandardCharsets.UTF_8);
        }
    }
}
