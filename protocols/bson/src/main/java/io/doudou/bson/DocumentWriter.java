package io.doudou.bson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.WellKnownShapes;
import io.doudou.codec.WellKnownShapes.Alternative;
import io.doudou.codec.binary.LostFields;

import org.bson.BsonBinary;
import org.bson.BsonBinaryWriter;
import org.bson.BsonSerializationException;
import org.bson.io.BasicOutputBuffer;

import java.io.IOException;
import java.math.BigDecimal;

/** Writes the JSON of one message as BSON. Not thread-safe. */
final class DocumentWriter {

    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonParser in;
    private final BsonBinaryWriter out;
    private final boolean isForGo;

    private DocumentWriter(JsonParser in, BsonBinaryWriter out, boolean isForGo) {
        this.in = in;
        this.out = out;
        this.isForGo = isForGo;
    }

    static byte[] message(MessageShape shape, byte[] json, boolean isForGo) {
        try (var in = FACTORY.createParser(json);
                var buffer = new BasicOutputBuffer();
                var out = new BsonBinaryWriter(buffer)) {
            in.nextToken();
            new DocumentWriter(in, out, isForGo).whole(shape);
            if (in.nextToken() != null) {
                throw new IllegalArgumentException("the JSON has trailing data");
            }
            return buffer.toByteArray();
        } catch (IOException | BsonSerializationException broken) {
            throw new IllegalArgumentException(broken.getMessage(), broken);
        }
    }

    private void whole(MessageShape shape) throws IOException {
        if (Bson.isDocument(shape)) {
            message(shape);
        } else {
            out.writeStartDocument();
            out.writeName(Bson.VALUE);
            message(shape);
            out.writeEndDocument();
        }
    }

    private void message(MessageShape shape) throws IOException {
        if (WellKnownShapes.isValue(shape)) {
            field(alternative().in(shape));
            return;
        }
        switch (shape.form()) {
            case RECORD -> {
                expect(JsonToken.START_OBJECT);
                out.writeStartDocument();
                members(shape);
            }
            case CHOICE -> members(chosen(shape).message());
            case ONEOF -> {
                var field = chosen(shape);
                expectName(MessageShape.VALUE_NAME);
                out.writeName(MessageShape.VALUE_NAME);
                field(field);
                in.nextToken();
                expect(JsonToken.END_OBJECT);
                out.writeEndDocument();
            }
            case VALUE -> field(shape.fields().getFirst());
            case TIMESTAMP, DURATION -> out.writeString(text());
        }
    }

    private Alternative alternative() {
        return switch (in.currentToken()) {
            case START_OBJECT -> Alternative.STRUCT;
            case START_ARRAY -> Alternative.LIST;
            case VALUE_STRING -> Alternative.STRING;
            case VALUE_TRUE, VALUE_FALSE -> Alternative.BOOLEAN;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> Alternative.NUMBER;
            case null, default -> Alternative.NULL;
        };
    }

    /** Begins a document with the discriminator, which this framework writes first. */
    private FieldShape chosen(MessageShape shape) throws IOException {
        expect(JsonToken.START_OBJECT);
        expectName(shape.discriminator());
        var field = shape.field(text());
        if (field == null) {
            throw new IllegalArgumentException(shape + " has no " + in.getText());
        }
        out.writeStartDocument();
        out.writeString(shape.discriminator(), field.name());
        return field;
    }

    /** Writes the remaining members of an object, and ends the document. */
    private void members(MessageShape shape) throws IOException {
        for (var name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            var field = shape.field(name);
            if (field == null) {
                in.skipChildren();
                LostFields.notWritten(shape, name, "BSON");
            } else {
                out.writeName(isForGo ? exported(name) : name);
                field(field);
            }
        }
        out.writeEndDocument();
    }

    /** Go exports only capitalized fields. */
    private static String exported(String name) {
        return name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private void field(FieldShape field) throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            out.writeNull();
            return;
        }
        switch (field.cardinality()) {
            case ONE, OPTIONAL -> one(field);
            case MANY, OPTIONAL_MANY -> many(field);
            case MAP, OPTIONAL_MAP -> map(field);
        }
    }

    private void many(FieldShape field) throws IOException {
        expect(JsonToken.START_ARRAY);
        out.writeStartArray();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            one(field);
        }
        out.writeEndArray();
    }

    private void map(FieldShape field) throws IOException {
        expect(JsonToken.START_OBJECT);
        out.writeStartDocument();
        for (var key = in.nextFieldName(); key != null; key = in.nextFieldName()) {
            in.nextToken();
            out.writeName(key);
            one(field);
        }
        out.writeEndDocument();
    }

    private void one(FieldShape field) throws IOException {
        switch (field.kind()) {
            case BOOL -> {
                if (!in.currentToken().isBoolean()) {
                    throw unexpected("true or false");
                }
                out.writeBoolean(in.getBooleanValue());
            }
            case INT32, SINT32, SFIXED32 -> out.writeInt32(Math.toIntExact(whole()));
            case INT64, UINT32, UINT64, SINT64, FIXED32, FIXED64, SFIXED64 ->
                    out.writeInt64(whole());
            case FLOAT, DOUBLE -> {
                expectNumber();
                out.writeDouble(in.getDoubleValue());
            }
            case DECIMAL -> out.writeString(decimal());
            case ENUM -> constant(field, text());
            case STRING, TEXT -> out.writeString(text());
            case BYTES -> {
                expect(JsonToken.VALUE_STRING);
                out.writeBinaryData(new BsonBinary(in.getBinaryValue()));
            }
            case MESSAGE -> message(field.message());
        }
    }

    private void constant(FieldShape field, String name) {
        if (!isForGo) {
            out.writeString(name);
            return;
        }
        out.writeInt32(field.enumeration().parse(name));
    }

    /** Reads an integer, also in quotation marks, as browsers need for 64 bits. */
    private long whole() throws IOException {
        if (in.currentToken() == JsonToken.VALUE_STRING) {
            return Long.parseLong(in.getText());
        }
        expect(JsonToken.VALUE_NUMBER_INT);
        return in.getLongValue();
    }

    /** The text of a decimal number, also of one in quotation marks. */
    private String decimal() throws IOException {
        if (in.currentToken() == JsonToken.VALUE_STRING) {
            return new BigDecimal(in.getText()).toString();
        }
        expectNumber();
        return in.getText();
    }

    private String text() throws IOException {
        expect(JsonToken.VALUE_STRING);
        return in.getText();
    }

    private void expectNumber() {
        if (!in.currentToken().isNumeric()) {
            throw unexpected("a number");
        }
    }

    private void expectName(String name) throws IOException {
        if (!name.equals(in.nextFieldName())) {
            throw unexpected("the member " + name);
        }
        in.nextToken();
    }

    private void expect(JsonToken expected) {
        if (in.currentToken() != expected) {
            throw unexpected(expected.toString());
        }
    }

    private IllegalArgumentException unexpected(String expected) {
        return new IllegalArgumentException(
                "the JSON has " + in.currentToken() + " where " + expected + " must be");
    }
}
