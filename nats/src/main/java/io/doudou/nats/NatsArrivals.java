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

    private static final Duration LEAVE_LIMIT = Duration.ofSeconds(5);

    /** How often to look for calls whose time limit has passed. */
    private static final Duration WATCH = Duration.ofMillis(500);

    private final ServerConnection link;
    private final BidiStreams streams;
    private final String address;
    private final Transport.Answerer answerer;
    private final Ticker ticker;
    private final Consumer<String> whenClosed;

    // Guarded by "this", on which draining waits. The values are the deadlines.
    private final Map<Thread, Long> running = new HashMap<>();
    private final Set<Thread> streaming = new HashSet<>();
    private final Worker watch;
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
        this.watch = link.workers().create("nats-time-limits", this::watch);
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
            connection.flush(LEAVE_LIMIT);
        } catch (TimeoutException away) {
            throw new Unreachable(
                    "NATS did not confirm the subscription within " + Durations.format(LEAVE_LIMIT),
                    away);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        watch.start();
    }

    @Override
    public String address() {
        return address;
    }

    private void arrived(io.nats.client.Message request) {
        if (request.getReplyTo() == null) {
            return;
        }
        if (!MessageEncoding.field(request, NatsTransport.ASKED).isEmpty()) {
            respond(request, Message.of(""), Map.of());
            return;
        }
        var caller = MessageEncoding.field(request, NatsTransport.OPENS);
        if (!caller.isEmpty()) {
            open(request, caller);
            return;
        }
        var thread =
                Thread.ofVirtual().name("doudou-call-" + address).unstarted(() -> run(request));
        synchronized (this) {
            if (running.size() < CALLS_MAX) {
                running.put(thread, ticker.nanos() + limit(request));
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
        var here =
                streams.begin(
                        "a bidirectional stream at " + address, () -> thread.get().interrupt());
        here.setPeer(caller);
        thread.set(
                Thread.ofVirtual()
                        .name("doudou-talk-" + address)
                        .unstarted(() -> converse(here, opening)));
        var isRefused = false;
        synchronized (this) {
            isRefused = streaming.size() >= STREAMS_MAX;
            if (!isRefused) {
                streaming.add(thread.get());
            }
        }
        if (isRefused) {
            here.closed();
            var why = "it has " + STREAMS_MAX + " bidirectional streams already";
            respond(request, Message.of(""), Map.of(NatsTransport.REFUSED, why));
        } else {
            respond(request, Message.of(""), Map.of(NatsTransport.OPENED, here.subject()));
            thread.get().start();
        }
    }

    private void converse(BidiStream here, Message opening) {
        try {
            here.talk().answer(answerer, opening);
        } finally {
            ended();
        }
    }

    private static long limit(io.nats.client.Message request) {
        try {
            return Long.parseLong(MessageEncoding.field(request, NatsTransport.TIMEOUT));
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
            io.nats.client.Message request, Message response, Map<String, String> ours) {
        try {
            var reply = reply(request, response, ours);
            var connection = link.connection();
            link.requireSize(reply);
            connection.publish(reply);
        } catch (IllegalArgumentException tooLarge) {
            var why = Map.of(NatsTransport.FAILED, tooLarge.toString());
            link.connection().publish(reply(request, Message.of(""), why));
        } catch (IllegalStateException | Unreachable away) {
            // The caller has noticed the broken connection, too.
            LOG.log(Level.DEBUG, "a response of " + address + " was not sent", away);
        }
    }

    /** Encodes a response in the request's format, because go-micro reads only its own. */
    private static NatsMessage reply(
            io.nats.client.Message request, Message response, Map<String, String> ours) {
        var to = request.getReplyTo();
        if (!MessageEncoding.isOfMicro(request)) {
            return MessageEncoding.write(to, response, ours).build();
        }
        var why = String.join(", ", ours.values());
        var withError = why.isEmpty() ? response : response.with(MICRO_ERROR, why);
        return MessageEncoding.writeJson(to, withError, ours).build();
    }

    private synchronized void ended() {
        running.remove(Thread.currentThread());
        streaming.remove(Thread.currentThread());
        notifyAll();
    }

    /** Interrupts calls whose time limit has passed; waits while there are no calls. */
    private void watch() throws InterruptedException {
        awaitCalls();
        ticker.sleep(WATCH);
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
        leave(grace);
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
            leave(LEAVE_LIMIT);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        watch.close();
        synchronized (this) {
            running.keySet().forEach(Thread::interrupt);
            streaming.forEach(Thread::interrupt);
        }
    }

    /** Unsubscribes, and returns when all calls that have arrived are running. */
    private void leave(Duration grace) throws InterruptedException {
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
