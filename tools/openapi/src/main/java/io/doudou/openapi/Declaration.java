package io.doudou.openapi;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A generated type: a record, an enum, or a sealed interface of records. */
sealed interface Declaration {

    String name();

    String doc();

    /**
     * A record.
     *
     * @param annotations its serialized names and the rules for its members
     * @param nestedTypes its nested types
     * @param faultArguments the expressions for its components if it is an error body; otherwise
     *     empty
     * @param isOnlyReceived whether it belongs to a client, and occurs in no request
     * @param secrets the names of the components that {@code toString()} hides
     */
    record RecordType(
            String name,
            String doc,
            List<Method.Annotation> annotations,
            List<Component> components,
            List<Declaration> nestedTypes,
            List<String> faultArguments,
            boolean isOnlyReceived,
            Set<String> secrets)
            implements Declaration {

        /** A record that programs create. */
        RecordType(
                String name,
                String doc,
                List<Method.Annotation> annotations,
                List<Component> components,
                List<Declaration> nestedTypes,
                List<String> faultArguments) {
            this(name, doc, annotations, components, nestedTypes, faultArguments, false, Set.of());
        }

        /** Returns a copy that is an error body, created from a fault. */
        RecordType ofFault(List<String> expressions) {
            return new RecordType(name, doc, annotations, components, nestedTypes, expressions);
        }
    }

    /**
     * An enum with its constants.
     *
     * @param isReceived whether a client reads it, and so needs a constant for new values
     */
    record EnumType(String name, String doc, List<Constant> constants, boolean isReceived)
            implements Declaration {}

    /**
     * A sealed interface.
     *
     * @param discriminator the JSON member that identifies the record
     * @param records the names of the permitted records
     * @param open present if it also has a record for unknown alternatives
     */
    record ChoiceType(
            String name,
            String doc,
            String discriminator,
            List<String> records,
            Optional<Open> open)
            implements Declaration {

        /**
         * The rules of a client's choice.
         *
         * @param mayOverlap whether several records may fit one object
         */
        record Open(boolean mayOverlap) {}
    }

    /** A record component with its JSON name and its constraints. */
    record Component(
            String name,
            String wireName,
            JavaType type,
            List<Method.Annotation> constraints,
            String doc) {

        /** Marks a component that may be absent, but not null. */
        static final Method.Annotation OMIT_NULL = new Method.Annotation("OmitNull");

        /** Marks a component that may be absent or null, in a record with a remainder. */
        static final Method.Annotation NULL_IF_SET = new Method.Annotation("NullIfSet");

        /** Marks a read-only component of a record that is also sent. */
        static final Method.Annotation NOT_SENT = new Method.Annotation("NotSent");

        static final Method.Annotation OTHER_MEMBERS = new Method.Annotation("OtherMembers");

        boolean isRemainder() {
            return type.equals(JavaType.REMAINDER);
        }

        /** Whether callers give it a value when they create the record. */
        boolean isAsked() {
            return !isRemainder() && !constraints.contains(NOT_SENT);
        }

        boolean isNullIfSet() {
            return constraints.contains(NULL_IF_SET);
        }

        boolean omitsNull() {
            return constraints.contains(OMIT_NULL);
        }

        boolean holdsOtherMembers() {
            return constraints.contains(OTHER_MEMBERS);
        }

        boolean isChange() {
            return type.text().startsWith("Change<");
        }

        /** This component with another type, and further annotations after its own. */
        Component with(JavaType other, Method.Annotation... added) {
            var all = Stream.concat(constraints.stream(), Stream.of(added)).toList();
            return new Component(name, wireName, other, all, doc);
        }
    }

    /** An enum constant with its JSON value. */
    record Constant(String name, String wireName, String doc) {}
}
