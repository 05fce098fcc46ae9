package io.doudou.http.server;

import io.doudou.call.HeaderList;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.MediaParameters;
import io.netty.buffer.ByteBuf;

import java.util.List;
import java.util.Set;

/**
 * The first bytes of a body that is discarded, which tell whether it is JSON with values, or a form
 * with values of the query. Confined to the event loop of its connection.
 */
final class BodyStart {

    /** What clients send for "no values". */
    private static final List<String> EMPTY = List.of("{}", "[]", "null", "\"\"");

    /** One more than the longest of these. */
    private static final int CHARS_MAX = 5;

    /** None of these is longer when it is compressed. */
    private static final int COMPRESSED_BYTES_MAX = 32;

    private final boolean isLabelledJson;
    private final boolean isCompressed;
    private final StringBuilder text = new StringBuilder(CHARS_MAX);
    private final FormFields form;
    private long bytes;

    BodyStart(HeaderList headers, Set<String> queryNames) {
        var sent = headers.get(HeaderNames.CONTENT_TYPE);
        var type = sent == null ? "" : MediaParameters.type(sent);
        var encoding = headers.get("Content-Encoding");
        this.isLabelledJson = type.endsWith("/json") || type.endsWith("+json");
        this.isCompressed = encoding != null && !encoding.equalsIgnoreCase("identity");
        this.form = new FormFields(queryNames, type);
    }

    /** Whether the handler must wait for the body, also for one that is long. */
    boolean isAwaited() {
        return isLabelledJson || form.isSearching();
    }

    /** Looks at the next {@code count} bytes of {@code in}, and does not consume them. */
    void add(ByteBuf in, int count) {
        bytes += count;
        form.add(in, count);
        for (int i = 0; i < count && text.length() < CHARS_MAX; i++) {
            // Leaves out white space, and a byte order mark, whose bytes are negative.
            var next = in.getByte(in.readerIndex() + i);
            if (next > ' ') {
                text.append((char) next);
            }
        }
    }

    /** Whether the bytes so far show values. curl labels any body as a form, and fetch as text. */
    boolean hasValues() {
        if (isCompressed) {
            return isLabelledJson ? bytes > COMPRESSED_BYTES_MAX : form.isSearching() && bytes > 0;
        }
        var start = text.toString();
        return isLabelledJson
                ? EMPTY.stream().noneMatch(it -> it.startsWith(start))
                : start.startsWith("{\"") || form.isFound();
    }
}
