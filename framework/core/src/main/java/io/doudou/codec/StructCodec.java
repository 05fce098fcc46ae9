package io.doudou.codec;

import io.doudou.api.Internal;
import io.doudou.memory.Meter;
import io.doudou.memory.Sizes;
import io.doudou.wellknown.ListValue;
import io.doudou.wellknown.NullValue;
import io.doudou.wellknown.Struct;
import io.doudou.wellknown.Value;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** Reads and writes {@link Struct}, {@link ListValue} and {@link Value} for generated codecs. */
@Internal
public final class StructCodec {

    /** Up to here, a {@code double} has every integer. */
    private static final double EXACT_MAX = 0x1p53;

    private StructCodec() {}

    public static Struct readStruct(JsonReader in) {
        return new Struct(in.map(StructCodec::readValue));
    }

    public static ListValue readListValue(JsonReader in) {
        return new ListValue(in.list(StructCodec::readValue));
    }

    public static Value readValue(JsonReader in) {
        var meter = in instanceof JsonTextReader text ? text.cursor().meter() : Meter.NONE;
        var plain = JsonTextReader.anyOrNull(in);
        if (meter.isLarge()) {
            meter.add(copyBytes(plain));
        }
        try {
            return Value.of(plain);
        } catch (IllegalArgumentException tooLarge) {
            in.problem("must have only numbers that fit a double");
            return NullValue.NULL_VALUE;
        }
    }

    /** The memory of a plain value's copy as a {@link Value}, which shares its strings. */
    private static long copyBytes(@Nullable Object plain) {
        return switch (plain) {
            case Map<?, ?> members ->
                    Sizes.SET
                            + Sizes.ENTRY
                            + members.values().stream()
                                    .mapToLong(each -> Sizes.ENTRY + copyBytes(each))
                                    .sum();
            case List<?> elements ->
                    Sizes.FIRST_ARRAY
                            + elements.stream()
                                    .mapToLong(each -> Sizes.ELEMENT + copyBytes(each))
                                    .sum();
            case null, default -> Sizes.WIDE_BOX;
        };
    }

    public static void writeStruct(JsonWriter out, Struct struct) {
        out.map(struct.fields(), StructCodec::writeValue);
    }

    public static void writeListValue(JsonWriter out, ListValue list) {
        out.list(list.values(), StructCodec::writeValue);
    }

    public static void writeValue(JsonWriter out, Value value) {
        out.any(value);
    }

    /** Writes the content alone, for encodings in which each value shows its type. */
    static void writeContent(JsonWriter out, Value value) {
        switch (value) {
            case NullValue _ -> out.nullValue();
            case Value.OfNumber(var number) when isWhole(number) -> out.value((long) number);
            case Value.OfNumber(var number) -> out.value(number);
            case Value.OfString(var text) -> out.value(text);
            case Value.OfBoolean(var truth) -> out.value(truth);
            case Struct struct -> writeStruct(out, struct);
            case ListValue list -> writeListValue(out, list);
        }
    }

    private static boolean isWhole(double number) {
        return Math.abs(number) <= EXACT_MAX && number == Math.rint(number);
    }
}
