package io.doudou.lanes;

import com.sun.management.OperatingSystemMXBean;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs jobs side by side. Many tests wait for timers and servers, so further jobs begin while
 * processors are idle; on a busy machine none is added, so that no test starves.
 *
 * @param least so many jobs run whatever the load
 * @param most no more run however idle the machine is
 */
record Scheduler(int least, int most) {

    static final Scheduler ONE_AT_A_TIME = new Scheduler(1, 1);

    /** Long enough for the last job to show what it needs. */
    private static final Duration LOOK = Duration.ofSeconds(3);

    private static final double BUSY = 0.85;

    private record Ended(Job job, int status) {}

    interface Listener {
        void ended(Job job, int status) throws IOException;
    }

    void run(List<Job> jobs, Listener listener) throws IOException, InterruptedException {
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        var waiting = new ArrayDeque<>(jobs);
        var ends = new LinkedBlockingQueue<Ended>();
        int running = 0;
        boolean idle = false;
        while (running > 0 || !waiting.isEmpty()) {
            for (; !waiting.isEmpty() && running < (idle ? most : least); running++, idle = false) {
                start(waiting.pop(), ends);
            }
            var ended = ends.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
            var load = machine.getCpuLoad();
            idle = ended == null && load < BUSY;
            if (ended != null) {
                running--;
                listener.ended(ended.job(), ended.status());
            }
        }
    }

    private static void start(Job job, BlockingQueue<Ended> ends) throws IOException {
        var _ = job.start().onExit().thenAccept(it -> ends.add(new Ended(job, it.exitValue())));
    }
}
