package io.doudou.generator;

import static io.doudou.generator.Paths.argumentsOf;
import static io.doudou.generator.Paths.receiverOf;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;

/**
 * Finds out whether a future or an executor was created in the context of the code that uses it.
 */
final class Origins {

    static final String FUTURE = "java\\.util\\.concurrent\\.Complet(ableFuture|ionStage)\\.";

    private static final Pattern OF_FUTURE = Pattern.compile(FUTURE + "\\w*");

    private static final Pattern IS_FUNCTION =
            Pattern.compile("java\\.(util\\.function\\.|lang\\.Runnable)");

    private static final Pattern IS_IDENTITY =
            Pattern.compile("java\\.util\\.function\\.\\w+\\.identity");

    private static final Pattern CHANGES_CONTEXT =
            Pattern.compile(
                    "io\\.doudou\\.(data\\.Database\\.(transaction|afterCommit)|call\\.(Caller|Tenant|CallScope)\\.(run|call))");

    private final CallScanner scanner;

    /** The methods whose results are being examined, against a recursion. */
    private final Set<ExecutableElement> entered = new HashSet<>();

    Origins(CallScanner scanner) {
        this.scanner = scanner;
    }

    /** Whether a call has no executor, or one that {@code Parallel} has made in its context. */
    boolean hasOnlyOwnExecutor(TreePath call) {
        boolean hasExecutor =
                scanner.trees.getElement(call) instanceof ExecutableElement method
                        && method.getParameters().stream()
                                .anyMatch(it ->
                                        it.asType()
                                                .toString()
                                                .equals("java.util.concurrent.Executor"));
        return !hasExecutor || isOwnExecutor(argumentsOf(call).getLast());
    }

    /** Whether a stage gets a function whose code is not written in its place. */
    boolean hasFunctionInVariable(TreePath stage) {
        return argumentsOf(stage).stream()
                .anyMatch(it ->
                        scanner.trees.getElement(it) instanceof VariableElement variable
                                && IS_FUNCTION.matcher(variable.asType().toString()).lookingAt());
    }

    /** Whether a stage gets any other function than a lambda, a reference or the identity. */
    boolean hidesItsFunction(TreePath stage) {
        return CallScanner.tasksOf(stage).isEmpty()
                && argumentsOf(stage).stream()
                        .noneMatch(it -> IS_IDENTITY.matcher(scanner.nameOf(it)).matches());
    }

    /** Whether a call gives its task to an executor that is not visibly one of {@code Parallel}. */
    boolean usesPlainPool(TreePath call) {
        var name = scanner.nameOf(call);
        var pool =
                name.contains("Executor")
                        ? receiverOf(call)
                        : name.endsWith("Async")
                                ? argumentsOf(call).stream().skip(1).findFirst()
                                : Optional.<TreePath>empty();
        return pool.filter(it -> !isOwnExecutor(it) && !isDeclaredWithParallel(it)).isPresent();
    }

    /** Whether a call's receiver is a variable whose declaration shows such a pool. */
    boolean isOnPoolOfExecutors(TreePath call) {
        return receiverOf(call).map(scanner.trees::getElement).orElse(null)
                        instanceof VariableElement pool
                && scanner.trees.getTree(pool) instanceof VariableTree declaration
                && String.valueOf(declaration.getInitializer()).startsWith("Executors.new");
    }

    /** A constructor may do so too. */
    private boolean isDeclaredWithParallel(TreePath name) {
        return scanner.trees.getElement(name) instanceof VariableElement variable
                && scanner.trees.getTree(variable) instanceof VariableTree declaration
                && (String.valueOf(declaration.getInitializer()).contains("Parallel.")
                        || (variable.getKind().isField() && isAssignedParallel(variable)));
    }

    private boolean isAssignedParallel(VariableElement field) {
        var name = Pattern.quote(field.getSimpleName().toString());
        return Pattern.compile("(?m)(^\\s*|\\bthis\\.)" + name + " = [\\w.]*Parallel\\.")
                .matcher(String.valueOf(scanner.trees.getTree(field.getEnclosingElement())))
                .find();
    }

    private boolean isOwnExecutor(TreePath executor) {
        if (executor.getLeaf() instanceof IdentifierTree) {
            return initializerOf(executor).filter(this::isOwnExecutor).isPresent();
        }
        var name = scanner.nameOf(executor);
        return executor.getLeaf() instanceof MethodInvocationTree
                && (name.startsWith("io.doudou.call.Parallel.")
                        || (name.endsWith(".delayedExecutor")
                                && isOwnExecutor(argumentsOf(executor).getLast())));
    }

    /** Whether all the futures that a call waits for were started in its context. */
    boolean followsOwnFutures(TreePath call) {
        return Stream.concat(receiverOf(call).stream(), argumentsOf(call).stream())
                .filter(this::isFuture)
                .allMatch(this::isOwnFuture);
    }

    /**
     * An array of them counts too, as for {@code allOf}; it is never known to have only own ones.
     */
    private boolean isFuture(TreePath value) {
        if (scanner.trees.getTypeMirror(value) instanceof ArrayType) {
            return true;
        }
        return !(scanner.trees.getElement(value) instanceof TypeElement)
                && scanner.trees.getTypeMirror(value) instanceof DeclaredType type
                && OF_FUTURE.matcher(type.asElement() + ".").matches();
    }

    /** After a timeout, the JDK's timer completes the future. */
    private boolean isOwnFuture(TreePath future) {
        if (future.getLeaf() instanceof IdentifierTree) {
            return initializerOf(future).filter(this::isOwnFuture).isPresent();
        }
        if (!(future.getLeaf() instanceof MethodInvocationTree)) {
            return false;
        }
        var name = scanner.nameOf(future);
        if (!OF_FUTURE.matcher(name).matches()) {
            return isResultOfOwnMethod(future);
        }
        return !name.endsWith("Timeout")
                && (name.endsWith("Async") || followsOwnFutures(future))
                && (!name.contains("Compose")
                        || CallScanner.tasksOf(future).stream().anyMatch(this::returnsOwnFuture));
    }

    private boolean isResultOfOwnMethod(TreePath call) {
        if (!(scanner.trees.getElement(call) instanceof ExecutableElement method)
                || !scanner.isOfThisClass(method)
                || !entered.add(method)) {
            return false;
        }
        var declaration = scanner.trees.getPath(method);
        boolean isOwn = declaration != null && returnsOwnFuture(declaration);
        entered.remove(method);
        return isOwn;
    }

    private boolean returnsOwnFuture(TreePath function) {
        if (function.getLeaf() instanceof MemberReferenceTree) {
            return isResultOfOwnMethod(function);
        }
        if (function.getLeaf() instanceof LambdaExpressionTree lambda
                && !(lambda.getBody() instanceof BlockTree)) {
            return isOwnFuture(new TreePath(function, lambda.getBody()));
        }
        var results = new Results(function.getLeaf());
        results.scan(function, null);
        return !results.found.isEmpty() && results.found.stream().allMatch(this::isOwnFuture);
    }

    /** Empty unless this is a local variable, whose declaration has the context of its use. */
    private Optional<TreePath> initializerOf(TreePath name) {
        if (!(scanner.trees.getElement(name) instanceof VariableElement variable)
                || (variable.getKind() != ElementKind.LOCAL_VARIABLE
                        && variable.getKind() != ElementKind.RESOURCE_VARIABLE)) {
            return Optional.empty();
        }
        var declaration = scanner.trees.getPath(variable);
        return declaration != null
                        && declaration.getLeaf() instanceof VariableTree tree
                        && contextOf(declaration).equals(contextOf(name))
                        && !isReassigned(tree, declaration.getParentPath().getLeaf())
                ? Optional.ofNullable(tree.getInitializer())
                        .map(it -> new TreePath(declaration, it))
                : Optional.empty();
    }

    private static boolean isReassigned(VariableTree variable, Tree block) {
        var assigned = new HashSet<String>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitAssignment(
                    AssignmentTree assignment, @Nullable Void unused) {
                assigned.add(assignment.getVariable().toString());
                return super.visitAssignment(assignment, null);
            }
        }.scan(block, null);
        return assigned.contains(variable.getName().toString());
    }

    /** The innermost lambda around some code that gets a transaction, a caller or a tenant. */
    private Optional<Tree> contextOf(TreePath code) {
        for (var path = code; path != null; path = path.getParentPath()) {
            var parent = path.getParentPath();
            if (path.getLeaf() instanceof LambdaExpressionTree
                    && parent != null
                    && CHANGES_CONTEXT.matcher(scanner.nameOf(parent)).matches()) {
                return Optional.of(path.getLeaf());
            }
        }
        return Optional.empty();
    }

    /** The values that a method or a lambda returns, without those of the lambdas in it. */
    private static final class Results extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final List<TreePath> found = new ArrayList<>();
        private final Tree function;

        Results(Tree function) {
            this.function = function;
        }

        @Override
        public @Nullable Void visitLambdaExpression(
                LambdaExpressionTree lambda, @Nullable Void unused) {
            return lambda.equals(function) ? super.visitLambdaExpression(lambda, null) : null;
        }

        @Override
        public @Nullable Void visitReturn(ReturnTree result, @Nullable Void unused) {
            if (result.getExpression() != null) {
                found.add(new TreePath(getCurrentPath(), result.getExpression()));
            }
            return null;
        }
    }
}
