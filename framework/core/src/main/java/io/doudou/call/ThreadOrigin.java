package io.doudou.call;

import io.doudou.work.ConfinedPart;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.StackWalker.StackFrame;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the current thread shows of whom it works for: who has created it, and what it runs. */
final class ThreadOrigin {

    /** Also inherited from such a thread, because a pool's dying thread creates its successor. */
    private static final ThreadLocal<@Nullable Boolean> IS_CREATED_BY_WORK =
            new InheritableThreadLocal<@Nullable Boolean>() {
                @Override
                protected Boolean childValue(@Nullable Boolean ofCreator) {
                    return Boolean.TRUE.equals(ofCreator) || isWorking();
                }
            };

    private static final ThreadLocal<Boolean> IS_OF_POOL =
            ThreadLocal.withInitial(() -> hasFrame(ThreadOrigin::isOfPoolWorker));

    private static final String TIMER_OF_FUTURES = "java.util.concurrent.DelayScheduler";

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES);

    private ThreadOrigin() {}

    /** Lets the threads that the current one creates learn whether it has work then. */
    static void watch() {
        var _ = IS_CREATED_BY_WORK.get();
    }

    /** Whether the JDK has created it, or a request, an event, a job or a transaction. */
    static boolean isOfOthers() {
        return Work.isOnCommonPool()
                || Thread.currentThread().getClass().getName().equals(TIMER_OF_FUTURES)
                || Boolean.TRUE.equals(IS_CREATED_BY_WORK.get());
    }

    /** Whether it takes the tasks of one of the JDK's pools, which any code may have submitted. */
    static boolean isOfPool() {
        return Thread.currentThread() instanceof ForkJoinWorkerThread || IS_OF_POOL.get();
    }

    /**
     * Whether no transaction waits for its task: one of Doudou, such as a health check, a periodic
     * one, or a test. Hidden frames count, because the class of a method reference has only those.
     */
    static boolean runsOwnTask() {
        var frames = STACK.walk(Stream::toList).reversed();
        var outermost =
                frames.stream()
                        .map(StackFrame::getClassName)
                        .filter(name -> !isOfJdk(name))
                        .findFirst();
        return outermost.orElseThrow().startsWith("io.doudou.") || runsPeriodicTaskOrTest();
    }

    static boolean runsPeriodicTaskOrTest() {
        return hasFrame(it -> isPeriodic(it) || isOfTest(it));
    }

    static boolean runsTest() {
        return hasFrame(ThreadOrigin::isOfTest);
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

    private static boolean hasFrame(Predicate<StackFrame> kind) {
        return STACK.walk(frames -> frames.anyMatch(kind));
    }

    /** Any thread may have the pool's other frames, when it runs a task that was rejected. */
    private static boolean isOfPoolWorker(StackFrame frame) {
        return frame.getClassName().startsWith(ThreadPoolExecutor.class.getName() + "$Worker");
    }

    private static boolean isPeriodic(StackFrame frame) {
        return frame.getClassName().equals(FutureTask.class.getName())
                && frame.getMethodName().equals("runAndReset");
    }

    private static boolean isOfTest(StackFrame frame) {
        return frame.getClassName().startsWith("org.junit.")
                || frame.getClassName().startsWith("org.testng.");
    }

    private static boolean isOfJdk(String name) {
        return name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }
}
