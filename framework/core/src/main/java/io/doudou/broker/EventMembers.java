package io.doudou.broker;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.JsonParts;
import io.doudou.codec.MessageShape;
import io.doudou.codec.MessageShape.Form;
import io.doudou.fault.Malformed;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares the members of another program's JSON with those of an event's record, to tell the event
 * from an envelope or from something else. Names are compared without case and underscores, as the
 * reader does.
 *
 * @param required those that have neither a default nor an empty value
 */
record EventMembers(MessageShape shape, Set<String> known, Set<String> required) {

    /** The parts of a structured CloudEvent that a record may mean, by its names. */
    enum Fit {
        ENVELOPE,
        DATA,
        BOTH
    }

    /** The most names that a reason lists, and their length. */
    private static final int NAMES_MAX = 5;

    private static final int NAME_CHARS_MAX = 40;

    static EventMembers of(MessageShape shape) {
        return shape.derived(EventMembers.class, EventMembers::derive);
    }

    private static EventMembers derive(MessageShape shape) {
        var known = new HashSet<String>();
        var required = new HashSet<String>();
        for (var field : shape.fields()) {
            known.add(loosely(field.name()));
            if (field.isOneof()) {
                field.message().fields().forEach(each -> known.add(loosely(each.name())));
            } else if (field.cardinality() == Cardinality.ONE && !field.hasDefault()) {
                required.add(loosely(field.name()));
            }
        }
        if (shape.form() == Form.CHOICE) {
            known.add(loosely(shape.discriminator()));
        }
        return new EventMembers(shape, Set.copyOf(known), Set.copyOf(required));
    }

    /** Whether the record describes a whole CloudEvent, and not only its data. */
    boolean describes(CloudEvent event) {
        if (shape.form() == Form.CHOICE) {
            var chosen = shape.field(event.type());
            return chosen != null && of(chosen.message()).describes(event);
        }
        var hasEnvelopeMembers =
                known.contains(CloudEvent.DATA)
                        || known.contains(loosely(CloudEvent.BINARY_DATA))
                        || known.containsAll(List.of("id", "source", "type"));
        return known.contains(CloudEvent.VERSION)
                || (hasEnvelopeMembers && fits(names(event.envelope())) && !describesData(event));
    }

    /** Where both parts fit, a member that is no attribute shows that the data are meant. */
    Fit fit(CloudEvent event) {
        if (shape.form() == Form.CHOICE) {
            var chosen = shape.field(event.type());
            return chosen == null ? Fit.DATA : of(chosen.message()).fit(event);
        }
        var outer = names(event.envelope());
        if (!fits(outer) || hasNumberForText()) {
            return Fit.DATA;
        }
        if (known.contains(CloudEvent.VERSION) || !fits(dataNames(event))) {
            return Fit.ENVELOPE;
        }
        return known.stream().allMatch(name -> outer.contains(name) || CloudEvent.isOptional(name))
                ? Fit.BOTH
                : Fit.DATA;
    }

    /** An event's id is a string, though some of them look like numbers. */
    private boolean hasNumberForText() {
        return shape.fields().stream()
                .filter(field -> loosely(field.name()).equals("id"))
                .anyMatch(field ->
                        field.kind() != FieldKind.STRING && field.kind() != FieldKind.TEXT);
    }

    private static Set<String> dataNames(CloudEvent event) {
        return Optional.ofNullable(event.envelope().get(CloudEvent.DATA))
                .flatMap(EventMembers::members)
                .map(EventMembers::names)
                .orElse(Set.of());
    }

    /** Whether the data fit too, and have a member of the record that the envelope cannot fill. */
    private boolean describesData(CloudEvent event) {
        var outer = names(event.envelope());
        var inner = dataNames(event);
        return fits(inner)
                && inner.stream()
                        .filter(known::contains)
                        .anyMatch(name -> !outer.contains(name) && !CloudEvent.isOptional(name));
    }

    /**
     * Checks a body. One that is no JSON object is left to the reader.
     *
     * @param mayLackAll whether its sender is known to leave out every member that is zero
     * @param onlyOthers gets the reason when it has members, but none of the record
     * @return whether it has any member of the record
     * @throws Malformed when it is empty, or an envelope
     */
    boolean check(String topic, byte[] json, boolean mayLackAll, Consumer<String> onlyOthers) {
        if (known.isEmpty() || (shape.form() != Form.RECORD && shape.form() != Form.CHOICE)) {
            return true;
        }
        if (json.length == 0 && !mayLackAll) {
            throw new Malformed(
                    "%s: the message is empty, and so is no %s".formatted(topic, shape));
        }
        return members(json).map(members -> check(topic, members, onlyOthers)).orElse(true);
    }

    private boolean check(String topic, Map<String, byte[]> members, Consumer<String> onlyOthers) {
        var names = names(members);
        if (fits(names)) {
            return true;
        }
        refuseEnvelope(topic, names);
        var hasAny = names.stream().anyMatch(known::contains);
        if (!hasAny && !names.isEmpty() && shape.form() == Form.RECORD) {
            onlyOthers.accept(
                    "%s: the message has no member of %s, such as %s, but %s"
                            .formatted(topic, shape, first().name(), listed(members.keySet())));
        }
        return hasAny;
    }

    private boolean fits(Set<String> names) {
        return names.containsAll(required) && names.stream().anyMatch(known::contains);
    }

    private void refuseEnvelope(String topic, Set<String> names) {
        if (names.containsAll(List.of("schema", "payload")) && !known.contains("payload")) {
            throw new Malformed(
                    "%s: the message is an envelope of Kafka Connect or Debezium: receive a record Envelope(%s payload), or turn off schemas.enable in its converter"
                            .formatted(topic, shape));
        }
        var isChange =
                names.contains("op") && (names.contains("after") || names.contains("before"));
        if (isChange && !known.contains("after") && !known.contains("before")) {
            throw new Malformed(
                    "%1$s: the message is a change event of Debezium: receive a record Change(String op, Optional<%2$s> before, Optional<%2$s> after)"
                            .formatted(topic, shape));
        }
        if (names.contains(CloudEvent.VERSION) && !known.contains(CloudEvent.VERSION)) {
            throw new Malformed(
                    topic
                            + ": the message is no valid CloudEvent: it needs id, source and type,"
                            + " and the content type application/cloudevents+json");
        }
    }

    private FieldShape first() {
        return shape.fields().getFirst();
    }

    private static Optional<Map<String, byte[]>> members(byte[] json) {
        try {
            return Optional.of(JsonParts.ofObject(json));
        } catch (IllegalArgumentException noObject) {
            return Optional.empty();
        }
    }

    private static Set<String> names(Map<String, byte[]> members) {
        return members.keySet().stream().map(EventMembers::loosely).collect(Collectors.toSet());
    }

    private static String listed(Set<String> names) {
        return names.stream()
                .limit(NAMES_MAX)
                .map(name -> name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)))
                .map(Message::clean)
                .collect(Collectors.joining(", "));
    }

    private static String loosely(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
