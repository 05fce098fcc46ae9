package io.doudou.openapi;

import io.doudou.openapi.Declaration.ChoiceType;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.Constant;
import io.doudou.openapi.Declaration.EnumType;
import io.doudou.openapi.Declaration.RecordType;
import io.doudou.openapi.DocumentSources.Detail;
import io.doudou.openapi.TypedValue.Kind;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts schemas to Java types. A named schema becomes a top-level type, and any other a nested
 * type of its owner. Not thread-safe.
 */
final class Schemas {

    /** The maximum for a record: a constructor has 255 slots, and a component may need two. */
    private static final int COMPONENTS_MAX = 127;

    private static final int DEPTH_MAX = 60;

    private final ValueExamples examples;
    private final OptionalMembers optionalMembers;
    private final Scope packageScope;
    private final Omissions omissions;
    private final Side side;
    private final RequestSchemas sent;
    private final Choices choices;
    private final UnusedKeywords keywords;

    /** Empty for a server, and for a client with {@link Detail#FORMER_TYPES}. */
    private final Optional<CallerMembers> caller;

    /** Empty for a client. */
    private final Optional<ServedMembers> served;

    private final Map<String, String> names = new HashMap<>();

    /** The number of schemas with each simple name. */
    private final Map<String, Integer> uses = new HashMap<>();

    private final Set<String> written = new HashSet<>();

    private final boolean isExact;
    private final boolean hasBigIntegers;
    private final boolean allowsMissing;
    private final boolean isXmlUsed;

    /** Named types that were met deep within others: references may form chains of any length. */
    private final Deque<Runnable> postponed = new ArrayDeque<>();

    private int depth;

    /**
     * The schemas of a document.
     *
     * @param details the options for the generated types
     */
    Schemas(Node root, Scope packageScope, Omissions omissions, Side side, Set<Detail> details) {
        this.side = side;
        this.isExact = details.contains(Detail.VALUES);
        this.hasBigIntegers = details.contains(Detail.BIG_INTEGERS);
        this.packageScope = packageScope;
        this.omissions = omissions;
        this.examples = new ValueExamples(omissions);
        this.optionalMembers = new OptionalMembers(root, new Defaults(omissions));
        this.keywords = new UnusedKeywords(root);
        this.isXmlUsed = side == Side.SERVER && Media.isXmlUsed(root);
        var named = definitions(root).members().values();
        named.stream()
                .map(each -> Names.unqualified(each.name()))
                .forEach(each -> uses.merge(each, 1, Integer::sum));
        boolean hasPlainTypes = side == Side.SERVER || details.contains(Detail.FORMER_TYPES);
        this.choices = new Choices(root, named, omissions, hasPlainTypes ? Side.SERVER : side);
        this.sent = new RequestSchemas(root, choices);
        this.allowsMissing = details.contains(Detail.GAPS);
        this.caller =
                !hasPlainTypes
                        ? Optional.of(new CallerMembers(root, choices, omissions, allowsMissing))
                        : Optional.empty();
        this.served =
                side == Side.SERVER
                        ? Optional.of(new ServedMembers(root, choices))
                        : Optional.empty();
        // Reserve the document's names first, so that an unnamed type never takes one.
        named.stream()
                .flatMap(each -> each.resolved().stream())
                .filter(each -> isDeclared(Schema.of(each)))
                .forEach(this::name);
    }

    /** The named schemas of a document. Swagger 2 keeps them in {@code definitions}. */
    static Node definitions(Node root) {
        var definitions = root.at("definitions");
        return definitions.exists() ? definitions : root.at("components").at("schemas");
    }

    private String name(Node schema) {
        var target = schema.target();
        return names.computeIfAbsent(
                target.identity(),
                _ -> {
                    var full = Names.type(target.name());
                    var place = Place.of(target).orElse(new Place(full, full, false));
                    boolean isShared = uses.getOrDefault(Names.unqualified(target.name()), 0) > 1;
                    return packageScope.name(
                            isShared && !place.isMember() ? full : place.name(), place.fallback());
                });
    }

    private boolean isDeclared(Schema schema) {
        return !schema.constants().isEmpty() || choices.isChoice(schema) || schema.isRecord();
    }

    /**
     * The type of a schema.
     *
     * @param scope the scope in which an unnamed type is declared
     * @param hint the preferred name of an unnamed type
     */
    JavaType type(Node node, Scope scope, String hint) {
        return type(node, node, scope, hint);
    }

    /** The type of a value, from one of its {@linkplain Schema#layers layers}. */
    private JavaType type(Node value, Node node, Scope scope, String hint) {
        if (!node.exists()) {
            return JavaType.ANYTHING;
        }
        if (depth > DEPTH_MAX) {
            omissions.add(node, "is any JSON from a depth of " + DEPTH_MAX + " levels on");
            return JavaType.ANYTHING;
        }
        depth++;
        try {
            var schema = Schema.of(node);
            boolean isReference = node.at("$ref").exists();
            var aliasTarget = isReference ? Optional.<Node>empty() : schema.aliasTarget();
            var type =
                    aliasTarget.isPresent()
                            ? type(value, aliasTarget.get(), scope, hint)
                            : isDeclared(schema)
                                    ? declared(schema, isReference, scope, hint)
                                    : plain(value, schema, scope, hint);
            account(value, schema, kind(schema, type));
            return schema.isNullable() || node.isTrue("nullable") ? type.orNull() : type;
        } finally {
            while (depth == 1 && !postponed.isEmpty()) {
                postponed.remove().run();
            }
            depth--;
        }
    }

    private Kind kind(Schema schema, JavaType type) {
        if (isDeclared(schema)) {
            return !schema.constants().isEmpty()
                    ? Kind.ENUM
                    : choices.isChoice(schema) ? Kind.CHOICE : Kind.RECORD;
        }
        return switch (type.text().split("<", 2)[0]) {
            case "List" -> Kind.LIST;
            case "Map" -> Kind.MAP;
            case "Object" -> Kind.ANY;
            default -> Kind.SCALAR;
        };
    }

    /** Notes what a value has become, for {@link #reportUnused}. */
    void account(Node value, Schema schema, Kind kind) {
        boolean isValidated = side == Side.SERVER && sent.contains(value);
        keywords.typed(value, new TypedValue(schema, kind, isValidated, choices));
        if (isValidated && kind == Kind.RECORD) {
            var _ = Constraints.memberCount(schema.node(), keywords.appliedTo(value));
        }
    }

    /** Reports the keywords that no type follows; call it when all types are declared. */
    void reportUnused() {
        keywords.report(omissions);
    }

    private JavaType declared(Schema schema, boolean isReference, Scope scope, String hint) {
        var name =
                isReference || names.containsKey(schema.node().identity())
                        ? named(schema, scope)
                        : unnamed(schema, scope, hint);
        return schema.constants().isEmpty() ? JavaType.ofObject(name) : JavaType.of(name);
    }

    private String named(Schema schema, Scope scope) {
        var name = scope.use(name(schema.node()));
        if (written.add(schema.node().identity())) {
            Runnable declaring = () -> packageScope.add(declaration(name, schema, packageScope));
            if (depth < DEPTH_MAX / 2) {
                declaring.run();
            } else {
                postponed.add(declaring);
            }
        }
        return name;
    }

    private String unnamed(Schema schema, Scope scope, String hint) {
        // Records implement their sealed interfaces, so these are top-level types.
        boolean isTopLevel =
                choices.isChoice(schema) || scope.isPackage() || TypeNames.hasOwnName(schema);
        var owner = isTopLevel ? packageScope : scope;
        // Operations that share a parameter each have a type, which is named after them.
        var identity = schema.node().identity() + (isTopLevel ? "" : " " + hint);
        var known = owner.known(identity);
        if (known != null) {
            return isTopLevel ? scope.use(known) : known;
        }
        var name =
                isTopLevel
                        ? scope.use(new TypeNames(packageScope).topLevel(schema, scope, hint))
                        : TypeNames.nested(schema, scope, hint);
        owner.remember(identity, name);
        owner.add(declaration(name, schema, owner));
        return name;
    }

    private Declaration declaration(String name, Schema schema, Scope enclosing) {
        if (!schema.constants().isEmpty()) {
            boolean isReceived = caller.filter(members -> members.isReceived(schema)).isPresent();
            return new EnumType(name, schema.doc(), constants(schema), isReceived);
        }
        if (choices.isChoice(schema)) {
            return choice(name, schema, enclosing);
        }
        return enclosing.withRecord(name, nestedScope -> record(name, schema, nestedScope));
    }

    private Declaration record(String name, Schema schema, Scope nestedScope) {
        var components = components(schema, nestedScope);
        return new RecordType(
                name,
                schema.doc(),
                annotations(name, schema),
                components,
                nestedScope.declarations(),
                List.of(),
                caller.filter(members -> !members.isSent(schema)).isPresent(),
                secrets(schema, components));
    }

    private static Set<String> secrets(Schema schema, List<Component> components) {
        var properties = schema.properties();
        properties.values().removeIf(each -> !SecretMembers.isSecret(each));
        return components.stream()
                .filter(each -> properties.containsKey(each.wireName()))
                .map(Component::name)
                .collect(Collectors.toSet());
    }

    private List<Method.Annotation> annotations(String name, Schema schema) {
        var all = new ArrayList<Method.Annotation>();
        caller.ifPresent(members -> all.addAll(members.annotations(schema)));
        served.flatMap(members -> members.discriminator(schema)).ifPresent(all::add);
        var value = choices.tagOf(schema).map(Choices.Tag::value).orElse(name);
        if (!value.equals(name)) {
            all.add(new Method.Annotation("JsonName", value));
        }
        var inXml = isXmlUsed ? XmlNames.declaredName(schema.node()) : "";
        if (!inXml.isEmpty() && !inXml.equals(name)) {
            all.add(new Method.Annotation("XmlName", inXml));
        }
        if (side == Side.SERVER) {
            if (schema.isClosed() && !isTooLarge(schema)) {
                all.add(new Method.Annotation("NoOtherMembers"));
            }
            Constraints.memberCount(schema.node(), _ -> {}).ifPresent(all::add);
        }
        return all;
    }

    private static List<Constant> constants(Schema schema) {
        var taken = new HashSet<String>();
        var constants = new ArrayList<Constant>();
        var texts =
                schema.constants().stream().map(Schema.Constant::text).collect(Collectors.toSet());
        for (var each : schema.constants()) {
            var source = each.title().isBlank() ? each.text() : each.title();
            var name = Names.uniqueMember(Names.constant(source, texts), taken);
            constants.add(new Constant(name, each.text(), each.doc()));
        }
        return constants;
    }

    private Declaration choice(String name, Schema schema, Scope enclosing) {
        var records = choices.distinct(schema);
        var types = new ArrayList<String>();
        for (var each : records) {
            var hint = each.at("$ref").exists() ? name : TypeNames.alternative(name, each, records);
            // Not by type(), which would take a child that adds nothing for its parent.
            types.add(declared(Schema.of(each), each.at("$ref").exists(), enclosing, hint).text());
            account(
                    each,
                    Schema.of(each),
                    choices.isChoice(Schema.of(each)) ? Kind.CHOICE : Kind.RECORD);
        }
        if (caller.isPresent()) {
            return caller.get().choice(name, schema, types);
        }
        var discriminator = choices.discriminator(schema, records);
        return new ChoiceType(name, schema.doc(), discriminator, types, Optional.empty());
    }

    private List<Component> components(Schema schema, Scope nestedScope) {
        var taken = new HashSet<String>();
        var required = schema.required();
        var discriminator = choices.tagOf(schema).map(Choices.Tag::member);
        var inXml =
                isXmlUsed ? XmlNames.of(schema.properties()) : Map.<String, Method.Annotation>of();
        var components = new ArrayList<Component>();
        for (var each : fittingProperties(schema).entrySet()) {
            var wireName = each.getKey();
            var property = each.getValue();
            if (discriminator.equals(Optional.of(wireName))) {
                continue;
            }
            var type = asSetIfUnique(property, partType(property, nestedScope, wireName));
            var annotations = new ArrayList<>(constraints(property, type));
            Optional.ofNullable(inXml.get(wireName)).ifPresent(annotations::add);
            if (!sent.contains(schema.node())) {
                annotations.remove(Constraints.CLAMPED);
            }

            if (side == Side.SERVER) {
                annotations.addAll(examples.of(property, schema, wireName, type));
            }
            var name = Names.uniqueMember(Names.member(wireName), taken);
            var doc = property.resolved().map(Schema::of).map(Schema::doc).orElse("");
            if (side == Side.CALLER) {
                var plain = new Component(name, wireName, type, annotations, doc);
                components.add(
                        caller.isPresent()
                                ? caller.get().component(schema, property, plain)
                                : former(schema, property, plain));
                continue;
            }
            boolean isRequired =
                    required.contains(wireName) && !SchemaUses.has(property, "readOnly");
            if (!type.nullable() && (!isRequired || readsNullAsEmpty(type))) {
                annotations.add(Component.OMIT_NULL);
            }
            var component =
                    new Component(
                            name,
                            wireName,
                            isRequired ? type : type.orNull().optional(),
                            annotations,
                            doc);
            var read =
                    !isRequired && !SchemaUses.has(property, "readOnly")
                            ? optionalMembers.of(component, property, schema, type)
                            : component;
            components.add(
                    served.orElseThrow()
                            .component(schema, property, read, isRequired && !type.nullable()));
        }
        if (isTooLarge(schema)) {
            components.add(others(JavaType.ANYTHING, taken));
        } else {
            schema.otherMembers()
                    .map(each -> partType(each, nestedScope, Names.singular("other")))
                    .map(each -> others(each, taken))
                    .ifPresent(components::add);
        }
        if (hasRemainder(schema)) {
            components.add(CallerMembers.remainder(taken));
        }
        return components;
    }

    /** A component of a client with {@link Detail#FORMER_TYPES}. */
    private Component former(Schema schema, Node property, Component plain) {
        if (schema.required().contains(plain.wireName())
                && !SchemaUses.has(property, "writeOnly")
                && !allowsMissing) {
            return plain;
        }
        var optional = plain.type().orNull().optional();
        return plain.type().nullable()
                ? plain.with(optional)
                : plain.with(optional, Component.OMIT_NULL);
    }

    private boolean hasRemainder(Schema schema) {
        return caller.filter(members -> members.hasRemainder(schema)).isPresent();
    }

    private Map<String, Node> properties(Schema schema) {
        return caller.map(members -> members.properties(schema)).orElseGet(schema::properties);
    }

    private int componentsMax(Schema schema) {
        return hasRemainder(schema) ? COMPONENTS_MAX - 1 : COMPONENTS_MAX;
    }

    private boolean isTooLarge(Schema schema) {
        int others = schema.otherMembers().isPresent() ? 1 : 0;
        return properties(schema).size() + others > componentsMax(schema);
    }

    /** The properties that become components: as many as fit in a record next to a map. */
    private Map<String, Node> fittingProperties(Schema schema) {
        var all = properties(schema);
        if (!isTooLarge(schema)) {
            return all;
        }
        var first = new LinkedHashMap<>(all);
        while (first.size() >= componentsMax(schema)) {
            first.pollLastEntry();
        }
        omissions.add(
                schema.node(),
                "has %s properties, more than a record: those after %s are in a map"
                        .formatted(all.size(), first.lastEntry().getKey()));
        return first;
    }

    /**
     * The type of a record component. A broken reference becomes any JSON, because other types may
     * already use the record.
     */
    private JavaType partType(Node part, Scope nestedScope, String name) {
        try {
            return type(part, nestedScope, name);
        } catch (DocumentProblem failure) {
            omissions.add(part, "is any JSON", failure);
            return JavaType.ANYTHING;
        }
    }

    /** In a service, a list of unique items is a set, so that duplicates are rejected. */
    private JavaType asSetIfUnique(Node property, JavaType type) {
        boolean isSet =
                side == Side.SERVER
                        && type.isList()
                        && property.resolved()
                                .map(Schema::withConstraints)
                                .filter(each -> each.isTrue("uniqueItems"))
                                .isPresent();
        return isSet ? type.asSet() : type;
    }

    /** Whether a server would read null as an empty value, unless {@code OmitNull} forbids it. */
    private static boolean readsNullAsEmpty(JavaType type) {
        var text = type.text();
        return text.matches("(List|Set|Map)<.*") || text.equals("byte[]");
    }

    private static Component others(JavaType values, Set<String> taken) {
        var name = Names.uniqueMember("others", taken);
        var type = values.inMap();
        return new Component(
                name, name, type, List.of(Component.OTHER_MEMBERS), "all other members");
    }

    /** Stores the example of a response for its schema. */
    void addExample(Node schema, Node media) {
        examples.add(schema, media);
    }

    /** The constraints of a value, which only the server checks. */
    List<Method.Annotation> constraints(Node schema, JavaType type) {
        if (side == Side.CALLER) {
            return List.of();
        }
        // The field of a form has the type of its only alternative.
        var applied =
                keywords.appliedTo(schema)
                        .andThen(keywords.appliedTo(Schema.withoutEmptyText(schema)));
        return Constraints.of(schema, type, applied);
    }

    private JavaType plain(Node value, Schema schema, Scope scope, String hint) {
        var alternatives = schema.choices();
        if (alternatives.size() == 1) {
            return type(value, alternatives.getFirst(), scope, hint);
        }
        if (!alternatives.isEmpty()) {
            return common(schema, alternatives);
        }
        if (schema.merged().stream().filter(each -> choices.isChoice(Schema.of(each))).count()
                > 1) {
            omissions.add(schema.node(), "is a map, because its allOf combines several unions");
            return JavaType.ANYTHING.inMap();
        }
        if (schema.type().isEmpty() && !schema.parts().isEmpty()) {
            var typed =
                    schema.parts().stream()
                            .filter(each -> each.mergesSchemas() && Schema.definesType(each));
            return type(value, typed.findFirst().orElse(schema.parts().getFirst()), scope, hint);
        }
        return switch (schema.type()) {
            case "array" -> {
                var items = schema.node().at("items");
                boolean isEnum = !Schema.of(items).constants().isEmpty();
                var element =
                        type(
                                items,
                                scope,
                                isEnum ? Names.withoutPlural(hint) : Names.singular(hint));
                yield element.withConstraints(
                                element.takesConstraints()
                                        ? constraints(items, element)
                                        : List.of())
                        .wrappedIn("java.util.List");
            }
            case "string" -> text(schema.format());
            case "boolean" -> JavaType.of("boolean");
            case "integer" -> integer(schema);
            case "number" -> number(schema.format());
            case "object" -> map(schema.node().at("additionalProperties"), scope, hint);
            default -> {
                var values = schema.node().at("additionalProperties");
                yield values.exists() ? map(values, scope, hint) : JavaType.ANYTHING;
            }
        };
    }

    /** The common type of alternatives that are all strings or all numbers; otherwise any JSON. */
    private JavaType common(Schema schema, List<Node> alternatives) {
        var types =
                alternatives.stream()
                        .map(Schema::of)
                        .map(each -> each.type().isEmpty() ? schema.type() : each.type())
                        .collect(Collectors.toSet());
        boolean isPlain =
                alternatives.stream().map(Schema::of).allMatch(each -> each.choices().isEmpty());
        if (isPlain && types.equals(Set.of("string"))) {
            return JavaType.TEXT;
        }
        if (isPlain && types.equals(Set.of("integer"))) {
            return integer(schema);
        }
        if (isPlain && Set.of("integer", "number").containsAll(types)) {
            return number("");
        }
        // Servers enforce required values; clients are lenient.
        return side == Side.SERVER && !schema.isNullable()
                ? JavaType.ofObject("Object")
                : JavaType.ANYTHING;
    }

    /** An integer has 64 bits unless its bounds need more. */
    private JavaType integer(Schema schema) {
        if (schema.format().equals("int32")) {
            return JavaType.of("int");
        }
        boolean isLarge =
                Stream.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum")
                        .anyMatch(limit -> Constraints.isBeyondLong(schema.node().text(limit)));
        return isLarge
                        || (schema.format().equals("uint64")
                                && (isExact || mayReceiveAnySize(schema)))
                        || (hasBigIntegers && isUnbounded(schema))
                ? JavaType.imported("java.math.BigInteger")
                : JavaType.of("long");
    }

    private boolean mayReceiveAnySize(Schema schema) {
        return caller.filter(members -> members.isReceived(schema)).isPresent()
                && !schema.node().at("maximum").exists();
    }

    private static boolean isUnbounded(Schema schema) {
        var node = schema.node();
        boolean hasMinimum = node.at("minimum").exists() || node.at("exclusiveMinimum").exists();
        boolean hasMaximum = node.at("maximum").exists() || node.at("exclusiveMaximum").exists();
        return schema.format().isEmpty()
                && !(hasMinimum && hasMaximum)
                && !node.at("enum").exists();
    }

    private JavaType number(String format) {
        return switch (format) {
            case "float" -> JavaType.of("float");
            case "decimal" -> JavaType.imported("java.math.BigDecimal");
            default ->
                    isExact && !format.equals("double")
                            ? JavaType.imported("java.math.BigDecimal")
                            : JavaType.of("double");
        };
    }

    private JavaType text(String format) {
        return switch (format) {
            case "date-time" ->
                    JavaType.imported(
                            caller.isPresent()
                                    ? "io.doudou.time.DateTime"
                                    : "java.time." + (isExact ? "OffsetDateTime" : "Instant"));
            case "date" -> JavaType.imported("java.time.LocalDate");
            case "uuid" -> JavaType.imported("java.util.UUID");
            case "byte" -> JavaType.of("byte[]");
            default -> JavaType.TEXT;
        };
    }

    private JavaType map(Node values, Scope scope, String hint) {
        var value = values.isMap() ? type(values, scope, Names.singular(hint)) : JavaType.ANYTHING;
        return value.inMap();
    }
}
