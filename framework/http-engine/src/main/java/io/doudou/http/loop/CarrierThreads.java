package io.doudou.http.loop;

import java.util.function.BooleanSupplier;

/**
 * The carrier threads of the JVM, which are the platform threads that run its virtual threads.
 * Allows more of them while virtual threads hold them all. Confined to one thread.
 */
final class CarrierThreads {

    /*
     * Why empty tasks are started
     *
     * A higher limit alone starts no carrier thread. The scheduler wakes or starts one only when a
     * task enters an empty queue, or when a full queue grows; but while virtual threads wait, no
     * queue is empty. So empty tasks are added until that happens: some hundred, once. The JDK
     * documents no other way; "dev/bench carriers" shows whether this one is still needed.
     */

    private static final int WAKING_TASKS_MAX = 1 << 13;

    private final VirtualScheduler scheduler;
    private final Parallelism parallelism;

    CarrierThreads(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
        this.parallelism = new Parallelism(scheduler.parallelism());
    }

    /** How many carrier threads are allowed now. */
    int count() {
        return parallelism.current();
    }

    /** Whether more carrier threads are allowed than normally. */
    boolean isRaised() {
        return parallelism.isRaised();
    }

    /** Whether a few more than normally were not enough. */
    boolean isRaisedFar() {
        return parallelism.isRaisedFar();
    }

    /** Called at each check, before {@link #grow}. */
    void look(long nowNanos) {
        scheduler.look(nowNanos);
    }

    /**
     * Called when a virtual thread waits for a carrier thread: allows more of them when all are
     * held.
     *
     * @param isOver whether the thread has stopped waiting
     * @return false when all are held and no more are allowed
     */
    boolean grow(BooleanSupplier isOver) {
        var canGrow = true;
        if (scheduler.running() >= scheduler.parallelism()) {
            if (!scheduler.isHeld()) {
                onQuietCheck();
                return true;
            }
            canGrow = !parallelism.isAtMax();
            parallelism.raise();
            scheduler.setParallelism(parallelism.current());
        }
        wakeOne(isOver);
        return canGrow;
    }

    /** One is enough: it wakes the next if it finds more work. */
    private void wakeOne(BooleanSupplier isOver) {
        var before = scheduler.running();
        if (before < scheduler.parallelism()) {
            for (int i = 0; i < WAKING_TASKS_MAX && !isOver.getAsBoolean(); i++) {
                Thread.startVirtualThread(() -> {});
                if (scheduler.running() > before) {
                    return;
                }
            }
        }
    }

    /** Allows fewer carrier threads again, after some calls at which they were not all held. */
    void onQuietCheck() {
        parallelism.onQuietCheck(scheduler.running());
        if (scheduler.parallelism() != parallelism.current()) {
            scheduler.setParallelism(parallelism.current());
        }
    }

    /**
     * Whether a handler that has run for long computes, or blocks in native code.
     *
     * @see ProcessorUse#isComputing
     */
    boolean isComputing(Thread handler) {
        return scheduler.isComputing(handler);
    }

    /** Forgets the threads that {@link #isComputing} was not asked about since the last call. */
    void forgetOthers() {
        scheduler.forgetOthers();
    }

    /** Restores the scheduler's normal number of carrier threads. */
    void restore() {
        if (parallelism.isRaised()) {
            scheduler.setParallelism(parallelism.normal());
        }
    }
}
