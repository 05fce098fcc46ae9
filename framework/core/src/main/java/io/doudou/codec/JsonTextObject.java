package io.doudou.codec;

import com.fasterxml.jackson.core.JsonToken;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Reads the fields of a JSON object from Jackson's tokens. */
final class JsonTextObject extends JsonObject {

    /** The life cycle of an object, in this order. */
    private enum State {
        /** The members of the document are read. */
        PRESENT_MEMBERS,
        /** The required members that a form or XML omits are read; JSON skips this state. */
        OMITTED_MEMBERS,
        ENDED
    }

    private static final int END = -1;
    private static final int UNKNOWN = -2;

    private final JsonTextReader reader;
    private final JsonCursor cursor;
    private final JsonFields fields;
    private final int problemsBefore;

    private State state;

    /** One bit for each of the first 64 fields; {@code seenOverflow} tracks any others. */
    private long seen;

    private final @Nullable BitSet seenOverflow;

    /** The number of members that match no field. */
    private int unknownMembers;

    /** The name of the member that has the value of a {@code oneof}, by the field's index. */
    private final Map<Integer, String> chosen;

    /**
     * Most writers keep the order of the fields, so the next one is usually known before it is
     * read.
     */
    private int expectedIndex;

    /** Null unless the record has a remainder. */
    private @Nullable RemainderReader remainder;

    /** Null unless the record has unknown fields. */
    private @Nullable UnknownFieldsReader unknown;

    private JsonTextObject(JsonTextReader reader, JsonFields fields, State state) {
        this.reader = reader;
        this.cursor = reader.cursor();
        this.fields = fields;
        this.state = state;
        this.problemsBefore = cursor.problems().count();
        this.chosen = fields.hasCases() ? new HashMap<>() : Map.of();
        this.seenOverflow = fields.size() > Long.SIZE ? new BitSet() : null;
    }

    /** See {@link JsonReader#object}. In a form or XML, a blank is an object without members. */
    static JsonTextObject begin(JsonTextReader reader, JsonFields fields) {
        var cursor = reader.cursor();
        if (cursor.isAt(JsonToken.START_OBJECT)) {
            return new JsonTextObject(reader, fields, State.PRESENT_MEMBERS);
        }
        if (cursor instanceof FormCursor && !cursor.isAtOmittedMember() && cursor.isAtNone()) {
            return new JsonTextObject(reader, fields, State.OMITTED_MEMBERS);
        }
        var placeholder = new JsonTextObject(reader, JsonFields.none(), State.ENDED);
        return cursor.mismatch("an object", placeholder);
    }

    @Override
    public int next() {
        if (state == State.ENDED) {
            return END;
        }
        if (remainder != null) {
            remainder.endField();
        }
        int index = cursor instanceof FormCursor form ? nextOfForm(form) : nextPresent();
        if (index == END) {
            end();
        } else if (remainder != null) {
            remainder.beginField(index);
        }
        return index;
    }

    /** A form has no null, and is never a response. */
    @Override
    public void keepRemainder() {
        remainder = cursor instanceof FormCursor ? null : new RemainderReader(cursor, fields);
    }

    @Override
    public Remainder remainder(@Nullable Object[] values) {
        return remainder == null ? Remainder.NONE : remainder.remainder(values);
    }

    @Override
    public void keepUnknownFields() {
        if (state != State.ENDED) {
            unknown = new UnknownFieldsReader(reader.unknownFields);
            reader.unknownFields = unknown;
        }
    }

    @Override
    public UnknownFields unknownFields() {
        return unknown == null ? UnknownFields.NONE : unknown.fields();
    }

    @Override
    public boolean needsMerge() {
        return unknown != null && unknown.needsMerge();
    }

    @Override
    public <T> T merge(MessageMerge<T> merge, T record) {
        try {
            return unknown == null ? record : unknown.merge(merge, record);
        } catch (IllegalArgumentException invalid) {
            rejected(invalid);
            return record;
        }
    }

    @Override
    public boolean complete() {
        return cursor.problems().count() == problemsBefore;
    }

    @Override
    public void rejected(IllegalArgumentException failure) {
        var message = failure.getMessage();
        cursor.problem(message == null ? "is not valid" : message);
    }

    /** After the present members, visits the omitted ones, whose lists are read as empty. */
    private int nextOfForm(FormCursor form) {
        form.beginMember();
        int index = state == State.PRESENT_MEMBERS ? nextPresent() : END;
        if (index != END) {
            return index;
        }
        state = State.OMITTED_MEMBERS;
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).isRequired() && markSeen(i)) {
                form.omit(fields.get(i).name());
                return i;
            }
        }
        return END;
    }

    /** Advances to the value of the next member that the codec reads, and skips all others. */
    private int nextPresent() {
        for (int index = nextIndex(); index != END; index = nextIndex()) {
            if (index == UNKNOWN || index == fields.restIndex()) {
                int field = enterUnknown();
                if (field != UNKNOWN) {
                    return field;
                }
            } else if (fields.isOneof(index) ? enterOneof(index, "") : enterField(index)) {
                return index;
            }
        }
        return END;
    }

    private int nextIndex() {
        var tokens = cursor.tokens();
        if (expectedIndex < fields.size()) {
            if (tokens.nextIs(fields.get(expectedIndex).serialized())) {
                return expectedIndex;
            }
            var ends = tokens.current() == JsonToken.END_OBJECT;
            return ends ? END : indexOf(tokens.name());
        }
        var name = tokens.nextName();
        return name == null ? END : indexOf(name);
    }

    private int indexOf(String name) {
        int index = fields.indexOf(name);
        return index < 0 ? indexInOtherCase(name) : index;
    }

    /** Such a member never replaces one with the exact name, or leaves a catch-all map. */
    private int indexInOtherCase(String name) {
        if (!cursor.isTolerant() || cursor.origin() != Origin.REQUEST || fields.isInRest(name)) {
            return UNKNOWN;
        }
        int index = fields.indexInOtherCase(name);
        return index < 0 || isSeen(index) ? UNKNOWN : index;
    }

    /** Advances to the value of a field; returns false if it is skipped as a duplicate. */
    private boolean enterField(int index) {
        if (!markSeen(index) && !cursor.isTolerant()) {
            cursor.problem("must not appear twice in the object");
            skipMember();
            return false;
        }
        cursor.tokens().next();
        expectedIndex = index + 1;
        return true;
    }

    /**
     * Advances to the value of a member that is named after no field.
     *
     * @return the {@code oneof} or the catch-all map that takes it; {@link #UNKNOWN} if it is
     *     skipped
     */
    private int enterUnknown() {
        var name = cursor.tokens().name();
        unknownMembers++;
        var ofOneof = fields.caseIn(name);
        if (ofOneof != null) {
            return enterOneof(ofOneof.field(), ofOneof.tag()) ? ofOneof.field() : UNKNOWN;
        }
        if (fields.isInRest(name)) {
            cursor.tokens().next();
            return fields.restIndex();
        }
        if (unknown != null && unknown.take(name, cursor)) {
            return UNKNOWN;
        }
        cursor.countUnknown(1);
        // A newer service may respond with more members.
        if (fields.refuses(name) && cursor.origin().checksConstraints()) {
            cursor.problem("is not known");
        } else if (cursor.origin() == Origin.REQUEST) {
            fields.warnOfUnknown(name);
        }
        if (remainder == null) {
            skipMember();
        } else {
            cursor.tokens().next();
            remainder.addUnknown(name);
        }
        return UNKNOWN;
    }

    /**
     * Advances to the value of a {@code oneof}, which only one member may hold; a null member does
     * not count.
     *
     * @param tag the case that the member is named after; empty if the value has a discriminator
     * @return whether there is a value to read
     */
    private boolean enterOneof(int index, String tag) {
        var tokens = cursor.tokens();
        var name = tokens.name();
        expectedIndex = index + 1;
        if (tokens.next() == JsonToken.VALUE_NULL) {
            return false;
        }
        markSeen(index);
        var other = chosen.putIfAbsent(index, name);
        if (other == null || (cursor.isTolerant() && other.equals(name))) {
            reader.nameCase(tag);
            return true;
        }
        cursor.problem(
                other.equals(name)
                        ? "must not appear twice in the object"
                        : "must not be combined with \"" + other + "\"");
        tokens.skip();
        return false;
    }

    private void skipMember() {
        cursor.tokens().next();
        cursor.tokens().skip();
    }

    /** Marks a field as seen; returns whether this is its first occurrence. */
    private boolean markSeen(int index) {
        if (index >= Long.SIZE && seenOverflow != null) {
            var first = !seenOverflow.get(index);
            seenOverflow.set(index);
            return first;
        }
        var first = (seen & (1L << index)) == 0;
        seen |= 1L << index;
        return first;
    }

    private boolean isSeen(int index) {
        if (index >= Long.SIZE && seenOverflow != null) {
            return seenOverflow.get(index);
        }
        return (seen & (1L << index)) != 0;
    }

    private void end() {
        state = State.ENDED;
        if (unknown != null) {
            reader.unknownFields = unknown.outer();
        }
        if (!fields.areAllRequiredIn(seen)) {
            noteMissing();
        }
        if (fields.count() != JsonFields.Count.ANY
                && cursor.origin().checksConstraints()
                && !fields.count().allows(members())) {
            cursor.problem("must have " + fields.count().description());
        }
        cursor.endObject(knownMembers());
        cursor.endValue(problemsBefore);
    }

    private int members() {
        return unknownMembers + knownMembers();
    }

    private int knownMembers() {
        return Long.bitCount(seen) + (seenOverflow == null ? 0 : seenOverflow.cardinality());
    }

    private void noteMissing() {
        for (int i = 0; i < fields.size(); i++) {
            var field = fields.get(i);
            boolean isExempt = field.isOnlyForRequests() && !cursor.isRequestBody();
            if (field.isRequired() && !isExempt && !isSeen(i)) {
                cursor.problemWith(field.name(), "is required");
            }
        }
    }
}
