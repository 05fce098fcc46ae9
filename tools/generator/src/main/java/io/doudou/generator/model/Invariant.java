package io.doudou.generator.model;

/**
 * A constraint on a record's method, validated after the record has been constructed.
 *
 * @param method the name of a method without parameters; empty for the record itself
 * @param use the return type with its constraints
 * @param isForAbsence whether it repeats a component's constraints, for requests that omit it
 */
public record Invariant(String method, TypeUse use, boolean isForAbsence) {

    public Invariant(String method, TypeUse use) {
        this(method, use, false);
    }
}
