package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonReader;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Problems;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collections, URIs, months and maps with other keys than strings work in every encoding. */
class MovedTypesTest {

    private static final String SHOP =
            """
            package shop;
            import io.doudou.service.*; import jakarta.validation.constraints.*;
            import java.net.URI; import java.time.YearMonth; import java.util.*;
            @Service public interface Shop {
                enum Size { SMALL, @JsonName("xl") LARGE }
                record Stock(@NotEmpty Collection<URI> links, List<URI> more, @Past YearMonth month,
                    Map<Integer, Map<Size, Collection<Long>>> counts) {}
                Stock postStock(Stock stock);
                Map<Long, URI> postLinks(Map<Long, URI> links);
                Collection<String> getTexts(URI link, @NotEmpty Collection<YearMonth> months);
                class Served implements Shop {
                    public Served() {}
                    public Stock postStock(Stock stock) { return stock; }
                    public Map<Long, URI> postLinks(Map<Long, URI> links) { return links; }
                    public Collection<String> getTexts(URI link, Collection<YearMonth> months) {
                        return Set.of(link + " " + months);
                    }
                }
            }
            """;
    private static final String STOCK =
            """
            {"links":["urn:a",""],"more":[],"month":"2020-02","counts":{"0":{},"-7":{"xl":[1,1]}}}\
            """;

    @TempDir private static Path output;
    @AutoClose private static ServedFixture shop;

    @BeforeAll
    static void serve() throws Exception {
        var compiled = Compiled.file(Files.writeString(output.resolve("Shop.java"), SHOP));
        shop = ServedFixture.of(compiled, "shop.Shop", "shop.Shop$Served");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void valuesArriveAsTheyWereSent(String scheme) throws Exception {
        var link = URI.create("a/b?c=d%20e&f#g");
        var links = Map.of(Long.MIN_VALUE, link, 0L, URI.create(""));

        assertThat(shop.callOver(scheme, "shop.Shop", "postStock", stock())).isEqualTo(stock());
        assertThat(shop.callOver(scheme, "shop.Shop", "postLinks", links)).isEqualTo(links);
        assertThat(
                        shop.callOver(
                                scheme,
                                "shop.Shop",
                                "getTexts",
                                link,
                                Set.of(YearMonth.of(10_000, 1))))
                .isEqualTo(List.of(link + " [10000-01]"));
    }

    @Test
    void everyEncodingKeepsTheValues() throws Exception {
        var shape =
                shop.compiled
                        .shapes("shop.Shop")
                        .procedure("Shop.PostStock")
                        .orElseThrow()
                        .request();
        var codec = shop.compiled.codec("shop.Shop", "STOCK");

        for (var each :
                List.of(
                        Encodings.protobuf(),
                        Encodings.messagePack(),
                        Encodings.protobufJson(),
                        Encodings.exactProtobufJson())) {
            assertThat(each.toJson(shape, each.write(shape, codec, stock())))
                    .asString(UTF_8)
                    .isEqualTo(STOCK);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -7      | 3000000000 | has a key that is not a 32-bit integer
                    -7      | 00         | has two names that stand for the same key
                    xl      | LARGE      | has a key that is not one of SMALL, xl
                    urn:a   | a b        | must be a URI
                    2020-02 | 2020-13    | must be a month
                    2020-02 | 9999-01    | past
                    """)
    void aWrongValueIsRefused(String from, String to, String problem) throws Exception {
        var response =
                shop.send(
                        "POST",
                        "/stock",
                        STOCK.replace(from, to),
                        "Content-Type",
                        "application/json");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(problem);
    }

    private static Object stock() throws Exception {
        return JsonReader.read(
                STOCK.getBytes(UTF_8),
                "stock",
                shop.compiled.codec("shop.Shop", "STOCK"),
                new Problems());
    }
}
