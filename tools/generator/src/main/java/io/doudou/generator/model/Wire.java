package io.doudou.generator.model;

import java.util.stream.Stream;

/**
 * The protobuf number and type of a field or constant that was generated from a {@code .proto}
 * file, as recorded in {@code @OnWire}.
 *
 * @param type the protobuf type if the Java type does not determine it; otherwise empty
 * @param label {@code required} or {@code unpacked}; otherwise empty
 * @param isFromProto whether the field or constant comes from a {@code .proto} file
 */
public record Wire(int number, String type, String label, boolean isFromProto) {

    private static final String MAP = "map<";

    /** The value for code that was not generated from a {@code .proto} file. */
    public static final Wire NONE = new Wire(-1, "", "", false);

    /**
     * Marks a oneof, whose fields belong to the enclosing message and which has no number itself.
     */
    public static final String ONEOF = "oneof";

    private static final String REQUIRED = "required";
    private static final String UNPACKED = "unpacked";

    /** Reads the members of the annotation. */
    public static Wire of(int number, String labelledType) {
        var label =
                Stream.of(REQUIRED, UNPACKED)
                        .filter(labelledType::startsWith)
                        .findFirst()
                        .orElse("");
        return new Wire(number, labelledType.substring(label.length()).strip(), label, true);
    }

    public boolean isRequired() {
        return label.equals(REQUIRED);
    }

    public boolean isUnpacked() {
        return label.equals(UNPACKED);
    }

    public boolean isOneof() {
        return type.equals(ONEOF);
    }

    /** The type of the keys in {@code map<sint32>}, which the type of the values may follow. */
    public String keyType() {
        return type.startsWith(MAP) ? type.substring(MAP.length(), type.indexOf('>')) : "string";
    }

    /** The type without that of a map's keys. */
    public String valueType() {
        return type.substring(type.indexOf('>') + 1).strip();
    }
}
