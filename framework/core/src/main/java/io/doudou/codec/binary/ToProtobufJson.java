package io.doudou.codec.binary;

import io.doudou.codec.EnumShape;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.UnknownFields;
import io.doudou.codec.WellKnownShapes;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the JSON of generated code to protobuf's JSON mapping, where the two differ: for a
 * {@code oneof}, a duration, a field mask, and unsigned integers beyond the range of a {@code
 * long}. Not thread-safe.
 */
final class ToProtobufJson {

    private static final String FIELD_MASK = "google.protobuf.FieldMask";
    private static final Pattern UNDERSCORE = Pattern.compile("_([a-z])");
    private static final int NANO_DIGITS = 9;
    private static final TreeParser PARSER = TreeParser.strict(JsonReader.DEPTH_MAX);

    private final JsonWriter out;
    private final boolean isExact;
    private int anyDepth;

    private ToProtobufJson(JsonWriter out, boolean isExact) {
        this.out = out;
        this.isExact = isExact;
    }

    /** Whether the JSON of a message can differ; computed once. */
    static boolean isNeeded(MessageShape shape) {
        return shape.derived(Need.class, message -> new Need(differs(message, new HashSet<>())))
                .isNeeded();
    }

    /** Whether the JSON may have unknown fields, a member that protobuf's libraries reject. */
    static boolean hasUnknownFields(MessageShape shape, byte[] json) {
        return (shape.keepsUnknownFields() || !shape.isFromJava())
                && new String(json, StandardCharsets.ISO_8859_1).contains(UnknownFields.MEMBER);
    }

    private record Need(boolean isNeeded) {}

    private static boolean differs(MessageShape shape, Set<MessageShape> seen) {
        return switch (shape.form()) {
            case ONEOF, DURATION -> true;
            case TIMESTAMP -> false;
            case RECORD, CHOICE, VALUE ->
                    shape.name().equals(FIELD_MASK)
                            || (seen.add(shape)
                                    && shape.fields().stream()
                                            .anyMatch(field -> differs(field, seen)));
        };
    }

    private static boolean differs(FieldShape field, Set<MessageShape> seen) {
        if (field.isMap() && MapKeys.isUnsigned(field.keyKind())) {
            return true;
        }
        return switch (field.kind()) {
            case UINT64, FIXED64 -> true;
            case ENUM -> field.enumeration().isOpen();
            case MESSAGE -> differs(field.message(), seen);
            default -> false;
        };
    }

    /**
     * Converts the JSON of one message.
     *
     * @param isExact whether to follow protobuf's libraries even where Go structs expect another
     *     form
     * @throws IllegalArgumentException when {@code json} is not JSON
     */
    static byte[] message(MessageShape shape, byte[] json, boolean isExact) {
        return JsonWriter.write(
                (out, read) -> new ToProtobufJson(out, isExact).message(shape, read), parse(json));
    }

    private static Json parse(byte[] json) {
        StrictText.of(json, 0, json.length);
        try {
            return PARSER.parse(json);
        } catch (MalformedJsonException broken) {
            throw new IllegalArgumentException("no JSON: " + broken.getMessage(), broken);
        }
    }

    private void message(MessageShape shape, Json node) {
        if (WellKnownShapes.isJson(shape)) {
            unchanged(node);
            return;
        }
        if (isExact && AnyJson.isAny(shape)) {
            any(shape, node);
            return;
        }
        switch (shape.form()) {
            case RECORD -> record(shape, node);
            case CHOICE -> choice(shape, node);
            case VALUE -> bareValue(shape, node);
            case DURATION -> duration(node);
            case ONEOF, TIMESTAMP -> unchanged(node);
        }
    }

    private void any(MessageShape any, Json node) {
        var url = node.at(AnyJson.TYPE_URL) instanceof Json.Text(var text) ? text : "";
        var bytes =
                Base64.getDecoder()
                        .decode(node.at(AnyJson.VALUE) instanceof Json.Text(var text) ? text : "");
        out.beginObject();
        if (!url.isEmpty() || bytes.length > 0) {
            out.name(AnyJson.TYPE);
            out.value(url);
            packed(AnyJson.packed(any, url, anyDepth, IllegalArgumentException::new), bytes);
        }
        out.endObject();
    }

    private void packed(MessageShape shape, byte[] bytes) {
        var content = parse(ProtobufReader.json(shape, bytes));
        anyDepth++;
        if (AnyJson.isWrapped(shape)) {
            out.name(AnyJson.VALUE);
            message(shape, content);
        } else {
            content.members().forEach((name, value) -> member(shape, name, value));
        }
        anyDepth--;
    }

    private void record(MessageShape shape, Json node) {
        if (node instanceof Json.Members) {
            out.beginObject();
            node.members().forEach((name, value) -> member(shape, name, value));
            out.endObject();
        } else {
            unchanged(node);
        }
    }

    private void member(MessageShape shape, String name, Json value) {
        var field = shape.field(name);
        if (shape.keepsUnknownFields() && name.equals(UnknownFields.MEMBER)) {
            LostFields.notWritten(shape, name, "protobuf's JSON");
        } else if (field == null) {
            unknown(name, value);
        } else if (field.isOneof()) {
            oneof(field.message(), value);
        } else {
            out.name(name);
            field(field, value);
        }
    }

    /**
     * Writes a member that is not a field, such as a discriminator, except in exact mode:
     * protobuf's libraries reject it.
     */
    private void unknown(String name, Json value) {
        if (!isExact) {
            out.name(name);
            unchanged(value);
        }
    }

    /** Writes the chosen field of a {@code oneof}, if any, among the outer fields. */
    private void oneof(MessageShape shape, Json node) {
        if (node instanceof Json.Members) {
            var chosen = shape.field(node.at(shape.discriminator()).toString());
            if (chosen == null) {
                throw new IllegalArgumentException(shape + " must say which field it is");
            }
            out.name(chosen.name());
            one(chosen, node.at(MessageShape.VALUE_NAME));
        }
    }

    private void choice(MessageShape shape, Json node) {
        var chosen =
                node instanceof Json.Members
                        ? shape.field(node.at(shape.discriminator()).toString())
                        : null;
        if (chosen == null) {
            unchanged(node);
        } else if (isExact) {
            out.beginObject();
            out.name(chosen.name());
            record(chosen.message(), node);
            out.endObject();
        } else {
            record(chosen.message(), node);
        }
    }

    private void bareValue(MessageShape shape, Json node) {
        if (shape.name().equals(FIELD_MASK) && node instanceof Json.Elements(var paths)) {
            out.value(paths.stream().map(ToProtobufJson::path).collect(Collectors.joining(",")));
        } else if (isExact && !shape.name().startsWith(WellKnownShapes.PREFIX)) {
            out.beginObject();
            out.name(shape.fields().getFirst().name());
            field(shape.fields().getFirst(), node);
            out.endObject();
        } else {
            field(shape.fields().getFirst(), node);
        }
    }

    private static String path(Json path) {
        return UNDERSCORE
                .matcher(path.toString())
                .replaceAll(found -> found.group(1).toUpperCase(java.util.Locale.ROOT));
    }

    private void field(FieldShape field, Json node) {
        if (field.isRepeated() && node instanceof Json.Elements(var list)) {
            out.beginList();
            list.forEach(each -> one(field, each));
            out.endList();
        } else if (field.isMap() && node instanceof Json.Members) {
            out.beginObject();
            node.members()
                    .forEach((key, value) -> {
                        out.name(MapKeys.toProtobufJson(field.keyKind(), key));
                        one(field, value);
                    });
            out.endObject();
        } else {
            one(field, node);
        }
    }

    private void one(FieldShape field, Json node) {
        var isUnsigned = field.kind() == FieldKind.UINT64 || field.kind() == FieldKind.FIXED64;
        if (field.kind() == FieldKind.MESSAGE && !node.isNull()) {
            message(field.message(), node);
        } else if (isExact && WellKnownShapes.isNull(field)) {
            out.nullValue();
        } else if (isUnsigned && node.isNumber()) {
            var unsigned = Long.toUnsignedString(Long.parseLong(node.text()));
            unchanged(new Json.Literal(unsigned));
        } else if (field.kind() == FieldKind.ENUM && node instanceof Json.Text(var text)) {
            constant(field.enumeration(), text);
        } else if (isExact && field.kind() == FieldKind.DECIMAL && node.isNumber()) {
            out.value(node.text());
        } else {
            unchanged(node);
        }
    }

    /** Exact JSON has numbers, because a name in a .proto file depends on the other types there. */
    private void constant(EnumShape type, String text) {
        if (type.isOpen() && (isExact || !type.names().containsKey(type.parse(text)))) {
            out.value((long) type.parse(text));
        } else if (isExact) {
            out.value((long) type.number(text));
        } else {
            out.value(text);
        }
    }

    /** Writes a duration: {@code 1.5s}. */
    private void duration(Json node) {
        if (node instanceof Json.Text(var text)) {
            var length = Duration.parse(text);
            var seconds =
                    BigDecimal.valueOf(length.getSeconds())
                            .add(BigDecimal.valueOf(length.getNano(), NANO_DIGITS));
            var exact = seconds.signum() == 0 ? "0" : seconds.stripTrailingZeros().toPlainString();
            out.value(exact + "s");
        } else {
            unchanged(node);
        }
    }

    private void unchanged(Json node) {
        switch (node) {
            case Json.Text(var text) -> out.value(text);
            case Json.Literal(var token) -> out.raw(token.getBytes(StandardCharsets.US_ASCII));
            case Json.Elements(var elements) -> out.list(elements, (_, each) -> unchanged(each));
            case Json.Members object -> out.map(object.members(), (_, each) -> unchanged(each));
        }
    }
}
