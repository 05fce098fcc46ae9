package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.app.Application;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The folder of static files, as a browser sees it through a gateway. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StaticFilesTest {

    private final LocalCluster cluster = new LocalCluster();
    private Path folder;
    private Application gateway;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        folder = home.resolve("public");
        write("index.html", "home");
        write("guide/index.html", "guide");
        write("digits.txt", "0123456789");
        write(".env", "secret");
        write(".git/config", "secret");
        write("../outside.txt", "secret");
        write("../public-other/file.txt", "secret");
        Files.createSymbolicLink(folder.resolve("out.txt"), home.resolve("outside.txt"));
        Files.createSymbolicLink(folder.resolve("other"), home.resolve("public-other"));
        Files.createSymbolicLink(folder.resolve("env.txt"), folder.resolve(".env"));
        Files.createSymbolicLink(folder.resolve("linked.css"), folder.resolve("digits.txt"));
        var books = Route.of("Books", "GET", "/api/books", _ -> Response.noContent());
        cluster.join(Map.of())
                .serve(Routes.of("books", getClass()).route(books.asPublic()))
                .start();
        gateway = Gateway.on(cluster.join(Map.of("GDD_GATEWAY_STATIC", "" + folder))).start();
        cluster.await(gateway, "/api/books", 204);
        cluster.await(gateway, "/health/ready", 200);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"/,home", "/guide/,guide", "/orders/7,home", "/orders/,home", "/u/ada.byron,home"})
    void aNavigationGetsAnIndex(String path, String page) throws Exception {
        var response = navigate(path);

        assertThat(response.body()).isEqualTo(page);
        assertThat(header(response, "Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(header(response, "Cache-Control")).isEqualTo("no-cache");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/app.js", "/old.html", "/api/secret", "/go-doudou/config", "/health"})
    void aMissingAssetOrApiPathIsNoPage(String path) throws Exception {
        assertThat(navigate(path).statusCode()).isEqualTo(404);
    }

    @Test
    void scriptsAndOtherVerbsGetNoFallback() throws Exception {
        var fetched =
                cluster.get(gateway, "/orders/7", "Accept", "text/html", "Sec-Fetch-Mode", "cors");
        var posted = cluster.send("POST", gateway.address() + "/orders/7", "Accept", "text/html");

        assertThat(fetched.statusCode()).isEqualTo(404);
        assertThat(posted.statusCode()).isEqualTo(404);
        assertThat(cluster.get(gateway, "/orders/7", "Accept", "*/*").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/.env",
                "/%2eenv",
                "/.git/config",
                "/guide/../.env",
                "/../outside.txt",
                "/%2e%2e/outside.txt",
                "/..%2foutside.txt",
                "/guide%2f..%2f..%2foutside.txt",
                "/..%5coutside.txt",
                "/%252e%252e/outside.txt",
                "/%c0%ae%c0%ae/outside.txt",
                "/digits.txt%00.html",
                "/out.txt",
                "/other/file.txt",
                "/env.txt"
            })
    void nothingHiddenOrOutsideIsServed(String path) throws Exception {
        var response = navigate(path);

        assertThat(response.statusCode()).isIn(400, 404);
        assertThat(response.body()).doesNotContain("secret");
    }

    @Test
    void anAbsolutePathIsNotOpened() throws Exception {
        var outside = folder.resolveSibling("outside.txt");

        assertThat(navigate("/" + outside).statusCode()).isIn(400, 404);
    }

    @Test
    void aLinkWithinTheFolderHasTheTypeOfItsOwnName() throws Exception {
        var response = cluster.get(gateway, "/linked.css");

        assertThat(response.body()).isEqualTo("0123456789");
        assertThat(header(response, "Content-Type")).startsWith("text/css");
    }

    @Test
    void aFolderRedirectsToItsSlash() throws Exception {
        assertThat(header(navigate("/guide?page=2"), "Location")).isEqualTo("/guide/?page=2");
    }

    @Test
    void rangesAndValidatorsWork() throws Exception {
        var head = cluster.send("HEAD", gateway.address() + "/digits.txt");
        var tag = header(head, "ETag");
        var part = cluster.get(gateway, "/digits.txt", "Range", "bytes=2-4", "If-Range", tag);

        assertThat(header(head, "Content-Length")).isEqualTo("10");
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo("234");
        assertThat(cluster.get(gateway, "/digits.txt", "If-None-Match", tag).statusCode())
                .isEqualTo(304);
    }

    @Test
    void aNewVersionWithTheSameSizeAndTimeHasAnotherTag() throws Exception {
        var file = write("version.txt", "1");
        var tag = header(cluster.get(gateway, "/version.txt"), "ETag");
        var next = Files.setLastModifiedTime(write("next", "2"), Files.getLastModifiedTime(file));
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(cluster.get(gateway, "/version.txt", "If-None-Match", tag).body())
                .isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({
        "index-BxY3k9aZ.js,true",
        "main.8f3c2a1b.chunk.css,true",
        "my-calendar.js,false",
        "app-Widget01.js,false",
        "app-20260101.js,false",
        "jquery-3.7.1.min.js,false",
        "photo-8f3c2a1b.png,false"
    })
    void onlyHashedBundlesAreKeptWithoutAsking(String name, boolean isKept) throws Exception {
        write(name, "");

        assertThat(header(cluster.get(gateway, "/" + name), "Cache-Control"))
                .isEqualTo(isKept ? "max-age=31536000, immutable" : "no-cache");
    }

    @Test
    void aHashWithoutDigitsCountsInAFolderOfHashes() throws Exception {
        var kept =
                List.of(
                        "built/index-DiWrgTda.css",
                        "built/index-CQpKz_Rt.js",
                        "built/page-B-xQWERT.js");
        var asked =
                List.of(
                        "built/app-Settings.js",
                        "built/my-calendar.js",
                        "own/app.js",
                        "own/app-HTMLView.js",
                        "own/app-JSONView.js");
        var all = Stream.concat(kept.stream(), asked.stream()).toList();
        for (var name : all) {
            write(name, "");
        }

        for (var name : all) {
            assertThat(header(cluster.get(gateway, "/" + name), "Cache-Control"))
                    .as(name)
                    .endsWith(kept.contains(name) ? "immutable" : "no-cache");
        }
    }

    @Test
    void aFilterMayChooseAnotherFile() throws Exception {
        write("en/about.txt", "about");
        var other =
                Gateway.on(cluster.alone(Map.of("GDD_GATEWAY_STATIC", "" + folder)))
                        .filter((it, next) ->
                                next.handle(
                                        new Request(
                                                it.method(),
                                                "/en" + it.path(),
                                                "",
                                                Map.of(),
                                                it.headers(),
                                                it.body(),
                                                it.remoteAddress(),
                                                it.scheme())))
                        .start();

        eventually(() -> cluster.get(other, "/about.txt").body().equals("about"));
    }

    @Test
    void aMissingFolderStopsTheStart() {
        var other = cluster.alone(Map.of("GDD_GATEWAY_STATIC", folder + "-missing"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Gateway.on(other).start())
                .withMessageContainingAll("GDD_GATEWAY_STATIC", "public-missing");
    }

    private Path write(String name, String content) throws IOException {
        var file = folder.resolve(name).normalize();
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private HttpResponse<String> navigate(String path) throws Exception {
        return cluster.get(gateway, path, "Accept", "text/html", "Sec-Fetch-Mode", "navigate");
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
