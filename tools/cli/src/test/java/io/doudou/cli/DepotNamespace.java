package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.shell.Program;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One environment of the {@link Depot} in a real API server, and what must always hold there. */
final class DepotNamespace {

    private static final String IDENTITY = "GDD_SYSTEM_IDENTITY";

    /** Words of the calls of kubectl that change the cluster, or look at pods that have started. */
    private static final Set<String> CHANGES =
            Set.of("apply", "patch", "replace", "delete", "pods", "pods,replicasets");

    /** Added to each call of kubectl that a command makes. */
    final List<String> kubectlFlags = new ArrayList<>();

    private final ControlPlane cluster;
    private final Kubelet kubelet;
    private final String name;
    private final String profile;
    private final Set<String> withdrawn = new HashSet<>();
    private final List<String> log = new ArrayList<>();

    DepotNamespace(ControlPlane cluster, Kubelet kubelet, String name, String profile) {
        this.cluster = cluster;
        this.kubelet = kubelet;
        this.name = name;
        this.profile = profile;
        cluster.kubectl("create", "namespace", name);
    }

    /** Runs a command of {@code doudou svc}. At no point of it may a call between services fail. */
    CommandRun run(Depot clone, String where, String command, Predicate<Program> isRun) {
        log.add(clone.root().getFileName() + "/" + where + ": " + command);
        var failures = new ArrayList<AssertionError>();
        var hasChanged = new AtomicBoolean();
        var run =
                clone.run(
                        profile,
                        where,
                        "svc " + command + " -n " + name,
                        call -> {
                            try {
                                if (hasChanged.getAndSet(
                                        !Collections.disjoint(call.command(), CHANGES))) {
                                    verifyCalls();
                                }
                            } catch (AssertionError failure) {
                                failures.add(failure);
                            }
                            return isRun.test(call)
                                    ? cluster.connected(call.with(kubectlFlags))
                                    : Program.in(clone.root(), "false");
                        },
                        new KubeletTicker(kubelet, name));
        assertThat(failures).isEmpty();
        return run;
    }

    String succeeds(Depot clone, String where, String command) {
        var run = run(clone, where, command, _ -> true);
        assertThat(run.status()).as("%s%n%s", log, run.output()).isZero();
        return run.output();
    }

    String fails(Depot clone, String where, String command) {
        var run = run(clone, where, command, _ -> true);
        assertThat(run.status()).as("%s%n%s", log, run.output()).isNotZero();
        return run.output();
    }

    /** Deploys as a tool for GitOps does. */
    void apply(Depot clone, String where) {
        succeeds(clone, where, "secrets");
        log.add("kubectl apply");
        kubectl(
                "apply --server-side --force-conflicts -k "
                        + clone.root().resolve(where).resolve("deploy/" + profile));
        awaitPods();
    }

    void awaitPods() {
        var status =
                "get sts -o"
                    + " jsonpath={range.items[*]}{.metadata.generation},{.status.observedGeneration},"
                    + "{.status.currentRevision},{.status.updateRevision},{.spec.replicas},{.status.availableReplicas};{end}";
        eventually(
                Duration.ofMinutes(1),
                () ->
                        !kubelet.startPods(name)
                                && kubectl(status)
                                        .matches("((\\d+),\\2,([\\w-]+),\\3,(\\d+),\\4;)+"));
    }

    /** Replaces the key of desk, which must then never come back. */
    void rotate(Depot clone) {
        var old = variable("desk", IDENTITY);
        succeeds(clone, "desk", "secrets --rotate");
        withdrawn.add(old);
    }

    void verify() {
        verifyCalls();
        var other = Depot.PROFILES.get(1 - Depot.PROFILES.indexOf(profile));
        for (var pod : kubelet.running(name).values()) {
            assertThat(pod.toString())
                    .as("%s", log)
                    .doesNotContain(other, Depot.OF_THE_LAPTOP, "broken");
            assertThat(withdrawn)
                    .as("%s", log)
                    .noneMatch(key -> key.equals(pod.get(IDENTITY)) || accepts(pod, key));
        }
        assertThat(pods("stock")).allMatch(it -> profile.equals(it.get("STOCK_CARRIER")));
    }

    /** Only the images whose tag has "calls" call stock. */
    private void verifyCalls() {
        var stock = pods("stock");
        for (var desk : pods("desk")) {
            if (desk.get(Kubelet.IMAGE).contains("calls")) {
                assertThat(admits("desk", "stock")).as("desk is admitted after %s", log).isTrue();
            }
            assertThat(stock)
                    .as("%s", log)
                    .allMatch(it -> accepts(it, desk.get(IDENTITY)), "has the key of desk");
        }
        if (!stock.isEmpty()) {
            assertThat(admits("gateway", "stock"))
                    .as("the gateway is admitted after %s", log)
                    .isTrue();
        }
    }

    boolean admits(String caller, String callee) {
        return kubelet.admits(name, caller, callee);
    }

    private static boolean accepts(Map<String, String> pod, String identity) {
        return Stream.of(pod.getOrDefault("GDD_SYSTEM_CALLERS", "").split(","))
                .filter(it -> it.startsWith("desk:"))
                .anyMatch(it -> isPair(bytesOf(identity), bytesOf(it)));
    }

    private static byte[] bytesOf(String entry) {
        return Base64.getDecoder().decode(entry.substring("desk:".length()));
    }

    private static boolean isPair(byte[] privateKey, byte[] publicKey) {
        try {
            var keys = KeyFactory.getInstance("EC");
            var signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.generatePrivate(new PKCS8EncodedKeySpec(privateKey)));
            var signed = signature.sign();
            signature.initVerify(keys.generatePublic(new X509EncodedKeySpec(publicKey)));
            return signature.verify(signed);
        } catch (GeneralSecurityException unusable) {
            throw new AssertionError(unusable);
        }
    }

    /** The value with which the only pod of a service has started. */
    String variable(String service, String variable) {
        assertThat(pods(service)).hasSize(1);
        return pods(service).getFirst().getOrDefault(variable, "");
    }

    private List<Map<String, String>> pods(String service) {
        return kubelet.running(name).values().stream()
                .filter(it -> it.getOrDefault(Kubelet.IMAGE, "").contains("/" + service + ":"))
                .toList();
    }

    String kubectl(String line) {
        return cluster.kubectl(("-n " + name + " " + line).split(" "));
    }
}
