package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.shell.Program;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;

/**
 * A system that any release deploys to a real API server. For each pod, the packed program of its
 * image runs in a network of its own, with the variables of that pod.
 */
final class DeployedDepot implements AutoCloseable {

    /** In the order of deployment. */
    static final List<String> PROGRAMS = List.of("stock", "desk", "gateway");

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Path folder;
    private final ControlPlane cluster;
    private final Kubelet kubelet;
    private final ServerProcess registry = new ServerProcess("registry");
    private final PodNetwork network = new PodNetwork();
    private final String repository = DeployedShop.listen(registry);
    private final Map<String, Pod> ready = new ConcurrentHashMap<>();
    private final Map<Pod, ServerProcess> running = new LinkedHashMap<>();

    DeployedDepot(Path folder) throws Exception {
        this.folder = folder;
        this.cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
        this.kubelet = new Kubelet(cluster);
        Files.createDirectory(project());
    }

    Path project() {
        return folder.resolve("depot");
    }

    /** Runs a script at the root of the system, with the profile {@code prod}. */
    String run(InstalledRelease user, String script) throws IOException, InterruptedException {
        var kubectl = cluster.connected(Program.in(project(), "kubectl"));
        var builder = user.builder(project(), "sh", "-ec", script);
        var variables = builder.environment();
        variables.put("GDD_ENV", "prod");
        variables.put("KUBECONFIG", kubectl.environment().get("KUBECONFIG"));
        variables.put(
                "PATH",
                Path.of(kubectl.command().getFirst()).getParent() + ":" + variables.get("PATH"));
        var output = Processes.run(builder, TIMEOUT).successfulOutput();
        System.out.println("$ " + script + "\n" + output);
        return output;
    }

    /** Pushes all programs with a tag, and keeps them packed for the pods that get that tag. */
    void push(InstalledRelease user, String tag) throws IOException, InterruptedException {
        var _ =
                run(
                        user,
                        """
                        sed -i -E 's/(desk|stock)=[a-z]+/\\1=%1$s/' ./*/src/main/java/depot/*/service/Main.java
                        doudou svc push --insecure --base scratch -r %2$s -t %1$s
                        doudou svc pack --no-cache
                        mkdir ../%1$s
                        for program in %3$s; do cp -pR $program/target/$program ../%1$s; done
                        """
                                .formatted(tag, repository, String.join(" ", PROGRAMS)));
    }

    /** Runs a deployment, at no point of which the policies may block a running caller. */
    void deploy(InstalledRelease user, String script) throws Exception {
        var command = new FutureTask<>(() -> run(user, script));
        Thread.ofVirtual().start(command);
        var blocked = new ArrayList<String>();
        eventually(
                TIMEOUT,
                () -> {
                    boolean isDone = command.isDone();
                    if (!ready.isEmpty() && !admitsCallers()) {
                        blocked.add(script);
                    }
                    return !kubelet.startPods("default") && isDone;
                });
        var _ = command.get();
        assertThat(blocked).as("deployments that have blocked a caller").isEmpty();
    }

    private boolean admitsCallers() {
        return kubelet.admits("default", "desk", "stock")
                && kubelet.admits("default", "gateway", "desk");
    }

    /** Starts a program as the cluster now has it, and returns its pod when that is ready. */
    Pod start(String program) throws Exception {
        var json = cluster.kubectl("get", "pod,svc,cm,secret", "-o", "json");
        var objects = new ObjectMapper().readTree(json).at("/items");
        var first =
                objects.valueStream()
                        .filter(it -> it.at("/metadata/name").asText().equals(program + "-0"))
                        .findFirst()
                        .orElseThrow();
        var pod = new Pod(first, objects, network.addPod());
        writeHosts(pod);
        var process = network.start(pod.address(), command(pod));
        running.put(pod, process);
        process.await(() -> process.log().contains("listening on"));
        eventually(TIMEOUT, () -> curl("-f", pod.probe("readinessProbe")).status() == 0);
        ready.put(program, pod);
        return pod;
    }

    private void writeHosts(Pod next) throws IOException {
        var pods = new ArrayList<>(running.keySet());
        pods.add(next);
        var lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        pods.forEach(
                it -> lines.add(it.address() + " " + String.join(" ", it.hostNames().toList())));
        Files.move(
                Files.write(folder.resolve("draft"), lines),
                folder.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** The pod's successor runs beside it, so each has a name of its own. */
    private List<String> command(Pod pod) throws IOException {
        var name = pod.service();
        var root = Files.createDirectory(folder.resolve(pod.address()));
        var variables = pod.mount(root);
        variables.put("GDD_MEM_NAME", name + "-" + pod.address());
        var command =
                new ArrayList<>(List.of("env", "-i", "-C", root.toString(), "PATH=/usr/bin:/bin"));
        command.add("JAVA_HOME=" + System.getProperty("java.home"));
        command.add(
                "JAVA_OPTS=-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file="
                        + folder.resolve("hosts"));
        variables.forEach((key, value) -> command.add(key + "=" + value));
        command.add(folder.resolve(tagOf(pod), name, "bin", name).toString());
        return command;
    }

    static String tagOf(Pod pod) {
        var image = pod.json().at("/spec/containers/0/image").asText();
        return image.replaceFirst("@.*", "").replaceFirst(".*:", "");
    }

    /** Stops a pod as a kubelet does. */
    void stop(Pod pod) throws Exception {
        var process = Objects.requireNonNull(running.remove(pod));
        process.signal("TERM");
        process.awaitEnd();
    }

    /** The newest ready pod of a program. */
    Pod pod(String program) {
        return Objects.requireNonNull(ready.get(program), program);
    }

    /** Sends one request from the machine. */
    Processes.Result curl(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "--max-time", "60"));
        command.addAll(List.of(arguments));
        return network.run(command);
    }

    @Override
    public void close() throws IOException {
        try (cluster;
                kubelet;
                registry) {
            network.close();
        }
    }
}
