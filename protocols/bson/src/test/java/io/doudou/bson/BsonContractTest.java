package io.doudou.bson;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.testkit.CodecContract;

import org.bson.BsonBinary;
import org.bson.BsonBinaryWriter;
import org.bson.BsonBinaryWriterSettings;
import org.bson.BsonWriterSettings;
import org.bson.RawBsonDocument;
import org.bson.io.BasicOutputBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** BSON can encode every message type. */
class BsonContractTest extends CodecContract {

    @Override
    protected Codec codec() {
        return Bson.PLAIN;
    }

    @Override
    protected byte[] nested(int depth) {
        return written(out -> {
            for (int i = 0; i < depth; i++) {
                out.writeStartDocument();
                out.writeStartArray("children");
            }
            for (int i = 0; i < depth; i++) {
                out.writeEndArray();
                out.writeEndDocument();
            }
        });
    }

    @Override
    protected byte[] emptyMembers(int count) {
        return written(out -> {
            out.writeStartDocument();
            out.writeStartArray("all");
            for (int i = 0; i < count; i++) {
                out.writeStartDocument();
                out.writeEndDocument();
            }
            out.writeEndArray();
            out.writeEndDocument();
        });
    }

    private static byte[] written(Consumer<BsonBinaryWriter> message) {
        try (var buffer = new BasicOutputBuffer();
                var out =
                        new BsonBinaryWriter(
                                new BsonWriterSettings(Integer.MAX_VALUE),
                                new BsonBinaryWriterSettings(),
                                buffer)) {
            message.accept(out);
            return buffer.toByteArray();
        }
    }

    @Test
    void aMessageIsADocumentWithTheMembersOfItsJson() {
        var message = codec().fromJson(request("ONE STRING name"), json());

        assertThat(new RawBsonDocument(message).toJson()).isEqualTo("{\"name\": \"John\"}");
    }

    @Test
    void numbersInQuotationMarksAreWrittenLikeOthers() {
        var shape = request("ONE INT64 id", "ONE DECIMAL price");
        var quoted = "{\"id\":\"9007199254740993\",\"price\":\"1.50\"}";
        var plain = "{\"id\":9007199254740993,\"price\":1.50}";

        assertThat(codec().fromJson(shape, quoted.getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(codec().fromJson(shape, plain.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void goStringsAsBytesUnderCapitalizedNamesAreRead() {
        var text = new BsonBinary("John".getBytes(StandardCharsets.UTF_8));
        var bytes =
                written(out -> {
                    out.writeStartDocument();
                    out.writeBinaryData("Name", text);
                    out.writeEndDocument();
                });

        var shape = request("ONE STRING name");
        assertThat(codec().toJson(shape, bytes)).isEqualTo(json());
    }

    private static byte[] json() {
        return "{\"name\":\"John\"}".getBytes(StandardCharsets.US_ASCII);
    }

    private static MessageShape request(String... fields) {
        var shapes = ServiceShapes.of("shop").record("Request", fields);
        shapes.procedure("Call", "Request", "Request");
        return shapes.build().procedure("Call").orElseThrow().request();
    }
}
