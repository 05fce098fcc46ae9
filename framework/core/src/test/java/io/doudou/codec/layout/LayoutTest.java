package io.doudou.codec.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Malformed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;

/** The fingerprints and descriptions of layouts. */
class LayoutTest {

    private final Layout empty = layout("Empty");

    @Test
    void theFingerprintDependsOnOrderNamesAndTypesButNotOnTheRecordsName() {
        assertThat(layout("A", "ONE INT32 x", "ONE INT32 y").fingerprint())
                .isEqualTo(layout("B", "ONE INT32 x", "ONE INT32 y").fingerprint())
                .isNotIn(
                        layout("A", "ONE INT32 y", "ONE INT32 x").fingerprint(),
                        layout("A", "ONE INT32 x", "ONE INT64 y").fingerprint(),
                        layout("A", "ONE INT32 x", "OPTIONAL INT32 y").fingerprint());
    }

    @Test
    void theMessagesOfProtoFilesAndOfEarlierGeneratorsHaveNone() {
        assertThat(Layout.of(message(ServiceShapes.of(""), "A", "ONE INT32 x"))).isEmpty();
    }

    @Test
    void aDescriptionKeepsAnyNameAndRecursion() {
        var stated =
                layout("Tree", "ONE STRING ä, +%\n", "MANY *Tree children")
                        .described()
                        .orElseThrow();

        var read = empty.requestOf(stated);

        assertThat(read.fields())
                .extracting(FieldShape::name)
                .containsExactly("ä, +%\n", "children");
        assertThat(read.fields().getLast().message()).isSameAs(read);
    }

    @Test
    void theFormatOfWaitingEventsIsRead() throws IOException {
        var read =
                empty.requestOf(
                        stated("0,0;RECORD,,1 ONE INT64 id,4 MANY 1 states;ENUM,OPEN,,PAID"));

        assertThat(read.fields()).hasToString("[1 id, 4 states]");
        assertThat(read.fields().getLast().enumeration().number("PAID")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0,0",
                "0,0;RECORD,,1 ONE 7 missing",
                "0,0;RECORD,,1 ONE ENUM bare",
                "0,0;RECORD,,1 ONE MESSAGE bare",
                "0,0;RECORD,,1 ONE 1 empty;ENUM",
                "0,0;RECORD,,1 ONE BOOL a,1 ONE BOOL b",
                "0,0;RECORD,,1 ONE BOOL a,2 ONE BOOL a",
                "0,0;RECORD,,536870912 ONE BOOL a",
                "0,0;VALUE,",
                "0,0;VALUE,,1 ONE 0 itself",
                "0,0;CHOICE,type,1 ONE BOOL a",
                "0,0;TIMESTAMP,"
            })
    void aDescriptionOfNoJavaTypeIsRefused(String text) {
        assertThatThrownBy(() -> empty.requestOf(stated(text))).isInstanceOf(Malformed.class);
    }

    @Test
    void aDescriptionThatIsTooLargeDamagedOrMissingIsRefused() throws IOException {
        var fields =
                IntStream.rangeClosed(1, LayoutText.FIELDS_MAX + 1)
                        .mapToObj(i -> i + " ONE BOOL f" + i)
                        .collect(Collectors.joining(","));
        var longName = "1 ONE BOOL " + "a".repeat(LayoutText.CHARS_MAX);

        for (var stated :
                new String[] {
                    stated("0,0;RECORD,," + fields),
                    stated("0,0;RECORD,," + longName),
                    "0 AAAA",
                    "0 ?",
                    "0"
                }) {
            assertThatThrownBy(() -> empty.requestOf(stated)).isInstanceOf(Malformed.class);
        }
    }

    private static String stated(String lines) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(bytes)) {
            out.write(lines.replace(';', '\n').getBytes(StandardCharsets.UTF_8));
        }
        return "0 " + Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static Layout layout(String name, String... fields) {
        return Layout.of(message(ServiceShapes.of("").fromJava(), name, fields)).orElseThrow();
    }

    private static MessageShape message(
            ServiceShapes.Builder shapes, String name, String... fields) {
        return shapes.record(name, fields).topic("t", name).build().topic("t").orElseThrow();
    }
}
