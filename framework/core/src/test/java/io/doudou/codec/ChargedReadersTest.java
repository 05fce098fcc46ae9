package io.doudou.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.binary.Encodings;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;

/** Readers charge what they build, and build nothing once a collection is certainly invalid. */
class ChargedReadersTest {

    private static final JsonFields FIELDS = JsonFields.none().optional("name");
    private static final MessageShape ROWS =
            ServiceShapes.of("test")
                    .record("Row")
                    .field("name", Cardinality.OPTIONAL, FieldKind.STRING)
                    .value("Rows")
                    .field("value", Cardinality.MANY, "Row")
                    .build()
                    .message("Rows");
    private static final String RULE = "must have at most 100 elements";

    private final DecodingBudget budget = new DecodingBudget(1 << 20, Duration.ZERO);
    private final Problems problems = new Problems();
    private int rowsBuilt;

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "\"\"", "0.1", "1000", "{\"x\":1}"})
    void tooManyValuesOfAnyTypeAreRefused(String value) {
        assertTooLarge(() -> JsonReader.read(list(value, 50_000), "", JsonReader::any, problems));
        assertTooLarge(() -> TreeParser.lenient().parse(list(value, 50_000)));
        assertTooLarge(() -> JsonParts.ofList(list(value, 50_000)));
    }

    @Test
    void tooManyRecordsAreRefusedInEveryEncodingAndFewerAreRead() throws Exception {
        var codec = codec(in -> in.list(this::row));
        for (var encoding :
                List.of(Encodings.protobuf(), Encodings.messagePack(), Encodings.protobufJson())) {
            var many = encoding.fromJson(ROWS, list("{}", 300_000));
            var fewer = encoding.fromJson(ROWS, list("{}", 10_000));
            assertTooLarge(() -> encoding.read(ROWS, many, "", codec, problems));
            assertTooLarge(() -> encoding.toJson(ROWS, many));
            assertThat(charged(() -> encoding.read(ROWS, fewer, "", codec, problems)))
                    .hasSize(10_000);
        }
    }

    @Test
    void aDocumentThatTheProgramReadsItselfIsNotCharged() {
        assertThat(
                        Decoding.within(
                                budget,
                                () ->
                                        JsonReader.read(
                                                list("{}", 50_000),
                                                "",
                                                codec(in -> in.list(this::row)),
                                                problems)))
                .hasSize(50_000);
    }

    @Test
    void alternativesThatWereOnlyTriedDoNotAddUp() throws Exception {
        var codec =
                codec(in ->
                        in.list(each ->
                                each.<String>fitting(
                                        "must fit", List.of(this::row, this::row, this::row))));
        assertThat(charged(() -> JsonReader.read(list("{}", 20_000), "", codec, problems)))
                .hasSize(20_000);
    }

    @Test
    void elementsBeyondTheMaximumSizeAreNotBuilt() {
        JsonReader.read(list("{}", 50_000), "rows", limited(), problems);
        assertThat(rowsBuilt).isEqualTo(101);
        assertThat(problems.list()).containsExactly(new Problem("rows", RULE));
    }

    @Test
    void protobufStopsAtTheMaximumSizeOnBothOfItsPaths() {
        var message = Encodings.protobuf().fromJson(ROWS, list("{}", 50_000));
        Encodings.protobuf().read(ROWS, message, "rows", limited(), problems);
        assertThat(rowsBuilt).isEqualTo(2 * 101);
        assertThat(problems.list()).containsExactly(new Problem("rows", RULE));
    }

    @Test
    void aListOfTheMaximumSizeAndLongerResponsesAndStoredValuesAreReadWhole() {
        var json = list("{}", 5_000);
        assertThat(JsonReader.read(list("{}" + " ".repeat(50), 100), "", limited(), problems))
                .hasSize(100);
        assertThat(JsonReader.readAnswer(json, limited(), problems)).hasSize(5_000);
        assertThat(JsonReader.readStored(json, "", limited(), problems)).hasSize(5_000);
        assertThat(problems.count()).isZero();
    }

    private JsonCodec<List<String>> limited() {
        return codec(in -> {
            var rows = in.atMost(100, RULE).list(this::row);
            in.check(rows.size() <= 100, RULE);
            return rows;
        });
    }

    private String row(JsonReader in) {
        rowsBuilt++;
        var name = "";
        var object = in.object(FIELDS);
        while (object.next() >= 0) {
            name = in.string();
        }
        return name;
    }

    private static JsonCodec<List<String>> codec(JsonCodec.Read<List<String>> read) {
        return JsonCodec.of(read, JsonWriter::any);
    }

    private static byte[] list(String value, int count) {
        return ("[" + (value + ",").repeat(count - 1) + value + "]").getBytes(UTF_8);
    }

    private void assertTooLarge(ScopedValue.CallableOp<Object, Exception> read) {
        assertThatThrownBy(() -> charged(read)).isEqualTo(DecodingBudget.tooLarge());
    }

    private <T> T charged(ScopedValue.CallableOp<T, Exception> read) throws Exception {
        return Decoding.within(budget, () -> Decoding.charged(read));
    }
}
