package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.HttpOptions;
import io.doudou.testkit.Browser;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/**
 * The management pages in a real browser, below a root path. Screenshots are written to {@code
 * target/pages}.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class PagesTest {

    private static final Path PICTURES = Path.of("target/pages");

    private static final String RESOURCES = "performance.getEntriesByType('resource')";

    @AutoClose private Shop shop;
    @AutoClose private Browser browser;
    private String base = "";

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        browser = Browser.open(folder);
        shop =
                new Shop(
                        Shop.managed()
                                .with(ManagementOptions.TRUST_LOOPBACK, true)
                                .with(HttpOptions.ROUTE_ROOT_PATH, "/api"));
        base = shop.address() + "/api/go-doudou/";
    }

    /** Opens the documentation page, and there the operation that finds a user. */
    private void openGetUser(String pages) throws Exception {
        browser.open(pages + "doc");
        browser.click("#operations-UserService-getUser .opblock-summary-control");
        browser.await("document.body.innerText.includes('Number of the user.')");
    }

    @Test
    void theDocumentationPageListsEveryOperationOfEveryService() throws Exception {
        browser.open(base + "doc");
        browser.await("document.querySelectorAll('.opblock').length === 5");
        assertThat(browser.text())
                .contains("Finds a user.", "Replaces a user.", "Removes a user.", "/users/{id}")
                .contains("Finds who ordered.", "UserService", "OrderService");
        browser.screenshot(PICTURES.resolve("doc.png"));
    }

    @Test
    void anOperationShowsItsParametersAndAnswersWhenItIsTried() throws Exception {
        openGetUser(base);
        assertThat(browser.text())
                .contains("Finds a user by number.", "(query)", "integer($int64)");
        assertThat(browser.eval("document.querySelectorAll('.parameter__name.required').length"))
                .isEqualTo("1");
        assertThat(browser.eval("document.querySelector('.parameters input').value"))
                .as("the default")
                .isEqualTo("7");
        browser.click("#operations-UserService-getUser .execute");
        browser.await("document.body.innerText.includes('Ada Lovelace')");
        assertThat(browser.text()).contains("curl", "/api/user?id=7", "200");
        browser.screenshot(PICTURES.resolve("tried.png"));
    }

    @Test
    void operationsWorkBehindAProxyWithoutAPrefixHeader() throws Exception {
        try (var proxy = new PrefixStrippingProxy("/shop", shop.address())) {
            openGetUser(proxy.address() + "/api/go-doudou/");
            browser.click("#operations-UserService-getUser .execute");
            browser.await("document.body.innerText.includes('Ada Lovelace')");
            assertThat(browser.text()).contains(proxy.address() + "/api/user?id=7");
        }
    }

    @Test
    void numbersOfAResponseAreShownAsTheyWereSent() throws Exception {
        browser.open(base + "doc");
        browser.click(".opblock-get[id^=operations-OrderService] .opblock-summary-control");
        browser.await("document.body.innerText.includes('No parameters')");
        browser.click(".opblock-get[id^=operations-OrderService] .execute");
        browser.await("document.body.innerText.includes('9007199254740993')");
        assertThat(browser.text())
                .contains(
                        """
                        {
                          "id": 9007199254740993,
                          "price": 0.10,
                          "lines": [],
                          "notes": [
                            "a, {b}"
                          ]
                        }\
                        """);
    }

    @Test
    void titlesNameTheServiceAndAllResourcesLoad() throws Exception {
        for (var page : List.of("", "doc", "registry", "config")) {
            browser.open(base + page);
            browser.await("document.title.startsWith('usersvc, ordersvc · ')");
            browser.await(RESOURCES + ".some(one => one.name.endsWith('/go-doudou/problem'))");
            assertThat(
                            browser.eval(
                                    RESOURCES
                                            + ".filter(one => one.responseStatus >= 400)"
                                            + ".map(one => one.name).join()"))
                    .as(page)
                    .isEmpty();
        }
    }

    @Test
    void anOperationIsTriedWithTheLoginOfTheReader() throws Exception {
        openGetUser(base);
        browser.eval("document.getElementById('authorization').value = 'Bearer abc'");
        browser.click("#operations-UserService-getUser .execute");
        browser.await("document.body.innerText.includes('Authorization: Bearer abc')");
        browser.screenshot(PICTURES.resolve("login.png"));
    }

    @Test
    void theRegistryPageHasNoEmptyColumnAndItsLinksLeadToPages() throws Exception {
        browser.open(base + "registry");
        browser.await("document.querySelectorAll('#nodes tbody tr').length > 0");
        assertThat(browser.text()).contains("Service", "Status").doesNotContain("Built by");
        var links = browser.eval("[...document.querySelectorAll('#nodes a[target]')].join()");
        for (var link : links.split(",")) {
            assertThat(shop.get(link.replace(shop.address(), "")).statusCode())
                    .as(link)
                    .isEqualTo(200);
        }
        browser.screenshot(PICTURES.resolve("registry-alone.png"));
    }

    @Test
    void noPageHasToBeScrolledSidewaysOnAPhoneAndNoneLogsAnError() throws Exception {
        browser.resize(390, 844);
        for (var page : List.of("", "doc", "registry", "config")) {
            browser.open(base + page);
            browser.await("document.querySelectorAll('.opblock, .vertex, tbody tr').length > 1");
            assertThat(browser.eval("document.documentElement.scrollWidth <= innerWidth"))
                    .as(page)
                    .isEqualTo("true");
            browser.screenshot(PICTURES.resolve("phone" + page + ".png"));
        }
        browser.resize(1280, 1400);
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void thePagesAreDarkForReadersWhoLikeThemDark() throws Exception {
        browser.preferDark(true);
        openGetUser(base);
        assertThat(browser.eval("document.documentElement.className")).contains("dark-mode");
        browser.screenshot(PICTURES.resolve("dark.png"));
        browser.preferDark(false);
        browser.await("!document.documentElement.classList.contains('dark-mode')");
    }

    @Test
    void aRecursiveTypeHasAnExample() throws Exception {
        browser.open(base + "doc");
        browser.click("#operations-UserService-putUser .opblock-summary-control");
        browser.await("!!document.querySelector('.opblock-section-request-body textarea')");
        assertThat(browser.eval("document.querySelector('textarea').value"))
                .contains("invited", "Ada");
        assertThat(browser.text()).contains("Request body", "application/json");
    }

    @Test
    void theExampleOfAOneOfHasItsDiscriminator() throws Exception {
        browser.open(base + "doc");
        browser.click("#operations-OrderService-postUser .opblock-summary-control");
        browser.await("!!document.querySelector('.opblock-section-request-body textarea')");
        assertThat(browser.eval("document.querySelector('textarea').value"))
                .isEqualToIgnoringWhitespace("{ \"type\": \"card\", \"number\": \"string\" }");
    }

    @Test
    void oneServiceOfSeveralCanBeChosen() throws Exception {
        browser.open(base + "doc");
        browser.await("document.querySelectorAll('#document option').length === 3");
        browser.eval(
                "(select => { select.selectedIndex = 2; select.onchange(); })"
                        + "(document.getElementById('document'))");
        browser.await("document.querySelectorAll('.opblock').length === 2");
        assertThat(browser.text()).contains("Finds who ordered.");
    }

    @Test
    void theDocumentOfAnotherServiceIsLoadedByItsAddress() throws Exception {
        try (var other = new Shop(Shop.managed().with(HttpOptions.CORS_ORIGINS, "*"))) {
            var document = other.address() + "/go-doudou/openapi/ordersvc.json";
            browser.open(base + "doc?docUrl=" + document);
            browser.await("document.querySelectorAll('.opblock').length === 2");
            assertThat(browser.text()).contains("Finds who ordered.").contains(document);
        }
    }

    @Test
    void theMapOfOneProcessLeadsToTheMethodsAndDocumentationOfEachService() throws Exception {
        try (var proxy = new PrefixStrippingProxy("/shop", shop.address())) {
            browser.open(proxy.address() + "/api/go-doudou/");
            browser.click("[data-key='service:usersvc']");
            browser.click("#panel a[href='#/service/usersvc']");
            browser.await("document.body.innerText.includes('/users/{id}')");
            assertThat(browser.text()).contains("GET", "DELETE", "GetUser", "ordersvc");
            browser.click("main a[href='doc']");
            browser.await("document.querySelectorAll('.opblock').length === 5");
            browser.click("#views a");
            browser.await("document.querySelectorAll('.vertex.service').length === 2");
            // The map would go on polling the closed proxy.
            browser.open("about:blank");
            browser.await("location.href === 'about:blank'");
        }
    }

    @Test
    void theConfigurationPageLeadsToTheSettingsWithChosenOnesFirst() throws Exception {
        browser.open(base + "config");
        browser.await("document.querySelectorAll('#options tr').length > 20");
        assertThat(browser.eval("location.href")).isEqualTo(base + "#/settings");
        var chosen = "[...document.querySelectorAll('#options tr.chosen')]";
        assertThat(browser.eval(chosen + ".map(row => row.rowIndex)")).isEqualTo("1,2,3,4,5,6");
        assertThat(browser.eval(chosen + ".map(row => row.innerText)")).contains("GDD_DEFAULTS");
        assertThat(browser.text()).contains("GDD_ROUTE_ROOT_PATH", "/api", "the program");
        browser.screenshot(PICTURES.resolve("config.png"));

        for (var key : "/root_p".split("")) {
            browser.press(key);
        }
        browser.await("document.querySelectorAll('#options tbody tr').length === 1");
        browser.await("location.hash === '#/settings?filter=root_p'");
    }
}
