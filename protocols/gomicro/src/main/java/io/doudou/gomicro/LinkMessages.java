package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unknown;
import io.doudou.protocol.Link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The messages of a streamed call over HTTP/1.1: each is a request or a response of its own, and
 * neither waits for the other.
 */
final class LinkMessages implements NodeMessages {

    /** The status of every message, even of an error. */
    private static final String OK = "200";

    private static final int TOO_LARGE = 413;

    private final String label;
    private final Link node;
    private final byte[] openingHeaders;
    private final byte[] requestHeaders;
    private final byte[] probeHeaders;
    private final int messageBytesMax;
    private final HttpMessages received;

    /**
     * @param label the prefix of error messages: {@code Watch of shop at http://10.0.0.5:8080}
     * @param headers of each message
     */
    LinkMessages(String label, Link node, HeaderList headers, int messageBytesMax) {
        this.label = label;
        this.node = node;
        this.openingHeaders = encodeHeaders(node, headers);
        var later = headers.copy();
        later.remove(Layout.HEADER);
        this.requestHeaders = encodeHeaders(node, later);
        this.probeHeaders = encodeHeaders(node, probeHeaders(later));
        this.messageBytesMax = messageBytesMax;
        this.received = new HttpMessages(node.in(), messageBytesMax, bytes -> {});
    }

    /**
     * The headers of an end probe: a message of this stream to an unknown procedure. Doudou nodes
     * treat it as another {@code EOS}. A go-micro server leaves it unread while the handler runs,
     * and rejects it once the handler has returned.
     */
    private static HeaderList probeHeaders(HeaderList headers) {
        var probeHeaders = headers.copy();
        probeHeaders.set(MicroHeaders.METHOD, MicroHeaders.NO_PROCEDURE);
        probeHeaders.set(MicroHeaders.ENDPOINT, MicroHeaders.NO_PROCEDURE);
        probeHeaders.set("X-" + MicroHeaders.ERROR, MicroHeaders.END_OF_STREAM);
        return probeHeaders;
    }

    private static byte[] encodeHeaders(Link node, HeaderList headers) {
        var requestHeaders = new StringBuilder("POST / HTTP/1.1\r\nHost: " + node.host() + "\r\n");
        for (int i = 0; i < headers.count(); i++) {
            requestHeaders
                    .append(headers.name(i))
                    .append(": ")
                    .append(headers.value(i))
                    .append("\r\n");
        }
        return bytes(requestHeaders.toString());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void sendOpening(byte[] body) throws IOException {
        write(openingHeaders, "Content-Length: " + body.length + "\r\n\r\n", body);
    }

    @Override
    public boolean send(byte[] body) throws IOException {
        write(requestHeaders, "Content-Length: " + body.length + "\r\n\r\n", body);
        return true;
    }

    @Override
    public boolean sendEndProbe() throws IOException {
        write(probeHeaders, "Content-Length: 2\r\n\r\n", new byte[] {'{', '}'});
        return true;
    }

    /** Sends the end of the stream in go-micro's format. */
    @Override
    public void sendEnd() throws IOException {
        var headers =
                MicroHeaders.ERROR
                        + ": "
                        + MicroHeaders.END_OF_STREAM
                        + "\r\nTransfer-Encoding: chunked\r\n\r\n";
        write(requestHeaders, headers, bytes("0\r\n\r\n"));
    }

    /** Sends a message with a single write. */
    private void write(byte[] start, String more, byte[] body) throws IOException {
        var buffer = new ByteArrayOutputStream(start.length + more.length() + body.length);
        buffer.writeBytes(start);
        buffer.writeBytes(bytes(more));
        buffer.writeBytes(body);
        node.send(buffer.toByteArray());
    }

    @Override
    public Received receive() {
        try {
            var message = received.next();
            if (message == null) {
                throw closed(null);
            }
            return received(message);
        } catch (Fault invalid) {
            throw invalid.status() == TOO_LARGE
                    ? new Malformed(
                            label + ": a message has more than " + messageBytesMax + " bytes")
                    : new Malformed(
                            label + ": the response is malformed: " + invalid.getMessage(),
                            invalid);
        } catch (IOException withinMessage) {
            throw closed(withinMessage);
        }
    }

    private Unknown closed(@org.jspecify.annotations.Nullable IOException cause) {
        return new Unknown(
                label + ": the node closed the connection in the middle of the stream", cause);
    }

    private Received received(HttpMessages.Message message) {
        var start = message.start().split(" ", 3);
        if (start.length < 2 || !start[0].startsWith("HTTP/1.")) {
            throw new Malformed(label + ": the response is malformed: it has no status");
        }
        if (!start[1].equals(OK)) {
            throw new Malformed(
                    label + ": the node answered " + start[1] + ", which is not a stream message");
        }
        return new Received(message.headers(), message.body());
    }

    @Override
    public void close() {
        node.close();
    }
}
