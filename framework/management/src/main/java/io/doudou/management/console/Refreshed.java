package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.option.Setting;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A value whose source may be slow or hang, such as a registry or a broker. It is read in the
 * background, once at a time and only while it is wanted; a caller waits a bounded time, and then
 * gets the previous value. Thread-safe.
 */
@Internal
public final class Refreshed<T> {

    /** How long a value is used without a new read. */
    private static final Duration FRESH = Duration.ofMillis(500);

    /** How long a value may stand in for one that is late. */
    private static final Duration STALE = Duration.ofSeconds(30);

    private final Callable<T> source;
    private final Ticker ticker;

    // Guarded by this.
    private @Nullable Thread reading;
    private Optional<T> value = Optional.empty();
    private long readNanos;
    private String problem = "";

    public Refreshed(Callable<T> source, Ticker ticker) {
        this.source = source;
        this.ticker = ticker;
    }

    /** The newest value after at most this long; empty if there is no recent one. */
    public Optional<T> get(Duration waitMax) throws InterruptedException {
        var thread = refresh();
        if (thread.isPresent()) {
            thread.get().join(waitMax);
        }
        return recent();
    }

    /** Starts a read unless the value is fresh, and returns the one in progress. */
    synchronized Optional<Thread> refresh() {
        if (reading == null && (value.isEmpty() || isOlderThan(FRESH))) {
            reading = Thread.ofVirtual().name("doudou-console").start(this::read);
        }
        return Optional.ofNullable(reading);
    }

    synchronized Optional<T> recent() {
        return value.filter(_ -> !isOlderThan(STALE));
    }

    /** Why the last read failed; empty if it did not. */
    synchronized String problem() {
        return problem;
    }

    private boolean isOlderThan(Duration age) {
        return ticker.nanos() - readNanos >= age.toNanos();
    }

    private void read() {
        try {
            succeeded(source.call());
        } catch (Exception failure) {
            failed(failure);
        } finally {
            ended();
        }
    }

    private synchronized void succeeded(T read) {
        value = Optional.of(read);
        readNanos = ticker.nanos();
        problem = "";
    }

    private synchronized void failed(Exception failure) {
        problem = Setting.withoutLogins(failure.toString());
    }

    private synchronized void ended() {
        reading = null;
    }
}
