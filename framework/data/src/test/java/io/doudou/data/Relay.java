package io.doudou.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** A TCP proxy in front of a database server on this machine, which can fall silent or move. */
public final class Relay implements AutoCloseable {

    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 200, HOST);
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicReference<String> silencingText = new AtomicReference<>("");
    private final String url;

    private volatile List<Integer> ports;

    /** Leads to the server of this JDBC URL. */
    public Relay(String direct) throws IOException {
        int port = URI.create(direct.substring("jdbc:".length())).getPort();
        this.ports = List.of(port);
        this.url = direct.replace(":" + port + "/", ":" + listener.getLocalPort() + "/");
        Thread.startVirtualThread(this::accept);
    }

    public String url() {
        return url;
    }

    /** The number of connections so far. */
    public int accepted() {
        return accepted.get();
    }

    /** The open connections stay open, and pass on nothing any more. */
    public void silenceOpen() {
        silent.addAll(sockets);
    }

    /** The next connection that sends this text without TLS falls silent before it. */
    public void silenceAt(String text) {
        silencingText.set(text);
    }

    /** Whether a connection has fallen silent, and is not closed. */
    public boolean hasSilent() {
        return silent.stream().anyMatch(sockets::contains);
    }

    /** Closes the silent connections, as the server's TCP keepalive would in the end. */
    public void cutSilent() {
        List.copyOf(silent).forEach(this::close);
    }

    /** Closes the open connections. */
    public void cutOpen() {
        List.copyOf(sockets).forEach(this::close);
    }

    /** New connections lead to these ports in turn; without any, they are silent. */
    public void leadTo(Integer... others) {
        ports = List.of(others);
    }

    /** Makes new connections silent, until the result is run. */
    public Runnable silenceNew() {
        var before = ports;
        leadTo();
        return () -> ports = before;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var client = listener.accept();
                sockets.add(client);
                var targets = ports;
                int number = accepted.getAndIncrement();
                if (!targets.isEmpty()) {
                    connect(client, targets.get(number % targets.size()));
                }
            } catch (IOException closed) {
                // The loop ends if it was the listener.
            }
        }
    }

    private void connect(Socket client, int port) {
        try {
            var server = new Socket(HOST, port);
            sockets.add(server);
            Thread.startVirtualThread(() -> copy(client, server));
            Thread.startVirtualThread(() -> copy(server, client));
        } catch (IOException down) {
            close(client);
        }
    }

    private void copy(Socket from, Socket to) {
        var bytes = new byte[8192];
        try {
            to.setTcpNoDelay(true);
            for (int count;
                    (count = from.getInputStream().read(bytes)) >= 0
                            && passes(from, bytes, count); ) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // The same as the end of the stream.
        }
        if (!silent.contains(from)) {
            close(from);
            close(to);
        }
    }

    private boolean passes(Socket from, byte[] bytes, int count) {
        var text = silencingText.get();
        if (!text.isEmpty()
                && new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains(text)
                && silencingText.compareAndSet(text, "")) {
            silent.add(from);
        }
        return !silent.contains(from);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(this::close);
    }
}
