package io.doudou.changes;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A component, enum constant or subtype with its type: a node of the trees that are changed at
 * random.
 */
final class Declared {

    enum Kind {
        SCALAR,
        RECORD,
        ENUM,
        SEALED,
        CONSTANT
    }

    enum Wrapper {
        NONE("%s"),
        DEFAULT("%s"),
        NULLABLE("@Nullable %s"),
        OPTIONAL("Optional<%s>"),
        LIST("List<%s>"),
        MAP("Map<String, %s>");

        final String type;

        Wrapper(String type) {
            this.type = type;
        }

        boolean mayBeAbsent() {
            return this == NULLABLE || this == OPTIONAL;
        }
    }

    /** Each has the text of a default, and then values: the default's, its zero, an extreme one. */
    enum Scalar {
        INT("Integer", "7", "7", "0", "Integer.MIN_VALUE"),
        LONG("Long", "8", "8L", "0L", "Long.MAX_VALUE"),
        DOUBLE("Double", "1.5", "1.5", "0.0", "-1e300"),
        BOOLEAN("Boolean", "true", "true", "false"),
        STRING("String", "EUR", "\"EUR\"", "\"\"", "\"豆\\n\""),
        DECIMAL("BigDecimal", "2.5", "new BigDecimal(\"2.5\")", "BigDecimal.ZERO"),
        INSTANT("Instant", "1970-01-01T00:00:09Z", "Instant.ofEpochSecond(9)", "Instant.EPOCH");

        final String type;
        final String fallback;
        final List<String> values;

        Scalar(String type, String fallback, String... values) {
            this.type = type;
            this.fallback = fallback;
            this.values = List.of(values);
        }
    }

    /** The meaning, which no change alters. */
    final int id;

    final Kind kind;
    final List<Declared> parts = new ArrayList<>();
    String name;
    String typeName;
    String annotation = "";
    Wrapper wrapper = Wrapper.NONE;
    Scalar scalar = Scalar.INT;

    Declared(int id, Kind kind) {
        this.id = id;
        this.kind = kind;
        this.name = (kind == Kind.CONSTANT ? "C" : "field") + id;
        this.typeName = "T" + id + "#";
    }

    Stream<Declared> all() {
        return Stream.concat(Stream.of(this), parts.stream().flatMap(Declared::all));
    }

    Optional<Declared> partLike(Declared other) {
        return parts.stream().filter(part -> part.id == other.id).findFirst();
    }

    /** The source of its type, and of the types in it. */
    String declarations(String supertype) {
        var own =
                switch (kind) {
                    case SCALAR, CONSTANT -> "";
                    case RECORD ->
                            "record %s(%s)%s {}\n"
                                    .formatted(
                                            typeName, joined(Declared::component, ", "), supertype);
                    case ENUM ->
                            "enum %s { %s }\n".formatted(typeName, joined(part -> part.name, ", "));
                    case SEALED -> "sealed interface %s {}\n".formatted(typeName);
                };
        return own
                + joined(
                        part ->
                                part.declarations(
                                        kind == Kind.SEALED ? " implements " + typeName : ""),
                        "");
    }

    String joined(Function<Declared, String> text, String separator) {
        return parts.stream().map(text).collect(Collectors.joining(separator));
    }

    private String component() {
        var fallback = wrapper == Wrapper.DEFAULT ? "@Default(\"" + scalar.fallback + "\") " : "";
        return annotation
                + fallback
                + wrapper.type.formatted(kind == Kind.SCALAR ? scalarType() : typeName)
                + " "
                + name;
    }

    private String scalarType() {
        boolean isPrimitive =
                (wrapper == Wrapper.NONE || wrapper == Wrapper.DEFAULT)
                        && EnumSet.range(Scalar.INT, Scalar.BOOLEAN).contains(scalar);
        return isPrimitive ? scalar.name().toLowerCase(Locale.ROOT) : scalar.type;
    }
}
