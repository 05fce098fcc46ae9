package io.doudou.codec;

import io.doudou.api.Internal;
import io.doudou.time.DateTime;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Converts a value to and from a string, for query and form parameters, path variables, headers and
 * cookies. Strict: a number that does not fit is refused, never truncated. Stateless.
 *
 * @param <T> the type of the value
 */
@Internal
public final class Scalar<T> {

    public static final Scalar<String> STRING = of("a string", Plain.STRING);
    public static final Scalar<Boolean> BOOLEAN = of("true or false", Plain.BOOLEAN);
    public static final Scalar<Byte> BYTE = of("an integer from -128 to 127", Plain.BYTE);
    public static final Scalar<Short> SHORT = of("an integer from -32768 to 32767", Plain.SHORT);
    public static final Scalar<Integer> INT = of("a 32-bit integer", Plain.INT);
    public static final Scalar<Long> LONG = of("a 64-bit integer", Plain.LONG);

    /** An integer of any size, clamped to the range of a {@code long}. */
    public static final Scalar<Long> CLAMPED_LONG = of("an integer", Plain.CLAMPED_LONG);

    public static final Scalar<Float> FLOAT = of("a finite number", Plain.FLOAT);
    public static final Scalar<Double> DOUBLE = of("a finite number", Plain.DOUBLE);
    public static final Scalar<Character> CHAR = of("one character", Plain.CHAR);
    public static final Scalar<BigDecimal> DECIMAL =
            of("a decimal number of at most 1000 digits", Plain.DECIMAL);
    public static final Scalar<BigInteger> BIG_INTEGER =
            of("an integer of at most 1000 digits", Plain.BIG_INTEGER);
    public static final Scalar<UUID> UUID = of("a UUID", Plain.UUID);
    public static final Scalar<Instant> INSTANT =
            of("a time such as 2026-11-22T09:30:00Z", Plain.INSTANT);
    public static final Scalar<LocalDate> LOCAL_DATE =
            of("a date such as 2026-11-22", Plain.LOCAL_DATE);
    public static final Scalar<LocalTime> LOCAL_TIME =
            of("a time of day such as 09:30:00", Plain.LOCAL_TIME);
    public static final Scalar<LocalDateTime> LOCAL_DATE_TIME =
            of("a date and time such as 2026-11-22T09:30:00", Plain.LOCAL_DATE_TIME);
    public static final Scalar<OffsetDateTime> OFFSET_DATE_TIME =
            of("a time such as 2026-11-22T09:30:00+01:00", Plain.OFFSET_DATE_TIME);
    public static final Scalar<ZonedDateTime> ZONED_DATE_TIME =
            of("a time such as 2026-11-22T09:30:00+01:00[Europe/Vienna]", Plain.ZONED_DATE_TIME);
    public static final Scalar<DateTime> DATE_TIME =
            of("a time such as 2026-11-22T09:30:00Z", Plain.DATE_TIME);
    public static final Scalar<Duration> DURATION =
            of("a duration such as PT1M30S", Plain.DURATION);
    public static final Scalar<YearMonth> YEAR_MONTH =
            of("a month such as 2026-11", Plain.YEAR_MONTH);
    public static final Scalar<URI> URI = of("a URI", Plain.URI);
    public static final Scalar<byte[]> BYTES = of("base64", Plain.BYTES);
    public static final Scalar<UnknownFields> UNKNOWN_FIELDS =
            of(
                    "base64",
                    text -> UnknownFields.of(BYTES.parse(text)),
                    fields -> BYTES.format(fields.toByteArray()));

    private final String rule;
    private final Text<T> text;

    private Scalar(String rule, Text<T> text) {
        this.rule = rule;
        this.text = text;
    }

    @SuppressWarnings("unchecked") // Each constant above names the type that its text stands for.
    private static <T> Scalar<T> of(String rule, Plain type) {
        return new Scalar<>(rule, (Text<T>) new Text.OfPlain(type));
    }

    /** Returns a scalar for the constants of an enum, by their exact names. */
    public static <E extends Enum<E>> Scalar<E> ofEnum(Class<E> type) {
        return new Scalar<>(oneOf(ConstantNames.inJava(type)), new Text.OfEnum<>(type));
    }

    /**
     * Returns a scalar for an enum that accepts every name.
     *
     * @param unknown the constant for all unknown names
     */
    public static <E extends Enum<E>> Scalar<E> ofEnum(Class<E> type, E unknown) {
        return new Scalar<>(oneOf(ConstantNames.inJava(type)), new Text.OfEnum<>(type, unknown));
    }

    /**
     * Returns a scalar for an enum whose external names differ from its Java names.
     *
     * @param names in the order of the constants
     * @param unknown the constant for all other names; without one they are refused
     */
    public static <E extends Enum<E>> Scalar<E> ofEnum(
            Class<E> type, List<String> names, @Nullable E unknown) {
        return named(type, ConstantNames.of(type, names), unknown);
    }

    /**
     * As {@link #ofEnum(Class, List, Enum)}, but reads the class file only if the enum has changed.
     *
     * @param hash the hash code of the list of the constants' Java names at compile time
     */
    public static <E extends Enum<E>> Scalar<E> ofEnum(
            Class<E> type, int hash, List<String> names, @Nullable E unknown) {
        return named(type, ConstantNames.of(type, hash, names), unknown);
    }

    private static <E extends Enum<E>> Scalar<E> named(
            Class<E> type, List<String> names, @Nullable E unknown) {
        return new Scalar<>(oneOf(names), Text.OfNamedEnum.of(type, names, unknown));
    }

    /**
     * Returns a scalar for an enum of another service. Unknown names are read as the fallback in
     * responses, and refused elsewhere.
     *
     * @param names in the order of the constants
     * @param isSent whether the fallback has a name of its own; otherwise it cannot be written
     */
    public static <E extends Enum<E>> Scalar<E> ofOpenEnum(
            Class<E> type, List<String> names, E fallback, boolean isSent) {
        return open(type, ConstantNames.of(type, names), fallback, isSent);
    }

    /** The same with the hash code of {@link #ofEnum(Class, int, List, Enum)}. */
    public static <E extends Enum<E>> Scalar<E> ofOpenEnum(
            Class<E> type, int hash, List<String> names, E fallback, boolean isSent) {
        return open(type, ConstantNames.of(type, hash, names), fallback, isSent);
    }

    private static <E extends Enum<E>> Scalar<E> open(
            Class<E> type, List<String> names, E fallback, boolean isSent) {
        var known = Text.OfNamedEnum.of(type, names, null);
        var own = known.format(fallback);
        var listed = names.stream().filter(each -> !each.equals(own)).toList();
        return new Scalar<>(
                oneOf(listed), new Text.OfOpenEnum<>(known, fallback, isSent, new NewConstants()));
    }

    /**
     * Returns a scalar for an enum of a {@code .proto} file.
     *
     * @param numbered see {@link ServiceShapes.Builder#openConstants}
     */
    public static <E extends OpenEnum> Scalar<E> ofNumberedEnum(
            IntFunction<E> constants, String... numbered) {
        var shape = new EnumShape("", numbered);
        var rule = oneOf(List.copyOf(shape.names().values())) + ", or a number";
        return new Scalar<>(rule, new Text.OfNumberedEnum<>(shape, constants));
    }

    /** The module {@code data} recognizes an unknown constant by the beginning of this rule. */
    private static String oneOf(List<String> names) {
        return "one of " + String.join(", ", names);
    }

    /**
     * Creates a scalar for a custom type.
     *
     * @param rule describes valid text; follows "must be" in error messages
     * @param parse throws any runtime exception for a text that breaks the rule
     * @param format the inverse of {@code parse}
     */
    public static <T> Scalar<T> of(
            String rule, Function<String, T> parse, Function<T, String> format) {
        return new Scalar<>(rule, new Text.OfFunctions<>(parse, format));
    }

    /** Returns a scalar for a type that stands for these values. */
    public <W> Scalar<W> wrapped(Function<T, W> wrap, Function<W, T> unwrap) {
        return new Scalar<>(rule, new Text.OfWrapped<>(this, wrap, unwrap));
    }

    /** Returns a scalar for lists of these values, joined by a separator. */
    public Scalar<List<T>> separatedBy(String separator) {
        return new Scalar<>(
                rule + ", or several with \"" + separator + "\" between them",
                new Text.OfList<>(this, separator));
    }

    /** Returns a scalar that writes these numbers in plain digits: 7 for 7.0, and no exponent. */
    public static <N extends Number> Scalar<N> inPlainDigits(Scalar<N> numbers) {
        return of(numbers.rule, numbers.text::parse, Numbers::plain);
    }

    /** Describes valid text; follows "must be" in error messages: "a whole number of 32 bits". */
    public String rule() {
        return rule;
    }

    /**
     * Whether an empty string is a value, as for strings, bytes and custom types; else it means
     * absent.
     */
    public boolean takesEmptyText() {
        return switch (text) {
            case Text.OfPlain plain -> plain.type() == Plain.STRING || plain.type() == Plain.BYTES;
            case Text.OfEnum<?> _, Text.OfNamedEnum<?> _, Text.OfOpenEnum<?> _ -> false;
            case Text.OfNumberedEnum<?> _ -> false;
            case Text.OfWrapped<?, T> wrapped -> wrapped.inner().takesEmptyText();
            case Text.OfFunctions<T> _, Text.OfList<?> _ -> true;
        };
    }

    /**
     * Parses a value.
     *
     * @throws IllegalArgumentException when the text breaks the rule
     */
    public T parse(String text) {
        try {
            return this.text.parse(text);
        } catch (ValueTypes.Refusal refusal) {
            throw refusal;
        } catch (RuntimeException failure) {
            throw new IllegalArgumentException("must be " + rule, failure);
        }
    }

    /** Whether the values are the constants of an enum. */
    boolean isEnum() {
        return text instanceof Text.OfEnum<?>
                || text instanceof Text.OfNamedEnum<?>
                || text instanceof Text.OfOpenEnum<?>;
    }

    /** Whether a JSON number stands for a constant. */
    boolean isNumberedEnum() {
        return text instanceof Text.OfNumberedEnum<?>;
    }

    /** The built-in type; {@code STRING} for enums and custom types. */
    Plain plain() {
        return switch (text) {
            case Text.OfPlain plain -> plain.type();
            case Text.OfWrapped<?, T> wrapped -> wrapped.inner().plain();
            default -> Plain.STRING;
        };
    }

    boolean isClosedEnum() {
        return text instanceof Text.OfEnum<?> || text instanceof Text.OfNamedEnum<?>;
    }

    /** The names of a closed enum's constants in their order; empty for other types. */
    List<String> constants() {
        return switch (text) {
            case Text.OfEnum<?> each -> ConstantNames.inJava(each.type());
            case Text.OfNamedEnum<?> each -> List.copyOf(each.names().values());
            default -> List.of();
        };
    }

    /** The constant for unknown names in a response; null if there is none. */
    @SuppressWarnings("unchecked") // The text is one of T.
    @Nullable T fallback() {
        return text instanceof Text.OfOpenEnum<?> open ? (T) open.fallback() : null;
    }

    /** What reports a name that is read as a fallback without a name; null if nothing does. */
    @Nullable Runnable warning(String unknown) {
        return text instanceof Text.OfOpenEnum<?> open && !open.isSent()
                ? open.news().warning(unknown, open.fallback())
                : null;
    }

    /** Whether JSON writes the values as they are, without quotes: numbers, true and false. */
    boolean isLiteral() {
        return plain().isLiteral();
    }

    /** The text that {@link #parse} turns back into an equal value. */
    public String format(T value) {
        return text.format(value);
    }

    /** Formats and escapes a value, but not the commas between the elements of a list. */
    public String format(T value, UnaryOperator<String> escape) {
        return text.format(value, escape);
    }
}
