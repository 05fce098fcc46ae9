package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A system that runs in a real cluster gets its derived settings later. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeploySystemTest {

    private static final String DEFAULTS = "(?<=<doudou.defaults>)[^<]+";

    @TempDir private Path folder;
    @AutoClose private ControlPlane cluster;
    @AutoClose private Kubelet kubelet;
    private Path root;

    @Test
    void aDeployedSystemKeepsItsSettingsAndSecrets() throws Exception {
        cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
        kubelet = new Kubelet(cluster);
        root = Files.createDirectory(folder.toRealPath().resolve("shop"));
        createAndPush();
        assertThat(doudou("", "svc deploy")).contains("with doudou.defaults 0.5.0");
        var before = variablesOf("catalog");
        assertThat(before)
                .containsKeys("GDD_MANAGE_PASS", "GDD_MEM_KEY")
                .doesNotContainKey("GDD_MANAGE_KEY");

        edit("pom.xml", DEFAULTS, "0.5.0");
        doudou("", "svc deploy");

        assertThat(variablesOf("catalog")).containsAllEntriesOf(before);
        for (var shared : List.of("GDD_MANAGE_KEY", "GDD_SYSTEM_GATEWAY_KEY")) {
            assertThat(variablesOf("catalog").get(shared))
                    .isNotEmpty()
                    .isEqualTo(variablesOf("orders").get(shared));
        }

        edit(
                "orders/src/main/java/shop/orders/service/Main.java",
                "return app",
                "shop.catalog.CatalogClient.of(app); $0");
        assertThat(kubelet.admits("default", "orders", "catalog")).isFalse();

        assertThat(doudou("orders", "svc deploy")).doesNotContain("was deployed without");
        assertThat(kubelet.admits("default", "orders", "catalog")).isTrue();
    }

    private void createAndPush() throws IOException {
        doudou("", "svc init --system");
        doudou("", "svc init catalog");
        doudou("", "svc init orders");
        doudou("orders", "add catalog");
        edit("pom.xml", DEFAULTS, "0.4.0");
        System.setProperty("doudou.image", "unused");
        try {
            doudou("", "svc push -r registry.example/shop -t v1");
        } finally {
            System.clearProperty("doudou.image");
        }
        edit("catalog/catalog_statefulset.yaml", "replicas: 3", "replicas: 1");
        edit("orders/orders_statefulset.yaml", "replicas: 3", "replicas: 1");
    }

    private Map<String, String> variablesOf(String service) {
        return kubelet.running("default").values().stream()
                .filter(it -> it.get(Kubelet.IMAGE).contains(service))
                .findFirst()
                .orElseThrow();
    }

    private String doudou(String where, String line) {
        var shell =
                new RepositoryShell(
                        root,
                        it ->
                                it.command().getFirst().equals("kubectl")
                                        ? cluster.connected(it)
                                        : it);
        var run =
                CommandRun.of(
                        shell,
                        root.resolve(where),
                        Map.of(),
                        new KubeletTicker(kubelet, "default"),
                        line.split(" "));
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        Files.writeString(
                root.resolve(file),
                Files.readString(root.resolve(file)).replaceFirst(pattern, replacement));
    }
}
