package io.doudou.management;

import static io.doudou.figure.Metric.gauge;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;

import io.doudou.figure.Metric;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The metrics of the JVM under the names that Micrometer gives them, so that the usual dashboards
 * work without that library. The metrics of memory have the same names in both.
 */
final class JvmMeters {

    private JvmMeters() {}

    static List<Metric> now() {
        return Stream.of(process(), threads(), classes(), buffers(), collections())
                .flatMap(it -> it)
                .toList();
    }

    private static Stream<Metric> process() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        var all =
                new ArrayList<>(
                        List.of(
                                gauge(
                                        "process_uptime_seconds",
                                        "The age of the JVM.",
                                        ManagementFactory.getRuntimeMXBean().getUptime() / 1e3),
                                gauge(
                                        "system_load_average_1m",
                                        "The load average of the machine.",
                                        system.getSystemLoadAverage())));
        if (system instanceof OperatingSystemMXBean own) {
            all.add(
                    gauge(
                            "process_cpu_usage",
                            "The share of the processors that the JVM uses.",
                            own.getProcessCpuLoad()));
            all.add(
                    gauge(
                            "system_cpu_usage",
                            "The share of the processors that is in use.",
                            own.getCpuLoad()));
        }
        if (system instanceof UnixOperatingSystemMXBean unix) {
            all.add(
                    gauge(
                            "process_files_open_files",
                            "Open file descriptors.",
                            (double) unix.getOpenFileDescriptorCount()));
            all.add(
                    gauge(
                            "process_files_max_files",
                            "The limit of file descriptors.",
                            (double) unix.getMaxFileDescriptorCount()));
        }
        // The JVM gives a negative number for what it does not know.
        return all.stream().filter(it -> it.value() >= 0);
    }

    private static Stream<Metric> threads() {
        var threads = ManagementFactory.getThreadMXBean();
        var states =
                Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                        .filter(Objects::nonNull)
                        .map(ThreadInfo::getThreadState)
                        .toList();
        var byState = gauge("jvm_threads_states_threads", "Platform threads by state.", 0);
        return Stream.concat(
                Stream.of(
                        gauge(
                                "jvm_threads_live_threads",
                                "Platform threads.",
                                threads.getThreadCount()),
                        gauge(
                                "jvm_threads_daemon_threads",
                                "Platform threads that are daemons.",
                                threads.getDaemonThreadCount()),
                        gauge(
                                "jvm_threads_peak_threads",
                                "The most platform threads so far.",
                                threads.getPeakThreadCount())),
                Stream.of(Thread.State.values())
                        .map(it ->
                                byState.labelled(
                                        "state",
                                        it.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                                        Collections.frequency(states, it))));
    }

    private static Stream<Metric> classes() {
        var classes = ManagementFactory.getClassLoadingMXBean();
        return Stream.of(
                gauge(
                        "jvm_classes_loaded_classes",
                        "Classes that are loaded.",
                        classes.getLoadedClassCount()),
                Metric.counter(
                        "jvm_classes_unloaded_classes_total",
                        "Classes that were unloaded.",
                        (double) classes.getUnloadedClassCount()));
    }

    private static Stream<Metric> buffers() {
        var used = gauge("jvm_buffer_memory_used_bytes", "The memory of buffers.", 0);
        var capacity = gauge("jvm_buffer_total_capacity_bytes", "The capacity of buffers.", 0);
        var count = gauge("jvm_buffer_count_buffers", "The number of buffers.", 0);
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .flatMap(it ->
                        Stream.of(
                                used.labelled("id", it.getName(), (double) it.getMemoryUsed()),
                                capacity.labelled(
                                        "id", it.getName(), (double) it.getTotalCapacity()),
                                count.labelled("id", it.getName(), (double) it.getCount())));
    }

    private static Stream<Metric> collections() {
        var help = "Pauses for garbage collection.";
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(it -> !it.getName().endsWith("Cycles"))
                .flatMap(it ->
                        Stream.of(
                                Metric.counter("jvm_gc_pause_seconds_sum", help, 0)
                                        .labelled("gc", it.getName(), it.getCollectionTime() / 1e3),
                                Metric.counter("jvm_gc_pause_seconds_count", help, 0)
                                        .labelled(
                                                "gc",
                                                it.getName(),
                                                (double) it.getCollectionCount())));
    }
}
