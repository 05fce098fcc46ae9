package io.doudou.http.server;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.dispatch.AbandonedMethods;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.inbound.NearDeadlines;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.protocol.TakenOver;
import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;

/**
 * The life cycle of one request and its response, whatever the protocol: decides when the handler
 * starts, which response is sent, and when the handler is interrupted. Confined to the event loop
 * of its connection, except for {@link #onLoop}, {@link #errors} and {@link #isHead}.
 *
 * <p>Its parts do the work: {@link RoutedRequest}, {@link RequestBody}, {@link ExchangeTimeouts}
 * and {@link HandlerControl} for every request, {@link StreamedResponse} and {@link ErrorResponses}
 * when they are needed. {@link HandlerTask} runs on the handler's thread.
 */
final class ServerExchange implements NearDeadlines.Watched {

    /**
     * The states, which only the loop changes, and only forwards.
     *
     * <pre>
     * RECEIVING  to RUNNING     the body is complete, streamed or not needed, or the request refused
     * RUNNING    to RESPONDING  the handler begins a streamed response
     * RUNNING    to DONE        a whole response is sent: the handler's, or a fault in its place
     * RESPONDING to DONE        the streamed response is complete, has failed, or is ended early
     * any        to DONE        the client is gone, or the server has a defect
     * </pre>
     *
     * A handler may end long after its exchange, or never. Its response is dropped.
     */
    private enum State {
        /** The body arrives, and the handler has not started. */
        RECEIVING,
        /** The handler runs; a streamed request body may still arrive. */
        RUNNING,
        /** The response headers were sent, and a streamed body follows. */
        RESPONDING,
        /** The response is settled, or the client is gone. */
        DONE
    }

    private static final Logger LOG = System.getLogger(ServerExchange.class.getName());

    private final ServerParts parts;
    private final ExchangeConnection connection;
    private final RoutedRequest request;
    private final RequestBody body;
    private final ExchangeTimeouts timeouts;
    private final HandlerControl handler = new HandlerControl(this);
    private State state = State.RECEIVING;

    // Whether the server closes the connection, for which the client is not to blame.
    private boolean isCancelled;

    // Whether the handler still runs, although the exchange has ended.
    private boolean isAbandoned;

    // Null unless the method takes no body, and the request has one.
    private @Nullable BodyStart unread;

    // Null until the state is RESPONDING.
    private @Nullable StreamedResponse streamed;

    ServerExchange(ServerParts parts, ExchangeConnection connection, RequestHead head) {
        this.parts = parts;
        this.connection = connection;
        this.request = new RoutedRequest(parts, head);
        this.body = new RequestBody(head);
        this.timeouts = new ExchangeTimeouts(parts.limits(), connection.clock(), this);
    }

    /** Spares the connection a reading of the clock. */
    long beganNanos() {
        return timeouts.beganNanos();
    }

    RequestHead head() {
        return request.head();
    }

    boolean isHead() {
        return head().method().equals("HEAD");
    }

    /** Whether the client reconnects when the response announces the connection's end. */
    boolean isReconnecting() {
        return request.isReconnecting();
    }

    /** Whether another server makes the response. Called by the handler's thread, too. */
    boolean relays() {
        return request.endpoint().relays();
    }

    boolean isBodyEnded() {
        return body.isEnded();
    }

    /** Whether more of the body can be accepted now. */
    boolean acceptsBody() {
        return body.acceptsMore();
    }

    // The request arrives.

    /** Called when the headers have arrived: selects the route and how to read the body. */
    void begin() {
        try {
            request.route(connection.remoteAddress());
            timeouts.setCallerTimeout(request.adoptCallerTimeout());
            receive(request.endpoint().intake());
        } catch (Fault refusal) {
            refuse(refusal);
        }
    }

    /** Begins a call that takes over the connection: all further bytes are its body. */
    void beginTakeover(ProtocolRequest call) {
        request.routeToTakeover(call);
        startReading(body.streamFrames(parts, this::resume));
    }

    private void receive(Endpoint.Intake intake) {
        if (intake != Endpoint.Intake.DROPPED && !head().hasBody()) {
            return;
        }
        switch (intake) {
            case DROPPED -> discard();
            case WHOLE -> {
                body.collect(parts);
                sendContinue();
            }
            case STREAMED -> {
                startReading(body.streamUpload(parts, this::resume));
                timeouts.extendForUpload();
            }
            case ITEMS -> startReading(body.streamLines(parts, this::resume));
            case FRAMES -> startReading(body.streamFrames(parts, this::resume));
        }
    }

    private void discard() {
        if (head().hasBody() && request.mayLoseValues()) {
            unread =
                    new BodyStart(
                            head().headers(),
                            parts.dispatcher()
                                    .unreadBodies()
                                    .queryNames(request.endpoint().route()));
        }
        if (unread != null && unread.isAwaited()) {
            sendContinue();
        } else if (!body.isCheapToDiscard()) {
            start(Response.NO_BODY);
        }
    }

    private void sendContinue() {
        if (head().expectsContinue()) {
            connection.sendContinue();
        }
    }

    /** Called by the thread that reads a streamed body, when there is space for more of it. */
    private void resume() {
        onLoop(connection::resume);
    }

    /** The next {@code count} bytes of {@code in} are body, and are consumed. */
    void content(ByteBuf in, int count) {
        if (state != State.RECEIVING) {
            timeouts.bodyArrived();
        }
        if (unread != null) {
            unread.add(in, count);
        }
        try {
            body.add(in, count, state == State.RECEIVING);
        } catch (Fault refusal) {
            refuse(refusal);
        }
        if (losesValues() && !body.isCheapToDiscard()) {
            startWithoutValues();
        }
    }

    private boolean losesValues() {
        return unread != null && state == State.RECEIVING && unread.hasValues();
    }

    private void startWithoutValues() {
        parts.dispatcher()
                .unreadBodies()
                .refusal(request.endpoint().route())
                .ifPresentOrElse(this::refuse, () -> start(Response.NO_BODY));
    }

    /** The body is complete. */
    void end() {
        body.end();
        if (body.isStreamed()) {
            startDeadline();
        } else if (losesValues()) {
            startWithoutValues();
        } else if (state == State.RECEIVING) {
            start(body.collected());
        }
    }

    /** The body is malformed: responds with the fault, or passes it to the handler. */
    void bodyMalformed(Fault fault) {
        if (body.isStreamed()) {
            body.fail(fault);
        } else if (state == State.RECEIVING) {
            refuse(fault);
        }
    }

    // The handler starts.

    /** Responds with a fault, through the filters that every request passes. */
    private void refuse(Fault fault) {
        request.routeToRefusal(fault);
        if (!head().hasBody()) {
            body.end();
        }
        start(Response.NO_BODY);
    }

    /** Starts a handler that reads the body while it arrives. */
    private void startReading(Body.Stream content) {
        if (relays() && head().expectsContinue()) {
            // The other server decides whether it wants the body.
            var asking = new AskingInput(content.content(), () -> onLoop(this::continueIfRunning));
            start(new Body.Stream(content.size(), asking));
            return;
        }
        sendContinue();
        start(content);
    }

    private void continueIfRunning() {
        if (state == State.RUNNING) {
            sendContinue();
        }
    }

    private void start(Body content) {
        var forHandler = request.forHandler(content, connection);
        state = State.RUNNING;
        startDeadline();
        var direct = body.isEnded() && body.isSmall() ? connection.direct() : null;
        handler.start(parts, connection, direct, request.endpoint(), forHandler);
    }

    /** Sends a problem document: no thread is left to run a custom error format. */
    void noThread() {
        var busy = ExchangeFaults.busy();
        stop(busy);
        errors().sendProblem(busy, connection);
    }

    boolean takesPlainRefusal() {
        return body.isEnded() && request.takesPlainRefusal();
    }

    /** Refuses a request whose handler has not started, because of overload. */
    void shed() {
        state = State.DONE;
        body.release();
        connection.sendWhole(errors().shed());
    }

    private void startDeadline() {
        timeouts.startDeadline(request.timeoutNanos());
    }

    // The handler responds.

    /**
     * Ends the exchange if the handler's thread has sent the response itself. If it does so later,
     * it notifies the loop. Called when the client has sent more, and when the server stops.
     */
    void finishIfSentDirectly() {
        handler.finishIfSentDirectly();
    }

    /**
     * Called when the handler's thread has ended.
     *
     * @param response null if that thread has sent or streamed the response
     */
    void handlerEnded(@Nullable Response response) {
        if (isAbandoned) {
            connection.countAbandoned(-1);
        }
        try {
            body.release();
            respond(response);
        } catch (RuntimeException | Error defect) {
            abortForDefect(defect);
        }
    }

    private void respond(@Nullable Response response) {
        if (state == State.RUNNING && handler.hasSentDirectly()) {
            state = State.DONE;
            connection.sentDirectly(handler.unsentRest());
        } else if (state == State.RUNNING && response != null) {
            state = State.DONE;
            sendWhole(response);
        } else if (response != null) {
            abandon(response);
        }
    }

    /** Refuses a response when there is no memory to keep it for a slow client. */
    private void sendWhole(Response response) {
        var bytes = response.body() instanceof Body.Bytes whole ? whole.content().length : 0;
        if (connection.reserveMemory(bytes)) {
            connection.sendWhole(request.inProtocolFormat(response));
        } else {
            errors().sendRefusal(MemoryBudget.exhausted(), connection, this::runGuarded);
        }
    }

    /** The client is gone, or has got another response. */
    private static void abandon(Response unsent) {
        var taken = TakenOver.of(unsent);
        if (taken != null) {
            taken.close();
        }
        var upgraded = Upgraded.of(unsent);
        if (upgraded != null) {
            upgraded.close();
        }
    }

    /** The handler has begun to send a body. */
    void beginStream(Response response, long size, BodySender sender) {
        if (state == State.RUNNING) {
            state = State.RESPONDING;
            streamed = new StreamedResponse(connection, sender);
            streamed.begin(response, size);
        } else {
            sender.abort();
        }
    }

    /** The streamed body is complete. */
    void completeStream() {
        if (state == State.RESPONDING && streamed != null) {
            state = State.DONE;
            streamed.complete();
        }
    }

    /**
     * The streamed body has failed. Does nothing if the response had ended before, which makes the
     * handler fail, too.
     */
    void failStream(Throwable failure) {
        if (state == State.RESPONDING && streamed != null) {
            state = State.DONE;
            var message =
                    "the response to request "
                            + request.id()
                            + " to "
                            + request.path()
                            + " failed while its body was sent, so the client gets only a part";
            if (relays() && failure instanceof IOException) {
                LOG.log(Level.WARNING, message + ": " + failure.getMessage());
            } else {
                LOG.log(Level.ERROR, message, failure);
            }
            request.end().bodyBroke();
            streamed.abort();
        }
    }

    // Timeouts.

    /** Enforces the time limits of the exchange, and sends heartbeats on an idle stream. */
    void check(long nowNanos) {
        if (body.limitIfUnwanted()) {
            startDeadline();
        }
        if (timeouts.pollCallerTimeout(nowNanos)) {
            endEarly(ExchangeFaults.callerTimeout());
        }
        switch (state) {
            case RECEIVING -> checkReceiving(nowNanos);
            case RUNNING -> checkRunning(nowNanos);
            case RESPONDING -> checkResponding(nowNanos);
            case DONE -> {}
        }
    }

    @Override
    public boolean checkDeadline(long nowNanos) {
        if (state != State.DONE) {
            runGuarded(() -> check(nowNanos));
        }
        return state != State.DONE;
    }

    private void checkReceiving(long nowNanos) {
        if (timeouts.isBodyLate(nowNanos)) {
            refuse(ExchangeFaults.bodyTimeout());
        }
    }

    private void checkRunning(long nowNanos) {
        if (handler.hasSentDirectly()) {
            handler.finish();
        } else if (body.isOpenEnded()) {
            endIfIdle(nowNanos);
        } else if (timeouts.pollDeadline(nowNanos)) {
            timeOut();
        } else if (body.isStreamed() && acceptsBody() && timeouts.isUploadStalled(nowNanos)) {
            body.fail(ExchangeFaults.bodyTimeout());
        }
        if (state == State.RUNNING
                && relays()
                && !body.isEnded()
                && !acceptsBody()
                && timeouts.pollProbe(nowNanos)) {
            connection.probe();
        }
    }

    private void timeOut() {
        endEarly(request.timedOut(body.isEnded()));
        if (!request.hasCallerDeadline()) {
            handler.cancellation().stop(AbandonedMethods.TIME_LIMIT);
        }
    }

    private void checkResponding(long nowNanos) {
        endIfIdle(nowNanos);
        if (streamed != null) {
            streamed.sendHeartbeat(nowNanos - timeouts.heartbeatIntervalNanos());
        }
    }

    /** Ends a stream on which both sides are silent, because its client may be gone for good. */
    private void endIfIdle(long nowNanos) {
        var waitsForClient = body.isOpenEnded() && acceptsBody() && !request.detectsDisconnect();
        if (waitsForClient && timeouts.isStreamIdle(nowNanos, streamed)) {
            endEarly(ExchangeFaults.streamIdle());
        }
    }

    // Early ends.

    /** The client is gone and needs no response. */
    void clientGone() {
        if (state != State.DONE) {
            if (!isCancelled) {
                request.end().clientGone();
            }
            stop(ExchangeFaults.clientGone());
            if (isCancelled) {
                handler.cancellation().stop(AbandonedMethods.SHUTDOWN);
            }
        }
    }

    /**
     * Cancels the exchange when the shutdown grace period is over. Clients in the middle of a
     * stream of values get the reason; all others lose their connection.
     */
    void cancel() {
        isCancelled = true;
        if (body.isOpenEnded() || streamed != null) {
            endEarly(ExchangeFaults.shuttingDown());
        }
    }

    /** Stops the handler and sends the reason, unless the handler is just sending its response. */
    void endEarly(Fault reason) {
        if (state == State.RUNNING && handler.claimResponse()) {
            stop(reason);
            errors().sendRefusal(reason, connection, this::runGuarded);
        } else if (state == State.RESPONDING && streamed != null) {
            // Fetched before stop(), which makes the stream fail: a failed stream has no reason to
            // add.
            var last = streamed.errorEnding(reason, errors().problemBytes(reason));
            stop(reason);
            streamed.endWith(last);
        }
    }

    /** Ends the exchange without a response, and cancels the handler unless it runs to its end. */
    private void stop(Fault reason) {
        state = State.DONE;
        handler.finishIfSentDirectly();
        if (!body.isEnded() || !handler.cancellation().isProtected()) {
            body.fail(reason);
        }
        if (streamed != null) {
            streamed.stopSender();
        }
        if (!handler.abandon()) {
            body.release();
        } else if (!isAbandoned) {
            isAbandoned = true;
            connection.countAbandoned(1);
        }
    }

    /** The error responses in the format that the client expects. Called by any thread. */
    ErrorResponses errors() {
        return new ErrorResponses(parts.faults(), request);
    }

    /**
     * Runs a step on the loop. Called by any thread.
     *
     * @return false when the loop has ended, and the connection with it
     */
    boolean onLoop(Runnable step) {
        try {
            connection.loop().execute(() -> runGuarded(step));
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    void runGuarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error defect) {
            abortForDefect(defect);
        }
    }

    /** A failed step ends the exchange, because its client would wait for ever. */
    private void abortForDefect(Throwable defect) {
        LOG.log(Level.ERROR, "request " + request.id() + " failed in the server", defect);
        stop(ExchangeFaults.internal());
        connection.abort();
    }
}
