package io.doudou.benchmarks;

import com.sun.management.UnixOperatingSystemMXBean;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Measures the resident memory of a gateway while many WebSockets, or event streams, are open. */
record OpenConnections(Report report) {

    private static final int WANTED = 10_000;

    /** The gateway needs two files for each connection, and so many for itself. */
    private static final int OTHER_FILES = 200;

    /** The collector that the JVM chooses in a small container, with little space for garbage. */
    private static final List<String> SMALL_JVM = List.of("-XX:+UseSerialGC", "-Xms64m", "-Xmn16m");

    /** How many connections are being opened at a time. */
    private static final int OPENING_MAX = 50;

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String UPGRADE = "Upgrade: websocket";

    /** A binary frame with one byte. */
    private static final String FRAME = "\u0082\1x";

    private static final String EVENT = "9\r\ndata: 1\n\n\r\n";

    void measure() throws IOException {
        var files =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE;
        var count = (int) Math.min(WANTED, (files - OTHER_FILES) / 2);
        if (count < WANTED) {
            report.line(
                    "a process may open %d files, which is enough for %d connections",
                    files, count);
        }
        report.result("gateway.open.count", count);
        measure("websockets", count, FRAME, UPGRADE, "Connection: Upgrade");
        measure("streams", count, EVENT, "Accept: text/event-stream");
    }

    private void measure(String name, int count, String message, String... headers)
            throws IOException {
        report.progress(name);
        var sockets = new ArrayList<Socket>();
        try (var upstream = ServerProcess.start("holder", Map.of());
                var gateway = GatewayBench.doudou(upstream.address(), SMALL_JVM)) {
            try {
                for (int i = 0; i < count; i++) {
                    var socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
                    sockets.add(socket);
                    socket.setSoTimeout(TIMEOUT_MILLIS);
                    socket.getOutputStream()
                            .write(BenchRequest.getUser().bytes(gateway.port(), headers));
                    if (i >= OPENING_MAX) {
                        expect(sockets.get(i - OPENING_MAX), message);
                    }
                }
                for (var socket : sockets.subList(Math.max(0, count - OPENING_MAX), count)) {
                    expect(socket, message);
                }
                // A last request makes the server send a message on each, which proves them open.
                try (var last = new Socket(InetAddress.getLoopbackAddress(), upstream.port())) {
                    last.getOutputStream().write(BenchRequest.get("/all").bytes(upstream.port()));
                    for (var socket : sockets) {
                        expect(socket, message);
                    }
                }
                report.result("gateway." + name + ".mb", gateway.residentMb());
            } finally {
                for (var socket : sockets) {
                    socket.close();
                }
            }
        }
    }

    private static void expect(Socket socket, String end) throws IOException {
        var text = readUntil(socket.getInputStream(), end);
        if (!text.endsWith(end)) {
            throw new IllegalStateException("the gateway did not keep a connection: " + text);
        }
    }

    /** Reads until the text has this end, is a problem, or the stream ends. */
    private static String readUntil(InputStream in, String end) throws IOException {
        var text = "";
        var bytes = new byte[1024];
        while (!text.endsWith(end) && !text.endsWith("}")) {
            var count = in.read(bytes);
            if (count < 0) {
                break;
            }
            text += new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
        }
        return text;
    }

    /** The server behind the gateway: accepts WebSockets and streams, and keeps them open. */
    static void hold(int port) throws IOException {
        var held = new ConcurrentHashMap<Socket, String>();
        try (var server = new ServerSocket(port, 1024, InetAddress.getLoopbackAddress())) {
            while (!server.isClosed()) {
                var socket = server.accept();
                Thread.ofVirtual().start(() -> serve(socket, held));
            }
        }
    }

    private static void serve(Socket socket, Map<Socket, String> held) {
        try {
            var request = readUntil(socket.getInputStream(), "\r\n\r\n");
            if (request.contains(UPGRADE)) {
                held.put(socket, FRAME);
                send(
                        socket,
                        "HTTP/1.1 101 \r\nConnection: Upgrade\r\n" + UPGRADE + "\r\n\r\n" + FRAME);
            } else if (request.contains("event-stream")) {
                held.put(socket, EVENT);
                send(
                        socket,
                        "HTTP/1.1 200 \r\n"
                                + "Content-Type: text/event-stream\r\n"
                                + "Transfer-Encoding: chunked\r\n\r\n"
                                + EVENT);
            } else {
                respond(socket, request.startsWith("GET /all") ? held : Map.of());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void respond(Socket socket, Map<Socket, String> messages) throws IOException {
        try (socket) {
            send(socket, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        }
        for (var each : messages.entrySet()) {
            send(each.getKey(), each.getValue());
        }
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
