package io.doudou.openapi;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A view of a schema that is the same for all OpenAPI versions, with {@code allOf} merged. */
final class Schema {

    /** The keywords that define a value's type, and do not only constrain it. */
    private static final List<String> TYPE_KEYWORDS =
            List.of(
                    "$ref",
                    "type",
                    "properties",
                    "allOf",
                    "oneOf",
                    "anyOf",
                    "enum",
                    "const",
                    "items",
                    "format",
                    "additionalProperties");

    private static final Set<String> SCALAR_TYPES =
            Set.of("string", "number", "integer", "boolean");

    private final Node node;

    private Schema(Node node) {
        this.node = node;
    }

    /** The schema, or the one that it refers to. */
    static Schema of(Node node) {
        return new Schema(node.target());
    }

    Node node() {
        return node;
    }

    String doc() {
        var description = node.text("description");
        var doc = description.isEmpty() ? node.text("title") : description;
        var numbers =
                choices().stream()
                        .map(Node::target)
                        .filter(each -> each.at("const").value().isNumber())
                        .map(each -> each.text("const") + ": " + each.text("title"))
                        .collect(Collectors.joining(", "));
        return doc.isEmpty() || numbers.isEmpty() ? doc + numbers : doc + "\n\n" + numbers;
    }

    /** The format; JSON Schema's {@code contentEncoding} counts as one. */
    String format() {
        return switch (node.text("contentEncoding")) {
            case "base64" -> "byte";
            case "binary" -> "binary";
            default -> node.text("format");
        };
    }

    /** The type other than {@code null}; empty if there is none, or several. */
    String type() {
        if (node.at("type").value() instanceof Json.Text(var only) && SCALAR_TYPES.contains(only)) {
            return only;
        }
        var types =
                Stream.concat(Stream.of(node.at("type")), node.at("type").items().stream())
                        .map(Node::text)
                        .filter(type -> !type.isEmpty() && !type.equals("null"))
                        .toList();
        if (types.size() == 1) {
            return types.getFirst();
        }
        return types.isEmpty() && node.at("items").exists() ? "array" : "";
    }

    boolean isNullable() {
        return isNullable(new HashSet<>());
    }

    private boolean isNullable(Set<String> seen) {
        if (!seen.add(node.identity())) {
            return false;
        }
        return node.isTrue("nullable")
                || node.isTrue("x-nullable")
                || node.at("type").items().stream().anyMatch(each -> each.text().equals("null"))
                || alternatives().stream()
                        .anyMatch(each -> isNull(each) || of(each).isNullable(seen));
    }

    /** OpenAPI 3.0 has no type for null, only an enum with nothing else. */
    private static boolean isNull(Node schema) {
        var constants = schema.at("enum").items();
        return schema.text("type").equals("null")
                || (!constants.isEmpty() && constants.stream().noneMatch(Node::exists));
    }

    /** The parts of {@code oneOf} or {@code anyOf}, including the one for null. */
    private List<Node> alternatives() {
        var one = node.at("oneOf").items();
        return resolvable(one.isEmpty() ? node.at("anyOf").items() : one);
    }

    /**
     * The non-null parts of {@code oneOf} or {@code anyOf}; empty if they only refine the schema's
     * own properties.
     */
    List<Node> choices() {
        var types = node.at("properties").value().members().isEmpty() ? types() : List.<Node>of();
        return types.isEmpty() || !node.mergesSchemas() || haveCommonMembers(types)
                ? types
                : List.of();
    }

    /** Whether each alternative has the members that this schema inherits. */
    private boolean haveCommonMembers(List<Node> alternatives) {
        var common = ownNames();
        return common.isEmpty()
                || alternatives.stream().allMatch(each -> of(each).ownNames().containsAll(common));
    }

    private Set<String> ownNames() {
        return merged().stream()
                .flatMap(part -> part.at("properties").value().members().keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Whether it is the other schema, or extends it. */
    boolean includes(Schema other) {
        var own = merged().stream().map(Node::identity).collect(Collectors.toSet());
        return other.merged().stream()
                .filter(each -> each.at("properties").exists())
                .allMatch(each -> own.contains(each.identity()));
    }

    /** All schemas that a value must fit: this one, and what it refers to, extends or overrides. */
    static List<Node> layers(Node schema) {
        var layers = new ArrayList<>(List.of(schema));
        var followed = new HashSet<String>();
        for (int i = 0; i < layers.size(); i++) {
            var layer = new Schema(layers.get(i));
            layers.addAll(layer.node.overridden());
            if (followed.add(layer.node.identity())) {
                layer.node.referenced().ifPresent(layers::add);
                layers.addAll(layer.parts());
                var choices = layer.choices();
                layers.addAll(choices.size() == 1 ? choices : List.of());
            }
        }
        return layers;
    }

    boolean isRecord() {
        boolean mayBeObject = !SCALAR_TYPES.contains(type());
        return mayBeObject && choices().isEmpty() && !ownNames().isEmpty();
    }

    /** The alternatives that describe a value other than null. */
    List<Node> types() {
        var alternatives = alternatives();
        return alternatives.isEmpty()
                ? alternatives
                : alternatives.stream()
                        .filter(each -> !isNull(each))
                        .filter(Schema::definesType)
                        .toList();
    }

    static boolean definesType(Node part) {
        return TYPE_KEYWORDS.stream().anyMatch(name -> part.at(name).exists());
    }

    /** The only alternative to the empty string, which forms use for an absent value. */
    static Node withoutEmptyText(Node node) {
        if (node.resolved().isEmpty()) {
            return node;
        }
        var others =
                Schema.of(node).choices().stream()
                        .filter(each -> !Schema.of(each).isEmptyText())
                        .toList();
        return others.size() == 1 ? others.getFirst() : node;
    }

    private boolean isEmptyText() {
        var texts = constants();
        return texts.size() == 1 && texts.getFirst().text().isEmpty();
    }

    /** The schema that has the constraints: the only non-null alternative, or this one. */
    static Node withConstraints(Node node) {
        var target = node.target();
        var choices = new Schema(target).choices();
        return choices.size() == 1 ? withConstraints(choices.getFirst()) : target;
    }

    /**
     * The named schema that this one only annotates. Before OpenAPI 3.1 a reference cannot have
     * siblings, so documents wrap it in an {@code allOf}.
     */
    Optional<Node> aliasTarget() {
        if (!node.at("allOf").exists()) {
            return Optional.empty();
        }
        var types = parts().stream().filter(Schema::definesType).toList();
        boolean addsKeywords =
                Stream.of(
                                "properties",
                                "required",
                                "oneOf",
                                "anyOf",
                                "enum",
                                "additionalProperties")
                        .anyMatch(name -> node.at(name).exists());
        return types.size() == 1 && types.getFirst().at("$ref").exists() && !addsKeywords
                ? Optional.of(types.getFirst())
                : Optional.empty();
    }

    List<Node> parts() {
        return resolvable(node.at("allOf").items());
    }

    /** Drops broken references, which {@link Choices} reports. */
    private static List<Node> resolvable(List<Node> parts) {
        return parts.isEmpty()
                ? parts
                : parts.stream().filter(each -> each.resolved().isPresent()).toList();
    }

    /**
     * A value of an enum.
     *
     * @param title its name in the document; may be empty
     */
    record Constant(String text, String title, String doc) {}

    /**
     * The values of a string enum; empty if it has other values, too. JSON Schema writes values
     * with titles as alternatives of one value each.
     */
    List<Constant> constants() {
        var constants = new LinkedHashMap<String, Constant>();
        texts(node).forEach(text -> constants.put(text, new Constant(text, "", "")));
        for (var each : constants.isEmpty() ? choices() : List.<Node>of()) {
            var choice = each.target();
            var texts = texts(choice);
            if (texts.isEmpty()) {
                return List.of();
            }
            boolean isConst = choice.at("const").exists();
            var title = isConst ? choice.text("title") : "";
            var doc = isConst ? choice.text("description") : "";
            texts.forEach(text -> constants.putIfAbsent(text, new Constant(text, title, doc)));
        }
        return List.copyOf(constants.values());
    }

    private static List<String> texts(Node node) {
        var one = node.at("const");
        if (!one.exists() && !node.at("enum").exists()) {
            return List.of();
        }
        var values =
                one.exists()
                        ? List.of(one)
                        : node.at("enum").items().stream().filter(Node::exists).toList();
        boolean isText = values.stream().allMatch(each -> each.value() instanceof Json.Text);
        return isText ? values.stream().map(Node::text).distinct().toList() : List.of();
    }

    /** The element schema of an array. */
    Schema items() {
        return of(node.at("items"));
    }

    /** The member that its {@code discriminator} names; empty if it has none. */
    String discriminator() {
        var discriminator = node.at("discriminator");
        // In Swagger 2 the discriminator is just the member's name.
        return discriminator.isMap() ? discriminator.text("propertyName") : discriminator.text();
    }

    /** The properties of an object, those of its {@code allOf} first. */
    Map<String, Node> properties() {
        var properties = ownProperties();
        if (!properties.isEmpty()) {
            // Alternatives next to properties describe further properties.
            var others = nestedAlternatives().stream().map(Schema::ownProperties).toList();
            if (!others.isEmpty() && isAlternativeOfParent()) {
                others.forEach(sibling -> sibling.keySet().removeAll(properties.keySet()));
            }
            MergedMembers.addAlternatives(properties, others);
        }
        return properties;
    }

    private boolean isAlternativeOfParent() {
        return merged().stream()
                .flatMap(part -> of(part).types().stream())
                .anyMatch(each -> each.target().identity().equals(node.identity()));
    }

    private List<Schema> nestedAlternatives() {
        var all = new ArrayList<>(List.of(this));
        var seen = new HashSet<>(Set.of(node.identity()));
        for (int i = 0; i < (node.mergesSchemas() ? all.size() : 1); i++) {
            all.get(i).merged().stream()
                    .flatMap(part -> of(part).types().stream())
                    .map(Schema::of)
                    .filter(each -> seen.add(each.node.identity()))
                    .forEach(all::add);
        }
        return all.subList(1, all.size());
    }

    /** The fields of a form: its properties, and those of all its alternatives. */
    Map<String, Node> fields() {
        var fields = properties();
        MergedMembers.addAlternatives(
                fields, choices().stream().map(each -> of(each).properties()).toList());
        return fields;
    }

    private Map<String, Node> ownProperties() {
        var properties = new LinkedHashMap<String, Node>();
        for (var part : merged()) {
            part.at("properties")
                    .members()
                    .forEach((name, each) -> properties.merge(name, each, MergedMembers::both));
        }
        return properties;
    }

    /** The schema of additional properties; empty if there is none. */
    Optional<Node> otherMembers() {
        return merged().stream()
                .map(part -> part.at("additionalProperties"))
                .filter(others -> others.isMap() || others.value().isTrue())
                .findFirst();
    }

    /** Whether additional properties are forbidden. */
    boolean isClosed() {
        return (parts().isEmpty() && node.text("additionalProperties").equals("false"))
                || node.text("unevaluatedProperties").equals("false");
    }

    Set<String> required() {
        return merged().stream()
                .flatMap(part -> part.at("required").items().stream())
                .map(Node::text)
                .collect(Collectors.toSet());
    }

    /** The parts of its {@code allOf} at any depth, each once, and then the schema itself. */
    List<Node> merged() {
        if (!node.at("allOf").exists()) {
            return List.of(node);
        }
        var merged = new ArrayList<Node>();
        collect(new HashSet<>(), merged);
        return Collections.unmodifiableList(merged);
    }

    private void collect(Set<String> seen, List<Node> merged) {
        if (seen.add(node.identity())) {
            parts().forEach(part -> of(part).collect(seen, merged));
            merged.add(node);
        }
    }
}
