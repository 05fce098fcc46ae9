package io.doudou.codec.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.Cardinality;
import io.doudou.codec.Codec;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonReader;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Malformed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.SplittableRandom;

/** Conversion between the JSON of other languages and the JSON of generated code. */
class ProtobufJsonTest {

    private static final ServiceShapes SHAPES = shapes();

    private final Codec codec = Encodings.protobufJson();

    private static ServiceShapes shapes() {
        var shapes = ServiceShapes.of("shop").constants("ParcelState", "NEW", "", "SENT");
        shapes.duration("google.protobuf.Duration").timestamp("google.protobuf.Timestamp");
        shapes.value("google.protobuf.FieldMask")
                .field("paths", Cardinality.MANY, FieldKind.STRING);
        shapes.record("Card").field("number", Cardinality.ONE, FieldKind.STRING);
        shapes.oneof("Payment", "type")
                .at(4)
                .field("card", Cardinality.OPTIONAL, "Card")
                .field("giftCents", Cardinality.OPTIONAL, FieldKind.UINT64);
        shapes.record("Parcel")
                .field("orderId", Cardinality.ONE, FieldKind.INT64)
                .field("state", Cardinality.ONE, "ParcelState")
                .field("parts", Cardinality.MANY, FieldKind.STRING)
                .at(4)
                .field("payment", Cardinality.OPTIONAL, "Payment");
        shapes.record("Times")
                .field("length", Cardinality.OPTIONAL, "google.protobuf.Duration")
                .field("at", Cardinality.OPTIONAL, "google.protobuf.Timestamp")
                .field("mask", Cardinality.OPTIONAL, "google.protobuf.FieldMask")
                .field("size", Cardinality.OPTIONAL, FieldKind.FIXED64);
        shapes.choice("Pet", "type")
                .field("Cat", Cardinality.ONE, "Card")
                .field("Dog", Cardinality.ONE, "Card");
        shapes.record("Owner")
                .field("debt", Cardinality.OPTIONAL, FieldKind.DECIMAL)
                .field("picture", Cardinality.OPTIONAL, FieldKind.BYTES)
                .field("pets", Cardinality.OPTIONAL_MANY, "Pet");
        shapes.value("Ids").field("value", Cardinality.MANY, FieldKind.INT64);
        shapes.value("Marks").field("value", Cardinality.MAP, FieldKind.INT32);
        shapes.value("Wrapped").field("value", Cardinality.OPTIONAL, "Card");
        return shapes.procedure("Parcel", "Parcel", "Parcel")
                .procedure("Marks", "Marks", "Marks")
                .procedure("Wrapped", "Wrapped", "Wrapped")
                .procedure("Times", "Times", "Times")
                .procedure("Owner", "Owner", "Owner")
                .procedure("Ids", "Ids", "Ids")
                .build();
    }

    private static MessageShape shape(String name) {
        return SHAPES.procedure(name).orElseThrow().request();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private String read(String shape, String json) {
        return new String(codec.toJson(shape(shape), bytes(json)), UTF_8);
    }

    private String written(String shape, String json) {
        return new String(codec.fromJson(shape(shape), bytes(json)), UTF_8);
    }

    /** Compares two documents, ignoring the order of their members. */
    private static void assertAlike(String json, String other) {
        var parser = TreeParser.strict(JsonReader.DEPTH_MAX);
        try {
            assertThat(parser.parse(json)).isEqualTo(parser.parse(other));
        } catch (MalformedJsonException broken) {
            throw new AssertionError(broken);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'orderId':'7','state':2,'card':{'number':'4711'}}",
                "{'order_id':7,'state':'SENT','Payment':{'Card':{'number':'4711'}}}",
                "{'OrderId':7,'state':'PARCEL_STATE_SENT','parts':[],'card':{'Number':'4711'}}",
                "{'orderId':7,'state':'SENT','parts':[],"
                        + "'payment':{'type':'card','value':{'number':'4711'}}}"
            })
    void aMessageIsTheSameHoweverItsCallerNamesAndWritesItsFields(String json) {
        assertAlike(
                read("Parcel", json.replace('\'', '"')),
                "{\"orderId\":7,\"state\":\"SENT\",\"parts\":[],"
                        + "\"payment\":{\"type\":\"card\",\"value\":{\"number\":\"4711\"}}}");
    }

    @Test
    void nullListIsLeftToTheReaderWhichKnowsWhetherItMayBeEmpty() {
        assertAlike(
                read("Parcel", "{\"parts\":null}"),
                "{\"orderId\":0,\"state\":\"NEW\",\"parts\":null}");
    }

    @Test
    void omittedAndNullFieldsAreZero() {
        var zero = "{\"orderId\":0,\"state\":\"NEW\",\"parts\":[]}";
        assertThat(read("Parcel", "")).isEqualTo(zero);
        assertAlike(read("Parcel", "{\"orderId\":null,\"card\":null}"), zero);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Times | {'length':'1.5s'} | {'length':'PT1.5S'}",
                "Times | {'length':'-0.5s'} | {'length':'PT-0.5S'}",
                "Times | {'mask':'user.displayName,id'} | {'mask':['user.display_name','id']}",
                "Times | {'size':18446744073709551615} | {'size':-1}"
            })
    void durationsMasksAndUnsignedNumbersUseProtobufsMapping(String shape, String out, String in) {
        assertThat(read(shape, out.replace('\'', '"'))).isEqualTo(in.replace('\'', '"'));
        assertThat(written(shape, in.replace('\'', '"'))).isEqualTo(out.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Times | {'at':{'seconds':5}} | {'at':'1970-01-01T00:00:05Z'}",
                "Owner | {'debt':'1.50','picture':'-_8'} | {'debt':1.50,'picture':'+/8='}",
                "Owner | {'pets':[{'TypeOf':{'Cat':{'number':'1'}}},{'TypeOf':null}]} |"
                        + " {'pets':[{'type':'Cat','number':'1'},{}]}",
                "Owner | {'pets':[{'Cat':{'number':'1'}}]} |"
                        + " {'pets':[{'type':'Cat','number':'1'}]}",
                "Ids | {'value':['1','2']} | [1,2]",
                "Ids | {} | []",
                "Ids | [1] | [1]",
                "Ids | null | []",
                "Owner | {'pets':[{'number':'1','type':'Cat'}]} |"
                        + " {'pets':[{'number':'1','type':'Cat'}]}",
                "Marks | {'value':{'a':'1'}} | {'a':1}",
                "Marks | {'a':'1','value':'2'} | {'a':1,'value':2}",
                "Wrapped | {'value':{'number':null}} | {'number':''}",
                "Wrapped | {'number':'1'} | {'number':'1'}"
            })
    void typesThatAreTextsOrMessagesInProtobufAreUnderstood(String shape, String out, String in) {
        assertThat(read(shape, out.replace('\'', '"'))).isEqualTo(in.replace('\'', '"'));
    }

    @Test
    void oneofFieldsAreMembersOfTheEnclosingMessage() {
        var ours = "{\"orderId\":7,\"payment\":{\"type\":\"giftCents\",\"value\":-1}}";
        assertThat(written("Parcel", ours))
                .isEqualTo("{\"orderId\":7,\"giftCents\":18446744073709551615}");
        assertThat(written("Parcel", "{\"orderId\":7,\"payment\":null}"))
                .isEqualTo("{\"orderId\":7}");
    }

    /** Only the exact codec writes the forms that Go structs cannot read. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Owner | {'debt':1.50,'pets':[{'type':'Cat','number':'1'}]} |"
                        + " {'debt':'1.50','pets':[{'Cat':{'number':'1'}}]}",
                "Parcel | {'state':'SENT','payment':{'type':'card','value':{'number':'1'}}} |"
                        + " {'state':2,'card':{'number':'1'}}",
                "Ids | [1,2] | {'value':[1,2]}",
                "Wrapped | null | {'value':null}",
                "Times | {'mask':['user.display_name']} | {'mask':'user.displayName'}"
            })
    void theExactCodecWritesWhatProtobufLibrariesAccept(String shape, String in, String out) {
        var exact = Encodings.exactProtobufJson();
        var json = exact.fromJson(shape(shape), bytes(in.replace('\'', '"')));
        assertThat(new String(json, UTF_8)).isEqualTo(out.replace('\'', '"'));
        assertAlike(
                new String(exact.toJson(shape(shape), json), UTF_8),
                read(shape, in.replace('\'', '"')));
    }

    @Test
    void invalidValuesAreKeptForTheReaderToReport() {
        assertThat(read("Parcel", "{\"orderId\":\"seven\",\"state\":9,\"parts\":5}"))
                .isEqualTo("{\"orderId\":\"seven\",\"state\":\"9\",\"parts\":5}");
        assertThat(read("Parcel", "{\"orderId\":")).isEqualTo("{\"orderId\":");
        assertThat(read("Parcel", "{\"orderId\":1,\"orderId\":2}"))
                .startsWith("{\"orderId\":1,\"orderId\":2");
    }

    /** A message that was cut or changed is read, passed on unchanged, or refused as malformed. */
    @Test
    void noMutationOfAMessageFailsInAnotherWay() {
        var json =
                "{'orderId':'7','state':2,'card':{'number':'x'},'at':{'seconds':5},'length':'1s'}";
        for (var shape : List.of("Parcel", "Times", "Owner", "Ids", "Marks", "Wrapped")) {
            var random = new SplittableRandom(7);
            for (int i = 0; i < 5_000; i++) {
                var corrupted = bytes(json.replace('\'', '"'));
                corrupted[random.nextInt(corrupted.length)] = (byte) random.nextInt(256);
                var from = random.nextInt(corrupted.length);
                corrupted[from] = "{}[]\":,0null-".getBytes(UTF_8)[random.nextInt(12)];
                assertThat(codec.toJson(shape(shape), corrupted)).isNotNull();
            }
        }
        var far = "{\"at\":{\"seconds\":-9223372036854775808}}";
        assertThat(read("Times", far)).isEqualTo(far);
    }

    @Test
    void aFewBytesDoNotBecomeMegabytesOfZeros() {
        var shapes = ServiceShapes.of("").record("Wide");
        for (int i = 0; i < 1000; i++) {
            shapes.field("field" + i, Cardinality.ONE, FieldKind.INT64);
        }
        shapes.record("Many").field("all", Cardinality.MANY, "Wide");
        var many = shapes.procedure("Many", "Many", "Many").build().procedure("Many");
        var json = bytes("{\"all\":[" + "{},".repeat(1000) + "{}]}");
        assertThatThrownBy(() -> codec.toJson(many.orElseThrow().request(), json))
                .isInstanceOf(Malformed.class);
    }
}
