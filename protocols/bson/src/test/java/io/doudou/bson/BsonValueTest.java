package io.doudou.bson;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.WellKnownShapes;

import org.bson.RawBsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@code google.protobuf.Value} is the BSON of its content. */
class BsonValueTest {

    @ParameterizedTest
    @ValueSource(strings = {"null", "1.5", "\"a\"", "{\"a\":[null,true,{},[2.5]],\"b\":null}"})
    void aValueKeepsItsStructure(String json) {
        var shape = WellKnownShapes.named(WellKnownShapes.VALUE).orElseThrow();

        var bytes = Bson.PLAIN.fromJson(shape, json.getBytes(UTF_8));

        assertThat(new RawBsonDocument(bytes).toJson())
                .isEqualToIgnoringWhitespace("{\"value\":" + json + "}");
        assertThat(Bson.PLAIN.toJson(shape, bytes)).asString(UTF_8).isEqualTo(json);
    }
}
