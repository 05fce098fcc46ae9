package io.doudou.http.server;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.LongAdder;

/** The memory that this process uses, on the heap and outside of it. */
final class UsedMemory {

    private UsedMemory() {}

    /**
     * Bytes in use, once all responses have stalled or ended.
     *
     * @param produced bytes that were read from all bodies of responses
     */
    static long onceSettled(LongAdder produced) {
        long used;
        long before;
        do {
            before = produced.sum();
            System.gc();
            used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
            for (var pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
                used += pool.getMemoryUsed();
            }
        } while (produced.sum() > before);
        return used;
    }
}
