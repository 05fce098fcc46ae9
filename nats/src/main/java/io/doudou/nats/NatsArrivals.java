package io.doudou.nats;

import io.doudou.broker.Message;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;
import io.nats.client.impl.NatsMessage;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Receives the calls and bidirectional streams that arrive at one subject, and runs each on a
 * virtual thread. Thread-safe.
 */
final class NatsArrivals implements Transport.Arrivals {

    private static final Logger LOG = System.getLogger(NatsArrivals.class.getName());

    /**
     * The limit of concurrent calls. Further ones are refused, and callers can try another node.
     */
    private static final int CALLS_MAX = 10_000;

    /** The limit of concurrent bidirectional streams. Further ones are refused. */
    private static final int STREAMS_MAX = 1_000;

    /**
     * A queue group: when several processes listen at one address by mistake, one gets each call.
     */
    private static final String GROUP = "doudou";

    /** The header in which go-micro expects an error. */
    private static final String MICRO_ERROR = "Micro-Error";

    private static final Duration SUBSCRIPTION_TIMEOUT = Duration.ofSeconds(5);

    /** How often to look for calls whose time limit has passed. */
    private static final Duration DEADLINE_CHECK_INTERVAL = Duration.ofMillis(500);

    private final ServerConnection link;
    private final BidiStreams streams;
    private final String address;
    private final Transport.Answerer answerer;
    private final Ticker ticker;
    private final Consumer<String> whenClosed;

    // Guarded by "this", on which draining waits. The values are the deadlines.
    private final Map<Thread, Long> running = new HashMap<>();
    private final Set<Thread> streaming = new HashSet<>();
    private final Worker deadlineChecker;
    private @Nullable SubjectSubscription listening;
    private boolean left;

    NatsArrivals(
            ServerConnection link,
            BidiStreams streams,
            String address,
            Transport.Answerer answerer,
            Ticker ticker,
            Consumer<String> whenClosed) {
        this.link = link;
        this.streams = streams;
        this.address = address;
        this.answerer = answerer;
        this.ticker = ticker;
        this.whenClosed = whenClosed;
        this.deadlineChecker = link.workers().create("nats-time-limits", this::checkDeadlines);
    }

    /** Subscribes, and returns when the server has confirmed that. */
    void begin() {
        var connection = link.connection();
        synchronized (this) {
            var terms =
                    new SubjectSubscription.Terms(List.of(address), Optional.of(GROUP), CALLS_MAX);
            listening = link.listen(terms, this::arrived);
        }
        try {
            connection.flush(SUBSCRIPTION_TIMEOUT);
        } catch (TimeoutException unreachable) {
            throw new Unreachable(
                    "NATS did not confirm the subscription within "
                            + Durations.format(SUBSCRIPTION_TIMEOUT),
                    unreachable);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        deadlineChecker.start();
    }

    @Override
    public String address() {
        return address;
    }

    private void arrived(io.nats.client.Message request) {
        if (request.getReplyTo() == null) {
            return;
        }
        if (!MessageEncoding.controlHeader(request, NatsTransport.PROBE).isEmpty()) {
            respond(request, Message.of(""), Map.of());
            return;
        }
        var caller = MessageEncoding.controlHeader(request, NatsTransport.OPENS);
        if (!caller.isEmpty()) {
            open(request, caller);
            return;
        }
        var thread =
                Thread.ofVirtual().name("doudou-call-" + address).unstarted(() -> run(request));
        synchronized (this) {
            if (running.size() < CALLS_MAX) {
                running.put(thread, ticker.nanos() + timeoutNanos(request));
                thread.start();
                notifyAll();
                return;
            }
        }
        respond(request, Message.of(""), Map.of(NatsTransport.REFUSED, "too many calls at once"));
    }

    private void open(io.nats.client.Message request, String caller) {
        var opening = MessageEncoding.read(request);
        var thread = new AtomicReference<Thread>();
        var stream =
                streams.begin(
                        "a bidirectional stream at " + address, () -> thread.get().interrupt());
        stream.setPeer(caller);
        thread.set(
                Thread.ofVirtual()
                        .name("doudou-talk-" + address)
                        .unstarted(() -> serveStream(stream, opening)));
        var isRefused = false;
        synchronized (this) {
            isRefused = streaming.size() >= STREAMS_MAX;
            if (!isRefused) {
                streaming.add(thread.get());
            }
        }
        if (isRefused) {
            stream.closed();
            var reason = "it has " + STREAMS_MAX + " bidirectional streams already";
            respond(request, Message.of(""), Map.of(NatsTransport.REFUSED, reason));
        } else {
            respond(request, Message.of(""), Map.of(NatsTransport.OPENED, stream.subject()));
            thread.get().start();
        }
    }

    private void serveStream(BidiStream stream, Message opening) {
        try {
            stream.talk().answer(answerer, opening);
        } finally {
            ended();
        }
    }

    private static long timeoutNanos(io.nats.client.Message request) {
        try {
            return Long.parseLong(MessageEncoding.controlHeader(request, NatsTransport.TIMEOUT));
        } catch (NumberFormatException none) {
            return Duration.ofMinutes(1).toNanos();
        }
    }

    private void run(io.nats.client.Message request) {
        try {
            respond(request, answerer.answer(MessageEncoding.read(request)), Map.of());
        } catch (Throwable failure) {
            // Even an Error ends only this call. An interrupt means that its caller is gone.
            var level = failure instanceof InterruptedException ? Level.DEBUG : Level.ERROR;
            LOG.log(level, "a call at " + address + " failed", failure);
            respond(request, Message.of(""), Map.of(NatsTransport.FAILED, failure.toString()));
        } finally {
            ended();
        }
    }

    private void respond(
            io.nats.client.Message request, Message response, Map<String, String> controlHeaders) {
        try {
            var reply = reply(request, response, controlHeaders);
            var connection = link.connection();
            link.requireSize(reply);
            connection.publish(reply);
        } catch (IllegalArgumentException tooLarge) {
            var reason = Map.of(NatsTransport.FAILED, tooLarge.toString());
            link.connection().publish(reply(request, Message.of(""), reason));
        } catch (IllegalStateException | Unreachable unreachable) {
            // The caller has noticed the broken connection, too.
            LOG.log(Level.DEBUG, "a response of " + address + " was not sent", unreachable);
        }
    }

    /** Encodes a response in the request's format, because go-micro reads only its own. */
    private static NatsMessage reply(
            io.nats.client.Message request, Message response, Map<String, String> controlHeaders) {
        var to = request.getReplyTo();
        if (!MessageEncoding.isMicroFormat(request)) {
            return MessageEncoding.write(to, response, controlHeaders).build();
        }
        var reason = String.join(", ", controlHeaders.values());
        var withError = reason.isEmpty() ? response : response.with(MICRO_ERROR, reason);
        return MessageEncoding.writeJson(to, withError, controlHeaders).build();
    }

    private synchronized void ended() {
        running.remove(Thread.currentThread());
        streaming.remove(Thread.currentThread());
        notifyAll();
    }

    /** Interrupts calls whose time limit has passed; waits while there are no calls. */
    private void checkDeadlines() throws InterruptedException {
        awaitCalls();
        ticker.sleep(DEADLINE_CHECK_INTERVAL);
        interruptLate();
    }

    private synchronized void awaitCalls() throws InterruptedException {
        while (running.isEmpty()) {
            wait();
        }
    }

    private synchronized void interruptLate() {
        var now = ticker.nanos();
        running.forEach(
                (thread, end) -> {
                    if (now - end >= 0) {
                        thread.interrupt();
                    }
                });
    }

    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        var end = ticker.nanos() + grace.toNanos();
        unsubscribe(grace);
        synchronized (this) {
            while (!running.isEmpty() || !streaming.isEmpty()) {
                var left = TimeUnit.NANOSECONDS.toMillis(end - ticker.nanos());
                if (left <= 0) {
                    return false;
                }
                wait(left);
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            unsubscribe(SUBSCRIPTION_TIMEOUT);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        deadlineChecker.close();
        synchronized (this) {
            running.keySet().forEach(Thread::interrupt);
            streaming.forEach(Thread::interrupt);
        }
    }

    /** Unsubscribes, and returns when all calls that have arrived are running. */
    private void unsubscribe(Duration grace) throws InterruptedException {
        SubjectSubscription leaving;
        synchronized (this) {
            if (left || listening == null) {
                return;
            }
            left = true;
            leaving = listening;
        }
        link.forget(leaving);
        leaving.drain(grace);
        whenClosed.accept(address);
    }
}
