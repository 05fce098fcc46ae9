package io.doudou.http.form;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;
import io.doudou.http.text.ContentCharset;
import io.doudou.http.text.MediaParameters;
import io.doudou.http.text.QueryParameters;
import io.doudou.memory.Decoding;
import io.doudou.memory.Meter;

import org.jspecify.annotations.Nullable;

import java.util.function.BiConsumer;

import javax.xml.stream.XMLStreamException;

/** Decodes urlencoded forms and XML, whose values are all strings, with the JSON codecs. */
public final class TextBody {

    private TextBody() {}

    /** Whether bodies of a media type are JSON. */
    public static boolean isJson(String mediaType) {
        var type = MediaParameters.type(mediaType);
        return type.endsWith("/json") || type.endsWith("+json");
    }

    /**
     * Reads a body.
     *
     * @param mediaType that of a form, or else of XML
     * @param name what the body is called in problems: the parameter's name
     * @return the value, undefined if problems were added
     */
    public static <T extends @Nullable Object> @Nullable T read(
            String mediaType, byte[] content, String name, JsonCodec<T> codec, Problems problems) {
        try {
            var json =
                    MediaParameters.type(mediaType).endsWith("xml")
                            ? xml(mediaType, content)
                            : form(mediaType, content);
            return JsonReader.readTexts(json, name, codec, problems);
        } catch (XMLStreamException broken) {
            var place = broken.getLocation();
            problems.add(
                    name,
                    "must be XML without a DTD, but is not near line %s, column %s"
                            .formatted(place.getLineNumber(), place.getColumnNumber()));
            return null;
        }
    }

    /** A charset other than UTF-8 in the header overrides the one that the document declares. */
    private static byte[] xml(String mediaType, byte[] content) throws XMLStreamException {
        try (var meter = Meter.of(content.length)) {
            var tree =
                    ContentCharset.isUtf8(mediaType)
                            ? XmlTree.of(content, meter)
                            : XmlTree.of(
                                    meter.scalar(ContentCharset.decodeBody(mediaType, content)),
                                    meter);
            return JsonWriter.write((out, value) -> out.any(value), tree, meter);
        }
    }

    /** Names may have brackets: {@code category[id]=1}, {@code tags[0][name]=a}. */
    private static byte[] form(String mediaType, byte[] content) {
        return Decoding.scope(() -> {
            var fields = ContentCharset.decodeForm(mediaType, content);
            return DeepObjects.Tree.charged("form", use -> eachBracketed(fields, use)).object();
        });
    }

    private static void eachBracketed(QueryParameters fields, BiConsumer<String, String> use) {
        fields.forEach((name, value) -> {
            int end = name.indexOf('[') < 0 ? name.length() : name.indexOf('[');
            if (end > 0) {
                var first = "form[" + name.substring(0, end) + "]";
                use.accept(first + name.substring(end), value);
            }
        });
    }
}
