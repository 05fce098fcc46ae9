package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;

import io.doudou.codec.JsonReader;
import io.doudou.fault.Problems;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The tolerant mode reads the values that Jackson reads, but for those that the manual lists. */
class JacksonVerdictTest {

    private static final String SHOP =
            """
            package shop;
            import java.math.*; import java.time.*; import java.util.*;
            import org.jspecify.annotations.Nullable;
            @io.doudou.service.Service public interface Shop {
                enum Size { S, M }
                record All(int count, Long id, double ratio, BigDecimal price, boolean on, String text,
                    Size size, LocalDate date, LocalTime time, LocalDateTime local, YearMonth month,
                    Instant instant, OffsetDateTime offset, ZonedDateTime zoned, Duration duration,
                    List<String> list, Map<Integer, String> map,
                    List<@Nullable String> gaps, Map<Size, @Nullable String> holes) {}
                void postAll(All all);
            }
            """;
    private static final ObjectMapper JACKSON =
            new ObjectMapper().registerModule(new JavaTimeModule());

    @TempDir private static Path output;
    private static Compiled shop;

    @BeforeAll
    static void compile() throws Exception {
        shop =
                Compiled.file(
                        Files.writeString(output.resolve("Shop.java"), SHOP),
                        "-Adoudou.json=tolerant");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    count    | "7";" 7 ";7.9;-7.9;null;""                       | true;"x";3000000000;[7]
                    id       | "7";7.9;null;""                                  | {};1e30
                    ratio    | "1.5";2;null;""                                  | true
                    price    | "1.50";2;""                                      | "x"
                    on       | "true";"False";1;0;2;null;""                     | "yes";1.5
                    text     | 7;1.50;true;null;""                              | [];{}
                    size     | "M";" M ";0;1;null                               | "m";2;-1;0.5;[0]
                    date     | "2018-12-31T23:00:00.000Z";"2018-12-31T23:00:00" | "2018-12-31T23:00:00+01:00"
                    date     | [2018,12,31];17896;"";" 2018-12-31 "             | [2018,13,1];[2018,[12],31];[1,1,1,1];1e99
                    time     | "23:05";[23,5];[23,5,6,7];"2018-12-31T23:05"     | [23];[24,0];7
                    local    | "2018-12-31T23:00:00.000Z";[2018,12,31,23,5]     | "2018-12-31";[2018,12,31];7
                    local    | [2018,12,31,23,5,6,7]                            | [1,1,1,1,1,1,1,1]
                    month    | "2018-12";[2018,12];""                           | "2018-12-31";7
                    instant  | 1546297200;1546297200.25;-7;"1546297200"         | "2018-12-31";9223372036854775807
                    instant  | "2018-12-31T23:00:00.000+0000"                   | "2018-12-31T23:00:00";{"a":1}
                    offset   | 1546297200;"2018-12-31T23:00:00+0000"            | [2018,12,31]
                    zoned    | 1546297200.5;"2018-12-31T23:00:00+0000"          | "x"
                    duration | 90;1.5;-1.5;"PT1M";""                            | "90";true
                    list     | [1,true,"a"]                                     | "a"
                    map      | {"1":"a","1":"b"}                                | {"x":"a"}
                    gaps     | ["a",null]                                       | {}
                    holes    | {"M":null}                                       | {"L":null}
                    """)
    void bothReadTheSameValuesAndRefuseTheSame(String name, String accepted, String refused)
            throws Exception {
        for (var value : accepted.split(";", -1)) {
            assertThat(ours(name, value)).as(value).isPresent().isEqualTo(jacksons(name, value));
        }
        for (var value : refused.split(";", -1)) {
            assertThat(ours(name, value)).as(value).isEmpty().isEqualTo(jacksons(name, value));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "list|[null]",
                "map|{\"1\":null}",
                "ratio|\"NaN\"",
                "size|\"1\"",
                "count|\"null\"",
                "on|\"null\"",
                "date|[]"
            })
    void theListedExceptionsAreRefused(String name, String value) throws Exception {
        assertThat(jacksons(name, value)).isPresent();
        assertThat(ours(name, value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    offset | "2018-12-31T23:00:00+01:00" | 2018-12-31T23:00+01:00 | 2018-12-31T22:00Z
                    zoned  | "2018-12-31T23:00:00+01:00" | 2018-12-31T23:00+01:00 | 2018-12-31T22:00Z
                    list   | null                        | []                     | null
                    map    | null                        | {}                     | null
                    count  | "7.9"                       | 7                      | refused
                    size   | ""                          | null                   | refused
                    """)
    void theListedDifferencesAreReadAsTheManualSays(
            String name, String value, String here, String there) throws Exception {
        assertThat(ours(name, value)).contains(here);
        assertThat(jacksons(name, value).orElse("refused")).isEqualTo(there);
    }

    @Test
    void aNumberInAResponseIsNoTime() throws Exception {
        var problems = new Problems();
        JsonReader.readAnswer(json("instant", "7"), shop.codec("shop.Shop", "ALL"), problems);

        assertThat(problems.count()).isOne();
    }

    private static Optional<String> ours(String name, String value) throws Exception {
        var problems = new Problems();
        var all =
                JsonReader.read(json(name, value), "all", shop.codec("shop.Shop", "ALL"), problems);
        assertThat(problems.list()).allMatch(each -> each.name().startsWith("all." + name));
        return problems.count() == 0 ? component(all, name) : Optional.empty();
    }

    private static Optional<String> jacksons(String name, String value) throws Exception {
        try {
            return component(
                    JACKSON.readValue(json(name, value), shop.type("shop.Shop$All")), name);
        } catch (JsonProcessingException refused) {
            return Optional.empty();
        }
    }

    private static Optional<String> component(Object all, String name) throws Exception {
        return Optional.of(String.valueOf(all.getClass().getMethod(name).invoke(all)));
    }

    private static byte[] json(String name, String value) {
        return ("{\"" + name + "\":" + value + "}").getBytes(UTF_8);
    }
}
