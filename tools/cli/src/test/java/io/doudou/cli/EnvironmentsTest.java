package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.cli.shell.Program;
import io.doudou.wiring.SystemKeys;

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
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Clones of several commits deploy single services into the environments of a real API server. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EnvironmentsTest {

    private static final String ONE_NODE =
            "patches: [{target: {kind: StatefulSet}, patch: '{kind: StatefulSet, metadata: {name:"
                    + " any}, spec: {replicas: 1}}'}]";

    private static final String STEP_BACK = "which a deployment or --undo has replaced";

    private static final String CONTRACT = "src/main/resources/doudou.contract";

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
                default -> deploy(place, clone, service);
            }
            prod.verify();
            staging.verify();
        }
    }

    /** An earlier commit may have an image that was replaced. */
    private static void deploy(DepotNamespace place, Depot clone, String service) {
        var run = place.run(clone, service, "deploy", _ -> true);
        if (run.status() != 0) {
            assertThat(run.output()).contains(STEP_BACK);
            place.succeeds(clone, service, "deploy --take-over");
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
    void anImageThatWasReplacedDoesNotComeBackUnasked() {
        var place = new DepotNamespace(cluster, kubelet, "behind", "prod");
        place.succeeds(early, "stock", "deploy");
        assertThat(place.succeeds(late, "stock", "deploy"))
                .containsPattern("stock:calls@\\S+ replaces \\S+stock:early@");

        assertThat(place.fails(early, "stock", "deploy")).contains(STEP_BACK);
        assertThat(place.variable("stock", Kubelet.IMAGE)).contains(":calls@");

        place.succeeds(late, "stock", "deploy --undo");
        assertThat(place.fails(late, "stock", "deploy --replace-secret GDD_MANAGE_PASS"))
                .contains(STEP_BACK);
        assertThat(place.variable("stock", Kubelet.IMAGE)).contains(":early@");
        assertThat(place.succeeds(early, "stock", "deploy")).contains("Nothing has changed");
        // Release 0.5.0 stops at any other version than 1.
        assertThat(secret(place, "doudou-history.stock", "history\\.json"))
                .startsWith("{\"version\":2,");
    }

    @Test
    void earlierSettingsComeBackOnlyByAnUndoWhichNamesThoseThatTheSecretHides() throws IOException {
        var clone = early.copyTo(folder.resolve("hidden"));
        var place = new DepotNamespace(cluster, kubelet, "hidden", "prod");
        place.succeeds(clone, "stock", "deploy");
        clone.edit("stock/.env.prod", "STOCK_CARRIER=prod", "STOCK_CARRIER=ship");
        clone.succeeds("prod", "stock", "svc render");
        place.succeeds(clone, "stock", "deploy");
        assertThat(place.fails(early, "stock", "deploy"))
                .contains("earlier values of STOCK_CARRIER");
        place.kubectl("patch secret stock -p {\"stringData\":{\"STOCK_CARRIER\":\"rail\"}}");

        assertThat(place.succeeds(clone, "stock", "deploy --undo"))
                .contains("keep the later value of STOCK_CARRIER from the Secret stock");
    }

    private static String secret(DepotNamespace place, String name, String key) {
        var value = place.kubectl("get secret %s -o jsonpath={.data.%s}".formatted(name, key));
        return new String(Base64.getDecoder().decode(value.strip()), UTF_8);
    }

    @Test
    void aNewServiceSurvivesAHotfixAndGoesWithItsQueueWhenItIsShutDown() throws IOException {
        var grown = early.copyTo(folder.resolve("grown"));
        grown.succeeds("", "", "svc init mail");
        grown.succeeds("", "", "svc contract");
        grown.edit("mail/" + CONTRACT, "\nend", "also receives sold mail\nalso calls stock$0");
        grown.edit("stock/" + CONTRACT, "\nend", "also runs outbox\nalso publishes sold$0");
        grown.succeeds("", "", "svc contract");
        grown.push("prod", "mail", "grown");
        var place = new DepotNamespace(cluster, kubelet, "grown", "prod");
        assertThat(place.succeeds(grown, "stock", "deploy"))
                .contains("the files of stock lack the entries of mail in GDD_SYSTEM_QUEUES");
        assertThat(place.succeeds(grown, "stock", "deploy --dry-run"))
                .contains("has other contracts than this tree");

        grown.push("prod", "", "grown");
        for (var service : List.of("stock", "mail", "gateway")) {
            assertThat(place.succeeds(grown, service, "deploy"))
                    .doesNotContain("the files of", "other contracts", "keeps running");
        }
        assertThat(place.variable("stock", "GDD_SYSTEM_QUEUES")).contains("sold=mail");
        assertThat(place.fails(grown, "stock", "shutdown"))
                .contains("stock is still called by mail");

        assertThat(place.succeeds(early, "gateway", "deploy")).contains("mail keeps running");
        assertThat(place.variable("gateway", "GDD_SYSTEM_SERVICES")).contains("mail");
        assertThat(place.succeeds(early, "gateway", "deploy")).contains("Nothing has changed");

        assertThat(place.succeeds(grown, "mail", "shutdown --yes")).doesNotContain("still called");
        assertThat(place.succeeds(early, "gateway", "deploy")).doesNotContain("keeps running");
        place.succeeds(late, "stock", "deploy");
        assertThat(place.variable("gateway", "GDD_SYSTEM_SERVICES")).doesNotContain("mail");
        assertThat(place.variable("stock", "GDD_SYSTEM_QUEUES")).isEmpty();
        assertThat(place.kubectl("get sts,svc,cm,secret,netpol -o name")).doesNotContain("mail");
    }

    @Test
    void theKeyOfARetiredServiceIsNamedWhileItIsAcceptedAndUntilItIsDeleted() throws IOException {
        var without = early.copyTo(folder.resolve("retired"));
        without.retireDesk();
        var place = new DepotNamespace(cluster, kubelet, "retired", "prod");
        place.succeeds(early, "", "deploy");
        var callers = place.variable("stock", "GDD_SYSTEM_CALLERS");

        assertThat(place.succeeds(without, "gateway", "deploy"))
                .as("a checkout that lacks a living service")
                .contains("desk keeps running")
                .doesNotContain("delete it with");
        place.verify();
        assertThat(place.kubectl("get secret -o name")).contains("private.desk", "public.desk");

        place.succeeds(early, "desk", "shutdown --yes");
        assertThat(place.succeeds(without, "gateway", "deploy"))
                .contains("the key of desk is still accepted by stock");

        without.succeeds("prod", "", "svc render");
        place.apply(without, "stock");
        assertThat(place.succeeds(without, "stock", "secrets")).contains("keeps the key of desk");
        var deletion =
                Pattern.compile("key of desk, .*delete it with: (.*)")
                        .matcher(place.succeeds(without, "", "deploy"));
        assertThat(deletion.find()).isTrue();
        for (var command : deletion.group(1).split(" && ")) {
            place.kubectl(
                    command.replaceFirst("kubectl --context \\S+ -n \\S+ ", "").replace("'", ""));
        }
        assertThat(place.kubectl("get secret -o name")).doesNotContain("desk");
        assertThat(place.succeeds(without, "gateway", "deploy")).doesNotContain("key of desk");

        place.succeeds(early, "stock", "deploy --take-over");
        assertThat(place.variable("stock", "GDD_SYSTEM_CALLERS"))
                .startsWith("desk:")
                .isNotEqualTo(callers);
    }

    @Test
    void anUndoNamesEachKeyThatItAcceptsAgain() throws IOException {
        var without = early.copyTo(folder.resolve("readmitted"));
        without.retireDesk();
        without.succeeds("prod", "", "svc render");
        var place = new DepotNamespace(cluster, kubelet, "readmitted", "prod");
        place.succeeds(early, "", "deploy");
        place.kubectl("scale sts desk --replicas=0");
        place.succeeds(without, "stock", "deploy");

        assertThat(place.succeeds(without, "stock", "deploy --undo"))
                .contains("accepts the key of desk again");
        assertThat(place.variable("stock", "GDD_SYSTEM_CALLERS")).startsWith("desk:");

        place.succeeds(late, "stock", "deploy --take-over");
        assertThat(place.succeeds(late, "stock", "deploy --undo"))
                .doesNotContain("accepts the key");
    }

    @Test
    void keysThatWereMadeByHandAreDeployedAlsoTwoAtOnce() throws IOException {
        var clone = late.copyTo(folder.resolve("own"));
        var keys = new SystemKeys(Map.of());
        var identity = "desk:" + keys.privateKey("old");
        var callers = "desk:%s,desk:%s".formatted(keys.publicKey("old"), keys.publicKey("new"));
        clone.append("desk/.env.prod", "GDD_SYSTEM_IDENTITY=" + identity);
        clone.append("stock/.env.prod", "GDD_SYSTEM_CALLERS=" + callers);
        clone.succeeds("prod", "", "svc render");
        var place = new DepotNamespace(cluster, kubelet, "own", "prod");

        assertThat(
                        place.succeeds(clone, "stock", "deploy")
                                + place.succeeds(clone, "desk", "deploy"))
                .doesNotContain("the files of");

        place.verify();
        assertThat(place.variable("desk", "GDD_SYSTEM_IDENTITY")).isEqualTo(identity);
        assertThat(place.variable("stock", "GDD_SYSTEM_CALLERS")).isEqualTo(callers);
    }

    @Test
    void theKeysOfGatewayAndConsoleAreReplacedInAllPodsOrInNone() {
        var place = new DepotNamespace(cluster, kubelet, "shared", "prod");
        var services = List.of("stock", "desk");
        services.forEach(it -> place.succeeds(late, it, "deploy"));
        var keys = List.of("GDD_SYSTEM_GATEWAY_KEY", "GDD_MANAGE_KEY");
        var old = keys.stream().map(it -> place.variable("stock", it)).toList();
        assertThat(place.fails(late, "stock", "deploy --replace-secret GDD_MANAGE_KEY"))
                .contains("svc secrets --rotate");
        place.kubectl("delete secret doudou-system.depot.gateway");
        assertThat(place.succeeds(late, "stock", "secrets")).contains("an old one may stay valid");

        place.succeeds(late, "", "secrets --rotate");

        for (var key : keys) {
            assertThat(place.variable("stock", key))
                    .isNotIn(old)
                    .isEqualTo(place.variable("desk", key));
        }
        assertThat(place.succeeds(late, "stock", "deploy"))
                .contains("Nothing has changed")
                .doesNotContain("stay valid");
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
