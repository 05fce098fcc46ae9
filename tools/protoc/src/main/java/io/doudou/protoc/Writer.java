package io.doudou.protoc;

import com.google.protobuf.DescriptorProtos.MethodOptions.IdempotencyLevel;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes one type of a {@code .proto} file as Java. Not thread-safe. */
final class Writer {

    private static final String SERVICE = "io.doudou.service.";

    private final ProtoSourceInfo comments;
    private final Imports imports;
    private final Defaults defaults;

    Writer(ProtoSourceInfo comments, Imports imports, Defaults defaults) {
        this.defaults = defaults;
        this.comments = comments;
        this.imports = imports;
    }

    void write(EnumDescriptor type, JavaText text) {
        if (defaults.isOpen(type)) {
            new OpenEnumWriter(type, comments, imports, text).write();
            return;
        }
        text.doc(comments.comment(type), List.of());
        text.open("public enum " + Names.type(type));
        var constants = type.getValues();
        for (int i = 0; i < constants.size(); i++) {
            var constant = constants.get(i);
            var end = i == constants.size() - 1 ? "" : ",";
            text.doc(comments.comment(constant), List.of());
            var name = Names.constant(constant);
            var renamed = name.equals(constant.getName()) ? "" : jsonName(constant.getName()) + " ";
            text.line(onWire(constant.getNumber(), "") + renamed + name + end);
        }
        text.close();
    }

    void write(Descriptor message, JavaText text) {
        var docs = new ArrayList<String>();
        var components = new ArrayList<String>();
        var described = new ArrayList<RecordMembers.Component>();
        for (var part : parts(message)) {
            if (part instanceof FieldDescriptor field) {
                docs.add(Names.component(field) + " " + comments.comment(field));
                components.add(component(field));
                described.add(describe(field));
            } else if (part instanceof OneofDescriptor oneof) {
                docs.add(Names.component(oneof) + " " + comments.comment(oneof));
                components.add(component(oneof));
                described.add(describe(oneof));
            }
        }
        var members = new RecordMembers(message, described, imports);
        boolean keepsUnknown = defaults.keepsUnknownFields(message);
        if (keepsUnknown) {
            components.add(members.unknownFields());
        }
        docs.removeIf(doc -> doc.endsWith(" "));
        text.doc(comments.comment(message), docs);
        var nested =
                message.getNestedTypes().stream().filter(each -> !Names.isEntry(each)).toList();
        boolean isBare =
                nested.isEmpty()
                        && !keepsUnknown
                        && message.getFields().stream().noneMatch(FieldDescriptor::hasDefaultValue)
                        && message.getEnumTypes().isEmpty()
                        && message.getRealOneofs().isEmpty();
        text.list("public record " + Names.type(message), components, isBare ? " {}" : " {");
        if (isBare) {
            return;
        }
        text.indent();
        members.writeDefaults(text);
        if (keepsUnknown) {
            members.writeCreators(text);
            members.writeEquality(text);
        }
        message.getRealOneofs().stream()
                .filter(parts(message)::contains)
                .forEach(oneof -> write(oneof, text));
        for (var type : message.getEnumTypes()) {
            text.blankLine();
            write(type, text);
        }
        for (var type : nested) {
            text.blankLine();
            write(type, text);
        }
        text.close();
    }

    private RecordMembers.Component describe(FieldDescriptor field) {
        var type = type(field);
        return field.isRepeated()
                ? new RecordMembers.Component(Names.component(field), type, type, type, field)
                : new RecordMembers.Component(
                        Names.component(field), type, value(field), boxed(field), field);
    }

    private RecordMembers.Component describe(OneofDescriptor oneof) {
        var type = Names.oneofType(oneof);
        return new RecordMembers.Component(
                Names.component(oneof), generic("java.util.Optional", type), type, type, null);
    }

    private static List<FieldDescriptor> withoutGroups(List<FieldDescriptor> fields) {
        return fields.stream().filter(each -> !Types.isGroup(each)).toList();
    }

    /** Fields in their order, with each oneof at the position of its first field. */
    static List<Object> parts(Descriptor message) {
        var parts = new ArrayList<Object>();
        for (var field : withoutGroups(message.getFields())) {
            var oneof = field.getRealContainingOneof();
            if (oneof == null) {
                parts.add(field);
            } else if (!parts.contains(oneof)) {
                parts.add(oneof);
            }
        }
        return parts;
    }

    private void write(OneofDescriptor oneof, JavaText text) {
        var name = Names.oneofType(oneof);
        text.blankLine();
        text.doc(comments.comment(oneof), List.of());
        text.open("public sealed interface " + name);
        for (var field : withoutGroups(oneof.getFields())) {
            text.blankLine();
            text.doc(comments.comment(field), List.of());
            text.line(jsonName(Names.jsonName(field)));
            var message = oneof.getContainingType();
            var value =
                    new RecordMembers.Component(
                            "value", value(field), value(field), value(field), field);
            boolean comparesBytes =
                    defaults.keepsUnknownFields(message) && BytesEquality.hasBytes(value);
            text.list(
                    "record " + Names.caseOf(field),
                    List.of(onWire(field) + value(field) + " value"),
                    " implements " + name + (comparesBytes ? " {" : " {}"));
            if (comparesBytes) {
                text.indent();
                new BytesEquality(imports, new FieldValues(message, imports))
                        .write(Names.caseOf(field), List.of(value), text);
                text.close();
            }
        }
        text.close();
    }

    private String component(FieldDescriptor field) {
        var name = Names.component(field);
        var renamed =
                name.equals(Names.jsonName(field)) ? "" : jsonName(Names.jsonName(field)) + " ";
        return onWire(field) + renamed + type(field) + " " + name;
    }

    private String component(OneofDescriptor oneof) {
        var name = Names.component(oneof);
        var json = Names.jsonName(oneof);
        var renamed = name.equals(json) ? "" : jsonName(json) + " ";
        var type = generic("java.util.Optional", Names.oneofType(oneof));
        return onWire(0, "oneof") + renamed + type + " " + name;
    }

    private String jsonName(String name) {
        return imports.annotation(
                "JsonName",
                name.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"));
    }

    private String onWire(FieldDescriptor field) {
        var type = (Types.label(field) + " " + Types.onWire(field)).strip();
        if (!Names.needsProtoName(field)) {
            return onWire(field.getNumber(), type);
        }
        return "@%s(value = %s, %sname = \"%s\") "
                .formatted(
                        imports.of(SERVICE + "OnWire"),
                        field.getNumber(),
                        type.isEmpty() ? "" : "type = \"" + type + "\", ",
                        field.getName());
    }

    private String onWire(int number, String type) {
        var annotation = "@" + imports.of(SERVICE + "OnWire");
        return type.isEmpty()
                ? annotation + "(" + number + ") "
                : annotation + "(value = " + number + ", type = \"" + type + "\") ";
    }

    private String type(FieldDescriptor field) {
        if (field.isMapField()) {
            var key = boxed(Types.keys(field));
            return generic("java.util.Map", key + ", " + boxed(Types.values(field)));
        }
        if (field.isRepeated()) {
            return generic("java.util.List", boxed(field));
        }
        return Types.isOptional(field) ? generic("java.util.Optional", boxed(field)) : value(field);
    }

    private String generic(String type, String arguments) {
        return imports.of(type) + "<" + arguments + ">";
    }

    private String boxed(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> whole(field.getMessageType());
            case ENUM -> imports.of(field.getEnumType());
            default -> imports.of(Types.boxed(field));
        };
    }

    /** The type of a value that is always present. */
    private String value(FieldDescriptor field) {
        var primitive = Types.primitive(field);
        return primitive.isEmpty() ? boxed(field) : primitive;
    }

    void write(ServiceDescriptor service, RoutePlan routes, JavaText text) {
        text.doc(comments.comment(service), List.of());
        text.line(imports.annotation("Service", Names.service(service)));
        text.open("public interface " + Names.type(service));
        for (var method : service.getMethods()) {
            text.blankLine();
            write(method, routes.of(method), text);
        }
        text.close();
    }

    private void write(MethodDescriptor method, HttpRoute route, JavaText text) {
        boolean isSpread = route.isSpread();
        var fields = isSpread ? method.getInputType().getFields() : List.<FieldDescriptor>of();
        var docs = new ArrayList<String>();
        var parameters = new ArrayList<String>();
        for (var field : fields) {
            docs.add(Names.component(field) + " " + comments.comment(field));
            parameters.add(onWire(field) + type(field) + " " + Names.component(field));
        }
        docs.removeIf(doc -> doc.endsWith(" "));
        if (!isSpread) {
            parameters.addAll(request(method));
        }
        var others =
                route.rules().stream()
                        .map(rule ->
                                "\n\nAlso served at `%s %s`.".formatted(rule.verb(), rule.path()))
                        .collect(Collectors.joining());
        text.doc((comments.comment(method) + others).strip(), docs);
        if (Types.isOfJdk(method.getOutputType())) {
            text.line(imports.annotation("ResultOnWire", method.getOutputType().getFullName()));
        }
        if (method.getOptions().getDeprecated()) {
            text.line("@" + imports.of("java.lang.Deprecated"));
        }
        if (!route.verb().isEmpty()) {
            text.line(imports.annotation(route.verb(), route.path()));
        }
        if (isIdempotent(method) || route.hasIdempotentVerbs()) {
            text.line("@" + imports.of(SERVICE + "Idempotent"));
        }
        write(route.rules(), text);
        if (!Names.isReversible(method)) {
            var name = method.getService().getFullName() + "/" + method.getName();
            text.line(imports.annotation("RpcName", name));
        }
        text.list(result(method) + " " + Names.method(method), parameters, ";");
    }

    private static boolean isIdempotent(MethodDescriptor method) {
        return method.getOptions().getIdempotencyLevel() != IdempotencyLevel.IDEMPOTENCY_UNKNOWN;
    }

    private void write(List<HttpRule> rules, JavaText text) {
        if (rules.isEmpty()) {
            return;
        }
        text.line("@" + imports.of(SERVICE + "HttpRules") + "({");
        rules.forEach(rule -> text.line("    \"" + rule.annotated() + "\","));
        text.line("})");
    }

    private List<String> request(MethodDescriptor method) {
        if (Types.isEmpty(method.getInputType()) && !method.isClientStreaming()) {
            return List.of();
        }
        var type = method.getInputType();
        var stated = Types.isOfJdk(type) ? onWire(0, type.getFullName()) : "";
        if (method.isClientStreaming()) {
            return List.of(stated + stream(whole(type)) + " requests");
        }
        var body = stated.isEmpty() ? "" : "@" + imports.of(SERVICE + "Body") + " ";
        return List.of(body + stated + whole(type) + " request");
    }

    private String result(MethodDescriptor method) {
        if (Types.isEmpty(method.getOutputType()) && !method.isServerStreaming()) {
            return "void";
        }
        var message = whole(method.getOutputType());
        return method.isServerStreaming() ? stream(message) : message;
    }

    /** The type of a message, as a request, a response or the value of a field. */
    private String whole(Descriptor message) {
        return Types.isFieldMask(message)
                ? generic("java.util.List", imports.of("java.lang.String"))
                : Types.ofWellKnown(message).map(imports::of).orElseGet(() -> imports.of(message));
    }

    private String stream(String message) {
        return generic("io.doudou.stream.Source", message);
    }
}
