package io.doudou.codec;

import com.fasterxml.jackson.core.JsonToken;

import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.memory.Decoding;
import io.doudou.memory.Meter;
import io.doudou.memory.Sizes;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads JSON text, by passing each call of a codec to the class for that kind of value: {@link
 * JsonScalars}, {@link JsonNumbers}, {@link JsonCollections}, {@link JsonTextObject} or {@link
 * Alternatives}. They share a {@link JsonCursor}, which records the problems.
 *
 * <p>Every request passes here. So the classes for values have only static methods, and cost no
 * allocation; and forms and XML differ in their cursor, not in their reader, so that the calls in a
 * generated codec see no further class and can be inlined.
 */
final class JsonTextReader extends JsonReader {

    private final JsonCursor cursor;

    /** Whether the next number may be a JSON string. */
    private boolean isQuoted;

    /** That of the next list, set or map. */
    private JsonCollections.SizeLimit limit = JsonCollections.SizeLimit.NONE;

    /**
     * The {@code oneof} case of the next value, taken from its member's name; empty if the value
     * has a discriminator.
     */
    private String namedCase = "";

    /** That of the innermost open object which keeps unknown fields. */
    @Nullable UnknownFieldsReader unknownFields;

    JsonTextReader(JsonCursor cursor) {
        this.cursor = cursor;
    }

    /** See {@link JsonReader#read}. */
    static <T extends @Nullable Object> T read(
            byte[] json,
            String name,
            JsonCodec.Read<T> codec,
            Problems problems,
            Origin origin,
            CoercionMode mode) {
        try (var meter = Meter.ifCharged(json.length);
                var tokens = Tokens.of(json, meter)) {
            var cursor = JsonCursor.begin(tokens, name, problems, origin, mode);
            var value = codec.read(new JsonTextReader(cursor));
            if (!tokens.ends()) {
                throw new NotJson("must be one JSON value, but has trailing data");
            }
            return meter.keep(value);
        } catch (NotJson failure) {
            problems.add(name, failure.getMessage());
            return JsonCursor.placeholder();
        }
    }

    JsonCursor cursor() {
        return cursor;
    }

    @Override
    public boolean takeNull() {
        boolean isNull = cursor.takeNull();
        cursor.meter().add(isNull ? 0 : Sizes.OPTIONAL);
        return isNull;
    }

    @Override
    public void refuseNull() {
        cursor.refuseNull();
    }

    @Override
    public boolean isAtEmptyField() {
        return cursor instanceof FormCursor && cursor.isAtBlankString();
    }

    @Override
    public boolean discardsReadOnly() {
        return cursor.isRequestBody();
    }

    @Override
    public boolean takeNone() {
        return takeNull() || (cursor.isTolerant() && cursor.isAtBlankString());
    }

    @Override
    public String string() {
        return cursor.meter().scalar(JsonScalars.string(cursor));
    }

    @Override
    public char charValue() {
        return JsonScalars.charValue(cursor);
    }

    @Override
    public boolean booleanValue() {
        return JsonScalars.booleanValue(cursor);
    }

    @Override
    public <T> T scalar(Scalar<T> scalar) {
        return cursor.meter().scalar(JsonScalars.scalar(cursor, scalar));
    }

    @Override
    public JsonReader quoted() {
        isQuoted = true;
        return this;
    }

    @Override
    public byte byteValue() {
        return (byte) integer(Scalar.BYTE, Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    @Override
    public short shortValue() {
        return (short) integer(Scalar.SHORT, Short.MIN_VALUE, Short.MAX_VALUE);
    }

    @Override
    public int intValue() {
        return (int) integer(Scalar.INT, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    @Override
    public long longValue() {
        return integer(Scalar.LONG, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private long integer(Scalar<?> type, long min, long max) {
        long value = JsonNumbers.integer(cursor, takeQuoted(), type, min, max);
        cursor.meter()
                .add(Sizes.ofInteger(value, max == Long.MAX_VALUE ? Sizes.WIDE_BOX : Sizes.BOX));
        return value;
    }

    @Override
    public long clampedLong() {
        return Numbers.clamped(bigInteger());
    }

    @Override
    public BigInteger bigInteger() {
        return cursor.meter().scalar(JsonNumbers.bigInteger(cursor, takeQuoted()));
    }

    @Override
    public BigDecimal decimal() {
        return cursor.meter().scalar(JsonNumbers.decimal(cursor, takeQuoted()));
    }

    @Override
    public float floatValue() {
        cursor.meter().add(Sizes.BOX);
        return JsonNumbers.floatValue(cursor, takeQuoted());
    }

    @Override
    public double doubleValue() {
        cursor.meter().add(Sizes.WIDE_BOX);
        return JsonNumbers.doubleValue(cursor, takeQuoted());
    }

    /** {@link #quoted} holds for one number. */
    private boolean takeQuoted() {
        boolean wasQuoted = isQuoted;
        isQuoted = false;
        return wasQuoted;
    }

    /** A short document is read whole, so that all its problems are reported. */
    @Override
    public JsonReader atMost(int size, String rule) {
        if (cursor.origin().checksConstraints() && !Decoding.isSmall(cursor.tokens().length())) {
            limit = new JsonCollections.SizeLimit(size, rule);
        }
        return this;
    }

    /** {@link #atMost} holds for one list, set or map. */
    JsonCollections.SizeLimit takeLimit() {
        var taken = limit;
        limit = JsonCollections.SizeLimit.NONE;
        return taken;
    }

    @Override
    public <T extends @Nullable Object> List<T> list(JsonCodec.Read<T> element) {
        cursor.meter().add(Sizes.LIST);
        return JsonCollections.elements(this, element, new ArrayList<>());
    }

    @Override
    public <T extends @Nullable Object> Set<T> set(JsonCodec.Read<T> element) {
        cursor.meter().add(Sizes.SET);
        return JsonCollections.elements(this, element, new LinkedHashSet<>());
    }

    @Override
    public <T extends @Nullable Object> Map<String, T> map(JsonCodec.Read<T> value) {
        return JsonCollections.map(this, value);
    }

    @Override
    public <K, T extends @Nullable Object> Map<K, T> map(Scalar<K> keys, JsonCodec.Read<T> value) {
        // The map is built twice: by names, and then by keys.
        return super.<K, T>map(
                keys,
                reader -> {
                    cursor.meter().add(Sizes.ENTRY + Sizes.WIDE_BOX);
                    return value.read(reader);
                });
    }

    @Override
    public <T extends @Nullable Object> Map<String, T> rest(
            Map<String, T> before, JsonCodec.Read<T> value) {
        return JsonCollections.rest(this, before, value);
    }

    @Override
    public JsonObject object(JsonFields fields) {
        cursor.meter().add(Sizes.ofRecord(fields.size()));
        if (namedCase.isEmpty()) {
            return JsonTextObject.begin(this, fields);
        }
        namedCase = "";
        return new JsonTextCase(cursor);
    }

    @Override
    public String discriminator(String name) {
        cursor.beginValue();
        if (!namedCase.isEmpty()) {
            return namedCase;
        }
        if (!cursor.isAt(JsonToken.START_OBJECT)) {
            return cursor.mismatch("an object", "");
        }
        var found = cursor.tokens().findText(name);
        return found != null && !found.isEmpty()
                ? found
                : cursor.mismatch("an object with the string \"" + name + "\"", "");
    }

    /** Sets the {@code oneof} case of the next value; empty to use its discriminator. */
    void nameCase(String tag) {
        namedCase = tag;
    }

    @Override
    public <T> @Nullable T fitting(String rule, List<JsonCodec.Read<? extends T>> alternatives) {
        return Alternatives.best(cursor, rule, alternatives);
    }

    @Override
    public Object any() {
        var tokens = cursor.tokens();
        return switch (tokens.current()) {
            case START_OBJECT -> map(JsonTextReader::anyOrNull);
            case START_ARRAY -> list(JsonTextReader::anyOrNull);
            case VALUE_STRING -> string();
            case VALUE_TRUE, VALUE_FALSE -> booleanValue();
            case VALUE_NUMBER_INT -> tokens.fitsLong() ? (Object) longValue() : bigInteger();
            case VALUE_NUMBER_FLOAT -> decimal();
            default -> cursor.mismatch("a value", "");
        };
    }

    static @Nullable Object anyOrNull(JsonReader in) {
        // The cursor counts no Optional.
        boolean isNull = in instanceof JsonTextReader text ? text.cursor.takeNull() : in.takeNull();
        return isNull ? null : in.any();
    }

    @Override
    public void constant(Object expected) {
        boolean isExpected = Literal.at(cursor.tokens()).is(expected, cursor.mode());
        skip();
        if (!isExpected) {
            cursor.countInexact();
            cursor.check(false, "must be " + expected);
        }
    }

    @Override
    public void skip() {
        cursor.beginValue();
        cursor.tokens().skip();
    }

    @Override
    public void check(boolean holds, String rule) {
        cursor.check(holds, rule);
    }

    @Override
    public <T> void validate(@Nullable T value, Function<T, List<Problem>> validator) {
        cursor.validate(value, validator);
    }

    @Override
    public void problem(String detail) {
        cursor.problem(detail);
    }

    @Override
    void refused(String detail) {
        if (cursor.isValueSound()) {
            cursor.problem(detail);
        }
    }
}
