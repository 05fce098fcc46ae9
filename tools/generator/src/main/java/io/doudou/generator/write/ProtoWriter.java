package io.doudou.generator.write;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.MessageShape.Form;
import io.doudou.codec.WellKnownShapes;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Service;
import io.doudou.generator.shape.Field;
import io.doudou.generator.shape.Shapes;
import io.doudou.generator.shape.Shapes.EnumDescriptor;
import io.doudou.generator.shape.Shapes.Message;
import io.doudou.generator.shape.Shapes.Removed;
import io.doudou.protobuf.ProtoNames;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the proto3 files of a package for programs in other languages: one for each interface, and
 * one for shared types. Their JSON field names match ours.
 */
public final class ProtoWriter {

    private static final String INDENT = "  ";

    private final PackageFiles packageFiles;
    private final Shapes shapes;
    private final StringBuilder text = new StringBuilder();

    private ProtoWriter(PackageFiles packageFiles, Shapes shapes) {
        this.packageFiles = packageFiles;
        this.shapes = shapes;
    }

    /** The text of the file of an interface, which imports what it shares with others. */
    public static String write(Service service, Shapes shapes, PackageFiles packageFiles) {
        var writer = new ProtoWriter(packageFiles, packageFiles.without(shapes));
        var imports = writer.imports();
        if (packageFiles.isShared(shapes)) {
            imports.add(packageFiles.sharedFile());
        }
        writer.header("the interface, which is what to edit.", imports);
        writer.service(service);
        writer.types();
        return writer.text.toString();
    }

    /** The text of the file with the shared types. */
    public static String writeShared(PackageFiles packageFiles) {
        var writer = new ProtoWriter(packageFiles, packageFiles.shared());
        writer.header("the interfaces of the package, which are what to edit.", writer.imports());
        writer.types();
        return writer.text.toString();
    }

    private void types() {
        shapes.enums().stream()
                .filter(each -> !each.name().equals(WellKnownShapes.NULL_VALUE))
                .forEach(this::constants);
        shapes.messages().forEach(this::message);
    }

    private void header(String source, SortedSet<String> imports) {
        line("// Written by 'doudou svc proto' from " + source);
        line("syntax = \"proto3\";");
        var packageName = packageFiles.packageName();
        if (!packageName.isEmpty()) {
            line("");
            line("package " + packageName + ";");
        }
        line("");
        imports.forEach(file -> line("import \"" + file + "\";"));
        if (!imports.isEmpty()) {
            line("");
        }
        line("option go_package = \"./" + lastOf(packageName) + "\";");
        line("option java_multiple_files = true;");
        // A separate package, because the records have the same names.
        var javaPackage = packageName.isEmpty() ? "proto" : packageName + ".proto";
        line("option java_package = \"" + javaPackage + "\";");
    }

    /** The files of the well-known types that this file uses. */
    private SortedSet<String> imports() {
        var files = new TreeSet<String>();
        for (var message : shapes.messages()) {
            if (!message.isWellKnown()) {
                message.fields().stream()
                        .filter(Field::isWellKnown)
                        .forEach(field -> files.add(WellKnownShapes.fileOf(field.type())));
            }
        }
        shapes.procedures().stream()
                .flatMap(each -> Stream.of(each.request(), each.response()))
                .filter(name -> name.startsWith(WellKnownShapes.PREFIX))
                .forEach(name -> files.add(WellKnownShapes.fileOf(name)));
        return files;
    }

    private static String lastOf(String packageName) {
        var last = packageName.substring(packageName.lastIndexOf('.') + 1);
        return last.isEmpty() ? "proto" : last;
    }

    private void service(Service service) {
        line("");
        comment("", service.doc());
        if (!shapes.topics().isEmpty()) {
            shapes.topics()
                    .forEach(each -> line("// Topic " + each.name() + ": " + each.message() + "."));
            return;
        }
        line("service " + service.javaName().simpleName() + " {");
        for (var each : shapes.procedures()) {
            var method = each.method();
            comment(INDENT, method.doc());
            var name = each.endpoint().substring(each.endpoint().indexOf('.') + 1);
            var request = streamed(method.takesStream(), qualified(each.request()));
            var response = streamed(method.returnsStream(), qualified(each.response()));
            line(INDENT + "rpc %s(%s) returns (%s);".formatted(name, request, response));
        }
        line("}");
        httpOnlyMethods(service).forEach(name -> line("// " + name + " is served over HTTP only."));
    }

    /** Qualifies a name that would otherwise resolve to a procedure. */
    private String qualified(String name) {
        var packageName = packageFiles.packageName();
        var isHidden =
                shapes.procedures().stream().anyMatch(each -> each.endpoint().endsWith("." + name));
        return isHidden ? (packageName.isEmpty() ? "." : "." + packageName + ".") + name : name;
    }

    private static String streamed(boolean isStream, String message) {
        return isStream ? "stream " + message : message;
    }

    private List<String> httpOnlyMethods(Service service) {
        var exposed = shapes.procedures().stream().map(Shapes.Procedure::method).toList();
        return service.methods().stream()
                .filter(method -> !exposed.contains(method))
                .map(Method::name)
                .toList();
    }

    private void constants(EnumDescriptor type) {
        line("");
        comment("", type.doc());
        line("enum " + type.name() + " {");
        reserved(type.removed());
        for (var each : type.list()) {
            comment(INDENT, each.doc());
            var name = packageFiles.names().constant(type.name(), each.name());
            line(INDENT + name + " = " + each.number() + ";");
        }
        line("}");
    }

    /** Skips oneofs, whose fields are in the enclosing message, and well-known types. */
    private void message(Message message) {
        if (message.isWellKnown() || message.form() == Form.ONEOF) {
            return;
        }
        line("");
        comment("", message.doc());
        line("message " + message.name() + " {");
        reserved(message.removed());
        if (message.form() == Form.CHOICE) {
            line(INDENT + "oneof " + message.discriminator() + "_of {");
            message.fields().forEach(each -> field(INDENT + INDENT, message, each));
            line(INDENT + "}");
        } else {
            message.fields().forEach(each -> member(message, each));
        }
        line("}");
    }

    private void member(Message message, Field field) {
        var oneof =
                shapes.messages().stream()
                        .filter(each -> each.form() == Form.ONEOF)
                        .filter(each -> each.name().equals(field.type()))
                        .findFirst();
        if (oneof.isEmpty()) {
            field(INDENT, message, field);
            return;
        }
        line(INDENT + "oneof " + name(message, field) + " {");
        oneof.get().fields().forEach(each -> field(INDENT + INDENT, oneof.get(), each));
        line(INDENT + "}");
    }

    private void field(String indent, Message message, Field field) {
        comment(indent, field.doc());
        var isOutsideOneof = message.form() != Form.CHOICE && message.form() != Form.ONEOF;
        // Message fields are always optional and need no keyword.
        var isOptional =
                field.cardinality() == Cardinality.OPTIONAL
                        && field.kind() != FieldKind.MESSAGE
                        && isOutsideOneof;
        var name = name(message, field);
        var json = ProtoNames.json(name);
        line(
                indent
                        + (isOptional ? "optional " : "")
                        + field.wireType()
                        + " "
                        + name
                        + " = "
                        + field.number()
                        + (json.equals(field.name()) ? "" : " [json_name = " + quoted(field) + "]")
                        + ";");
    }

    private static String name(Message message, Field field) {
        var all = message.fields().stream().map(Field::name).toList();
        return ProtoNames.field(field.name(), field.number(), all);
    }

    private static String quoted(Field field) {
        return "\"" + field.name().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    private void reserved(List<Removed> removed) {
        if (removed.isEmpty()) {
            return;
        }
        var numbers =
                removed.stream()
                        .map(each -> String.valueOf(each.number()))
                        .collect(Collectors.joining(", "));
        var gone = removed.stream().map(Removed::name).collect(Collectors.joining(", "));
        line(INDENT + "reserved " + numbers + "; // " + gone);
    }

    private void comment(String indent, String doc) {
        doc.lines().forEach(each -> line((indent + "// " + each).stripTrailing()));
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
