package io.doudou.generator.model;

import java.util.HashSet;
import java.util.Set;

/** Finds out whether the records within a JSON column have constraints. Single-use. */
public final class NestedConstraints {

    private final Service declarations;
    private final Set<String> seen = new HashSet<>();

    private NestedConstraints(Service declarations) {
        this.declarations = declarations;
    }

    /** Whether a value of this type may have such a record. */
    public static boolean existIn(TypeUse use, Service declarations) {
        return new NestedConstraints(declarations).within(use);
    }

    private boolean within(TypeUse use) {
        return use.type() instanceof Type.Reference reference
                ? within(reference)
                : use.contained().filter(this::within).isPresent();
    }

    private boolean within(Type.Reference reference) {
        if (!seen.add(reference.name())) {
            return false;
        }
        return switch (declarations.declaration(reference)) {
            case Declaration.RecordType record ->
                    !record.invariants().isEmpty()
                            || record.components().stream()
                                    .anyMatch(it -> isConstrained(it.use()) || within(it.use()));
            case Declaration.ChoiceType choice ->
                    choice.variants().stream().anyMatch(it -> within(it.type()));
            case Declaration.EnumType _ -> false;
        };
    }

    private static boolean isConstrained(TypeUse use) {
        return use.constraints().stream().anyMatch(it -> !(it.limit() instanceof Limit.IfNull))
                || use.contained().filter(NestedConstraints::isConstrained).isPresent();
    }
}
