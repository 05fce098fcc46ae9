package io.doudou.console;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.Json;
import io.doudou.testkit.Browser;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The console in a real browser, on a real cluster. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class ConsoleTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String STOREFRONT = "[data-key='service:storefront']";
    private static final String EDGE_TO_ORDERS = ".edge[title^='storefront to orders']";
    private static final String EDGE_TO_CATALOG = ".edge[title^='storefront to catalog']";
    private static final int TABS_MAX = 60;
    private static final int DOUBLINGS_MAX = 8;

    @AutoClose private Browser browser;
    @AutoClose private Bookshop shop;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void start(@TempDir Path folder) throws Exception {
        browser = Browser.open(folder);
        shop = new Bookshop(folder.resolve("shop"));
        shop.logIn(browser);
    }

    /** A violation of the content security policy is one of these problems. */
    @AfterEach
    void theBrowserHasReportedNoProblem() throws Exception {
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theCauseOfAFailureThreeServicesAwayIsTwoClicksFromTheMap() throws Exception {
        var trace = failedCheckout("5500");
        open("");
        browser.click(STOREFRONT);
        awaitText("#panel h2", "storefront");
        browser.click("#panel .failed " + linkTo(trace));

        awaitText("#cause", "account 5500 is closed");
        assertThat(text("#span"))
                .contains("Request in ledger", "Booking a payment from account 5500")
                .contains("IllegalStateException", "Bookshop.book");
        assertThat(text("[role=tree]")).contains("storefront", "orders", "billing", "catalog");
    }

    @Test
    void theStatementThatMadeARequestSlowIsTwoClicksFromTheMap() throws Exception {
        var trace = slowSearch();
        open("");
        browser.click(EDGE_TO_CATALOG);
        awaitText("#panel h2", "storefront → catalog");
        browser.click("#panel .slow " + linkTo(trace));

        awaitText("#span", StoredCatalog.SEARCH);
        assertThat(text("#cause")).contains("Where the time went", "catalog");
        assertThat(browser.text()).as("the parameter").doesNotContain("Emm");
    }

    @Test
    void theKeyboardAloneFindsTheCauseAndMovesThroughTheSpans() throws Exception {
        var trace = failedCheckout("5501");
        open("");
        choose(EDGE_TO_ORDERS);
        awaitFocus("#panel");
        browser.press("Escape");
        awaitFocus(EDGE_TO_ORDERS);
        browser.press("Enter");
        awaitFocus("#panel");
        choose("#panel .failed " + linkTo(trace));
        awaitText("#span", "account 5501 is closed");

        tabTo("[role=treeitem][aria-selected=true]");
        browser.press("ArrowUp");
        awaitText("#span", "Call in billing");
        awaitFocus("[role=treeitem][aria-selected=true]");
    }

    @Test
    void theKeyboardAloneFindsTheSlowStatement() throws Exception {
        var trace = slowSearch();
        open("");
        choose(EDGE_TO_CATALOG);
        awaitFocus("#panel");
        choose("#panel .slow " + linkTo(trace));
        awaitText("#span", StoredCatalog.SEARCH);
    }

    @Test
    void aFrequentFailureLeavesRoomForARareOneBesideTheMap() throws Exception {
        // The advisor is not running.
        eventually(PATIENCE, () -> shop.get("/advice") >= 500);
        firstOf("traces?kind=failed&route=advice");
        for (int i = 0; i < 5; i++) {
            failedCheckout("551" + i);
        }
        open("");
        awaitText("#panel .failed", "account 5514 is closed");
        assertThat(text("#panel .failed")).contains("GET /advice");
    }

    @Test
    void newFiguresMoveNeitherTheMapNorTheFocus() throws Exception {
        open("#/map?filter=ledger");
        var ledger = "[data-key='service:ledger']";
        tabTo(ledger);
        var place = find(ledger) + ".style.cssText";
        var before = browser.eval(place);
        var figures = text(ledger);
        eventually(
                PATIENCE,
                () -> shop.checkOut(Bookshop.GOOD_CARD) == 200 && !text(ledger).equals(figures));
        assertThat(browser.eval(place)).isEqualTo(before);
        assertThat(hasFocus(ledger)).isTrue();
    }

    @Test
    void markupInErrorsLogLinesAndAddressesStaysText() throws Exception {
        var evil = "</pre><img src=x onerror=\"window.evil=1\"><script>window.evil=1</script>";
        var trace = failedCheckout(evil);
        open("#/traces?kind=failed");
        awaitText(".traces " + linkTo(trace), "<img src=x");
        awaitText("[aria-label='Kinds of failures']", "<img src=x");
        assertNoMarkup();
        browser.click(linkTo(trace));
        awaitText("#span .logs", "Booking a payment from account " + evil);
        assertThat(text("#cause")).contains(evil);
        assertNoMarkup();
        open("#/map?vertex=topic:%3Cimg%20src%3Dx%3E");
        awaitText("#panel h2", "<img src=x>");
        assertNoMarkup();
    }

    @Test
    void aTraceSaysThatTheSpansOfAStoppedNodeAreGone() throws Exception {
        shop.startAdvisor().close();
        open("#/trace/" + firstOf("traces?route=advice&status=200"));
        awaitText("main", "spans are gone");
        assertThat(text("[role=tree]")).contains("spans missing");
    }

    @Test
    void aDeadLetterIsReadAndReplayed() throws Exception {
        shop.failingMails.set(1);
        shop.announceOrder();
        open("#/service/mail");
        awaitText("[aria-label=Jobs]", "newsletter");
        browser.click(".dead-letters");
        awaitText("[aria-label^='Dead letters']", "the mailbox is full");
        awaitFocus("[aria-label^='Dead letters']");
        browser.click("[aria-label^='Dead letters'] td a");
        awaitText("[aria-label^='Dead letters']", "{\"book\":1}");
        browser.click("td .replay");
        awaitText("main", "1 dead letter was replayed.");
        awaitText("main", "No dead letters");
    }

    @Test
    void theViewOfAServiceHasItsCallersAndTheDocumentationOfItsNode() throws Exception {
        open("#/service/billing");
        awaitText("[aria-label=Methods]", "orders");
        assertThat(text("[aria-label=Uses]")).contains("ledger");
        browser.await("document.querySelectorAll('.chart canvas').length === 3");
        browser.click(".actions a[href$='/go-doudou/doc']");
        awaitText("#viewer", "Charges a card.");
    }

    @Test
    void settingsThatDifferAreMarked() throws Exception {
        open("#/settings?only=differs");
        awaitText("#options [data-key=GDD_LOG_LEVEL]", "(ledger)");
        assertThat(text("#options [data-key=GDD_LOG_LEVEL]")).contains("differs", "debug");
        assertThat(text("#options")).doesNotContain("GDD_BROKER");
    }

    @Test
    void theLogLevelOfAServiceIsChangedForAWhileAndReverted() throws Exception {
        open("#/settings?service=billing");
        tabTo("[name=logger]");
        for (var key : List.of("s", "h", "o", "p", "Enter")) {
            browser.press(key);
        }
        awaitText("main", "Changed on 1 node, until");
        awaitText("main", "Now debug for shop until");
        browser.click("#log-level [type=button]");
        awaitText("main", "Reverted on 1 node.");
        browser.await(find("#log-level [type=button]") + " === null");
    }

    @Test
    void noViewHasToBeScrolledSideways() throws Exception {
        var trace = "trace/" + failedCheckout("5503");
        for (var view : List.of("map", "services", "service/orders", "traces", trace, "settings")) {
            open("#/" + view);
            for (int width : List.of(390, 820, 1280)) {
                browser.resize(width, 900);
                assertThat(browser.eval("document.documentElement.scrollWidth <= innerWidth"))
                        .as("%s at %d pixels", view, width)
                        .isEqualTo("true");
            }
        }
    }

    /** The id of the trace of a checkout that the ledger has refused. */
    private String failedCheckout(String card) throws Exception {
        var search = "traces?kind=failed&route=checkout";
        assertThat(shop.checkOut(card)).isGreaterThanOrEqualTo(500);
        // A node keeps its spans after it has sent the response.
        eventually(
                PATIENCE,
                () ->
                        shop.api("trace?id=" + firstOf(search))
                                .at("cause", "message")
                                .text()
                                .contains(card));
        return firstOf(search);
    }

    /** The slowest trace to the catalog. On a busy machine, its statement must get slower first. */
    private String slowSearch() throws Exception {
        for (int i = 0; i < DOUBLINGS_MAX; i++) {
            var trace = firstOf("traces?kind=slow&from=service:storefront&to=service:catalog");
            if (shop.api("trace?id=" + trace).at("spans").elements().stream()
                    .anyMatch(ConsoleTest::isSlowSearch)) {
                return trace;
            }
            shop.catalog.doubleTimeOfSearch();
            shop.get("/search?words=Emm");
        }
        throw new AssertionError("the search never became the slowest request");
    }

    private static boolean isSlowSearch(Json span) {
        return span.at("cause").isTrue()
                && span.at("statement").text().equals(StoredCatalog.SEARCH);
    }

    private String firstOf(String search) throws Exception {
        eventually(PATIENCE, () -> !shop.api(search).at("traces").elements().isEmpty());
        return shop.api(search).at("traces").elements().getFirst().at("traceId").text();
    }

    /** Loads the page anew. */
    private void open(String view) throws Exception {
        browser.open("about:blank");
        browser.open(shop.console() + view);
        browser.await(find("main h1") + " !== null && " + find(".loading") + " === null");
    }

    private void choose(String selector) throws Exception {
        tabTo(selector);
        browser.press("Enter");
    }

    private void tabTo(String selector) throws Exception {
        browser.await(find(selector) + " !== null");
        for (int i = 0; i < TABS_MAX && !hasFocus(selector); i++) {
            browser.press("Tab");
        }
        assertThat(hasFocus(selector)).as("Tab reaches " + selector).isTrue();
        assertThat(browser.eval("getComputedStyle(document.activeElement).outlineStyle"))
                .isEqualTo("solid");
    }

    private boolean hasFocus(String selector) throws Exception {
        return browser.eval("document.activeElement === " + find(selector)).equals("true");
    }

    private void awaitFocus(String selector) throws Exception {
        browser.await("document.activeElement === " + find(selector));
    }

    private void assertNoMarkup() throws Exception {
        assertThat(browser.eval(find("main img, main script"))).isEqualTo("null");
        assertThat(browser.eval("window.evil")).isEqualTo("undefined");
    }

    private void awaitText(String selector, String text) throws Exception {
        browser.await(find(selector) + "?.innerText.includes(" + Json.of(text).compact() + ")");
    }

    private String text(String selector) throws Exception {
        return browser.eval(find(selector) + ".innerText");
    }

    private static String linkTo(String trace) {
        return "a[href='#/trace/" + trace + "']";
    }

    private static String find(String selector) {
        return "document.querySelector(" + Json.of(selector).compact() + ")";
    }
}
