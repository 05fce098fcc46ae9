package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.openapi.Method.Annotation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The document's examples of single values, which a generated service returns. */
final class ValueExamples {

    /** For formats that have no type in Java. */
    private static final Map<String, String> FORMATS =
            Map.of(
                    "uri", "https://example.com",
                    "hostname", "example.com",
                    "ipv4", "192.0.2.1",
                    "ipv6", "2001:db8::1",
                    "time", "09:30:00Z",
                    "duration", "PT15M");

    /** The types that allow more values than an {@code enum} or {@code const} of their schema. */
    private static final String PLAIN = "(?i)string|int|integer|long|double|float|boolean";

    /** Examples of whole responses by the identity of their schema. */
    private final Map<String, Node> responseExamples = new HashMap<>();

    private final Omissions omissions;

    ValueExamples(Omissions omissions) {
        this.omissions = omissions;
    }

    /** Stores the example next to a schema; the example of an array is used for its element. */
    void add(Node schema, Node media) {
        if (!schema.exists()) {
            return;
        }
        var named = media.at("examples").members().values().stream().findFirst();
        var value =
                named.flatMap(Node::resolved)
                        .map(each -> each.at("value"))
                        .orElse(media.at("example"));
        var target = schema.resolved();
        var seen = new HashSet<String>(); // A list may contain itself.
        while (target.isPresent()
                && target.get().at("items").exists()
                && seen.add(target.get().identity())) {
            value = value.items().stream().findFirst().orElse(value);
            target = target.get().at("items").resolved();
        }
        if (target.isPresent() && value.isMap()) {
            responseExamples.putIfAbsent(target.get().identity(), value);
        }
    }

    /** The annotation for a property; none without an example that fits its type. */
    List<Annotation> of(Node property, Schema owner, String name, JavaType type) {
        var values = SchemaValues.of(property);
        report(values, type);
        var stated = new ArrayList<>(values.examples());
        SchemaValues.of(owner.node()).examples().forEach(each -> stated.add(each.at(name)));
        var implied = new ArrayList<Node>();
        Optional.ofNullable(responseExamples.get(owner.node().identity()))
                .ifPresent(each -> implied.add(each.at(name)));
        if (type.neverNull().text().matches(PLAIN)) {
            implied.addAll(values.at("enum").items());
            implied.add(values.at("const"));
        }
        return first(stated, values, type)
                .or(() -> type.isObject() ? Optional.empty() : first(implied, values, type))
                .or(() -> ofFormat(property, type))
                .map(text -> List.of(new Annotation("Example", text)))
                .orElse(List.of());
    }

    /** The annotation for a parameter or form field, from its schema. */
    List<Annotation> ofParameter(Node schema, JavaType type) {
        var values = SchemaValues.of(schema);
        report(values, type);
        return first(type.isObject() ? List.of() : values.examples(), values, type)
                .map(text -> List.of(new Annotation("Example", text)))
                .orElse(List.of());
    }

    /** The examples of an object are kept by its components. */
    private void report(SchemaValues values, JavaType type) {
        var all = values.examples();
        if (type.isObject()
                || all.stream().allMatch(each -> each.value().equals(new Json.Text("")))) {
            return;
        }
        if (first(all, values, type).isEmpty()) {
            omissions.add(all.getFirst(), "is left out: it does not fit the type of its schema");
        } else if (all.size() > 1) {
            omissions.add(values.at("examples"), "is cut to one: a value has a single @Example");
        }
    }

    private static Optional<String> first(List<Node> all, SchemaValues values, JavaType type) {
        boolean isStructure = type.isObject() || type.text().contains("<");
        return all.stream()
                .map(each ->
                        isStructure
                                ? SchemaValues.structure(each, type)
                                : values.scalar(each, type))
                .flatMap(Optional::stream)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    private static Optional<String> ofFormat(Node property, JavaType type) {
        return type.neverNull().text().equals("String")
                ? Optional.ofNullable(FORMATS.get(Schema.of(property).format()))
                : Optional.empty();
    }
}
