package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.figure.Metric;
import io.doudou.registry.Sighting;
import io.doudou.registry.Sighting.Status;
import io.doudou.testkit.Browser;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

/**
 * The console's view of the registry in a real browser, which never reloads it. Screenshots are
 * written to {@code target/pages}.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class RegistryBrowserTest {

    private static final Path PICTURES = Path.of("target/pages");

    private final FakeRoster view = new FakeRoster();
    @AutoClose private ManagementFixture pages;
    @AutoClose private Browser browser;

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        browser = Browser.open(folder);
        pages = new ManagementFixture(view, Ticker.system());
    }

    @Test
    void aNodeThatDiesChangesItsRowWithoutAReload() throws Exception {
        for (int i = 1; i <= 3; i++) {
            view.put(FakeRoster.node("usersvc", "users-" + i, Status.ALIVE));
        }
        view.setMetrics(
                Metric.gauge("doudou_gossip_health_score", "How much this node doubts itself.", 0),
                Metric.counter("doudou_gossip_suspicions_total", "Suspicions.", 12),
                Metric.counter("doudou_gossip_packets_sent_total", "Datagrams.", 1234567)
                        .labelled("type", "udp", 1234567));
        browser.open(pages.address() + "registry");
        awaitRow("users-2", "up");
        browser.eval("window.neverReloaded = true");
        assertThat(browser.text())
                .contains("Services", "Hostname", "Address", "Status", "Uptime")
                .contains("Runtime", "Doudou", "Built by", "Built", "Note")
                .contains("3 nodes · 3 up", "java 25.0.3", "{\"zone\":\"b\"}", "ada")
                .doesNotContain("health score");

        view.put(FakeRoster.node("usersvc", "users-2", Status.SUSPECT));
        awaitRow("users-2", "suspect");
        awaitRow("users-1", "up");
        view.setMetrics(Metric.gauge("doudou_gossip_health_score", "Doubts.", 2));
        browser.await("document.body.innerText.includes('own health score is 2')");
        browser.screenshot(PICTURES.resolve("registry.png"));
        browser.preferDark(true);
        browser.screenshot(PICTURES.resolve("registry-dark.png"));
        browser.preferDark(false);

        view.put(FakeRoster.node("usersvc", "users-2", Status.DEAD));
        view.put(FakeRoster.node("usersvc", "users-3", Status.LEFT));
        awaitRow("users-2", "dead");
        awaitRow("users-3", "left");
        browser.resize(390, 844);
        browser.screenshot(PICTURES.resolve("registry-phone.png"));
        assertThat(browser.eval("document.documentElement.scrollWidth <= innerWidth"))
                .as("a phone need not scroll sideways")
                .isEqualTo("true");
        browser.resize(1280, 1400);

        view.remove("users-2");
        browser.await("document.querySelectorAll('#nodes tbody tr').length === 2");
        assertThat(browser.eval("window.neverReloaded")).isEqualTo("true");
    }

    @Test
    void aRowLinksToItsServiceAndToTheDocumentationOfItsNode() throws Exception {
        view.put(FakeRoster.node("linksvc", "link-1", Status.ALIVE));
        browser.open(pages.address() + "registry");
        awaitRow("link-1", "up");
        var links = "[...document.links].map(link => [link.href, link.target, link.rel].join(' '))";
        assertThat(browser.eval(links))
                .contains("http://10.0.0.5:6060/api/go-doudou/doc _blank noopener noreferrer")
                .contains("/go-doudou/#/service/linksvc");
        view.remove("link-1");
    }

    @Test
    void textFromOtherNodesIsEscaped() throws Exception {
        var evil = "<script>window.evil=1</script><img src=x onerror=\"window.evil=1\">";
        view.put(
                new Sighting(
                        evil,
                        evil,
                        "javascript:window.evil=1",
                        Status.ALIVE,
                        Map.of(
                                Sighting.REGISTERED, evil,
                                Sighting.RUNTIME, evil,
                                Sighting.NOTE, "</td></tr></table>" + evil)));
        view.setMetrics(Metric.gauge("doudou_gossip_members", evil, 1).labelled("state", evil, 1));
        browser.open(pages.address() + "registry");
        browser.await("document.body.innerText.includes('window.evil')");
        assertThat(browser.eval("document.querySelectorAll('main script, main img').length"))
                .isEqualTo("0");
        assertThat(browser.eval("[...document.links].filter(l => /^java/.test(l.href)).length"))
                .isEqualTo("0");
        assertThat(browser.eval("window.evil")).isEqualTo("undefined");
        view.remove(evil);
    }

    @Test
    void thePageIsMarkedStaleWhenItsNodeIsGone() throws Exception {
        var own = new FakeRoster();
        own.put(FakeRoster.node("usersvc", "users-1", Status.ALIVE));
        try (var gone = new ManagementFixture(own, Ticker.system())) {
            browser.open(gone.address() + "registry");
            awaitRow("users-1", "up");
            browser.await("document.getElementById('live').textContent === 'Live'");
            assertThat(browser.text()).contains("No cluster is joined");
            own.failWith("no connection to 10.0.0.9");
            browser.await("document.body.innerText.includes('no connection to 10.0.0.9')");
        }
        browser.await("document.body.innerText.includes('This node does not respond')");
        assertThat(browser.text()).contains("Offline", "last known state", "users-1");
    }

    @Test
    void aLargeSystemIsListedAndTheMapShowsWhatIsSearchedFor() throws Exception {
        var own = new FakeRoster();
        var evil = "<img src=x onerror=window.evil=1>";
        for (int i = 1; i <= 200; i++) {
            // The console does not contact dead nodes.
            var name = i == 200 ? evil : "svc-" + i;
            own.put(
                    new Sighting(
                            name, "node-" + i, "http://127.0.0.1:" + i, Status.DEAD, Map.of()));
        }
        try (var large = new ManagementFixture(own, Ticker.system())) {
            browser.open(large.address());
            browser.await("document.body.innerText.includes('too many to read')");
            assertThat(browser.text()).contains("200 nodes are missing");
            browser.click("main a[href='#/services']");
            browser.await("document.querySelectorAll('tbody tr').length === 200");
            assertThat(browser.text()).contains(evil, "svc-199");

            browser.open(large.address() + "#/map?filter=img");
            browser.await("document.querySelectorAll('.vertex').length === 1");
            browser.click(".vertex");
            browser.click("#panel a.wide");
            browser.await("document.querySelector('h1')?.innerText.includes('onerror')");
            assertThat(browser.eval("document.querySelectorAll('main img, #banner img').length"))
                    .isEqualTo("0");
            assertThat(browser.eval("window.evil")).isEqualTo("undefined");
        }
    }

    private void awaitRow(String node, String status) throws Exception {
        browser.await(
                "[...document.querySelectorAll('#nodes tr')].some(row => row.innerText.includes('"
                        + node
                        + "') && row.querySelector('.status')?.textContent === '"
                        + status
                        + "')");
    }
}
