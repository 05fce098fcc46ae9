package io.doudou.interop;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.Untested;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network namespace with only a loopback interface that supports multicast, so that its programs
 * reach each other and no other host. Tests that need it are skipped where namespaces are not
 * permitted. Closing removes it.
 */
final class IsolatedHost implements AutoCloseable {

    private static final RequiredTool IP = new RequiredTool("ip", "apt-get install iproute2");

    private static final AtomicInteger HOSTS = new AtomicInteger();

    private final String name =
            "ddm" + ProcessHandle.current().pid() + "n" + HOSTS.incrementAndGet();

    private IsolatedHost() {}

    static IsolatedHost open() {
        IP.require();
        var host = new IsolatedHost();
        host.close();
        host.require(List.of("ip", "netns", "add", host.name));
        host.require(host.on(List.of("ip", "link", "set", "lo", "up")));
        host.require(host.on(List.of("ip", "route", "add", "224.0.0.0/4", "dev", "lo")));
        return host;
    }

    /** Wraps a command so that it runs in this namespace. */
    List<String> on(List<String> command) {
        var whole = new ArrayList<>(List.of("ip", "netns", "exec", name));
        whole.addAll(command);
        return whole;
    }

    @Override
    public void close() {
        CommandResult.of(List.of("ip", "netns", "delete", name));
    }

    private void require(List<String> command) {
        var refusal = CommandResult.of(command).failure();
        if (!refusal.isEmpty()) {
            close();
            Untested.because("no namespaces for networks here: " + refusal);
        }
    }
}
