package io.doudou.interop;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.Untested;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A virtual network of namespaces on one bridge, in which tests inject packet loss and partitions.
 * Tests that need it are skipped where namespaces are not permitted. Closing removes it.
 */
final class FaultyNetwork implements AutoCloseable {

    private static final RequiredTool IP = new RequiredTool("ip", "apt-get install iproute2");
    private static final RequiredTool IPTABLES = RequiredTool.debian("iptables");

    private final String prefix = "dd" + ProcessHandle.current().pid();
    private final int hosts;

    private FaultyNetwork(int hosts) {
        this.hosts = hosts;
    }

    /** Creates a network of this many hosts, numbered from 1. */
    static FaultyNetwork of(int hosts) {
        IP.require();
        IPTABLES.require();
        var network = new FaultyNetwork(hosts);
        network.close();
        try {
            network.build();
        } catch (NotPermitted refused) {
            network.close();
            Untested.because("no namespaces for networks here: " + refused.getMessage());
        }
        return network;
    }

    private void build() {
        run("ip", "netns", "add", hub());
        inside(hub(), "ip", "link", "add", "bridge", "type", "bridge");
        inside(hub(), "ip", "link", "set", "bridge", "up");
        for (var host = 1; host <= hosts; host++) {
            var port = "port" + host;
            run("ip", "netns", "add", name(host));
            inside(
                    hub(),
                    "ip",
                    "link",
                    "add",
                    port,
                    "type",
                    "veth",
                    "peer",
                    "name",
                    "eth0",
                    "netns",
                    name(host));
            inside(hub(), "ip", "link", "set", port, "master", "bridge", "up");
            inside(name(host), "ip", "address", "add", address(host) + "/24", "dev", "eth0");
            inside(name(host), "ip", "link", "set", "eth0", "up");
            inside(name(host), "ip", "link", "set", "lo", "up");
            // Tried early, because some kernels do not support random packet loss.
            dropPackets(host, 1);
        }
        heal();
    }

    String address(int host) {
        return "10.77.0." + host;
    }

    /** Wraps a command so that it runs on a host. */
    List<String> on(int host, List<String> command) {
        var whole = new ArrayList<>(List.of("ip", "netns", "exec", name(host)));
        whole.addAll(command);
        return whole;
    }

    /** From now on each host drops this percentage of incoming packets. */
    void lose(int percent) {
        for (var host = 1; host <= hosts; host++) {
            dropPackets(host, percent);
        }
    }

    private void dropPackets(int host, int percent) {
        var probability = "0.%02d".formatted(percent);
        rule(host, "-m", "statistic", "--mode", "random", "--probability", probability);
    }

    /** From now on a host gets connections but no datagrams. */
    void blockDatagrams(int host) {
        rule(host, "-p", "udp");
    }

    /** Partitions the network between the hosts up to this one and those above. */
    void partitionAfter(int last) {
        for (var low = 1; low <= last; low++) {
            for (var high = last + 1; high <= hosts; high++) {
                rule(low, "-s", address(high));
                rule(high, "-s", address(low));
            }
        }
    }

    /**
     * Disconnects a host. Senders then keep trying to resolve its link address, and their packets
     * stay in their send buffers meanwhile.
     */
    void unplug(int host) {
        inside(hub(), "ip", "link", "set", "port" + host, "down");
        for (var other = 1; other <= hosts; other++) {
            var kept = "echo %d > /proc/sys/net/ipv4/neigh/eth0/unres_qlen_bytes";
            inside(name(other), "sh", "-c", kept.formatted(Integer.MAX_VALUE));
            inside(name(other), "ip", "neighbour", "flush", "dev", "eth0");
        }
    }

    void plug(int host) {
        inside(hub(), "ip", "link", "set", "port" + host, "up");
    }

    /** Ends all packet loss and partitions. */
    void heal() {
        for (var host = 1; host <= hosts; host++) {
            inside(name(host), "iptables", "-F", "INPUT");
        }
    }

    private void rule(int host, String... match) {
        var command = new ArrayList<>(List.of("iptables", "-A", "INPUT", "-i", "eth0"));
        command.addAll(Arrays.asList(match));
        command.addAll(List.of("-j", "DROP"));
        inside(name(host), command.toArray(String[]::new));
    }

    @Override
    public void close() {
        for (var host = 0; host <= hosts; host++) {
            // Fails for a namespace that is not there, which is fine.
            CommandResult.of(List.of("ip", "netns", "delete", host == 0 ? hub() : name(host)));
        }
    }

    private String hub() {
        return prefix + "hub";
    }

    private String name(int host) {
        return prefix + "h" + host;
    }

    private static void inside(String namespace, String... command) {
        var whole = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
        whole.addAll(Arrays.asList(command));
        run(whole.toArray(String[]::new));
    }

    private static void run(String... command) {
        var failure = CommandResult.of(List.of(command)).failure();
        if (!failure.isEmpty()) {
            throw new NotPermitted(failure);
        }
    }

    private static final class NotPermitted extends RuntimeException {
        NotPermitted(String message) {
            super(message);
        }
    }
}
