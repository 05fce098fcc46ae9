package io.doudou.http.server;

import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.loop.HandlerEnd;
import io.doudou.http.loop.RunningHandler;
import io.doudou.http.overload.QueuedRequest;
import io.doudou.http.overload.Ticket;
import io.doudou.work.Cancellation;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * The event loop's side of the thread that runs a {@link HandlerTask}: starts it, cancels it, and
 * reports its end and its response to the exchange. Confined to the loop, except for {@link
 * #handOver}, {@link #cancellation} and {@link #shouldWakeLoop}.
 *
 * <p>The thread normally wakes the loop when it ends. After a {@link DirectResponse} it does not,
 * and the loop calls {@link #finish} when it next has to do with the connection.
 */
final class HandlerControl implements HandlerEnd {

    private final ServerExchange exchange;
    private final Cancellation cancellation = new Cancellation();

    // Null before the start and after the end.
    private @Nullable Thread thread;

    // These two are set before the thread starts. Without direct, only the loop may respond.
    private @Nullable RunningHandler running;
    private @Nullable DirectResponse direct;

    // Null if the route admits every request.
    private @Nullable Ticket ticket;

    // Null unless the route is cold.
    private @Nullable QueuedRequest queued;

    // Written by the handler's thread before it ends, read by the loop afterwards.
    private @Nullable Response response;

    HandlerControl(ServerExchange exchange) {
        this.exchange = exchange;
    }

    /**
     * Starts the handler of an endpoint on a new thread; that of a cold route in its turn.
     *
     * @param direct how that thread may send the response; null when only the loop may
     */
    void start(
            ServerParts parts,
            ExchangeConnection connection,
            @Nullable DirectResponse direct,
            Endpoint endpoint,
            Request request) {
        this.direct = direct;
        var task =
                new HandlerTask(
                        exchange, this, parts.budget(), connection, endpoint.chain(), request);
        var gate = endpoint.gate();
        var cold = gate == null ? null : gate.coldQueue();
        if (gate == null || cold == null) {
            launch(parts, endpoint, task, gate == null ? null : gate.arrive());
        } else {
            parts.threads().expectColdCode(cold.length() > 0);
            Consumer<Ticket> turn =
                    taken -> exchange.runGuarded(() -> takeTurn(parts, endpoint, task, taken));
            queued = new QueuedRequest(gate, cold, connection.loop(), turn);
            queued.enter();
        }
    }

    /** On a cold node, a refusal through the filters costs a good part of a response. */
    private void takeTurn(ServerParts parts, Endpoint endpoint, HandlerTask task, Ticket taken) {
        if (queued != null && queued.isRefused() && exchange.takesPlainRefusal()) {
            queued.endRefused();
            exchange.shed();
        } else {
            launch(parts, endpoint, task, taken);
        }
    }

    private void launch(
            ServerParts parts, Endpoint endpoint, HandlerTask task, @Nullable Ticket taken) {
        ticket = taken;
        Runnable gated = taken == null ? task : () -> taken.run(task);
        var whole = queued == null ? gated : queued.holding(gated);
        try {
            thread = parts.threads().run(endpoint.watched(), task.connection().loop(), whole, this);
        } catch (RejectedExecutionException noThread) {
            exchange.noThread();
        } finally {
            if (thread == null && taken != null) {
                taken.end(false);
            }
            if (thread == null && queued != null) {
                queued.leave();
            }
        }
    }

    @Override
    public void beforeStart(RunningHandler handler) {
        running = handler;
    }

    Cancellation cancellation() {
        return cancellation;
    }

    /**
     * Tells the handler that its response is not wanted; false if it has not started or has ended.
     */
    boolean abandon() {
        if (thread != null && ticket != null) {
            ticket.abandon();
        }
        if (queued != null) {
            queued.abandon();
        }
        if (thread == null) {
            return false;
        }
        cancellation.callerLeft();
        return true;
    }

    /** On the handler's thread, as its last act: sends the response, or leaves it to the loop. */
    void handOver(Response whole) {
        if (direct == null || !direct.send(whole)) {
            response = whole;
        }
    }

    @Override
    public boolean shouldWakeLoop() {
        return direct == null || !direct.isSent() || direct.isLoopNeeded();
    }

    /** Called once, when the loop learns that the thread has ended. */
    @Override
    public void run() {
        thread = null;
        exchange.handlerEnded(response);
    }

    /** Lets the loop send the response; false when the handler's thread is already sending it. */
    boolean claimResponse() {
        return direct == null || direct.claim();
    }

    /** Whether the handler's thread has sent the response, except for {@link #unsentRest}. */
    boolean hasSentDirectly() {
        return direct != null && direct.isSent();
    }

    /** The bytes of a direct response that did not fit into the send buffer. */
    ByteBuffer unsentRest() {
        if (direct == null) {
            throw new IllegalStateException("the response was not sent directly");
        }
        return direct.rest();
    }

    /** Calls {@link #finish} if the response was sent; otherwise the thread will wake the loop. */
    void finishIfSentDirectly() {
        if (direct != null && direct.markLoopWaiting()) {
            finish();
        }
    }

    /** Treats a thread that has sent its response directly as ended. Idempotent. */
    void finish() {
        if (running != null) {
            running.end();
        }
    }
}
