package io.doudou.http.loop;

import jdk.management.VirtualThreadSchedulerMXBean;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * The JVM's scheduler of virtual threads, as far as the JDK lets a program control it. Thread-safe.
 */
interface VirtualScheduler {

    /** How many platform threads may run virtual threads at a time. */
    int parallelism();

    /** Changes {@link #parallelism}. Running threads continue; a lower value applies later. */
    void setParallelism(int count);

    /** How many platform threads run a virtual thread at this moment. */
    int running();

    /** Called at each check, for {@link #isHeld}. */
    void look(long nowNanos);

    /**
     * Whether virtual threads hold the platform threads.
     *
     * @see SchedulerLoad
     */
    boolean isHeld();

    /**
     * Whether a handler that has run for long computes, or blocks in native code.
     *
     * @see ProcessorUse#isComputing
     */
    boolean isComputing(Thread handler);

    /**
     * Called after {@link #isComputing} was called for all long-running handlers.
     *
     * @see ProcessorUse#forgetOthers
     */
    void forgetOthers();

    /**
     * The scheduler of this JVM. The first call loads the JDK's management interface, which takes
     * some 50 ms, so do not call it on a thread that others wait for.
     */
    static VirtualScheduler ofThisJvm() {
        try {
            return Managed.find();
        } catch (LinkageError missing) {
            System.getLogger(VirtualScheduler.class.getName())
                    .log(
                            Level.WARNING,
                            "handlers that compute can delay others, because this Java runtime"
                                    + " lacks the module jdk.management; add it to the runtime",
                            missing);
            return new Unmanaged();
        }
    }

    /** The scheduler behind its management interface. */
    record Managed(
            VirtualThreadSchedulerMXBean bean,
            ProcessorUse use,
            SchedulerLooks looks,
            SchedulerLoad load)
            implements VirtualScheduler {

        static VirtualScheduler find() {
            var bean = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            int processors =
                    Math.min(bean.getParallelism(), Runtime.getRuntime().availableProcessors());
            return new Managed(
                    bean, new ProcessorUse(), new SchedulerLooks(), new SchedulerLoad(processors));
        }

        @Override
        public int parallelism() {
            return bean.getParallelism();
        }

        @Override
        public void setParallelism(int count) {
            bean.setParallelism(count);
        }

        @Override
        public int running() {
            return bean.getMountedVirtualThreadCount();
        }

        @Override
        public void look(long nowNanos) {
            // A look takes some time, and a carrier without work says enough.
            load.look(running() < parallelism() ? List.of() : looks.look(), nowNanos);
        }

        @Override
        public boolean isHeld() {
            return load.areHeld(parallelism());
        }

        @Override
        public boolean isComputing(Thread handler) {
            return use.isComputing(handler);
        }

        @Override
        public void forgetOthers() {
            use.forgetOthers();
        }
    }

    /** A scheduler that cannot be changed and reports all its threads as busy. */
    record Unmanaged() implements VirtualScheduler {

        @Override
        public int parallelism() {
            return 1;
        }

        @Override
        public void setParallelism(int count) {
            // The parallelism is fixed.
        }

        @Override
        public int running() {
            return 1;
        }

        @Override
        public void look(long nowNanos) {
            // No threads are tracked.
        }

        @Override
        public boolean isHeld() {
            return true;
        }

        @Override
        public boolean isComputing(Thread handler) {
            return true;
        }

        @Override
        public void forgetOthers() {
            // No threads are tracked.
        }
    }
}
