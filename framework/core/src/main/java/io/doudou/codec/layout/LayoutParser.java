package io.doudou.codec.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.MessageShape.Form;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Malformed;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.InflaterInputStream;

/**
 * Reads a compressed {@link LayoutText}. Any sender can write one, and the decoders trust their
 * descriptors; so it accepts only those that the generator can derive from Java types.
 */
final class LayoutParser {

    private static final int FIELD_NUMBER_MAX = (1 << 29) - 1;

    private final ServiceShapes.Builder shapes = ServiceShapes.of("");

    private LayoutParser() {}

    /**
     * @throws Malformed when it is not a valid description
     */
    static ProcedureShape parse(String compressed) {
        try {
            return new LayoutParser().procedure(decompress(compressed));
        } catch (IOException
                | IllegalArgumentException
                | IllegalStateException
                | IndexOutOfBoundsException invalid) {
            throw new Malformed(
                    "the header " + Layout.HEADER + " does not describe a layout", invalid);
        }
    }

    private static String decompress(String compressed) throws IOException {
        var bytes = new ByteArrayInputStream(Base64.getDecoder().decode(compressed));
        try (var in = new InflaterInputStream(bytes)) {
            var text = new String(in.readNBytes(LayoutText.CHARS_MAX + 1), UTF_8);
            require(LayoutText.isWithinLimits(text), "it is too large");
            return text;
        }
    }

    private ProcedureShape procedure(String text) {
        var lines = text.lines().map(line -> line.split(",", -1)).toList();
        var roots = lines.get(0);
        var types = lines.subList(1, lines.size());
        // The builder must know the enums before the fields that use them.
        for (int i = 0; i < types.size(); i++) {
            addIfEnum(Integer.toString(i), types.get(i));
        }
        for (int i = 0; i < types.size(); i++) {
            addIfMessage(Integer.toString(i), types.get(i));
        }
        var all = shapes.procedure("", roots[0], roots[1]).build();
        all.messages().forEach(LayoutParser::check);
        return all.procedure("").orElseThrow();
    }

    private void addIfEnum(String name, String[] line) {
        if (line[0].equals(LayoutText.ENUM)) {
            require(line.length > 1, "an enum has no constant");
            shapes.constants(
                    name,
                    Arrays.stream(line).skip(1).map(LayoutParser::decoded).toArray(String[]::new));
        }
    }

    private void addIfMessage(String name, String[] line) {
        if (line[0].equals(LayoutText.ENUM)) {
            return;
        }
        switch (Form.valueOf(line[0])) {
            case RECORD -> shapes.record(name);
            case CHOICE -> shapes.choice(name, decoded(line[1]));
            case VALUE -> shapes.value(name);
            case ONEOF, TIMESTAMP, DURATION ->
                    throw new IllegalArgumentException("no Java type is a " + line[0]);
        }
        Arrays.stream(line).skip(2).forEach(field -> addField(field.split(" ", -1)));
    }

    private void addField(String[] words) {
        int number = Integer.parseInt(words[0]);
        require(number <= FIELD_NUMBER_MAX, "a field number is too large");
        var cardinality = Cardinality.valueOf(words[1]);
        if (Character.isDigit(words[2].charAt(0))) {
            shapes.at(number).field(decoded(words[3]), cardinality, words[2]);
        } else {
            require(!words[2].equals(LayoutText.ENUM), "an enum has no constants");
            shapes.at(number).field(decoded(words[3]), cardinality, FieldKind.valueOf(words[2]));
        }
    }

    private static void check(MessageShape message) {
        var fields = message.fields();
        require(
                fields.stream().map(FieldShape::name).distinct().count() == fields.size(),
                "two fields have one name");
        require(message.form() != Form.VALUE || fields.size() == 1, "a wrapper needs one field");
        for (var field : fields) {
            var held = field.kind() == FieldKind.MESSAGE ? field.message().form() : null;
            var isSingle = !field.isRepeated() && !field.isMap();
            require(
                    message.form() != Form.CHOICE || (isSingle && held == Form.RECORD),
                    "a choice needs records");
            // Wrappers do not count towards the nesting limit.
            require(!isSingle || held != Form.VALUE, "a single value needs no wrapper");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static String decoded(String name) {
        return URLDecoder.decode(name, UTF_8);
    }
}
