package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Results with their own status and headers, seen by a plain and by a generated client. */
class RepliesTest {

    @TempDir static Path output;
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static ClassLoader loader;
    private static Application server;
    private static Application caller;

    @BeforeAll
    static void start() throws Exception {
        var folder = Path.of("src/test/resources/good/replies");
        loader = Compilation.of(Compilation.Compiler.JAVAC, folder, output, List.of()).load();
        var local = Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        var books = loader.loadClass("replies.Books").getConstructor().newInstance();
        var routes =
                loader.loadClass("replies.BookServiceRoutes")
                        .getMethod("of", loader.loadClass("replies.BookService"))
                        .invoke(null, books);
        server =
                Application.with(local.with(HttpOptions.ROUTE_ROOT_PATH, "/api"))
                        .serve((Routes) routes)
                        .start();
        var address = Map.of("BOOKSVC", server.address() + "/api");
        caller = Application.with(Settings.load(new String[0], address, Path.of("")));
    }

    @AfterAll
    static void stop() {
        caller.close();
        server.close();
        HTTP.close();
    }

    private static HttpResponse<String> ask(String method, String target, String... headers)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + "/api" + target))
                        .method(method, BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    /** Calls a method of the generated client, and returns its result as text. */
    private static String call(Application from, String method, Object argument) throws Exception {
        var client =
                loader.loadClass("replies.BookServiceClient")
                        .getMethod("of", ServiceClient.class)
                        .invoke(null, from.client("booksvc"));
        var called =
                Arrays.stream(client.getClass().getMethods())
                        .filter(each -> each.getName().equals(method))
                        .filter(each -> !each.isBridge())
                        .findFirst()
                        .orElseThrow();
        return String.valueOf(called.invoke(client, argument));
    }

    @Test
    void createdHasStatus201AndALocation() throws Exception {
        var response = ask("POST", "/book?title=Emma");
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.headers().firstValue("Location")).contains("/api/books/7");
        assertThat(response.body()).isEqualTo("{\"id\":7,\"title\":\"Emma\"}");
        var made = "Created[location=/api/books/7, value=Book[id=7, title=Emma]]";
        assertThat(call(caller, "postBook", "Emma")).isEqualTo(made);
        assertThat(call(server, "postBook", "Emma")).isEqualTo(made);
    }

    @Test
    void createdMayHaveNoBody() throws Exception {
        var response = ask("POST", "/shelf?name=a");
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.headers().firstValue("Location")).contains("https://shelves.example/a");
        assertThat(response.body()).isEmpty();
        assertThat(call(caller, "postShelf", "a"))
                .isEqualTo("Created[location=https://shelves.example/a, value=null]");
    }

    @Test
    void aVersionThatTheCallerHasIsNotSentAgain() throws Exception {
        var response = ask("GET", "/books/3");
        assertThat(response.headers().firstValue("ETag")).contains("\"v3\"");
        assertThat(response.headers().firstValue("Cache-Control")).contains("max-age=60");
        assertThat(ask("GET", "/books/3", "If-None-Match", "\"v2\"").statusCode()).isEqualTo(200);
        var known = ask("GET", "/books/3", "If-None-Match", "\"v2\", W/\"v3\"");
        assertThat(known.statusCode()).isEqualTo(304);
        assertThat(known.headers().firstValue("ETag")).contains("\"v3\"");
        assertThat(call(caller, "book", 3L))
                .startsWith("Reply[status=200")
                .contains("\"v3\"")
                .endsWith("value=Book[id=3, title=Emma]]");
    }

    @Test
    void severalCookiesAreSet() throws Exception {
        var response = ask("POST", "/login?user=a%20b");
        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().allValues("Set-Cookie"))
                .containsExactly(
                        "user=a%20b; Path=/; HttpOnly; SameSite=Lax",
                        "theme=dark; Path=/; HttpOnly; SameSite=Lax");
        assertThat(call(caller, "postLogin", "a")).contains("status=204", "theme=dark");
    }

    @Test
    void aStatusMayBeDeclaredOnTheMethod() throws Exception {
        assertThat(ask("POST", "/cleaning").statusCode()).isEqualTo(202);
        assertThat(call(caller, "postImport", List.of())).isEqualTo("Ticket[number=0]");
    }

    @Test
    void anOptionalThatIsEmptyMayBeA204() throws Exception {
        assertThat(ask("GET", "/favourite?user=bob").statusCode()).isEqualTo(204);
        assertThat(ask("GET", "/favourite?user=ada").body()).contains("Emma");
        for (var from : List.of(caller, server)) {
            assertThat(call(from, "getFavourite", "bob")).isEqualTo("Optional.empty");
            assertThat(call(from, "getFavourite", "ada")).contains("Emma");
        }
    }

    /** OpenAPI ignores this header among the parameters. */
    @Test
    void aLoginIsASecuritySchemeOfTheDocument() throws Exception {
        assertThat(ask("GET", "/owner").statusCode()).isEqualTo(401);
        assertThat(ask("GET", "/owner", "Authorization", "Bearer x").body()).contains("Bearer x");
        assertThat(call(caller, "getOwner", "Bearer y")).isEqualTo("Bearer y");
        assertThat(Files.readString(output.resolve("replies/BookService.openapi.json")))
                .contains("\"securitySchemes\"", "\"security\"");
    }

    @Test
    void documentsDescribeStatusesAndHeaders() throws Exception {
        var document = Files.readString(output.resolve("replies/BookService.openapi.json"));
        assertThat(document).contains("\"201\"", "\"Location\"", "\"202\"", "\"204\"", "\"2XX\"");
    }
}
