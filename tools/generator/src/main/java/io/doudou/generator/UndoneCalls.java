package io.doudou.generator;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;

/**
 * Finds a compensation: code that is about to throw writes to a service, at which another method
 * has had a call with {@code @Once} before.
 */
final class UndoneCalls {

    private final FlowScanner scanner;
    private final Predicate<TreePath> hasDerivedKey;

    /** Of each method of the program, with those of the methods that it calls. */
    private final Facts<Write> writes = new Facts<>();

    /** A call that may change the data of a service. */
    private record Write(ExecutableElement method, boolean hasDerivedKey) {

        Element service() {
            return CallScanner.classOf(method);
        }

        boolean mayUndo(Write earlier) {
            return earlier.hasDerivedKey
                    && service().equals(earlier.service())
                    && !method.equals(earlier.method);
        }
    }

    /**
     * @param hasDerivedKey tells a call that gets the same key in each attempt
     */
    UndoneCalls(FlowScanner scanner, Predicate<TreePath> hasDerivedKey) {
        this.scanner = scanner;
        this.hasDerivedKey = hasDerivedKey;
    }

    void add(Object owner, TreePath call) {
        writeOf(call).ifPresent(it -> writes.add(owner, it));
    }

    void link(Object caller, ExecutableElement callee) {
        writes.link(callee, caller);
    }

    /** Reports the calls that undo another, in the block that this statement ends. */
    void before(TreePath exit, Consumer<TreePath> found) {
        var block = exit.getParentPath();
        var branch = block.getParentPath();
        if (block.getLeaf() instanceof BlockTree
                && (branch.getLeaf() instanceof CatchTree || branch.getLeaf() instanceof IfTree)) {
            search(block, branch, found);
        }
    }

    /** The same for {@code finally { if (!done) refund(); }}. A cleanup needs no condition. */
    void inFinally(TreePath attempt, Consumer<TreePath> found) {
        Stream.ofNullable(((TryTree) attempt.getLeaf()).getFinallyBlock())
                .flatMap(it -> Paths.childrenOf(new TreePath(attempt, it)).stream())
                .filter(it -> it.getLeaf() instanceof IfTree choice && testsFlag(choice))
                .forEach(it -> search(it, it, found));
    }

    private static boolean testsFlag(IfTree choice) {
        return choice.getCondition().toString().matches("\\(!?\\w+\\)");
    }

    private void search(TreePath code, TreePath branch, Consumer<TreePath> found) {
        var undos = callsOfWrites(code);
        if (undos.isEmpty()) {
            return;
        }
        var earlier = new Facts<Write>();
        codeBefore(branch).stream()
                .flatMap(it -> callsOfWrites(it).stream())
                .filter(it -> !decides(it, branch))
                .forEach(call -> forEachWrite(call, it -> earlier.add(this, it)));
        for (var undo : undos) {
            forEachWrite(
                    undo,
                    write ->
                            earlier.forEach(
                                    this,
                                    it -> {
                                        if (write.mayUndo(it)) {
                                            found.accept(undo);
                                        }
                                    }));
        }
    }

    private List<TreePath> callsOfWrites(TreePath code) {
        return scanner.callsIn(code).stream()
                .filter(it -> writeOf(it).isPresent() || helperOf(it).isPresent())
                .toList();
    }

    private void forEachWrite(TreePath call, Consumer<Write> action) {
        writeOf(call).ifPresent(action);
        helperOf(call).ifPresent(it -> writes.forEach(it, action));
    }

    private Optional<Write> writeOf(TreePath call) {
        return methodOf(call)
                .flatMap(scanner.declarations::sentBy)
                .filter(it -> !Declarations.isRead(it))
                .map(it -> new Write(it, hasDerivedKey.test(call)));
    }

    /** A method of another class, which may wrap a client. */
    private Optional<ExecutableElement> helperOf(TreePath call) {
        return methodOf(call)
                .filter(it -> scanner.isOfProgram(it) && !scanner.isOfThisClass(it))
                .filter(it -> scanner.declarations.sentBy(it).isEmpty());
    }

    private Optional<ExecutableElement> methodOf(TreePath call) {
        return scanner.trees.getElement(call) instanceof ExecutableElement method
                ? Optional.of(method)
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
            } else if (parent.getLeaf() instanceof TryTree attempt
                    && !own.equals(attempt.getBlock())) {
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
            return tested.stream().anyMatch(it -> it.getLeaf().equals(call.getLeaf()))
                    && tested.stream()
                            .filter(this::isRemoteCall)
                            .allMatch(it -> serviceOf(it).equals(serviceOf(call)));
        }
        var statements = ((TryTree) branch.getParentPath().getLeaf()).getBlock().getStatements();
        if (!((CatchTree) branch.getLeaf()).getParameter().getType().toString().endsWith("Fault")
                || statements.size() != 1) {
            return false;
        }
        var tried = scanner.callsIn(new TreePath(branch.getParentPath(), statements.getFirst()));
        Predicate<TreePath> isThatCall = it -> it.getLeaf().equals(call.getLeaf());
        return tried.stream().anyMatch(isThatCall)
                && tried.stream().filter(this::isRemoteCall).allMatch(isThatCall);
    }

    private Optional<Element> serviceOf(TreePath call) {
        return writeOf(call).map(Write::service);
    }

    private boolean isRemoteCall(TreePath code) {
        return Paths.receiverOf(code).isPresent()
                && methodOf(code).flatMap(scanner.declarations::sentBy).isPresent();
    }
}
