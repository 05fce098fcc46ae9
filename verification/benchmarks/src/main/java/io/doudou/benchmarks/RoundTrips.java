package io.doudou.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * A TCP proxy in front of a database on this machine. It counts a round trip whenever a client
 * writes after the server has, and delays that write. Thread-safe.
 */
final class RoundTrips implements AutoCloseable {

    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 200, HOST);
    private final LongAdder count = new LongAdder();
    private final int target;
    private final Duration delay;

    RoundTrips(int target, Duration delay) throws IOException {
        this.target = target;
        this.delay = delay;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    long count() {
        return count.sum();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closed) {
                // The loop ends if it was the listener.
            }
        }
    }

    /** Platform threads wake more punctually on a busy machine. */
    private void connect(Socket client) throws IOException {
        var server = new Socket(HOST, target);
        var hasResponded = new AtomicBoolean(true);
        Thread.ofPlatform()
                .daemon()
                .start(() -> copy(server, client, () -> hasResponded.set(true)));
        Thread.ofPlatform()
                .daemon()
                .start(() ->
                        copy(
                                client,
                                server,
                                () -> {
                                    if (hasResponded.getAndSet(false)) {
                                        count.increment();
                                        Pause.of(delay);
                                    }
                                }));
    }

    private static void copy(Socket from, Socket to, Runnable beforeWrite) {
        var bytes = new byte[1 << 16];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int read; (read = from.getInputStream().read(bytes)) >= 0; ) {
                beforeWrite.run();
                to.getOutputStream().write(bytes, 0, read);
            }
        } catch (IOException closed) {
            // The same as the end of the stream.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
