package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.PostOffice.Running;
import io.doudou.option.SettingsFiles;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A system that is packed as one process runs with the file of {@code svc settings}. */
@Tag("thorough")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OneProcessTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private static Path folder;
    @AutoClose private static Running system;
    private static PostOffice office;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void packAndStart() throws IOException {
        office = PostOffice.create(folder);
        office.svc("contract");
        assertThat(office.svc("pack --one-process --no-cache")).doesNotContain("local-events");
        office.svc("settings --one-process");
        system = office.start(Map.of()).ready();
    }

    @Test
    void aMethodThatIsNotPublicIsOnNoPort() throws Exception {
        assertThat(system.get("/inventory").statusCode()).isEqualTo(404);

        var nodes = page("/go-doudou/registry.json");
        var ports =
                Pattern.compile("127\\.0\\.0\\.1:(\\d+)")
                        .matcher(nodes)
                        .results()
                        .map(it -> Integer.valueOf(it.group(1)))
                        .filter(it -> it != system.port() && it != system.pagesPort())
                        .distinct()
                        .toList();
        assertThat(ports).as(nodes).hasSize(2);
        for (int port : ports) {
            assertThat(status(port, "/health/live")).isEqualTo(200);
            assertThat(status(port, "/go-doudou/prometheus")).isEqualTo(401);
            assertThat(status(port, "/inventory")).isEqualTo(404);
            assertThat(status(port, "/received")).isEqualTo(404);
        }
    }

    @Test
    void eachServiceHasItsIdentityItsSettingsAndItsOwnArguments() throws Exception {
        assertThat(system.get("/as-desk").body()).contains("desk at the stock [the desk]");
        eventually(() -> system.process().log().contains("stock Stock"));
        assertThat(system.process().log())
                .containsPattern("INFO +stock Stock \\[.+]: describes \\[the desk]");
    }

    @Test
    void aClientDoesNotGetTheRightsOfTheServiceThatItCalls() throws Exception {
        var response = system.get("/as-client");

        assertThat(response.statusCode()).isGreaterThanOrEqualTo(400);
        assertThat(system.process().log()).doesNotContain("describes []");
    }

    @Test
    void anEventGoesFromOneDatabaseToTheOther() throws Exception {
        var id = system.post("/parcels", "Idempotency-Key", "the-first-parcel-of-all").body();

        assertThat(id).containsOnlyDigits();
        eventually(PATIENCE, () -> !system.get("/received").body().equals("[]"));
        assertThat(system.get("/received").body()).isEqualTo("[" + id + "]");
        assertThat(system.post("/parcels", "Idempotency-Key", "the-first-parcel-of-all").body())
                .isEqualTo(id);
        assertThat(system.process().folder().resolve("desk/data/db.mv.db")).exists();
        assertThat(system.process().folder().resolve("stock/data/db.mv.db")).exists();
    }

    @Test
    void anEndlessStreamFlowsUntilItsReaderLeaves() throws Exception {
        var request =
                PostOffice.request(system.port(), "/labels?count=" + Integer.MAX_VALUE).build();

        try (var labels =
                PostOffice.CLIENT.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            assertThat(labels.filter(it -> it.contains("x20000")).findFirst()).isPresent();
        }
        assertThat(system.get("/labels?count=300").body()).contains("x299");
    }

    @Test
    void theProcessIsReadyOnlyWhileEachServiceIs() throws Exception {
        system.post("/flood?on=true");
        eventually(PATIENCE, () -> !system.isReady());
        assertThat(page("/health")).contains("service stock", "the check floor has not passed");

        system.post("/flood?on=false");
        eventually(PATIENCE, system::isReady);
    }

    @Test
    void oneScrapeHasTheMetricsOfEachServiceAndOfOneJvm() throws Exception {
        system.get("/as-desk");

        var metrics = page("/go-doudou/prometheus");

        assertThat(metrics)
                .contains("http_requests_total{program=\"desk\",path=\"/as-desk\"")
                .contains("http_requests_total{program=\"stock\",path=\"/describe\"")
                .containsOnlyOnce("\ndoudou_node_info{")
                .containsOnlyOnce("\njvm_threads_current ");
        assertThat(
                        metrics.lines()
                                .map(it -> it.startsWith("#") ? it : it.replaceFirst(" \\S+$", "")))
                .doesNotHaveDuplicates();
    }

    @Test
    void oneConsoleShowsEachService() throws Exception {
        assertThat(page("/go-doudou/api/settings?service=stock")).contains("STOCK_HABIT");
        assertThat(page("/go-doudou/api/settings?service=desk"))
                .contains("POST_SIGN")
                .doesNotContain("STOCK_HABIT");
    }

    @Test
    void theOnePortHasTheQueuesOfAllServices() throws Exception {
        system.post("/parcels", "Idempotency-Key", "the-first-parcel-of-all");

        // Only the outbox of the desk knows the backlog.
        eventually(PATIENCE, () -> page("/go-doudou/queues").contains("backlog"));
        assertThat(page("/go-doudou/queues")).containsOnlyOnce("parcels.sent");
        assertThat(page("/go-doudou/dead-letters?queue=stock")).contains("deadLetters");
    }

    @Test
    void aServiceThatCannotStartEndsTheProcessAndIsNamed() throws IOException {
        assertThat(failure(Map.of("STOCK__GDD_RATE_CALLER", "often")))
                .contains("stock cannot start", "GDD_RATE_CALLER")
                .doesNotContain("desk cannot start", "listening on");
    }

    @Test
    void aDatabaseThatOnlyTheShellKnowsIsNamed() {
        var shell = Map.of("GDD_ENV", "prod", "STOCK__GDD_DB_URL", "jdbc:postgresql://db/stock");

        assertThat(office.project().run(shell, "svc settings --one-process").output())
                .contains("the files lack STOCK__GDD_DB_URL, which")
                .doesNotContain("db/stock");
    }

    @Test
    void onlyAMisspeltSettingOfOneServiceIsNamed() throws IOException {
        assertThat(failure(Map.of("STOCK__GDD_RATE_CALLER", "often", "STOCK__GDD_DB_ULR", "x")))
                .contains("GDD_DB_ULR is not a setting; did you mean GDD_DB_URL?")
                .doesNotContain("is not a setting here");
    }

    @Test
    void settingsThatWouldReachOtherServicesThanTheyMeanAreRefused() throws IOException {
        assertThat(
                        failure(
                                Map.of(
                                        "GDD_DB_URL",
                                        "jdbc:h2:mem:",
                                        "STOK__GDD_DB_URL",
                                        "jdbc:h2:mem:")))
                .contains(
                        "GDD_DB_URL would apply to all services",
                        "STOK__GDD_DB_URL names no service");
        assertThat(failure(Map.of("STOK__HABIT", "a", "stock__HABIT", "b", "OTHER__HABIT", "c")))
                .contains("STOK__HABIT names no service", "stock__HABIT names no service")
                .doesNotContain("OTHER__");
        assertThat(failure(Map.of("STOCK__GDD_GRACE_TIMEOUT", "1h")))
                .contains("GDD_GRACE_TIMEOUT of stock is longer than that of gateway");
    }

    @Test
    void whatNeedsReplicasToKnowEachOtherIsRefusedUnlessThereAreNone() throws Exception {
        assertThat(failure(Map.of("STOCK__STOCK_HABIT", "listens")))
                .contains("stock cannot start: the subscription of parcels.sent has no queue");
        assertThat(failure(Map.of("STOCK__STOCK_HABIT", "counts")))
                .contains("stock cannot start: the job count is for one node", "JobLeases");

        try (var alone =
                office.start(Map.of("STOCK__STOCK_HABIT", "listens", "GDD_REGISTRY", "memory"))
                        .ready()) {
            assertThat(page(alone, "/go-doudou/queues")).contains("stock:parcels.sent");
            alone.process().signal("TERM");
            alone.process().awaitEnd();
            assertThat(alone.process().log()).contains("stopped").doesNotContain("ERROR");
        }
    }

    private static String failure(Map<String, String> variables) throws IOException {
        try (var failing = office.start(variables)) {
            failing.process().awaitEnd();
            return failing.process().log();
        }
    }

    private static int status(int port, String path) throws IOException, InterruptedException {
        return PostOffice.send(PostOffice.request(port, path)).statusCode();
    }

    private static String page(String path) throws IOException, InterruptedException {
        return page(system, path);
    }

    private static String page(Running running, String path)
            throws IOException, InterruptedException {
        var settings = SettingsFiles.variables(running.process().folder().resolve(".env"));
        var login = "admin:" + settings.get("GDD_MANAGE_PASS");
        var request =
                PostOffice.request(running.pagesPort(), path)
                        .header(
                                "Authorization",
                                "Basic "
                                        + Base64.getEncoder()
                                                .encodeToString(login.getBytes(UTF_8)));
        return PostOffice.send(request).body();
    }
}
