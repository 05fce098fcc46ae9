package io.doudou.call;

import io.doudou.work.Cancellation;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;

/**
 * Gives each task of an executor the context of the code that wants it done. Thread-safe.
 *
 * <p>That is the submitting thread, except for a later stage of a future: the thread that completes
 * the future submits it, and may work for another user. Only the creation of the executor tells who
 * has added the stage, and only as long as no other context uses the executor.
 */
final class ContextExecutor implements Executor {

    private static final String UNKNOWN_OWNER =
            "this executor is shared with other work, so it cannot tell whose stage of a future it"
                    + " runs: create it where you add the stage, as in thenApplyAsync(f,"
                    + " Parallel.executor()) or thenApplyAsync(f, Parallel.on(pool))";

    private static final int FRAMES_MAX = 10;

    private final Executor threads;
    private final Work ofCreator = ofCreator();
    private volatile boolean isShared;
    private volatile boolean hasHadStage;

    ContextExecutor(Executor threads) {
        this.threads = threads;
    }

    /** A static field belongs to no request, although the first one initializes its class. */
    private static Work ofCreator() {
        var work = Work.handOverCurrent(Handover.TASK);
        return work.isEmpty() || isInitializingClass() ? Work.NONE : work;
    }

    private static boolean isInitializingClass() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.limit(FRAMES_MAX)
                                        .anyMatch(
                                                frame -> frame.getMethodName().equals("<clinit>")));
    }

    @Override
    public void execute(Runnable task) {
        if (task instanceof Task) {
            threads.execute(task);
        } else {
            var work = isLaterStage(task) ? ofStage() : ofSubmitter();
            threads.execute(new Task(work.isEmpty() ? DetachedTasks.passOn(task) : task, work));
        }
    }

    /** The tasks of {@code supplyAsync} and {@code runAsync} have no class between these two. */
    private static boolean isLaterStage(Runnable task) {
        return task instanceof CompletableFuture.AsynchronousCompletionTask
                && task.getClass().getSuperclass() != ForkJoinTask.class;
    }

    private Work ofStage() {
        // One stage may follow another tenant's future; more show a loop, or a field.
        if ((hasHadStage && isOfAnotherTenant()) || (isOfAnotherUser() && isAddingStage())) {
            isShared = true;
        }
        hasHadStage = true;
        if (!isShared && (!ofCreator.isEmpty() || Work.current().isEmpty())) {
            return ofCreator;
        }
        // The exception goes into a future, which the program may never read.
        System.getLogger(Parallel.class.getName()).log(Level.ERROR, "refused: " + UNKNOWN_OWNER);
        throw new RejectedExecutionException(UNKNOWN_OWNER);
    }

    private boolean isOfAnotherTenant() {
        var tenant = Tenant.find();
        return tenant.isPresent() && !ofCreator.call(() -> Tenant.find().equals(tenant));
    }

    private boolean isOfAnotherUser() {
        var caller = CallScope.current().caller();
        return isOfAnotherTenant()
                || (caller.isKnown()
                        && !ofCreator.call(() -> CallScope.current().caller().equals(caller)));
    }

    /** Whether the future was complete, so that the code which adds the stage also submits it. */
    private static boolean isAddingStage() {
        var future = CompletableFuture.class.getName();
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.dropWhile(frame -> !frame.getClassName().startsWith(future))
                                        .takeWhile(frame -> frame.getClassName().startsWith(future))
                                        .anyMatch(
                                                frame -> frame.getMethodName().endsWith("Async")));
    }

    private Work ofSubmitter() {
        var work = Work.handOverCurrent(Handover.TASK);
        if (work.isEmpty()) {
            // Such as the timer of CompletableFuture.delayedExecutor.
            return isShared ? work : ofCreator;
        }
        if (!work.hasSameParts(ofCreator)) {
            isShared = true;
        }
        return work;
    }

    private record Task(Runnable code, Work work) implements Runnable {
        @Override
        public void run() {
            DetachedTasks.watch();
            var cancellation = Cancellation.of(work);
            work.call(
                    () -> {
                        if (cancellation == null) {
                            code.run();
                        } else {
                            cancellation.runTask(code);
                        }
                        return this;
                    });
        }
    }
}
