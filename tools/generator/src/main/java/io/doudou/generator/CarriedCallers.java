package io.doudou.generator;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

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

    private static final int COPIES_MAX = 10;

    private final TaskStarts starts = new TaskStarts(this);
    private final Origins origins = new Origins(this);
    private final ReleaseNumber defaults;

    CarriedCallers(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment);
        this.defaults = defaults;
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
        if (!RUNS.matcher(nameOf(use)).matches() || isOwnWork(use)) {
            return;
        }
        var value = new TreePath(method, caller);
        var variable = trees.getElement(value);
        var source = new Sources().around(use).get(variable);
        var task = taskAround(use);
        if (source == null) {
            if (starts.losesContext(task.getParentPath())
                    && !isInOwnWork(use, task)
                    && !isInTest()
                    && mayBeCurrent(value, task)) {
                report(StricterRule.CONTEXT_OF_TASKS, defaults, PROBLEM, use.getLeaf());
            }
        } else if (variable.getKind().isField() || !contains(task.getLeaf(), source)) {
            report(StricterRule.CONTEXT_OF_THREADS, defaults, PROBLEM, use.getLeaf());
        }
    }

    /** It keeps the user only for the audit columns. */
    private boolean isOwnWork(TreePath use) {
        return callsIn(use).stream()
                .anyMatch(it -> IS_OWN_WORK.matcher(it.getLeaf().toString()).find());
    }

    private static boolean isInOwnWork(TreePath use, TreePath task) {
        for (var path = use; !path.equals(task); path = path.getParentPath()) {
            if (path.getLeaf() instanceof MethodInvocationTree call
                    && IS_OWN_WORK.matcher(call.getMethodSelect().toString()).find()) {
                return true;
            }
        }
        return false;
    }

    /** A test of a race gives each of its tasks a user. */
    private boolean isInTest() {
        var imports = getCurrentPath().getCompilationUnit().getImports().toString();
        return imports.contains("org.junit.") || imports.contains("org.testng.");
    }

    /** The innermost function around some code that may run elsewhere, or else its class. */
    private TreePath taskAround(TreePath code) {
        var leaf = code.getLeaf();
        boolean isFunction =
                leaf instanceof LambdaExpressionTree || leaf instanceof MemberReferenceTree;
        return leaf instanceof ClassTree || (isFunction && !keepsContext(code.getParentPath()))
                ? code
                : taskAround(code.getParentPath());
    }

    /** Whether it is the current caller, or comes from elsewhere in a parameter or a record. */
    private boolean mayBeCurrent(TreePath value, TreePath task) {
        var origin = value;
        for (int copies = 0; copies < COPIES_MAX; copies++) {
            var element = trees.getElement(origin);
            if (element == null) {
                return false;
            }
            var declaration = element instanceof VariableElement ? trees.getPath(element) : null;
            if (declaration == null || element.getKind().isField()) {
                return ASKS.matcher(nameOf(origin)).matches()
                        || (isOfRecord(element) && !startsIn(task, origin));
            }
            var initializer = ((VariableTree) declaration.getLeaf()).getInitializer();
            if (initializer == null) {
                return declaration.getParentPath().getLeaf() instanceof MethodTree;
            }
            origin = new TreePath(declaration, initializer);
        }
        return true;
    }

    /** Whether a chain of calls begins with the task's own variable, as an item of a queue does. */
    private boolean startsIn(TreePath task, TreePath chain) {
        return switch (chain.getLeaf()) {
            case MethodInvocationTree call ->
                    startsIn(task, new TreePath(chain, call.getMethodSelect()));
            case MemberSelectTree select ->
                    startsIn(task, new TreePath(chain, select.getExpression()));
            default ->
                    trees.getElement(chain) instanceof VariableElement variable
                            && Stream.ofNullable(trees.getPath(variable))
                                    .anyMatch(it -> contains(task.getLeaf(), it));
        };
    }

    private static boolean isOfRecord(Element member) {
        return member.getEnclosingElement() instanceof TypeElement owner
                && owner.getKind() == ElementKind.RECORD
                && !member.getModifiers().contains(Modifier.STATIC);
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
