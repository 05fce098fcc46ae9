package io.doudou.changes;

import io.doudou.changes.Change.Side;
import io.doudou.changes.Declared.Wrapper;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random value as Java source. Its parts depend on their meaning, not on names or positions.
 *
 * @param path the ids of the parts that it contains, down to an edited one
 * @param variant the value of that one: absent or empty for 0, else counted from the last
 */
record Sample(long seed, List<Integer> path, int variant) {

    private static final String IMPOSSIBLE = "?";

    private static final int VARIANTS = 3;

    /** Samples in which an edited part is absent, has an extreme value, and an ordinary one. */
    static Stream<Sample> reaching(List<Integer> path, Random random) {
        return IntStream.range(0, VARIANTS)
                .mapToObj(variant -> new Sample(random.nextLong(), path, variant));
    }

    /**
     * The value that the writer sends, in the reader's types; {@link Side#NONE} if they cannot hold
     * it, or if it loses a component that the old version has.
     */
    String seenBy(Declared reader, Declared writer, boolean isReaderOld) {
        var source = value(reader, writer);
        boolean isLost =
                isReaderOld ? losesComponent(reader, writer) : losesComponent(writer, reader);
        return source.contains(IMPOSSIBLE) || isLost ? Side.NONE : source;
    }

    private boolean losesComponent(Declared old, Declared now) {
        return old.parts.stream()
                .filter(part -> path.contains(part.id))
                .anyMatch(part ->
                        now.partLike(part)
                                .map(same -> losesComponent(part, same))
                                .orElse(old.kind == Declared.Kind.RECORD));
    }

    private String scalar(Declared reader, Declared writer) {
        var values = writer.scalar.values;
        var value =
                writer.id == path.getLast()
                        ? values.get(Math.floorMod(-variant, values.size()))
                        : pick(values, writer.id);
        if (reader.scalar == Declared.Scalar.LONG && writer.scalar == Declared.Scalar.INT) {
            return "(long) " + value;
        }
        return reader.scalar == writer.scalar ? value : IMPOSSIBLE;
    }

    private String value(Declared reader, Declared writer) {
        return switch (reader.kind) {
            case SCALAR -> scalar(reader, writer);
            case CONSTANT -> reader.name;
            case ENUM -> reader.typeName + "." + choice(reader, writer);
            case SEALED -> choice(reader, writer);
            case RECORD ->
                    "new %s(%s)"
                            .formatted(
                                    reader.typeName,
                                    reader.joined(part -> component(part, writer), ", "));
        };
    }

    private String choice(Declared reader, Declared writer) {
        var chosen =
                writer.parts.stream()
                        .filter(part -> path.contains(part.id))
                        .findFirst()
                        .orElse(pick(writer.parts, writer.id));
        return reader.partLike(chosen).map(part -> value(part, chosen)).orElse(IMPOSSIBLE);
    }

    private String component(Declared reader, Declared writtenRecord) {
        var writer = writtenRecord.partLike(reader).orElse(null);
        boolean isEmpty =
                path.contains(reader.id)
                        ? reader.id == path.getLast() && variant == 0
                        : pick(List.of(true, false, false), -reader.id);
        if (writer == null || (isEmpty && writer.wrapper.mayBeAbsent())) {
            return absent(reader);
        }
        if (reader.wrapper != writer.wrapper && (isCollection(reader) || isCollection(writer))) {
            return IMPOSSIBLE;
        }
        var value = value(reader, writer);
        return switch (reader.wrapper) {
            case NONE, DEFAULT, NULLABLE -> value;
            case OPTIONAL -> "Optional.of(" + value + ")";
            case LIST ->
                    isEmpty
                            ? "List.of()"
                            : "List.of(%s, %s)"
                                    .formatted(
                                            value,
                                            new Sample(~seed, path, variant).value(reader, writer));
            case MAP -> isEmpty ? "Map.of()" : "Map.of(\"k\", " + value + ")";
        };
    }

    private static boolean isCollection(Declared component) {
        return component.wrapper == Wrapper.LIST || component.wrapper == Wrapper.MAP;
    }

    private static String absent(Declared reader) {
        return switch (reader.wrapper) {
            case NULLABLE -> "null";
            case OPTIONAL -> "Optional.empty()";
            case DEFAULT -> reader.scalar.values.getFirst();
            case NONE, LIST, MAP -> IMPOSSIBLE;
        };
    }

    private <T> T pick(List<T> choices, int id) {
        return choices.get(new SplittableRandom(seed + id).nextInt(choices.size()));
    }
}
