package io.doudou.data.socket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.SocketFactory;

/** The socket factory for the drivers of PostgreSQL and MariaDB, which create it by its name. */
public final class WatchedSockets extends SocketFactory {

    /** Inherited, because PostgreSQL's driver logs in on a new thread if it has a login timeout. */
    private static final ThreadLocal<@Nullable Capture> CAPTURE = new InheritableThreadLocal<>();

    public WatchedSockets() {}

    /** Collects the sockets that drivers create for this thread, until the result is closed. */
    public static Capture capture() {
        var capture = new Capture();
        CAPTURE.set(capture);
        return capture;
    }

    @Override
    public Socket createSocket() {
        var capture = CAPTURE.get();
        if (capture == null || capture.closed) {
            return new Socket();
        }
        var socket = new WatchedSocket();
        capture.sockets.add(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return getDefault().createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return getDefault().createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
            throws IOException {
        return getDefault().createSocket(host, port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
            throws IOException {
        return getDefault().createSocket(host, port, local, localPort);
    }

    /** The sockets of one login. */
    public static final class Capture implements AutoCloseable {
        private final List<WatchedSocket> sockets = new CopyOnWriteArrayList<>();
        private volatile boolean closed;

        private Capture() {}

        /** The socket of the connection; empty if it has none from this factory, or several. */
        public Optional<WatchedSocket> socket() {
            var open = sockets.stream().filter(it -> it.isConnected() && !it.isClosed()).toList();
            return open.size() == 1 ? Optional.of(open.getFirst()) : Optional.empty();
        }

        @Override
        public void close() {
            closed = true;
            CAPTURE.remove();
        }
    }
}
