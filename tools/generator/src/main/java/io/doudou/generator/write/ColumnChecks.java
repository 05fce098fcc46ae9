package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;

import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.NestedConstraints;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.StandardMessages;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.release.StricterRule;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes the constraints of a table's columns: {@code .must(value -> value > 0, "must be...")}. */
final class ColumnChecks {

    private final Constants constants;
    private final LimitCode limits;
    private final Service contract;

    ColumnChecks(Table table) {
        this.constants =
                new Constants(
                        table.columns().stream()
                                .map(Table.Column::constant)
                                .collect(Collectors.toSet()));
        this.limits = new LimitCode(constants);
        this.contract = table.contract();
    }

    CodeBlock of(Table.Column column) {
        var code = CodeBlock.builder();
        add(code, column.checked(), 0, condition -> condition);
        if (StricterRule.RULES_IN_STATEMENTS.binds(contract.options().defaults())
                && !column.use().value().type().isScalar()
                && NestedConstraints.existIn(column.use(), contract)) {
            code.add(".validated()");
        }
        return code.build();
    }

    /** The patterns and bounds that the checks so far need. */
    List<FieldSpec> constants() {
        return constants.fields();
    }

    /**
     * Adds the checks of a value, and those of its elements.
     *
     * @param outer makes a condition on the column's value of one on this value
     */
    private void add(
            CodeBlock.Builder code, TypeUse use, int depth, UnaryOperator<CodeBlock> outer) {
        var value = variable(depth);
        var type = use.value().type();
        for (var constraint : use.value().constraints()) {
            if (!(constraint.limit() instanceof Limit.IfNull)) {
                code.add(
                        ".must(value -> $L, $S)",
                        outer.apply(limits.condition(constraint.limit(), type, value)),
                        rule(constraint, type, depth == 0 ? "" : "has an element that "));
            }
        }
        use.value()
                .contained()
                .ifPresent(each ->
                        add(
                                code,
                                each,
                                depth + 1,
                                inner -> outer.apply(all(type, each, depth, inner))));
    }

    /** A message of the program's own is followed by the standard ones, which have the bounds. */
    private static String rule(Constraint constraint, Type type, String prefix) {
        var message = prefix + constraint.fallbackMessage();
        var standard =
                constraint.limit().parts().stream()
                        .map(it -> prefix + StandardMessages.of(it, type))
                        .collect(Collectors.joining("\0"));
        return message.equals(standard) ? message : message + "\0" + standard;
    }

    private static CodeBlock all(Type container, TypeUse element, int depth, CodeBlock condition) {
        var value = variable(depth);
        var elements =
                switch (container) {
                    case Type.MapOf _ -> CodeBlock.of("$L.values().stream()", value);
                    case Type.ArrayOf _ -> CodeBlock.of("$T.stream($L)", Arrays.class, value);
                    default -> CodeBlock.of("$L.stream()", value);
                };
        return CodeBlock.of(
                "$1L$2L.allMatch($3L -> $4L$5L)",
                elements,
                element.type() instanceof Type.OptionalOf ? ".flatMap(each -> each.stream())" : "",
                variable(depth + 1),
                element.type().isPrimitive() ? "" : variable(depth + 1) + " == null || ",
                condition);
    }

    private static CodeBlock variable(int depth) {
        return CodeBlock.of(depth == 0 ? "value" : "element" + depth);
    }
}
