package io.doudou.call;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** A {@link ContextExecutor} with the life cycle of its pool. Thread-safe. */
final class ContextExecutorService extends AbstractExecutorService {

    private final ExecutorService pool;
    private final Executor withContext;

    ContextExecutorService(ExecutorService pool, Executor withContext) {
        this.pool = pool;
        this.withContext = withContext;
    }

    @Override
    public void execute(Runnable task) {
        withContext.execute(task);
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }

    /** The inherited method would wait for ever for the common pool, which never ends. */
    @Override
    public void close() {
        pool.close();
    }
}
