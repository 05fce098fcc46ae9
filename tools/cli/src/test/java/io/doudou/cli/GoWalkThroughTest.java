package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The commands of "Hello World" in the README of go-doudou 0.7.2, with another name for the program
 * and the language. The cluster is real; the image goes to no registry.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GoWalkThroughTest {

    @TempDir private Path folder;
    @AutoClose private ControlPlane cluster;
    @AutoClose private Kubelet kubelet;
    private Path project;

    @Test
    void aProjectIsCreatedRunPushedDeployedAndShutDown() throws Exception {
        succeeding(folder, "svc init helloworld".split(" "));
        project = folder.toRealPath().resolve("helloworld");

        assertThat(succeeding(project, "svc http --handler -c java -o --doc".split(" ")))
                .containsSubsequence("--handler", "--client", "--doc")
                .contains("added -Adoudou.omitEmpty=true to pom.xml");
        try (var service = WatchedProject.run(project)) {
            assertThat(service.getKeepAlive("/item?id=1")).startsWith("200 {\"id\":1,");
            assertThat(service.post("/page/items", "{\"pageNo\":1,\"size\":10}"))
                    .contains("\"total\":3")
                    .doesNotContain("hasNext");
        }

        cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
        kubelet = new Kubelet(cluster);
        push();
        type("svc deploy");
        assertThat(kubelet.running("default").values())
                .isNotEmpty()
                .allMatch(pod -> pod.get(Kubelet.IMAGE).contains("teashop/helloworld"));

        // A terminal would ask.
        type("svc shutdown --yes");
        assertThat(cluster.kubectl("get", "statefulsets,deployments", "-o", "name")).isBlank();
    }

    private void push() {
        System.setProperty("doudou.image", "unused");
        try {
            type("svc push -r teashop");
        } finally {
            System.clearProperty("doudou.image");
        }
    }

    private void type(String line) {
        var shell =
                new RepositoryShell(
                        project,
                        it ->
                                it.command().getFirst().equals("kubectl")
                                        ? cluster.connected(it)
                                        : it);
        var ticker = new KubeletTicker(kubelet, "default");
        var run = CommandRun.of(shell, project, Map.of(), ticker, line.split(" "));
        assertThat(run.status()).as(run.output()).isZero();
    }
}
