package io.doudou.call;

import static io.doudou.release.StricterRule.CONTEXT_OF_TASKS;
import static io.doudou.release.StricterRule.CONTEXT_OF_THREADS;

import io.doudou.api.Internal;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;

/**
 * Recognizes a task that may work for a request, an event or a job, but has not got its context.
 *
 * <p>Nothing shows who has given a task to a pool, so all tasks of a pool count. So does a thread
 * that such work has created, whether or not a transaction was open then. Other threads do not,
 * such as that of a consumer or of a servlet container.
 */
@Internal
@SuppressWarnings("exports") // Only Doudou's modules use this class.
public final class DetachedTasks {

    /** Not a part of the work, which must stay empty so that a scope can bring its own. */
    private static final ScopedValue<StricterRule> PASSED_ON = ScopedValue.newInstance();

    /**
     * Bound in the program's own work, which may go on as a user; true if the thread had no context
     * before. No other thread gets it.
     */
    private static final ScopedValue<Boolean> DECLARED = ScopedValue.newInstance();

    /** Bound in a task of {@link Parallel} that has started where {@link #isDeclared} was true. */
    private static final ScopedValue<Boolean> IS_OF_DECLARED = ScopedValue.newInstance();

    /** A scope that was taken from running work, and bound on a thread that had none. */
    private static final Work.Key<Boolean> IS_CARRIED = new Work.Key<>();

    /** Work that such a task has entered with another context. */
    private static final Work.Key<StricterRule> CONTINUED = new Work.Key<>();

    private DetachedTasks() {}

    /** Lets the threads that the current one creates learn whether it has work then. */
    public static void watch() {
        ThreadOrigin.watch();
    }

    /**
     * The first rule that forbids the current thread to write; null if it runs no such task. A
     * caller, tenant or scope that was carried over by hand changes nothing, because it lacks later
     * transactions; {@link Caller#PROGRAM} does.
     */
    public static @Nullable StricterRule rule() {
        var continued = CONTINUED.get();
        var own = continued != CONTEXT_OF_THREADS && lacksContext() ? ruleOfThread() : null;
        return own == null ? continued : own;
    }

    /**
     * Whether the current thread would run such a task without {@link Caller#PROGRAM}. Code that
     * only wants the program's credentials says the same, so an attempt may still wait for it.
     */
    public static boolean isDeclared() {
        boolean isPassedOn = IS_OF_DECLARED.isBound();
        return (isPassedOn || DECLARED.orElse(false))
                && CallScope.current().requestId().isEmpty()
                && (isPassedOn || ruleOfThread() != null);
    }

    /** The caller of event receivers and jobs. */
    public static Caller impliedCaller() {
        return OfProcess.IMPLIED_CALLER;
    }

    /** The caller in {@code Caller.PROGRAM.run}. A request or an event may wait for its tasks. */
    static Caller callerOfOwnWork() {
        var scope = CallScope.current();
        return scope.requestId().isEmpty() && scope.deadlineNanos().isEmpty()
                ? Caller.PROGRAM
                : impliedCaller();
    }

    /** Earlier programs may compare their caller with {@code ==}. */
    static Caller impliedCaller(Settings settings) {
        return CONTEXT_OF_TASKS.binds(settings) ? Caller.IMPLIED_PROGRAM : Caller.PROGRAM;
    }

    /** Whether the current thread runs such a task. */
    public static boolean isCurrent() {
        return rule() != null;
    }

    /**
     * Whether it does so in a pool that has got its threads at startup.
     *
     * @deprecated use {@link #rule}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // That annotation would be a new dependency.
    public static boolean isInPoolOfStartup() {
        return rule() == CONTEXT_OF_TASKS;
    }

    /** Whether a test runs on the current thread, and not in a task that it has started. */
    public static boolean isInTest() {
        return ThreadOrigin.runsTest();
    }

    /** Runs code that gets another context, and stays detached if the current thread is. */
    public static <R, X extends Throwable> R continuing(CallableOp<? extends R, X> code) throws X {
        return DetachedTasks.<R, X>continuing(CONTEXT_OF_THREADS, code);
    }

    /** The same for code that no rule before this one forbids to write. */
    public static <R, X extends Throwable> R continuing(
            StricterRule since, CallableOp<? extends R, X> code) throws X {
        var rule = rule();
        return rule == null ? code.call() : CONTINUED.<R, X>call(rule.orLater(since), code);
    }

    /** Returns a task that is detached if the current thread, which submits it, may be. */
    static Runnable passOn(Runnable task, Work work) {
        if (isDeclared()) {
            return () -> ScopedValue.where(IS_OF_DECLARED, true).run(task);
        }
        // The timer of a delayed executor has only our frames, so it has no rule of its own.
        if (work.isEmpty() && ThreadOrigin.isOfOthers() && !ThreadOrigin.runsPeriodicTaskOrTest()) {
            return detached(task, CONTEXT_OF_THREADS);
        }
        var rule = rule();
        boolean hasOwnCaller = !work.isEmpty() && work.get(IS_CARRIED) == null;
        return rule == null ? task : detached(task, hasOwnCaller ? CONTEXT_OF_TASKS : rule);
    }

    /** Returns the work of a thread of Doudou, which is detached if the current thread is. */
    public static Runnable onBehalfOfCurrent(Runnable work) {
        var rule = rule();
        return rule == null ? work : detached(work, rule);
    }

    private static Runnable detached(Runnable task, StricterRule rule) {
        return () -> ScopedValue.where(PASSED_ON, rule).run(task);
    }

    /** Marks the work of a carried scope. A scope that a program has built has only its state. */
    static Work marked(Work shown) {
        return shown.has(part -> !(part instanceof CallState))
                ? shown.with(IS_CARRIED, true)
                : shown;
    }

    /** Runs code that the program has declared its own. */
    static <R, X extends Throwable> R asOwnWork(CallableOp<? extends R, X> code) throws X {
        var work = Work.current();
        var own = work.with(IS_CARRIED, null).with(CONTINUED, null);
        return ScopedValue.where(DECLARED, DECLARED.orElse(false) || lacksContext())
                .<R, X>call(() -> own.equals(work) ? code.call() : own.<R, X>call(code));
    }

    private static boolean lacksContext() {
        var scope = CallScope.current();
        return IS_CARRIED.get() != null
                || (scope.requestId().isEmpty() && !isOfProgram(scope) && !DECLARED.isBound());
    }

    /** An event may lack a request id. A task that was only given its caller has no deadline. */
    private static boolean isOfProgram(CallScope scope) {
        return scope.caller() == Caller.PROGRAM
                || (scope.caller() == Caller.IMPLIED_PROGRAM && scope.deadlineNanos().isPresent());
    }

    private static @Nullable StricterRule ruleOfThread() {
        if (PASSED_ON.isBound()) {
            return PASSED_ON.get();
        }
        boolean isOfOthers = ThreadOrigin.isOfOthers();
        if (!(isOfOthers || ThreadOrigin.isOfPool()) || ThreadOrigin.runsOwnTask()) {
            return null;
        }
        return isOfOthers ? CONTEXT_OF_THREADS : CONTEXT_OF_TASKS;
    }

    /** Searches the defaults when they are first needed. */
    private static final class OfProcess {
        static final Caller IMPLIED_CALLER = impliedCaller(Settings.none());
    }
}
