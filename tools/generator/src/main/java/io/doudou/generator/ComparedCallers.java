package io.doudou.generator;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.VariableElement;

/** Reports {@code ==} with {@code Caller.PROGRAM}, because receivers and jobs have an equal one. */
final class ComparedCallers extends BodyScanner {

    private static final String PROBLEM =
            "the caller of an event receiver or a job may be another object than Caller.PROGRAM:"
                    + " compare with Caller.PROGRAM.equals(caller)";

    private final ReleaseNumber defaults;

    ComparedCallers(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment);
        this.defaults = defaults;
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree operation, @Nullable Void unused) {
        var kind = operation.getKind();
        if ((kind == Tree.Kind.EQUAL_TO || kind == Tree.Kind.NOT_EQUAL_TO)
                && (isProgram(operation.getLeftOperand())
                        || isProgram(operation.getRightOperand()))) {
            report(StricterRule.CONTEXT_OF_TASKS, defaults, PROBLEM, operation);
        }
        return super.visitBinary(operation, null);
    }

    private boolean isProgram(ExpressionTree operand) {
        return trees.getElement(new TreePath(getCurrentPath(), operand))
                        instanceof VariableElement field
                && field.getSimpleName().contentEquals("PROGRAM")
                && String.valueOf(field.getEnclosingElement()).equals("io.doudou.call.Caller");
    }
}
