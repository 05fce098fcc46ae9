package io.doudou.codec.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.EnumShape;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.zip.Deflater;

/**
 * Writes a layout as text. Waiting events have it in a header, so the format must not change.
 *
 * <p>The first line has the types of request and response. Each further line is a type, which
 * others refer to by its position: an enum with its constants, or a message with its form,
 * discriminator and fields. Names are URL-encoded. In a header the text is compressed by zlib, and
 * written in base64.
 *
 * <pre>
 * 0,0
 * RECORD,,1 ONE INT64 id,2 MANY 1 states
 * ENUM,OPEN,PAID
 * </pre>
 */
final class LayoutText {

    static final String ENUM = "ENUM";
    static final int CHARS_MAX = 32 * 1024;

    /** More than a record can have. The time to decode a message grows with its fields. */
    static final int FIELDS_MAX = 256;

    /** In base64, half of the 8 KiB of headers that most gRPC servers accept. */
    private static final int COMPRESSED_BYTES_MAX = 3 * 1024;

    /** The messages and enums, in the order of their first use. */
    private final List<Object> types = new ArrayList<>();

    private LayoutText() {}

    static String write(ProcedureShape shape) {
        return new LayoutText().lines(shape);
    }

    /** The text for a header; empty if it exceeds a limit. */
    static Optional<String> compress(String text) {
        try (var deflater = new Deflater()) {
            deflater.setInput(text.getBytes(UTF_8));
            deflater.finish();
            var bytes = new byte[COMPRESSED_BYTES_MAX];
            int length = deflater.deflate(bytes);
            return deflater.finished() && isWithinLimits(text)
                    ? Optional.of(Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, length)))
                    : Optional.empty();
        }
    }

    static boolean isWithinLimits(String text) {
        return text.length() <= CHARS_MAX
                && text.lines()
                        .allMatch(line ->
                                line.startsWith(ENUM)
                                        || line.split(",", -1).length - 2 <= FIELDS_MAX);
    }

    private String lines(ProcedureShape shape) {
        var lines = new StringJoiner("\n");
        lines.add(reference(shape.request()) + "," + reference(shape.response()));
        // A line adds the types that it is the first to use.
        for (int i = 0; i < types.size(); i++) {
            var type = types.get(i);
            lines.add(
                    type instanceof MessageShape message ? line(message) : line((EnumShape) type));
        }
        return lines.toString();
    }

    private static String line(EnumShape type) {
        var line = new StringJoiner(",").add(ENUM);
        type.constants().forEach(each -> line.add(encoded(each)));
        return line.toString();
    }

    private String line(MessageShape type) {
        var line = new StringJoiner(",").add(type.form().name()).add(encoded(type.discriminator()));
        type.fields().forEach(each -> line.add(field(each)));
        return line.toString();
    }

    private String field(FieldShape field) {
        var type =
                switch (field.kind()) {
                    case MESSAGE -> reference(field.message());
                    case ENUM -> reference(field.enumeration());
                    default -> field.kind().name();
                };
        return field.number()
                + " "
                + field.cardinality()
                + " "
                + type
                + " "
                + encoded(field.name());
    }

    private String reference(Object type) {
        if (!types.contains(type)) {
            types.add(type);
        }
        return Integer.toString(types.indexOf(type));
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, UTF_8);
    }
}
