package io.doudou.protoc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Java expressions for the values of absent fields, valid within the record of one message. */
final class FieldValues {

    private final Imports imports;

    /** In an expression, a component hides a type of the same name. */
    private final Set<String> components = new HashSet<>();

    FieldValues(Descriptor message, Imports imports) {
        this.imports = imports;
        for (var each = message; each != null; each = each.getContainingType()) {
            each.getFields().forEach(field -> components.add(Names.component(field)));
            each.getRealOneofs().forEach(oneof -> components.add(Names.component(oneof)));
        }
    }

    /** A static member of a library type. */
    String member(String canonicalName, String member) {
        var type = imports.of(canonicalName);
        return (components.contains(type) ? canonicalName : type) + "." + member;
    }

    /** The declared default of a field that is not a message, or else its zero. */
    String absent(FieldDescriptor field) {
        if (field.isRepeated()) {
            return member(field.isMapField() ? "java.util.Map" : "java.util.List", "of()");
        }
        var value = field.getDefaultValue();
        return switch (field.getJavaType()) {
            case INT ->
                    Types.primitive(field).equals("long")
                            ? Integer.toUnsignedString((Integer) value) + "L"
                            : value.toString();
            case LONG -> value + "L";
            case FLOAT -> decimal((Number) value, "java.lang.Float", "f");
            case DOUBLE -> decimal((Number) value, "java.lang.Double", "d");
            case BOOLEAN -> value.toString();
            case STRING -> quoted((String) value);
            case BYTE_STRING ->
                    "new byte[] "
                            + Arrays.toString(((ByteString) value).toByteArray())
                                    .replace('[', '{')
                                    .replace(']', '}');
            case ENUM -> constant((EnumValueDescriptor) value);
            case MESSAGE -> throw new IllegalArgumentException(field + " has no default");
        };
    }

    private String decimal(Number value, String type, String suffix) {
        return switch (value.toString()) {
            case "NaN" -> member(type, "NaN");
            case "Infinity" -> member(type, "POSITIVE_INFINITY");
            case "-Infinity" -> member(type, "NEGATIVE_INFINITY");
            default -> value + suffix;
        };
    }

    private static String quoted(String text) {
        var literal = new StringBuilder("\"");
        for (int each : text.chars().toArray()) {
            if (each < ' ' || each == '"' || each == '\\') {
                literal.append("\\%03o".formatted(each));
            } else {
                literal.append(each > '~' ? "\\u%04x".formatted(each) : Character.toString(each));
            }
        }
        return literal.append('"').toString();
    }

    private String constant(EnumValueDescriptor constant) {
        var type = constant.getType();
        var name =
                components.contains(Names.enclosing(type).get(0))
                        ? Names.packageOf(type.getFile()) + "." + Names.relativeName(type)
                        : imports.of(type);
        return name + "." + Names.constant(constant);
    }
}
