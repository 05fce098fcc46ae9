package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.shell.Program;
import io.doudou.system.SystemKeys;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Clones of several commits deploy single services into the environments of a real API server. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EnvironmentsTest {

    private static final String ONE_NODE =
            "patches: [{target: {kind: StatefulSet}, patch: '{kind: StatefulSet, metadata: {name:"
                    + " any}, spec: {replicas: 1}}'}]";

    private static final Path OPERATOR =
            Path.of("src/test/resources/operator/kinds.yaml").toAbsolutePath();

    @TempDir private static Path folder;
    @AutoClose private static ControlPlane cluster;
    @AutoClose private static Kubelet kubelet;

    /** Before and after the commit in which desk begins to call stock. */
    private static Depot early;

    private static Depot late;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void pushTwoCommits() throws Exception {
        early = Depot.create(folder);
        for (var profile : Depot.PROFILES) {
            early.push(profile, "", "early");
            early.edit(
                    "deploy/" + profile + "/common/kustomization.yaml", "patches: \\[]", ONE_NODE);
        }
        late = early.copyTo(folder.resolve("late"));
        late.letDeskCallStock();
        Depot.PROFILES.forEach(profile -> late.push(profile, "", "calls"));
        cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
        kubelet = new Kubelet(cluster);
    }

    @Test
    void afterEachStepEveryCallerIsAdmittedAndNoValueIsInTheWrongEnvironment() {
        long seed = Long.getLong("seed", 1);
        System.out.println("-Dseed=" + seed);
        var random = new Random(seed);
        var prod = new DepotNamespace(cluster, kubelet, "first", "prod");
        var staging = new DepotNamespace(cluster, kubelet, "second", "staging");
        prod.succeeds(late, "", "deploy");
        staging.apply(late, "");
        var steps = new ArrayList<Integer>();
        IntStream.range(0, Integer.getInteger("steps", 6)).forEach(i -> steps.add(i % 6));
        Collections.shuffle(steps, random);
        for (int step : steps) {
            var place = random.nextBoolean() ? prod : staging;
            var clone = random.nextInt(3) == 0 ? late : early;
            var service = random.nextInt(3) == 0 ? "desk" : "stock";
            switch (step) {
                case 0 -> place.rotate(clone);
                case 1 -> undo(place, clone, service);
                case 2, 3 -> place.apply(clone, service);
                default -> place.succeeds(clone, service, "deploy");
            }
            prod.verify();
            staging.verify();
        }
    }

    private static void undo(DepotNamespace place, Depot clone, String service) {
        var run = place.run(clone, service, "deploy --undo", _ -> true);
        assertThat(
                        run.status() == 0
                                || run.output()
                                        .matches(
                                                "(?s).*no (earlier revision|rollout history|last"
                                                        + " revision).*"))
                .as(run.output())
                .isTrue();
    }

    @Test
    void accessComesAndGoesWithTheCaller() {
        var place = new DepotNamespace(cluster, kubelet, "access", "prod");
        place.succeeds(early, "stock", "deploy");
        assertThat(place.admits("desk", "stock")).isFalse();

        place.apply(late, "desk");
        assertThat(place.succeeds(early, "stock", "deploy")).doesNotContain("was deployed without");
        place.verify();

        place.succeeds(early, "desk", "deploy");
        assertThat(place.admits("desk", "stock")).isFalse();
        place.apply(late, "desk");
        place.succeeds(early, "desk", "shutdown --yes");
        assertThat(place.admits("desk", "stock")).isFalse();
    }

    @Test
    void anUndoGoesBackToThePreviousImageAndKeepsSwitchesAndKeys() throws IOException {
        var clone = late.copyTo(folder.resolve("switches"));
        var place = new DepotNamespace(cluster, kubelet, "switches", "prod");
        place.succeeds(early, "stock", "deploy");
        place.succeeds(clone, "desk", "deploy");
        clone.append("stock/.env.prod", "STOCK_FAST=false\nGDD_SYSTEM_CALLERS=partner:KEY");
        assertThat(place.fails(clone, "stock", "deploy"))
                .contains("GDD_ENV=prod doudou svc render");
        clone.succeeds("prod", "stock", "svc render");
        place.succeeds(clone, "stock", "deploy");
        assertThat(place.variable("stock", "GDD_SYSTEM_CALLERS"))
                .startsWith("desk:")
                .endsWith(",partner:KEY");

        clone.append("stock/.env.prod", "GDD_RATE_CALLER=9/s");
        clone.succeeds("prod", "stock", "svc render");
        place.succeeds(clone, "stock", "deploy");
        place.kubectl(
                "patch cm stock-live -p"
                        + " {\"data\":{\"GDD_RATE_CALLER\":\"5/s\",\"GDD_RATE_ADDRESS\":\"7/s\"}}");
        assertThat(place.fails(clone, "stock", "deploy")).contains("GDD_RATE_CALLER was switched");
        assertThat(place.fails(clone, "desk", "deploy --replace-secret GDD_SYSTEM_IDENTITY"))
                .contains("svc secrets --rotate");
        var replacements = new AtomicInteger();
        Predicate<Program> untilSecondStep =
                it -> !it.command().contains("patch") || replacements.incrementAndGet() < 2;
        assertThat(place.run(clone, "desk", "secrets --rotate", untilSecondStep).status()).isOne();
        place.rotate(clone);

        place.succeeds(clone, "stock", "deploy --undo");
        assertThat(place.variable("stock", Kubelet.IMAGE)).contains(":early@");
        assertThat(place.kubectl("get cm stock-live -o jsonpath={.data}"))
                .contains("\"STOCK_FAST\":\"false\"", "5/s", "7/s");
        place.verify();

        assertThat(place.succeeds(clone, "stock", "deploy --take-over"))
                .contains("stay although the files lack them: GDD_RATE_ADDRESS");
        assertThat(place.kubectl("get cm stock-live -o jsonpath={.data}")).contains("9/s", "7/s");
        clone.edit(
                "stock/deploy/common/kustomization.yaml",
                "\\[]",
                "[{patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: stock-live}, data:"
                        + " {STOCK_FAST: disabled}}'}]");
        assertThat(place.fails(clone, "stock", "deploy")).contains("STOCK_FAST is \"disabled\"");
    }

    @Test
    void aSystemOfTheLastReleaseIsUpdatedAndRolledBackWithoutARefusedCallOrItsOldKey()
            throws IOException {
        var place = new DepotNamespace(cluster, kubelet, "update", "prod");
        var keys = new SystemKeys(Map.of());
        var identity = "desk:" + keys.privateKey("desk");
        place.kubectl(
                "create secret generic doudou-system.depot --from-literal=identity.desk="
                        + keys.all().get("identity.desk"));
        place.kubectl(
                "create secret generic doudou-gossip --from-literal=GDD_MEM_KEY="
                        + keys.secret("gossip"));
        deployAsLastRelease(
                place,
                "stock",
                "GDD_SYSTEM_CALLERS: 'desk:%s'".formatted(keys.publicKey("desk")),
                "");
        deployAsLastRelease(place, "desk", "", "GDD_SYSTEM_IDENTITY: '%s'".formatted(identity));
        place.awaitPods();

        place.succeeds(early, "stock", "deploy");
        place.succeeds(late, "desk", "deploy");
        assertThat(place.variable("desk", "GDD_SYSTEM_IDENTITY")).isEqualTo(identity);
        place.rotate(late);
        for (var service : List.of("stock", "desk")) {
            place.succeeds(late, service, "deploy --undo");
            assertThat(place.variable(service, Kubelet.IMAGE)).endsWith("0.5.0");
            place.verify();
        }
        assertThat(place.kubectl("get cm,secret,netpol -o name"))
                .doesNotContain("stock-system", "desk-system");
    }

    private static void deployAsLastRelease(
            DepotNamespace place, String service, String settings, String secrets)
            throws IOException {
        var objects =
                Files.readString(Path.of("src/test/resources/system-of-0.5.0.yaml"))
                        .replace("SERVICE", service)
                        .replace("SETTINGS", settings)
                        .replace("SECRETS", secrets);
        place.kubectl(
                "apply --server-side -f "
                        + Files.writeString(folder.resolve("earlier.yaml"), objects));
    }

    @Test
    void aNamespaceTakesOneEnvironmentAlsoFromACloneWithoutItsProfile() throws IOException {
        var place = new DepotNamespace(cluster, kubelet, "only", "prod");
        place.succeeds(late, "stock", "deploy");
        var staging =
                late.run(
                        "staging",
                        "desk",
                        "svc deploy -n only",
                        cluster::connected,
                        new KubeletTicker(kubelet, "only"));
        assertThat(staging.output()).contains("stock runs the environment prod");

        var profile = late.root().resolve("stock/.env.prod");
        var aside = Files.move(profile, folder.resolve("aside"));
        try {
            assertThat(place.succeeds(late, "stock", "deploy")).contains("Nothing has changed");
        } finally {
            Files.move(aside, profile);
        }
    }

    @Test
    void aPipelineKeepsTheLabelsByWhichPrometheusFindsTheService() {
        var place = new DepotNamespace(cluster, kubelet, "pipeline", "prod");
        cluster.kubectl("apply", "-f", OPERATOR.toString());
        try {
            cluster.kubectl("wait", "--for=condition=established", "crd", "--all");
            place.kubectl("apply -f " + OPERATOR.resolveSibling("prometheus.yaml"));
            place.kubectl(
                    "create role ci --verb=*"
                        + " --resource=deploy,sts,rs,po,svc,cm,secrets,pdb,netpol,hpa,podmonitors");
            place.kubectl("create rolebinding ci --role=ci --user=ci");
            assertThat(place.succeeds(late, "stock", "deploy")).doesNotContain("Prometheus");

            place.kubectlFlags.add("--as=ci");
            assertThat(place.succeeds(late, "stock", "deploy")).doesNotContain("Prometheus");
            assertThat(place.kubectl("get podmonitor stock --show-labels"))
                    .contains("release=stack", "team=depot");
            assertThat(place.succeeds(late, "desk", "deploy --dry-run"))
                    .contains("may not read which labels Prometheus asks for");
        } finally {
            cluster.kubectl("delete", "-f", OPERATOR.toString());
        }
    }
}
