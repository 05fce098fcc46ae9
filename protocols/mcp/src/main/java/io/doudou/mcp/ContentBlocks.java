package io.doudou.mcp;

import io.doudou.codec.tree.Json;
import io.doudou.http.text.ContentCharset;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates the results of tools, and the blocks of content in them. */
final class ContentBlocks {

    private static final Pattern TEXT = Pattern.compile("text/.*|.*[/+](json|xml|yaml)");

    private ContentBlocks() {}

    static Json.Members result(List<Json> blocks) {
        return Json.object().put("content", blocks);
    }

    static Json.Members textResult(String text) {
        return result(List.of(text(text)));
    }

    static Json.Members errorResult(String text) {
        return textResult(text).put("isError", true);
    }

    static Json text(String text) {
        return Json.object().put("type", "text").put("text", text);
    }

    /**
     * An image, a sound, a text or an embedded resource.
     *
     * @param uri makes it a resource, unless it is empty
     */
    static Json of(String contentType, byte[] data, String uri) {
        var type = contentType.split(";", -1)[0].strip().toLowerCase(Locale.ROOT);
        if (uri.isEmpty() && isMedia(type)) {
            return Json.object()
                    .put("type", type.substring(0, type.indexOf('/')))
                    .put("data", base64(data))
                    .put("mimeType", type);
        }
        var text =
                TEXT.matcher(type).matches()
                        ? decoded(contentType, data)
                        : Optional.<String>empty();
        if (uri.isEmpty() && text.isPresent()) {
            return text(text.get());
        }
        var resource =
                Json.object()
                        .put("uri", uri.isEmpty() ? "download:///result" : uri)
                        .put("mimeType", type);
        text.ifPresentOrElse(
                each -> resource.put("text", each), () -> resource.put("blob", base64(data)));
        return Json.object().put("type", "resource").put("resource", resource);
    }

    static boolean isMedia(String type) {
        return type.startsWith("image/") || type.startsWith("audio/");
    }

    /** Empty if the bytes are no text in their charset. */
    private static Optional<String> decoded(String contentType, byte[] data) {
        try {
            var decoder = ContentCharset.of(Optional.of(contentType)).newDecoder();
            return Optional.of(decoder.decode(ByteBuffer.wrap(data)).toString());
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }

    private static String base64(byte[] data) {
        return Base64.getEncoder().encodeToString(data);
    }
}
