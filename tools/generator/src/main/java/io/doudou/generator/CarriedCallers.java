package io.doudou.generator;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;

/**
 * Reports code that takes the current caller, and runs as that caller in a task. In an event
 * receiver or a job it is {@code Caller.PROGRAM}, so at run time the task passes for the program's
 * own work, and its writes escape the transaction.
 */
final class CarriedCallers extends CallScanner {

    private static final String PROBLEM =
            "this task gets the caller by hand, but not its transaction, so a rollback would not"
                    + " undo its writes: give the task to Parallel.executor() or Parallel.on(pool),"
                    + " or carry CallScope.current(), which lets it read";

    private static final Pattern ASKS =
            Pattern.compile("io\\.doudou\\.call\\.(Caller\\.current|CallScope\\.caller)");

    private static final Pattern RUNS = Pattern.compile("io\\.doudou\\.call\\.Caller\\.(run|call)");

    private static final Pattern KEEPS_THREAD =
            Pattern.compile("io\\.doudou\\..*|java\\.util\\.(stream\\.|Optional).*|.*\\.forEach");

    private static final Pattern IS_OWN_WORK = Pattern.compile("\\bPROGRAM(\\.|::)(run|call)\\b");

    private final TaskStarts starts = new TaskStarts(this);
    private final Origins origins = new Origins(this);
    private final boolean isError;

    CarriedCallers(ProcessingEnvironment environment, boolean isError) {
        super(environment);
        this.isError = isError;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (call.getMethodSelect() instanceof MemberSelectTree select) {
            check(new TreePath(getCurrentPath(), select), select.getExpression());
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree call, @Nullable Void unused) {
        check(getCurrentPath(), call.getQualifierExpression());
        return super.visitMemberReference(call, null);
    }

    private void check(TreePath method, ExpressionTree caller) {
        var use = getCurrentPath();
        if (RUNS.matcher(nameOf(use)).matches() && !isOwnWork(use)) {
            var variable = trees.getElement(new TreePath(method, caller));
            var source = new Sources().around(use).get(variable);
            if (source != null && (variable.getKind().isField() || isInTask(use, source))) {
                report(isError, "0.7.0", PROBLEM, use.getLeaf());
            }
        }
    }

    /** It keeps the user only for the audit columns. */
    private boolean isOwnWork(TreePath use) {
        return callsIn(use).stream()
                .anyMatch(it -> IS_OWN_WORK.matcher(it.getLeaf().toString()).find());
    }

    /** Whether a function that may run elsewhere lies between the two. */
    private boolean isInTask(TreePath use, TreePath source) {
        for (var path = use; !contains(path.getLeaf(), source); path = path.getParentPath()) {
            var code = path.getLeaf();
            boolean isFunction =
                    code instanceof LambdaExpressionTree || code instanceof MemberReferenceTree;
            if (code instanceof ClassTree || (isFunction && !keepsContext(path.getParentPath()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean contains(Tree outer, TreePath inner) {
        for (var each : inner) {
            if (each.equals(outer)) {
                return true;
            }
        }
        return false;
    }

    private boolean keepsContext(TreePath taker) {
        if (!(taker.getLeaf() instanceof MethodInvocationTree call)) {
            return false;
        }
        var name = nameOf(taker);
        if (starts.isOne(taker)) {
            return !starts.losesContext(taker);
        }
        return name.endsWith("Async")
                ? call.getArguments().size() > 1 && !origins.usesPlainPool(taker)
                : KEEPS_THREAD.matcher(name).matches();
    }

    /** The variables that get the current caller, with the place where they do. */
    private final class Sources extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final Map<Element, TreePath> found = new HashMap<>();

        /** Searches the outermost class around some code. */
        Map<Element, TreePath> around(TreePath code) {
            var outermost = code;
            while (outermost.getParentPath().getParentPath() != null) {
                outermost = outermost.getParentPath();
            }
            scan(outermost, null);
            return found;
        }

        @Override
        public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
            note(getCurrentPath(), variable.getInitializer());
            return super.visitVariable(variable, null);
        }

        @Override
        public @Nullable Void visitAssignment(AssignmentTree change, @Nullable Void unused) {
            note(new TreePath(getCurrentPath(), change.getVariable()), change.getExpression());
            return super.visitAssignment(change, null);
        }

        private void note(TreePath variable, @Nullable ExpressionTree value) {
            if (value != null
                    && ASKS.matcher(nameOf(new TreePath(getCurrentPath(), value))).matches()) {
                found.put(trees.getElement(variable), variable);
            }
        }
    }
}
