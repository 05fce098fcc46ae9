package io.doudou.installed;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.Untested;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Network namespaces that reach nothing but each other: one machine, and the pods at its bridge.
 * Closing ends their programs and removes them.
 */
final class PodNetwork implements AutoCloseable {

    /** The address of the machine. */
    static final String MACHINE = "10.9.0.1";

    private static final RequiredTool IP = new RequiredTool("ip", "apt-get install iproute2");

    private final String prefix = "ddp" + ProcessHandle.current().pid() + "-";
    private final List<String> addresses = new ArrayList<>();
    private final List<ServerProcess> programs = new ArrayList<>();

    PodNetwork() throws IOException, InterruptedException {
        add(MACHINE);
        ip(MACHINE, "link add lan type bridge");
        connect(MACHINE);
    }

    /** Adds a pod, and returns its address. */
    String addPod() throws IOException, InterruptedException {
        var address = "10.9.0." + (addresses.size() + 1);
        var cable = "pod" + addresses.size();
        add(address);
        ip(
                MACHINE,
                "link add %s type veth peer name lan netns %s".formatted(cable, prefix + address));
        ip(MACHINE, "link set " + cable + " master lan up");
        connect(address);
        return address;
    }

    private void add(String address) throws IOException, InterruptedException {
        var result =
                Processes.run(
                        new ProcessBuilder(
                                IP.require().toString(), "netns", "add", prefix + address));
        if (result.status() != 0) {
            Untested.because("no namespaces for networks here: " + result.output());
        }
        addresses.add(address);
        ip(address, "link set lo up");
    }

    private void connect(String address) throws IOException, InterruptedException {
        ip(address, "addr add " + address + "/24 dev lan");
        ip(address, "link set lan up");
    }

    private void ip(String address, String words) throws IOException, InterruptedException {
        var command = "ip -n " + prefix + address + " " + words;
        var _ = Processes.run(new ProcessBuilder(command.split(" "))).successfulOutput();
    }

    /** Runs a program on the machine, to its end. */
    Processes.Result run(List<String> command) throws IOException, InterruptedException {
        return Processes.run(new ProcessBuilder(at(MACHINE, command)));
    }

    /** Starts a server at an address. */
    ServerProcess start(String address, List<String> command) {
        var program = new ServerProcess("pod");
        programs.add(program);
        program.begin(at(address, command));
        return program;
    }

    private List<String> at(String address, List<String> command) {
        return Stream.concat(Stream.of("ip", "netns", "exec", prefix + address), command.stream())
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (var program : programs.reversed()) {
            System.out.println(program.log());
            program.close();
        }
        for (var address : addresses) {
            Processes.awaitEnd(
                    new ProcessBuilder("ip", "netns", "delete", prefix + address).start());
        }
    }
}
