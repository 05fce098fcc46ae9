package io.doudou.call;

import io.doudou.release.StricterRule;
import io.doudou.work.Cancellation;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import java.lang.System.Logger.Level;
import java.util.Optional;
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

    private final Executor threads;
    private final ClassDefaults defaults;
    private final Work ofCreator;
    private final boolean isStaticOfEarlierDefaults;
    private volatile boolean isShared;
    private volatile boolean hasHadStage;
    private volatile boolean hasWarned;

    /** A static field belongs to no request, although the first one initializes its class. */
    ContextExecutor(Executor threads, ClassDefaults defaults) {
        this.threads = threads;
        this.defaults = defaults;
        var work = Work.handOverCurrent(Handover.TASK);
        var owner = work.isEmpty() ? Optional.<Class<?>>empty() : ExecutorFrames.initializing();
        this.ofCreator = owner.isPresent() ? Work.NONE : work;
        this.isStaticOfEarlierDefaults = owner.isPresent() && !isStrict(owner.get());
    }

    private boolean isStrict(Class<?> user) {
        return StricterRule.CONTEXT_OF_THREADS.binds(defaults.get(user));
    }

    @Override
    public void execute(Runnable task) {
        if (task instanceof Task) {
            threads.execute(task);
        } else {
            var work = isLaterStage(task) ? ofStage() : ofSubmitter();
            threads.execute(new Task(DetachedTasks.passOn(task, work), work));
        }
    }

    /** The tasks of {@code supplyAsync} and {@code runAsync} have no class between these two. */
    private static boolean isLaterStage(Runnable task) {
        return task instanceof CompletableFuture.AsynchronousCompletionTask
                && task.getClass().getSuperclass() != ForkJoinTask.class;
    }

    private Work ofStage() {
        var stranger =
                isOfAnotherUser() ? ExecutorFrames.addingStage() : Optional.<Class<?>>empty();
        if (isStaticOfEarlierDefaults && !isShared) {
            return tolerated(stranger.isPresent());
        }
        // One stage may follow another tenant's future; more show a loop, or a field.
        if ((hasHadStage && isOfAnotherTenant()) || stranger.filter(this::isStrict).isPresent()) {
            isShared = true;
        }
        hasHadStage = true;
        if (!isShared && (!ofCreator.isEmpty() || Work.current().isEmpty())) {
            return stranger.isPresent() ? tolerated(true) : ofCreator;
        }
        // The exception goes into a future, which the program may never read.
        System.getLogger(Parallel.class.getName()).log(Level.ERROR, "refused: " + UNKNOWN_OWNER);
        throw new RejectedExecutionException(UNKNOWN_OWNER);
    }

    /** A stage that earlier defaults allow gets the context of its own user, or none. */
    private Work tolerated(boolean isAddedNow) {
        if (!hasWarned) {
            hasWarned = true;
            System.getLogger(Parallel.class.getName())
                    .log(
                            Level.WARNING,
                            UNKNOWN_OWNER + " (an error from doudou.defaults 0.7.0 on)");
        }
        return isAddedNow ? Work.handOverCurrent(Handover.TASK) : Work.NONE;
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
            work.call(() -> {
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
