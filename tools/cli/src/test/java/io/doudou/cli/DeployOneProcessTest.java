package io.doudou.cli;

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
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A system in a real API server becomes one process, and is split again. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeployOneProcessTest {

    private static final String ONE_NODE =
            "patches: [{target: {kind: StatefulSet}, patch: '{kind: StatefulSet, metadata: {name:"
                    + " any}, spec: {replicas: 1}}'}]";

    @TempDir private Path folder;
    @AutoClose private ControlPlane cluster;
    @AutoClose private Kubelet kubelet;
    private Depot depot;

    @Test
    void oneProcessTakesThePlaceOfTheGatewayAndGivesItBack() throws Exception {
        depot = Depot.create(folder);
        depot.append("stock/.env.prod", "GDD_LOGIN_API_KEYS=scanner:0123456789abcdef0123");
        depot.append("gateway/.env.prod", "GDD_RATE_ADDRESS=5/s");
        depot.push("prod", "", "apart");
        depot.edit("deploy/prod/common/kustomization.yaml", "patches: \\[]", ONE_NODE);
        cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
        kubelet = new Kubelet(cluster);
        svc("", "deploy");
        var door = cluster.kubectl("get", "svc", "gateway", "-o", "jsonpath={.metadata.uid}");

        depot.push("prod", "", "one --one-process");
        setSecret("stock", "STOCK_SUPPLIER", "rotated");
        setSecret("stock", "GDD_LOGIN_API_KEYS", "scanner:rotated-0123456789abc");
        assertThat(deploy().output())
                .contains("  STOCK_SUPPLIER, in the Secret stock")
                .contains("STOCK__GDD_LOGIN_API_KEYS, in the Secret stock");
        setSecret("stock", "GDD_LOGIN_API_KEYS", "scanner:0123456789abcdef0123");
        assertThat(workloads()).doesNotContain("deployment.apps/gateway");
        setSecret("stock", "STOCK_SUPPLIER", "secret-of-prod");
        assertThat(svc("", "deploy")).contains("stock still runs apart", "desk still runs apart");
        svc("stock", "shutdown --yes");
        svc("desk", "shutdown --yes");

        assertThat(run("gateway", "deploy --undo").output()).contains("would run nowhere");
        depot.push("staging", "", "one --one-process");
        var mixedUp =
                depot.run(
                        "staging",
                        "gateway",
                        "svc shutdown --yes",
                        cluster::connected,
                        new KubeletTicker(kubelet, "default"));
        assertThat(mixedUp.output()).contains("runs the environment prod");

        assertThat(workloads()).containsExactly("deployment.apps/gateway");
        assertThat(podsOf("depot/depot:one"))
                .hasSize(2)
                .allSatisfy(pod ->
                        assertThat(pod)
                                .containsEntry(
                                        "STOCK__GDD_LOGIN_API_KEYS", "scanner:0123456789abcdef0123")
                                .containsEntry("STOCK__STOCK_CARRIER", "prod")
                                .containsEntry("GATEWAY__GDD_RATE_ADDRESS", "5/s")
                                .containsKey("GDD_MANAGE_PASS")
                                .doesNotContainKeys("GDD_LOGIN_API_KEYS", "GDD_RATE_ADDRESS"));
        assertThat(svc("", "deploy")).contains("Nothing has changed").doesNotContain("apart");
        staleSecretsAreNamed();

        depot.push("prod", "", "apart");
        assertThat(run("gateway", "deploy").output())
                .contains("a deployment or --undo has replaced");

        depot.push("prod", "", "again");
        svc("", "deploy");

        assertThat(workloads())
                .containsExactly(
                        "statefulset.apps/desk",
                        "statefulset.apps/gateway",
                        "statefulset.apps/stock");
        assertThat(podsOf("depot/gateway:again"))
                .singleElement()
                .satisfies(pod -> assertThat(pod).containsEntry("GDD_LIVE_SETTINGS", "/live"));
        assertThat(cluster.kubectl("get", "cm", "gateway-live", "-o", "jsonpath={.data}"))
                .contains("\"GDD_RATE_ADDRESS\":\"5/s\"");
        assertThat(cluster.kubectl("get", "svc", "gateway", "-o", "jsonpath={.metadata.uid}"))
                .isEqualTo(door);
    }

    private void staleSecretsAreNamed() {
        setSecret("gateway", "GDD_MANAGE_OTHER_PASS", "withdrawn-in-the-profile");
        assertThat(svc("", "deploy")).contains("the pods still get GDD_MANAGE_OTHER_PASS");

        setSecret("gateway", "STOCK__STOCK_CARRIER", "earlier");
        var refused = deploy();
        assertThat(refused.status()).isOne();
        assertThat(refused.output()).contains("would keep the old value of STOCK__STOCK_CARRIER");

        var deletion = "{\"data\":{\"STOCK__STOCK_CARRIER\":null}}";
        assertThat(refused.output()).contains(deletion);
        cluster.kubectl("patch", "secret", "gateway", "-p", deletion);
    }

    private void setSecret(String name, String key, String value) {
        var patch = "{\"stringData\":{\"%s\":\"%s\"}}".formatted(key, value);
        cluster.kubectl("patch", "secret", name, "-p", patch);
    }

    private CommandRun deploy() {
        return run("", "deploy");
    }

    private List<String> workloads() {
        return cluster.kubectl("get", "deploy,sts", "-o", "name").lines().toList();
    }

    private List<Map<String, String>> podsOf(String image) {
        return kubelet.running("default").values().stream()
                .filter(it -> it.get(Kubelet.IMAGE).contains(image))
                .toList();
    }

    private String svc(String where, String line) {
        var run = run(where, line);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private CommandRun run(String where, String line) {
        return depot.run(
                "prod",
                where,
                "svc " + line,
                cluster::connected,
                new KubeletTicker(kubelet, "default"));
    }
}
