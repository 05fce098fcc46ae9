package io.doudou.protoc;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes an enum as a sealed interface, because a Java enum cannot hold a number that a newer peer
 * has added. Its known values are still those of a Java enum, for {@code ==} and {@code switch}.
 */
final class OpenEnumWriter {

    private final EnumDescriptor type;
    private final ProtoSourceInfo comments;
    private final Imports imports;
    private final JavaText text;

    /** The first name of each number; later ones are aliases. */
    private final Map<Integer, String> constants = new LinkedHashMap<>();

    private final String name;
    private final String known;
    private final String unrecognized;
    private final String number;

    OpenEnumWriter(EnumDescriptor type, ProtoSourceInfo comments, Imports imports, JavaText text) {
        this.type = type;
        this.comments = comments;
        this.imports = imports;
        this.text = text;
        var taken = new ArrayList<>(Names.enclosing(type));
        this.name = taken.get(taken.size() - 1);
        for (var each : type.getValues()) {
            constants.putIfAbsent(each.getNumber(), Names.constant(each));
            taken.add(Names.constant(each));
        }
        this.known = Names.unused("Known", taken);
        this.unrecognized = Names.unused("Unrecognized", taken);
        this.number = Names.unused("number", taken);
    }

    void write() {
        text.doc(comments.comment(type), List.of());
        text.open(
                "public sealed interface %s extends %s"
                        .formatted(name, imports.of("io.doudou.codec.OpenEnum")));
        type.getValues().forEach(this::constant);
        factory();
        known();
        unrecognized();
        text.close();
    }

    private void constant(EnumValueDescriptor constant) {
        var field = Names.constant(constant);
        text.doc(comments.comment(constant), List.of());
        if (!field.equals(constant.getName())) {
            text.line(imports.annotation("JsonName", constant.getName()));
        }
        text.line(
                "@%s(%s) %s %s = %s.%s;"
                        .formatted(
                                imports.of("io.doudou.service.OnWire"),
                                constant.getNumber(),
                                name,
                                field,
                                known,
                                constants.get(constant.getNumber())));
    }

    private void factory() {
        text.member(
                "The constant with this number, or an unrecognized one.",
                "static " + name + " of(int number)");
        var cases = new StringBuilder("return switch (number) {\n");
        constants.forEach((each, constant) ->
                cases.append("    case %s -> %s.%s;\n".formatted(each, known, constant)));
        cases.append("    default -> new %s(number);\n};".formatted(unrecognized));
        cases.toString().lines().forEach(text::line);
        text.close();
    }

    private void known() {
        text.member("The constants of the file.", "enum " + known + " implements " + name);
        int left = constants.size();
        for (var each : constants.entrySet()) {
            left--;
            text.line(each.getValue() + "(" + each.getKey() + (left == 0 ? ");" : "),"));
        }
        text.blankLine();
        text.line("private final int " + number + ";");
        text.method("", known + "(int number)", "this." + number + " = number;");
        text.method("", override() + "public int number()", "return " + number + ";");
        text.close();
    }

    private void unrecognized() {
        text.member(
                "A number that the file does not have.",
                "record " + unrecognized + "(int number) implements " + name);
        text.method(
                "",
                override() + "public " + imports.of("java.lang.String") + " name()",
                "return \"\" + number;");
        text.close();
    }

    private String override() {
        return "@" + imports.of("java.lang.Override") + " ";
    }
}
