package io.doudou.changes;

import io.doudou.changes.Change.Side;
import io.doudou.changes.Declared.Wrapper;

import java.util.List;
import java.util.SplittableRandom;

/** A random value as Java source. Its parts depend on their meaning, not on names or positions. */
record Sample(long seed) {

    private static final String IMPOSSIBLE = "?";

    /**
     * The value that the writer sends, in the reader's types; {@link Side#NONE} if they cannot hold
     * it.
     */
    String seenBy(Declared reader, Declared writer) {
        var source = value(reader, writer);
        return source.contains(IMPOSSIBLE) ? Side.NONE : source;
    }

    private String value(Declared reader, Declared writer) {
        return switch (reader.kind) {
            case SCALAR ->
                    reader.scalar == writer.scalar
                            ? pick(writer.scalar.values, writer.id)
                            : IMPOSSIBLE;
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
        var chosen = pick(writer.parts, writer.id);
        return reader.partLike(chosen).map(part -> value(part, chosen)).orElse(IMPOSSIBLE);
    }

    private String component(Declared reader, Declared writtenRecord) {
        var writer = writtenRecord.partLike(reader).orElse(null);
        boolean isEmpty = pick(List.of(true, false, false), -reader.id);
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
                                    .formatted(value, new Sample(~seed).value(reader, writer));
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
