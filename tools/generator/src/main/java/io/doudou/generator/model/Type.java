package io.doudou.generator.model;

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

    default boolean isPrimitive() {
        return this instanceof Scalar scalar && scalar.primitive();
    }

    /**
     * A scalar, which can also be a query value, a form field or a header.
     *
     * @param primitive whether the Java type is {@code int} rather than {@code Integer}
     * @param quoted whether the number is a string in JSON
     */
    record Scalar(ScalarKind kind, boolean primitive, boolean quoted) implements Type {
        public Scalar(ScalarKind kind, boolean primitive) {
            this(kind, primitive, false);
        }

        /** The type as part of generated names: {@code Int}, {@code Integer}, {@code LongText}. */
        public String label() {
            return quoted ? plainLabel() + "Text" : plainLabel();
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
            return key.is(ScalarKind.STRING);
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
