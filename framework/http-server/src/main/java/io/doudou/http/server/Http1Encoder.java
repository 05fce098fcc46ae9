package io.doudou.http.server;

import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.inbound.LoopClock;
import io.doudou.http.wire.HeadWriter;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseStatus;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Writes the status line and headers of HTTP/1.1 responses (RFC 9112, 4). Names and values were
 * checked when the response was built. Confined to one event loop.
 */
final class Http1Encoder {

    /** What the connection will do after the response. */
    enum After {
        /** No header: HTTP/1.1 connections stay open by default. */
        OPEN,
        /** Tells an HTTP/1.0 client that the connection stays open. */
        KEEP_ALIVE,
        CLOSE
    }

    private static final byte[] NOTHING = new byte[0];
    private static final byte[][] STATUS_LINES = new byte[600][];
    private static final byte[] CLOSE = ascii("Connection: close\r\n");
    private static final byte[] KEEP_ALIVE = ascii("Connection: keep-alive\r\n");

    static {
        for (int status = 100; status < STATUS_LINES.length; status++) {
            var reason = HttpResponseStatus.valueOf(status).reasonPhrase();
            STATUS_LINES[status] = ascii("HTTP/1.1 " + status + " " + reason + "\r\n");
        }
    }

    private final LoopClock clock;
    private final HeadWriter head = new HeadWriter();

    Http1Encoder(LoopClock clock) {
        this.clock = clock;
    }

    /** A buffer size for {@link #head} that fits most responses. */
    int headBytes() {
        return head.headBytes();
    }

    /**
     * Writes the start line and headers.
     *
     * @param bodyBytes length of the body, {@link HeadWriter#CHUNKED} or {@link HeadWriter#NONE}
     */
    void head(ByteBuf out, Response response, long bodyBytes, After after) {
        write(head.begin(), response, bodyBytes, clock);
        switch (after) {
            case OPEN -> {}
            case KEEP_ALIVE -> head.put(KEEP_ALIVE);
            case CLOSE -> head.put(CLOSE);
        }
        head.end(out);
    }

    /**
     * Encodes headers and body together, for a connection that stays open. Thread-safe.
     *
     * @param isHeadOnly whether to omit the body
     */
    static ByteBuffer whole(Response response, boolean isHeadOnly, LoopClock clock) {
        var content = response.body() instanceof Body.Bytes bytes ? bytes.content() : NOTHING;
        var hasBody = response.mayHaveBody();
        var out = new HeadWriter(content.length);
        write(out, response, hasBody ? content.length : HeadWriter.NONE, clock);
        return out.end(hasBody && !isHeadOnly ? content : NOTHING);
    }

    private static void write(HeadWriter out, Response response, long bodyBytes, LoopClock clock) {
        var headers = FieldList.of(response.headers());
        out.put(STATUS_LINES[response.status()]).headers(headers);
        if (headers.get("Date") == null) {
            out.put(clock.dateLine());
        }
        out.framing(bodyBytes);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
