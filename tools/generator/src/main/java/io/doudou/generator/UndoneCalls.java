package io.doudou.generator;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;

/**
 * Finds a compensation: code that is about to throw writes to a service, which has had a call with
 * {@code @Once} before.
 *
 * @param hasDerivedKey tells a call that gets the same key in each attempt
 */
record UndoneCalls(FlowScanner scanner, Predicate<TreePath> hasDerivedKey) {

    /** The call that undoes another, in the block that this statement ends. */
    Optional<TreePath> before(TreePath throwing) {
        var block = throwing.getParentPath();
        if (!(throwing.getLeaf() instanceof ThrowTree) || !(block.getLeaf() instanceof BlockTree)) {
            return Optional.empty();
        }
        var branch = block.getParentPath();
        if (!(branch.getLeaf() instanceof CatchTree || branch.getLeaf() instanceof IfTree)) {
            return Optional.empty();
        }
        return scanner.callsIn(block).stream()
                .filter(it -> writtenBy(it).isPresent())
                .filter(undo -> undoesAny(undo, branch))
                .findFirst();
    }

    private boolean undoesAny(TreePath undo, TreePath branch) {
        return codeBefore(branch).stream()
                .flatMap(it -> scanner.callsIn(it).stream())
                .filter(hasDerivedKey)
                .anyMatch(it -> writtenBy(it).equals(writtenBy(undo)) && !decides(it, branch));
    }

    /** The service whose data a call may change. */
    private Optional<Element> writtenBy(TreePath call) {
        return scanner.trees.getElement(call) instanceof ExecutableElement method
                ? scanner.declarations
                        .sentBy(method)
                        .filter(it -> !Declarations.isRead(it))
                        .map(Element::getEnclosingElement)
                : Optional.empty();
    }

    /** The statements that run before a branch in its method. */
    private static List<TreePath> codeBefore(TreePath branch) {
        var found = new ArrayList<TreePath>();
        for (var path = branch;
                !(path.getLeaf() instanceof MethodTree) && path.getParentPath() != null;
                path = path.getParentPath()) {
            var parent = path.getParentPath();
            Tree own = path.getLeaf();
            if (parent.getLeaf() instanceof BlockTree) {
                Paths.childrenOf(parent).stream()
                        .takeWhile(it -> !it.getLeaf().equals(own))
                        .forEach(found::add);
            } else if (parent.getLeaf() instanceof TryTree attempt && own instanceof CatchTree) {
                found.add(new TreePath(parent, attempt.getBlock()));
            }
        }
        return found;
    }

    /**
     * Whether the branch handles the call's own refusal. The next attempt then takes it too, or has
     * no stored result.
     */
    private boolean decides(TreePath call, TreePath branch) {
        if (branch.getLeaf() instanceof IfTree choice) {
            var tested = scanner.assignments().behind(new TreePath(branch, choice.getCondition()));
            var remote = tested.stream().filter(this::isRemoteCall).toList();
            return remote.stream().anyMatch(it -> it.getLeaf().equals(call.getLeaf()))
                    && remote.stream().allMatch(it -> writtenBy(it).equals(writtenBy(call)));
        }
        var statements = ((TryTree) branch.getParentPath().getLeaf()).getBlock().getStatements();
        return ((CatchTree) branch.getLeaf()).getParameter().getType().toString().endsWith("Fault")
                && statements.size() == 1
                && scanner
                        .callsIn(new TreePath(branch.getParentPath(), statements.getFirst()))
                        .stream()
                        .filter(this::isRemoteCall)
                        .map(TreePath::getLeaf)
                        .toList()
                        .equals(List.of(call.getLeaf()));
    }

    private boolean isRemoteCall(TreePath code) {
        return Paths.receiverOf(code).isPresent()
                && scanner.trees.getElement(code) instanceof ExecutableElement method
                && scanner.declarations.sentBy(method).isPresent();
    }
}
