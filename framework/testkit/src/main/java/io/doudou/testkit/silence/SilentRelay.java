package io.doudou.testkit.silence;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards connections to a loopback port, and can stop that without closing them. Thread-safe. */
public final class SilentRelay implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 << 10;

    private final ServerSocket listener;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger silences = new AtomicInteger();
    private volatile int target;
    private volatile boolean isSilent;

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

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var client = listener.accept();
                sockets.add(client);
                int era = silences.get();
                if (!isSilent) {
                    var server = new Socket(InetAddress.getLoopbackAddress(), target);
                    sockets.add(server);
                    Thread.startVirtualThread(() -> forward(client, server, era));
                    Thread.startVirtualThread(() -> forward(server, client, era));
                }
            } catch (IOException unanswered) {
                // The relay is closed, or the server is down.
            }
        }
    }

    private void forward(Socket from, Socket to, int era) {
        var buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            for (int n = in.read(buffer); n >= 0 && silences.get() == era; n = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, n);
            }
            if (silences.get() == era) {
                to.close();
            }
        } catch (IOException ended) {
            // Either side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) {
            socket.close();
        }
    }
}
