package io.doudou.generator.model;

import java.util.List;

/** A user-defined type of a service: a record, an enum or a sealed interface of records. */
public sealed interface Declaration {

    /** The schema name, unique within the service: {@code User}, {@code PageOfUser}. */
    String name();

    JavaName javaName();

    /** The doc comment as plain text; empty if there is none. */
    String doc();

    /**
     * A record.
     *
     * @param arguments its type arguments; empty unless it is generic
     * @param hasConstructor whether it has an explicit canonical constructor, which may reject
     *     values
     * @param invariants constraints on the record as a whole
     * @param closed whether unknown JSON members in requests are rejected
     * @param memberCount the allowed number of JSON members
     * @param xmlName the default name of its XML element
     * @param foreign its rules for another service's JSON
     */
    record RecordType(
            String name,
            JavaName javaName,
            List<TypeUse> arguments,
            String doc,
            List<Component> components,
            boolean hasConstructor,
            List<Invariant> invariants,
            boolean closed,
            Limit.Length memberCount,
            String xmlName,
            ForeignRules foreign,
            Origin origin)
            implements Declaration {

        /** Any number of members. */
        public static final Limit.Length ANY_COUNT = new Limit.Length(0, Integer.MAX_VALUE);

        /** A record without record-level annotations. */
        public RecordType(
                String name,
                JavaName javaName,
                List<TypeUse> arguments,
                String doc,
                List<Component> components,
                boolean hasConstructor,
                Origin origin) {
            this(
                    name,
                    javaName,
                    arguments,
                    doc,
                    components,
                    hasConstructor,
                    List.of(),
                    false,
                    ANY_COUNT,
                    name,
                    ForeignRules.NONE,
                    origin);
        }

        public RecordType {
            invariants = List.copyOf(invariants);
            arguments = List.copyOf(arguments);
            components = List.copyOf(components);
        }
    }

    /**
     * An enum, serialized as the names of its constants.
     *
     * @param unknown the fallback constant for unknown names; empty if they are rejected
     * @param isOpen whether that constant has {@code @NotSent}
     * @param isNumbered whether it is an {@code OpenEnum}, which holds every number
     */
    record EnumType(
            String name,
            JavaName javaName,
            String doc,
            List<Constant> constants,
            String unknown,
            boolean isOpen,
            boolean isNumbered)
            implements Declaration {

        /** An enum whose constants may all be sent. */
        public EnumType(
                String name,
                JavaName javaName,
                String doc,
                List<Constant> constants,
                String unknown) {
            this(name, javaName, doc, constants, unknown, false, false);
        }

        public EnumType {
            constants = List.copyOf(constants);
        }
    }

    /**
     * One constant of an enum with its comment.
     *
     * @param name in Java
     * @param wireName in JSON
     */
    record Constant(String name, String wireName, Wire wire, String doc) {

        /** A constant with the same name in Java and JSON. */
        public Constant(String name, Wire wire, String doc) {
            this(name, name, wire, doc);
        }
    }

    /**
     * A sealed interface of records. The JSON field {@link #discriminator} identifies the record;
     * if that name is empty, the record is chosen by the members of the object.
     *
     * @param arguments its type arguments; empty unless it is generic
     * @param variants its records, including those of nested sealed interfaces
     * @param unknown its records with {@code @IfUnknown}, which are no variants; the first is read,
     *     the others belong to nested sealed interfaces
     * @param mayOverlap whether it has {@code @AnyOf}
     */
    record ChoiceType(
            String name,
            JavaName javaName,
            List<TypeUse> arguments,
            String doc,
            String discriminator,
            List<Variant> variants,
            List<Type.RecordRef> unknown,
            boolean mayOverlap,
            Origin origin)
            implements Declaration {

        /** A sealed interface that knows all its records. */
        public ChoiceType(
                String name,
                JavaName javaName,
                List<TypeUse> arguments,
                String doc,
                String discriminator,
                List<Variant> variants,
                Origin origin) {
            this(name, javaName, arguments, doc, discriminator, variants, List.of(), false, origin);
        }

        public ChoiceType {
            unknown = List.copyOf(unknown);
            arguments = List.copyOf(arguments);
            variants = List.copyOf(variants);
        }

        /** Whether the record is one of its alternatives. */
        public boolean permits(RecordType record) {
            return variants.stream().anyMatch(shape -> shape.type().name().equals(record.name()));
        }
    }

    /**
     * One record of a sealed interface.
     *
     * @param tag the value of the discriminator
     */
    record Variant(String tag, Type.RecordRef type) {}
}
