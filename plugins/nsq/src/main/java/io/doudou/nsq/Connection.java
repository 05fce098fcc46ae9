package io.doudou.nsq;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A connection to an nsqd. It has its own threads, so no caller waits for the socket, and commands
 * that arrive together are written together. Thread-safe.
 */
final class Connection implements AutoCloseable {

    /** The server has taken the message back already; these errors leave the connection open. */
    private static final Pattern TOO_LATE = Pattern.compile("E_(FIN|REQ|TOUCH)_FAILED");

    private static final byte[] END = {};

    private final Socket socket;
    private final Wire wire;
    private final Duration silenceMax;
    private final int readyMax;
    private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    // Guarded by this. The server responds in the order of the requests.
    private final Queue<CompletableFuture<String>> requests = new ArrayDeque<>();
    private @Nullable IOException failure;

    /** Says that the server has not executed a command, because the connection had ended. */
    static final class NotExecuted extends IOException {
        private static final long serialVersionUID = 1;

        NotExecuted(IOException earlier) {
            super(earlier.getMessage(), earlier);
        }
    }

    Connection(Socket socket, Wire wire, Duration silenceMax, int readyMax) {
        this.socket = socket;
        this.wire = wire;
        this.silenceMax = silenceMax;
        this.readyMax = readyMax;
    }

    /** The most messages that the server lets one connection hold. */
    int readyMax() {
        return readyMax;
    }

    /** Begins to read and write; the listener must not block. */
    Connection start(Consumer<Wire.Arrival> listener) {
        Thread.ofVirtual().name("doudou-nsq-read").start(() -> read(listener));
        Thread.ofVirtual().name("doudou-nsq-write").start(this::write);
        return this;
    }

    /** Sends a command that has no response. */
    synchronized void send(String line) {
        if (failure == null) {
            outgoing.add(Wire.command(line));
        }
    }

    /**
     * Sends a command, and waits for its response.
     *
     * @throws Refusal or {@link NotExecuted} if it is certain that the command had no effect
     */
    void request(byte[] command, Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        try {
            enqueue(command).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException known ? known : new IOException(failed);
        }
    }

    private synchronized CompletableFuture<String> enqueue(byte[] command) throws NotExecuted {
        if (failure != null) {
            throw new NotExecuted(failure);
        }
        var response = new CompletableFuture<String>();
        requests.add(response);
        outgoing.add(command);
        return response;
    }

    private void write() {
        try {
            for (var next = outgoing.take(); next.length > 0; next = outgoing.take()) {
                wire.write(next);
                if (outgoing.isEmpty()) {
                    wire.flush();
                }
            }
            wire.flush();
            close();
        } catch (IOException | InterruptedException broken) {
            // The reader ends the connection, because the server may have said why.
        }
    }

    private void read(Consumer<Wire.Arrival> listener) {
        try {
            socket.setSoTimeout((int) silenceMax.toMillis());
            while (isOpen()) {
                switch (wire.read()) {
                    case Wire.Arrival arrival -> listener.accept(arrival);
                    case Wire.Response response -> take(response);
                }
            }
        } catch (EOFException closed) {
            end(new IOException("it has closed the connection", closed));
        } catch (IOException broken) {
            end(broken);
        } finally {
            close();
        }
    }

    private synchronized void take(Wire.Response response) throws Refusal {
        if (response.isError()) {
            if (!TOO_LATE.matcher(response.text()).lookingAt()) {
                throw new Refusal(response.text());
            }
        } else if (response.text().equals("_heartbeat_")) {
            send("NOP");
        } else if (!requests.isEmpty()) {
            requests.remove().complete(response.text());
        }
    }

    synchronized boolean isOpen() {
        return failure == null;
    }

    private synchronized void end(IOException cause) {
        if (failure != null) {
            return;
        }
        failure = cause;
        var next = cause;
        while (!requests.isEmpty()) {
            requests.remove().completeExceptionally(next);
            next = cause instanceof Refusal ? new NotExecuted(cause) : cause;
        }
        outgoing.clear();
        outgoing.add(END);
        ended.countDown();
    }

    /** Closes once all commands are written, or the time is over. */
    void finish(Duration timeout) {
        outgoing.add(END);
        try {
            var _ = ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        end(new IOException("the connection was closed"));
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The connection is unusable either way.
        }
    }
}
