package front;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.gateway.Gateway;
import io.doudou.http.LoginScheme;
import io.doudou.testkit.Browser;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Two services behind the gateway, and the one document that describes them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class FrontDoorTest {

    private final Cluster cluster = new Cluster();
    private String front = "";
    private String guarded = "";

    @BeforeAll
    void start() {
        front = Gateway.on(cluster.join()).filter(FrontDoor::noFrames).start().address();
        guarded =
                Gateway.on(cluster.join())
                        .authenticate(LoginScheme.header("X-Badge"), _ -> Optional.empty())
                        .start()
                        .address();
        cluster.join().serve(ShelfServiceRoutes.of(new Shelves("Emma", () -> {}))).start();
        cluster.join()
                .serve(CafeServiceRoutes.of(name -> new CafeService.Item(name, true)))
                .start();
        for (var path : List.of("/books/1", "/drinks/tea")) {
            eventually(() -> cluster.get(front + path).statusCode() == 200);
            eventually(() -> cluster.get(guarded + path).statusCode() == 401);
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void publicMethodsPassTheFilterAndOthersAreNotThere() {
        var book = cluster.get(front + "/books/7");

        assertThat(book.body()).isEqualTo("{\"id\":7,\"title\":\"Emma\"}");
        assertThat(book.headers().firstValue("X-Frame-Options")).contains("DENY");
        assertThat(cluster.get(front + "/purchases").statusCode()).isEqualTo(404);
    }

    @Test
    void theDocumentHasBothItemsAndNothingPrivate() {
        for (var name : List.of("openapi.json", "openapi-3.1.json")) {
            assertThat(cluster.get(front + "/docs/" + name).body())
                    .contains("\"/books/{id}\"", "\"/drinks/{name}\"", "\"drink\":", ".Item\":{")
                    .doesNotContain("urchase", "pricePaid", "Not marked", "127.0.0.1", "security");
        }
    }

    @Test
    void theDocumentHasTheLoginOfTheGateway() {
        assertThat(cluster.get(guarded + "/docs/openapi.json").body())
                .contains("\"security\":[{\"X-Badge\":[]}]", "\"name\":\"X-Badge\"");
    }

    @Test
    @Tag("system")
    void theDocumentsAreValid() throws Exception {
        try (var validator = new ServerProcess("openapi")) {
            var one = validator.folder().resolve("30.json");
            var other = validator.folder().resolve("31.json");
            Files.writeString(one, cluster.get(guarded + "/docs/openapi.json").body());
            Files.writeString(other, cluster.get(front + "/docs/openapi-3.1.json").body());

            var program = RequiredTool.OPENAPI_SPEC_VALIDATOR.require();
            validator.run(List.of("" + program, "" + one, "" + other));
        }
    }

    @Test
    @Tag("system")
    void thePageCallsAService(@TempDir Path profile) throws Exception {
        try (var browser = Browser.open(profile)) {
            browser.open(front + "/docs");
            browser.await("document.querySelectorAll('.opblock').length === 2");
            browser.click("[data-path='/books/{id}'] a");
            // The viewer shows its button before it can call the operation, and the field after.
            var field = "document.querySelector('[data-param-name=id] input')";
            browser.await("!!" + field);
            browser.eval(field + ".focus()");
            browser.press("7");
            // The viewer takes a typed value after a pause.
            var values = "ui.specSelectors.parameterValues(['/books/{id}', 'get'])";
            browser.await(values + ".get('path.id') === '7'");
            browser.click(".execute");
            browser.await("document.body.innerText.includes('\"title\": \"Emma\"')");

            browser.screenshot(Path.of("target/pages/docs.png"));
            assertThat(browser.problems()).isEmpty();
        }
    }
}
