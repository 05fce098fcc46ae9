package io.doudou.generator;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Reports a statement of jOOQ that is built and then dropped, because {@code execute} is missing.
 */
final class DroppedStatements extends BodyScanner {

    private static final String PROBLEM =
            "this statement is built, but never runs: end it with .execute(), or a query with"
                    + " .fetch()";

    private static final Set<String> BUILDERS = Set.of("org.jooq.DSLContext", "io.doudou.data.Dao");

    private final boolean isError;

    DroppedStatements(ProcessingEnvironment environment, boolean isError) {
        super(environment);
        this.isError = isError;
    }

    @Override
    public @Nullable Void visitExpressionStatement(
            ExpressionStatementTree tree, @Nullable Void unused) {
        check(tree.getExpression());
        if (tree.getExpression() instanceof MethodInvocationTree call && runsItsLambda(call)) {
            // Its result is that of its lambda.
            for (var argument : call.getArguments()) {
                if (argument instanceof LambdaExpressionTree work
                        && !returnsNothing(trees.getTypeMirror(pathOf(work)))) {
                    check(work.getBody());
                }
            }
        }
        return super.visitExpressionStatement(tree, null);
    }

    @Override
    public @Nullable Void visitLambdaExpression(LambdaExpressionTree tree, @Nullable Void unused) {
        if (isNewStatement(tree.getBody())
                && returnsNothing(trees.getTypeMirror(getCurrentPath()))) {
            check(tree.getBody());
        }
        return super.visitLambdaExpression(tree, null);
    }

    private void check(Tree dropped) {
        if (isNewStatement(dropped) && canRun(trees.getTypeMirror(pathOf(dropped)))) {
            report(isError, PROBLEM, dropped);
        }
    }

    /** Such as {@code database.transaction} or {@code tenant.call}. */
    private boolean runsItsLambda(MethodInvocationTree call) {
        var method = trees.getElement(pathOf(call));
        return method != null
                && method.getEnclosingElement() instanceof TypeElement type
                && type.getQualifiedName()
                        .toString()
                        .matches("io\\.doudou\\.(data\\.Database|call\\.\\w+)");
    }

    /** A chain that begins at a variable changes a statement that may run later. */
    private boolean isNewStatement(Tree tree) {
        if (!(tree instanceof MethodInvocationTree call)) {
            return false;
        }
        var method = trees.getElement(pathOf(call));
        if (method == null || !(method.getEnclosingElement() instanceof TypeElement type)) {
            return false;
        }
        var owner = type.getQualifiedName().toString();
        return BUILDERS.contains(owner)
                || (owner.startsWith("org.jooq.")
                        && call.getMethodSelect() instanceof MemberSelectTree select
                        && isNewStatement(select.getExpression()));
    }

    private boolean canRun(@Nullable TypeMirror type) {
        return type instanceof DeclaredType
                && Stream.of("org.jooq.Query", "org.jooq.Batch")
                        .map(environment.getElementUtils()::getTypeElement)
                        .anyMatch(it ->
                                it != null
                                        && environment.getTypeUtils().isSubtype(type, it.asType()));
    }

    private boolean returnsNothing(@Nullable TypeMirror function) {
        return function instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement type
                && ElementFilter.methodsIn(environment.getElementUtils().getAllMembers(type))
                        .stream()
                        .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                        .anyMatch(method -> method.getReturnType().getKind() == TypeKind.VOID);
    }

    private TreePath pathOf(Tree tree) {
        return new TreePath(getCurrentPath(), tree);
    }
}
