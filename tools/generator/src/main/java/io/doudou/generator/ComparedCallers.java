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
import javax.lang.model.type.DeclaredType;

/** Reports {@code ==} of callers, because the program has two equal ones. */
final class ComparedCallers extends BodyScanner {

    private static final String PROBLEM =
            "the current caller may equal Caller.PROGRAM, and be another object:"
                    + " compare callers with equals";

    private final ReleaseNumber defaults;

    ComparedCallers(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment);
        this.defaults = defaults;
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree operation, @Nullable Void unused) {
        var kind = operation.getKind();
        if ((kind == Tree.Kind.EQUAL_TO || kind == Tree.Kind.NOT_EQUAL_TO)
                && mayBeProgram(operation.getLeftOperand())
                && mayBeProgram(operation.getRightOperand())) {
            report(StricterRule.CONTEXT_OF_TASKS, defaults, PROBLEM, operation);
        }
        return super.visitBinary(operation, null);
    }

    private boolean mayBeProgram(ExpressionTree operand) {
        var path = new TreePath(getCurrentPath(), operand);
        return trees.getTypeMirror(path) instanceof DeclaredType type
                && type.asElement().toString().equals("io.doudou.call.Caller")
                && !(trees.getElement(path) instanceof VariableElement constant
                        && constant.getSimpleName().contentEquals("UNKNOWN"));
    }
}
