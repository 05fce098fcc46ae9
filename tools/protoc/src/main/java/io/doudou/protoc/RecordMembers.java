package io.doudou.protoc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Writes the members of a message's record: accessors for defaults, and its builder. */
final class RecordMembers {

    static final String BUILDER = "Builder";

    private static final String OPTIONAL = "java.util.Optional";
    private static final String UNKNOWN_FIELDS = "io.doudou.codec.UnknownFields";

    private final Imports imports;
    private final FieldValues values;
    private final List<Component> components;
    private final List<String> names;
    private final String record;
    private final String builder;
    private final String unknown;

    /**
     * One component of the record.
     *
     * @param plain the type without {@code Optional}, primitive if possible
     * @param boxed that type as a type argument
     * @param field null for a oneof
     */
    record Component(
            String name, String type, String plain, String boxed, @Nullable FieldDescriptor field) {

        boolean isRequired() {
            return field != null && field.isRequired();
        }

        boolean isOptional() {
            return field == null || Types.isOptional(field);
        }
    }

    RecordMembers(Descriptor message, List<Component> components, Imports imports) {
        this.imports = imports;
        this.values = new FieldValues(message, imports);
        this.components = components;
        this.names = components.stream().map(Component::name).toList();
        var types = new ArrayList<>(Names.enclosing(message));
        this.record = types.get(types.size() - 1);
        message.getNestedTypes().forEach(each -> types.addAll(Names.enclosing(each)));
        message.getEnumTypes().forEach(each -> types.addAll(Names.enclosing(each)));
        message.getRealOneofs().forEach(each -> types.add(Names.oneofType(each)));
        this.builder = Names.unused(BUILDER, types);
        this.unknown = Names.unused("unknownFields", names);
    }

    /** The declaration of the last component. */
    String unknownFields() {
        return imports.of(UNKNOWN_FIELDS) + " " + unknown;
    }

    /** An absent field stays absent, so that its default is not sent on as a value. */
    void writeDefaults(JavaText text) {
        for (var each : components) {
            var field = each.field();
            if (field != null && field.hasDefaultValue() && each.isOptional()) {
                text.method(
                        "The value, or the default of the file if there is none.",
                        "public %s %s()"
                                .formatted(
                                        each.plain(),
                                        Names.unused(each.name() + "OrDefault", names)),
                        "return %s.orElse(%s);".formatted(each.name(), values.absent(field)));
            }
        }
    }

    /** Writes {@code equals} and {@code hashCode} if a component holds bytes. */
    void writeEquality(JavaText text) {
        if (components.stream().anyMatch(BytesEquality::hasBytes)) {
            var all = new ArrayList<>(components);
            all.add(new Component(unknown, UNKNOWN_FIELDS, UNKNOWN_FIELDS, UNKNOWN_FIELDS, null));
            new BytesEquality(imports, values).write(record, all, text);
        }
    }

    /** Writes the ways to create a record that has unknown fields. */
    void writeCreators(JavaText text) {
        constructor(text);
        text.method(
                "Returns a builder in which no field is set.",
                "public static %s %s()".formatted(builder, Names.unused("builder", names)),
                "return new " + builder + "();");
        text.method(
                "Returns a builder with these values, including the unknown fields.",
                "public %s %s()".formatted(builder, Names.unused("toBuilder", names)),
                "return new " + builder + "(this);");
        text.member(
                "Sets fields by name. Not thread-safe.", "public static final class " + builder);
        fields(text);
        components.forEach(each -> setters(each, text));
        setter(unknown, imports.of(UNKNOWN_FIELDS), "value", text);
        build(text);
        text.close();
    }

    private void constructor(JavaText text) {
        text.blankLine();
        text.doc("Creates a message without unknown fields.", List.of());
        text.list(
                "public " + record,
                components.stream().map(each -> each.type() + " " + each.name()).toList(),
                " {");
        text.indent();
        var arguments = new ArrayList<>(names);
        arguments.add(values.member(UNKNOWN_FIELDS, "NONE"));
        text.list("this", arguments, ";");
        text.close();
    }

    private void fields(JavaText text) {
        for (var each : components) {
            var field = each.field();
            var type =
                    each.isRequired()
                            ? imports.of(OPTIONAL) + "<" + each.boxed() + ">"
                            : each.type();
            var initial =
                    field == null || each.isOptional() || each.isRequired()
                            ? values.member(OPTIONAL, "empty()")
                            : values.absent(field);
            text.line("private %s %s = %s;".formatted(type, each.name(), initial));
        }
        text.line(
                "private %s = %s;"
                        .formatted(unknownFields(), values.member(UNKNOWN_FIELDS, "NONE")));
        text.blankLine();
        text.line("private " + builder + "() {}");
        text.member("", "private %s(%s from)".formatted(builder, record));
        names.forEach(each -> text.line("this.%1$s(from.%1$s);".formatted(each)));
        text.line("this.%1$s(from.%1$s);".formatted(unknown));
        text.close();
    }

    private void setters(Component component, JavaText text) {
        if (component.isOptional() || component.isRequired()) {
            setter(component.name(), component.plain(), values.member(OPTIONAL, "of(value)"), text);
        }
        if (!component.isRequired()) {
            setter(component.name(), component.type(), "value", text);
        }
    }

    private void setter(String name, String type, String value, JavaText text) {
        text.method(
                "",
                "public %s %s(%s value)".formatted(builder, name, type),
                "this.%s = %s;".formatted(name, value),
                "return this;");
    }

    private void build(JavaText text) {
        text.member("", "public " + record + " build()");
        var arguments = new ArrayList<String>();
        for (var each : components) {
            arguments.add(each.isRequired() ? required(each.name()) : each.name());
        }
        arguments.add(unknown);
        text.list("return new " + record, arguments, ";");
        text.close();
    }

    private String required(String name) {
        return "%1$s.orElseThrow(() -> new %2$s(\"%3$s.%1$s is required: set it\"))"
                .formatted(name, imports.of("java.lang.IllegalStateException"), record);
    }
}
