package io.doudou.openapi;

import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.RecordType;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the builder of a generated record, and the methods of the record that return it. */
final class RecordBuilder {

    /** From this size on, a constructor is hard to read even if all its arguments are required. */
    private static final int LONG_CONSTRUCTOR = 4;

    /** The same for records that only tests create; their builders cost compile time. */
    private static final int LONG_CONSTRUCTOR_OF_RESULT = 8;

    private final SourceFile out;
    private final RecordType record;
    private final List<Component> required;

    /** The field with the names of the required components that were not set. */
    private final String missing;

    RecordBuilder(SourceFile out, RecordType record) {
        this.out = out;
        this.record = record;
        this.required =
                record.components().stream()
                        .filter(RecordBuilder::isRequired)
                        .filter(each -> Presets.of(record, each).isEmpty())
                        .toList();
        this.missing = unusedName("missing");
    }

    /** Whether a builder is easier to use than the constructor. */
    static boolean isUseful(RecordType record) {
        var all = record.components().stream().filter(Component::isAsked).toList();
        if (record.isOnlyReceived()) {
            return all.size() >= LONG_CONSTRUCTOR_OF_RESULT;
        }
        return all.size() >= LONG_CONSTRUCTOR
                || all.stream().anyMatch(Component::isNullIfSet)
                || (all.size() > 1 && !all.stream().allMatch(RecordBuilder::isRequired));
    }

    private static boolean isRequired(Component component) {
        return component.isAsked()
                && !component.isChange()
                && !component.holdsOtherMembers()
                && !component.type().isOptional();
    }

    /** The value of a component that is never null, until it is set; empty if there is none. */
    private String initialValue(Component component) {
        if (component.isChange()) {
            return out.imported(JavaType.CHANGE) + ".none()";
        }
        if (component.isRemainder()) {
            return out.type(component.type()) + ".NONE";
        }
        return component.holdsOtherMembers()
                ? "Map.of()"
                : Presets.of(record, component).orElse("");
    }

    void write() {
        factory();
        copy();
        out.blankLine();
        out.doc("The builder of `" + record.name() + "`.", Map.of());
        if (!required.isEmpty()) {
            out.line("@SuppressWarnings(\"NullAway.Init\") // Checked by build().");
        }
        out.open("public static final class Builder");
        fields();
        out.blankLine();
        out.line("private Builder() {}");
        record.components().stream()
                .filter(each -> !each.constraints().contains(Component.NOT_SENT))
                .forEach(this::setter);
        build();
        out.close();
    }

    private void factory() {
        var needs = required.stream().map(Component::name).collect(Collectors.joining(", "));
        out.blankLine();
        out.doc(
                "Returns a builder." + (needs.isEmpty() ? "" : " Required: " + needs + "."),
                Map.of());
        out.open("public static Builder " + unusedName("builder", "newBuilder") + "()");
        out.line("return new Builder();");
        out.close();
    }

    private void copy() {
        out.blankLine();
        out.doc("Returns a builder with the values of this record.", Map.of());
        out.open("public Builder " + unusedName("toBuilder") + "()");
        var copy = unusedName("copy");
        out.line("var " + copy + " = new Builder();");
        for (var each : record.components()) {
            out.line("%s.%s = %2$s;".formatted(copy, each.name()));
        }
        if (!required.isEmpty()) {
            out.line(copy + "." + missing + ".clear();");
        }
        out.line("return " + copy + ";");
        out.close();
    }

    private void fields() {
        if (!required.isEmpty()) {
            out.list(
                    "private final %1$s<String> %2$s = new %3$s<>(%1$s.of"
                            .formatted(
                                    out.imported("java.util.List"),
                                    missing,
                                    out.imported("java.util.ArrayList")),
                    required.stream().map(each -> SourceFile.quoted(each.name())).toList(),
                    ");");
        }
        for (var each : record.components()) {
            var value = initialValue(each);
            out.line(
                    "private %s %s%s;"
                            .formatted(
                                    out.type(each.type().withNullable()),
                                    each.name(),
                                    value.isEmpty() ? "" : " = " + value));
        }
    }

    private void setter(Component component) {
        var name = component.name();
        var type = out.type(component.type().withNullable());
        var statements = new ArrayList<String>();
        var note = "";
        if (component.isChange()) {
            type = type.substring(type.indexOf('<') + 1, type.length() - 1);
            statements.add("this.%s = %s.to(%1$s);".formatted(name, out.imported(JavaType.CHANGE)));
            note = type.matches("[^<]*@Nullable.*") ? " `null` is sent as null." : "";
        } else {
            statements.add("this.%s = %s;".formatted(name, checked(component)));
        }
        remainderUpdate(component).ifPresent(statements::add);
        if (component.isNullIfSet()) {
            note = " `null` is sent as null.";
        }
        if (required.contains(component)) {
            statements.add("%s.remove(%s);".formatted(missing, SourceFile.quoted(name)));
            note = " Required.";
        }
        new Setter("Builder", name, type, JavaDoc.summary(component.doc()) + note)
                .write(out, statements);
    }

    /** A value that is set replaces the one that was received, except for unchanged elements. */
    private Optional<String> remainderUpdate(Component component) {
        var last = record.components().getLast();
        if (!last.isRemainder() || component.isRemainder() || component.holdsOtherMembers()) {
            return Optional.empty();
        }
        var update =
                component.isNullIfSet()
                        ? "%1$s = %3$s == null ? %1$s.withNull(%2$s) : %1$s.afterSetting(%2$s,"
                                + " %3$s);"
                        : "%1$s = %1$s.afterSetting(%2$s, %3$s);";
        return Optional.of(
                update.formatted(
                        last.name(), SourceFile.quoted(component.wireName()), component.name()));
    }

    private String checked(Component component) {
        return component.type().nullable() || component.type().isPrimitive()
                ? component.name()
                : "%s.requireNonNull(%s, \"%2$s\")"
                        .formatted(out.imported("java.util.Objects"), component.name());
    }

    private void build() {
        out.blankLine();
        out.open("public " + record.name() + " build()");
        if (!required.isEmpty()) {
            out.open("if (!" + missing + ".isEmpty())");
            out.list(
                    "throw new " + out.imported("java.lang.IllegalStateException"),
                    List.of(
                            "\"%s is missing required values: \" + String.join(\", \", %s)"
                                    .formatted(record.name(), missing)),
                    ";");
            out.close();
        }
        out.call(
                "return new " + record.name(),
                record.components().stream().map(Component::name).toList());
        out.close();
    }

    private String unusedName(String name) {
        return unusedName(name, name);
    }

    /** A name that no component has. */
    private String unusedName(String preferred, String fallback) {
        var taken = new HashSet<String>();
        record.components().forEach(each -> taken.add(each.name()));
        return taken.contains(preferred) ? Names.uniqueMember(fallback, taken) : preferred;
    }
}
