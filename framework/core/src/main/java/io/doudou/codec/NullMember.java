package io.doudou.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Names the member whose null has stopped a writer. Writing keeps no path, so the text is read. */
final class NullMember {

    private static final Pattern FIRST_MEMBER = Pattern.compile("\\{\"[^\"]*+\":$");

    private NullMember() {}

    /** Returns the failure itself if the text does not end at a value. */
    static NullPointerException named(NullPointerException failure, byte[] unfinished) {
        var text = new String(unfinished, StandardCharsets.UTF_8);
        // A null list fails after its bracket, as does a null that is first in a list.
        var path =
                text.endsWith(":[")
                        ? path(text.substring(0, text.length() - 1)) + " or its first element"
                        : path(text);
        // The writer of a null record fails only at its first component.
        var firstMember = FIRST_MEMBER.matcher(text);
        var owner = firstMember.find() ? path(text.substring(0, firstMember.start())) : "";
        if (!owner.isEmpty()) {
            path = path.isEmpty() ? "" : owner + " or " + path;
        }
        if (path.isEmpty()) {
            return failure;
        }
        var named =
                new NullPointerException(
                        path + " is null, but required: give it a value, or declare it @Nullable");
        named.initCause(failure);
        return named;
    }

    private static String path(String unfinished) {
        var text =
                unfinished
                        + (unfinished.endsWith(":")
                                        || unfinished.endsWith("[")
                                        || unfinished.endsWith(",")
                                ? "null "
                                : ",null ");
        try (var parser = new JsonFactory().createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.VALUE_NULL
                        && parser.currentLocation().getCharOffset() >= text.length() - 1) {
                    return parser.getParsingContext()
                            .pathAsPointer()
                            .toString()
                            .replaceAll("/(\\d+)(?=/|$)", "[$1]")
                            .replaceFirst("^/", "")
                            .replace('/', '.');
                }
            }
        } catch (IOException betweenMembers) {
            // The JVM's own message names the accessor.
        }
        return "";
    }
}
