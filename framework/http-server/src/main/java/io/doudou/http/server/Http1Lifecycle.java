package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.Response;
import io.doudou.http.inbound.WriteWatch;
import io.doudou.http.text.HeaderNames;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/**
 * The life cycle of one HTTP/1 connection: its state, the timeout of each state, and the ways in
 * which it closes. Confined to its event loop.
 */
final class Http1Lifecycle implements ServerLoop.Member {

    /*
     * Closing
     *
     * Closing a socket that has unread bytes makes the kernel send a reset, which can overtake the
     * response. So the connection lingers: it closes its own direction, discards what still
     * arrives, and closes completely when the client does, or after a while (RFC 9112, 9.6).
     *
     * An idle connection is closed with a 408. A request that is sent at that moment is never read,
     * and the 408 tells the client that it may repeat it (RFC 9110, 15.5.9), even a POST. Its
     * Retry-After tells it apart from the 408 of a handler on another kind of server.
     */

    /**
     * The states.
     *
     * <pre>
     * NEW, IDLE        to HEAD        a part of a request head has arrived
     * NEW, IDLE, HEAD  to EXCHANGE    the head is complete
     * NEW, IDLE, HEAD  to LINGERING   a timeout, a malformed head, or the server drains (not HEAD)
     * EXCHANGE         to IDLE        the response is written, and the connection persists
     * EXCHANGE         to LINGERING   the last response is written
     * EXCHANGE         to TAKEN_OVER  the response is a takeover
     * TAKEN_OVER       to LINGERING   the call has ended
     * any              to CLOSED      the socket has closed, or a response is aborted
     * </pre>
     */
    private enum State {
        /** Nothing has arrived since the connection was made. */
        NEW,
        /** Between two requests. */
        IDLE,
        /** Reading the request line or headers. */
        HEAD,
        /** An exchange decides what happens next. */
        EXCHANGE,
        /** One call has exclusive use of the connection, and gets its input undecoded. */
        TAKEN_OVER,
        /** Nothing follows the last response; what still arrives is discarded. */
        LINGERING,
        /** Nothing more is read or written. */
        CLOSED
    }

    private static final long LINGER_NANOS = 2_000_000_000L;

    /** How long a stopping server waits for a first request, or for the client to close. */
    private static final long DRAIN_WAIT_NANOS = 500_000_000L;

    private static final Response IDLE_TIMEOUT_RESPONSE = Response.of(408).with("Retry-After", "0");

    private final ServerParts parts;
    private final ServerLoop serverLoop;
    private final Executor loop;
    private final Http1Input input;
    private final Http1Output output;
    private final Http1Persistence persistence;
    private final WriteWatch writes;
    private final DrainHold drainHold;
    private State state = State.NEW;

    // When the timeout of the state began.
    private long sinceNanos;

    // Present in the states EXCHANGE and TAKEN_OVER.
    private @Nullable ServerExchange exchange;

    Http1Lifecycle(
            ServerParts parts,
            ServerLoop serverLoop,
            Executor loop,
            Http1Input input,
            Http1Output output,
            Http1Persistence persistence) {
        this.parts = parts;
        this.serverLoop = serverLoop;
        this.loop = loop;
        this.input = input;
        this.output = output;
        this.persistence = persistence;
        this.writes = new WriteWatch(output::waitingBytes, new SlowReaders(parts, serverLoop));
        this.drainHold = new DrainHold(serverLoop);
        this.sinceNanos = serverLoop.clock().nanos();
    }

    /** Lets the server's loop check and drain the connection from now on. */
    void register() {
        serverLoop.add(this);
        if (serverLoop.isDraining()) {
            drain();
        }
    }

    /** Undoes {@link #register}. Idempotent. */
    void deregister() {
        drainHold.release();
        serverLoop.remove(this);
    }

    /** The current exchange; null if there is none. */
    @Nullable ServerExchange exchange() {
        return exchange;
    }

    /** Whether received bytes can be decoded now. */
    boolean acceptsInput() {
        return switch (state) {
            case NEW, IDLE, HEAD -> output.isWritable();
            case EXCHANGE, TAKEN_OVER -> exchange != null && exchange.acceptsBody();
            case LINGERING, CLOSED -> false;
        };
    }

    /** Whether received bytes will never be decoded. */
    boolean discardsInput() {
        return state == State.LINGERING || state == State.CLOSED;
    }

    boolean isReadingHead() {
        return state == State.HEAD;
    }

    boolean isTakenOver() {
        return state == State.TAKEN_OVER;
    }

    // Requests.

    /** A part of a request has arrived. */
    void requestArriving() {
        if (state == State.NEW || state == State.IDLE) {
            enter(State.HEAD);
        }
    }

    /** The head of a request is complete. */
    void begin(ServerExchange begun) {
        state = State.EXCHANGE;
        sinceNanos = begun.beganNanos();
        exchange = begun;
        writes.restart();
        persistence.requestBegan(begun.head(), sinceNanos);
        serverLoop.started();
        drainHold.release();
    }

    /** Ends the exchange if the thread of its handler has sent the response. */
    void finishIfSentDirectly() {
        if (exchange != null) {
            exchange.finishIfSentDirectly();
        }
    }

    /**
     * The response is written.
     *
     * @return whether the connection stays open for another request
     */
    boolean endExchange() {
        clearExchange();
        if (!persistence.isClosing()) {
            enter(State.IDLE);
            return true;
        }
        var isAllRead = input.isAllRead();
        linger();
        if (isAllRead && !writes.mayStillRead(0)) {
            output.closeWhenWritten();
        } else {
            output.endWhenWritten();
        }
        return false;
    }

    /** Replaces the exchange by one that has exclusive use of the connection. */
    void takeOver(ServerExchange exclusive) {
        // Counted before the previous exchange ends, so that a draining server waits for both.
        serverLoop.started();
        clearExchange();
        enter(State.TAKEN_OVER);
        exchange = exclusive;
    }

    /** The call with exclusive use of the connection is done; the client may still send. */
    void endTakeover() {
        if (exchange != null) {
            clearExchange();
            linger();
            output.endWhenWritten();
        }
    }

    /** Ends the exchange and HTTP on this connection, whose socket stays open for a tunnel. */
    void leave() {
        state = State.CLOSED;
        clearExchange();
        output.release();
    }

    private void clearExchange() {
        exchange = null;
        output.reserveHeaderMemory(0);
        serverLoop.ended();
    }

    private void enter(State next) {
        state = next;
        sinceNanos = serverLoop.clock().nanos();
    }

    // Closing.

    /** The input is no valid request: the fault is the last response, or goes to the handler. */
    void refuse(Fault fault) {
        persistence.closeAfterResponse();
        if (exchange != null) {
            exchange.bodyMalformed(fault);
        } else if (!discardsInput()) {
            linger();
            var id = parts.ids().next();
            parts.faults().refuse(fault, "", id, loop, refusal -> sendRefusal(refusal, id));
        }
    }

    private void sendRefusal(Response refusal, String id) {
        sendLast(refusal.with(HeaderNames.REQUEST_ID, id));
    }

    private void closeIdle() {
        linger();
        sendLast(IDLE_TIMEOUT_RESPONSE);
    }

    private void sendLast(Response response) {
        output.writeWhole(response, false, Http1Encoder.After.CLOSE);
        output.endWhenWritten();
    }

    private void linger() {
        enter(State.LINGERING);
        input.discard();
    }

    /** Closes in the middle of a response, so that the client notices that it is incomplete. */
    void abort() {
        if (exchange != null) {
            state = State.CLOSED;
            clearExchange();
            output.abort();
        }
    }

    /** The socket has closed. */
    void closed() {
        deregister();
        input.discard();
        output.release();
        state = State.CLOSED;
        if (exchange != null) {
            exchange.clientGone();
            clearExchange();
        }
    }

    // Shutdown.

    @Override
    public void drain() {
        finishIfSentDirectly();
        persistence.closeAfterResponse();
        if (state == State.NEW && serverLoop.isRetiring()) {
            // Clients were told to reconnect: the first request may be in flight.
            drainHold.hold();
            enter(State.NEW);
        } else if (state == State.NEW || state == State.IDLE) {
            drainHold.hold();
            closeIdle();
        }
    }

    @Override
    public void cancel() {
        if (exchange != null) {
            exchange.cancel();
            output.flush();
        }
    }

    @Override
    public void close() {
        output.close();
    }

    // Timeouts.

    /** The client has read enough for more to be written. */
    void writeProgressed() {
        writes.progressed();
    }

    @Override
    public void check(long nowNanos) {
        if (writes.isStuck(nowNanos)) {
            output.close();
            return;
        }
        checkState(nowNanos);
        output.flush();
        output.reportMemory();
    }

    private void checkState(long nowNanos) {
        var limits = parts.limits();
        switch (state) {
            case NEW -> checkIdle(nowNanos, unlessDraining(limits.firstByteNanos()));
            case IDLE ->
                    checkIdle(nowNanos, serverLoop.idleNanos(limits.idleNanos(), parts.budget()));
            case HEAD -> {
                if (nowNanos - sinceNanos > limits.headerNanos()) {
                    refuse(ExchangeFaults.headerTimeout());
                }
            }
            case EXCHANGE, TAKEN_OVER -> {
                if (exchange != null) {
                    exchange.check(nowNanos);
                }
            }
            case LINGERING -> checkLingering(nowNanos);
            case CLOSED -> {}
        }
    }

    private void checkIdle(long nowNanos, long limitNanos) {
        if (nowNanos - sinceNanos > limitNanos) {
            closeIdle();
        }
    }

    /** The connection stays open while the client reads the last response, however slowly. */
    private void checkLingering(long nowNanos) {
        if (writes.isWaiting()) {
            sinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos > unlessDraining(LINGER_NANOS)
                && (drainHold.isHeld() || !writes.mayStillRead(nowNanos - sinceNanos))) {
            output.close();
        }
    }

    private long unlessDraining(long limitNanos) {
        return drainHold.isHeld() ? DRAIN_WAIT_NANOS : limitNanos;
    }
}
