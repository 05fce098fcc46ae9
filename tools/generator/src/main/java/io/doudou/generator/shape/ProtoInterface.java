package io.doudou.generator.shape;

import io.doudou.generator.shape.Shapes.Message;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One service or topic interface: its message descriptors and its current field-number file.
 *
 * @param name the simple name of the interface
 * @param file its field-number file, which says which names are published
 * @param lock the same, or with the numbers of the contract
 */
public record ProtoInterface(String name, Shapes shapes, NumberLock file, NumberLock lock) {

    /**
     * A fingerprint for each message and enum, ignoring protobuf's well-known types. Messages with
     * the same name and fingerprint are the same message, even in different interfaces.
     */
    Map<String, String> fingerprints() {
        var fingerprints = new LinkedHashMap<String, String>();
        shapes.enums().forEach(each -> fingerprints.put(each.name(), each.owner()));
        var messages =
                shapes.messages().stream()
                        .filter(each -> !each.isWellKnown())
                        .collect(Collectors.toMap(Message::name, each -> each));
        shapes.messages().stream()
                .filter(each -> messages.containsKey(each.name()))
                .forEach(each -> fingerprints.put(each.name(), fingerprint(each, messages)));
        return fingerprints;
    }

    /**
     * The Java type of a message. Generated wrappers have none and are equal when name and fields
     * are.
     */
    private String fingerprint(Message message, Map<String, Message> messages) {
        if (!message.owner().isEmpty()) {
            return message.owner();
        }
        var fingerprints = new StringBuilder(message.name());
        for (var field : message.fields()) {
            var fieldMessage = messages.get(field.type());
            fingerprints.append(' ').append(field.cardinality()).append(' ').append(field.kind());
            var type = fieldMessage == null ? enumOf(field) : fingerprint(fieldMessage, messages);
            fingerprints.append('(').append(type).append(')');
        }
        return fingerprints.toString();
    }

    private String enumOf(Field field) {
        return shapes.enums().stream()
                .filter(each -> each.name().equals(field.type()))
                .map(Shapes.EnumDescriptor::owner)
                .findFirst()
                .orElse(field.type());
    }
}
