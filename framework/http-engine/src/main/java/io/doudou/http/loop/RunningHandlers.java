package io.doudou.http.loop;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * The handlers that run for the connections of one event loop, each on a thread of its own.
 * Confined to the loop, except for what the {@link SchedulerWatch} calls.
 */
final class RunningHandlers {

    /** A handler counts as CPU-bound when this many checks in a row find it running. */
    static final int COMPUTING_CHECKS = 5;

    /** Fewer handlers are not worth a thread that starts them. */
    private static final int BURST_MIN = 3;

    private final Executor loop;
    private final SchedulerWatch watch;

    // Written by the loop, read by the watch.
    private volatile List<LongRun> longRuns = List.of();

    // These two are confined to the loop.
    private final Queue<Thread> starting = new ArrayDeque<>();
    private final Runnable startAll = this::startAll;

    // Written by the loop.
    private volatile @Nullable Run newest;

    private volatile boolean isWatched;
    private volatile boolean hasLoopRefused;

    RunningHandlers(Executor loop, SchedulerWatch watch) {
        this.loop = loop;
        this.watch = watch;
    }

    /**
     * Runs {@code task} on a new thread, and {@code end} on the loop when it has ended.
     *
     * @throws RejectedExecutionException when no thread is available
     */
    Thread start(WatchedRoute route, Runnable task, HandlerEnd end) {
        var run = new Run(route, task, end);
        end.beforeStart(run);
        run.link();
        if (!isWatched) {
            watch.started(this);
        }
        startSoon(run.thread);
        return run.thread;
    }

    /**
     * Threads that are started together cost fewer wake-ups than threads that are started one by
     * one, so this waits until the loop has read what other connections have sent meanwhile.
     */
    private void startSoon(Thread thread) {
        starting.add(thread);
        if (starting.size() == 1) {
            try {
                loop.execute(startAll);
            } catch (RejectedExecutionException closed) {
                // There is nothing more to read, but the handler must still finish.
                startAll();
            }
        }
    }

    /**
     * A carrier that the loop wakes may finish a short handler and sleep again before the loop has
     * started the next. So the loop wakes one for a whole burst, which starts the rest. Platform
     * threads must not wait for a carrier: they are used when none is free.
     */
    private void startAll() {
        if (starting.size() >= BURST_MIN && starting.stream().allMatch(Thread::isVirtual)) {
            var burst = new ArrayDeque<>(starting);
            starting.clear();
            starting.add(Thread.ofVirtual().unstarted(() -> startEach(burst)));
        }
        startEach(starting);
    }

    private void startEach(Queue<Thread> threads) {
        try {
            for (var next = threads.poll(); next != null; next = threads.poll()) {
                next.start();
            }
        } finally {
            if (!threads.isEmpty()) {
                // The system has refused a thread; the others are still started.
                loop.execute(() -> startEach(threads));
            }
        }
    }

    // Called by the watch.

    void setWatched(boolean watched) {
        isWatched = watched;
    }

    /** Whether a connection waits for a running handler; a closed loop has no connections. */
    boolean isBusy() {
        return newest != null && !isLoopClosed();
    }

    private boolean isLoopClosed() {
        return hasLoopRefused || (loop instanceof ExecutorService service && service.isShutdown());
    }

    /**
     * The handlers that the loop found running at several checks in a row, as of its last check.
     * Asks the loop for the next one.
     */
    List<LongRun> longRuns() {
        try {
            loop.execute(this::check);
        } catch (RejectedExecutionException closed) {
            return List.of();
        }
        return longRuns;
    }

    private void check() {
        var found = new ArrayList<LongRun>();
        for (var run = newest; run != null; run = run.older) {
            if (run.isLong()) {
                found.add(new LongRun(run.route, run.thread));
            }
        }
        longRuns = found;
    }

    /** A handler that seems to be CPU-bound. */
    record LongRun(WatchedRoute route, Thread thread) {}

    /** One handler, from its start until the loop knows of its end. */
    private final class Run implements Runnable, RunningHandler {
        private final WatchedRoute route;
        private final Runnable task;
        private final HandlerEnd end;
        private final Thread thread;
        private volatile boolean hasBegun;

        // Confined to the loop. Running handlers form a linked list, which ends at newest.
        private @Nullable Run older;
        private @Nullable Run newer;
        private int checks;
        private boolean hasEnded;

        Run(WatchedRoute route, Runnable task, HandlerEnd end) {
            this.route = route;
            this.task = task;
            this.end = end;
            this.thread = watch.supply().thread(this);
        }

        void link() {
            var last = newest;
            older = last;
            if (last != null) {
                last.newer = this;
            }
            newest = this;
        }

        private void unlink() {
            if (newer == null) {
                newest = older;
            } else {
                newer.older = older;
            }
            if (older != null) {
                older.newer = newer;
            }
        }

        /** On the thread of the handler. */
        @Override
        public void run() {
            hasBegun = true;
            try {
                task.run();
            } finally {
                notifyLoop();
            }
        }

        private void notifyLoop() {
            try {
                if (end.shouldWakeLoop()) {
                    loop.execute(this::end);
                }
            } catch (RejectedExecutionException closed) {
                // The connection has ended with its loop: nothing waits for this handler.
                hasLoopRefused = true;
            }
        }

        @Override
        public void end() {
            if (!hasEnded) {
                hasEnded = true;
                unlink();
                end.run();
            }
        }

        /** Whether enough checks in a row have found it running. */
        boolean isLong() {
            var runs = hasBegun && thread.getState() == Thread.State.RUNNABLE;
            checks = runs ? checks + 1 : 0;
            return checks >= COMPUTING_CHECKS;
        }
    }
}
