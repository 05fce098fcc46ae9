package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Limit;

import java.util.ArrayList;
import java.util.List;

/** Writes the conditions for record-level constraints. */
final class InvariantCode {

    private final LimitCode limits;

    InvariantCode(LimitCode limits) {
        this.limits = limits;
    }

    /** The conditions on {@code instance}, an expression that is never null. */
    List<CheckCode> of(Declaration.RecordType record, CodeBlock instance) {
        var checks = new ArrayList<CheckCode>();
        for (var invariant : record.invariants()) {
            var value =
                    invariant.method().isEmpty()
                            ? instance
                            : CodeBlock.of("$L.$L()", instance, invariant.method());
            var use = invariant.use();
            for (var constraint : use.constraints()) {
                var check = limits.check(constraint, use.type(), value);
                boolean isAboutNull =
                        constraint.limit() instanceof Limit.NotNullLimit
                                || constraint.limit() instanceof Limit.IfNull;
                checks.add(use.nullable() && !isAboutNull ? check.unlessNull(value) : check);
            }
        }
        return checks;
    }
}
