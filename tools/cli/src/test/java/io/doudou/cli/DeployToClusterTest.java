package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code svc deploy} and {@code svc shutdown} with the real kubectl, API server and controllers.
 */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class DeployToClusterTest {

    @TempDir private static Path server;
    @AutoClose private static ControlPlane cluster;
    @AutoClose private static Kubelet kubelet;

    @TempDir private Path folder;

    private String namespace;
    private ClusterProject orders;

    @BeforeAll
    static void start() throws Exception {
        cluster = new ControlPlane(server);
        kubelet = new Kubelet(cluster);
    }

    @BeforeEach
    void prepare() throws IOException {
        namespace = folder.getFileName().toString();
        cluster.kubectl("create", "namespace", namespace);
        orders = new ClusterProject(cluster, kubelet, namespace, folder.resolve("orders"));
    }

    @Test
    void afterAnyChangesAndFailuresThePodsRunWhatTheFilesSay() throws IOException {
        new DeploySequence(orders, Long.getLong("seed", 1)).run(Integer.getInteger("rounds", 8));
    }

    @Test
    void aServiceIsDeployedChangedAndRemoved() throws IOException {
        orders.useGossip(true);
        assertThat(orders.succeeds("deploy --dry-run"))
                .contains(
                        "New: Secret orders with GDD_MANAGE_PASS, SHOP_PASSWORD\n",
                        "+apiVersion: apps/v1\n");
        assertThat(orders.objects()).isEmpty();

        assertThat(orders.succeeds("deploy")).endsWith("orders runs on 3 of 3 nodes\n");
        assertThat(orders.objects()).hasSize(9).contains("statefulset/orders");
        var pods = orders.podIds();
        assertThat(orders.succeeds("deploy --dry-run")).endsWith("matches the file.\n");
        assertThat(orders.succeeds("deploy"))
                .contains("Nothing has changed since the last deployment.\n");
        assertThat(orders.podIds()).isEqualTo(pods);

        orders.push("v2");
        assertThat(orders.succeeds("deploy --dry-run")).contains("+        image: shop:v2\n");
        assertThat(orders.succeeds("shutdown --yes"))
                .contains("  StatefulSet orders\n  Secret orders\n");
        assertThat(orders.objects()).containsExactly("secret/doudou-gossip");
    }

    @Test
    void aRolloutStopsAtThePartitionAndCanBeUndone() throws IOException {
        orders.useGossip(true);
        orders.succeeds("deploy");
        orders.edit(
                "minReadySeconds",
                "updateStrategy: {rollingUpdate: {partition: 2}}\n  minReadySeconds");
        orders.push("v2");

        assertThat(orders.succeeds("deploy")).contains("orders is updated on 1 of 3 nodes");
        assertThat(orders.inPods(Kubelet.IMAGE))
                .containsExactlyInAnyOrder("shop:v1", "shop:v1", "shop:v2");
        assertThat(orders.succeeds("deploy --undo")).contains("orders runs on 3 of 3 nodes");
        assertThat(orders.inPods(Kubelet.IMAGE)).containsOnly("shop:v1");
    }

    @Test
    void aSettingReachesThePodsWhenReplicasChangeWithIt() throws IOException {
        orders.succeeds("deploy");
        orders.setColour("blue");
        orders.edit("replicas: 1", "replicas: 2");

        orders.succeeds("deploy");

        assertThat(orders.inPods("COLOUR")).containsExactly("blue", "blue");
    }

    @Test
    void aSecondAttemptBringsTheSettingsOfTheFirst() throws IOException {
        orders.succeeds("deploy");
        orders.setColour("blue");
        orders.edit("periodSeconds", "periodSecs");
        assertThat(orders.fails("deploy")).contains("periodSecs");
        var meanwhile = orders.kubectl("get configmap orders -o jsonpath={.data.COLOUR}");
        orders.edit("periodSecs", "periodSeconds");

        assertThat(orders.succeeds("deploy")).doesNotContain("Nothing has changed");
        assertThat(orders.inPods("COLOUR")).containsExactly("blue");
        assertThat(meanwhile).isEqualTo("red");
    }

    @Test
    void settingsThatWereAddedByHandAreNamedAndRemoved() {
        orders.succeeds("deploy");
        orders.kubectl("set env deployment/orders COLOUR=green SHOP_PASSWORD=plain");
        orders.kubectl("patch configmap orders -p {\"data\":{\"STRAY\":\"1\"}}");

        assertThat(orders.succeeds("deploy"))
                .contains("Deployment orders loses COLOUR,", "ConfigMap orders loses STRAY,");
        assertThat(
                        Stream.of("COLOUR", "SHOP_PASSWORD", "STRAY")
                                .flatMap(it -> orders.inPods(it).stream()))
                .containsExactly("red", "first", "");
    }

    @Test
    void theOtherKindOfWorkloadServesUntilItsSuccessorRuns() throws IOException {
        deployAsEarlierRelease();
        orders.useGossip(true);
        orders.push("broken");
        orders.fails("deploy");
        assertThat(orders.inPods(Kubelet.IMAGE)).contains("shop:v1");

        orders.push("v2");
        orders.succeeds("deploy");
        assertThat(orders.inPods(Kubelet.IMAGE)).containsOnly("shop:v2");

        orders.succeeds("deploy --undo");
        assertThat(orders.inPods(Kubelet.IMAGE)).containsExactly("shop:v1");
        assertThat(orders.objects())
                .doesNotContain("statefulset/orders", "service/orders-headless");
    }

    @Test
    void aShutdownRemovesBothKindsOfAnEarlierRelease() {
        deployAsEarlierRelease();
        orders.kubectl(
                "apply --server-side -f " + folder.resolve("orders/orders_statefulset.yaml"));

        orders.succeeds("shutdown --yes");

        assertThat(orders.objects()).isEmpty();
    }

    @Test
    void aSettingThatAnEarlierReleaseKeptIsNotDroppedUnasked() {
        deployAsEarlierRelease();
        orders.kubectl("set env deployment/orders GDD_LOGIN_DEFAULT=nobody");

        assertThat(orders.fails("deploy")).contains("the file lacks: GDD_LOGIN_DEFAULT;");
    }

    @Test
    void earlierDefaultsKeepASettingThatWasAddedByHand() throws IOException {
        var file = Files.writeString(folder.resolve("orders/pom.xml"), pom("0.2.0"));
        deployAsEarlierRelease();
        orders.kubectl("set env deployment/orders GDD_LOGIN_DEFAULT=nobody");

        assertThat(orders.succeeds("deploy")).contains("keeps GDD_LOGIN_DEFAULT,");
        orders.setColour("blue");
        orders.succeeds("deploy");
        orders.succeeds("deploy --undo");
        assertThat(orders.inPods("GDD_LOGIN_DEFAULT")).containsExactly("nobody");

        Files.writeString(file, pom("0.3.0"));
        assertThat(orders.fails("deploy")).contains("the file lacks: GDD_LOGIN_DEFAULT;");
        assertThat(orders.succeeds("deploy --take-over")).contains("loses GDD_LOGIN_DEFAULT,");
    }

    private static String pom(String defaults) {
        return "<project><artifactId>orders</artifactId><properties><doudou.main>Main</doudou.main><doudou.defaults>%s</doudou.defaults></properties></project>"
                .formatted(defaults);
    }

    /** The calls of releases up to 0.2.0. */
    private void deployAsEarlierRelease() {
        orders.kubectl(
                "create secret generic orders --from-literal=SHOP_PASSWORD=first"
                        + " --from-literal=GDD_MANAGE_PASS=old");
        orders.kubectl("label secret orders app=orders app.kubernetes.io/managed-by=doudou");
        orders.kubectl(
                "apply --server-side --force-conflicts -f "
                        + folder.resolve("orders/orders_deployment.yaml"));
        eventually(Duration.ofMinutes(1), () -> kubelet.startPods(namespace));
        orders.kubectl("wait --for=jsonpath={.status.availableReplicas}=1 deployment/orders");
    }

    @Test
    void aSecretThatDiffersIsNamedAndReplacedAloneOnRequest() {
        orders.succeeds("deploy");
        var generated = orders.inPods("GDD_MANAGE_PASS");
        orders.kubectl("patch secret orders -p {\"stringData\":{\"SHOP_PASSWORD\":\"edited\"}}");
        orders.environment.put("SHOP_PASSWORD", "second");

        assertThat(orders.succeeds("deploy"))
                .contains("--replace-secret SHOP_PASSWORD\n")
                .doesNotContain("second", "edited");
        assertThat(orders.inPods("SHOP_PASSWORD")).containsExactly("edited");
        assertThat(orders.fails("deploy --replace-secret SHOP_PASWORD"))
                .contains("SHOP_PASWORD has no new value");

        assertThat(orders.succeeds("deploy --replace-secret SHOP_PASSWORD"))
                .doesNotContain("warning");
        assertThat(orders.inPods("SHOP_PASSWORD")).containsExactly("second");
        assertThat(orders.inPods("GDD_MANAGE_PASS")).isEqualTo(generated);
    }

    @Test
    void theGossipKeyChangesOnlyInStepsThatAllServicesHaveTaken() throws IOException {
        var users = new ClusterProject(cluster, kubelet, namespace, folder.resolve("users"));
        for (var project : List.of(orders, users)) {
            project.useGossip(true);
            project.edit("replicas: 3", "replicas: 1");
            project.succeeds("deploy");
        }
        var old = orders.inPods("GDD_MEM_KEY").getFirst();
        var fresh = "ab".repeat(32);
        assertThat(replaceGossipKey(old + ",short")).contains("must be a list of keys");
        assertThat(replaceGossipKey(fresh)).contains("could not gossip");
        assertThat(replaceGossipKey(old + "," + fresh)).contains("1 of 1 nodes");
        assertThat(replaceGossipKey(fresh + "," + old)).contains("nodes of users may not have");

        users.succeeds("deploy");
        for (var keys : List.of(fresh + "," + old, fresh)) {
            replaceGossipKey(keys);
            users.succeeds("deploy");
            assertThat(orders.inPods("GDD_MEM_KEY")).containsExactly(keys, keys);
        }
    }

    private String replaceGossipKey(String keys) {
        orders.environment.put("GDD_MEM_KEY", keys);
        return orders.run("deploy --replace-secret GDD_MEM_KEY", _ -> true).output();
    }

    @Test
    void theNumberOfNodesStaysWithoutReplicasInTheFileOrWithAnAutoscaler() throws IOException {
        orders.edit("replicas: 1", "replicas: 2");
        orders.succeeds("deploy");
        var pods = orders.podIds();

        orders.edit("replicas: 2", "# no replicas");
        assertThat(orders.succeeds("deploy --dry-run")).endsWith("matches the file.\n");
        assertThat(orders.succeeds("deploy")).contains("2 of 2 nodes");

        orders.edit("# no replicas", "replicas: 1");
        orders.kubectl("autoscale deployment/orders --max=5");
        orders.succeeds("deploy");
        assertThat(orders.podIds()).isEqualTo(pods);
    }

    @Test
    void anUndoGoesToTheLastImageAndSettingsThatWorked() throws IOException {
        orders.succeeds("deploy");
        orders.push("v2");
        orders.succeeds("deploy");
        orders.push("broken");
        assertThat(orders.fails("deploy")).contains("doudou svc deploy --undo");
        orders.push("v4");
        orders.setColour("broken");
        orders.fails("deploy");

        assertThat(orders.succeeds("deploy --undo --dry-run"))
                .contains("+        image: shop:v2\n", "+  COLOUR: red\n");
        assertThat(orders.succeeds("deploy --undo")).contains("go back, too: COLOUR");
        orders.restartContainers();
        assertThat(orders.inPods(Kubelet.IMAGE)).containsExactly("shop:v2");
        assertThat(orders.inPods("COLOUR")).containsExactly("red");

        orders.succeeds("deploy --undo");
        assertThat(orders.inPods(Kubelet.IMAGE)).containsExactly("shop:v1");
        assertThat(orders.fails("deploy --undo")).contains("no earlier revision");
    }

    @Test
    void nodesThatAreNotReadyDoNotBlockADrain() throws IOException {
        orders.useGossip(true);
        orders.push("broken");
        orders.fails("deploy");
        eventually(Duration.ofMinutes(1), () -> orders.podIds().size() == 3);
        kubelet.startPods(namespace);

        assertThat(kubelet.evict(namespace, "orders-0")).isTrue();
    }

    @Test
    void objectsOfOthersAreNeitherChangedNorRemovedUnlessTakenOver() {
        orders.kubectl("create configmap orders --from-literal=THEIRS=1");
        orders.kubectl("create service clusterip orders --tcp=80");

        assertThat(orders.fails("deploy"))
                .contains("ConfigMap orders (written by kubectl-create)", "Service orders");
        assertThat(orders.succeeds("shutdown --yes")).contains("stays");
        assertThat(orders.objects()).containsExactly("service/orders", "configmap/orders");

        assertThat(orders.succeeds("deploy --take-over")).contains("loses THEIRS");
        assertThat(orders.inPods("THEIRS")).containsExactly("");
        orders.succeeds("shutdown --yes");
        assertThat(orders.objects()).isEmpty();
    }

    @Test
    void objectsThatLeaveTheFileAreRemovedUnlessTheyHoldDataOrAreShared() throws IOException {
        orders.kubectl("create configmap shared --from-literal=A=b");
        orders.edit(
                "\\z",
                """
                --- # more
                {apiVersion: v1, kind: ConfigMap, metadata: {name: shared}, data: {A: b}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: extra}}
                """);
        orders.succeeds("deploy");
        orders.edit("(?s)--- # more.*", "");

        assertThat(orders.succeeds("deploy")).contains("Secret extra is no longer deployed");
        assertThat(orders.objects())
                .contains("configmap/shared", "secret/extra")
                .doesNotContain("configmap/extra");
    }

    @Test
    void anotherFileOfTheProjectLeavesTheServiceAlone() throws IOException {
        Files.writeString(
                folder.resolve("orders/more.yaml"),
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more}\n");
        assertThat(orders.succeeds("deploy")).contains("With one node, maintenance");
        var objects = orders.objects();

        orders.succeeds("deploy -k more.yaml");
        orders.succeeds("shutdown --yes -k more.yaml");

        assertThat(orders.objects()).isEqualTo(objects);

        var whole = Files.readString(folder.resolve("orders/orders_deployment.yaml"));
        Files.writeString(
                folder.resolve("orders/part.yaml"), whole.substring(whole.lastIndexOf("---")));
        orders.succeeds("deploy -k part.yaml");
        assertThat(orders.objects()).containsAll(objects);
    }

    @Test
    void theNamespaceOfTheFileIsUsedEvenIfAnEditorOfWindowsSavedIt() throws IOException {
        orders.edit("\nmetadata:\n", "\nmetadata:\n  namespace: " + namespace + "\n");
        orders.setColour("gr\u00fcn");
        orders.edit("\n", "\r\n");
        orders.edit("\\A", "\ufeff");

        assertThat(orders.runExactly("svc deploy", _ -> true).output())
                .contains("namespace " + namespace + "\n");
        assertThat(orders.inPods("COLOUR")).containsExactly("gr\u00fcn");
        assertThat(orders.runExactly("svc deploy -n default", _ -> true).output())
                .contains("names the namespace " + namespace + ", but the service goes to default");
    }

    @Test
    void anImageThatIsChangedDuringTheRolloutIsNoSuccess() {
        var run =
                orders.run(
                        "deploy",
                        call -> {
                            if (call.command().contains("deployment/orders")) {
                                orders.kubectl("set image deployment/orders orders=shop:other");
                            }
                            return true;
                        });

        assertThat(run.status()).isOne();
        assertThat(run.output()).contains("another program has changed the Deployment orders");
    }

    @Test
    void aLoginThatCannotListAutoscalersIsWarnedWhenTheNumberOfNodesChanges() {
        orders.kubectl(
                "create role ci --verb=* --resource=deploy,sts,rs,po,svc,cm,secrets,pdb,netpol");
        orders.kubectl("create rolebinding ci --role=ci --user=ci");
        orders.kubectlFlags.add("--as=ci");
        orders.succeeds("deploy");
        assertThat(orders.succeeds("deploy --dry-run")).doesNotContain("warning");
        orders.kubectl("scale deployment/orders --replicas=2");

        assertThat(orders.succeeds("deploy"))
                .contains("from 2 to 1 nodes, and your login may not list");
    }

    @Test
    void aPodWhoseImageWasEditedIsNoSuccess() {
        orders.succeeds("deploy");
        orders.kubectl("set image pods --all orders=shop:other");

        assertThat(orders.fails("deploy")).contains("was edited to run shop:other");

        orders.kubectl("delete pods --all");
        orders.succeeds("deploy");
    }

    @Test
    void aPodOfOthersWithTheLabelsOfTheServiceIsNamed() throws IOException {
        orders.useGossip(true);
        orders.kubectl("run left --image=shop:old --labels=app=orders");

        assertThat(orders.succeeds("deploy"))
                .contains("Pod left is not from this file")
                .containsOnlyOnce("warning");
    }

    @Test
    void aKeyThatLeavesASecretOfTheFileLeavesThePods() throws IOException {
        orders.edit("( +)envFrom:\n", "$0$1  - secretRef: {name: more}\n");
        orders.edit(
                "\\z",
                "---\n"
                    + "{apiVersion: v1, kind: Secret, metadata: {name: more}, stringData: {A: a, B:"
                    + " b}}");
        orders.succeeds("deploy");
        orders.edit(", B: b", "");

        orders.succeeds("deploy");

        assertThat(orders.inPods("A")).containsExactly("a");
        assertThat(orders.inPods("B")).containsExactly("");
    }

    @Test
    void aDeploymentWithoutPodsIsNoRevisionThatWorked() throws IOException {
        orders.succeeds("deploy");
        orders.push("broken");
        orders.edit("replicas: 1", "replicas: 0");
        orders.succeeds("deploy");
        orders.edit("replicas: 0", "replicas: 1");
        orders.fails("deploy");

        orders.succeeds("deploy --undo");

        assertThat(orders.inPods(Kubelet.IMAGE)).containsExactly("shop:v1");
    }

    @Test
    void anObjectThatIsBeingDeletedIsNoSuccess() {
        orders.succeeds("deploy");
        orders.kubectl("patch service orders -p {\"metadata\":{\"finalizers\":[\"a.b/c\"]}}");
        orders.kubectl("delete service orders --wait=false");

        assertThat(orders.fails("deploy")).contains("the Service orders is being deleted");
    }

    @Test
    void aHistoryOfALaterReleaseIsNotOverwritten() {
        orders.kubectl(
                "create secret generic doudou-history.orders"
                        + " --from-literal=history.json={\"version\":3}");

        assertThat(orders.fails("deploy")).contains("cannot read the Secret doudou-history.orders");
    }
}
