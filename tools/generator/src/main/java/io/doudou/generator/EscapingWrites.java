package io.doudou.generator;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/**
 * Reports a task that a transaction gives to another thread, and that writes. At run time, nothing
 * shows a thread that was created at startup. This sees what one class says: the lambda of {@code
 * database.transaction}, and the methods of the class that it calls. It also reports a write on the
 * common pool, whose refusal at run time may end in a future that nothing reads.
 */
final class EscapingWrites extends CallScanner {

    private static final String PROBLEM =
            "this task writes on another thread, so a rollback of its transaction would not undo"
                    + " it: let it return its result, or start it in database.afterCommit";

    private static final String ON_COMMON_POOL =
            "this task writes in a parallel stream, or in a future without an executor, where it"
                + " has no caller and no transaction: write on this thread, or give the task to"
                + " Parallel.executor(); for work of the program itself, use Caller.PROGRAM.run";

    private static final String ON_PLAIN_POOL =
            "this task may write through another class, and its pool does not know the transaction:"
                    + " write Parallel.on(pool), which lets it read and refuses its writes";

    private static final String UNSEEN =
            "this task writes in a pool without a context, where the write is refused and nothing"
                    + " reads the exception: give it to Parallel.on(pool); in a transaction or a"
                    + " method with @Once, do that in database.afterCommit; for work of the program"
                    + " itself, use Caller.PROGRAM.run";

    private static final String OF_PROGRAM =
            "a transaction, a receiver or a method with @Once starts this task, but what it may"
                    + " write in Caller.PROGRAM.run stays after a rollback, and is repeated by each"
                    + " attempt: write on this thread, or start the task in database.afterCommit;"
                    + " if it only reads, give it to Parallel.executor() or Parallel.on(pool)";

    private static final Pattern GIVES_CONTEXT =
            Pattern.compile("io\\.doudou\\.call\\.Call(er|Scope)\\.(run|call)");

    private static final Pattern WRITES =
            Pattern.compile("io\\.doudou\\.data\\.Dao\\.(insert|updat|upsert|delete)\\w*");

    private final Origins origins = new Origins(this);
    private final TaskStarts starts = new TaskStarts(this);
    private final ContextTypes types = new ContextTypes(environment.getElementUtils(), false);
    private final Declarations declarations = new Declarations(environment);
    private final ReleaseNumber defaults;
    private final boolean isError;
    private final boolean refusesPlainPools;
    private final Set<Tree> reported = new HashSet<>();

    EscapingWrites(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment);
        this.defaults = defaults;
        this.isError = StricterRule.TRANSACTIONS_ACROSS_THREADS.binds(defaults);
        this.refusesPlainPools = StricterRule.CONTEXT_OF_THREADS.binds(defaults);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (nameOf(getCurrentPath()).equals(DATABASE + "transaction")) {
            var calls = callsIn(getCurrentPath());
            calls.stream().filter(starts::isOne).forEach(this::checkInTransaction);
            checkOwnWork(calls);
        } else if (nameOf(getCurrentPath()).equals("io.doudou.broker.Listeners.once")) {
            checkOwnWork(callsIn(getCurrentPath()));
        } else if (usesCommonPool() && writesWithoutContext()) {
            reportOnce(ON_COMMON_POOL, call);
        } else if (starts.isDroppedInPlainPool(getCurrentPath())
                && writesWithoutContext()
                && reported.add(call)) {
            report(StricterRule.CONTEXT_OF_TASKS, defaults, UNSEEN, call);
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
        super.visitMethod(method, null);
        if (method.getBody() != null
                && trees.getElement(getCurrentPath()) instanceof ExecutableElement element
                && element.getModifiers().contains(Modifier.PUBLIC)
                && declarations.isRepeated(element)) {
            checkOwnWork(callsIn(getCurrentPath()));
        }
        return null;
    }

    /** Work that a transaction starts is a part of it, whatever the task declares. */
    private void checkOwnWork(List<TreePath> ofTransaction) {
        ofTransaction.stream()
                .filter(starts::mayLoseContext)
                .filter(it -> writesAsProgram(tasksOf(it).isEmpty() ? ofTransaction : callsIn(it)))
                .findFirst()
                .map(TreePath::getLeaf)
                .filter(reported::add)
                .ifPresent(it -> report(StricterRule.CONTEXT_OF_TASKS, defaults, OF_PROGRAM, it));
    }

    private boolean writesAsProgram(List<TreePath> calls) {
        return calls.stream().anyMatch(it -> TaskStarts.runsAsProgram(it.getLeaf()))
                && calls.stream().anyMatch(it -> writes(it) || mayWrite(it));
    }

    private void checkInTransaction(TreePath start) {
        var calls = starts.callsOfTasks(start);
        if (calls.stream().anyMatch(this::writes)) {
            reportOnce(PROBLEM, start.getLeaf());
        } else if (origins.usesPlainPool(start)
                && calls.stream().anyMatch(this::mayWrite)
                && reported.add(start.getLeaf())) {
            report(refusesPlainPools, "0.7.0", ON_PLAIN_POOL, start.getLeaf());
        }
    }

    /** Whether it calls another class that has a database. The names of a DAO say what it does. */
    private boolean mayWrite(TreePath call) {
        return trees.getElement(call) instanceof ExecutableElement method
                && !isOfThisClass(method)
                && method.getEnclosingElement() instanceof TypeElement type
                && !nameOf(call).startsWith("io.doudou.data.")
                && !has(type, "io.doudou.service.Service")
                && types.needsContext(method);
    }

    private void reportOnce(String problem, Tree start) {
        if (reported.add(start)) {
            report(isError, problem, start);
        }
    }

    private boolean usesCommonPool() {
        return starts.isFutureWithoutExecutor(getCurrentPath())
                || (starts.isInParallelStream(getCurrentPath()) && !hasOwnPool());
    }

    /** A parallel stream runs in the pool of its task. */
    private boolean hasOwnPool() {
        return getCurrentPath().getCompilationUnit().toString().contains("ForkJoinPool");
    }

    private boolean writesWithoutContext() {
        var names =
                tasksOf(getCurrentPath()).stream()
                        .flatMap(it -> callsIn(it).stream())
                        .map(this::nameOf)
                        .toList();
        return names.stream().anyMatch(WRITES.asMatchPredicate())
                && names.stream().noneMatch(GIVES_CONTEXT.asMatchPredicate());
    }

    private boolean writes(TreePath call) {
        return WRITES.matcher(nameOf(call)).matches()
                || (trees.getElement(call) instanceof ExecutableElement method
                        && has(method, "io.doudou.service.Topic"));
    }
}
