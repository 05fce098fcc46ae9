package io.doudou.generator.model;

import java.util.List;
import java.util.Optional;

/**
 * A type at one place where it is used.
 *
 * @param nullable whether {@code null} is a value here: {@code @Nullable} or an {@code Optional}
 * @param constraints in the order of the source
 * @param refusesNull whether a request must not have {@code null} for a collection or bytes, which
 *     is otherwise read as empty
 */
public record TypeUse(
        Type type, boolean nullable, List<Constraint> constraints, boolean refusesNull) {

    public TypeUse {
        constraints = List.copyOf(constraints);
        refusesNull = refusesNull && !nullable && readsNullAsEmpty(type);
    }

    public TypeUse(Type type, boolean nullable, List<Constraint> constraints) {
        this(type, nullable, constraints, false);
    }

    private static boolean readsNullAsEmpty(Type type) {
        return type instanceof Type.Sequence
                || type instanceof Type.MapOf
                || type.is(ScalarKind.BYTES);
    }

    /** A copy that does not read {@code null} as empty. */
    public TypeUse refusingNull() {
        return new TypeUse(type, nullable, constraints, true);
    }

    /** Whether reading checks more than the type. */
    public boolean isChecked() {
        return refusesNull || !value().constraints().isEmpty();
    }

    /** Unwraps an {@code Optional}; returns any other type unchanged. */
    public TypeUse value() {
        return type instanceof Type.OptionalOf optional ? optional.value() : this;
    }

    /** The type of a value that is present: without {@code Optional}, and never null. */
    public TypeUse present() {
        return new TypeUse(value().type(), false, value().constraints(), refusesNull);
    }

    public TypeUse unconstrained() {
        return new TypeUse(type, nullable, List.of());
    }

    /** The element type of a list, set or array. */
    public Optional<TypeUse> element() {
        return type instanceof Type.Sequence sequence
                ? Optional.of(sequence.element())
                : Optional.empty();
    }

    /** The type one level down: the elements or the value of any container. */
    public Optional<TypeUse> contained() {
        return switch (type) {
            case Type.MapOf map -> Optional.of(map.value());
            case Type.OptionalOf optional -> Optional.of(optional.value());
            case Type.ChangeOf change -> Optional.of(change.value());
            case Type.StreamOf stream -> Optional.of(stream.element());
            default -> element();
        };
    }

    /** The type in words that fit into a Java or schema name: {@code ListOfNullableString}. */
    public String label() {
        boolean hidden = type instanceof Type.OptionalOf;
        return (nullable && !hidden ? "Nullable" : "") + label(type);
    }

    private static String label(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar.label();
            case Type.Reference reference -> reference.name();
            case Type.ListOf list -> "ListOf" + list.element().label();
            case Type.SetOf set -> "SetOf" + set.element().label();
            case Type.ArrayOf array -> "ArrayOf" + array.element().label();
            case Type.MapOf map ->
                    "MapOf"
                            + (map.hasStringKeys() ? "" : label(map.key()) + "To")
                            + map.value().label();
            case Type.OptionalOf optional -> "OptionalOf" + optional.value().label();
            case Type.ChangeOf change -> "ChangeOf" + change.value().label();
            case Type.StreamOf stream -> "StreamOf" + stream.element().label();
            case Type.Anything any -> any.isWellKnown() ? any.wellKnown() : "Anything";
            case Type.Raw _ -> "Raw";
            case Type.Upload _ -> "Upload";
            case Type.Download _ -> "Download";
            case Type.Nothing _ -> "Nothing";
        };
    }

    /** A plain use: never null, no constraints. */
    public static TypeUse of(Type type) {
        return new TypeUse(type, false, List.of());
    }
}
