package io.doudou.cli.kube;

import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.kubernetes.KubernetesOptions;
import io.doudou.kubernetes.KubernetesRegistry;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files of {@code doudou svc push} and the registry, with a real API server. */
@Timeout(180)
@Tag("system")
class ControlPlaneTest {

    private static final String SERVICE = "usersvc";
    private static final String IMAGE = "registry.example:5000/shop/usersvc:v20260101120000";

    @TempDir private static Path server;
    @AutoClose private static ControlPlane cluster;

    @TempDir private Path folder;

    @BeforeAll
    static void start() {
        cluster = new ControlPlane(server);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFilesOfNewProjectsAreAcceptedWithoutWarnings(boolean hasDatabase) throws IOException {
        for (var each :
                ProjectManifests.write(
                        ManifestsTest.project(folder, hasDatabase), SERVICE, IMAGE)) {
            var file = "--filename=" + each.file();
            var output = cluster.kubectl("apply", "--dry-run=server", "--warnings-as-errors", file);
            assertThat(output).contains("service/usersvc created (server dry run)");
        }
    }

    @Test
    void theFileOfAClusterCreatesThreeNodes() {
        ProjectManifests.write(folder, SERVICE, IMAGE);
        apply("gossip", Manifests.statefulSet(folder, SERVICE));

        assertThat(pods("gossip", "statefulset"))
                .containsExactly("usersvc-0", "usersvc-1", "usersvc-2");
    }

    /** The registry has no rights but those that the generated file gives it. */
    @Test
    void podsAreFoundUntilTheyEnd() throws Exception {
        var pods = deploy("shop");
        try (var registry = registry("shop");
                var watch = registry.watch(SERVICE)) {
            awaitNodes(watch, pods);
            var address = registry.lookup(SERVICE).getFirst().nodes().getFirst().address();
            assertThat(address).isEqualTo("http://10.1.0.1:6060");

            cluster.kubectl("-n", "shop", "delete", "pod", pods.getFirst(), "--wait=false");
            seen(watch, services -> suspects(services).equals(pods.subList(0, 1)));
            deletePod("shop", pods.getFirst());
            awaitNodes(watch, pods.subList(1, 3));
        }
    }

    @Test
    void podsStayKnownWhileTheServerRestarts() throws Exception {
        var pods = deploy("restart");
        try (var registry = registry("restart");
                var watch = registry.watch(SERVICE)) {
            awaitNodes(watch, pods);
            cluster.killServer();
            assertThat(ids(registry.lookup(SERVICE))).isEqualTo(pods);

            cluster.startServer();
            deletePod("restart", pods.getFirst());
            awaitNodes(watch, pods.subList(1, 3));
        }
    }

    /** Deploys the service, and returns its three running pods. */
    private List<String> deploy(String namespace) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_REGISTRY=kubernetes\n");
        ProjectManifests.write(folder, SERVICE, IMAGE);
        apply(namespace, Manifests.deployment(folder, SERVICE));
        cluster.kubectl("-n", namespace, "scale", "--replicas=3", "deployment/usersvc");
        var pods = pods(namespace, "deployment");
        for (int i = 0; i < pods.size(); i++) {
            cluster.run(namespace, pods.get(i), "10.1.0." + (i + 1));
        }
        return pods;
    }

    private static void apply(String namespace, Path file) {
        cluster.kubectl("create", "namespace", namespace);
        cluster.kubectl("-n", namespace, "apply", "-f", file.toString());
    }

    /** The names of three pods, as soon as the controllers have created them. */
    private static List<String> pods(String namespace, String kind) {
        var created = "--for=jsonpath={.status.replicas}=3";
        cluster.kubectl("-n", namespace, "wait", created, "--timeout=60s", kind + "/usersvc");
        var names = "jsonpath={.items[*].metadata.name}";
        return List.of(cluster.kubectl("-n", namespace, "get", "pods", "-o", names).split(" "));
    }

    private static void deletePod(String namespace, String pod) {
        cluster.kubectl("-n", namespace, "delete", "pod", pod, "--force", "--grace-period=0");
    }

    /** A registry configured as in a pod: with its service account and no other credentials. */
    private KubernetesRegistry registry(String namespace) throws IOException {
        var account = Files.createDirectory(folder.resolve("account"));
        var token = cluster.kubectl("-n", namespace, "create", "token", SERVICE);
        Files.writeString(account.resolve("token"), token);
        Files.writeString(account.resolve("namespace"), namespace);
        Files.copy(cluster.certificate(), account.resolve("ca.crt"));
        var settings =
                Settings.none()
                        .with(KubernetesOptions.ADDRESS, cluster.address())
                        .with(KubernetesOptions.ACCOUNT, account.toString());
        return new KubernetesRegistry(settings, Ticker.system());
    }

    /** Reads until the service has just these nodes. */
    private static void awaitNodes(Watch watch, List<String> ids) throws InterruptedException {
        seen(watch, services -> ids(services).equals(ids));
    }

    private static List<String> ids(List<Service> services) {
        return services.stream().flatMap(each -> each.nodes().stream()).map(Node::id).toList();
    }

    private static List<String> suspects(List<Service> services) {
        return services.stream()
                .flatMap(each -> each.nodes().stream())
                .filter(node -> "suspect".equals(node.metadata().get("status")))
                .map(Node::id)
                .toList();
    }
}
