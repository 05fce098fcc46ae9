package io.doudou.cli.example;

import io.doudou.cli.example.Examples.ScopeValue;

import java.util.Optional;

import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Keeps the nulls in a request's list or map out of a value whose type does not allow them. */
record NullElements(BoxedTypes boxes, TypeNames names) {

    /** The value for a type that differs only in nullness; empty if it cannot be converted. */
    Optional<ScopeValue> removed(ScopeValue value, TypeMirror target) {
        if (!addsNulls(value.type(), target)) {
            return Optional.of(value);
        }
        if (!isMergeable(value.type(), target)) {
            return Optional.empty();
        }
        var text = value.expression().flat();
        var guard = Examples.isNullable(value) ? text + " == null ? null : " : "";
        var call = guard + names.of(StoreText.STORE) + ".merged(null, " + text + ")";
        return Optional.of(
                new ScopeValue(value.name(), value.type(), Expression.text(call), value.isSent()));
    }

    /** Whether both are maps of one type, and a merge removes all nulls that the target forbids. */
    boolean isMergeable(TypeMirror source, TypeMirror target) {
        return boxes.name(target).equals("java.util.Map")
                && boxes.areSame(source, target)
                && element(source).stream()
                        .allMatch(from ->
                                element(target).stream()
                                        .allMatch(to ->
                                                !addsNulls(from, to) || isMergeable(from, to)));
    }

    /** Whether the source may have null elements, at any depth, where the target may not. */
    boolean addsNulls(TypeMirror source, TypeMirror target) {
        var from = element(source);
        var to = element(target);
        return from.isPresent()
                && to.isPresent()
                && ((TypeNames.isNullable(from.get()) && !TypeNames.isNullable(to.get()))
                        || addsNulls(from.get(), to.get()));
    }

    private static Optional<TypeMirror> element(TypeMirror type) {
        return type instanceof DeclaredType declared && !declared.getTypeArguments().isEmpty()
                ? Optional.of(declared.getTypeArguments().getLast())
                : Optional.empty();
    }
}
