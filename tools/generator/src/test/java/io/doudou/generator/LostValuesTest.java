package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.generator.Compilation.Compiler;
import io.doudou.http.form.XmlWriter;
import io.doudou.service.Reply;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value that generated code would lose or disclose arrives, or is reported. */
class LostValuesTest {

    private static final String SHOP =
            """
            @Service public interface Shop {
                record Filter(Optional<String> name, @Default("20") int size) {}
                record Search(String text, @Default("20") int size) {}
                record Address(Optional<String> city, Optional<String> street) {}
                record Details(Change<String> name, Change<Map<String, String>> labels) {}
                record Edit(Optional<Integer> version, Change<Optional<Address>> address, Change<Details> details) {}

                String getItems(Optional<Filter> filter);
                String getHits(Optional<Search> search);
                @Patch("/owner") void edit(Edit edit);
                record Whole(String name, Change<Optional<String>> note) {}
                void putOwner(Whole whole);
                Reply<String> postImport();
                @Deprecated @Sunset("2027-06-01")
                String getPrice(@Default("007") int a, @Default(".5") double b, @Default("+5") int c);

                class Served implements Shop {
                    public Served() {}
                    public String getItems(Optional<Filter> filter) { return filter.toString(); }
                    public String getHits(Optional<Search> search) { return search.toString(); }
                    public void edit(Edit edit) {}
                    public void putOwner(Whole whole) {}
                    @Deprecated public String getPrice(int a, double b, int c) { return a + " " + b + " " + c; }
                    public Reply<String> postImport() { return Reply.of("a").withStatus(202).withTag("v1"); }
                }
            }
            """;

    @TempDir private static Path output;
    @AutoClose private static ServedFixture shop;

    @AutoClose private final LogLines log = new LogLines("io.doudou.http");
    @TempDir private Path folder;

    @BeforeAll
    static void serve() throws Exception {
        shop =
                ServedFixture.of(
                        Compiled.file(source(output, SHOP)), "shop.Shop", "shop.Shop$Served");
    }

    @Test
    void aDefaultMayBeSpeltAsJsonDoesNotAllow() throws Exception {
        assertThat(shop.send("GET", "/price", "").body()).contains("7 0.5 5");
        assertThat(output.resolve("shop/Shop.openapi.json"))
                .content()
                .contains("\"default\": 7", "\"default\": 0.5", "\"default\": 5");
    }

    @Test
    void theDayOfASunsetHasTwoDigits() throws Exception {
        assertThat(shop.send("GET", "/price?a=1&b=1&c=1", "").headers().firstValue("Sunset"))
                .contains("Tue, 01 Jun 2027 00:00:00 GMT");
    }

    @Test
    void aComponentWithADefaultMakesItsOptionalRecordPresent() throws Exception {
        assertThat(shop.send("GET", "/items?size=5", "").body()).contains("size=5");
        assertThat(shop.send("GET", "/items?name=a", "").body()).contains("size=20");
        assertThat(shop.send("GET", "/items?size=", "").body()).doesNotContain("Filter");
    }

    @Test
    void aDefaultValueAloneDoesNotMakeOtherComponentsRequired() throws Exception {
        assertThat(shop.send("GET", "/hits?size=20", "").body()).contains("Optional.empty");
        assertThat(shop.send("GET", "/hits?text=a", "").body()).contains("size=20");
        assertThat(shop.send("GET", "/hits?size=5", "").statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void anOptionalRecordArrivesAsItWasSent(String scheme) throws Exception {
        var filter =
                shop.compiled
                        .type("shop.Shop$Filter")
                        .getConstructors()[0]
                        .newInstance(Optional.empty(), 0);
        for (var sent : List.of(Optional.empty(), Optional.of(filter))) {
            assertThat(shop.callOver(scheme, "shop.Shop", "getItems", sent))
                    .isEqualTo(sent.toString());
        }
    }

    @Test
    void aMergePatchOfAnObjectThatIsReplacedWarns() throws Exception {
        var nested = "{'address':{'city':'Oslo'},'details':{'labels':{'a':'b'}}}";
        patch("application/json", nested);
        patch("application/merge-patch+json", "{'address':null,'details':{'name':'a'}}");
        assertThat(log.with("a merge patch")).isEmpty();

        patch("application/merge-patch+json", nested);

        assertThat(log.with("a part of address,")).hasSize(1);
        assertThat(log.with("a part of details.labels,")).hasSize(1);
    }

    @Test
    void eachUnknownMemberOfAPartialUpdateIsLoggedOnce() throws Exception {
        try (var lines = new LogLines(JsonFields.class)) {
            patch("application/json", "{'version':1,'details':{'name':'a'}}");
            var read = "{\"id\":1,\"name\":\"a\"}";
            var sentBack = shop.send("PUT", "/owner", read, "Content-Type", "application/json");
            assertThat(sentBack.statusCode()).as(sentBack.body()).isEqualTo(204);
            assertThat(lines.with("a partial update")).isEmpty();

            for (int i = 0; i < 2; i++) {
                patch("application/json", "{'adress':null,'details':{'nm\\nae':'a'}}");
            }

            assertThat(lines.with("a partial update"))
                    .satisfiesExactly(
                            it -> assertThat(it).contains("adress", "@NoOtherMembers on Edit"),
                            it -> assertThat(it).contains("nm?ae", "@NoOtherMembers on Details"));
        }
    }

    private static void patch(String type, String body) throws Exception {
        var response = shop.send("PATCH", "/owner", body.replace('\'', '"'), "Content-Type", type);
        assertThat(response.statusCode()).isEqualTo(204);
    }

    @Test
    void xmlThatDiffersFromItsValueWarns() {
        XmlWriter.write("faithful", JsonCodec.TEXTS, Map.of("a", "<\n>"));
        XmlWriter.write("altered", JsonCodec.TEXTS, Map.of("a", "\0\0"));
        XmlWriter.write("altered", JsonCodec.TEXTS, Map.of("a b", "c"));
        assertThat(log.with("the XML of faithful")).isEmpty();
        assertThat(log.with("the XML of altered")).hasSize(2);
    }

    @Test
    void grpcTransmitsStatusAndHeaders() throws Exception {
        var reply = (Reply<?>) shop.callOver("grpc", "shop.Shop", "postImport");
        assertThat(reply.status()).isEqualTo(202);
        assertThat(reply.header("ETag")).contains("\"v1\"");
    }

    @Test
    void anotherProtocolWarnsOfThemOnce() throws Exception {
        shop.callOver("mucp", "shop.Shop", "postImport");
        shop.callOver("mucp", "shop.Shop", "postImport");
        assertThat(log.with("Shop.PostImport returns a status or headers")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aWriteOnlyComponentNeedsAnOwnToString(Compiler compiler) throws IOException {
        var source =
                source(
                        folder,
                        """
                        @Service public interface Shop {
                            record Open(@WriteOnly Optional<String> pin) {}
                            record Hidden(@WriteOnly Optional<String> pin) {
                                @Override public String toString() { return "Hidden"; }
                            }
                            Hidden postUser(Open user);
                        }
                        """);
        assertThat(Compilation.of(compiler, List.of(source), folder).problems())
                .filteredOn(each -> each.startsWith("Shop.java"))
                .singleElement()
                .asString()
                .contains("toString() of Open shows pin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0"})
    void aWriteOnlyComponentInAnEventIsReported(String defaults) throws IOException {
        var source =
                source(
                        folder,
                        """
                        public interface Shop {
                            record User(@WriteOnly Optional<String> pin) {}
                            record Joined(List<User> users) {}
                            @Topic("joined") void joined(Joined event);
                        }
                        """);
        var compiled =
                Compilation.of(
                        Compiler.JAVAC, List.of(source), folder, "-Adoudou.defaults=" + defaults);
        assertThat(compiled.problems()).anyMatch(each -> each.contains("User.pin is write-only"));
        assertThat(compiled.errors())
                .filteredOn(each -> each.startsWith("Shop.java"))
                .hasSize(defaults.equals("0.3.0") ? 1 : 0);
    }

    @Test
    void fieldNumbersAreFoundInResourcesThatWereNotCopied() throws IOException {
        var source =
                source(
                        folder.resolve("java/shop"),
                        "@Service public interface Shop { record Item(int id) {} Item post(Item"
                                + " item); }");
        Files.writeString(
                Files.createDirectories(folder.resolve("resources/shop"))
                        .resolve("Shop.proto.lock"),
                "Item.id = 1 string\n");
        assertThat(Compilation.of(Compiler.JAVAC, List.of(source), folder).errors())
                .anyMatch(each -> each.contains("Item.id is string"));
    }

    private static Path source(Path folder, String type) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder).resolve("Shop.java"),
                "package shop; import io.doudou.service.*; import java.util.*;\n" + type);
    }
}
