package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Matching.Operation;
import io.doudou.contract.Block;
import io.doudou.contract.Use;
import io.doudou.contract.Words;

import java.util.List;
import java.util.Optional;

/**
 * A method of a topic, which may share that topic with methods of other kinds. Kinds behave like
 * the constants of an enum: a subscriber makes a dead letter of one that it does not know.
 *
 * @param kind empty for the method without one
 */
record EventKind(String topic, String kind) {

    private static final String SEPARATOR = ";kind=";

    static EventKind of(Block block) {
        var name = block.name();
        int end = name.lastIndexOf(SEPARATOR);
        return end < 0
                ? new EventKind(name, "")
                : new EventKind(name.substring(0, end), name.substring(end + SEPARATOR.length()));
    }

    /** The break of a new kind in a topic that had only others. */
    static Optional<Break> added(Operation added, List<Operation> earlier) {
        var name = added.block().name();
        var others = sharingTopic(added, earlier);
        if (others.isEmpty() || others.stream().anyMatch(it -> it.block().name().equals(name))) {
            return Optional.empty();
        }
        return Optional.of(
                new Break(
                        name,
                        "is a new kind of event",
                        "",
                        Direction.OLD_READERS,
                        others.stream().map(it -> Use.of(it.section(), it.block())).toList(),
                        added.location()));
    }

    /** The methods that have the topic of this operation; none if it is no topic. */
    static List<Operation> sharingTopic(Operation one, List<Operation> all) {
        return all.stream()
                .filter(it -> isTopic(one) && isTopic(it))
                .filter(it -> of(it.block()).topic.equals(of(one.block()).topic))
                .toList();
    }

    private static boolean isTopic(Operation operation) {
        return operation.block().kind() == Block.Kind.TOPIC;
    }

    /** The Java text that declares it. */
    String annotation() {
        return kind.isEmpty()
                ? "@Topic(" + Words.quoted(topic) + ")"
                : "@Topic(value = %s, kind = %s)"
                        .formatted(Words.quoted(topic), Words.quoted(kind));
    }
}
