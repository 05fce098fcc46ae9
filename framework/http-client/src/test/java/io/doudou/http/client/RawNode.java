package io.doudou.http.client;

import io.doudou.http.server.RawHttp2;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;

/**
 * A node that sends exactly the bytes that a test chooses: valid, invalid or incomplete responses,
 * or none. Each connection has a thread of its own.
 *
 * <p>On a busy machine any response may take so long that the client probes the node. The node
 * answers such a probe by itself, and neither runs its script for that connection nor counts it.
 */
public final class RawNode implements AutoCloseable {

    private static final byte[] PROBE = "OPTIONS *".getBytes(StandardCharsets.US_ASCII);

    /** More than any test opens at once; a connection beyond the backlog waits for a second. */
    private static final int BACKLOG = 256;

    private final ServerSocket server;
    private final NodeScript script;
    private final boolean answersProbes;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger connections = new AtomicInteger();

    public RawNode(NodeScript script) throws IOException {
        this(listen(), script);
    }

    /**
     * A node on a given socket.
     *
     * @param server is listening already, and is closed by this node
     */
    public RawNode(ServerSocket server, NodeScript script) {
        this(server, script, true);
    }

    private RawNode(ServerSocket server, NodeScript script, boolean answersProbes) {
        this.script = script;
        this.answersProbes = answersProbes;
        this.server = server;
        Thread.ofVirtual().start(this::accept);
    }

    /** A node whose script gets probes, too. */
    static RawNode withProbes(NodeScript script) throws IOException {
        return new RawNode(listen(), script, false);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    }

    /** A node that answers every request with the same bytes. */
    public static RawNode responding(String response) throws IOException {
        return responding(response, request -> {});
    }

    /** A node that passes every request to the test, and then answers it with the same bytes. */
    public static RawNode responding(String response, Consumer<ReceivedRequest> onRequest)
            throws IOException {
        return new RawNode(connection -> {
            for (var next = connection.request(); next != null; next = connection.request()) {
                onRequest.accept(next);
                connection.send(response);
            }
        });
    }

    /** A node that answers the first request of each connection, and closes it. */
    public static RawNode respondingOnce(String response) throws IOException {
        return new RawNode(connection -> {
            connection.request();
            connection.send(response);
        });
    }

    /** Receives requests, reports them, and sends no response. */
    public static RawNode silent(CountDownLatch requested) throws IOException {
        return withProbes(connection -> {
            connection.request();
            requested.countDown();
            connection.in().readAllBytes();
        });
    }

    public static String ok(String body) {
        return response("200 OK", "application/json", body);
    }

    public static String response(String status, String type, String body) {
        var length = body.getBytes(StandardCharsets.UTF_8).length;
        return "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, type, length, body);
    }

    public String address() {
        var scheme = server instanceof SSLServerSocket ? "https" : "http";
        return scheme + "://127.0.0.1:" + server.getLocalPort();
    }

    public int connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                var socket = server.accept();
                sockets.add(socket);
                if (server.isClosed()) {
                    // close() may have run before this socket was added.
                    socket.close();
                }
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var connection = new RawConnection(socket);
            if (answersProbes && connection.isProbe()) {
                connection.request();
                connection.send(ok(""));
            } else {
                connections.incrementAndGet();
                script.run(connection);
            }
        } catch (SocketException | EOFException | SSLException clientLeft) {
            // The test checks how the client reacts.
        } catch (Exception failure) {
            throw new IllegalStateException("the exchange with the client failed", failure);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
            for (var socket : sockets) {
                socket.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The behaviour of a node on one connection, which is closed when this returns. */
    public interface NodeScript {
        void run(RawConnection connection) throws Exception;
    }

    /** One connection. */
    public static final class RawConnection {
        private final Socket socket;
        private final InputStream in;
        private final OutputStream out;

        RawConnection(Socket socket) throws IOException {
            this.socket = socket;
            this.in = new BufferedInputStream(socket.getInputStream());
            this.out = socket.getOutputStream();
        }

        /** Waits for the first bytes, and leaves them unread. */
        private boolean isProbe() throws IOException {
            in.mark(PROBE.length);
            var first = in.readNBytes(PROBE.length);
            in.reset();
            return Arrays.equals(first, PROBE);
        }

        /** Reads one request with its body; null when the client has closed. */
        public ReceivedRequest request() throws IOException {
            var headerLines = headerLines();
            if (headerLines.isEmpty()) {
                return null;
            }
            var withoutBody = new ReceivedRequest(headerLines, new byte[0]);
            var length = withoutBody.header("Content-Length");
            return new ReceivedRequest(
                    headerLines,
                    length.isEmpty() ? new byte[0] : in.readNBytes(Integer.parseInt(length)));
        }

        /** Reads the lines up to the empty one. */
        public List<String> headerLines() throws IOException {
            var lines = new ArrayList<String>();
            for (var line = line(); !line.isEmpty(); line = line()) {
                lines.add(line);
            }
            return lines;
        }

        public void send(String text) throws IOException {
            send(text.getBytes(StandardCharsets.UTF_8));
        }

        public void send(byte[] bytes) throws IOException {
            out.write(bytes);
            out.flush();
        }

        /** Sends one frame of HTTP/2. */
        public void sendFrame(int type, int flags, int stream, byte[] payload) throws IOException {
            send(new RawHttp2.Frame(type, flags, stream, payload).bytes());
        }

        /** Repeats the text until the client closes the connection. */
        void sendUntilClosed(String text, CountDownLatch closed) {
            try {
                while (true) {
                    send(text);
                }
            } catch (IOException clientLeft) {
                closed.countDown();
            }
        }

        public OutputStream out() {
            return out;
        }

        public InputStream in() {
            return in;
        }

        private String line() throws IOException {
            var line = new StringBuilder();
            for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
                line.append((char) c);
            }
            return line.toString().strip();
        }
    }

    /** A request as it arrived. */
    public record ReceivedRequest(List<String> headerLines, byte[] body) {
        public String header(String name) {
            return headerLines.stream()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .findFirst()
                    .orElse("");
        }

        public String requestLine() {
            return headerLines.getFirst();
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }
}
