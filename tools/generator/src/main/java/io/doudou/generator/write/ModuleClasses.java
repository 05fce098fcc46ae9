package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;

import io.doudou.generator.model.ScalarKind;

import java.util.Locale;

/**
 * The classes of other modules that generated code uses. The generator has only their names,
 * because it does not depend on most of these modules; tests that compile its output check them.
 */
final class ModuleClasses {

    private static final String BROKER_PACKAGE = "io.doudou.broker";
    private static final String CODEC_PACKAGE = "io.doudou.codec";
    private static final String DATA_PACKAGE = "io.doudou.data";
    private static final String HTTP_PACKAGE = "io.doudou.http";

    /** Nested classes need it too, because coverage tools look at each class file. */
    static final ClassName GENERATED = ClassName.get("io.doudou.api", "Generated");

    static final ClassName BROKER = ClassName.get(BROKER_PACKAGE, "Broker");
    static final ClassName LISTENERS = ClassName.get(BROKER_PACKAGE, "Listeners");
    static final ClassName PUBLISHER = ClassName.get(BROKER_PACKAGE, "Publisher");
    static final ClassName SHARED_TOPIC = ClassName.get(BROKER_PACKAGE, "SharedTopic");
    static final ClassName EVENT_TYPES = ClassName.get(BROKER_PACKAGE, "EventTypes");

    static final ClassName CARDINALITY = ClassName.get(CODEC_PACKAGE, "Cardinality");
    static final ClassName FIELD_KIND = ClassName.get(CODEC_PACKAGE, "FieldKind");
    static final ClassName SERVICE_SHAPES = ClassName.get(CODEC_PACKAGE, "ServiceShapes");

    static final ClassName JSON_CHOICE = ClassName.get(CODEC_PACKAGE, "JsonChoice");
    static final ClassName JSON_CODEC = ClassName.get(CODEC_PACKAGE, "JsonCodec");
    static final ClassName JSON_FIELDS = ClassName.get(CODEC_PACKAGE, "JsonFields");
    static final ClassName JSON_READER = ClassName.get(CODEC_PACKAGE, "JsonReader");
    static final ClassName JSON_WRITER = ClassName.get(CODEC_PACKAGE, "JsonWriter");
    static final ClassName LIBRARY_LINKER = ClassName.get(CODEC_PACKAGE, "LibraryLinker");
    static final ClassName RECORD_CONSTRUCTOR = ClassName.get(CODEC_PACKAGE, "RecordConstructor");
    static final ClassName PRIMITIVE_ARRAYS = ClassName.get(CODEC_PACKAGE, "PrimitiveArrays");
    static final ClassName REMAINDER = ClassName.get(CODEC_PACKAGE, "Remainder");
    static final ClassName PROTOBUF_MERGE =
            ClassName.get(CODEC_PACKAGE + ".binary", "ProtobufMerge");
    static final ClassName REQUEST_CHECKS = ClassName.get(CODEC_PACKAGE, "RequestChecks");
    static final ClassName SCALAR = ClassName.get(CODEC_PACKAGE, "Scalar");

    static final ClassName CELLS = ClassName.get(DATA_PACKAGE, "Cells");
    static final ClassName CHILDREN = ClassName.get(DATA_PACKAGE, "Children");
    static final ClassName COLUMN = ClassName.get(DATA_PACKAGE, "Column");
    static final ClassName COLUMN_TYPES = ClassName.get(DATA_PACKAGE, "ColumnTypes");
    static final ClassName DAO = ClassName.get(DATA_PACKAGE, "Dao");
    static final ClassName DATABASE = ClassName.get(DATA_PACKAGE, "Database");
    static final ClassName RECORD_TABLE = ClassName.get(DATA_PACKAGE, "RecordTable");
    static final ClassName ROW = ClassName.get(DATA_PACKAGE, "Row");

    static final ClassName ACCESS = ClassName.get(HTTP_PACKAGE, "Access");
    static final ClassName CALL = ClassName.get(HTTP_PACKAGE, "Call");
    static final ClassName EXPECTED = ClassName.get(HTTP_PACKAGE, "Expected");
    static final ClassName ERROR_FORM = ClassName.get(HTTP_PACKAGE, "ErrorForm");
    static final ClassName INPUT = ClassName.get(HTTP_PACKAGE, "Input");
    static final ClassName MEDIA_TYPE = ClassName.get(HTTP_PACKAGE, "MediaType");
    static final ClassName ONCE_CALL = ClassName.get(HTTP_PACKAGE, "OnceCall");
    static final ClassName ONCE_METHOD = ClassName.get(HTTP_PACKAGE, "OnceMethod");
    static final ClassName PASSING = ClassName.get(HTTP_PACKAGE, "Passing");
    static final ClassName REQUEST = ClassName.get(HTTP_PACKAGE, "Request");
    static final ClassName RESPONSE = ClassName.get(HTTP_PACKAGE, "Response");
    static final ClassName ROUTE = ClassName.get(HTTP_PACKAGE, "Route");
    static final ClassName ROUTES = ClassName.get(HTTP_PACKAGE, "Routes");
    static final ClassName SERVICE_CLIENT = ClassName.get(HTTP_PACKAGE, "ServiceClient");
    static final ClassName SERVICE_CLIENTS = ClassName.get(HTTP_PACKAGE, "ServiceClients");

    static final ClassName CUSTOM_CONSTRAINT = ClassName.get(HTTP_PACKAGE, "CustomConstraint");
    static final ClassName VALIDATORS = ClassName.get(HTTP_PACKAGE, "Validators");
    static final ClassName VALIDATOR_CONTEXT =
            ClassName.get("jakarta.validation", "ConstraintValidatorContext");
    static final ClassName WALL_CLOCK = ClassName.get("io.doudou.time", "WallClock");

    static final ClassName SOURCE = ClassName.get("io.doudou.stream", "Source");

    static final ClassName CHANGE = ClassName.get("io.doudou.service", "Change");
    static final ClassName CREATED = ClassName.get("io.doudou.service", "Created");
    static final ClassName REPLY = ClassName.get("io.doudou.service", "Reply");
    static final ClassName UPLOAD = ClassName.get("io.doudou.service", "Upload");
    static final ClassName DOWNLOAD = ClassName.get("io.doudou.service", "Download");

    static final ClassName TABLE_FIELD = ClassName.get("org.jooq", "TableField");
    static final ClassName JOOQ_RECORD = ClassName.get("org.jooq", "Record");

    static final ClassName NULL_UNMARKED =
            ClassName.get("org.jspecify.annotations", "NullUnmarked");

    private ModuleClasses() {}

    /**
     * The method of {@code JsonReader} that reads a scalar; {@code scalar} for types that JSON has
     * as text.
     */
    static String readMethod(ScalarKind kind) {
        return switch (kind) {
            case STRING -> "string";
            case BOOLEAN -> "booleanValue";
            case BYTE -> "byteValue";
            case SHORT -> "shortValue";
            case INT -> "intValue";
            case LONG -> "longValue";
            case CLAMPED_LONG -> "clampedLong";
            case FLOAT -> "floatValue";
            case DOUBLE -> "doubleValue";
            case CHAR -> "charValue";
            case DECIMAL -> "decimal";
            case BIG_INTEGER -> "bigInteger";
            case UUID,
                    INSTANT,
                    LOCAL_DATE,
                    LOCAL_TIME,
                    LOCAL_DATE_TIME,
                    OFFSET_DATE_TIME,
                    ZONED_DATE_TIME,
                    YEAR_MONTH,
                    URI,
                    DATE_TIME,
                    DURATION,
                    BYTES ->
                    "scalar";
        };
    }

    /** Whether JSON has the scalar as text, converted by its {@code Scalar}. */
    static boolean isText(ScalarKind kind) {
        return readMethod(kind).equals("scalar");
    }

    /** The method of {@code PrimitiveArrays} that makes an array of that primitive. */
    static String arrayMethod(ScalarKind kind) {
        var plain = kind == ScalarKind.CLAMPED_LONG ? ScalarKind.LONG : kind;
        return plain.name().toLowerCase(Locale.ROOT) + "s";
    }
}
