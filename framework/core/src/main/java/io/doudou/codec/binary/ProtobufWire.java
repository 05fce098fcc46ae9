package io.doudou.codec.binary;

import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The wire types of protobuf, which are part of the tag before each value. */
final class ProtobufWire {

    /** An integer with seven bits in each byte, the lowest first. */
    static final int VARINT = 0;

    static final int FIXED64 = 1;

    /** A length, followed by that many bytes. */
    static final int LENGTH = 2;

    static final int GROUP_BEGIN = 3;
    static final int GROUP_END = 4;
    static final int FIXED32 = 5;

    /** Accesses integers of four bytes in little-endian order. */
    static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** Accesses integers of eight bytes in little-endian order. */
    static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /**
     * Protobuf cannot tell an empty list or map from none. For an optional one that is empty, a
     * field with this added to its number says so; other programs skip it as unknown.
     */
    static final int EMPTY_MARK = 1 << 27;

    private static final int MARKED_NUMBER_MAX = 1 << 16;

    private ProtobufWire() {}

    static boolean needsEmptyMark(FieldShape field) {
        return field.isOptional()
                && (field.isRepeated() || field.isMap())
                && field.number() <= MARKED_NUMBER_MAX;
    }

    /** The number of the field that an empty mark stands for; any other number as it is. */
    static int unmarked(int number) {
        return number > EMPTY_MARK && number <= EMPTY_MARK + MARKED_NUMBER_MAX
                ? number - EMPTY_MARK
                : number;
    }

    /** Whether a varint is in the range of a 32-bit type. Google's libraries cut off the rest. */
    static boolean fits32Bits(FieldKind kind, long varint) {
        var isUnsigned = kind == FieldKind.UINT32 || kind == FieldKind.SINT32;
        return isUnsigned ? varint >>> Integer.SIZE == 0 : varint == (int) varint;
    }

    /** The wire type for one value of a kind. */
    static int type(FieldKind kind) {
        return switch (kind) {
            case BOOL, INT32, INT64, UINT32, UINT64, SINT32, SINT64, ENUM -> VARINT;
            case FLOAT, FIXED32, SFIXED32 -> FIXED32;
            case DOUBLE, FIXED64, SFIXED64 -> FIXED64;
            case STRING, TEXT, DECIMAL, BYTES, MESSAGE -> LENGTH;
        };
    }

    /** The wire type for single values of a field, which are not packed. */
    static int type(FieldShape field) {
        return field.isMap() ? LENGTH : type(field.kind());
    }

    /** Whether several values of a field can be packed after one length. */
    static boolean isPackable(FieldShape field) {
        return field.isRepeated() && type(field.kind()) != LENGTH;
    }
}
