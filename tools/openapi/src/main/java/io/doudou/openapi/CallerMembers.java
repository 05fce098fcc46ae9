package io.doudou.openapi;

import io.doudou.openapi.Declaration.ChoiceType;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Method.Annotation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides how a client's record holds each member, so that it sends only what the caller set.
 *
 * <p>A member that may be both absent and null has three states. A record that is only sent has a
 * {@code Change} for it. One that is also read keeps a plain component, which is easier to read,
 * and remembers the null in its {@code Remainder}.
 */
final class CallerMembers {

    private final Choices choices;
    private final Discriminators discriminators;
    private final SchemaUses uses;
    private final Omissions omissions;
    private final boolean allowsMissing;

    /**
     * The members of a document's records.
     *
     * @param allowsMissing whether responses may lack required members
     */
    CallerMembers(Node root, Choices choices, Omissions omissions, boolean allowsMissing) {
        this.choices = choices;
        this.discriminators = new Discriminators(choices);
        this.uses = new SchemaUses(root, choices, discriminators.overlapping());
        this.omissions = omissions;
        this.allowsMissing = allowsMissing;
    }

    /** The sealed interface of a choice between the records of these names. */
    ChoiceType choice(String name, Schema schema, List<String> records) {
        if (schema.node().at("discriminator").exists() && uses.isSent(schema)) {
            reportAssumed(schema);
        }
        var rules = new ChoiceType.Open(discriminators.mayOverlap(schema));
        return new ChoiceType(
                name, schema.doc(), discriminators.member(schema), records, Optional.of(rules));
    }

    private void reportAssumed(Schema choice) {
        var assumed =
                choices.records(choice).stream()
                        .flatMap(each -> discriminators.of(Schema.of(each)).values().stream())
                        .filter(Discriminators.Mark::isAssumed)
                        .toList();
        if (!assumed.isEmpty()) {
            omissions.add(
                    choice.node(),
                    ("has no mapping for %s, so the schema's name is sent as \"%s\": if the service"
                                    + " expects another value, set that member")
                            .formatted(
                                    assumed.stream()
                                            .map(each -> each.values().getFirst().text())
                                            .collect(Collectors.joining(", ")),
                                    assumed.getFirst().member()));
        }
    }

    boolean isSent(Schema record) {
        return uses.isSent(record);
    }

    boolean isReceived(Schema schema) {
        return uses.isReceived(schema);
    }

    /** The annotations of a record. */
    List<Annotation> annotations(Schema record) {
        return discriminators.of(record).values().stream()
                .map(Discriminators.Mark::annotation)
                .toList();
    }

    /** The properties that need a component. */
    Map<String, Node> properties(Schema record) {
        var marks = discriminators.of(record);
        var declared = record.properties();
        var all = new LinkedHashMap<String, Node>();
        marks.keySet().stream()
                .filter(each -> !declared.containsKey(each))
                .forEach(each -> all.put(each, record.node().at("properties").at(each).asText()));
        all.putAll(declared);
        if (record.otherMembers().isEmpty()) {
            // A required member without a schema may be a mistake, so it becomes optional.
            record.required().stream()
                    .sorted()
                    .forEach(
                            each -> all.putIfAbsent(each, record.node().at("properties").at(each)));
        }
        all.entrySet()
                .removeIf(each ->
                        marks.containsKey(each.getKey())
                                ? marks.get(each.getKey()).isFixed()
                                : isUnused(record, each.getValue()));
        return all;
    }

    private boolean isUnused(Schema record, Node property) {
        return (!uses.isReceived(record) && SchemaUses.has(property, "readOnly"))
                || (!uses.isSent(record) && SchemaUses.has(property, "writeOnly"));
    }

    /**
     * Gives a component its final type and annotations.
     *
     * @param plain has the type of the property's values
     */
    Component component(Schema record, Node property, Component plain) {
        var type = plain.type();
        var mark = discriminators.of(record).get(plain.wireName());
        if (mark == null ? !property.exists() : mark.isAssumed()) {
            return plain.with(type.orNull().optional(), Component.OMIT_NULL);
        }
        boolean isSent = uses.isSent(record);
        boolean isReceived = uses.isReceived(record);
        if (mark == null && isSent && SchemaUses.has(property, "readOnly")) {
            return plain.with(type.orNull().optional(), Component.NOT_SENT, Component.OMIT_NULL);
        }
        boolean isRequired =
                record.required().contains(plain.wireName()) || (mark != null && mark.isPresent());
        boolean isWriteOnly = SchemaUses.has(property, "writeOnly");
        if (isRequired && !(isReceived && (isWriteOnly || (allowsMissing && !type.nullable())))) {
            return plain;
        }
        var lenient =
                isNullable(property, type)
                        ? threeStates(record, plain)
                        : plain.with(type.orNull(), Component.OMIT_NULL);
        return isRequired && isSent ? lenient : lenient.with(lenient.type().optional());
    }

    private Component threeStates(Schema record, Component plain) {
        if (uses.needsRemainder(record)) {
            return plain.with(plain.type(), Component.NULL_IF_SET);
        }
        if (uses.isParameter(record)) {
            return plain.with(plain.type(), Component.OMIT_NULL);
        }
        return uses.isSent(record) ? plain.with(plain.type().wrappedIn(JavaType.CHANGE)) : plain;
    }

    /** Alternatives without a common Java type are any JSON, which does not make null valid. */
    private static boolean isNullable(Node property, JavaType type) {
        var mixed = property.resolved().map(Schema::of).filter(each -> each.choices().size() > 1);
        return type.nullable()
                && (mixed.isEmpty() || mixed.get().isNullable() || property.isTrue("nullable"));
    }

    boolean hasRemainder(Schema record) {
        return uses.needsRemainder(record);
    }

    /** The last component of a record that {@link #hasRemainder}. */
    static Component remainder(Set<String> taken) {
        var name = Names.uniqueMember("remainder", taken);
        var doc = "the nulls and unknown values that were received, which are sent back";
        return new Component(name, name, JavaType.REMAINDER, List.of(), doc);
    }
}
