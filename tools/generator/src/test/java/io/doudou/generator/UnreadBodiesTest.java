package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.contract.Contract;
import io.doudou.http.Call;
import io.doudou.http.HttpOptions;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** A body whose values would be lost is refused, and no other. */
class UnreadBodiesTest {

    private static final String JSON = "application/json";
    private static final String MERGE_PATCH = "application/merge-patch+json";

    private static final String SHOP =
            """
            @Service public interface Shop {
                record Point(int x, Optional<Integer> y) {}
                record Address(String city, Optional<String> zipCode, Optional<Point> point, @ReadOnly Optional<Long> id) {}
                record Details(Change<String> name, Change<Map<String, String>> labels) {}
                record Edit(Change<Optional<Address>> address, Change<Details> details, Change<Details> more,
                        Change<Map<String, @org.jspecify.annotations.Nullable Point>> points, Change<Edit> next) {}

                record Plain(Optional<Address> address) {}

                @Patch("/plain") String plain(Plain plain);
                @Post("/purge") String purge(@Query Optional<String> customer);
                @Post("/note") String note(String text, @Query Optional<String> customer);
                @Post("/load") String load(io.doudou.service.Upload file, @Query Optional<String> customer);
                @Put("/purge") String mark();
                @Patch("/purge") String touch(@Query @Separator(",") List<String> ids);
                @Post("/hook") String hook(@Content("application/json") byte[] payload);
                @Patch("/owner") String edit(Edit edit);

                class Served implements Shop {
                    public Served() {}
                    public String purge(Optional<String> customer) { return customer.orElse("all"); }
                    public String plain(Plain plain) { return "edited"; }
                    public String note(String text, Optional<String> customer) { return customer.orElse("all"); }
                    public String load(io.doudou.service.Upload file, Optional<String> customer) { return customer.orElse("all"); }
                    public String mark() { return "all"; }
                    public String touch(List<String> ids) { return "all"; }
                    public String hook(byte[] payload) { return "bytes: " + payload.length; }
                    public String edit(Edit edit) { return "edited"; }
                }
            }
            """;

    @AutoClose private static final HttpClient HTTP = HttpClient.newHttpClient();
    @TempDir private static Path output;
    private static Compiled compiled;
    @AutoClose private static Application shop;

    @TempDir private Path folder;

    @BeforeAll
    static void serve() throws Exception {
        compiled = Compiled.file(source(output, SHOP), "-Adoudou.defaults=0.7.0");
        shop = serve(compiled, "0.7.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{}", "{ }\n", "null", "[]", "\"\""})
    void aBodyWithoutValuesIsServed(String body) throws Exception {
        for (var request : waysToSend(shop, "POST", body)) {
            assertThat(send(request).body()).contains("all");
        }
    }

    @ParameterizedTest
    @CsvSource({"POST, {'customer':'ann'}", "PUT, [1]", "PATCH, true", "POST, 7"})
    void jsonForAMethodWithoutABodyIsRefused(String verb, String body) throws Exception {
        for (var request : waysToSend(shop, verb, body.replace('\'', '"'))) {
            var response = send(request);
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains(verb + " /purge takes no body", "the query");
        }
    }

    @Test
    void jsonIsRefusedUnderAnotherTypeAndCompressed() throws Exception {
        var json = "{ \"customer\": \"ann\", \"country\": \"Norway\" }";
        var form = "application/x-www-form-urlencoded";

        assertThat(send(request(shop, "POST", "/purge", form, json)).statusCode()).isEqualTo(400);
        assertThat(send(compressed(json)).statusCode()).isEqualTo(400);
        assertThat(send(compressed("{}")).body()).contains("all");
        var unreadable = compressed("customer=ann").setHeader("Content-Type", form);
        assertThat(send(unreadable).statusCode()).isEqualTo(400);
        assertThat(send(request(shop, "POST", "/purge", form, "")).body()).contains("all");
        assertThat(send(request(shop, "POST", "/purge", form, "go=Purge")).body()).contains("all");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    application/x-www-form-urlencoded | customer=ann | 400
                    application/x-www-form-urlencoded | go=Purge&customer=ann | 400
                    application/x-www-form-urlencoded | customer[]=ann | 400
                    text/plain | customer=ann | 400
                    application/x-www-form-urlencoded | old_customer=ann&go=customer | 200
                    multipart/form-data; boundary=b | --b~Content-Disposition: form-data; name="customer"~~ann~--b-- | 400
                    multipart/form-data; boundary=b | --b~Content-Disposition: form-data; name="go"~~customer~--b-- | 200
                    """)
    void aFormIsRefusedOnlyForAFieldThatBelongsInTheQuery(String type, String form, int status)
            throws Exception {
        for (var padding : List.of("", "a=" + "b".repeat(300_000) + "&")) {
            var body = padding + form.replace("~", "\r\n");

            assertThat(send(request(shop, "POST", "/purge", type, body)).statusCode())
                    .isEqualTo(status);
        }
    }

    @Test
    void aMethodThatTakesAFormRefusesAFieldThatBelongsInItsQuery() throws Exception {
        var form = "application/x-www-form-urlencoded";
        var part = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\nann\r\n";
        var parts = part.formatted("file; filename=a") + part.formatted("customer") + "--b--\r\n";

        for (var request :
                List.of(
                        request(shop, "POST", "/note", form, "text=a&customer=ann"),
                        request(shop, "POST", "/load", "multipart/form-data; boundary=b", parts))) {
            assertThat(send(request).body()).contains("customer", "belongs in the query");
        }
        assertThat(send(request(shop, "POST", "/note", form, "text=a&customer=")).body())
                .contains("all");
        assertThat(
                        send(request(
                                        shop,
                                        "POST",
                                        "/note?customer=ann",
                                        form,
                                        "text=a&customer=ann"))
                                .body())
                .isEqualTo("\"ann\"");
    }

    @Test
    void aWebhookGetsItsRawBody() throws Exception {
        assertThat(send(request(shop, "POST", "/hook", JSON, "{\"a\":1}")).body())
                .contains("bytes: 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void theTypedClientIsServed(String scheme) throws Exception {
        try (var served = ServedFixture.of(compiled, "shop.Shop", "shop.Shop$Served")) {
            assertThat(served.callOver(scheme, "shop.Shop", "purge", Optional.of("ann")))
                    .isEqualTo("ann");
            assertThat(served.callOver(scheme, "shop.Shop", "mark")).isEqualTo("all");
        }
    }

    @Test
    void aTypedClientOfAnotherVersionIsLeftToTheContract() {
        var address = Map.of("SHOP", shop.address());
        try (var caller = Application.with(Settings.load(new String[0], address, folder))) {
            var call = Call.of("Mark", "PUT", "/purge").declared().content(JSON, "{\"a\":1}");

            assertThat(caller.client("shop").bytesReply(call).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@Query Optional<String> customer"})
    void aBodyThatTheContractLetsGoMayStillBeSent(String others) throws Exception {
        var source =
                """
                @SuppressWarnings("deprecation") @Service public interface Shop {
                    record Note(Optional<String> text) {}
                    @Post("/purge") String purge(%1$s);
                    class Served implements Shop {
                        public Served() {}
                        public String purge(%2$s) { return "all"; }
                    }
                }
                """;
        var before = (others.isEmpty() ? "" : others + ", ") + "@Deprecated Optional<Note> note";
        release(source.formatted(before, before.replaceAll("@\\w+", "")), "first");
        var after = source.formatted(others, others.replace("@Query", ""));
        release(after, "second");

        try (var node = serve(release(after, "third"), "0.7.0")) {
            assertThat(send(request(node, "POST", "/purge", JSON, "{\"text\":\"a\"}")).body())
                    .contains("all");
        }
    }

    /** Compiles against the last contract, and records the new one. */
    private Compiled release(String source, String name) throws IOException {
        var file = source(folder.resolve("java/shop"), source);
        var classes = Files.createDirectories(folder.resolve(name));
        var compilation = Compilation.of(Compilation.Compiler.JAVAC, List.of(file), classes);
        assertThat(compilation.errors()).isEmpty();
        Files.writeString(
                Files.createDirectories(folder.resolve("resources")).resolve(Contract.FILE),
                Contract.compiled(classes).text());
        return new Compiled(compilation.load());
    }

    @Test
    void earlierDefaultsServeSuchJsonAndWarnOnce() throws Exception {
        try (var node = serve(compiled, "0.6.0");
                var log = new LogLines("io.doudou.http.dispatch")) {
            for (var request : waysToSend(node, "POST", "{\"customer\":\"ann\"}")) {
                assertThat(send(request).body()).contains("all");
            }
            assertThat(log.with("doudou.defaults 0.7.0")).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'address':null,'details':{'name':'a'}}",
                "{'address':{'city':'Oslo','zipCode':null,'point':null}}",
                "{'address':{'city':'Oslo','zip_code':'1','point':{'x':1,'y':2}}}",
                "{'points':{'a':null,'b':{'x':1,'y':null}}}"
            })
    void aMergePatchThatLosesNothingIsServed(String patch) throws Exception {
        assertThat(patch(shop, MERGE_PATCH, patch).body()).contains("edited");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'address':{'city':'Oslo'}} | address | also zipCode, point
                    {'address':{'city':'Oslo','zipCode':'1','point':{'x':1}}} | address.point | also y
                    {'details':{'labels':{'a':'b'}}} | details.labels | as application/json
                    {'more':{'labels':{}}} | more.labels | as application/json
                    {'points':{'a':{'x':1}}} | points.* | also y
                    {'next':{'address':{'city':'Oslo'}}} | next.address | also zipCode
                    """)
    void aMergePatchThatWouldEmptyAMemberIsRefused(String patch, String name, String advice)
            throws Exception {
        var response = patch(shop, MERGE_PATCH, patch);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(name, "send the whole object, " + advice);
        assertThat(patch(shop, JSON, patch).body()).contains("edited");
    }

    @Test
    void aPatchWithoutAChangeIsCheckedToo() throws Exception {
        var part =
                request(shop, "PATCH", "/plain", MERGE_PATCH, "{\"address\":{\"city\":\"Oslo\"}}");

        assertThat(send(part).body()).contains("also zipCode, point");
        assertThat(send(request(shop, "PATCH", "/plain", MERGE_PATCH, "{}")).body())
                .contains("edited");
    }

    @Test
    void earlierDefaultsServeSuchAMergePatchAndWarnOnce() throws Exception {
        var earlier = Compiled.file(source(folder, SHOP), "-Adoudou.defaults=0.6.0");
        try (var node = serve(earlier, "0.6.0");
                var log = new LogLines("io.doudou.http")) {
            for (int i = 0; i < 2; i++) {
                assertThat(patch(node, MERGE_PATCH, "{'more':{'labels':{}}}").body())
                        .contains("edited");
            }
            assertThat(log.with("doudou.defaults 0.7.0")).hasSize(1);
        }
    }

    private static HttpResponse<String> patch(Application node, String type, String patch)
            throws Exception {
        return send(request(node, "PATCH", "/owner", type, patch.replace('\'', '"')));
    }

    /** With a length, in chunks, after a 100 Continue, and too large to wait for. */
    private static List<HttpRequest.Builder> waysToSend(
            Application node, String verb, String body) {
        var whole = request(node, verb, "/purge", JSON, body).version(HttpClient.Version.HTTP_1_1);
        var chunks =
                BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body.getBytes(UTF_8)));
        return List.of(
                whole,
                whole.copy().method(verb, chunks),
                whole.copy().expectContinue(!body.isEmpty()),
                whole.copy().method(verb, BodyPublishers.ofString(" ".repeat(70_000) + body)));
    }

    private static HttpRequest.Builder compressed(String json) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(json.getBytes(UTF_8));
        }
        return request(shop, "POST", "/purge", JSON, "")
                .header("Content-Encoding", "gzip")
                .POST(BodyPublishers.ofByteArray(bytes.toByteArray()));
    }

    private static HttpRequest.Builder request(
            Application node, String verb, String path, String type, String body) {
        return HttpRequest.newBuilder(URI.create(node.address() + path))
                .header("Content-Type", type)
                .method(verb, BodyPublishers.ofString(body));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static Application serve(Compiled classes, String defaults) throws Exception {
        var served = classes.type("shop.Shop$Served").getConstructor().newInstance();
        var settings =
                Settings.none()
                        .with(HttpOptions.HOST, "127.0.0.1")
                        .with(HttpOptions.PORT, 0)
                        .with(ProjectDefaults.SETTING, defaults);
        return Application.with(settings).serve(classes.routes("shop.Shop", served)).start();
    }

    private static Path source(Path folder, String type) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder).resolve("Shop.java"),
                "package shop; import io.doudou.service.*; import java.util.*;\n" + type);
    }
}
