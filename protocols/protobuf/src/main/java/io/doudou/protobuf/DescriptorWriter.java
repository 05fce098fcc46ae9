package io.doudou.protobuf;

import io.doudou.codec.EnumShape;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.MessageShape.Form;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.WellKnownShapes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Serializes message descriptors as a {@code google.protobuf.FileDescriptorProto}, as {@code
 * protoc} would for the service's {@code .proto} file. All field numbers here come from
 * descriptor.proto.
 */
final class DescriptorWriter {

    private static final int LABEL_OPTIONAL = 1;
    private static final int LABEL_REPEATED = 3;
    private static final int TYPE_MESSAGE = 11;

    private final String scope;
    private final String packageName;
    private final PackageShapes shapes;
    private final Map<String, ProtoNames> names = new HashMap<>();

    DescriptorWriter(String packageName, PackageShapes shapes) {
        this.packageName = packageName;
        this.scope = packageName.isEmpty() ? "." : "." + packageName + ".";
        this.shapes = shapes;
    }

    /** The names of enum constants that share a scope: the file, or one message. */
    private ProtoNames names(String outer) {
        return names.computeIfAbsent(
                outer,
                _ -> {
                    var types = new ArrayList<>(shapes.messages().keySet());
                    types.addAll(shapes.enums().keySet());
                    types.removeIf(name -> !outerOf(name).equals(outer));
                    var constants =
                            shapes.enums().entrySet().stream()
                                    .filter(each -> outerOf(each.getKey()).equals(outer))
                                    .map(each -> List.copyOf(each.getValue().names().values()))
                                    .toList();
                    return new ProtoNames(types, constants);
                });
    }

    /** A file with these messages and enums, and no service. */
    static byte[] file(String name, ServiceShapes types) {
        var shapes = new PackageShapes();
        shapes.add("", types);
        return new DescriptorWriter(types.packageName(), shapes).file(name, List.of());
    }

    /** A file with all messages and enums, and these services. */
    byte[] file(String name, List<ServiceFile> services) {
        var file = new ProtoFields().text(1, name).text(2, packageName);
        shapes.wellKnown().stream()
                .map(WellKnownShapes::fileOf)
                .distinct()
                .sorted()
                .forEach(each -> file.text(3, each));
        nested("", 4, 5, file);
        services.forEach(each -> file.message(6, service(each)));
        return file.text(12, "proto3").toBytes();
    }

    /**
     * Adds the types declared directly in a message or in the file. A message that exists only to
     * contain another has no fields.
     *
     * @param outer the message name with a trailing dot; empty for the file
     */
    private void nested(String outer, int messageField, int enumField, ProtoFields to) {
        var within = new TreeMap<String, Optional<MessageShape>>();
        shapes.messages().forEach((name, each) -> collect(outer, name, Optional.of(each), within));
        shapes.enums().keySet().forEach(name -> collect(outer, name, Optional.empty(), within));
        within.forEach((name, each) -> {
            var written = new ProtoFields().text(1, name.substring(outer.length()));
            each.ifPresent(shape -> members(shape, written));
            nested(name + ".", 3, 4, written);
            to.message(messageField, written);
        });
        shapes.enums().values().stream()
                .filter(each -> outerOf(shapes.name(each)).equals(outer))
                .forEach(each -> to.message(enumField, enumeration(each)));
    }

    /**
     * Collects a message that is declared directly in the outer scope, or that encloses the type.
     */
    private static void collect(
            String outer,
            String name,
            Optional<MessageShape> shape,
            Map<String, Optional<MessageShape>> within) {
        if (!name.startsWith(outer)) {
            return;
        }
        var dot = name.indexOf('.', outer.length());
        if (dot >= 0) {
            within.putIfAbsent(name.substring(0, dot), Optional.empty());
        } else if (shape.isPresent() && shape.get().form() != Form.ONEOF) {
            within.put(name, shape);
        }
    }

    /** {@code Order.} for {@code Order.Line}; empty for a top-level name. */
    private static String outerOf(String name) {
        return name.substring(0, name.lastIndexOf('.') + 1);
    }

    private ProtoFields service(ServiceFile service) {
        var written = new ProtoFields().text(1, service.name());
        for (var method : service.methods()) {
            var shape = service.shapes().procedures().get(method.procedure());
            if (shape != null) {
                written.message(
                        2,
                        new ProtoFields()
                                .text(1, method.name())
                                .text(2, qualifiedName(shape.request()))
                                .text(3, qualifiedName(shape.response()))
                                .number(5, method.takesStream() ? 1 : 0)
                                .number(6, method.givesStream() ? 1 : 0));
            }
        }
        return written;
    }

    private ProtoFields enumeration(EnumShape shape) {
        var type = shapes.name(shape);
        var written = new ProtoFields().text(1, simple(type));
        var constants = new LinkedHashMap<Integer, String>();
        // The file is proto3, where the first number is 0; an enum of proto2 may lack it.
        if (shape.isOpen()) {
            constants.put(0, simple(type) + "_UNSPECIFIED_0");
        }
        constants.putAll(shape.names());
        for (var each : constants.entrySet()) {
            var name = names(outerOf(type)).constant(simple(type), each.getValue());
            written.message(2, new ProtoFields().text(1, name).anyNumber(2, each.getKey()));
        }
        return written;
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private void members(MessageShape shape, ProtoFields written) {
        var all = shape.fields().stream().map(FieldShape::name).toList();
        var oneofs = new ArrayList<String>();
        if (shape.form() == Form.CHOICE && !all.isEmpty()) {
            oneofs.add(shape.discriminator() + "_of");
        }
        var others = shape.fields().stream().filter(field -> !field.isOneof()).toList();
        shape.fields().stream()
                .filter(FieldShape::isOneof)
                .forEach(field -> oneof(field, all, oneofs, written));
        for (var field : others) {
            var name = ProtoNames.field(field.name(), field.number(), all);
            var isProto3Optional = shape.form() != Form.CHOICE && isOptional(field);
            if (isProto3Optional) {
                // A proto3 optional field needs a synthetic oneof (protobuf, field presence).
                oneofs.add("_" + name);
            }
            written.message(2, field(shape, field, name, oneofs, isProto3Optional));
            if (field.isMap()) {
                written.message(3, entry(name, field));
            }
        }
        oneofs.forEach(name -> written.message(8, new ProtoFields().text(1, name)));
    }

    /** Adds a oneof's fields to the enclosing message. Synthetic oneofs must follow real ones. */
    private void oneof(
            FieldShape oneof, List<String> all, List<String> oneofs, ProtoFields written) {
        oneofs.add(ProtoNames.field(oneof.name(), oneof.number(), all));
        var within = oneof.message();
        var names = within.fields().stream().map(FieldShape::name).toList();
        for (var field : within.fields()) {
            var name = ProtoNames.field(field.name(), field.number(), names);
            written.message(2, field(within, field, name, oneofs, false));
        }
    }

    private String qualifiedName(MessageShape message) {
        var name = shapes.name(message);
        return PackageShapes.isWellKnown(message) ? "." + name : scope + name;
    }

    /** Message fields always have presence, and need no {@code optional} label. */
    private static boolean isOptional(FieldShape field) {
        return field.isOptional()
                && !field.isRepeated()
                && !field.isMap()
                && field.kind() != FieldKind.MESSAGE;
    }

    private ProtoFields field(
            MessageShape in,
            FieldShape field,
            String name,
            List<String> oneofs,
            boolean isProto3Optional) {
        var isMany = field.isRepeated() || field.isMap();
        var written =
                new ProtoFields()
                        .text(1, name)
                        .number(3, field.number())
                        .number(4, isMany ? LABEL_REPEATED : LABEL_OPTIONAL)
                        .number(5, field.isMap() ? TYPE_MESSAGE : type(field.kind()))
                        .text(
                                6,
                                field.isMap()
                                        ? scope + shapes.name(in) + "." + ProtoNames.entry(name)
                                        : typeName(field));
        if (isProto3Optional || in.form() == Form.CHOICE || in.form() == Form.ONEOF) {
            // Zero must be written here: absence means that the field is not in a oneof.
            written.anyNumber(9, oneofs.size() - 1);
        }
        return written.text(10, field.name()).number(17, isProto3Optional ? 1 : 0);
    }

    /** The synthetic message type for the entries of a map. */
    private ProtoFields entry(String map, FieldShape field) {
        var written = new ProtoFields().text(1, ProtoNames.entry(map));
        for (var each : field.entry().fields()) {
            written.message(2, field(field.entry(), each, each.name(), List.of(), false));
        }
        return written.message(7, new ProtoFields().number(7, 1));
    }

    private String typeName(FieldShape field) {
        if (field.kind() == FieldKind.MESSAGE) {
            return qualifiedName(field.message());
        }
        if (WellKnownShapes.isNull(field)) {
            return "." + WellKnownShapes.NULL_VALUE;
        }
        return field.kind() == FieldKind.ENUM ? scope + shapes.name(field.enumeration()) : "";
    }

    private static int type(FieldKind kind) {
        return switch (kind) {
            case DOUBLE -> 1;
            case FLOAT -> 2;
            case INT64 -> 3;
            case UINT64 -> 4;
            case INT32 -> 5;
            case FIXED64 -> 6;
            case FIXED32 -> 7;
            case BOOL -> 8;
            case STRING, TEXT, DECIMAL -> 9;
            case MESSAGE -> TYPE_MESSAGE;
            case BYTES -> 12;
            case UINT32 -> 13;
            case ENUM -> 14;
            case SFIXED32 -> 15;
            case SFIXED64 -> 16;
            case SINT32 -> 17;
            case SINT64 -> 18;
        };
    }
}
