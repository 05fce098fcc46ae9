package io.doudou.generator;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the calls that give a task to another thread. */
record TaskStarts(CallScanner scanner) {

    private static final Pattern STARTS_FUTURE =
            Pattern.compile("java\\.util\\.concurrent\\.CompletableFuture\\.(run|supply)Async");

    private static final Pattern IS_PARALLEL =
            Pattern.compile("java\\.util\\.[\\w.]+\\.parallel(Stream)?");

    private static final Pattern STARTS_TASK =
            Pattern.compile(
                    "java\\.util\\.concurrent\\.(\\w*Executor\\w*\\.(execute|submit)"
                        + "|CompletableFuture\\.(run|supply)Async)"
                        + "|java\\.lang\\.Thread\\.(<init>|startVirtualThread|Builder\\.start)");

    private static final Pattern STARTS_OTHER_TASKS =
            Pattern.compile(
                    "java\\.util\\.concurrent\\.\\w*Executor\\w*\\.(invokeA(ll|ny)|schedule)");

    private static final Pattern IS_STAGE =
            Pattern.compile(Origins.FUTURE + "(then|when|handle|exceptionally)\\w*");

    /** A method reference such as {@code pool::execute} is none, because it shows no task. */
    boolean isOne(TreePath call) {
        return !CallScanner.tasksOf(call).isEmpty()
                && (STARTS_TASK.matcher(scanner.nameOf(call)).matches()
                        || isInParallelStream(call));
    }

    /** Whether it is one, and not visibly with {@code Parallel}. */
    boolean losesContext(TreePath call) {
        return isOne(call) && hasPlainThread(call);
    }

    /** The same, also for a task that is not written in its place, and for a stage behind one. */
    boolean mayLoseContext(TreePath call) {
        if (call.getLeaf() instanceof MemberReferenceTree) {
            return false;
        }
        var name = scanner.nameOf(call);
        if (IS_STAGE.matcher(name).matches()) {
            return scanner.callsIn(call).stream().anyMatch(this::losesContext);
        }
        return (isOne(call)
                        || STARTS_TASK.matcher(name).matches()
                        || STARTS_OTHER_TASKS.matcher(name).matches())
                && hasPlainThread(call);
    }

    /** Whether it gives a task to a pool of {@code Executors}, and ignores the result. */
    boolean isDroppedInPlainPool(TreePath call) {
        return call.getParentPath().getLeaf() instanceof ExpressionStatementTree
                && scanner.nameOf(call).contains("Executor")
                && mayLoseContext(call)
                && new Origins(scanner).isOnPoolOfExecutors(call);
    }

    private boolean hasPlainThread(TreePath call) {
        return scanner.nameOf(call).startsWith("java.lang.Thread.")
                || isInParallelStream(call)
                || isFutureWithoutExecutor(call)
                || new Origins(scanner).usesPlainPool(call);
    }

    /** The calls that its tasks make, unless they are the program's own. */
    List<TreePath> callsOfTasks(TreePath start) {
        return CallScanner.tasksOf(start).stream()
                .filter(it -> !isOfProgram(it))
                .flatMap(it -> scanner.callsIn(it).stream())
                .toList();
    }

    /** The rules of 0.6.0 take such a task for one that does not belong to the transaction. */
    private static boolean isOfProgram(TreePath task) {
        return task.getLeaf() instanceof LambdaExpressionTree lambda
                && runsAsProgram(lambda.getBody());
    }

    static boolean runsAsProgram(Tree code) {
        return code instanceof MethodInvocationTree call
                && call.getMethodSelect().toString().matches("(.*\\.)?PROGRAM\\.(run|call)");
    }

    boolean isFutureWithoutExecutor(TreePath call) {
        return STARTS_FUTURE.matcher(scanner.nameOf(call)).matches()
                && call.getLeaf() instanceof MethodInvocationTree invocation
                && invocation.getArguments().size() == 1;
    }

    boolean isInParallelStream(TreePath call) {
        return scanner.nameOf(call).startsWith("java.util.stream.") && isParallel(call);
    }

    /** Whether an earlier call of the chain has made the stream parallel. */
    private boolean isParallel(TreePath call) {
        if (call.getLeaf() instanceof MethodInvocationTree invocation
                && invocation.getMethodSelect() instanceof MemberSelectTree select) {
            var earlier = new TreePath(new TreePath(call, select), select.getExpression());
            var name = scanner.nameOf(earlier);
            return IS_PARALLEL.matcher(name).matches()
                    || (name.startsWith("java.util.stream.")
                            && !name.endsWith(".sequential")
                            && isParallel(earlier));
        }
        return false;
    }
}
