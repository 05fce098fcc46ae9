package io.doudou.protoc;

import io.doudou.protoc.RecordMembers.Component;

import java.util.List;

/** Writes {@code equals} and {@code hashCode}, because a record compares arrays by identity. */
final class BytesEquality {

    private final Imports imports;
    private final FieldValues values;

    BytesEquality(Imports imports, FieldValues values) {
        this.imports = imports;
        this.values = values;
    }

    static boolean hasBytes(Component component) {
        return component.type().contains("byte[]");
    }

    void write(String record, List<Component> components, JavaText text) {
        var contents = Names.unused("contents", components.stream().map(Component::name).toList());
        var object = imports.of("java.lang.Object");
        var override = "@" + imports.of("java.lang.Override");
        text.method(
                "Compares bytes by their content.",
                "%s public boolean equals(%s other)".formatted(override, object),
                "return other instanceof %1$s that && %2$s().equals(that.%2$s());"
                        .formatted(record, contents));
        text.method(
                "",
                override + " public int hashCode()",
                "return %s().hashCode();".formatted(contents));
        text.member("", "private %s %s()".formatted(object, contents));
        text.list(
                "return " + values.member("java.util.Arrays", "asList"),
                components.stream().map(this::content).toList(),
                ";");
        text.close();
    }

    private String content(Component component) {
        var value = "this." + component.name();
        if (!hasBytes(component)) {
            return value;
        }
        var wrap = values.member("java.nio.ByteBuffer", "wrap");
        var field = component.field();
        if (field != null && field.isMapField()) {
            return "%s.entrySet().stream().collect(%s(e -> e.getKey(), e -> %s(e.getValue())))"
                    .formatted(value, values.member("java.util.stream.Collectors", "toMap"), wrap);
        }
        if (field != null && field.isRepeated()) {
            return "%s.stream().map(e -> %s(e)).toList()".formatted(value, wrap);
        }
        return component.type().equals("byte[]")
                ? "%s(%s)".formatted(wrap, value)
                : "%s.map(e -> %s(e))".formatted(value, wrap);
    }
}
