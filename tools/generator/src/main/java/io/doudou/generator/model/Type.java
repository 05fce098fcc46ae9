package io.doudou.generator.model;

import java.util.List;
import java.util.stream.Stream;

/** The type of a value, reduced to what matters for serialization and generated code. */
public sealed interface Type {

    /** Whether a value is always serialized as a single scalar. */
    default boolean isScalar() {
        return this instanceof Scalar || this instanceof EnumRef;
    }

    /** Whether it is a scalar of that kind. */
    default boolean is(ScalarKind kind) {
        return this instanceof Scalar scalar && scalar.kind() == kind;
    }

    /** Whether JSON's null is one of its values, and so cannot stand for an absent one. */
    default boolean holdsNull() {
        return this instanceof Anything any && any.wellKnown().equals("Value");
    }

    /** Whether it is a scalar that has another type in Java. */
    default boolean isWrapped() {
        return this instanceof Scalar scalar && !scalar.wrappers().isEmpty();
    }

    /** Whether it is a scalar of that kind in Java too. */
    default boolean isPlain(ScalarKind kind) {
        return is(kind) && !isWrapped();
    }

    default boolean isPrimitive() {
        return this instanceof Scalar scalar && scalar.primitive();
    }

    /**
     * A scalar, which can also be a query value, a form field or a header.
     *
     * @param primitive whether the Java type is {@code int} rather than {@code Integer}
     * @param quoted whether the number is a string in JSON
     * @param wrappers the Java types that stand for it, from the inside out. Only Java code sees
     *     them: documents, contracts and tables have the kind.
     */
    record Scalar(ScalarKind kind, boolean primitive, boolean quoted, List<Wrapper> wrappers)
            implements Type {

        public Scalar {
            wrappers = List.copyOf(wrappers);
        }

        public Scalar(ScalarKind kind, boolean primitive) {
            this(kind, primitive, false);
        }

        public Scalar(ScalarKind kind, boolean primitive, boolean quoted) {
            this(kind, primitive, quoted, List.of());
        }

        /** The scalar as a further Java type stands for it. */
        public Scalar within(Wrapper outer) {
            return new Scalar(
                    kind,
                    false,
                    quoted,
                    Stream.concat(wrappers.stream(), Stream.of(outer)).toList());
        }

        /** The scalar inside of only so many of its wrappers. */
        public Scalar upTo(int count) {
            return new Scalar(kind, false, quoted, wrappers.subList(0, count));
        }

        /** The type as part of generated names: {@code Int}, {@code Integer}, {@code LongText}. */
        public String label() {
            var name = isWrapped() ? wrappers.getLast().type().simpleName() : plainLabel();
            return quoted ? name + "Text" : name;
        }

        private String plainLabel() {
            return switch (kind) {
                case BYTES -> "Bytes";
                case CLAMPED_LONG -> "ClampedLong";
                case INT -> primitive ? "Int" : "Integer";
                case CHAR -> primitive ? "Char" : "Character";
                default -> kind.javaName().substring(kind.javaName().lastIndexOf('.') + 1);
            };
        }
    }

    /** A reference by name to a type in {@link Service#declarations}. */
    sealed interface Reference extends Type {
        String name();
    }

    /** An enum; a scalar too. */
    record EnumRef(String name) implements Reference {}

    /** A record, with its type arguments resolved. */
    record RecordRef(String name) implements Reference {}

    /** A sealed interface of records. */
    record ChoiceRef(String name) implements Reference {}

    /** A list, set or array; an array in JSON. */
    sealed interface Sequence extends Type {
        TypeUse element();
    }

    /** A {@code List}, or a {@code Collection}, which is read as one. */
    record ListOf(TypeUse element, boolean isCollection) implements Sequence {

        public ListOf(TypeUse element) {
            this(element, false);
        }
    }

    /** A {@code Set}, which keeps its order. */
    record SetOf(TypeUse element) implements Sequence {}

    /** An array; but {@code byte[]} is {@link ScalarKind#BYTES}. */
    record ArrayOf(TypeUse element) implements Sequence {}

    /** A {@code Map}, whose keys are scalars. */
    record MapOf(Type key, TypeUse value) implements Type {

        public MapOf(TypeUse value) {
            this(new Scalar(ScalarKind.STRING, false), value);
        }

        public boolean hasStringKeys() {
            return key.isPlain(ScalarKind.STRING);
        }
    }

    /** An {@code Optional}, {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}. */
    record OptionalOf(TypeUse value, Holder holder) implements Type {

        /** Which of Java's four classes holds the value. */
        public enum Holder {
            OPTIONAL,
            OPTIONAL_INT,
            OPTIONAL_LONG,
            OPTIONAL_DOUBLE
        }
    }

    /** A {@code Change}: a record component that tells "missing" from every value, even null. */
    record ChangeOf(TypeUse value) implements Type {}

    /**
     * Any JSON value.
     *
     * @param wellKnown {@code Struct}, {@code ListValue} or {@code Value}; empty for an {@code
     *     Object}
     */
    record Anything(String wellKnown) implements Type {

        /** The package of those types. */
        public static final String PACKAGE = "io.doudou.wellknown";

        public Anything() {
            this("");
        }

        public boolean isWellKnown() {
            return !wellKnown.isEmpty();
        }
    }

    /** An {@code InputStream}: a raw body. */
    record Raw() implements Type {}

    /** An uploaded file. */
    record Upload() implements Type {}

    /** A file to download. */
    record Download() implements Type {}

    /** A {@code Source}: a stream of values. */
    record StreamOf(TypeUse element) implements Type {}

    /** The result of a {@code void} method. */
    record Nothing() implements Type {}
}
