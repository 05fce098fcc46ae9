package io.doudou.generator;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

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
import javax.tools.Diagnostic;

/**
 * Reports a statement of jOOQ that is built and then dropped, because {@code execute} is missing.
 */
final class DroppedStatements extends TreePathScanner<@Nullable Void, @Nullable Void>
        implements TaskListener {

    private static final String PROBLEM =
            "this statement is built, but never runs: end it with .execute(), or a query with"
                    + " .fetch()";

    private static final Set<String> BUILDERS = Set.of("org.jooq.DSLContext", "io.doudou.data.Dao");

    private final ProcessingEnvironment environment;
    private final Trees trees;
    private final boolean isError;

    private DroppedStatements(ProcessingEnvironment environment, boolean isError) {
        this.environment = environment;
        this.trees = Trees.instance(environment);
        this.isError = isError;
    }

    /**
     * Reports them later in the compilation.
     *
     * @throws IllegalArgumentException when the environment is not javac's own
     */
    static void watch(ProcessingEnvironment environment, boolean isError) {
        JavacTask.instance(environment)
                .addTaskListener(new DroppedStatements(environment, isError));
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null) {
            var path = trees.getPath(event.getTypeElement());
            if (path != null) {
                scan(path, null);
            }
        }
    }

    @Override
    public @Nullable Void visitExpressionStatement(
            ExpressionStatementTree tree, @Nullable Void unused) {
        check(tree.getExpression());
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
            trees.printMessage(
                    isError ? Diagnostic.Kind.ERROR : Diagnostic.Kind.WARNING,
                    PROBLEM + (isError ? "" : " (an error from doudou.defaults 0.6.0 on)"),
                    dropped,
                    getCurrentPath().getCompilationUnit());
        }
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
                        .anyMatch(
                                it ->
                                        it != null
                                                && environment
                                                        .getTypeUtils()
                                                        .isSubtype(type, it.asType()));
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
