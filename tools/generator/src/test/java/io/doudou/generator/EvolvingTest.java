package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** How generated codecs handle unknown enum constants and numbers in strings. */
class EvolvingTest {

    private static final String ORDERS =
            """
            [{"id": 1, "color": "RED", "size": "SMALL", "colors": [], "named": {}},
             {"id": 2, "color": "BLUE", "size": "HUGE", "colors": ["RED", "BLUE", "GREEN"],
              "named": {"a": "BLUE", "b": "RED"}}]
            """;

    @TempDir static Path output;
    private static Compiled compiled;

    private final Problems problems = new Problems();

    @BeforeAll
    static void compile() throws Exception {
        compiled = Compiled.good("evolving", output);
    }

    private static JsonCodec<Object> codec(String name) throws ReflectiveOperationException {
        return compiled.codec("evolving.EvolvingService", name);
    }

    private static byte[] bytes(String json) {
        return json.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void anUnknownConstantInAResponseIsRefusedUnlessTheEnumHasOneForIt() throws Exception {
        JsonReader.readAnswer(bytes(ORDERS), codec("LIST_OF_ORDER"), problems);

        assertThat(problems.list())
                .extracting(Problem::name)
                .containsExactly("answer[1].color", "answer[1].colors[1]", "answer[1].named.a");
        assertThat(problems.list().getFirst().detail()).contains("RED, GREEN", "@IfUnknown");
    }

    @Test
    void aWrongConstantInARequestIsRefusedUnlessTheEnumHasOneForIt() throws Exception {
        JsonReader.read(bytes(ORDERS), "orders", codec("LIST_OF_ORDER"), problems);
        assertThat(problems.list())
                .extracting(Problem::name)
                .containsExactly("orders[1].color", "orders[1].colors[1]", "orders[1].named.a");
    }

    @Test
    void numbersAreWrittenAsTextsAndReadInBothForms() throws Exception {
        var json =
                "{\"id\":\"9007199254740993\",\"balance\":\"0.10\",\"owners\":[\"1\",\"2\"],"
                        + "\"parent\":\"3\",\"next\":\"4\",\"plain\":5}";
        var codec = codec("ACCOUNT");
        var account = JsonReader.read(bytes(json), "account", codec, problems);
        assertThat(new String(JsonWriter.write(codec, account), StandardCharsets.UTF_8))
                .isEqualTo(json);
        var plain = json.replaceAll("\"([0-9.]+)\"", "$1");
        assertThat(JsonReader.read(bytes(plain), "account", codec, problems)).isEqualTo(account);
        assertThat(problems.list()).isEmpty();
    }

    @Test
    void aTextThatIsNoNumberIsRefusedAndAPlainNumberHasNoQuotationMarks() throws Exception {
        var json =
                "{\"id\":\"x\",\"balance\":\"1,5\",\"owners\":[\"\"],\"parent\":null,"
                        + "\"next\":null,\"plain\":\"5\"}";
        JsonReader.read(bytes(json), "account", codec("ACCOUNT"), problems);
        assertThat(problems.list())
                .extracting(Problem::name)
                .containsExactly(
                        "account.id", "account.balance", "account.owners[0]", "account.plain");
        assertThat(problems.list().getLast().detail())
                .isEqualTo("must be a 64-bit integer, without quotes");
    }
}
