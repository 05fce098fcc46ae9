package io.doudou.http.filter;

import io.doudou.call.CallScope;
import io.doudou.http.Body;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.items.UnchangedInput;
import io.doudou.http.text.HeaderNames;
import io.doudou.logging.AccessLine;
import io.doudou.protocol.Value;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Logs one line for each request when its response is complete: remote address, method, URL,
 * status, bytes and duration, separated by tabs, and by name in formats for machines. The logger is
 * {@code io.doudou.http.access}.
 *
 * @param ticker measures durations
 * @param secrets the query parameters whose values are never logged, even if they look harmless
 */
public record AccessLog(Ticker ticker, Set<String> secrets) implements Filter {

    private static final Logger LOG = System.getLogger("io.doudou.http.access");

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var begin = ticker.nanos();
        var response = next.handle(request);
        return switch (response.body()) {
            case Body.None none -> {
                log(request, response, 0, begin);
                yield response;
            }
            case Body.Bytes bytes -> {
                log(request, response, length(bytes), begin);
                yield response;
            }
            case Body.Stream stream ->
                    response.with(
                            new Body.Stream(
                                    stream.size(),
                                    new Counted(
                                            stream.content(),
                                            count -> log(request, response, count, begin))));
        };
    }

    /** A message is not converted to JSON only to be measured. */
    private static int length(Body.Bytes body) {
        var message = body.message();
        return (message == null ? body.content() : message.bytes()).length;
    }

    /**
     * Logs within a call scope, from which log lines take the request id, because the request's own
     * scope begins further inside.
     */
    private void log(Request request, Response response, long bytes, long begin) {
        if (LOG.isLoggable(Level.INFO)) {
            var nanos = ticker.nanos() - begin;
            var url = LoggedUrl.of(request, secrets);
            var line =
                    new AccessLine(
                            request.remoteAddress(),
                            request.method(),
                            url,
                            response.status(),
                            bytes,
                            nanos);
            scope(request, response)
                    .call(() -> {
                        LOG.log(Level.INFO, line.tabbed(), line);
                        return line;
                    });
        }
    }

    private static CallScope scope(Request request, Response response) {
        return new CallScope(
                response.headers().first(HeaderNames.REQUEST_ID).orElse(""),
                OptionalLong.empty(),
                request.headers().first(HeaderNames.TRACE_PARENT),
                Optional.empty(),
                Map.of());
    }

    /** Counts the bytes that are read, and reports the number when it is closed. */
    private static final class Counted extends UnchangedInput {

        private final LongConsumer whenClosed;
        private long count;
        private boolean closed;

        Counted(InputStream in, LongConsumer whenClosed) {
            super(in);
            this.whenClosed = whenClosed;
        }

        @Override
        public int read() throws IOException {
            var one = super.read();
            count += one < 0 ? 0 : 1;
            return one;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            var some = super.read(into, from, length);
            count += Math.max(0, some);
            return some;
        }

        @Override
        public @Nullable Value nextValue() throws IOException {
            var value = super.nextValue();
            count +=
                    switch (value) {
                        case null -> 0;
                        case Value.Encoded message -> message.bytes().length;
                        case Value line -> line.json().length + 1;
                    };
            return value;
        }

        @Override
        public void close() throws IOException {
            super.close();
            if (!closed) {
                closed = true;
                whenClosed.accept(count);
            }
        }
    }
}
