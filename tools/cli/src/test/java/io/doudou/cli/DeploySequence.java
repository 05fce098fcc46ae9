package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.Kubelet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Random changes, edits in the cluster and failures, with a model of what the pods must then run.
 */
final class DeploySequence {

    private static final String DEPLOY = "deploy --replace-secret SHOP_PASSWORD";

    /** About as many as a deployment makes. */
    private static final int KUBECTL_CALLS = 20;

    private record Version(String tag, String colour, boolean isGossip) {
        String workload() {
            return isGossip ? "statefulset/orders" : "deployment/orders";
        }
    }

    private final ClusterProject project;
    private final Random random;
    private final List<String> log = new ArrayList<>();
    private Version running = new Version("v1", "red", false);
    private String password = "first";

    DeploySequence(ClusterProject project, long seed) {
        this.project = project;
        this.random = new Random(seed);
        log.add("-Dseed=" + seed);
    }

    void run(int rounds) throws IOException {
        project.succeeds(DEPLOY);
        for (int round = 2; round < rounds + 2; round++) {
            editInCluster();
            var next =
                    new Version(
                            either(running.tag(), "v" + round),
                            either(running.colour(), "c" + round),
                            running.isGossip() ^ (random.nextInt(3) == 0));
            var replicas = 1 + random.nextInt(2);
            project.edit("replicas: \\d+", "replicas: " + replicas);
            password = either(password, "p" + round);
            project.environment.put("SHOP_PASSWORD", password);
            fail(next);
            project.restartContainers();
            write(next);
            log.add(project.succeeds(DEPLOY));
            running = next;
            verify();
            assertThat(project.podIds()).as("%s", log).hasSize(replicas);
        }
    }

    private void editInCluster() {
        var edits =
                List.of(
                        "patch configmap orders -p"
                                + " {\"data\":{\"COLOUR\":\"edited\",\"STRAY\":\"1\"}}",
                        "patch secret orders -p {\"stringData\":{\"SHOP_PASSWORD\":\"edited\"}}",
                        "set env "
                                + running.workload()
                                + " COLOUR=edited STRAY=1 SHOP_PASSWORD=edited",
                        "set image " + running.workload() + " orders=shop:edited",
                        "scale --replicas=3 " + running.workload(),
                        "delete configmap orders");
        var edit = edits.get(random.nextInt(edits.size()));
        log.add(edit);
        project.kubectl(edit);
    }

    private void fail(Version next) throws IOException {
        write(next);
        switch (random.nextInt(4)) {
            case 0 -> {
                project.edit("targetPort", "targetPart");
                log.add(project.fails(DEPLOY));
                project.edit("targetPart", "targetPort");
            }
            case 1 -> {
                write(
                        either(
                                new Version("broken", next.colour(), next.isGossip()),
                                new Version(next.tag(), "broken", next.isGossip())));
                log.add(project.fails(DEPLOY));
                log.add(project.succeeds("deploy --undo"));
                verify();
            }
            default -> {
                var callsLeft = new AtomicInteger(random.nextInt(KUBECTL_CALLS / 3, KUBECTL_CALLS));
                log.add(project.run(DEPLOY, _ -> callsLeft.decrementAndGet() > 0).output());
            }
        }
    }

    private void write(Version version) throws IOException {
        log.add(version.toString());
        project.push(version.tag());
        project.setColour(version.colour());
        project.useGossip(version.isGossip());
    }

    private void verify() {
        Map.of(
                        Kubelet.IMAGE,
                        "shop:" + running.tag(),
                        "COLOUR",
                        running.colour(),
                        "SHOP_PASSWORD",
                        password,
                        "GDD_MODE",
                        running.isGossip() ? "micro" : "",
                        "STRAY",
                        "")
                .forEach((name, value) ->
                        assertThat(project.inPods(name))
                                .as("%s after %s", name, log)
                                .containsOnly(value));
        assertThat(project.objects())
                .as("%s", log)
                .filteredOn(it -> it.matches("(deployment|statefulset)/.*"))
                .containsExactly(running.workload());
    }

    private <T> T either(T one, T other) {
        return random.nextBoolean() ? one : other;
    }
}
