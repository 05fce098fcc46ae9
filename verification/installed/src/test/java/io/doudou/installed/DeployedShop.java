package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.shell.Program;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * The shop in production: pushed to a registry, and deployed to a real API server. Its packed
 * programs then run in networks of their own, with the variables and probes of their pods.
 */
final class DeployedShop implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** A busy machine must make no node suspect, no service overloaded and no wait too long. */
    static final List<String> PATIENT =
            List.of(
                    "GDD_MEM_PROFILE=wan",
                    "GDD_HTTP_LOAD_SHEDDING=false",
                    "GDD_LOGIN_TIMEOUT=1m",
                    "GDD_MANAGE_PEER_TIMEOUT=30s",
                    "GDD_CLIENT_CONNECT_TIMEOUT=1m",
                    "GDD_DB_CONNECTION_TIMEOUT=1m");

    private static final String ONE_NODE =
            "[{target: {kind: StatefulSet}, patch: '{kind: StatefulSet, metadata: {name: any},"
                    + " spec: {replicas: 1}}'}]";

    private final InstalledRelease user;
    private final Path shop;
    private final Path folder;
    private final ServerProcess database = new ServerProcess("database");
    private final PodNetwork network = new PodNetwork();
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Map<Pod, ServerProcess> running = new LinkedHashMap<>();

    DeployedShop(InstalledRelease user, Path shop, Path folder)
            throws IOException, InterruptedException {
        this.user = user;
        this.shop = shop;
        this.folder = folder;
    }

    /** Pushes and deploys with the manual's profile, one node for each service. */
    void deploy(ControlPlane cluster) throws Exception {
        var page = Files.readString(ReleaseZip.SOURCE_TREE.resolve("docs/operate/system.md"));
        var profile = page.split("```properties\n")[1].split("```")[0];
        Files.writeString(shop.resolve(".env.prod"), profile + String.join("\n", PATIENT) + "\n");
        var _ =
                run(
                        cluster,
                        "sh -e %s %s"
                                .formatted(
                                        ShopScenarioTest.SOURCES.resolve("production.sh"),
                                        certificate().getParent()));
        try (var registry = new ServerProcess("registry")) {
            var _ =
                    run(
                            cluster,
                            "doudou svc push --insecure --base scratch -r " + listen(registry));
        }
        var edits = shop.resolve("deploy/prod/common/kustomization.yaml");
        Files.writeString(edits, Files.readString(edits).replace("[]", ONE_NODE));
        var _ = run(cluster, "doudou svc pack --no-cache");
        rollOut(cluster, ".");
    }

    static String listen(ServerProcess registry) throws IOException {
        int port = FreePort.find();
        // In memory, the registry would need half a minute for each layer of libraries.
        var settings =
                "{version: 0.1, storage: {filesystem: {rootdirectory: '%s'}}, http: {addr:"
                        + " '127.0.0.1:%d'}}";
        var file =
                Files.writeString(
                        registry.folder().resolve("registry.yml"),
                        settings.formatted(registry.folder().resolve("images"), port));
        registry.begin(
                List.of(
                        RequiredTool.debian("docker-registry").require().toString(),
                        "serve",
                        file.toString()));
        registry.awaitPort(port);
        return "127.0.0.1:" + port + "/shop";
    }

    /** Adds a line to the profile of a service, and renders its files. */
    void set(ControlPlane cluster, String service, String line) throws Exception {
        var _ =
                run(
                        cluster,
                        "cd %s && echo %s >>.env.prod && doudou svc render"
                                .formatted(service, line));
    }

    /** Runs {@code svc deploy} in a folder of the shop. Pods count as ready before they run. */
    void rollOut(ControlPlane cluster, String where) throws Exception {
        var command = new FutureTask<>(() -> run(cluster, "cd " + where + " && doudou svc deploy"));
        Thread.ofVirtual().start(command);
        try (var kubelet = new Kubelet(cluster)) {
            eventually(TIMEOUT, () -> !kubelet.startPods("default") && command.isDone());
        }
        System.out.println(command.get());
    }

    private String run(ControlPlane cluster, String script)
            throws IOException, InterruptedException {
        var kubectl = cluster.connected(Program.in(shop, "kubectl"));
        var builder = user.builder(shop, "sh", "-ec", script);
        var variables = builder.environment();
        variables.put("GDD_ENV", "prod");
        variables.put("KUBECONFIG", kubectl.environment().get("KUBECONFIG"));
        variables.put(
                "PATH",
                Path.of(kubectl.command().getFirst()).getParent() + ":" + variables.get("PATH"));
        return Processes.run(builder).successfulOutput();
    }

    /** Finds the pods in a list of the cluster's objects. */
    void readPods(String json) throws IOException, InterruptedException {
        var objects = new ObjectMapper().readTree(json).at("/items");
        for (var object : objects) {
            if (object.at("/kind").asText().equals("Pod")) {
                var pod = new Pod(object, objects, network.addPod());
                pods.put(pod.service(), pod);
            }
        }
    }

    /** Starts one program after another, in a random order, and waits until all are ready. */
    void start(Random random) throws Exception {
        startDatabase();
        var order = new ArrayList<>(pods.values());
        Collections.shuffle(order, random);
        for (var pod : order) {
            launch(pod, Map.of());
        }
        for (var pod : order) {
            awaitReady(pod);
        }
    }

    private void launch(Pod pod, Map<String, String> own) throws Exception {
        var names = pod.address() + " " + String.join(" ", pod.hostNames().toList()) + "\n";
        Files.writeString(hosts(), names, StandardOpenOption.APPEND);
        var program = network.start(pod.address(), command(pod, own));
        running.put(pod, program);
        program.await(() -> program.log().contains("listening on"));
        eventually(TIMEOUT, () -> passes(pod.probe("startupProbe")));
    }

    private void awaitReady(Pod pod) throws Exception {
        eventually(
                TIMEOUT,
                () -> passes(pod.probe("readinessProbe")) && passes(pod.probe("livenessProbe")));
    }

    /**
     * Starts one more pod of a service, with some variables of its own, and waits until it is
     * ready.
     */
    Pod add(String service, Map<String, String> variables) throws Exception {
        var pod = new Pod(pod(service).json(), pod(service).objects(), network.addPod());
        var own = new HashMap<>(variables);
        own.put("GDD_MEM_NAME", service + "-" + pod.address());
        launch(pod, own);
        awaitReady(pod);
        return pod;
    }

    /** Stops a pod as a kubelet does. */
    void stop(Pod pod) throws Exception {
        var program = Objects.requireNonNull(running.get(pod));
        program.signal("TERM");
        program.awaitEnd();
        running.remove(pod);
    }

    List<Pod> running() {
        return List.copyOf(running.keySet());
    }

    /**
     * Changes a live setting for the running and the later pods of a service, as a kubelet would.
     */
    void setLive(String service, String name, String value) throws IOException {
        var live = Files.createDirectories(folder.resolve(service).resolve("live"));
        Files.move(
                Files.writeString(live.resolve(".new"), value),
                live.resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Runs a statement as the administrator of the database. */
    List<String> psql(String databaseName, String sql) throws IOException {
        var psql = DatabaseServer.POSTGRES.require().toRealPath().resolveSibling("psql");
        return List.of(
                psql.toString(),
                "-h",
                PodNetwork.MACHINE,
                "-U",
                "postgres",
                "-c",
                sql,
                databaseName);
    }

    private void startDatabase() throws IOException {
        var script = ShopScenarioTest.SOURCES.resolve("postgres.sh").toString();
        var initdb = DatabaseServer.POSTGRES.require().toRealPath().toString();
        var server =
                network.start(
                        PodNetwork.MACHINE,
                        List.of(
                                "sh",
                                "-e",
                                script,
                                initdb,
                                database.folder().toString(),
                                PodNetwork.MACHINE));
        server.await(() -> server.log().contains("ready to accept connections"));
        Files.writeString(hosts(), "127.0.0.1 localhost\n" + PodNetwork.MACHINE + " database\n");
    }

    /**
     * Beside its pod's variables, a program has only those that stand for the image and for DNS.
     */
    private List<String> command(Pod pod, Map<String, String> own) throws IOException {
        var name = pod.service();
        var root = Files.createDirectories(folder.resolve(name));
        var command =
                new ArrayList<>(List.of("env", "-i", "-C", root.toString(), "PATH=/usr/bin:/bin"));
        command.add("JAVA_HOME=" + System.getProperty("java.home"));
        command.add("JAVA_OPTS=-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + hosts());
        var variables = pod.mount(root);
        variables.putAll(own);
        variables.forEach((key, value) -> command.add(key + "=" + value));
        command.add(shop.resolve(name, "target", name, "bin", name).toString());
        return command;
    }

    /** A kubelet has no certificate, and verifies none. */
    private boolean passes(String probe) throws IOException, InterruptedException {
        return curl(probe).status() == 0;
    }

    /** Sends a request from the machine. */
    Processes.Result curl(String... arguments) throws IOException, InterruptedException {
        var curl = Stream.of("curl", "-sSfik", "--noproxy", "*", "--max-time", "60");
        return network.run(Stream.concat(curl, Stream.of(arguments)).toList());
    }

    PodNetwork network() {
        return network;
    }

    Pod pod(String service) {
        return Objects.requireNonNull(pods.get(service), service);
    }

    /** The names that all programs resolve. */
    Path hosts() {
        return folder.resolve("hosts");
    }

    /** That of the company's authority. */
    Path certificate() {
        return folder.resolve("certificates/ca.crt");
    }

    @Override
    public void close() throws IOException {
        network.close();
        database.close();
    }
}
