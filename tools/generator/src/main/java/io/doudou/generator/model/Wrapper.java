package io.doudou.generator.model;

import java.util.List;
import java.util.Map;

/**
 * A Java type that stands for the values of a scalar, or of another wrapper.
 *
 * @param arguments its type arguments
 * @param constraints those that it has wherever it is used
 */
public record Wrapper(
        JavaName type, List<JavaName> arguments, Form form, List<Constraint> constraints) {

    public Wrapper {
        arguments = List.copyOf(arguments);
        constraints = List.copyOf(constraints);
    }

    /** How its instances and their values become each other. */
    public sealed interface Form {}

    /** A {@code @ValueType} record, by its constructor and this accessor. */
    public record ByComponent(String accessor) implements Form {}

    /** By two methods of a converter. */
    public record ByConverter(JavaName converter, String unwrap, String wrap) implements Form {}

    /**
     * An enum in a column.
     *
     * @param field the one with {@code @EnumeratedValue}; empty for the constant's position
     * @param positions the names of the constants in order, if their positions are stored
     * @param codes the values of that field by constant, as far as they are known
     */
    public record ByConstant(String field, List<String> positions, Map<String, String> codes)
            implements Form {}
}
