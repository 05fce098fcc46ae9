package io.doudou.openapi;

import io.doudou.openapi.Declaration.ChoiceType;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.Constant;
import io.doudou.openapi.Declaration.EnumType;
import io.doudou.openapi.Declaration.RecordType;
import io.doudou.openapi.DocumentSources.Detail;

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

    /** Members that hold values, which may look like schemas and references. */
    private static final Set<String> VALUES =
            Set.of("example", "examples", "default", "enum", "const");

    /** Objects whose keys the document chose, so a key {@code default} may name a schema. */
    private static final Set<String> OF_NAMES = Set.of("properties", "schemas", "definitions");

    private static final Method.Annotation OTHER_MEMBERS = new Method.Annotation("OtherMembers");

    private final ValueExamples examples = new ValueExamples();
    private final Scope outside;
    private final Omissions omissions;
    private final Side side;
    private final SentSchemas sent;
    private final Map<String, String> names = new HashMap<>();

    /** The number of schemas with each simple name. */
    private final Map<String, Integer> uses = new HashMap<>();

    private final Map<String, List<Node>> children;
    private final Map<String, Tag> tags = new HashMap<>();
    private final Set<String> written = new HashSet<>();

    private final boolean isExact;
    private final boolean hasBigIntegers;
    private final boolean hasGaps;
    private final boolean isXmlUsed;

    /** Named types that were met deep within others: references may form chains of any length. */
    private final Deque<Runnable> postponed = new ArrayDeque<>();

    private int depth;

    /** The discriminator member, and its value for one record. */
    private record Tag(String member, String value) {}

    /**
     * The schemas of a document.
     *
     * @param details the options for the generated types
     */
    Schemas(Node root, Scope outside, Omissions omissions, Side side, Set<Detail> details) {
        this.side = side;
        this.isExact = details.contains(Detail.VALUES);
        this.hasBigIntegers = details.contains(Detail.BIG_INTEGERS);
        this.hasGaps = details.contains(Detail.GAPS);
        this.outside = outside;
        this.omissions = omissions;
        this.sent = new SentSchemas(root);
        this.isXmlUsed = side == Side.SERVER && Media.isXmlUsed(root);
        // Swagger 2 keeps its schemas in definitions.
        var definitions = root.at("definitions");
        var named =
                (definitions.exists() ? definitions : root.at("components").at("schemas"))
                        .members()
                        .values();
        named.stream()
                .map(each -> simple(each.name()))
                .forEach(each -> uses.merge(each, 1, Integer::sum));
        this.children = children(named);
        // Reserve the document's names first, so that an unnamed type never takes one.
        named.stream()
                .flatMap(each -> each.reached().stream())
                .filter(each -> isDeclared(Schema.of(each)))
                .forEach(each -> name(each, outside));
        tagAll(root, new HashSet<>());
    }

    /** Finds all discriminators in the document before any of their records is generated. */
    private void tagAll(Node node, Set<String> seen) {
        if (!seen.add(node.identity())) {
            return;
        }
        if (node.at("$ref").exists()) {
            node.reached().ifPresent(each -> tagAll(each, seen));
            return;
        }
        for (var joined : List.of("allOf", "oneOf", "anyOf")) {
            node.at(joined).items().forEach(each -> each.reached(omissions));
        }
        if (node.at("discriminator").exists()) {
            tag(node);
        }
        boolean hasNames = OF_NAMES.contains(node.name());
        node.members()
                .forEach(
                        (name, member) -> {
                            if (hasNames || !VALUES.contains(name)) {
                                tagAll(member, seen);
                            }
                        });
        node.items().forEach(each -> tagAll(each, seen));
    }

    /** The schemas that extend another with {@code allOf}, by the identity of their parent. */
    private static Map<String, List<Node>> children(Iterable<Node> schemas) {
        var children = new LinkedHashMap<String, List<Node>>();
        for (var schema : schemas) {
            for (var part : schema.at("allOf").items()) {
                var parent =
                        part.reached().filter(_ -> part.at("$ref").exists()).map(Node::identity);
                parent.ifPresent(
                        each -> children.computeIfAbsent(each, _ -> new ArrayList<>()).add(schema));
            }
        }
        return children;
    }

    private String name(Node schema, Scope user) {
        var target = schema.target();
        return names.computeIfAbsent(
                target.identity(),
                _ -> {
                    var last = simple(target.name());
                    var name = Names.type(uses.getOrDefault(last, 0) == 1 ? last : target.name());
                    return user.topLevelName(name, name);
                });
    }

    /** {@code Pod} of {@code io.k8s.api.core.v1.Pod}. */
    private static String simple(String name) {
        var last = name.substring(name.lastIndexOf('.') + 1);
        return last.matches("\\p{Lu}\\w*") ? last : name;
    }

    private boolean isDeclared(Schema schema) {
        return !schema.constants().isEmpty() || isChoice(schema) || isRecord(schema);
    }

    private boolean isRecord(Schema schema) {
        return schema.choices().isEmpty() && !schema.properties().isEmpty();
    }

    // --- Choices ---------------------------------------------------------------------------------

    private boolean isChoice(Schema schema) {
        var records = records(schema);
        return (schema.node().at("discriminator").exists()
                        ? !records.isEmpty()
                        : records.size() > 1)
                && records.stream().allMatch(each -> isRecord(Schema.of(each)));
    }

    /** The records of a choice: its alternatives, or all schemas that extend it. */
    private List<Node> records(Schema schema) {
        if (!schema.choices().isEmpty()) {
            var seen = new HashSet<String>();
            return schema.choices().stream()
                    .map(Schemas::unwrapped)
                    .filter(each -> seen.add(each.target().identity()))
                    .toList();
        }
        return schema.node().at("discriminator").exists()
                ? descendants(schema.node(), new HashSet<>())
                : List.of();
    }

    /** The reference in an alternative that only annotates it. */
    private static Node unwrapped(Node alternative) {
        return alternative.at("$ref").exists()
                ? alternative
                : Schema.of(alternative).same().orElse(alternative);
    }

    /** The schemas that extend one, also through others; a further discriminator has its own. */
    private List<Node> descendants(Node parent, Set<String> seen) {
        var all = new ArrayList<Node>();
        for (var child : children.getOrDefault(parent.identity(), List.of())) {
            if (seen.add(child.identity())) {
                all.add(child);
                if (!child.at("discriminator").exists()) {
                    all.addAll(descendants(child, seen));
                }
            }
        }
        return all;
    }

    /** Stores the discriminator value of each record of a choice. */
    private void tag(Node node) {
        var schema = Schema.of(node);
        if (!isChoice(schema)) {
            return;
        }
        var discriminator = schema.node().at("discriminator");
        // In Swagger 2 the discriminator is just the member's name.
        var member =
                discriminator.isMap() ? discriminator.text("propertyName") : discriminator.text();
        var values = new HashMap<String, String>();
        for (var each : discriminator.at("mapping").members().entrySet()) {
            var meant = each.getValue().text();
            values.putIfAbsent(meant.substring(meant.lastIndexOf('/') + 1), each.getKey());
        }
        for (var record : records(schema)) {
            var target = record.target();
            var value = values.getOrDefault(target.name(), ownTag(record, member));
            var tag = new Tag(member, value);
            var other = tags.putIfAbsent(target.identity(), tag);
            if (other != null && !other.equals(tag)) {
                omissions.add(
                        node,
                        "has "
                                + target.name()
                                + ", which another discriminator calls "
                                + other.value()
                                + "; only that one is known");
            }
        }
    }

    /** The value in Azure's extension, else the only one that the record allows, else its name. */
    private static String ownTag(Node record, String member) {
        var extension = record.target().at("x-ms-discriminator-value");
        if (extension.exists()) {
            return extension.text();
        }
        var property = Schema.of(record).properties().get(member);
        var constants =
                Optional.ofNullable(property)
                        .flatMap(Node::reached)
                        .map(each -> Schema.of(each).constants())
                        .orElse(List.of());
        return constants.size() == 1 ? constants.getFirst().text() : record.target().name();
    }

    // --- Types -----------------------------------------------------------------------------------

    /**
     * The type of a schema.
     *
     * @param scope the scope in which an unnamed type is declared
     * @param hint the preferred name of an unnamed type
     */
    JavaType type(Node node, Scope scope, String hint) {
        if (!node.exists() || depth > DEPTH_MAX) {
            return JavaType.ANYTHING;
        }
        depth++;
        try {
            var schema = Schema.of(node);
            boolean isReference = node.at("$ref").exists();
            var same = isReference ? Optional.<Node>empty() : schema.same();
            var type =
                    same.isPresent()
                            ? type(same.get(), scope, hint)
                            : isDeclared(schema)
                                    ? declared(schema, isReference, scope, hint)
                                    : plain(schema, scope, hint);
            return schema.isNullable() || node.isTrue("nullable") ? type.orNull() : type;
        } finally {
            while (depth == 1 && !postponed.isEmpty()) {
                postponed.remove().run();
            }
            depth--;
        }
    }

    private JavaType declared(Schema schema, boolean isReference, Scope scope, String hint) {
        var name =
                isReference || names.containsKey(schema.node().identity())
                        ? named(schema, scope)
                        : unnamed(schema, scope, hint);
        return schema.constants().isEmpty() ? JavaType.ofObject(name) : JavaType.of(name);
    }

    private String named(Schema schema, Scope scope) {
        var name = scope.use(name(schema.node(), scope));
        if (written.add(schema.node().identity())) {
            Runnable declaring = () -> outside.add(declaration(name, schema, outside));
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
        boolean isTopLevel = isChoice(schema);
        var home = isTopLevel ? outside : scope;
        var identity = schema.node().identity();
        var known = home.known(identity);
        if (known != null) {
            return isTopLevel ? scope.use(known) : known;
        }
        var wanted = Names.type(hint);
        var name =
                isTopLevel
                        ? scope.topLevelName(wanted, wanted + "Data")
                        : scope.name(wanted, wanted + "Data");
        home.know(identity, name);
        home.add(declaration(name, schema, home));
        return name;
    }

    private Declaration declaration(String name, Schema schema, Scope around) {
        if (!schema.constants().isEmpty()) {
            return new EnumType(name, schema.doc(), constants(schema));
        }
        if (isChoice(schema)) {
            return choice(name, schema, around);
        }
        var within = around.within();
        var components = components(schema, within);
        return new RecordType(
                name,
                schema.doc(),
                annotations(name, schema),
                components,
                within.declarations(),
                List.of());
    }

    private List<Method.Annotation> annotations(String name, Schema schema) {
        var all = new ArrayList<Method.Annotation>();
        var tag = tags.get(schema.node().identity());
        if (tag != null && !tag.value().equals(name)) {
            all.add(new Method.Annotation("JsonName", tag.value()));
        }
        var inXml = isXmlUsed ? XmlNames.own(schema.node()) : "";
        if (!inXml.isEmpty() && !inXml.equals(name)) {
            all.add(new Method.Annotation("XmlName", inXml));
        }
        if (side == Side.SERVER) {
            if (schema.isClosed() && !isTooLarge(schema)) {
                all.add(new Method.Annotation("NoOtherMembers"));
            }
            Constraints.memberCount(schema.node()).ifPresent(all::add);
        }
        return all;
    }

    private static List<Constant> constants(Schema schema) {
        var taken = Names.scope();
        return schema.constants().stream()
                .map(
                        each -> {
                            var called = each.title().isBlank() ? each.text() : each.title();
                            var name = Names.freeMember(Names.constant(called), taken);
                            return new Constant(name, each.text(), each.doc());
                        })
                .toList();
    }

    private Declaration choice(String name, Schema schema, Scope around) {
        var records = distinct(schema);
        var types = new ArrayList<String>();
        for (var each : records) {
            var title = each.text("title");
            var hint = title.isBlank() ? name + (types.size() + 1) : title;
            // Not by type(), which would take a child that adds nothing for its parent.
            types.add(declared(Schema.of(each), each.at("$ref").exists(), around, hint).text());
        }
        return new ChoiceType(name, schema.doc(), discriminator(schema, records), types);
    }

    /** The records of a choice, without those that repeat a discriminator value. */
    private List<Node> distinct(Schema schema) {
        var distinct = new LinkedHashMap<String, Node>();
        for (var record : records(schema)) {
            var identity = record.target().identity();
            var tag = tags.get(identity);
            var other = distinct.putIfAbsent(tag == null ? identity : tag.value(), record);
            if (other != null && tag != null) {
                omissions.add(
                        schema.node(),
                        "has %s and %s, which are both called %s; only the first is known"
                                .formatted(
                                        other.target().name(),
                                        record.target().name(),
                                        tag.value()));
            }
        }
        return List.copyOf(distinct.values());
    }

    /** The discriminator member; empty if the records are distinguished by their properties. */
    private String discriminator(Schema schema, List<Node> records) {
        var members =
                records.stream()
                        .map(each -> tags.get(each.target().identity()))
                        .map(tag -> tag == null ? "" : tag.member())
                        .distinct()
                        .toList();
        if (members.size() > 1 && !schema.node().at("discriminator").exists()) {
            omissions.add(
                    schema.node(),
                    "has records that another choice tells apart by a member, which they lack"
                            + " here");
            return "";
        }
        return members.getFirst();
    }

    private List<Component> components(Schema schema, Scope within) {
        var taken = Names.scope();
        var required = schema.required();
        var tag = tags.get(schema.node().identity());
        var inXml =
                isXmlUsed ? XmlNames.of(schema.properties()) : Map.<String, Method.Annotation>of();
        var components = new ArrayList<Component>();
        for (var each : first(schema).entrySet()) {
            var wireName = each.getKey();
            var property = each.getValue();
            if (tag != null && tag.member().equals(wireName)) {
                continue;
            }
            var type = withoutRepeats(property, partType(property, within, wireName));
            var limits = new ArrayList<>(constraints(property, type));
            Optional.ofNullable(inXml.get(wireName)).ifPresent(limits::add);
            if (!sent.contains(schema)) {
                limits.remove(Constraints.CLAMPED);
            }
            if (side == Side.SERVER) {
                limits.addAll(examples.of(property, schema, wireName, type));
            }
            boolean isRequired = required.contains(wireName) && !isOneWay(property) && !hasGaps;
            if (!type.nullable() && (!isRequired || takesNull(type))) {
                limits.add(Component.OMIT_NULL);
            }
            var name = Names.freeMember(Names.member(wireName), taken);
            var doc = property.reached().map(Schema::of).map(Schema::doc).orElse("");
            components.add(
                    new Component(name, wireName, isRequired ? type : type.orNull(), limits, doc));
        }
        if (isTooLarge(schema)) {
            components.add(others(JavaType.ANYTHING, taken));
        } else {
            schema.otherMembers()
                    .map(each -> partType(each, within, Names.singular("other")))
                    .map(each -> others(each, taken))
                    .ifPresent(components::add);
        }
        return components;
    }

    private static boolean isTooLarge(Schema schema) {
        int others = schema.otherMembers().isPresent() ? 1 : 0;
        return schema.properties().size() + others > COMPONENTS_MAX;
    }

    /** The properties that become components: as many as fit in a record next to a map. */
    private Map<String, Node> first(Schema schema) {
        var all = schema.properties();
        if (!isTooLarge(schema)) {
            return all;
        }
        var first = new LinkedHashMap<String, Node>();
        all.forEach(
                (name, property) -> {
                    if (first.size() < COMPONENTS_MAX - 1) {
                        first.put(name, property);
                    }
                });
        omissions.add(
                schema.node(),
                "has "
                        + all.size()
                        + " properties, more than a record: those after "
                        + first.lastEntry().getKey()
                        + " are in a map");
        return first;
    }

    /**
     * The type of a record component. A broken reference becomes any JSON, because other types may
     * already use the record.
     */
    private JavaType partType(Node part, Scope within, String name) {
        try {
            return type(part, within, name);
        } catch (DocumentProblem lost) {
            omissions.add(part, "is any JSON", lost);
            return JavaType.ANYTHING;
        }
    }

    /** In a service, a list of unique items is a set, so that duplicates are rejected. */
    private JavaType withoutRepeats(Node property, JavaType type) {
        boolean isSet =
                side == Side.SERVER
                        && type.text().startsWith("List<")
                        && property.reached()
                                .map(Schema::limited)
                                .filter(each -> each.isTrue("uniqueItems"))
                                .isPresent();
        return isSet ? type.asSet() : type;
    }

    /**
     * Whether a required property is absent from what this side reads, such as a generated id in a
     * request or a password in a response.
     */
    private boolean isOneWay(Node property) {
        var other = side == Side.SERVER ? "readOnly" : "writeOnly";
        return property.isTrue(other)
                || property.reached().filter(each -> each.isTrue(other)).isPresent();
    }

    /** Whether a server would read null as an empty value, unless {@code OmitNull} forbids it. */
    private boolean takesNull(JavaType type) {
        var text = type.text();
        return side == Side.SERVER && (text.matches("(List|Set|Map)<.*") || text.equals("byte[]"));
    }

    private static Component others(JavaType values, Set<String> taken) {
        var name = Names.freeMember("others", taken);
        var type = values.in("java.util.Map", "String, ");
        return new Component(name, name, type, List.of(OTHER_MEMBERS), "all other members");
    }

    /** Stores the example of a response for its schema. */
    void exemplify(Node schema, Node media) {
        examples.add(schema, media);
    }

    /** The result type of a file; with name, media type and size if exact values were requested. */
    JavaType file() {
        // Fully qualified, because documents have schemas of that name.
        return isExact
                ? JavaType.of("io.doudou.service.Download")
                : JavaType.imported("java.io.InputStream");
    }

    /** The constraints of a value, which only the server checks. */
    List<Method.Annotation> constraints(Node schema, JavaType type) {
        return side == Side.SERVER ? Constraints.of(schema, type) : List.of();
    }

    private JavaType plain(Schema schema, Scope scope, String hint) {
        var choices = schema.choices();
        if (choices.size() == 1) {
            return type(choices.getFirst(), scope, hint);
        }
        if (!choices.isEmpty()) {
            return common(schema, choices);
        }
        if (schema.type().isEmpty() && !schema.parts().isEmpty()) {
            return type(schema.parts().getFirst(), scope, hint);
        }
        return switch (schema.type()) {
            case "array" -> {
                var items = schema.node().at("items");
                var element = type(items, scope, Names.singular(hint));
                yield element.limited(constraints(items, element)).in("java.util.List");
            }
            case "string" -> text(schema.format());
            case "boolean" -> JavaType.of("boolean");
            case "integer" -> whole(schema);
            case "number" -> number(schema.format());
            case "object" -> map(schema.node().at("additionalProperties"), scope, hint);
            default -> {
                var values = schema.node().at("additionalProperties");
                yield values.exists() ? map(values, scope, hint) : JavaType.ANYTHING;
            }
        };
    }

    /** The common type of alternatives that are all strings or all numbers; otherwise any JSON. */
    private JavaType common(Schema schema, List<Node> choices) {
        var types =
                choices.stream()
                        .map(Schema::of)
                        .map(each -> each.type().isEmpty() ? schema.type() : each.type())
                        .collect(Collectors.toSet());
        boolean isPlain =
                choices.stream().map(Schema::of).allMatch(each -> each.choices().isEmpty());
        if (isPlain && types.equals(Set.of("string"))) {
            return JavaType.TEXT;
        }
        if (isPlain && types.equals(Set.of("integer"))) {
            return whole(schema);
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
    private JavaType whole(Schema schema) {
        if (schema.format().equals("int32")) {
            return JavaType.of("int");
        }
        boolean isLarge =
                Stream.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum")
                        .anyMatch(limit -> Constraints.isBeyondLong(schema.node().text(limit)));
        return isLarge
                        || (isExact && schema.format().equals("uint64"))
                        || (hasBigIntegers && isUnbounded(schema))
                ? JavaType.imported("java.math.BigInteger")
                : JavaType.of("long");
    }

    private static boolean isUnbounded(Schema schema) {
        var node = schema.node();
        boolean hasLeast = node.at("minimum").exists() || node.at("exclusiveMinimum").exists();
        boolean hasMost = node.at("maximum").exists() || node.at("exclusiveMaximum").exists();
        return schema.format().isEmpty() && !(hasLeast && hasMost) && !node.at("enum").exists();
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
                    JavaType.imported("java.time." + (isExact ? "OffsetDateTime" : "Instant"));
            case "date" -> JavaType.imported("java.time.LocalDate");
            case "uuid" -> JavaType.imported("java.util.UUID");
            case "byte" -> JavaType.of("byte[]");
            default -> JavaType.TEXT;
        };
    }

    private JavaType map(Node values, Scope scope, String hint) {
        var value = values.isMap() ? type(values, scope, Names.singular(hint)) : JavaType.ANYTHING;
        return value.in("java.util.Map", "String, ");
    }
}
