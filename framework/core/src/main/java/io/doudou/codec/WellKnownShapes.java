package io.doudou.codec;

import io.doudou.api.Internal;

import java.util.Map;
import java.util.Optional;

/**
 * The descriptors of the messages in {@code google.protobuf}.
 *
 * <p>{@code Struct} and {@code ListValue} are ordinary wrappers. {@code Value} needs a case of its
 * own in each encoding: it is a choice without a discriminator, in which the JSON type selects the
 * field.
 */
@Internal
public final class WellKnownShapes {

    public static final String PREFIX = "google.protobuf.";
    public static final String ANY = PREFIX + "Any";
    public static final String STRUCT = PREFIX + "Struct";
    public static final String VALUE = PREFIX + "Value";
    public static final String LIST_VALUE = PREFIX + "ListValue";
    public static final String NULL_VALUE = PREFIX + "NullValue";

    /** The fields of a {@code Value}. */
    public enum Alternative {
        NULL(1),
        NUMBER(2),
        STRING(3),
        BOOLEAN(4),
        STRUCT(5),
        LIST(6);

        private final int number;

        Alternative(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        /** This field of the descriptor of {@code Value}. */
        public FieldShape in(MessageShape value) {
            return value.fields().get(number - 1);
        }
    }

    /** Made at the first use, which most programs never reach. */
    private static final class Standard {
        static final ServiceShapes SHAPES = describe();
    }

    private WellKnownShapes() {}

    public static boolean isValue(MessageShape shape) {
        return shape.form() == MessageShape.Form.CHOICE && shape.name().equals(VALUE);
    }

    /** Whether it is a {@code Struct}, a {@code ListValue} or a {@code Value}. */
    public static boolean isJson(MessageShape shape) {
        return isValue(shape) || shape.name().equals(STRUCT) || shape.name().equals(LIST_VALUE);
    }

    /** Whether the values of a field are of the enum {@code NullValue}. */
    public static boolean isNull(FieldShape field) {
        return field.kind() == FieldKind.ENUM && field.enumeration().name().equals(NULL_VALUE);
    }

    /**
     * Whether a field has one {@code Value}, so that {@code null} does not mean that it is absent.
     */
    public static boolean isOneValue(FieldShape field) {
        return field.kind() == FieldKind.MESSAGE
                && !field.isRepeated()
                && !field.isMap()
                && isValue(field.message());
    }

    /** The well-known message with this full name. */
    public static Optional<MessageShape> named(String name) {
        return Standard.SHAPES.find(name);
    }

    /**
     * The type that an {@code Any} names, if it is well-known, or in the service and its package.
     */
    public static Optional<MessageShape> packedIn(MessageShape any, String typeUrl) {
        var name = typeUrl.substring(typeUrl.lastIndexOf('/') + 1);
        if (name.startsWith(PREFIX)) {
            return name.equals(ANY) ? Optional.of(any) : named(name);
        }
        var service = any.derived(ServiceShapes.class, _ -> ServiceShapes.none());
        var scope = service.packageName().isEmpty() ? "" : service.packageName() + ".";
        return name.startsWith(scope)
                ? service.find(name.substring(scope.length()))
                        .filter(each -> each.form() == MessageShape.Form.RECORD)
                : Optional.empty();
    }

    /** The wrapper messages by their simple names, each with the type of its value. */
    public static Map<String, FieldKind> wrappers() {
        return Map.of(
                "DoubleValue",
                FieldKind.DOUBLE,
                "FloatValue",
                FieldKind.FLOAT,
                "Int64Value",
                FieldKind.INT64,
                "UInt64Value",
                FieldKind.UINT64,
                "Int32Value",
                FieldKind.INT32,
                "UInt32Value",
                FieldKind.UINT32,
                "BoolValue",
                FieldKind.BOOL,
                "StringValue",
                FieldKind.STRING,
                "BytesValue",
                FieldKind.BYTES);
    }

    /** The file that declares a well-known type, given its full name. */
    public static String fileOf(String type) {
        var file =
                switch (type) {
                    case PREFIX + "Timestamp" -> "timestamp";
                    case PREFIX + "Duration" -> "duration";
                    case PREFIX + "Empty" -> "empty";
                    case PREFIX + "FieldMask" -> "field_mask";
                    case ANY -> "any";
                    case STRUCT, VALUE, LIST_VALUE, NULL_VALUE -> "struct";
                    default -> "wrappers";
                };
        return "google/protobuf/" + file + ".proto";
    }

    private static ServiceShapes describe() {
        var shapes =
                ServiceShapes.of("")
                        .timestamp(PREFIX + "Timestamp")
                        .duration(PREFIX + "Duration")
                        .record(PREFIX + "Empty");
        wrappers()
                .forEach((name, kind) ->
                        shapes.value(PREFIX + name).field("value", Cardinality.ONE, kind));
        shapes.value(PREFIX + "FieldMask").field("paths", Cardinality.MANY, FieldKind.STRING);
        shapes.value(STRUCT).field("fields", Cardinality.MAP, VALUE);
        shapes.value(LIST_VALUE).field("values", Cardinality.MANY, VALUE);
        return shapes.choice(VALUE, "")
                .field("nullValue", Cardinality.OPTIONAL, FieldKind.INT32)
                .field("numberValue", Cardinality.OPTIONAL, FieldKind.DOUBLE)
                .field("stringValue", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("boolValue", Cardinality.OPTIONAL, FieldKind.BOOL)
                .field("structValue", Cardinality.OPTIONAL, STRUCT)
                .field("listValue", Cardinality.OPTIONAL, LIST_VALUE)
                .build();
    }
}
