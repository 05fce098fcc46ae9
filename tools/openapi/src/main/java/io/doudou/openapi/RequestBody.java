package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Converts the request body of an operation to parameters of a method. Not thread-safe. */
final class RequestBody {

    private final Operation operation;
    private final Variant.Choice choice;
    private final Scope scope;
    private final Signature signature;
    private final Schemas schemas;
    private final TextTypes texts;
    private final Omissions omissions;
    private final Side side;
    private final List<Annotation> methodAnnotations = new ArrayList<>();

    /**
     * @param choice the media type that the method sends
     */
    RequestBody(
            Operation operation,
            Variant.Choice choice,
            Scope scope,
            Signature signature,
            Schemas schemas,
            Omissions omissions,
            Side side) {
        this.operation = operation;
        this.choice = choice;
        this.scope = scope;
        this.signature = signature;
        this.schemas = schemas;
        this.texts = new TextTypes(schemas);
        this.omissions = omissions;
        this.side = side;
    }

    /** The annotations that {@link #add} has found to belong to the method. */
    List<Annotation> methodAnnotations() {
        return methodAnnotations;
    }

    /** Adds the parameters. Returns why the operation is not supported; empty if it is. */
    String add() {
        var body = operation.node().at("requestBody").target();
        var content = body.at("content").members();
        if (content.isEmpty()) {
            return "";
        }
        var media = choice.media().orElse(Media.of(content));
        if (media.hasNoFields()) {
            return "";
        }
        if (Set.of("get", "head").contains(operation.verb())) {
            omissions.add(
                    body,
                    "is left out: a " + operation.verb().toUpperCase(Locale.ROOT) + " has no body");
            return "";
        }
        boolean isRequired = body.isTrue("required");
        if (side == Side.CALLER
                && media.kind() != Media.Kind.JSON
                && media.as(Media.Kind.JSON).isJsonString()
                && media.type().matches(".*json|\\*/\\*")) {
            addUnquoted(body, media, isRequired);
            return "";
        }
        if (!operation.hasBodyVerb() && media.kind() != Media.Kind.JSON) {
            return signature.unsupported(
                    body, isRequired, media.type() + " in a " + operation.verb());
        }
        switch (media.kind()) {
            case JSON -> addJson(body, media, isRequired, alternativeTypes(body, media));
            case FORM, MULTIPART ->
                    addFields(media, body.at("content").at(media.name()).at("encoding"));
            case TEXT, BINARY -> {
                boolean isText = media.kind() == Media.Kind.TEXT;
                var type = isText ? JavaType.TEXT : JavaType.INPUT_STREAM;
                var annotation = contentAnnotation(media, content);
                if (side == Side.SERVER) {
                    accountRaw(media.schema());
                }
                var name = signature.name(isText ? "text" : "content");
                boolean isGiven = isRequired || side == Side.CALLER;
                signature.add(name, isGiven ? type : type.orNull(), List.of(annotation), body);
            }
            case STREAM ->
                    signature.add(
                            signature.name("items"),
                            schemas.type(media.schema(), scope, operation.name() + " item")
                                    .neverNull()
                                    .wrappedIn("io.doudou.stream.Source"),
                            List.of(),
                            body);
        }
        return "";
    }

    /** Adds a body that the document calls a JSON string, and that is sent as it is. */
    private void addUnquoted(Node body, Media media, boolean isRequired) {
        boolean isText = media.kind() == Media.Kind.TEXT;
        var type = isText ? JavaType.TEXT : JavaType.of("byte[]");
        var sent =
                isText && media.type().contains("*")
                        ? "text/plain;charset=UTF-8"
                        : media.sentType();
        var name = signature.name("body");
        signature.add(
                name,
                isRequired ? type : type.orNull(),
                List.of(new Annotation("Content", sent)),
                body);
    }

    /** The media types that a service accepts as alternatives to JSON. */
    private List<String> alternativeTypes(Node body, Media json) {
        if (side == Side.CALLER) {
            return List.of();
        }
        var others = new ArrayList<String>();
        var content = body.at("content");
        for (var each : Media.all(content.members())) {
            if (each.isAlternativeTo(json)) {
                others.add(each.type());
            } else if (each.kind() != Media.Kind.JSON) {
                omissions.add(content.at(each.name()), "is refused with a 415: JSON is taken here");
            }
        }
        return Collections.unmodifiableList(others);
    }

    private void addJson(Node body, Media media, boolean isRequired, List<String> others) {
        var hint = operation.name() + choice.suffix() + " body";
        var type =
                side == Side.CALLER && media.isLooseJsonPatch()
                        ? JavaType.ANYTHING.inMap().wrappedIn("java.util.List")
                        : schemas.type(media.schema(), scope, hint);
        var sent = side == Side.CALLER ? media.fullType() : media.type();
        var name = signature.name(bodyName(type));
        var isPlainJson = sent.equals("application/json") || media.type().contains("*");
        // Without @Body, scalars would be form fields, and a DELETE's object would be in the
        // query.
        boolean needsAnnotation =
                !isPlainJson || !operation.hasBodyVerb() || !type.isObject() || !others.isEmpty();
        signature.add(
                name,
                isRequired ? type : type.orNull(),
                needsAnnotation
                        ? List.of(bodyAnnotation(isPlainJson ? "" : sent, others))
                        : List.of(),
                media.schema(),
                body.text("description"));
    }

    /** Clients send one media type; services accept all of the same kind. */
    private Annotation contentAnnotation(Media media, Map<String, Node> content) {
        if (side == Side.CALLER && media.kind() == Media.Kind.TEXT) {
            return new Annotation("Content", media.sentTextType());
        }
        var types = new LinkedHashSet<>(Set.of(media.sentType()));
        if (side == Side.SERVER) {
            Media.all(content).stream()
                    .filter(each -> each.kind() == media.kind())
                    .forEach(each -> types.add(each.type()));
        }
        return types.size() == 1
                ? new Annotation("Content", media.sentType())
                : Annotation.ofCode("Content", Media.arrayLiteral(types));
    }

    private static Annotation bodyAnnotation(String type, List<String> others) {
        if (others.isEmpty()) {
            return new Annotation("Body", type.isEmpty() ? null : type);
        }
        var also =
                others.size() == 1
                        ? SourceFile.quoted(others.getFirst())
                        : Media.arrayLiteral(others);
        return Annotation.ofCode(
                "Body",
                (type.isEmpty() ? "" : "value = " + SourceFile.quoted(type) + ", ")
                        + "also = "
                        + also);
    }

    /** A body is named after its type: {@code pet}, {@code users}. */
    private static String bodyName(JavaType type) {
        var text = type.text();
        var element = type.isList() ? text.substring(5, text.length() - 1) : text;
        boolean isDeclared =
                element.matches("[A-Z]\\w*") && !element.matches("Object|.+Body(Item)?");
        return isDeclared ? Names.member(element) + (type.isList() ? "s" : "") : "body";
    }

    private void addFields(Media media, Node encodings) {
        var object = Schema.of(media.schema());
        schemas.account(media.schema(), object, TypedValue.Kind.FORM);
        boolean isMultipart = media.type().startsWith("multipart/");
        if (isMultipart && media.kind() == Media.Kind.FORM) {
            methodAnnotations.add(new Annotation("Multipart"));
        }
        var others = object.otherMembers().filter(Node::isMap);
        if (others.isPresent() && side == Side.SERVER) {
            omissions.add(others.get(), "is left out: the fields of a form need names");
        }
        var required = object.required();
        var fields = sentFields(object);
        var taken = new HashSet<>(fields.keySet());
        for (var field : fields.entrySet()) {
            var name = field.getKey();
            var encoding = encodings.at(name);
            boolean isRequired = required.contains(name);
            if (isMultipart || !addExploded(field.getValue(), encoding, isRequired, taken)) {
                addField(name, field.getValue(), encoding, isMultipart, isRequired);
            }
        }
        if (others.isPresent() && side == Side.CALLER) {
            addOtherFields(others.get());
        }
    }

    private static Map<String, Node> sentFields(Schema object) {
        var fields = object.fields();
        fields.values().removeIf(each -> SchemaUses.has(each, "readOnly"));
        return fields;
    }

    /**
     * Adds each member of an exploded object as a field of its own; false for any other field.
     *
     * @param taken the names of the form's fields
     */
    private boolean addExploded(Node field, Node encoding, boolean isRequired, Set<String> taken) {
        var style = new ParameterStyle(encoding);
        if (side == Side.SERVER || !style.isStatedAndFlat() || !style.isExploded()) {
            return false;
        }
        var object = Schema.of(field);
        var members = sentFields(object);
        if (members.isEmpty()
                || object.otherMembers().isPresent()
                || !Collections.disjoint(members.keySet(), taken)) {
            return false;
        }
        taken.addAll(members.keySet());
        var required = isRequired ? object.required() : Set.<String>of();
        var noEncoding = encoding.at("encoding");
        members.forEach(
                (name, each) -> addField(name, each, noEncoding, false, required.contains(name)));
        return true;
    }

    private void reportEncoding(Node encoding, JavaType type, boolean isMultipart) {
        var style = new ParameterStyle(encoding);
        if (type.isObject() && style.isStatedAndFlat()) {
            var sent =
                    isMultipart || Parts.isJson(encoding.text("contentType"))
                            ? "as JSON"
                            : "as name[member]=value";
            omissions.add(
                    encoding, "is ignored, except for its contentType: the object is sent " + sent);
        }
        if (!isMultipart) {
            style.reportReserved(omissions);
        }
    }

    private void addField(
            String wireName, Node field, Node encoding, boolean isMultipart, boolean isRequired) {
        var type = fieldType(Schema.withoutEmptyText(field), wireName);
        var name = signature.name(Names.member(wireName));
        var annotations = new ArrayList<Annotation>();
        if (!name.equals(wireName)) {
            annotations.add(new Annotation("JsonName", wireName));
        }
        if (side == Side.CALLER && encoding.at("headers").exists()) {
            omissions.add(
                    encoding.at("headers"), "is left out: a part has only a name and a media type");
        }
        if (side == Side.CALLER) {
            reportEncoding(encoding, type, isMultipart);
        }
        var part = Parts.type(field, type, encoding, isMultipart).filter(_ -> side == Side.CALLER);
        if (part.isPresent()) {
            annotations.add(Parts.annotation(part.get()));
            if (type.isObject() && !Parts.isJson(part.get())) {
                omissions.add(field, "is a String, which callers write as " + part.get());
                type = JavaType.TEXT;
            }
        } else if (type.isObject() && isMultipart && !ParameterStyle.isDeep(encoding)) {
            omissions.add(field, "is a String with JSON, because it is a part of a multipart form");
            type = JavaType.TEXT;
        } else if (type.isObject()
                || (type.isListOfScalars()
                        && side == Side.CALLER
                        && ParameterStyle.isDeep(encoding))) {
            annotations.add(new Annotation("DeepObject"));
        } else if (type.isListOfScalars() && !Media.isFile(field)) {
            annotations.addAll(new ParameterStyle(encoding).separator());
        }
        // An empty list in a part would be sent, as [].
        var declared =
                part.isPresent() && !isRequired && !Media.isFile(field)
                        ? type.orNull().optional()
                        : Signature.optional(type, isRequired);
        signature.add(name, declared, annotations, field);
        signature.addDefault(field, isRequired);
    }

    private void addOtherFields(Node values) {
        if (Media.isFile(values)) {
            omissions.add(values, "is left out: the files of a form need names");
            return;
        }
        var type = texts.of(values, scope, operation.name() + " field").inMap();
        var name = signature.name("otherFields");
        signature.add(
                name,
                Signature.optional(type, false),
                List.of(new Annotation("OtherMembers")),
                values,
                "further fields by their names");
    }

    private JavaType fieldType(Node node, String name) {
        if (!Media.isFile(node)) {
            return texts.of(node, scope, operation.name() + " " + name);
        }
        if (side == Side.SERVER) {
            accountRaw(node);
        }
        var file = JavaType.imported("io.doudou.service.Upload");
        return Schema.of(node).type().equals("array") ? file.wrappedIn("java.util.List") : file;
    }

    /** A file or a raw body is passed on as it is, whatever its schema says. */
    private void accountRaw(Node value) {
        value.resolved()
                .map(Schema::of)
                .ifPresent(schema ->
                        schemas.account(
                                value,
                                schema,
                                schema.type().equals("array")
                                        ? TypedValue.Kind.LIST
                                        : TypedValue.Kind.SCALAR));
    }
}
