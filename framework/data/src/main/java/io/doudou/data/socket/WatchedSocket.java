package io.doudou.data.socket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A socket that tells other threads whether its user is waiting, and lets them end the wait. */
public final class WatchedSocket extends Socket {

    /** The result of {@link #currentWait} while no thread waits. */
    public static final long NO_WAIT = -1;

    /** A large write is divided, so that its progress shows. */
    private static final int WRITE_MAX = 64 * 1024;

    /** Drivers poll with shorter timeouts. */
    private static final int REAL_TIMEOUT_MILLIS = 1000;

    private static final int CLOSE_MILLIS = 100;

    /** By name, because their module is optional. A vanished host is noticed after a minute. */
    private static final Map<String, Integer> KEEPALIVE =
            Map.of("TCP_KEEPIDLE", 30, "TCP_KEEPINTERVAL", 10, "TCP_KEEPCOUNT", 3);

    private final AtomicLong transfers = new AtomicLong();

    private volatile @Nullable Thread waiter;
    private volatile @Nullable String cutReason;
    private volatile boolean hasTimedOut;
    private volatile Runnable afterTimeout = () -> {};
    private volatile Runnable afterAbandon = () -> {};

    WatchedSocket() {}

    /** The number of reads and writes that have ended. */
    public long transfers() {
        return transfers.get();
    }

    /** Identifies the read or write that is blocked; the number changes with any progress. */
    public long currentWait() {
        long number = transfers.get();
        try {
            // With bytes at hand, the thread waits only for a processor.
            return waiter == null || super.getInputStream().available() > 0 ? NO_WAIT : number;
        } catch (IOException closed) {
            return NO_WAIT;
        }
    }

    /** Whether the thread waits for PostgreSQL's notifications, which an idle server sends. */
    public boolean awaitsNotifications() {
        var thread = waiter;
        return thread != null
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("getNotifications"));
    }

    /** Makes the kernel test the connection while it is idle. */
    public void keepAlive() throws IOException {
        setKeepAlive(true);
        for (var option : supportedOptions()) {
            var value = KEEPALIVE.get(option.name());
            if (value != null) {
                set(option, value);
            }
        }
    }

    private <T> void set(SocketOption<T> option, Object value) throws IOException {
        setOption(option, option.type().cast(value));
    }

    /** Sets the action for when the driver closes the socket because a read has timed out. */
    public void afterTimeout(Runnable action) {
        afterTimeout = action;
    }

    /**
     * Sets the action for when the socket is closed although its server still owes a response:
     * after a timeout, or by an interrupt of the virtual thread that waits.
     */
    public void afterAbandon(Runnable action) {
        afterAbandon = action;
    }

    /** Closes the socket, so that its reads and writes fail with this reason. */
    public void cut(String reason) {
        cutReason = reason;
        try {
            super.close();
        } catch (IOException closedAnyway) {
            // The waiting thread is woken in either case.
        }
    }

    /** TLS then waits for the server's last message, for a whole read timeout if that is silent. */
    @Override
    public void shutdownOutput() throws IOException {
        super.shutdownOutput();
        setSoTimeout(CLOSE_MILLIS);
    }

    @Override
    public void close() throws IOException {
        boolean isAbandoned = !isClosed() && (hasTimedOut || Thread.currentThread().equals(waiter));
        super.close();
        if (isAbandoned) {
            afterAbandon.run();
        }
        if (hasTimedOut) {
            hasTimedOut = false;
            afterTimeout.run();
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new Input(super.getInputStream());
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new Output(super.getOutputStream());
    }

    private void endWait() {
        waiter = null;
        transfers.incrementAndGet();
    }

    private IOException explained(IOException failure) throws SocketException {
        if (failure instanceof SocketTimeoutException && getSoTimeout() >= REAL_TIMEOUT_MILLIS) {
            hasTimedOut = true;
        }
        var reason = cutReason;
        return reason == null ? failure : new SocketException(reason, failure);
    }

    private final class Input extends InputStream {
        private final InputStream bytes;

        Input(InputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            waiter = Thread.currentThread();
            try {
                int count = bytes.read(target, offset, length);
                if (count > 0 && hasTimedOut) {
                    hasTimedOut = false;
                }
                return count;
            } catch (IOException failure) {
                throw explained(failure);
            } finally {
                endWait();
            }
        }

        @Override
        public int available() throws IOException {
            return bytes.available();
        }

        @Override
        public void close() throws IOException {
            WatchedSocket.this.close();
        }
    }

    private final class Output extends OutputStream {
        private final OutputStream bytes;

        Output(OutputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            for (int left = length; left > 0; left -= WRITE_MAX) {
                waiter = Thread.currentThread();
                try {
                    bytes.write(source, offset + length - left, Math.min(left, WRITE_MAX));
                } catch (IOException failure) {
                    throw explained(failure);
                } finally {
                    endWait();
                }
            }
        }

        @Override
        public void close() throws IOException {
            WatchedSocket.this.close();
        }
    }
}
