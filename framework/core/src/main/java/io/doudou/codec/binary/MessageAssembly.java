package io.doudou.codec.binary;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.doudou.api.Internal;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.fault.Fault;
import io.doudou.fault.Problem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Assembles a message in protobuf's JSON from the body, path and query of a request. The body is
 * copied without building objects, which could be much larger than it. Not thread-safe.
 */
@Internal
public final class MessageAssembly {

    /** The most names in the path of a field; a recursive message has paths of any length. */
    private static final int DEPTH_MAX = 32;

    private final MessageShape shape;
    private final Part root = new Part();

    public MessageAssembly(MessageShape shape) {
        this.shape = shape;
    }

    /** The message, or one of its fields. */
    private static final class Part {
        private final Map<FieldShape, Part> fields = new LinkedHashMap<>();
        private final List<String> texts = new ArrayList<>();
        private byte[] json = new byte[0];
        private boolean isBound;
    }

    /** Sets the JSON of a field, or of the whole message for {@code *}; it may be empty. */
    public void body(String field, byte[] json) {
        var part = field.equals("*") ? root : part(known(field));
        part.json = json;
        part.isBound = true;
    }

    /** The message in a field, or the whole one for {@code *}; empty if it holds other values. */
    public Optional<MessageShape> message(String field) {
        return field.equals("*")
                ? Optional.of(shape)
                : Optional.of(known(field).getLast())
                        .filter(MessageAssembly::hasFields)
                        .map(FieldShape::message);
    }

    /** Sets a field, such as {@code room.name}, whatever the body and the query say. */
    public void path(String field, String text) {
        var part = part(known(field));
        part.texts.add(text);
        part.isBound = true;
    }

    /**
     * Adds a value, unless its name is no field, or one that the body or the path sets.
     *
     * @throws Fault 400 when the field cannot take it
     */
    public void query(String name, String text) {
        var path = resolve(name);
        if (path.isEmpty() || isBound(path)) {
            return;
        }
        var texts = part(path).texts;
        if (!texts.isEmpty() && !path.getLast().isRepeated() && !isMask(path.getLast())) {
            throw invalid(path, "must appear only once");
        }
        texts.add(text);
    }

    /**
     * Returns the message.
     *
     * @throws Fault 400 when the body is not JSON
     */
    public byte[] json() {
        try {
            return JsonWriter.write((out, part) -> message(shape, part, out), root);
        } catch (IllegalArgumentException noJson) {
            throw new Fault(
                    400,
                    "body.malformed",
                    "The body must be one JSON value of the type that this route takes.");
        }
    }

    private List<FieldShape> known(String field) {
        var path = resolve(field);
        if (path.isEmpty()) {
            throw new IllegalArgumentException(
                    shape + " has no field " + field + ": correct the HTTP rule");
        }
        return path;
    }

    /** The fields along a dotted name; empty if one is unknown. */
    private List<FieldShape> resolve(String name) {
        var path = new ArrayList<FieldShape>();
        for (var word : name.split("[.\\[]", DEPTH_MAX + 1)) {
            if (!path.isEmpty() && (!hasFields(path.getLast()) || path.size() == DEPTH_MAX)) {
                throw invalid(path, "has no parts that a query can set");
            }
            var field = field(path.isEmpty() ? shape : path.getLast().message(), word);
            if (field == null) {
                return List.of();
            }
            path.add(field);
        }
        return Collections.unmodifiableList(path);
    }

    private static @Nullable FieldShape field(MessageShape message, String name) {
        var found = JsonNames.of(message).find(name);
        if (found == null) {
            return null;
        }
        return found.chosen() != null ? found.chosen() : message.fields().get(found.index());
    }

    private static boolean hasFields(FieldShape field) {
        return field.kind() == FieldKind.MESSAGE
                && !field.isRepeated()
                && !field.isMap()
                && !field.isOneof();
    }

    private static boolean isMask(FieldShape field) {
        return !field.isRepeated() && unwrapped(field).isRepeated();
    }

    private static FieldShape unwrapped(FieldShape field) {
        return field.kind() == FieldKind.MESSAGE
                        && field.message().form() == MessageShape.Form.VALUE
                ? field.message().fields().getFirst()
                : field;
    }

    private static Fault invalid(List<FieldShape> path, String detail) {
        var name = path.stream().map(FieldShape::name).collect(Collectors.joining("."));
        return Fault.invalid(List.of(new Problem(name, detail)));
    }

    private boolean isBound(List<FieldShape> path) {
        var part = root;
        for (int i = 0; i < path.size() && part != null && !part.isBound; i++) {
            part = part.fields.get(path.get(i));
        }
        return part != null && part.isBound;
    }

    private Part part(List<FieldShape> path) {
        var part = root;
        for (var field : path) {
            part = part.fields.computeIfAbsent(field, _ -> new Part());
        }
        return part;
    }

    private static void message(MessageShape message, Part part, JsonWriter out) {
        if (part.fields.isEmpty() && part.json.length > 0) {
            copy(part.json, out);
            return;
        }
        out.beginObject();
        if (part.json.length > 0) {
            read(part.json, in -> members(message, part, in, out));
        }
        part.fields.forEach((field, inner) -> member(field, inner, out));
        out.endObject();
    }

    /** Copies the members of a body, except those that are written with their replacements. */
    private static void members(MessageShape message, Part part, JsonParser in, JsonWriter out)
            throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        JsonInput.expect(in, JsonToken.START_OBJECT);
        for (var name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            var value = value(part.json, in);
            var replaced = part.fields.get(field(message, name));
            if (replaced == null) {
                out.name(name);
                out.raw(value);
            } else {
                replaced.json = value;
            }
        }
    }

    private static void member(FieldShape field, Part part, JsonWriter out) {
        if (part.texts.isEmpty() && part.fields.isEmpty() && part.json.length == 0) {
            return;
        }
        out.name(field.name());
        if (!part.fields.isEmpty()) {
            message(field.message(), part, out);
        } else if (part.texts.isEmpty()) {
            copy(part.json, out);
        } else if (field.isRepeated()) {
            out.beginList();
            part.texts.forEach(each -> text(field, each, out));
            out.endList();
        } else {
            text(field, String.join(",", part.texts), out);
        }
    }

    /** Protobuf's JSON takes all other values as strings. */
    private static void text(FieldShape field, String text, JsonWriter out) {
        var kind = unwrapped(field).kind();
        if (kind == FieldKind.BOOL && (text.equals("true") || text.equals("false"))) {
            out.value(text.equals("true"));
        } else if (kind == FieldKind.ENUM && text.matches("-?[0-9]{1,10}")) {
            out.value(Long.parseLong(text));
        } else {
            out.value(text);
        }
    }

    private static void copy(byte[] json, JsonWriter out) {
        read(json, in -> out.raw(value(json, in)));
    }

    /** Refuses trailing text, which could else set fields outside the body. */
    private static void read(byte[] json, JsonInput.Reading reading) {
        JsonInput.read(
                json,
                in -> {
                    if (in.currentToken() == null
                            || in.currentTokenLocation().getByteOffset() < 0) {
                        throw new IllegalArgumentException("no value in UTF-8");
                    }
                    reading.read(in);
                    if (in.nextToken() != null) {
                        throw new IllegalArgumentException("trailing data");
                    }
                });
    }

    private static byte[] value(byte[] json, JsonParser in) throws IOException {
        if (in.currentToken().isScalarValue() && in.currentToken() != JsonToken.VALUE_STRING) {
            return in.getText().getBytes(StandardCharsets.US_ASCII);
        }
        int start = (int) in.currentTokenLocation().getByteOffset();
        in.skipChildren().finishToken();
        return Arrays.copyOfRange(json, start, (int) in.currentLocation().getByteOffset());
    }
}
