package io.doudou.http.text;

import io.doudou.fault.Fault;
import io.doudou.memory.Decoding;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and writes text in the {@code charset} of a {@code Content-Type}, by default UTF-8. */
public final class ContentCharset {

    private static final List<Charset> WITH_BYTE_ORDER_MARK =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private static final Pattern BEYOND_ASCII = Pattern.compile("[\\x80-\\xff]|%[89a-fA-F]");

    private ContentCharset() {}

    /** The charset that the header of a response names, if Java has it; UTF-8 otherwise. */
    public static Charset of(Optional<String> contentType) {
        return contentType
                .flatMap(ContentCharset::label)
                .flatMap(CharsetLabels::forReading)
                .orElse(StandardCharsets.UTF_8);
    }

    /** Whether the header names UTF-8 by one of its labels, or no charset. */
    public static boolean isUtf8(String contentType) {
        return label(contentType)
                .map(label ->
                        CharsetLabels.named(label).equals(Optional.of(StandardCharsets.UTF_8)))
                .orElse(true);
    }

    /**
     * Checks the header of a request whose format exists only in UTF-8.
     *
     * @throws Fault 415 for another charset
     */
    public static void requireUtf8(String contentType) {
        if (!isUtf8(contentType)) {
            throw unsupported(label(contentType).orElseThrow());
        }
    }

    /** Whether the header names ISO-8859-1, US-ASCII or Windows-1252. */
    public static boolean isLatin(String contentType) {
        return of(Optional.of(contentType)).name().equals(CharsetLabels.WINDOWS_1252);
    }

    /**
     * Parses an urlencoded form. Some clients label every form ISO-8859-1, which is harmless as
     * long as its text is ASCII.
     *
     * @throws Fault 415 for any other text that is not labelled as UTF-8
     */
    public static QueryParameters decodeForm(String contentType, byte[] content) {
        // The text, and the values in it.
        Decoding.charge(3L * content.length);
        var form = new String(content, StandardCharsets.ISO_8859_1);
        if (!isLatin(contentType) || BEYOND_ASCII.matcher(form).find()) {
            requireUtf8(contentType);
        }
        return QueryParameters.of(form);
    }

    /**
     * Decodes the body of a request. As in browsers, a byte order mark overrides the label, and is
     * removed.
     *
     * @throws Fault 415 for an unknown charset, 400 for bytes that are invalid in it
     */
    public static String decodeBody(String contentType, byte[] content) {
        var labelled = ofRequest(contentType);
        // The mark of UTF-32LE begins with that of UTF-16LE.
        if (!labelled.name().contains("UTF-32")) {
            for (var charset : WITH_BYTE_ORDER_MARK) {
                var mark = "\uFEFF".getBytes(charset);
                if (startsWith(content, mark)) {
                    return decode("The body", charset, content, mark.length);
                }
            }
        }
        return decode("The body", labelled, content, 0);
    }

    /**
     * Decodes a text part of a multipart form.
     *
     * @throws Fault as {@link #decodeBody} does
     */
    public static String decodeField(String name, String contentType, byte[] content) {
        var subject = "The field " + ParameterName.sanitized(name);
        return decode(subject, ofRequest(contentType), content, 0);
    }

    /**
     * Decodes a header line of a multipart form, which has no label.
     *
     * @throws Fault 400 when it is not UTF-8
     */
    public static String decodePartHeader(byte[] bytes, int from, int count) {
        try {
            var line = ByteBuffer.wrap(bytes, from, count);
            return StandardCharsets.UTF_8.newDecoder().decode(line).toString();
        } catch (CharacterCodingException invalid) {
            throw new Fault(400, "encoding.broken", "The names of fields and files must be UTF-8.");
        }
    }

    /**
     * Encodes text in the charset that the header names, if Java has it; in UTF-8 otherwise.
     *
     * @throws IllegalArgumentException when the charset lacks one of the characters
     */
    public static byte[] encode(String contentType, String text) {
        var charset =
                label(contentType)
                        .flatMap(CharsetLabels::named)
                        .filter(Charset::canEncode)
                        .orElse(StandardCharsets.UTF_8);
        if (!charset.equals(StandardCharsets.UTF_8) && !charset.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException(
                    "the text cannot be written as " + contentType + "; declare UTF-8");
        }
        return text.getBytes(charset);
    }

    private static Optional<String> label(String contentType) {
        // Most headers have no parameter.
        return contentType.indexOf(';') < 0
                ? Optional.empty()
                : Optional.ofNullable(MediaParameters.of(contentType).get("charset"))
                        .filter(label -> !label.isBlank());
    }

    private static Charset ofRequest(String contentType) {
        return label(contentType)
                .map(label -> CharsetLabels.forReading(label).orElseThrow(() -> unsupported(label)))
                .orElse(StandardCharsets.UTF_8);
    }

    private static Fault unsupported(String label) {
        return new Fault(
                415,
                "content-type.unsupported",
                "The charset "
                        + ParameterName.sanitized(label)
                        + " is not supported here; send UTF-8.");
    }

    private static boolean startsWith(byte[] content, byte[] mark) {
        return content.length >= mark.length
                && Arrays.equals(content, 0, mark.length, mark, 0, mark.length);
    }

    private static String decode(String subject, Charset charset, byte[] content, int from) {
        var text = new String(content, from, content.length - from, charset);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        if (charset.name().equals(CharsetLabels.WINDOWS_1252)) {
            return withUnassignedBytes(text, content);
        }
        var bytes = ByteBuffer.wrap(content, from, content.length - from);
        try {
            return charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException invalid) {
            throw new Fault(
                    400,
                    "encoding.broken",
                    "%s is not valid %s at byte %s; send UTF-8, or name the charset in its Content-Type."
                            .formatted(subject, charset.name(), bytes.position()));
        }
    }

    /** Windows-1252 leaves five bytes unassigned, which browsers read as ISO-8859-1 does. */
    private static String withUnassignedBytes(String text, byte[] content) {
        var chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = chars[i] == '\uFFFD' ? (char) (content[i] & 0xff) : chars[i];
        }
        return new String(chars);
    }
}
