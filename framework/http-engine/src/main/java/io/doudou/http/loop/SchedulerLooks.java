package io.doudou.http.loop;

import io.doudou.http.loop.SchedulerLoad.Carrier;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Reads what the carrier threads of this JVM do, and stops none of them. Confined to one thread.
 */
final class SchedulerLooks {

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private long[] ids = {};
    private long startedThreads = -1;

    List<Carrier> look() {
        long started = threads.getTotalStartedThreadCount();
        if (started != startedThreads) {
            startedThreads = started;
            ids =
                    Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                            .filter(it -> it != null && isOfPool(it))
                            .mapToLong(ThreadInfo::getThreadId)
                            .toArray();
        }
        return Arrays.stream(threads.getThreadInfo(ids))
                .filter(Objects::nonNull)
                .map(it -> new Carrier(it.getThreadId(), guest(it), nanos(it)))
                .toList();
    }

    /** The workers of a program's own pools look the same, but never have a guest. */
    private static boolean isOfPool(ThreadInfo thread) {
        return thread.getThreadName().startsWith("ForkJoinPool-");
    }

    /** The JDK shows a carrier as waiting for the virtual thread that it runs. */
    private static long guest(ThreadInfo carrier) {
        var lock = carrier.getLockInfo();
        return lock != null && lock.getClassName().equals("java.lang.VirtualThread")
                ? carrier.getLockOwnerId()
                : -1;
    }

    private long nanos(ThreadInfo carrier) {
        return Math.max(0, threads.getThreadCpuTime(carrier.getThreadId()));
    }
}
