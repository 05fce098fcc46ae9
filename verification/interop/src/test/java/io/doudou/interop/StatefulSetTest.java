package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs the generated StatefulSet as Kubernetes does: each pod has its own network and a new address
 * after each start, resolves only the names of the headless Service, is unprivileged, and cannot
 * write into its image.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class StatefulSetTest {

    /**
     * The output of {@code doudou svc push} for {@link ServiceNode}; a CLI test keeps it current.
     */
    private static final Path FILE =
            Path.of("../../tools/cli/src/test/resources/hellosvc_statefulset.yaml");

    @AutoClose private final Site site = new Site();
    private final List<Site.Host> hosts = new ArrayList<>();

    /** The addresses behind the headless Service, by pod name. */
    private final Map<String, String> addresses = new TreeMap<>();

    private PodFile file;
    private PodImage image;

    private record Pod(String name, String address, Site.Host host, Program program) {}

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void read(@TempDir Path folder) throws IOException {
        file = PodFile.read(FILE);
        image = PodImage.of(file, folder);
    }

    @Test
    void itsPodsFormOneClusterAndAreReplacedWithoutALostCall() {
        replacePods(List.of("GDD_STOP_DELAY=1s"));
    }

    @Tag("long")
    @Test
    void itsPodsAreReplacedWithoutALostCallAtTheStopDelayOfTheFile() {
        replacePods(List.of());
    }

    private void replacePods(List<String> overrides) {
        var pods = new ArrayList<Pod>();
        for (var i = 0; i < Integer.parseInt(file.value("replicas")); i++) {
            pods.add(start(i, overrides));
        }
        pods.forEach(this::awaitReady);
        var caller = caller();
        pods.forEach(pod -> caller.expect(".*" + pod.name() + " at .* joined"));

        for (var i = pods.size() - 1; i >= 0; i--) {
            pods.get(i).program().signal("TERM");
            assertThat(pods.get(i).program().awaitEnd()).isZero();
            pods.set(i, start(i, overrides));
            awaitReady(pods.get(i));
        }

        assertThat(caller.request("finish", "calls")).as(caller::transcript).endsWith("0");
    }

    @Test
    void aPodHasNoRightsAndWritesIntoItsVolumesOnly() {
        var pod = site.host().running(image).withHostsFile("");

        assertThat(printed(pod, "id -u; id -G; touch /tmp/a; ls /tmp"))
                .containsExactly("10001", "10001", "a");
        assertThat(printed(pod, "grep -E 'NoNewPrivs|CapBnd|CapEff' /proc/self/status | tr -d 0"))
                .containsExactly("CapEff:\t", "CapBnd:\t", "NoNewPrivs:\t1");
        assertThat(printed(pod, "for i in / /app/ /etc/ /usr/; do touch ${i}a; done"))
                .hasSize(4)
                .allMatch(line -> line.endsWith("Read-only file system"));
    }

    private static List<String> printed(Site.Host pod, String commands) {
        var program = pod.start("sh", List.of("sh", "-c", commands));
        program.awaitEnd();
        return program.matchingLines(".*");
    }

    private Pod start(int number, List<String> overrides) {
        var name = file.value("name") + "-" + number;
        var address = "10.9.0." + (hosts.size() + 1);
        addresses.put(name, address);
        var host = host(address);
        var settings = file.environment(name, address);
        settings.addAll(overrides);
        var program =
                host.start(ServiceNode.class, "--banner=off", settings.toArray(String[]::new));
        return new Pod(name, address, host, program);
    }

    private Site.Host host(String address) {
        var host = site.host().attach("lan", address + "/24").running(image);
        hosts.add(host);
        var names =
                addresses.values().stream()
                        .map(pod -> pod + " " + file.value("serviceName") + "\n")
                        .collect(Collectors.joining());
        hosts.forEach(each -> each.withHostsFile(names));
        return host;
    }

    private void awaitReady(Pod pod) {
        var port = file.value("containerPort");
        pod.host().awaitHealthy("http://" + pod.address() + ":" + port + "/health/ready");
    }

    /** Another service of the same cluster. */
    private Program caller() {
        var address = "10.9.0." + (hosts.size() + 1);
        return host(address)
                .start(
                        SteadyCaller.class,
                        "--banner=off",
                        "GDD_MEM_NAME=caller",
                        "GDD_MEM_KEY=" + PodFile.GENERATED,
                        "GDD_MEM_SEED=" + file.value("serviceName"))
                .ready();
    }
}
