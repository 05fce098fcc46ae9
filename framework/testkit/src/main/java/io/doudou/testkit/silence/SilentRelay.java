package io.doudou.testkit.silence;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards connections to a loopback port. It can fall silent without closing them, cut them, or
 * refuse new ones. Thread-safe.
 */
public final class SilentRelay implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 << 10;

    private final ServerSocket listener;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger silences = new AtomicInteger();
    private volatile int target;
    private volatile boolean isSilent;
    private volatile boolean isRefusing;

    /** Listens on a free port. */
    public SilentRelay(int target) throws IOException {
        this(0, target);
    }

    /** Listens on the port that a server advertises. */
    public SilentRelay(int port, int target) throws IOException {
        this.listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        this.target = target;
        listener.setReceiveBufferSize(BUFFER_BYTES);
        Thread.startVirtualThread(this::accept);
    }

    /** The host and port for clients. */
    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /**
     * The open connections are never read again, nor are those that come before {@link #resume}.
     */
    public void fallSilent() {
        isSilent = true;
        silences.incrementAndGet();
    }

    /** New connections work again. The server learns that the old ones are gone; clients do not. */
    public void resume() throws IOException {
        for (var socket : sockets) {
            if (socket.getPort() == target) {
                socket.close();
            }
        }
        isSilent = false;
    }

    /** New connections lead to another port. */
    public void leadTo(int port) {
        target = port;
    }

    /** Sets whether new connections end at once. */
    public void refuse(boolean isRefusing) {
        this.isRefusing = isRefusing;
    }

    /** Closes the open connections; clients may connect again. */
    public synchronized void cut() throws IOException {
        for (Socket socket; (socket = sockets.poll()) != null; ) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException unanswered) {
                // The relay is closed, or the server is down.
            }
        }
    }

    private synchronized void connect(Socket client) throws IOException {
        if (isRefusing || listener.isClosed()) {
            client.close();
            return;
        }
        sockets.add(client);
        int era = silences.get();
        if (!isSilent) {
            var server = toServer(client);
            sockets.add(server);
            Thread.startVirtualThread(() -> forward(client, server, era));
            Thread.startVirtualThread(() -> forward(server, client, era));
        }
    }

    /** A client learns at once that the server is down, as it would without the relay. */
    private Socket toServer(Socket client) throws IOException {
        try {
            return new Socket(InetAddress.getLoopbackAddress(), target);
        } catch (IOException down) {
            client.close();
            throw down;
        }
    }

    private void forward(Socket from, Socket to, int era) {
        try (Closeable _ = () -> passOnEnd(to, era)) {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            var buffer = new byte[BUFFER_BYTES];
            for (int n = in.read(buffer); n >= 0 && silences.get() == era; n = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, n);
            }
        } catch (IOException ended) {
            // Either side has closed the connection.
        }
    }

    private void passOnEnd(Socket to, int era) throws IOException {
        if (silences.get() == era) {
            to.close();
        }
    }

    /** Closes all connections and accepts no more: what the server sees of a crash. */
    public void unplug() throws IOException {
        listener.close();
        cut();
    }

    @Override
    public void close() throws IOException {
        unplug();
    }
}
