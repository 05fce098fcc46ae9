package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Declaration.ChoiceType;
import io.doudou.generator.model.Declaration.EnumType;
import io.doudou.generator.model.Declaration.RecordType;
import io.doudou.generator.model.ExampleText;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.XmlNames;
import io.doudou.generator.write.SchemaLimits.Measure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts types to schemas of one version of OpenAPI. */
final class SchemaWriter {

    private static final String SCHEMAS = "#/components/schemas/";

    private final OpenApiDialect dialect;

    SchemaWriter(OpenApiDialect dialect) {
        this.dialect = dialect;
    }

    /** A reference to a named schema, with a description. */
    Json.Members reference(String name, String doc) {
        return dialect.reference(reference(name), Json.object().putIfNotEmpty("description", doc));
    }

    /** The schema of a JSON value. */
    Json.Members ofValue(TypeUse use, String doc) {
        return switch (use.type()) {
            case Type.Scalar scalar when scalar.quoted() -> ofQuoted(scalar.kind(), use, doc);
            case Type.Scalar scalar -> ofScalar(scalar.kind(), use, doc);
            case Type.Reference reference -> ofReference(reference, use.nullable(), doc);
            case Type.ListOf list -> ofElements(list.element(), use, doc);
            case Type.ArrayOf array -> ofElements(array.element(), use, doc);
            case Type.SetOf set -> ofElements(set.element(), use, doc).put("uniqueItems", true);
            case Type.MapOf map -> ofEntries(map.value(), use, joined(doc, keys(map)));
            case Type.OptionalOf optional -> ofValue(orNull(optional.value()), doc);
            case Type.ChangeOf change -> ofValue(change.value(), doc);
            case Type.Anything(var name) when name.equals("Struct") ->
                    ofEntries(TypeUse.of(new Type.Anything()), use, doc);
            case Type.Anything(var name) when name.equals("ListValue") ->
                    ofElements(TypeUse.of(new Type.Anything()), use, doc);
            case Type.Anything _ -> Json.object().putIfNotEmpty("description", doc);
            case Type.StreamOf stream -> ofValue(stream.element(), doc);
            case Type.Raw _, Type.Upload _, Type.Download _ ->
                    dialect.file().putIfNotEmpty("description", doc);
            case Type.Nothing _ -> throw new IllegalArgumentException("nothing has no schema");
        };
    }

    /** The schema of a parameter or body: it can be absent, but not null. */
    Json.Members ofParameter(TypeUse use, String doc) {
        return ofValue(use.present(), doc);
    }

    /** The schema of a body that is not JSON. */
    Json.Members raw(TypeUse use) {
        return RawBody.schema(use, dialect);
    }

    static Json.Members object(Json properties, List<String> required) {
        return Json.object()
                .put("type", "object")
                .put("properties", properties)
                .putIfNotEmpty("required", Json.texts(required));
    }

    /** Adds the default and the example to a schema. */
    Json.Members hinted(Json.Members schema, TypeUse use, Hints hints) {
        var siblings = Json.object();
        hints.defaultValue().ifPresent(text -> siblings.put("default", literal(text, use)));
        hints.example().ifPresent(text -> dialect.example(siblings, literal(text, use)));
        return withSiblings(schema, siblings);
    }

    private static Json literal(String text, TypeUse use) {
        var type = ExampleText.subject(use).type();
        if (ExampleText.isJson(type)) {
            return ExampleText.json(text).orElseThrow();
        }
        boolean isText =
                !(type instanceof Type.Scalar scalar)
                        || scalar.quoted()
                        || !(scalar.kind().isNumber() || scalar.kind() == ScalarKind.BOOLEAN);
        var canonical = ExampleText.canonical(text, use);
        return isText ? new Json.Text(canonical) : new Json.Literal(canonical);
    }

    /** Adds the named schema of a declaration, and those of a sealed interface's variants. */
    void putComponents(Json.Members components, Declaration declaration, Service service) {
        switch (declaration) {
            case RecordType type ->
                    components.put(type.name(), ofRecord(type, Json.object(), List.of()));
            case EnumType type -> components.put(type.name(), ofEnum(type));
            case ChoiceType type -> putSealed(components, type, service);
        }
    }

    private Json.Members ofScalar(ScalarKind kind, TypeUse use, String doc) {
        var schema = ScalarSchema.begin(kind, use.nullable(), dialect);
        var limits = new SchemaLimits(ScalarSchema.measure(kind));
        ScalarSchema.limits(kind).forEach(limits::with);
        return constrained(schema, limits, use, doc);
    }

    /**
     * A number that is sent as text. Schemas have no minimum for texts, so constraints go into the
     * description.
     */
    private Json.Members ofQuoted(ScalarKind kind, TypeUse use, String doc) {
        var schema = dialect.type("string", use.nullable()).putIfNotEmpty("format", kind.format());
        var limits = new SchemaLimits(Measure.TEXT).with(ScalarSchema.digits(kind));
        return constrained(schema, limits, use, doc);
    }

    private Json.Members ofReference(Type.Reference type, boolean nullable, String doc) {
        return nullable
                ? dialect.nullableReference(reference(type.name()))
                        .putIfNotEmpty("description", doc)
                : reference(type.name(), doc);
    }

    private Json.Members ofElements(TypeUse element, TypeUse use, String doc) {
        var limits = new SchemaLimits(Measure.ELEMENTS);
        return constrained(dialect.type("array", use.nullable()), limits, use, doc)
                .put("items", ofValue(element, ""));
    }

    /** In words, because OpenAPI 3.0 has no schema for names. */
    private static String keys(Type.MapOf map) {
        return map.key().is(ScalarKind.STRING)
                ? ""
                : "The keys are of the type "
                        + TypeUse.of(map.key() instanceof Type.Scalar key ? key.upTo(0) : map.key())
                                .label()
                        + ".";
    }

    private Json.Members ofEntries(TypeUse value, TypeUse use, String doc) {
        var limits = new SchemaLimits(Measure.ENTRIES);
        return constrained(dialect.type("object", use.nullable()), limits, use, doc)
                .put("additionalProperties", ofValue(value, ""));
    }

    private Json.Members constrained(
            Json.Members schema, SchemaLimits limits, TypeUse use, String doc) {
        limits.withAll(use.constraints()).putInto(schema, dialect);
        return schema.putIfNotEmpty("description", joined(doc, limits.sentences()));
    }

    /**
     * The schema of a record.
     *
     * @param properties that its objects have beside its components
     * @param required the names of those
     */
    private Json.Members ofRecord(RecordType type, Json.Members properties, List<String> required) {
        var others = Json.object();
        if (type.closed()) {
            others.put("additionalProperties", false);
        }
        new SchemaLimits(Measure.ENTRIES).with(type.memberCount()).putInto(others, dialect);
        for (var each : type.foreign().fixed()) {
            var value = Json.of(each.values().getFirst());
            properties.put(each.member(), Json.object().put("enum", List.of(value)));
        }
        for (var component : type.components()) {
            if (component.hints().isFlattened()
                    && component.use().type() instanceof Type.MapOf members) {
                others.put("additionalProperties", ofValue(members.value(), component.doc()));
                continue;
            }
            boolean refusesNull =
                    component.hints().omitsNull() || component.isRequiredOnlyInRequests();
            var use = refusesNull ? component.use().present() : component.use();
            var schema = hinted(ofValue(use, component.doc()), component.use(), component.hints());
            if (type.foreign().readOnly().contains(component.name())) {
                schema = withSiblings(schema, Json.object().put("readOnly", true));
            }
            if (type.foreign().writeOnly().contains(component.name())) {
                schema = withSiblings(schema, Json.object().put("writeOnly", true));
            }
            var xml = component.hints().xml();
            properties.put(
                    component.wireName(),
                    xml.isPresent() ? inXml(schema, component.use(), xml.get()) : schema);
        }
        var invariantDocs =
                type.invariants().stream()
                        .filter(invariant -> !invariant.isForAbsence())
                        .flatMap(invariant -> invariant.use().constraints().stream())
                        .map(constraint -> SchemaLimits.sentence(constraint.fallbackMessage()))
                        .distinct()
                        .collect(Collectors.joining("\n"));
        return Json.object()
                .put("title", type.name())
                .put("type", "object")
                .putIfNotEmpty("description", joined(type.doc(), invariantDocs))
                .put("properties", properties)
                .putAll(others)
                .putAll(xmlName(type))
                .putIfNotEmpty("required", Json.texts(requiredNames(type, required)));
    }

    private static Json.Members xmlName(RecordType type) {
        var name = Json.object().put("name", type.xmlName());
        return type.xmlName().equals(type.name()) ? Json.object() : Json.object().put("xml", name);
    }

    /** Adds how a component is written in XML. */
    private Json.Members inXml(Json.Members schema, TypeUse use, XmlNames names) {
        boolean isWrapped = !names.elements().isEmpty();
        var element = use.value().element();
        if (element.isPresent()) {
            var each = Json.object().put("name", isWrapped ? names.elements() : names.name());
            schema.put(
                    "items",
                    withSiblings(ofValue(element.get(), ""), Json.object().put("xml", each)));
        }
        var xml = Json.object().put("name", names.name());
        if (isWrapped) {
            xml.put("wrapped", true);
        } else if (names.isAttribute()) {
            xml.put("attribute", true);
        }
        return withSiblings(schema, Json.object().put("xml", xml));
    }

    private Json.Members withSiblings(Json.Members schema, Json.Members others) {
        return schema.has("$ref") ? dialect.reference(schema, others) : schema.putAll(others);
    }

    private static List<String> requiredNames(RecordType type, List<String> others) {
        return Stream.concat(
                        others.stream(),
                        type.components().stream()
                                .filter(Component::required)
                                .map(Component::wireName))
                .toList();
    }

    private Json.Members ofEnum(EnumType type) {
        var names = type.constants().stream().map(Declaration.Constant::wireName).toList();
        var docs =
                type.constants().stream()
                        .filter(constant -> !constant.doc().isEmpty())
                        .map(constant -> constant.wireName() + ": " + constant.doc())
                        .collect(Collectors.joining("\n"));
        return Json.object()
                .put("title", type.name())
                .put("type", "string")
                .putIfNotEmpty("description", joined(type.doc(), docs))
                .put("enum", Json.texts(names));
    }

    /**
     * A sealed interface becomes {@code oneOf} of its records, each with the discriminator. These
     * are named schemas of their own, {@code Choice.Record}, because a record that is used by
     * itself has no discriminator. The dot avoids a clash with the name of a Java type.
     */
    private void putSealed(Json.Members components, ChoiceType type, Service service) {
        var schema =
                Json.object().put("title", type.name()).putIfNotEmpty("description", type.doc());
        components.put(type.name(), schema);
        if (type.discriminator().isEmpty()) {
            var records = type.variants().stream().map(variant -> reference(variant.type().name()));
            schema.put("anyOf", records.toList());
            return;
        }
        var references = new ArrayList<Json>();
        var mapping = Json.object();
        for (var variant : type.variants()) {
            var name = type.name() + "." + variant.type().name();
            references.add(reference(name));
            mapping.put(variant.tag(), SCHEMAS + name);
            components.put(name, ofVariant(type, variant, service));
        }
        var discriminator =
                Json.object().put("propertyName", type.discriminator()).put("mapping", mapping);
        schema.put("oneOf", references).put("discriminator", discriminator);
    }

    private Json.Members ofVariant(ChoiceType type, Declaration.Variant variant, Service service) {
        var tag =
                Json.object().put("type", "string").put("enum", Json.texts(List.of(variant.tag())));
        var properties = Json.object().put(type.discriminator(), tag);
        var required = List.of(type.discriminator());
        if (service.declaration(variant.type()) instanceof RecordType record && record.closed()) {
            // Its own schema allows no discriminator.
            return ofRecord(record, properties, required);
        }
        var tagged = object(properties, required);
        return Json.object()
                .put("title", variant.type().name())
                .put("allOf", List.of(tagged, reference(variant.type().name())));
    }

    private static Json.Members reference(String name) {
        return Json.object().put("$ref", SCHEMAS + name);
    }

    private static TypeUse orNull(TypeUse use) {
        return new TypeUse(use.type(), true, use.constraints());
    }

    private static String joined(String doc, String more) {
        return Stream.of(doc, more)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
