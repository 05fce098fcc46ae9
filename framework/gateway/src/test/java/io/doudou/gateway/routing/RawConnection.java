package io.doudou.gateway.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/** Sends requests exactly as they are spelled, and keeps the connection where it can. */
final class RawConnection implements AutoCloseable {

    private final URI address;
    private Socket socket;
    private InputStream in;

    record Reply(int status, Map<String, String> headers, String body) {}

    RawConnection(String address) {
        this.address = URI.create(address);
    }

    /**
     * @param headers whole lines
     */
    Reply send(String method, String target, String... headers) throws IOException {
        if (socket == null) {
            socket = new Socket(address.getHost(), address.getPort());
            socket.setSoTimeout(60_000);
            in = new BufferedInputStream(socket.getInputStream());
        }
        var head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: test\r\n");
        for (var header : headers) {
            head.append(header).append("\r\n");
        }
        socket.getOutputStream().write((head + "\r\n").getBytes(ISO_8859_1));
        var status = Integer.parseInt(line().substring(9, 12));
        var fields = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var line = line(); !line.isEmpty(); line = line()) {
            var colon = line.indexOf(':');
            fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
        }
        var length = method.equals("HEAD") ? "0" : fields.getOrDefault("Content-Length", "0");
        var body = new String(in.readNBytes(Integer.parseInt(length)), ISO_8859_1);
        if (fields.containsKey("Connection") || fields.containsKey("Transfer-Encoding")) {
            close();
        }
        return new Reply(status, fields, body);
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the response ended after: " + line);
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
