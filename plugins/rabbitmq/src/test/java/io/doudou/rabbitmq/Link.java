package io.doudou.rabbitmq;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Forwards connections to a local port. Closing it is what the server sees of a crash. */
final class Link implements AutoCloseable {

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final ServerSocket listener = new ServerSocket(0, 50, loopback);

    // Guarded by this.
    private final List<Closeable> open = new ArrayList<>(List.of(listener));
    private boolean refusing;

    Link(int target) throws IOException {
        Thread.ofVirtual().start(() -> accept(target));
    }

    String address() {
        return loopback.getHostAddress() + ":" + listener.getLocalPort();
    }

    /** Sets whether new connections end at once. */
    synchronized void refuse(boolean refusing) {
        this.refusing = refusing;
    }

    private void accept(int target) {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept(), target);
            } catch (IOException closedOrServerDown) {
                // The client sees the end of its connection.
            }
        }
    }

    private synchronized void connect(Socket client, int target) throws IOException {
        try {
            if (refusing || listener.isClosed()) {
                throw new IOException("takes no connections");
            }
            var server = new Socket(loopback, target);
            open.addAll(List.of(client, server));
            Thread.ofVirtual().start(() -> copy(client, server));
            Thread.ofVirtual().start(() -> copy(server, client));
        } catch (IOException failure) {
            client.close();
            throw failure;
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException cut) {
            // Both sides see the end of their connection.
        }
    }

    @Override
    public void close() {
        cut();
    }

    synchronized void cut() {
        try {
            for (var each : open) {
                each.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
