package io.doudou.generator;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;

/**
 * Reports a stage of a future that needs its caller, and may get another one. Without an executor,
 * it runs on the thread that completes the future. If that future is from a cache, the thread works
 * for another user, and at run time nothing tells the stage from that user's own code.
 */
final class ForeignStages extends CallScanner {

    private static final String KEPT_EXECUTOR =
            "this callback needs its caller or tenant, but an executor in a field cannot tell who"
                    + " has added it: write Parallel.executor() or Parallel.on(pool) in this place";

    private static final String FUTURE =
            "java\\.util\\.concurrent\\.Complet(ableFuture|ionStage)\\.";

    private static final Pattern OF_FUTURE = Pattern.compile(FUTURE + "\\w*");

    private static final Pattern IS_STAGE =
            Pattern.compile(
                    FUTURE
                            + "(?<name>(then|runAfter|applyTo|accept|handle|when|exceptionally)\\w*?)(?<async>Async)?");

    private static final Pattern NEEDS_CONTEXT =
            Pattern.compile(
                    "io\\.doudou\\.(data\\.(Dao\\.\\w+|Database\\.(transaction|jooq|jdbc))"
                            + "|call\\.((Caller|Tenant|CallScope)\\.current|Tenant\\.find))");

    private static final Pattern GIVES_CONTEXT =
            Pattern.compile("io\\.doudou\\.call\\.CallScope\\.call");

    private final boolean isError;

    ForeignStages(ProcessingEnvironment environment, boolean isError) {
        super(environment);
        this.isError = isError;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        var path = getCurrentPath();
        var stage = IS_STAGE.matcher(nameOf(path));
        if (stage.matches() && needsContext(path)) {
            if (stage.group("async") == null && !followsOwn(path)) {
                report(isError, "0.7.0", withoutExecutor(stage.group("name")), call);
            } else if (stage.group("async") != null && hasKeptExecutor(path)) {
                report(isError, "0.7.0", KEPT_EXECUTOR, call);
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private static String withoutExecutor(String method) {
        return "this callback needs its caller or tenant, but runs on the thread that completes the"
                + " future, which may work for another user: write "
                + method
                + "Async(..., Parallel.executor()), or join() the future first";
    }

    private boolean hasKeptExecutor(TreePath stage) {
        var last = argumentsOf(stage).getLast();
        return trees.getElement(last) instanceof VariableElement variable
                && variable.getKind() == ElementKind.FIELD;
    }

    private boolean needsContext(TreePath stage) {
        var calls = tasksOf(stage).stream().flatMap(it -> callsIn(it).stream()).toList();
        return calls.stream().anyMatch(this::usesContext)
                && calls.stream().map(this::nameOf).noneMatch(GIVES_CONTEXT.asMatchPredicate());
    }

    private boolean usesContext(TreePath call) {
        return NEEDS_CONTEXT.matcher(nameOf(call)).matches()
                || publishes(call)
                || (trees.getElement(call) instanceof ExecutableElement method
                        && method.getEnclosingElement() instanceof TypeElement type
                        && has(type, "io.doudou.service.Service"));
    }

    /** Whether this method has started all the futures that a call waits for. */
    private boolean followsOwn(TreePath call) {
        return Stream.concat(receiverOf(call).stream(), argumentsOf(call).stream())
                .filter(this::isFuture)
                .allMatch(this::isOwn);
    }

    private boolean isFuture(TreePath value) {
        return !(trees.getElement(value) instanceof TypeElement)
                && trees.getTypeMirror(value) instanceof DeclaredType type
                && OF_FUTURE.matcher(type.asElement() + ".").matches();
    }

    /** Whether only a thread with this method's context, or one without any, completes a future. */
    private boolean isOwn(TreePath future) {
        if (future.getLeaf() instanceof IdentifierTree) {
            return initializerOf(future).filter(this::isOwn).isPresent();
        }
        var name = nameOf(future);
        if (!(future.getLeaf() instanceof MethodInvocationTree)
                || !OF_FUTURE.matcher(name).matches()) {
            return false;
        }
        return (name.endsWith("Async") || followsOwn(future))
                && (!name.contains("Compose")
                        || tasksOf(future).stream().anyMatch(this::returnsOwn));
    }

    private boolean returnsOwn(TreePath function) {
        return function.getLeaf() instanceof LambdaExpressionTree lambda
                && isOwn(new TreePath(function, lambda.getBody()));
    }

    private Optional<TreePath> initializerOf(TreePath name) {
        if (!(trees.getElement(name) instanceof VariableElement variable)
                || variable.getKind() != ElementKind.LOCAL_VARIABLE) {
            return Optional.empty();
        }
        var declaration = trees.getPath(variable);
        return declaration != null && declaration.getLeaf() instanceof VariableTree tree
                ? Optional.ofNullable(tree.getInitializer())
                        .map(it -> new TreePath(declaration, it))
                : Optional.empty();
    }

    private static Optional<TreePath> receiverOf(TreePath call) {
        return ((MethodInvocationTree) call.getLeaf()).getMethodSelect()
                        instanceof MemberSelectTree select
                ? Optional.of(new TreePath(new TreePath(call, select), select.getExpression()))
                : Optional.empty();
    }

    private static List<TreePath> argumentsOf(TreePath call) {
        return ((MethodInvocationTree) call.getLeaf())
                .getArguments().stream().map(it -> new TreePath(call, it)).toList();
    }
}
