package io.doudou.codec;

import io.doudou.api.Api;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads JSON strictly (RFC 8259, UTF-8), and continues after an invalid value, so that every
 * problem of a document is reported with its path. Reads one document; not thread-safe.
 *
 * <p>A read method that finds the wrong type records a problem, skips the value and returns a
 * placeholder (0, an empty string or list, or null): the caller must check {@link Problems#count}
 * before it uses a value. A document that is not JSON ends at once, with one problem that says
 * where.
 *
 * <p>Where JSON readers differ, this one does the following:
 *
 * <ul>
 *   <li>A whole number may be written {@code 5}, {@code 5.0} or {@code 5e0}, because JSON Schema
 *       (2020-12, validation 6.1.1) calls all of them integers; {@code 5.5}, {@code "5"} and what
 *       does not fit the type are refused.
 *   <li>Only UTF-8; overlong forms and surrogates in UTF-8 are invalid (RFC 3629, 3), as is half a
 *       surrogate pair after {@code \u005cu} (RFC 7493, 2.1). A byte order mark is ignored, which
 *       RFC 8259 allows.
 *   <li>{@code null} in the place of a list, a map or bytes is an empty one: programs in Go write
 *       it so.
 *   <li>By default, a duplicate field or map key is a problem, and an unknown name is skipped.
 * </ul>
 *
 * <p>Subclasses may read another encoding as if it were JSON, so that generated codecs read it
 * without intermediate JSON.
 */
@Api
public abstract class JsonReader {

    /** The deepest nesting of arrays and objects. */
    public static final int DEPTH_MAX = 128;

    /** The maximum length of a number; the time to parse a decimal grows faster than its length. */
    public static final int NUMBER_CHARS_MAX = 1000;

    private boolean isRequest;

    /** For readers of another encoding. */
    protected JsonReader() {}

    /**
     * Reads a whole document; anything but white space after the value is a problem.
     *
     * @param name the parameter name to use in problems
     * @return the value; invalid if problems were added
     */
    public static <T extends @Nullable Object> T read(
            byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        return JsonTextReader.read(
                json, name, codec::read, problems, Origin.REQUEST, CoercionMode.of(codec));
    }

    /** Reads a whole document with only the reading half of a codec. */
    public static <T extends @Nullable Object> T read(
            byte[] json, String name, JsonCodec.Read<T> codec, Problems problems) {
        return JsonTextReader.read(json, name, codec, problems, Origin.REQUEST, CoercionMode.EXACT);
    }

    /**
     * Reads JSON that was converted from a form or from XML. All its values are strings; an empty
     * string means absent for an optional value, and a single value stands for a list of one. In
     * XML, the elements of a list may have a wrapper element.
     */
    public static <T extends @Nullable Object> T readTexts(
            byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        return JsonTextReader.read(
                json, name, codec::read, problems, Origin.REQUEST, CoercionMode.TEXTS);
    }

    /**
     * Reads a service's response: like {@link #read}, but without the constraints of {@link
     * #check}, which are the service's responsibility. The document is called {@code answer} in
     * problems.
     */
    public static <T extends @Nullable Object> T readAnswer(
            byte[] json, JsonCodec<T> codec, Problems problems) {
        return JsonTextReader.read(
                json, "answer", codec::read, problems, Origin.RESPONSE, CoercionMode.of(codec));
    }

    /**
     * Reads a stored value: like {@link #read}, but without the constraints of {@link #check},
     * which may have held only when it was stored.
     */
    public static <T extends @Nullable Object> T readStored(
            byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        return JsonTextReader.read(
                json, name, codec::read, problems, Origin.STORAGE, CoercionMode.of(codec));
    }

    /** Consumes a {@code null} if one is next; in a form or XML also a blank or missing value. */
    public abstract boolean takeNull();

    /**
     * Records a problem if a {@code null} is next, without consuming it; for values that may be
     * omitted but not null. Responses are exempt.
     */
    public void refuseNull() {}

    /**
     * Whether the next value is an empty field of a form or XML, which leaves a default in place.
     */
    public boolean isAtEmptyField() {
        return false;
    }

    /** Whether it reads a request; see {@link JsonCodec#forRequests}. */
    public boolean discardsReadOnly() {
        return isRequest;
    }

    final void markAsRequest() {
        isRequest = true;
    }

    /** Consumes a {@code null}, or an empty string where that means absent, if one is next. */
    public boolean takeNone() {
        return takeNull();
    }

    public abstract String string();

    public abstract boolean booleanValue();

    public abstract byte byteValue();

    public abstract short shortValue();

    public abstract int intValue();

    public abstract long longValue();

    /** Reads an integer of up to 1000 digits, clamped to the range of a {@code long}. */
    public long clampedLong() {
        return longValue();
    }

    /**
     * Allows the next integer or decimal to be a JSON string, and returns this reader: {@code
     * in.quoted().longValue()}.
     */
    public JsonReader quoted() {
        return this;
    }

    /** Reads the nearest {@code float}; a number out of range is a problem. */
    public abstract float floatValue();

    /** Reads the nearest {@code double}; a number out of range is a problem. */
    public abstract double doubleValue();

    /** Reads a string of exactly one {@code char}. */
    public abstract char charValue();

    public abstract BigDecimal decimal();

    public abstract BigInteger bigInteger();

    /** Parses a JSON string, such as a UUID, time, enum or base64; null if it is invalid. */
    public abstract <T> T scalar(Scalar<T> scalar);

    /**
     * Announces the {@link #check} of the next list's, set's or map's size, and returns this
     * reader, which may then report the problem without building the surplus elements.
     */
    public JsonReader atMost(int size, String rule) {
        return this;
    }

    public abstract <T extends @Nullable Object> List<T> list(JsonCodec.Read<T> element);

    /** Reads a list of {@code float} values, which another encoding may keep unboxed. */
    public List<Float> floats() {
        return list(JsonReader::floatValue);
    }

    /** Like {@link #floats}, for {@code double} values. */
    public List<Double> doubles() {
        return list(JsonReader::doubleValue);
    }

    /** Reads an array as a set, in document order; a duplicate element is a problem. */
    public abstract <T extends @Nullable Object> Set<T> set(JsonCodec.Read<T> element);

    /** Reads an object as a map, in document order. */
    public abstract <T extends @Nullable Object> Map<String, T> map(JsonCodec.Read<T> value);

    /** Reads an object whose names stand for other keys. Two names for one key are a problem. */
    public <K, T extends @Nullable Object> Map<K, T> map(Scalar<K> keys, JsonCodec.Read<T> value) {
        var map = new LinkedHashMap<K, T>();
        var byName = map(value);
        try {
            byName.forEach((name, each) -> map.put(keys.parse(name), each));
        } catch (IllegalArgumentException wrong) {
            problem(
                    wrong instanceof ValueTypes.Refusal refusal
                            ? "has a key that " + refusal.detail()
                            : "has a key that is not " + keys.rule());
            return map;
        }
        if (map.size() < byName.size()) {
            problem("has two names that stand for the same key");
        }
        return map;
    }

    /**
     * Adds the current member to the catch-all map of unknown members, and returns the map. By
     * default reads a whole map, as encodings other than JSON have it.
     *
     * @param before the members so far; may be unmodifiable if empty
     */
    public <T extends @Nullable Object> Map<String, T> rest(
            Map<String, T> before, JsonCodec.Read<T> value) {
        return map(value);
    }

    /**
     * Reads an object that may be one of several records and has no discriminator. Among the
     * records that it is valid for, picks the one that knows most of its members.
     *
     * @param rule the end of a sentence that begins with the path: "must be a Cat or a Dog"
     * @return null after a problem
     */
    public <T> @Nullable T fitting(String rule, List<JsonCodec.Read<? extends T>> alternatives) {
        throw new UnsupportedOperationException(
                "only JSON supports objects without a discriminator");
    }

    /**
     * Reads any non-null value: an object as a {@code Map}, an array as a {@code List}, a string, a
     * boolean, an integer as a {@code Long} or {@code BigInteger}, any other number as a {@code
     * BigDecimal}.
     */
    public Object any() {
        throw new UnsupportedOperationException("only JSON can hold any value");
    }

    /**
     * Begins an object with known fields; see {@link JsonObject}. If the next value is not an
     * object, that is a problem and the returned object has no fields.
     */
    public abstract JsonObject object(JsonFields fields);

    /**
     * Looks ahead for the string field {@code name} anywhere in the next object, without consuming
     * anything. If it is missing, empty, not a string or beyond the look-ahead limit, records a
     * problem, skips the value and returns an empty string.
     */
    public abstract String discriminator(String name);

    /**
     * Reads a member that has only one value. Another one is a problem in a request.
     *
     * @param expected a string, number or boolean
     */
    public void constant(Object expected) {
        skip();
    }

    /** Skips the next value. */
    public abstract void skip();

    /**
     * Records a problem with the last value when a constraint does not hold, unless the value
     * already has a problem of another kind. Does nothing in a response.
     *
     * @param rule continues a sentence that begins with the value's path: "must be at most 100"
     */
    public abstract void check(boolean holds, String rule);

    /**
     * As {@link #check}, with the problems that a validator finds in a value other than null. Their
     * names continue the value's path.
     */
    public <T> void validate(@Nullable T value, Function<T, List<Problem>> validator) {
        if (value != null) {
            validator.apply(value).forEach(each -> check(false, each.detail()));
        }
    }

    /** As {@link #problem}, unless the value could not be read, and has one already. */
    void refused(String detail) {
        problem(detail);
    }

    /** Records a problem with the value just read, under its path. */
    public abstract void problem(String detail);
}
