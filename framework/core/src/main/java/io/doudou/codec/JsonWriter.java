package io.doudou.codec;

import io.doudou.api.Api;
import io.doudou.wellknown.Value;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Writes JSON (RFC 8259) as UTF-8 into memory. Writes one document; not thread-safe.
 *
 * <p>NaN and infinite numbers, which JSON does not have, and values nested deeper than {@link
 * JsonReader#DEPTH_MAX}, which the reader refuses, cause an {@link IllegalArgumentException}. Half
 * a surrogate pair, which UTF-8 does not have, is written as U+FFFD.
 *
 * <p>Subclasses may write another encoding, so that generated codecs write it without intermediate
 * JSON.
 */
@Api
public abstract class JsonWriter {

    private boolean omitsWriteOnly;

    /** For writers of another encoding. */
    protected JsonWriter() {}

    /** Serializes a value as a whole document. */
    public static <T extends @Nullable Object> byte[] write(JsonCodec<T> codec, T value) {
        var out = JsonTextWriter.begin();
        try {
            codec.write(out, value);
        } catch (NullPointerException failure) {
            throw NullMember.named(failure, out.unfinished());
        }
        return out.finish();
    }

    /** Serializes a value with only the writing half of a codec. */
    public static <T extends @Nullable Object> byte[] write(JsonCodec.Write<T> codec, T value) {
        var out = JsonTextWriter.begin();
        try {
            codec.write(out, value);
        } catch (NullPointerException failure) {
            throw NullMember.named(failure, out.unfinished());
        }
        return out.finish();
    }

    /**
     * Serializes a value whose size another program decides.
     *
     * @param memory is told the bytes of each further buffer beforehand, and may throw; a negative
     *     number stands for a discarded one
     */
    public static <T extends @Nullable Object> byte[] write(
            JsonCodec.Write<T> codec, T value, LongConsumer memory) {
        var out = JsonTextWriter.begin();
        out.reportTo(memory);
        try {
            codec.write(out, value);
        } catch (NullPointerException failure) {
            throw NullMember.named(failure, out.unfinished());
        }
        return out.finish();
    }

    final <T extends @Nullable Object> void writeResponse(JsonCodec<T> codec, T value) {
        boolean before = omitsWriteOnly;
        omitsWriteOnly = true;
        try {
            codec.write(this, value);
        } finally {
            omitsWriteOnly = before;
        }
    }

    /** Whether it writes a response; see {@link JsonCodec#forResponses}. */
    public boolean omitsWriteOnly() {
        return omitsWriteOnly;
    }

    public abstract void beginObject();

    public abstract void endObject();

    public abstract void beginList();

    public abstract void endList();

    /** Writes the name of the next field: field {@code index} of {@code fields}. */
    public abstract void name(JsonFields fields, int index);

    /** Writes a name that is not a field: a discriminator or a map key. */
    public abstract void name(String name);

    public abstract void nullValue();

    public abstract void value(boolean value);

    public abstract void value(long value);

    public abstract void value(float value);

    public abstract void value(double value);

    public abstract void value(BigDecimal value);

    public abstract void value(BigInteger value);

    public abstract void value(String value);

    /** Writes the number as a string, if the encoding distinguishes the two. */
    public void quoted(long value) {
        value(value);
    }

    /** Like {@link #quoted(long)}, for an integer of any size. */
    public void quoted(BigInteger value) {
        value(value);
    }

    /** Like {@link #quoted(long)}, for a decimal number; the string has no exponent. */
    public void quoted(BigDecimal value) {
        value(value);
    }

    /**
     * Writes a string from UTF-8 bytes, {@code from} inclusive to {@code to} exclusive.
     *
     * @throws IllegalArgumentException when it is not UTF-8
     */
    public abstract void text(byte[] utf8, int from, int to);

    /** Writes the scalar's text as a JSON string. */
    public abstract <T> void scalar(Scalar<T> scalar, T value);

    /** Writes a number or boolean as a literal, and any other scalar as a string. */
    public abstract <T> void plain(Scalar<T> scalar, T value);

    /** Writes a value that is JSON already. */
    public abstract void raw(byte[] json);

    public abstract <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element);

    /** Writes a list of {@code float} values, which another encoding may copy at once. */
    public void floats(List<Float> values) {
        list(values, (out, value) -> out.value(value.floatValue()));
    }

    /** Like {@link #floats}, for {@code double} values. */
    public void doubles(List<Double> values) {
        list(values, (out, value) -> out.value(value.doubleValue()));
    }

    public abstract <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value);

    /** Writes a map whose keys are not strings as an object, with their texts as names. */
    public <K, T extends @Nullable Object> void map(
            Scalar<K> keys, Map<K, ? extends T> values, JsonCodec.Write<? super T> value) {
        var byName = new LinkedHashMap<String, T>();
        for (var entry : values.entrySet()) {
            byName.put(keys.format(entry.getKey()), entry.getValue());
        }
        this.<T>map(byName, value);
    }

    /** Writes the entries of the catch-all map, which is field {@code index}. */
    public <T extends @Nullable Object> void rest(
            JsonFields fields,
            int index,
            Map<String, ? extends T> values,
            JsonCodec.Write<? super T> value) {
        name(fields, index);
        map(values, value);
    }

    /**
     * Writes field {@code index} as it was received, if the remainder has it and its component
     * still has the value that was read. Otherwise, if the caller goes on to write that value as a
     * list or map, its unchanged elements are written as they were received.
     *
     * @return whether the field was written
     */
    public boolean unchanged(
            Remainder remainder, JsonFields fields, int index, @Nullable Object value) {
        return remainder.writeUnchanged(this, fields, index, value);
    }

    /** Writes the members of a remainder that are none of these fields. */
    public void unknown(Remainder remainder, JsonFields fields) {
        remainder.writeUnknown(this, fields);
    }

    /** Leaves out the values of a remainder, and warns once for these fields if there are any. */
    public void omitUnknown(Remainder remainder, JsonFields fields, Class<?> record) {
        remainder.reportOmitted(fields, record);
    }

    /** Writes the unknown fields of a record, after all others. */
    public void unknownFields(UnknownFields fields) {
        if (!fields.isEmpty()) {
            name(UnknownFields.MEMBER);
            scalar(Scalar.UNKNOWN_FIELDS, fields);
        }
    }

    /**
     * Writes null, or any value that {@link JsonReader#any} can return.
     *
     * @throws IllegalArgumentException when JSON has no form for it
     */
    public void any(@Nullable Object value) {
        switch (value) {
            case null -> nullValue();
            case String text -> value(text);
            case Boolean truth -> value(truth.booleanValue());
            case Long number -> value(number.longValue());
            case Integer number -> value(number.longValue());
            case BigInteger number -> value(number);
            case BigDecimal number -> value(number);
            case Double number -> value(number.doubleValue());
            case Value known -> StructCodec.writeContent(this, known);
            case Map<?, ?> members -> {
                beginObject();
                members.forEach(this::member);
                endObject();
            }
            case Iterable<?> elements -> {
                beginList();
                elements.forEach(this::any);
                endList();
            }
            default ->
                    throw new IllegalArgumentException(
                            value.getClass().getName()
                                    + " cannot be written as JSON: use maps, lists, strings and"
                                    + " numbers");
        }
    }

    private void member(@Nullable Object name, @Nullable Object value) {
        name(String.valueOf(name));
        any(value);
    }

    /** The length of the document so far, in bytes. */
    public abstract int length();
}
