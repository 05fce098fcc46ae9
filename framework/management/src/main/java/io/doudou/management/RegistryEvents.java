package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.fault.ServiceException;
import io.doudou.figure.Metric;
import io.doudou.registry.Sighting;
import io.doudou.time.Ticker;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The server-sent events of the registry page for one client: {@code nodes}, {@code figures} and
 * {@code problem}, each when it has changed. Without changes a comment is sent at intervals, by
 * which both sides notice a broken connection.
 *
 * <p>Read by one thread, which waits in {@link #read} for the next event. The stream ends soon
 * after the application has begun to stop, so that it does not delay that.
 */
final class RegistryEvents extends InputStream {

    /** How often the registry view is read. */
    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** How often to check whether the application stops. */
    static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(200);

    /** The interval of comments. Proxies close connections that are idle for 30 or 60 seconds. */
    static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private static final String HEARTBEAT_TEXT = ":\n\n";

    /** How long a browser waits before it connects again. */
    private static final String RETRY = "retry: 1000\n";

    private final Supplier<RegistrySnapshot> view;
    private final Ticker ticker;
    private final BooleanSupplier isOpen;
    private final Runnable whenClosed;

    private List<Sighting> statuses = List.of();
    private List<Metric> metrics = List.of();
    private String problem = "";
    private boolean hasSentFirst;
    private boolean closed;
    private long nextPollNanos;
    private long lastSentNanos;
    private byte[] pending = new byte[0];
    private int position;

    /**
     * @param view the registry view; read once per {@link #POLL_INTERVAL}
     * @param isOpen false when the application stops
     * @param whenClosed called once, at the end
     */
    RegistryEvents(
            Supplier<RegistrySnapshot> view,
            Ticker ticker,
            BooleanSupplier isOpen,
            Runnable whenClosed) {
        this.view = view;
        this.ticker = ticker;
        this.isOpen = isOpen;
        this.whenClosed = whenClosed;
        this.nextPollNanos = ticker.nanos();
        this.lastSentNanos = nextPollNanos;
    }

    @Override
    public int read() throws InterruptedIOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 255;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws InterruptedIOException {
        Objects.checkFromIndexSize(from, length, bytes.length);
        if (position == pending.length && !takeNext()) {
            return -1;
        }
        var count = Math.min(length, pending.length - position);
        System.arraycopy(pending, position, bytes, from, count);
        position += count;
        return count;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            whenClosed.run();
        }
    }

    private boolean takeNext() throws InterruptedIOException {
        try {
            while (!closed && isOpen.getAsBoolean()) {
                var text = next(ticker.nanos());
                if (!text.isEmpty()) {
                    pending = text.getBytes(UTF_8);
                    position = 0;
                    lastSentNanos = ticker.nanos();
                    return true;
                }
                ticker.sleep(STOP_CHECK_INTERVAL);
            }
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(
                    "interrupted while waiting for changes of the registry");
        }
    }

    /** The next events or comment; empty when there is nothing to send. */
    private String next(long nowNanos) {
        var text = "";
        if (nowNanos - nextPollNanos >= 0) {
            nextPollNanos = nowNanos + POLL_INTERVAL.toNanos();
            text = changeEvents();
        }
        var isIdle = nowNanos - lastSentNanos >= HEARTBEAT.toNanos();
        return text.isEmpty() && isIdle ? HEARTBEAT_TEXT : text;
    }

    private String changeEvents() {
        try {
            var events = changeEvents(view.get());
            problem = "";
            return events;
        } catch (ServiceException unreachable) {
            var message = String.valueOf(unreachable.getMessage());
            if (message.equals(problem)) {
                return "";
            }
            problem = message;
            return event("problem", Json.object().put("detail", message));
        }
    }

    private String changeEvents(RegistrySnapshot now) {
        var text = new StringBuilder(hasSentFirst ? "" : RETRY);
        if (!hasSentFirst || !problem.isEmpty() || !now.statuses().equals(statuses)) {
            text.append(event("nodes", now.nodes()));
        }
        if (!now.metrics().equals(metrics)) {
            text.append(event("figures", now.metricsJson()));
        }
        hasSentFirst = true;
        statuses = now.statuses();
        metrics = now.metrics();
        return text.toString();
    }

    private static String event(String name, Json data) {
        return "event: " + name + "\ndata: " + data.compact() + "\n\n";
    }
}
