package io.doudou.protobuf;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.WellKnownShapes;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Descriptors for the well-known protobuf types that services use, in their standard files: tools
 * recognize these types by name.
 */
final class WellKnownFiles {

    private static final String FOLDER = "google/protobuf/";

    private WellKnownFiles() {}

    /** The descriptors of the files that declare these messages, by file name. */
    static Map<String, byte[]> of(Collection<String> messages) {
        var files = new TreeMap<String, byte[]>();
        messages.forEach(
                each -> files.computeIfAbsent(WellKnownShapes.fileOf(each), WellKnownFiles::file));
        return files;
    }

    private static byte[] file(String name) {
        var shapes = ServiceShapes.of("google.protobuf");
        switch (name) {
            case FOLDER + "timestamp.proto" -> shapes.timestamp("Timestamp");
            case FOLDER + "duration.proto" -> shapes.duration("Duration");
            case FOLDER + "empty.proto" -> shapes.record("Empty");
            case FOLDER + "field_mask.proto" ->
                    shapes.record("FieldMask").field("paths", Cardinality.MANY, FieldKind.STRING);
            case FOLDER + "any.proto" ->
                    shapes.record("Any", "ONE STRING typeUrl", "ONE BYTES value");
            case FOLDER + "struct.proto" -> struct(shapes);
            default ->
                    WellKnownShapes.wrappers()
                            .forEach((type, kind) ->
                                    shapes.record(type).field("value", Cardinality.ONE, kind));
        }
        return DescriptorWriter.file(name, shapes.build());
    }

    private static void struct(ServiceShapes.Builder shapes) {
        shapes.constants("NullValue", "NULL_VALUE")
                .record("Struct", "MAP *Value fields")
                .record("ListValue", "MANY *Value values")
                .record("Value", "OPTIONAL *Value.Kind kind")
                .oneof("Value.Kind", "type")
                .field("nullValue", Cardinality.OPTIONAL, "NullValue")
                .field("numberValue", Cardinality.OPTIONAL, FieldKind.DOUBLE)
                .field("stringValue", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("boolValue", Cardinality.OPTIONAL, FieldKind.BOOL)
                .field("structValue", Cardinality.OPTIONAL, "Struct")
                .field("listValue", Cardinality.OPTIONAL, "ListValue");
    }
}
