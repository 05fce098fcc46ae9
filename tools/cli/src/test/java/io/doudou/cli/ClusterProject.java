package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.kube.ProjectManifests;
import io.doudou.cli.shell.Program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A pushed project, and the commands of its user in one namespace of a real API server. */
final class ClusterProject {

    final Map<String, String> environment = new HashMap<>();

    /** Added to each call of kubectl that a command makes. */
    final List<String> kubectlFlags = new ArrayList<>();

    private final ControlPlane cluster;
    private final Kubelet kubelet;
    private final String namespace;
    private final Path folder;
    private final String service;

    ClusterProject(ControlPlane cluster, Kubelet kubelet, String namespace, Path folder)
            throws IOException {
        this.cluster = cluster;
        this.kubelet = kubelet;
        this.namespace = namespace;
        this.folder = Files.createDirectories(folder);
        this.service = folder.getFileName().toString();
        Files.writeString(
                folder.resolve(".env"), "GDD_SERVICE_NAME=" + service + "\nSHOP_PASSWORD=first\n");
        push("v1");
        edit("\ndata:\n", "\ndata:\n  COLOUR: red\n");
    }

    void push(String tag) {
        ProjectManifests.write(folder, service, "shop:" + tag);
    }

    void setColour(String colour) throws IOException {
        edit("COLOUR: .*", "COLOUR: " + colour);
    }

    void useGossip(boolean isOn) throws IOException {
        var file = folder.resolve(".env");
        var mode = "GDD_MODE=micro\n";
        Files.writeString(file, Files.readString(file).replace(mode, "") + (isOn ? mode : ""));
    }

    /** Replaces a regular expression in both manifests. */
    void edit(String pattern, String replacement) throws IOException {
        for (var file :
                List.of(
                        Manifests.deployment(folder, service),
                        Manifests.statefulSet(folder, service))) {
            Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
        }
    }

    /** Runs a command of {@code doudou svc} that must succeed, and returns its output. */
    String succeeds(String command) {
        var run = run(command, _ -> true);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    String fails(String command) {
        var run = run(command, _ -> true);
        assertThat(run.status()).as(run.output()).isOne();
        return run.output();
    }

    /**
     * @param isRun asked before each call of kubectl, which otherwise fails
     */
    CommandRun run(String command, Predicate<Program> isRun) {
        return runExactly("svc " + command + " -n " + namespace, isRun);
    }

    CommandRun runExactly(String line, Predicate<Program> isRun) {
        var shell =
                new ChangedShell(it ->
                        isRun.test(it)
                                ? cluster.connected(it.with(kubectlFlags))
                                : Program.in(folder, "false"));
        return CommandRun.of(
                shell, folder, environment, new KubeletTicker(kubelet, namespace), line.split(" "));
    }

    String kubectl(String line) {
        return cluster.kubectl(("-n " + namespace + " " + line).split(" "));
    }

    /** The names of all objects of the kinds that a service has. */
    List<String> objects() {
        return kubectl("get deploy,sts,svc,cm,secret,pdb,netpol -o name")
                .lines()
                .map(it -> it.replaceFirst("\\..*/", "/"))
                .toList();
    }

    /** The value that each pod of the namespace has started with; empty if it has none. */
    List<String> inPods(String variable) {
        return kubelet.running(namespace).values().stream()
                .map(it -> it.getOrDefault(variable, ""))
                .toList();
    }

    Set<String> podIds() {
        return kubelet.running(namespace).keySet();
    }

    void restartContainers() {
        kubelet.restartContainers(namespace);
    }
}
