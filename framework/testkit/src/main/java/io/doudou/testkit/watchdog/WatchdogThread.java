package io.doudou.testkit.watchdog;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;

import io.doudou.time.Ticker;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Duration;

/** Asks a {@link Watchdog} each second, and ends the JVM when its tests hang. */
final class WatchdogThread implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Watchdog watchdog;
    private final Ticker ticker;
    private final Thread thread;

    WatchdogThread(Ticker ticker) {
        this.watchdog = new Watchdog(ticker);
        this.ticker = ticker;
        // A virtual thread would starve with the tests when these pin all carrier threads.
        this.thread = Thread.ofPlatform().daemon().name("test-watchdog").unstarted(this::watch);
    }

    WatchdogThread start() {
        thread.start();
        return this;
    }

    Watchdog watchdog() {
        return watchdog;
    }

    private void watch() {
        try {
            var hang = watchdog.hang();
            for (; hang.isEmpty(); hang = watchdog.hang()) {
                ticker.sleep(INTERVAL);
            }
            halt(hang.get());
        } catch (InterruptedException closed) {
            // All tests have ended.
        }
    }

    /** Shutdown hooks could wait for the same thing as the test, so none is run. */
    private static void halt(String hang) {
        try {
            // Surefire buffers System.err, and would lose these lines.
            var console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
            console.println("[ERROR] The test JVM is ended: " + hang);
            console.println(allThreads());
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** The stacks of all threads; JUnit's own dump lacks the virtual ones. */
    static String allThreads() {
        try {
            var folder = Files.createTempDirectory("doudou-threads-");
            var file = folder.resolve("dump").toAbsolutePath();
            try {
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
                return Files.readString(file);
            } finally {
                Files.deleteIfExists(file);
                Files.delete(folder);
            }
        } catch (IOException failure) {
            return "The threads cannot be listed: " + failure;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
