package io.doudou.gateway.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.app.Local;
import io.doudou.http.HttpOptions;
import io.doudou.http.Opened;
import io.doudou.http.PausedTicker;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RawNode.RawConnection;
import io.doudou.http.server.RawClient;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;

/** Nodes that follow a script, a gateway before them and its clients, all closed together. */
final class Stage implements AutoCloseable {

    static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n";

    private final Opened opened = new Opened();

    <T extends AutoCloseable> T add(T resource) {
        return opened.add(resource);
    }

    String node(RawNode.NodeScript script) throws IOException {
        return add(new RawNode(script)).address();
    }

    /** A gateway that is not started yet, and does not wait for its calls when it stops. */
    BareGateway gateway(Map<String, String> environment, Ticker clock, String... nodes) {
        var settings =
                Local.settings(environment).with(HttpOptions.GRACE_TIMEOUT, Duration.ofMillis(1));
        var gateway = new BareGateway(settings, clock, nodes);
        add(gateway.application());
        return gateway;
    }

    /** A running gateway whose clock stands still. */
    BareGateway gateway(String... nodes) {
        return gateway(Map.of(), new PausedTicker(), nodes).start();
    }

    RawClient client(BareGateway gateway) throws IOException {
        return add(new RawClient(gateway.port()));
    }

    /** A client of a new gateway before these nodes. */
    RawClient client(String... nodes) throws IOException {
        return client(gateway(nodes));
    }

    static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
    }

    /** Reads a chunked body; its text ends with {@code ...} if the last chunk is missing. */
    static String chunks(RawConnection connection) throws IOException {
        var body = new StringBuilder();
        for (var size = line(connection); !size.isEmpty(); size = line(connection)) {
            body.append(
                    new String(connection.in().readNBytes(Integer.parseInt(size, 16)), ISO_8859_1));
            line(connection);
            if (size.equals("0")) {
                return body.toString();
            }
        }
        return body + "...";
    }

    private static String line(RawConnection connection) throws IOException {
        var line = new StringBuilder();
        for (var c = connection.in().read(); c >= 0 && c != '\n'; c = connection.in().read()) {
            line.append((char) c);
        }
        return line.toString().strip();
    }

    /** Returns when the other end has closed or reset the connection. */
    static void awaitEnd(InputStream in) {
        try {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException reset) {
            // That is an end, too.
        }
    }

    @Override
    public void close() {
        opened.close();
    }
}
