package io.doudou.http.server;

import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.inbound.RequestHead;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.protocol.PieceStream;
import io.doudou.http.protocol.TakenOver;
import io.doudou.http.text.HeaderNames;
import io.doudou.stream.progress.ResponseProgress;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.OptionalLong;

/**
 * The task of a handler's thread for one exchange: runs the handler and reads the response body
 * while it is sent.
 *
 * @param control takes a whole response
 */
record HandlerTask(
        ServerExchange exchange,
        HandlerControl control,
        MemoryBudget budget,
        ExchangeConnection connection,
        Handler handler,
        Request request)
        implements Runnable {

    /** A response in memory up to this size is sent in one piece. */
    private static final int WHOLE_BYTES_MAX = 256 << 10;

    /** The memory of a stream that a proxy passes on, which counts its buffered bytes itself. */
    private static final int RELAYED_BYTES = 2 << 10;

    /** Only the pools of databases look at a response's progress, so others do not pay for it. */
    private static final boolean HAS_DATABASES =
            hasData(HandlerTask.class.getClassLoader())
                    || hasData(Thread.currentThread().getContextClassLoader());

    private static final Logger LOG = System.getLogger(HandlerTask.class.getName());

    private static boolean hasData(@Nullable ClassLoader loader) {
        return loader != null && loader.getResource("io/doudou/data/Database.class") != null;
    }

    @Override
    public void run() {
        if (HAS_DATABASES) {
            new ResponseProgress().bind();
        }
        var response =
                control.cancellation().<@Nullable Response, RuntimeException>call(this::response);
        if (response != null) {
            control.handOver(response);
        }
    }

    /** The response that is still to be sent; null when its body was streamed from here. */
    private @Nullable Response response() {
        try {
            return respond(handler.handle(request));
        } catch (Throwable failure) {
            return exchange.errors().response(failure);
        }
    }

    private @Nullable Response respond(Response response) throws IOException {
        return switch (response.body()) {
            case Body.Stream taken
                    when taken.content() instanceof TakenOver
                            || taken.content() instanceof Upgraded ->
                    response;
            case Body.Stream unused when !response.mayHaveBody() -> {
                close(unused);
                yield response;
            }
            case Body.Stream stream when isSmall(stream) && !exchange.isHead() ->
                    response.with(new Body.Bytes(content(stream)));
            case Body.Stream stream ->
                    send(
                            response,
                            stream,
                            exchange.relays() ? RELAYED_BYTES : MemoryBudget.SMALL_BYTES);
            case Body.Bytes bytes when response.mayHaveBody() && isLarge(bytes) -> {
                var size = bytes.content().length;
                var in = new ByteArrayInputStream(bytes.content());
                yield send(response, new Body.Stream(OptionalLong.of(size), in), size);
            }
            case Body.Bytes bytes -> response;
            case Body.None none -> response;
        };
    }

    private static boolean isSmall(Body.Stream stream) {
        return stream.size().orElse(Long.MAX_VALUE) <= BodySender.ALLOWANCE_INITIAL;
    }

    /** A small body is read before anything is sent, so that a failure can still be a 500. */
    private static byte[] content(Body.Stream stream) throws IOException {
        try (stream) {
            var size = (int) stream.size().orElseThrow();
            var content = stream.content().readNBytes(size + 1);
            if (content.length != size) {
                throw new IOException(
                        "the stream is "
                                + (content.length < size ? "shorter" : "longer")
                                + " than its declared size of "
                                + size
                                + " bytes");
            }
            return content;
        }
    }

    private static boolean isLarge(Body.Bytes bytes) {
        return bytes.content().length > WHOLE_BYTES_MAX;
    }

    private static void close(Body.Stream body) {
        try {
            body.close();
        } catch (IOException | RuntimeException | Error failure) {
            LOG.log(Level.WARNING, "cannot close the body of a response", failure);
        }
    }

    /**
     * Sends a response with a streamed body.
     *
     * @param heldBytes the memory that the response needs until the client has read all of it
     */
    private @Nullable Response send(Response response, Body.Stream body, long heldBytes) {
        if (!budget.tryTake(heldBytes)) {
            close(body);
            return exchange.errors().response(MemoryBudget.exhausted());
        }
        var isHandedOver = false;
        try {
            var size = body.size().orElse(RequestHead.UNKNOWN);
            var type = FieldList.of(response.headers()).get(HeaderNames.CONTENT_TYPE);
            // Heartbeats and error lines are up to the server that makes the stream.
            var format = exchange.relays() ? null : ItemFormat.of(type);
            var pieces = body.content() instanceof PieceStream stream ? stream : null;
            var out = new BodySender(exchange::onLoop, connection, budget, format, pieces, size);
            out.reportWaits(ResponseProgress.current(), exchange::endEarly);
            out.setTrailers(response.trailers());
            var isOpenEnded = exchange.relays() && size < 0;
            if (isOpenEnded) {
                out.readSmall();
            }
            if (!exchange.onLoop(() -> exchange.beginStream(response, size, out))) {
                out.abort();
            }
            if (isOpenEnded && isEvents(type) && !(request.body() instanceof Body.Stream)) {
                copyOnNewThread(exchange, body, out, budget, heldBytes);
                isHandedOver = true;
            } else {
                copy(exchange, body, out);
            }
            return null;
        } finally {
            if (!isHandedOver) {
                budget.giveBack(heldBytes);
            }
        }
    }

    private static boolean isEvents(@Nullable String type) {
        return ItemFormat.of(type) != null;
    }

    /**
     * A virtual thread keeps the memory of the deepest stack on which it has waited. For a stream
     * that a proxy passes on, that is much of what it costs for hours.
     */
    private static void copyOnNewThread(
            ServerExchange exchange,
            Body.Stream body,
            BodySender out,
            MemoryBudget budget,
            long heldBytes) {
        Runnable copying =
                () -> {
                    out.interruptAtAbort();
                    try {
                        copy(exchange, body, out);
                    } finally {
                        budget.giveBack(heldBytes);
                    }
                };
        Thread.ofVirtual().start(copying);
    }

    private static void copy(ServerExchange exchange, Body.Stream body, BodySender out) {
        try {
            if (!exchange.isHead()) {
                out.copy(body.content());
            }
            exchange.onLoop(exchange::completeStream);
        } catch (Throwable failure) {
            exchange.onLoop(() -> exchange.failStream(failure));
        } finally {
            close(body);
        }
    }
}
