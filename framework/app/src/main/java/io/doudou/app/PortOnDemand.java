package io.doudou.app;

import io.doudou.http.server.Listening;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The port of an application in a {@link TestSystem}. Most tests need none, so it opens only for a
 * test or a gateway that asks. Thread-safe.
 */
final class PortOnDemand implements Listening {

    private final Supplier<Listening> bind;
    private volatile @Nullable Listening open;
    private boolean isClosed;

    PortOnDemand(Supplier<Listening> bind) {
        this.bind = bind;
    }

    /** Opens the port, and returns its address. */
    synchronized String open() {
        if (isClosed) {
            throw new IllegalStateException("the service has stopped");
        }
        if (open == null) {
            open = bind.get();
        }
        return open.address();
    }

    @Override
    public String address() {
        return open == null ? "http://localhost:0" : open.address();
    }

    @Override
    public int port() {
        return open == null ? 0 : open.port();
    }

    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        return open == null || open.drain(grace);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (open != null) {
            open.close();
        }
    }
}
