package io.doudou.installed;

import static io.doudou.installed.DeployedDepot.PROGRAMS;
import static io.doudou.installed.DeployedDepot.tagOf;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The command of 0.5.0 deploys a system, and this release takes it over program by program. All the
 * time a visitor posts through the gateway to desk, which calls stock with its identity.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class SystemUpdateTest {

    private static final String RELEASE_0_5_0 = "61886fe1f";
    private static final Path CREATE = Path.of("src/test/resources/update/create.sh");
    private static final int CALLS_MAX = 100_000;

    /** How often each response came. */
    private final Map<String, Integer> responses = new ConcurrentHashMap<>();

    @TempDir private Path folder;
    private DeployedDepot depot;
    private InstalledRelease today;
    private volatile boolean isDone;

    @AfterEach
    void close() throws Exception {
        isDone = true;
        depot.close();
        System.out.println(responses);
    }

    @Test
    void noCallFailsInTheUpdateInItsRollbackOrInTheMoveToRenderedFiles() throws Exception {
        depot = new DeployedDepot(folder);
        deployAsEarlierRelease();
        var visitor = Thread.startVirtualThread(this::visit);
        awaitCalls();

        today = InstalledRelease.in(Files.createDirectory(folder.resolve("today")));
        var _ = depot.run(today, "doudou upgrade --keep-defaults");
        depot.push(today, "second");
        replaceAll("doudou svc deploy", "second");
        replaceAll("doudou svc deploy --undo", "first");

        raiseTheDefaultsAndRender();
        replaceAll("doudou svc deploy", "third");

        isDone = true;
        visitor.join();
        assertThat(responses.keySet())
                .allMatch(it -> it.endsWith(" 200"))
                .contains(
                        response("first", "second"),
                        response("second", "first"),
                        response("first", "third"));
    }

    private void deployAsEarlierRelease() throws Exception {
        var earlier =
                InstalledRelease.in(
                        Files.createDirectory(folder.resolve("earlier")),
                        ReleaseZip.of(RELEASE_0_5_0));
        var _ = depot.run(earlier, "GDD_ENV= sh -e " + CREATE.toAbsolutePath());
        Files.write(depot.project().resolve(".env.prod"), DeployedShop.PATIENT);
        depot.push(earlier, "first");
        depot.deploy(earlier, "doudou svc deploy");
        for (var program : PROGRAMS) {
            var _ = depot.start(program);
        }
        assertThat(depot.pod("desk").variables()).containsKey("GDD_SYSTEM_IDENTITY");
        var stock = depot.pod("stock").url("http", "http") + "/reservations";
        assertThat(depot.curl("-i", "-X", "POST", stock).output())
                .containsPattern("^HTTP/1.1 40[13]");
    }

    /** A team may also take the new defaults and files at once, beside the earlier nodes. */
    private void raiseTheDefaultsAndRender() throws Exception {
        var _ =
                depot.run(
                        today,
                        """
                        doudou upgrade
                        doudou svc contract
                        doudou svc render
                        rm ./*/*_statefulset.yaml ./*/*_deployment.yaml
                        """);
        depot.push(today, "third");
    }

    /** Callees go first both ways, so that each release calls the other. */
    private void replaceAll(String command, String tag) throws Exception {
        for (var program : PROGRAMS) {
            var old = depot.pod(program);
            depot.deploy(today, "cd " + program + " && " + command);
            assertThat(tagOf(depot.start(program))).isEqualTo(tag);
            awaitCalls();
            depot.stop(old);
            awaitCalls();
        }
    }

    /** Waits for calls that the newest pods have answered, and fails if any call has failed. */
    private void awaitCalls() {
        var expected = response(tagOf(depot.pod("desk")), tagOf(depot.pod("stock")));
        int enough = responses.getOrDefault(expected, 0) + 5;
        eventually(() -> responses.getOrDefault(expected, 0) >= enough || !failures().isEmpty());
        assertThat(failures()).isEmpty();
    }

    private static String response(String desk, String stock) {
        return "\"desk=%s stock=%s\" 200".formatted(desk, stock);
    }

    private List<String> failures() {
        return responses.keySet().stream().filter(it -> !it.endsWith(" 200")).toList();
    }

    /** No request is sent twice, and a service repeats no POST that has arrived. */
    private void visit() {
        for (int calls = 0; !isDone && calls < CALLS_MAX; calls++) {
            try {
                var url = depot.pod("gateway").url("http", "http") + "/orders";
                var response = depot.curl("-X", "POST", "-w", " %{http_code}", url).output();
                responses.merge(response.strip(), 1, Integer::sum);
                Ticker.system().sleep(Duration.ofMillis(100));
            } catch (Exception | AssertionError failure) {
                responses.put(failure.toString(), 1);
                return;
            }
        }
    }
}
