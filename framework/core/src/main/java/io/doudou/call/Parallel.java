package io.doudou.call;

import io.doudou.api.Api;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Executors whose tasks keep the context of a request, an event or a job: caller, tenant, deadline,
 * trace, and the keys of a method that takes effect once.
 *
 * <pre>{@code
 * var hero = CompletableFuture.supplyAsync(heroes::getRandom, Parallel.executor());
 * var villain = CompletableFuture.supplyAsync(villains::getRandom, Parallel.executor());
 * return new Fighters(hero.join(), villain.join());
 * }</pre>
 *
 * <p>A task has the context of the code that submits it, and is interrupted when that request is. A
 * task that is submitted inside a database transaction may read, but its writes are refused.
 *
 * <p>A later stage of a future, such as {@code thenApplyAsync}, has the context in which its
 * executor was created. So create the executor where you use it. One that several contexts share
 * rejects such stages.
 */
@Api
public final class Parallel {

    private Parallel() {}

    /**
     * Returns a new executor with a virtual thread for each task. It is cheap, and needs no
     * closing; {@code close} waits for its tasks.
     */
    public static ExecutorService executor() {
        return on(Executors.newVirtualThreadPerTaskExecutor());
    }

    /** Returns an executor that runs its tasks in this pool. Closing it closes the pool. */
    public static ExecutorService on(ExecutorService pool) {
        return new ContextExecutorService(pool, on((Executor) pool));
    }

    /** Returns an executor that runs its tasks on this one. */
    public static Executor on(Executor executor) {
        return new ContextExecutor(executor, ClassDefaults.OF_PROCESS);
    }
}
