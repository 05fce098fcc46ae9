package io.doudou.http.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that sends exactly the given bytes and reads raw responses. */
public final class RawClient implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 10_000;

    final Socket socket;
    private final InputStream in;

    public RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
    }

    /** One response; header names in lower case, repeated ones joined. */
    public record RawResponse(
            int status, String statusLine, Map<String, String> headers, byte[] body) {
        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        public String header(String name) {
            return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
        }
    }

    public RawClient send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public RawClient send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
        return this;
    }

    /** A GET on a connection that stays open. */
    public RawResponse get(String target, String... headers) throws IOException {
        return sendGet(target, headers).readResponse();
    }

    /** Sends a GET with header lines such as {@code Accept: text/html}, and does not wait. */
    public RawClient sendGet(String target, String... headers) throws IOException {
        var lines = Stream.of(headers).map(line -> line + "\r\n").collect(Collectors.joining());
        return send("GET " + target + " HTTP/1.1\r\nHost: x\r\n" + lines + "\r\n");
    }

    /** A POST on a connection that stays open. */
    public RawResponse post(String target, String contentType, String body) throws IOException {
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        send(
                "POST %s HTTP/1.1\r\nHost: x\r\nContent-Type: %s\r\nContent-Length: %s\r\n\r\n"
                        .formatted(target, contentType, bytes.length));
        return send(bytes).readResponse();
    }

    /** Reads the next response to any method but HEAD. */
    public RawResponse readResponse() throws IOException {
        return readResponse(true);
    }

    /** Reads the next response without a body, as for HEAD. */
    public RawResponse readHeaders() throws IOException {
        return readResponse(false);
    }

    private RawResponse readResponse(boolean withBody) throws IOException {
        var statusLine = line();
        var headers = new LinkedHashMap<String, String>();
        for (var line = line(); !line.isEmpty(); line = line()) {
            var colon = line.indexOf(": ");
            headers.merge(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 2),
                    (a, b) -> a + ", " + b);
        }
        var status = Integer.parseInt(statusLine.substring(9, 12));
        var hasBody = withBody && status >= 200 && status != 204 && status != 304;
        return new RawResponse(status, statusLine, headers, hasBody ? body(headers) : new byte[0]);
    }

    private byte[] body(Map<String, String> headers) throws IOException {
        if (headers.containsKey("content-length")) {
            var length = Integer.parseInt(headers.get("content-length"));
            var body = in.readNBytes(length);
            if (body.length < length) {
                throw new IOException("cut after " + body.length + " of " + length + " bytes");
            }
            return body;
        }
        return headers.containsKey("transfer-encoding") ? chunks() : in.readAllBytes();
    }

    private byte[] chunks() throws IOException {
        var body = new ByteArrayOutputStream();
        for (var size = Integer.parseInt(line(), 16);
                size > 0;
                size = Integer.parseInt(line(), 16)) {
            body.write(in.readNBytes(size));
            line();
        }
        line();
        return body.toByteArray();
    }

    /** The next line without its end. */
    public String line() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new IOException(
                        "closed after \"" + line.toString(StandardCharsets.UTF_8) + '"');
            }
            line.write(c);
        }
        var text = line.toString(StandardCharsets.ISO_8859_1);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /** Whether the server closes, sending nothing more; waits for that. */
    public boolean isClosed() throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }

    /** Whether the server invites a repetition with 408, and closes the connection. */
    public boolean isClosedWith408() throws IOException {
        var response = readResponse();
        return response.status() == 408 && "0".equals(response.header("Retry-After")) && isClosed();
    }

    public InputStream in() {
        return in;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
