package io.doudou.generator;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;

/**
 * Reports a stage of a future that needs its caller, and may get another one. Without an executor,
 * it runs on the thread that completes the future. If that future is from a cache, the thread works
 * for another user, and at run time nothing tells the stage from that user's own code.
 */
final class ForeignStages extends CallScanner {

    private static final String KEPT_EXECUTOR =
            "this callback needs its caller, tenant or transaction, but an executor from another"
                    + " place cannot tell who has added it: write Parallel.executor() or"
                    + " Parallel.on(pool) in this place";

    private static final Pattern IS_STAGE =
            Pattern.compile(
                    Origins.FUTURE
                            + "(?<name>(then|runAfter|applyTo|accept|handle|when|exceptionally)\\w*?)(?<async>Async)?");

    private static final Pattern NEEDS_CONTEXT =
            Pattern.compile(
                    "io\\.doudou\\.call\\.((Caller|Tenant|CallScope)\\.current|Tenant\\.find|Parallel\\.\\w+)");

    private static final String GIVES_CONTEXT = "io.doudou.call.CallScope.call";

    private final Origins origins = new Origins(this);
    private final ReleaseNumber defaults;

    ForeignStages(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment);
        this.defaults = defaults;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        var path = getCurrentPath();
        var stage = IS_STAGE.matcher(nameOf(path));
        var rule = stage.matches() ? ruleOf(path) : null;
        if (rule != null) {
            if (stage.group("async") == null && !origins.followsOwnFutures(path)) {
                report(rule, defaults, withoutExecutor(stage.group("name")), call);
            } else if (!origins.hasOnlyOwnExecutor(path)) {
                report(rule, defaults, KEPT_EXECUTOR, call);
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private static String withoutExecutor(String method) {
        return "this callback needs its caller, tenant or transaction, but runs on the thread that"
                + " completes the future, which may work for another user: write "
                + method
                + "Async(..., Parallel.executor()), or join() the future first";
    }

    /** The first rule for which the stage needs a context; null if it needs none. */
    private @Nullable StricterRule ruleOf(TreePath stage) {
        var elements = environment.getElementUtils();
        if (origins.hasFunctionInVariable(stage)
                || needsContext(stage, new ContextTypes(elements, false))) {
            return StricterRule.CONTEXT_OF_THREADS;
        }
        return origins.hidesItsFunction(stage)
                        || needsContext(stage, new ContextTypes(elements, true))
                ? StricterRule.CONTEXT_OF_TASKS
                : null;
    }

    private boolean needsContext(TreePath stage, ContextTypes types) {
        var calls = tasksOf(stage).stream().flatMap(it -> callsIn(it).stream()).toList();
        return calls.stream().anyMatch(it -> usesContext(it, types))
                && calls.stream().map(this::nameOf).noneMatch(GIVES_CONTEXT::equals);
    }

    /** The methods of this class are among the calls themselves. */
    private boolean usesContext(TreePath call, ContextTypes types) {
        return NEEDS_CONTEXT.matcher(nameOf(call)).matches()
                || (trees.getElement(call) instanceof ExecutableElement method
                        && !isOfThisClass(method)
                        && types.needsContext(method));
    }
}
