package io.doudou.codec.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

class TreeParserTest {

    private static final int DEPTH_MAX = 3;
    private static final String NUMBERS = "[1e3,1.5e1,-0,1.10,0.12345678901234567890123]";

    private final TreeParser strict = TreeParser.strict(DEPTH_MAX);
    private final TreeParser lenient = TreeParser.lenient();
    private final TreeParser normalizing = TreeParser.normalizing(DEPTH_MAX);

    @Test
    void aDocumentIsPrintedAsItWasRead() throws IOException {
        var json = "{\"b\":[true,false,null],\"a\":{\"ü\":\"\\n\"}}";

        assertThat(strict.parse(json.getBytes(UTF_8)).compact()).isEqualTo(json);
    }

    @Test
    void numbersStayAsTheyAreWritten() throws IOException {
        assertThat(strict.parse(NUMBERS).compact()).isEqualTo(NUMBERS);
        assertThat(lenient.parse(NUMBERS).compact()).isEqualTo(NUMBERS);
    }

    @Test
    void normalizedNumbersLoseNoDigit() throws IOException {
        assertThat(normalizing.parse(NUMBERS).compact())
                .isEqualTo("[1E+3,15,0,1.10,0.12345678901234567890123]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":null,\"a\":2}", "{\"a\":2} 3"})
    void onlyTheStrictParserRefusesDuplicatesAndTrailingData(String json) throws IOException {
        assertRefused(strict, json);
        assertThat(lenient.parse(json).compact()).isEqualTo("{\"a\":2}");
        assertThat(normalizing.parse(json).compact()).isEqualTo("{\"a\":2}");
    }

    @Test
    void nestingIsLimited() throws IOException {
        for (var parser : List.of(strict, normalizing)) {
            assertThat(parser.parse(nested(DEPTH_MAX)).elements()).hasSize(1);
            assertRefused(parser, nested(DEPTH_MAX + 1));
        }
        assertRefused(lenient, nested(TreeParser.DEPTH_DEFAULT + 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "[1", "{\"a\"}", "[1e99999999999]"})
    void aBrokenDocumentIsRefused(String json) {
        assertRefused(normalizing, json);
    }

    @Test
    void aFailureHasItsLineAndAReasonWithoutIt() {
        assertThatExceptionOfType(MalformedJsonException.class)
                .isThrownBy(() -> lenient.parse("[\n1,\n?]"))
                .satisfies(failure -> {
                    assertThat(failure.line()).isEqualTo(3);
                    assertThat(failure.reason()).contains("'?'").doesNotContain("line");
                });
    }

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    private static void assertRefused(TreeParser parser, String json) {
        assertThatExceptionOfType(MalformedJsonException.class)
                .isThrownBy(() -> parser.parse(json));
    }
}
