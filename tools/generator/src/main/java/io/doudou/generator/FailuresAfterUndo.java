package io.doudou.generator;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.util.TreePath;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;

/** Reports an attempt that fails after it has undone a call with {@code @Once}. */
final class FailuresAfterUndo {

    private static final String UNDONE =
            "this call may undo an earlier call with @Once, and the method then throws; a retry"
                    + " would get the stored result of the earlier call, which has lost its"
                    + " effect: give the service's caller a result instead of throwing";

    private final FlowScanner scanner;
    private final UndoneCalls undone;
    private final Marks repeated;
    private final Function<TreePath, Object> owners;

    /** The methods that may return after they have undone a call. */
    private final Marks undoing = new Marks();

    /**
     * @param repeated the code that each attempt runs again
     * @param owners gives the method whose attempts repeat some code
     */
    FailuresAfterUndo(
            FlowScanner scanner,
            UndoneCalls undone,
            Marks repeated,
            Function<TreePath, Object> owners) {
        this.scanner = scanner;
        this.undone = undone;
        this.repeated = repeated;
        this.owners = owners;
    }

    void addThrow(TreePath statement) {
        undone.before(statement, reportingUndo(statement));
        if (!isImpossibleCase(statement)) {
            conditionOf(statement).ifPresent(it -> checkCause(statement, it));
        }
    }

    void addTry(TreePath statement) {
        undone.inFinally(statement, reportingUndo(statement));
    }

    void addCall(TreePath call, ExecutableElement method) {
        if (scanner.nameOf(call).equals("java.util.Optional.orElseThrow")) {
            // Without an exception of its own, it mostly unwraps a variable that was tested.
            Paths.receiverOf(call)
                    .filter(it ->
                            !method.getParameters().isEmpty()
                                    || !(it.getLeaf() instanceof IdentifierTree))
                    .ifPresent(it -> checkCause(call, it));
        } else if (endsWithThrow(method)) {
            undone.before(call.getParentPath(), reportingUndo(call));
        }
    }

    void addReturn(TreePath statement) {
        if (owners.apply(statement) instanceof ExecutableElement owner
                && !scanner.isSuppressed(statement)) {
            undone.before(statement, _ -> undoing.mark(owner));
            methodsBehind(statement).forEach(it -> undoing.link(it, owner));
        }
    }

    void addOverride(ExecutableElement method, ExecutableElement overridden) {
        undoing.link(method, overridden);
    }

    private Consumer<TreePath> reportingUndo(TreePath failure) {
        var owner = owners.apply(failure);
        var report = scanner.reportUnlessWaived(failure);
        return undo -> repeated.whenMarked(owner, () -> report.accept(UNDONE, undo));
    }

    private void checkCause(TreePath failure, TreePath cause) {
        var owner = owners.apply(failure);
        var report = scanner.reportUnlessWaived(failure);
        for (var method : methodsBehind(cause)) {
            var problem =
                    "this throws on a result of %s, which may undo an earlier call with @Once; a retry would get the stored result of that call, which has lost its effect: give the service's caller a result instead of throwing"
                            .formatted(method.getSimpleName());
            undoing.whenMarked(
                    method,
                    () -> repeated.whenMarked(owner, () -> report.accept(problem, failure)));
        }
    }

    private List<ExecutableElement> methodsBehind(TreePath code) {
        return scanner.assignments().behind(code, this::isInputOfOtherWork).stream()
                .map(scanner.trees::getElement)
                .flatMap(it ->
                        it instanceof ExecutableElement method ? Stream.of(method) : Stream.empty())
                .filter(scanner::isOfProgram)
                .distinct()
                .toList();
    }

    /** The result of {@code orders.get(paid.id())} does not tell how the payment went. */
    private boolean isInputOfOtherWork(TreePath code) {
        var call = code.getParentPath();
        return call.getLeaf() instanceof MethodInvocationTree invocation
                && invocation.getArguments().contains(code.getLeaf())
                && !(code.getLeaf() instanceof LambdaExpressionTree)
                && scanner.trees.getElement(call) instanceof ExecutableElement method
                && !scanner.isOfThisClass(method)
                && !scanner.nameOf(call).startsWith("java.");
    }

    private static boolean isImpossibleCase(TreePath statement) {
        return branchOf(statement).getLeaf() instanceof CaseTree branch
                && branch.getLabels().stream().anyMatch(DefaultCaseLabelTree.class::isInstance)
                && statement.getLeaf().toString().matches("(?s)throw new (Illegal|Assertion).*");
    }

    private static TreePath branchOf(TreePath statement) {
        var parent = statement.getParentPath();
        return parent.getLeaf() instanceof BlockTree ? parent.getParentPath() : parent;
    }

    private boolean endsWithThrow(ExecutableElement method) {
        var declaration = scanner.isOfThisClass(method) ? scanner.trees.getTree(method) : null;
        return declaration != null
                && declaration.getBody() != null
                && method.getReturnType().getKind() == TypeKind.VOID
                && declaration.getBody().getStatements().stream()
                        .anyMatch(ThrowTree.class::isInstance);
    }

    /**
     * The expression that decides whether a statement runs: of its branch, or of a guard before it.
     */
    private static Optional<TreePath> conditionOf(TreePath statement) {
        var branch = branchOf(statement);
        if (branch.getLeaf() instanceof CaseTree) {
            return Paths.childrenOf(branch.getParentPath()).stream().findFirst();
        }
        var choice =
                branch.getLeaf() instanceof IfTree
                        ? Optional.of(branch)
                        : Paths.childrenOf(statement.getParentPath()).stream()
                                .takeWhile(it -> !it.getLeaf().equals(statement.getLeaf()))
                                .reduce((_, last) -> last)
                                .filter(it -> it.getLeaf() instanceof IfTree);
        return choice.map(it -> new TreePath(it, ((IfTree) it.getLeaf()).getCondition()));
    }
}
