package io.doudou.call;

import io.doudou.api.Internal;
import io.doudou.work.ConfinedPart;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.lang.StackWalker.StackFrame;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

/**
 * Recognizes a task that works for a request, an event or a job, but has not got its context.
 *
 * <p>Nothing shows who has given a task to a pool. But a pool creates its threads when it gets its
 * first tasks, and a new thread learns what its creator does. So all tasks of a thread count if
 * such work has created it, whether or not a transaction was open then. Threads that the program
 * has created at startup, such as those of a consumer or a servlet container, do not count.
 */
@Internal
public final class DetachedTasks {

    /** Also inherited from such a thread, because a pool's dying thread creates its successor. */
    private static final ThreadLocal<@Nullable Boolean> IS_CREATED_BY_WORK =
            new InheritableThreadLocal<@Nullable Boolean>() {
                @Override
                protected Boolean childValue(@Nullable Boolean ofCreator) {
                    return Boolean.TRUE.equals(ofCreator) || isWorking();
                }
            };

    /** Not a part of the work, which must stay empty so that a scope can bring its own. */
    private static final ScopedValue<Boolean> IS_PASSED_ON = ScopedValue.newInstance();

    /** A scope that was taken from running work, and bound on a thread that had none. */
    private static final Work.Key<Boolean> IS_CARRIED = new Work.Key<>();

    /** Work that such a task has entered with another context; false for a pool of startup. */
    private static final Work.Key<Boolean> IS_CONTINUED = new Work.Key<>();

    private static final String TIMER_OF_FUTURES = "java.util.concurrent.DelayScheduler";

    private static final String POOL = ThreadPoolExecutor.class.getName();

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES);

    private DetachedTasks() {}

    /** Lets the threads that the current one creates learn whether it has work then. */
    public static void watch() {
        var _ = IS_CREATED_BY_WORK.get();
    }

    /**
     * Whether the current thread runs such a task. A caller, tenant or scope that was carried over
     * by hand changes nothing, because it lacks later transactions; {@link Caller#PROGRAM} does.
     */
    public static boolean isCurrent() {
        if (Boolean.TRUE.equals(IS_CONTINUED.get())) {
            return true;
        }
        return lacksContext() && (IS_PASSED_ON.isBound() || (isOnThreadOfOthers() && !isOwnTask()));
    }

    /** Runs code that gets another context, and stays detached if the current thread is. */
    public static <R, X extends Throwable> R continuing(CallableOp<? extends R, X> code) throws X {
        boolean isDetached = isCurrent();
        return isDetached || isInPoolOfStartup()
                ? IS_CONTINUED.<R, X>call(isDetached, code)
                : code.call();
    }

    /**
     * Whether the current thread runs a task without a context, in a pool that has got its threads
     * at startup. It may be one of a request, or the program's own.
     */
    public static boolean isInPoolOfStartup() {
        if (Boolean.FALSE.equals(IS_CONTINUED.get())) {
            return true;
        }
        return !Thread.currentThread().isVirtual()
                && lacksContext()
                && STACK.walk(frames -> frames.map(StackFrame::getClassName).anyMatch(POOL::equals))
                && !isOwnTask();
    }

    /** Returns a task that is detached if the current thread, which submits it, may be. */
    static Runnable passOn(Runnable task, Work work) {
        boolean isDetached =
                work.isEmpty()
                        ? IS_PASSED_ON.isBound() || (isOnThreadOfOthers() && !isPeriodicTask())
                        : work.get(IS_CARRIED) != null && isCurrent();
        return isDetached ? detached(task) : task;
    }

    /** Returns the work of a thread of Doudou, which is detached if the current thread is. */
    public static Runnable onBehalfOfCurrent(Runnable work) {
        return isCurrent() ? detached(work) : work;
    }

    private static Runnable detached(Runnable task) {
        return () -> ScopedValue.where(IS_PASSED_ON, true).run(task);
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
        var own = work.with(IS_CARRIED, null).with(IS_CONTINUED, null);
        return own.equals(work) ? code.call() : own.<R, X>call(code);
    }

    private static boolean lacksContext() {
        var scope = CallScope.current();
        return IS_CARRIED.get() != null
                || (scope.requestId().isEmpty() && !scope.caller().equals(Caller.PROGRAM));
    }

    private static boolean isOnThreadOfOthers() {
        return Work.isOnCommonPool()
                || Thread.currentThread().getClass().getName().equals(TIMER_OF_FUTURES)
                || Boolean.TRUE.equals(IS_CREATED_BY_WORK.get());
    }

    /** An event may lack a request id, but has a deadline. A test may have only a caller. */
    private static boolean isWorking() {
        var scope = CallScope.current();
        return !scope.requestId().isEmpty()
                || scope.deadlineNanos().isPresent()
                || scope.caller().isKnown()
                || Work.current()
                        .has(part -> part instanceof ConfinedPart it && it.isOpenTransaction());
    }

    /**
     * One of Doudou, such as a health check, or a periodic one, for which no transaction waits.
     * Hidden frames count, because the class of a method reference has only those.
     */
    private static boolean isOwnTask() {
        var frames = STACK.walk(Stream::toList).reversed();
        var outermost =
                frames.stream()
                        .map(StackFrame::getClassName)
                        .filter(name -> !isOfJdk(name))
                        .findFirst();
        return outermost.orElseThrow().startsWith("io.doudou.") || isPeriodicTask();
    }

    private static boolean isPeriodicTask() {
        return STACK.walk(frames -> frames.anyMatch(DetachedTasks::isPeriodic));
    }

    private static boolean isPeriodic(StackFrame frame) {
        return frame.getClassName().equals(FutureTask.class.getName())
                && frame.getMethodName().equals("runAndReset");
    }

    private static boolean isOfJdk(String name) {
        return name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }
}
