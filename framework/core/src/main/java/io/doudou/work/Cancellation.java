package io.doudou.work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Decides whether the threads of one request are interrupted. A caller that leaves interrupts them,
 * unless a method has {@linkplain #protect asked} to run to its end. Thread-safe.
 */
public final class Cancellation {

    private static final Work.Key<Cancellation> KEY = new Work.Key<>();

    /** That of the work which this one is done for, and which never interrupts it. */
    private final @Nullable Cancellation outer;

    private volatile boolean hasCallerLeft;
    private volatile @Nullable Thread thread;
    private volatile int writes;
    private volatile @Nullable IntConsumer apart;

    // Guarded by this.
    private @Nullable Set<Thread> tasks;
    private @Nullable Protection protection;
    private boolean wasProtected;
    private boolean areTasksCancelled;
    private boolean hasEnded;

    /** Learns what happens to a method that runs to its end. Its methods must not block. */
    public interface Protection {
        /** The caller has left, and the method goes on. */
        void abandoned();

        /** The method is interrupted nevertheless. */
        void stopped(String reason);
    }

    public Cancellation() {
        this(null);
    }

    private Cancellation(@Nullable Cancellation outer) {
        this.outer = outer;
        this.apart = outer == null ? null : outer.apart;
    }

    /** For a thread that works for the current request, but is not interrupted with it. */
    public static Cancellation apartFromCurrent() {
        return new Cancellation(KEY.get());
    }

    /**
     * Lets the server wait for the threads of {@link #apartFromCurrent}: it gets 1 and then -1 for
     * each.
     */
    public void countApartIn(IntConsumer counter) {
        apart = counter;
    }

    /** Null outside of a request. */
    public static @Nullable Cancellation of(Work work) {
        return work.get(KEY);
    }

    /** Null unless this is the thread of a request's handler. */
    public static @Nullable Cancellation ofThisThread() {
        var current = KEY.get();
        return current != null && current.thread == Thread.currentThread() ? current : null;
    }

    /** Notes that the current work has made a change which no rollback undoes. */
    public static void noteWrite() {
        for (var each = KEY.get(); each != null; each = each.outer) {
            each.countWrite();
        }
    }

    private synchronized void countWrite() {
        writes = writes + 1;
    }

    /** Grows with each {@link #noteWrite}. */
    public int writes() {
        return writes;
    }

    public boolean hasCallerLeft() {
        return hasCallerLeft || (outer != null && outer.hasCallerLeft());
    }

    /** Runs the handler on this thread. Called once. */
    public <R extends @Nullable Object, X extends Throwable> R call(
            CallableOp<? extends R, X> handler) throws X {
        var counter = outer == null ? null : apart;
        if (counter != null) {
            counter.accept(1);
        }
        begin();
        try {
            return KEY.<R, X>call(this, handler);
        } finally {
            end();
            if (counter != null) {
                counter.accept(-1);
            }
        }
    }

    private synchronized void begin() {
        thread = Thread.currentThread();
        if (hasCallerLeft) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end() {
        hasEnded = true;
        thread = null;
    }

    /** Runs a task of the handler on this thread, which is interrupted when the handler is. */
    public void runTask(Runnable task) {
        boolean isAdded = addTask();
        try {
            task.run();
        } finally {
            if (isAdded) {
                removeTask();
            }
        }
    }

    /** False if the thread works for the request already, as with an executor that has no own. */
    private synchronized boolean addTask() {
        if (areTasksCancelled) {
            Thread.currentThread().interrupt();
        }
        tasks = tasks == null ? new HashSet<>() : tasks;
        return thread != Thread.currentThread() && tasks.add(Thread.currentThread());
    }

    /** The thread of a pool goes on with other work, which must not get the interrupt. */
    private synchronized void removeTask() {
        if (tasks != null && tasks.remove(Thread.currentThread()) && areTasksCancelled) {
            Thread.interrupted();
        }
    }

    public synchronized boolean isProtected() {
        return protection != null;
    }

    /**
     * Keeps a caller that leaves from interrupting the handler, until {@link #unprotect}.
     *
     * @return false if the caller has left already
     */
    public synchronized boolean protect(Protection listener) {
        if (hasCallerLeft) {
            return false;
        }
        protection = listener;
        wasProtected = true;
        return true;
    }

    /** The method has returned. If its caller has left, work on the response is wasted. */
    public synchronized void unprotect() {
        protection = null;
        if (hasCallerLeft) {
            interrupt(false);
        }
    }

    /** The caller has hung up, or its deadline has passed. Idempotent. */
    public synchronized void callerLeft() {
        if (hasEnded) {
            return;
        }
        boolean isNew = !hasCallerLeft;
        hasCallerLeft = true;
        if (protection == null) {
            interrupt(!wasProtected);
        } else if (isNew) {
            protection.abandoned();
        }
    }

    /**
     * Interrupts the handler in any case.
     *
     * @param reason for the log
     */
    public synchronized void stop(String reason) {
        callerLeft();
        if (protection != null && !areTasksCancelled) {
            protection.stopped(reason);
            interrupt(true);
        }
    }

    private void interrupt(boolean withTasks) {
        var handler = thread;
        if (handler != null) {
            handler.interrupt();
        }
        areTasksCancelled |= withTasks;
        if (withTasks && tasks != null) {
            tasks.forEach(Thread::interrupt);
        }
    }
}
