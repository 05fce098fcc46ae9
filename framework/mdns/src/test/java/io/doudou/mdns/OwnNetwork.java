package io.doudou.mdns;

import io.doudou.option.Settings;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.Untested;
import io.doudou.testkit.process.Processes;
import io.doudou.time.Ticker;

import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A network namespace with only a loopback interface, so that multicast tests stay inside it. One
 * thread enters it; its sockets, child threads and processes inherit it, and it ends with the last
 * of them. Where namespaces are not permitted, tests that need one are skipped.
 */
final class OwnNetwork implements AutoCloseable {

    private static final RequiredTool IP = new RequiredTool("ip", "apt-get install iproute2");

    /** CLONE_NEWNET of unshare(2). */
    private static final int NEW_NETWORK = 0x40000000;

    private final ExecutorService inside =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    private OwnNetwork() {}

    static OwnNetwork open() throws Exception {
        var network = without();
        network.call(() -> run("ip", "link", "set", "lo", "up"));
        network.call(() -> run("ip", "route", "add", "224.0.0.0/4", "dev", "lo"));
        return network;
    }

    /** A namespace whose only interface is down. */
    static OwnNetwork without() throws Exception {
        IP.require();
        var network = new OwnNetwork();
        network.call(OwnNetwork::unshare);
        return network;
    }

    /** Opens a registry whose sockets are inside the namespace. */
    MdnsRegistry registry(Settings settings) throws Exception {
        return registry(settings, Ticker.system());
    }

    MdnsRegistry registry(Settings settings, Ticker ticker) throws Exception {
        var registry = new MdnsRegistry(settings, ticker, new SplittableRandom(1));
        call(registry::open);
        return registry;
    }

    /** Runs the work inside the namespace, and returns its result. */
    <T> T call(Callable<T> work) throws Exception {
        try {
            return inside.submit(work).get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof TestAbortedException skipped) {
                throw skipped;
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        inside.shutdownNow();
    }

    @SuppressWarnings("restricted")
    private static boolean unshare() throws Exception {
        var linker = Linker.nativeLinker();
        var address = linker.defaultLookup().find("unshare");
        if (address.isEmpty()) {
            refused();
        }
        var unshare =
                linker.downcallHandle(
                        address.orElseThrow(),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try {
            if ((int) unshare.invokeExact(NEW_NETWORK) != 0) {
                refused();
            }
            return true;
        } catch (RuntimeException skipped) {
            throw skipped;
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void refused() {
        Untested.because("no namespaces for networks here: run on Linux as root");
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        var process = Processes.run(new ProcessBuilder(List.of(command)));
        var output = process.output();
        if (process.status() != 0) {
            Untested.because(String.join(" ", command) + ": " + output);
        }
        return true;
    }
}
