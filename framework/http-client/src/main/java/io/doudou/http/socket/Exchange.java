package io.doudou.http.socket;

import io.doudou.call.HeaderList;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.ItemBody;
import io.doudou.http.Multipart;
import io.doudou.http.Outgoing;
import io.doudou.http.loop.SwitchedConnection;
import io.doudou.http.text.HeaderNames;
import io.doudou.time.Ticker;
import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * One request and its response on one connection. It follows how far they have come, and decides
 * from that what a failure means for the caller: above all, whether the request can be sent again.
 *
 * <p>The calling thread starts it with {@link #run} and waits for its {@link PendingResult}. From
 * then on it belongs to the connection's event loop, on which all other methods run unless they say
 * otherwise. A {@link BodySender} sends a body that follows the headers in pieces, and an {@link
 * ExchangeMonitor} says when to stop waiting.
 */
final class Exchange implements Liveness.ActiveReader {

    /**
     * How far the exchange has come.
     *
     * <pre>
     *   UNSENT -> SENT        before the first byte of the request is written
     *   SENT   -> UNSENT      the calling thread wrote nothing after all, see trySend()
     *   SENT   -> Collecting  the response headers arrive; the caller waits for the whole body
     *   SENT   -> Streaming   the response headers arrive; the caller reads the body as it comes
     *   any    -> RELEASED    the response is complete, or the exchange is broken off
     * </pre>
     */
    private sealed interface State {}

    private enum Phase implements State {
        /** The node cannot have seen the request. */
        UNSENT,
        /** The node may have seen the request, and may carry it out. */
        SENT,
        /** The pool has the connection back. Later events are ignored. */
        RELEASED
    }

    private record Collecting(CollectedResponse response) implements State {}

    private record Streaming(ResponseStream stream) implements State {}

    private static final int REQUEST_TIMEOUT = 408;

    private static final String CLOSED_HERE = "this client was closed";

    private final NodeConnections node;
    private final Pool.PooledConnection<ClientConnection> pooled;
    private final ClientLoop loop;
    private final SentRequest request;
    private final NodeResponse.Shape shape;
    private final Opening opening;
    private final TimeLimit limit;
    private final Ticker ticker;
    private final PendingResult result = new PendingResult();
    private final ExchangeMonitor monitor;

    /** Null if the whole request is written at once. */
    private final @Nullable BodySender sender;

    /** Has one writer at a time: the calling thread until the loop can know of the exchange. */
    private volatile State state = Phase.UNSENT;

    /** Null until the loop has {@linkplain #attach attached} the exchange. */
    private @Nullable ExchangeConnection connection;

    /** Null unless the caller has gone on without the response headers. */
    private @Nullable LateResponse late;

    /** Prepares an exchange, on the calling thread. */
    Exchange(
            NodeConnections node,
            Pool.PooledConnection<ClientConnection> pooled,
            SentRequest request,
            NodeResponse.Shape shape,
            Opening opening,
            TimeLimit limit,
            Ticker ticker) {
        this.node = node;
        this.pooled = pooled;
        this.loop = pooled.connection().loop();
        this.request = request;
        this.shape = shape;
        this.opening = opening;
        this.limit = limit;
        this.ticker = ticker;
        this.sender =
                switch (request.content()) {
                    case Outgoing.Nothing _ -> relaySender();
                    case Outgoing.Whole _ -> null;
                    case Multipart upload -> new UploadSender(upload, this, result, loop, ticker);
                    case ItemBody items -> new ItemSender(items, this, loop, ticker);
                };
        this.monitor = new ExchangeMonitor(node, pooled, request, sender, limit, ticker);
    }

    private @Nullable BodySender relaySender() {
        var body = request.relayedStream();
        if (body == null) {
            return null;
        }
        var expectsContinue =
                "100-continue".equalsIgnoreCase(request.headers().get(HeaderNames.EXPECT));
        return new RelaySender(body, expectsContinue, this, loop, ticker);
    }

    /** The request to send. Called by any thread. */
    SentRequest request() {
        return request;
    }

    /** Whether the exchange has given up its connection. Called by any thread. */
    boolean isReleased() {
        return state == Phase.RELEASED;
    }

    // Sending the request.

    /**
     * Sends the request and waits for as much of the response as the caller asked for. Called once,
     * on the calling thread.
     */
    ExchangeResult run() {
        if (!trySend() && !loop.run(this::begin)) {
            throw node.withOrigin(new Unreachable(message(CLOSED_HERE)));
        }
        try {
            if (sender != null) {
                sender.start();
            }
            return result.await();
        } catch (InterruptedException interrupted) {
            callerLeft();
            Thread.currentThread().interrupt();
            throw new Cancelled(message("interrupted"), interrupted);
        }
    }

    /** On the calling thread, which will not take the result. Without one, checks would go on. */
    void callerLeft() {
        loop.run(() -> fail(new Cancelled(message("the caller has left"))));
    }

    /** Called by any thread, when the reader of a late response needs no more of it. */
    private void readerLeft() {
        loop.run(() -> abort(new Cancelled(message("the stream was closed"))));
    }

    /**
     * Sends the request on the calling thread; false if the loop has to send it. The loop may get
     * the response before the write returns, so the state is set beforehand, and is touched again
     * only if the loop has not seen the exchange.
     */
    private boolean trySend() {
        monitor.begin();
        state = Phase.SENT;
        if (!pooled.connection().trySend(this)) {
            state = Phase.UNSENT;
            return false;
        }
        loop.watch(this);
        return true;
    }

    private void begin() {
        if (!isReleased()) {
            monitor.begin();
            loop.watch(this);
            pooled.connection().start(this);
        }
    }

    /** The connection is about to write the headers, or has found that the caller wrote them. */
    void attach(ExchangeConnection to) {
        connection = to;
        if (state == Phase.UNSENT) {
            state = Phase.SENT;
        }
        if (sender != null) {
            sender.attach(to);
        }
    }

    /** The request headers are on their way, on a stream of HTTP/2. */
    void opened() {
        if (opening.waitNanos(pooled.connection()) == 0) {
            letCallerGoOn();
        }
    }

    /** From now on only the reader's deadline, or the end of connection or node, ends the wait. */
    private void letCallerGoOn() {
        if (state == Phase.SENT && !result.isComplete()) {
            late = new LateResponse(request.label(), node, ticker, this::readerLeft);
            result.complete(new ExchangeResult.Opened(late));
            node.liveness().began(this);
        }
    }

    // Receiving the response.

    /** The response headers have arrived. */
    void onHeaders(int status, HeaderList headers) {
        monitor.received();
        if (isReleased()) {
            return;
        }
        if (isUnread(status, headers)) {
            unreadByNode(new IOException("the node was closing the connection"));
        } else if (isStreamed(status, headers) && connection != null) {
            var relay = request.relay();
            var budget = relay == null ? null : relay.budget();
            var stream =
                    new ResponseStream(
                            connection, loop, limit, shape, budget, ticker, this::abandon);
            if (relay != null) {
                relay.streaming(stream);
            }
            state = new Streaming(stream);
            respond(new NodeResponse(node.label(), status, headers, new NodeResponse.Flow(stream)));
            node.liveness().began(this);
        } else {
            var bytesMax = node.limits().responseBytesMax();
            state = new Collecting(new CollectedResponse(node.label(), status, headers, bytesMax));
        }
    }

    private boolean isStreamed(int status, HeaderList headers) {
        var relay = request.relay();
        return relay != null
                ? relay.isStreamed(request.method(), status, headers)
                : shape != NodeResponse.Shape.WHOLE && status < 300;
    }

    /** The node has sent a 100. */
    void continued() {
        if (sender instanceof RelaySender relayed) {
            relayed.continued();
        }
    }

    /** The node has switched protocols, so that the connection leaves the pool. */
    void switched(HeaderList headers, SwitchedConnection switched) {
        monitor.received();
        var relay = request.relay();
        if (isReleased() || relay == null) {
            switched.close();
            return;
        }
        enterReleased();
        node.adopt(pooled, switched);
        relay.switched(switched);
        respond(new NodeResponse(node.label(), 200, headers, new NodeResponse.Whole(new byte[0])));
    }

    /**
     * Whether the node was closing the connection and never read the request. It then sends 408
     * without a body and without a request id, which a handler's response would have. Handlers of
     * other servers respond so too, so a request that must not run twice also needs {@code
     * Retry-After: 0}.
     */
    private boolean isUnread(int status, HeaderList headers) {
        return status == REQUEST_TIMEOUT
                && (request.relay() != null || !request.isUpload())
                && ((request.relay() == null && request.isIdempotent())
                        || "0".equals(headers.get("retry-after")))
                && "0".equals(headers.get("content-length"))
                && "close".equalsIgnoreCase(headers.get("connection"))
                && headers.get("x-request-id") == null;
    }

    /** The next {@code count} bytes of {@code in} are body; consumes them. */
    void content(ByteBuf in, int count) {
        monitor.received();
        switch (state) {
            case Collecting(var response) -> collect(response, in, count);
            case Streaming(var stream) -> stream.arrived(in, count);
            case Phase _ -> in.skipBytes(count);
        }
    }

    private void collect(CollectedResponse response, ByteBuf in, int count) {
        if (!response.add(in, count)) {
            in.skipBytes(count);
            var most = node.limits().responseLimitText();
            abort(new Malformed(message("the response is larger than " + most)));
        }
    }

    /** Sets the trailers; called before the end of the body. */
    void trailers(HeaderList trailers) {
        switch (state) {
            case Collecting(var response) -> response.trailers(trailers);
            case Streaming(var stream) -> stream.trailers(trailers);
            case Phase _ -> {}
        }
    }

    /**
     * The response is complete.
     *
     * @param reusable whether the connection can serve another exchange
     */
    void end(boolean reusable) {
        var reached = state;
        if (reached == Phase.RELEASED) {
            return;
        }
        var isAllSent = sender == null || sender.state() == BodySender.State.ENDED;
        if (!isAllSent && connection != null) {
            // The node has sent its whole response and reads no more.
            connection.reset();
        }
        release(reusable && isAllSent);
        switch (reached) {
            case Collecting(var response) -> respond(response.whole());
            case Streaming(var stream) -> stream.allArrived();
            case Phase _ -> {}
        }
    }

    private void respond(NodeResponse response) {
        complete(new ExchangeResult.Responded(response));
    }

    private void complete(ExchangeResult outcome) {
        if (late == null) {
            result.complete(outcome);
        } else {
            late.complete(outcome);
        }
    }

    // Failures. Unreachable allows the retry of any request, and Unknown that of an idempotent one.

    /** The connection failed, or the node gave up. */
    void broken(Throwable cause) {
        switch (state) {
            case Phase.UNSENT -> refused(cause);
            case Phase.SENT -> fail(unknown(cause, "before a response arrived"));
            case Collecting(var response) -> {
                var when = "in the middle of the response, after " + response.size() + " bytes";
                abort(unknown(cause, when));
            }
            case Streaming _ -> abort(unknown(cause, "in the middle of the response"));
            case Phase.RELEASED -> {}
        }
    }

    /** The node has reset the stream, as some do when the deadline that they were told passes. */
    void reset(Throwable cause) {
        if (limit.ofCaller() && limit.leftNanos(ticker.nanos()) <= 0) {
            abort(limit.timeoutError(request.label()));
        } else {
            broken(cause);
        }
    }

    private Unknown unknown(Throwable cause, String when) {
        return new Unknown(message(describe(cause) + " " + when), cause);
    }

    /** The request was not carried out, unless a response that has begun shows otherwise. */
    void refused(Throwable cause) {
        switch (state) {
            case Phase.UNSENT, Phase.SENT -> fail(new Unreachable(message(describe(cause)), cause));
            case Collecting _, Streaming _ -> broken(cause);
            case Phase.RELEASED -> {}
        }
    }

    /**
     * The node has not read the request, because the connection was ending, as all do at some age.
     * The node has not failed, and another connection can be tried; streamed values are not resent.
     */
    void unreadByNode(Throwable cause) {
        if (request.isStreaming()) {
            refused(cause);
        } else if (!isReleased()) {
            abandon();
            complete(new ExchangeResult.Unread());
        }
    }

    /** The bytes that have arrived are no valid response. */
    void malformed(Throwable cause) {
        abort(new Malformed(message("the response is malformed: " + cause.getMessage()), cause));
    }

    /** The source of the values to send has failed. */
    void unsendable(Throwable cause) {
        abort(new Cancelled(message("the source of the values to send threw an exception"), cause));
    }

    /** Ends a response that is still being read. Called by any thread. */
    @Override
    public void nodeIsGone(String reason) {
        loop.run(() -> abort(new Unknown(message(reason))));
    }

    /** Whether the caller has its result; fails the exchange if it is not to wait any longer. */
    boolean isOver(long nowNanos) {
        var failure = result.isComplete() ? null : monitor.check(nowNanos);
        if (failure != null) {
            fail(failure);
        } else if (monitor.waitedNanos(nowNanos) >= opening.waitNanos(pooled.connection())) {
            letCallerGoOn();
        }
        return result.isComplete();
    }

    /** Breaks the exchange off; a response that has begun ends with the failure. */
    private void abort(ServiceException failure) {
        switch (state) {
            case Phase.UNSENT, Phase.SENT -> fail(failure);
            case Collecting(var response) -> {
                abandon();
                respond(response.cut(node.withOrigin(failure)));
            }
            case Streaming(var stream) -> {
                abandon();
                stream.broken(node.withOrigin(failure));
            }
            case Phase.RELEASED -> {}
        }
    }

    /** Breaks the exchange off; a caller that still waits gets the failure and no response. */
    private void fail(ServiceException failure) {
        abandon();
        complete(new ExchangeResult.Failed(node.withOrigin(failure)));
    }

    private String message(String problem) {
        return request.label() + ": " + problem;
    }

    /** Describes a connection failure. A cause without a message means that it was closed. */
    private String describe(Throwable cause) {
        if (node.isClientClosed()) {
            return CLOSED_HERE;
        }
        if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        return pooled.connection().isOpen() ? cause.toString() : "the node closed the connection";
    }

    // Giving up the connection.

    /** Cancels the request, so that the node stops working on it. Idempotent. */
    void abandon() {
        if (isReleased()) {
            return;
        }
        enterReleased();
        if (connection != null) {
            connection.reset();
        }
        if (late == null && monitor.isConnectionSilent()) {
            node.pool().retire(pooled);
        }
        node.pool().drop(pooled);
    }

    /** Returns the connection to the pool, which closes it unless it is reusable. */
    private void release(boolean reusable) {
        enterReleased();
        if (reusable) {
            node.pool().release(pooled);
        } else {
            node.pool().drop(pooled);
        }
    }

    private void enterReleased() {
        var wasStreaming = state instanceof Streaming || late != null;
        state = Phase.RELEASED;
        if (sender != null) {
            sender.stop();
        }
        if (wasStreaming) {
            node.liveness().ended(this);
        }
    }
}
