package io.doudou.console;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.testkit.Browser;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Each question of an engineer on call is answered two clicks from the map. The answers are left as
 * pictures in {@code target/screenshots}.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class OnCallTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String STOCK = "[data-key='service:" + Warehouse.STOCK + "']";
    private static final String DATABASE = ".vertex.database";

    @AutoClose private Browser browser;
    @AutoClose private Warehouse house;

    @BeforeAll
    @Timeout(300)
    void start(@TempDir Path folder) throws Exception {
        browser = Browser.open(folder);
        browser.resize(1440, 1000);
        house = new Warehouse(folder.resolve("house"));
    }

    @AfterEach
    void theBrowserHasReportedNoProblem(TestInfo test) throws Exception {
        browser.screenshot(
                Path.of(
                        "target/screenshots",
                        test.getTestMethod().orElseThrow().getName() + ".png"));
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void sinceWhen() throws Exception {
        try (var _ = house.startCanary("1.1")) {
            eventually(PATIENCE, () -> !house.counts());
        }

        twoClicks(STOCK, ".button.wide");

        var history = house.api("history?service=" + Warehouse.STOCK);
        var since =
                browser.eval(
                        "new Date('%s').toLocaleTimeString('sv')"
                                .formatted(history.at("errorsFrom").text()));
        awaitText("#since", "Errors since .*" + since);
        awaitText(
                ".events", "stopped\\s+\\S+\\s+1.1.*joined\\s+\\S+\\s+1.1\\s+new version.*started");
        browser.await("document.querySelectorAll('.chart canvas').length === 3");
    }

    @Test
    void whichNodeOrVersion() throws Exception {
        try (var canary = house.startCanary("2.0")) {
            eventually(PATIENCE, () -> !house.counts());

            twoClicks(STOCK, ".button.wide");

            var row =
                    "[aria-label=Nodes] [data-key='"
                            + URI.create(canary.address()).getAuthority()
                            + "']";
            house.get(canary, "/count?shelf=1", "canary");
            awaitText(row + " [data-title=Errors]", "100%");
            awaitText(row + " [data-title=p99]", "\\d");
            awaitText("[aria-label=Versions] [data-key='2.0']", "100%");
            browser.screenshot(Path.of("target/screenshots/versions.png"));
            browser.click(row + " a");
            awaitText(".traces", "^(?!.*report).*the shelf is gone");
        }
    }

    @Test
    void whichLineOfMyCode() throws Exception {
        twoClicks(DATABASE, ".failed " + linkTo(trace("/report")));

        awaitText("#cause", "Shelves.getReport.Warehouse.java:\\d+");
        browser.click("[role=treeitem]");
        awaitText("#span .stack", "Shelves.getReport");
    }

    @Test
    void wasItWaitingForAConnection() throws Exception {
        // On a busy machine, the wait must get longer until it is the largest part.
        for (int rounds = 4; !causeOfSlowestReserve().contains("waiting"); rounds *= 2) {
            assertThat(rounds).isLessThan(5000);
            reserveWhileThePoolIsFull(rounds);
        }

        twoClicks(DATABASE, ".slow " + linkTo(slowestReserve()));

        awaitText("#cause", "waiting for a connection took");
    }

    /** Holds the only connection until a request has been seen waiting for it so many times. */
    private void reserveWhileThePoolIsFull(int rounds) throws Exception {
        var request = new FutureTask<>(() -> trace("/reserve"));
        house.database
                .jooq()
                .connection(_ -> {
                    Thread.ofVirtual().start(request);
                    for (int i = 0; i < rounds; i++) {
                        eventually(
                                PATIENCE,
                                () ->
                                        metrics(house.stock)
                                                .lines()
                                                .anyMatch("doudou_database_waiting 1"::equals));
                    }
                });
        request.get();
    }

    private String slowestReserve() throws Exception {
        return house.api("traces?kind=slow&route=reserve").at("traces").elements().stream()
                .map(each -> each.at("traceId").text())
                .findFirst()
                .orElse("none");
    }

    private String causeOfSlowestReserve() throws Exception {
        return house.api("trace?id=" + slowestReserve()).at("cause", "message").text();
    }

    @Test
    void isIt500EqualStatements() throws Exception {
        // The first statement of a process loads the classes for all.
        trace("/reserve");

        twoClicks(DATABASE, ".slow " + linkTo(trace("/inventory")));

        awaitText("#cause", "select shelves, 500 times,.*Shelves.getInventory");
        awaitText("[role=tree]", "^(?!.*select.*select).*× 500");
    }

    @Test
    void whatAreItsThreadsDoing() throws Exception {
        twoClicks(STOCK, ".button.wide");

        browser.click("[aria-label=Nodes] [data-title=Inspect] button");
        awaitText("#diagnosis", "Threads of .*threads.*virtual");
        browser.screenshot(Path.of("target/screenshots/threads.png"));

        browser.click("[aria-label=Nodes] [data-title=Inspect] button + button");
        awaitText("#diagnosis", "Profile of .*running Java code.*Save profile.jfr");
    }

    @Test
    void whyA400() throws Exception {
        twoClicks(STOCK, ".refused " + linkTo(trace("/count?shelf=hunter2")));

        awaitText("#cause", "400 request.invalid: shelf must be a 32-bit integer");
        assertThat(browser.text()).doesNotContain("hunter2");
    }

    @Test
    void aDeadServiceIsRedAndItsFailuresAreCountedThoughItsCallerFallsBack() throws Exception {
        for (int i = 0; i < 40; i++) {
            assertThat(house.get(house.counter, "/sender", "advice-" + i).statusCode())
                    .isEqualTo(200);
        }

        openMap();
        awaitText(".vertex.bad[data-key='service:advisor']", "no nodes.*100%");
        awaitText("#panel [data-key=Unhealthy]", "[1-9]");
        assertThat(
                        browser.eval(
                                "[...document.querySelectorAll('.names b')].every(name =>"
                                        + " name.scrollWidth <= name.clientWidth)"))
                .as("no name is cut off")
                .isEqualTo("true");
        browser.screenshot(Path.of("target/screenshots/dead.png"));
        browser.click("#panel .failed h3 a");
        awaitText("[aria-label='Kinds of failures'] tbody tr", "^\\s*40\\s.*no node of advisor");
    }

    @Test
    void aWarningOutsideOfRequestsIsOnThePageOfItsService() throws Exception {
        System.getLogger("warehouse").log(System.Logger.Level.WARNING, "the roof leaks");

        twoClicks(STOCK, ".button.wide");

        awaitText("[aria-label^=Warnings]", "the roof leaks");
    }

    @Test
    void promtoolHasNoObjectionAndReleasedNamesStay(@TempDir Path folder) throws Exception {
        var promtool = new RequiredTool("promtool", "apt-get install prometheus").require();
        for (var node : List.of(house.counter, house.stock)) {
            metrics(node);
            var text = metrics(node);
            var check =
                    new ProcessBuilder(promtool.toString(), "check", "metrics")
                            .redirectInput(
                                    Files.writeString(folder.resolve("metrics"), text).toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("out").toFile())
                            .start();

            assertThat(check.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(folder.resolve("out")).content().isEmpty();
            assertThat(check.exitValue()).isZero();
            assertThat(text)
                    .contains(
                            "\nresponse_status{",
                            "\ndoudou_gossip_round_trip_seconds_sum ",
                            "\ndoudou_gossip_round_trip_seconds_count ");
        }
    }

    private String metrics(Application node) throws Exception {
        return house.get(node, "/go-doudou/prometheus", "metrics").body();
    }

    /** The id of the trace of a request to the stock. */
    private String trace(String path) throws Exception {
        var id = UUID.randomUUID().toString();
        house.get(house.stock, path, id);
        eventually(PATIENCE, () -> house.api("trace?id=" + id).has("spans"));
        return house.api("trace?id=" + id).at("traceId").text();
    }

    private void twoClicks(String box, String inPanel) throws Exception {
        openMap();
        browser.click(box);
        awaitText("#panel h2", "^(?!Whole)");
        browser.click("#panel " + inPanel);
    }

    private void openMap() throws Exception {
        browser.open("about:blank");
        browser.open(house.counter.address() + "/go-doudou/");
    }

    private void awaitText(String selector, String pattern) throws Exception {
        browser.await(
                "[...document.querySelectorAll(%s)].some(each => new RegExp(%s, 's').test(each.innerText))"
                        .formatted(Json.of(selector).compact(), Json.of(pattern).compact()));
    }

    private static String linkTo(String trace) {
        return "a[href='#/trace/" + trace + "']";
    }
}
