package io.doudou.http.loop;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/**
 * Creates handler threads: virtual threads, and a limited number of platform threads while virtual
 * threads are starved. Thread-safe.
 */
final class ThreadSupply {

    /** Which threads new handlers get. */
    enum Kind {
        VIRTUAL,
        /** Platform threads as long as there are some, then virtual ones. */
        PLATFORM_FIRST,
        /** Platform threads; handlers are refused when there are none. */
        PLATFORM_ONLY
    }

    private static final int PLATFORM_MAX = 128;

    private static final ThreadFactory VIRTUAL_THREADS = Thread.ofVirtual().factory();

    private static final ThreadFactory PLATFORM_THREADS =
            Thread.ofPlatform().daemon().name("doudou-handler-", 0).factory();

    private final Semaphore free;
    private volatile Kind kind = Kind.VIRTUAL;

    ThreadSupply() {
        this(PLATFORM_MAX);
    }

    /**
     * @param platformMax how many platform threads run handlers at a time
     */
    ThreadSupply(int platformMax) {
        free = new Semaphore(platformMax);
    }

    void setKind(Kind next) {
        kind = next;
    }

    /**
     * Creates an unstarted thread for a handler.
     *
     * @throws RejectedExecutionException when no thread is available
     */
    Thread thread(Runnable handler) {
        var now = kind;
        var platform = now == Kind.VIRTUAL ? null : platformThread(handler);
        if (platform != null) {
            return platform;
        }
        if (now == Kind.PLATFORM_ONLY) {
            throw new RejectedExecutionException("computing handlers use all threads");
        }
        return VIRTUAL_THREADS.newThread(handler);
    }

    private @Nullable Thread platformThread(Runnable handler) {
        if (!free.tryAcquire()) {
            return null;
        }
        return PLATFORM_THREADS.newThread(() -> {
            try {
                handler.run();
            } finally {
                free.release();
            }
        });
    }
}
