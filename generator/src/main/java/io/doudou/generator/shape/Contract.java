package io.doudou.generator.shape;

import io.doudou.generator.shape.Shapes.Message;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One service or topic interface: its message descriptors and its current field-number file.
 *
 * @param name the simple name of the interface
 */
public record Contract(String name, Shapes shapes, NumberLock lock) {

    /**
     * A fingerprint for each message and enum, ignoring protobuf's well-known types. Messages with
     * the same name and fingerprint are the same message, even in different interfaces.
     */
    Map<String, String> marks() {
        var marks = new LinkedHashMap<String, String>();
        shapes.enums().forEach(each -> marks.put(each.name(), each.owner()));
        var messages =
                shapes.messages().stream()
                        .filter(each -> !each.isWellKnown())
                        .collect(Collectors.toMap(Message::name, each -> each));
        shapes.messages().stream()
                .filter(each -> messages.containsKey(each.name()))
                .forEach(each -> marks.put(each.name(), mark(each, messages)));
        return marks;
    }

    /**
     * The Java type of a message. Generated wrappers have none and are equal when name and fields
     * are.
     */
    private String mark(Message message, Map<String, Message> messages) {
        if (!message.owner().isEmpty()) {
            return message.owner();
        }
        var marks = new StringBuilder(message.name());
        for (var field : message.fields()) {
            var of = messages.get(field.type());
            marks.append(' ').append(field.count()).append(' ').append(field.kind());
            marks.append('(').append(of == null ? enumOf(field) : mark(of, messages)).append(')');
        }
        return marks.toString();
    }

    private String enumOf(Field field) {
        return shapes.enums().stream()
                .filter(each -> each.name().equals(field.type()))
                .map(Shapes.Constants::owner)
                .findFirst()
                .orElse(field.type());
    }
}
