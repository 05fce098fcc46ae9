package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.codec.JsonCodec;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.ClientOptions;
import io.doudou.http.ErrorForm;
import io.doudou.http.Expected;
import io.doudou.http.ItemBody;
import io.doudou.http.Outgoing;
import io.doudou.http.ServiceClient;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.RemoteScope;
import io.doudou.http.text.ThirdPartyMark;
import io.doudou.http.wire.ScopeHeaders;
import io.doudou.memory.Decoding;
import io.doudou.option.Durations;
import io.doudou.option.Settings;
import io.doudou.service.Download;
import io.doudou.service.Reply;
import io.doudou.stream.Source;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Turns calls into requests and responses into values. Adds the headers of the current call scope
 * and sets the time limit; a {@link Client}, which is chosen for each call, does the rest.
 */
public final class TypedClient implements ServiceClient {

    /** Third-party services also send JSON under other media types. */
    private static final String JSON = "application/json, application/problem+json, */*;q=0.1";

    private static final String ITEMS =
            ItemFormat.FAULT_LINE_TYPE
                    + ", application/problem+json, text/event-stream;q=0.2, */*;q=0.1";

    /** Lets a server that is asked for a file or a stream respond with an error in JSON. */
    private static final String OTHER_TYPES = ", */*;q=0.1";

    /** Keeps a deadline in nanoseconds far from overflow. */
    private static final Duration TIMEOUT_MAX = Duration.ofDays(365);

    private final Function<String, Client> servers;
    private final String server;
    private final ThirdPartyMetadata metadata;
    private final InterfaceDifferences differences;
    private final Duration timeout;
    private final String timeoutMessage;
    private final boolean failsFast;
    private final boolean gzip;
    private final int itemBytesMax;
    private final Ticker ticker;
    private final @Nullable ErrorForm<?> errors;
    private final CallKey key;
    private final boolean isIdempotent;

    private TypedClient(
            ThirdPartyMetadata metadata,
            InterfaceDifferences differences,
            Function<String, Client> servers,
            String server,
            Duration timeout,
            boolean failsFast,
            boolean gzip,
            int itemBytesMax,
            Ticker ticker,
            @Nullable ErrorForm<?> errors,
            CallKey key,
            boolean isIdempotent) {
        this.isIdempotent = isIdempotent;
        this.key = key;
        this.servers = servers;
        this.metadata = metadata;
        this.differences = differences;
        this.server = server;
        this.errors = errors;
        this.itemBytesMax = itemBytesMax;
        this.timeout = timeout;
        this.timeoutMessage = "no response within " + Durations.format(timeout);
        this.failsFast = failsFast;
        this.gzip = gzip;
        this.ticker = ticker;
    }

    /**
     * Creates a client with the limits of these settings.
     *
     * @param servers the client of each server by its name, which is empty for the usual one
     */
    public static TypedClient of(
            String service, Function<String, Client> servers, Settings settings, Ticker ticker) {
        return of(service, servers, settings, ticker, _ -> {});
    }

    /** The same, with a check of each call that would get a random idempotency key. */
    public static TypedClient of(
            String service,
            Function<String, Client> servers,
            Settings settings,
            Ticker ticker,
            Consumer<String> beforeRandomKey) {
        return new TypedClient(
                new ThirdPartyMetadata(service, settings),
                new InterfaceDifferences(service, settings),
                servers,
                "",
                settings.get(ClientOptions.TIMEOUT),
                false,
                settings.get(ClientOptions.GZIP),
                Clients.limits(settings).responseBytesMax(),
                ticker,
                null,
                new CallKey("", beforeRandomKey),
                false);
    }

    @Override
    public ServiceClient errors(ErrorForm<?> form) {
        return new TypedClient(
                metadata,
                differences,
                servers,
                server,
                timeout,
                failsFast,
                gzip,
                itemBytesMax,
                ticker,
                form,
                key,
                isIdempotent);
    }

    @Override
    public ServiceClient at(String other) {
        return new TypedClient(
                metadata,
                differences,
                servers,
                other,
                timeout,
                failsFast,
                gzip,
                itemBytesMax,
                ticker,
                errors,
                key,
                isIdempotent);
    }

    @Override
    public ServiceClient withTimeout(Duration other) {
        if (!other.isPositive() || other.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the timeout is %s, but must be longer than 0 and at most %s days"
                            .formatted(other, TIMEOUT_MAX.toDays()));
        }
        return new TypedClient(
                metadata,
                differences,
                servers,
                server,
                other,
                failsFast,
                gzip,
                itemBytesMax,
                ticker,
                errors,
                key,
                isIdempotent);
    }

    @Override
    public ServiceClient failFast() {
        return new TypedClient(
                metadata,
                differences,
                servers,
                server,
                timeout,
                true,
                gzip,
                itemBytesMax,
                ticker,
                errors,
                key,
                isIdempotent);
    }

    @Override
    public ServiceClient idempotent() {
        return new TypedClient(
                metadata,
                differences,
                servers,
                server,
                timeout,
                failsFast,
                gzip,
                itemBytesMax,
                ticker,
                errors,
                key,
                true);
    }

    @Override
    public ServiceClient withIdempotencyKey(String other) {
        return new TypedClient(
                metadata,
                differences,
                servers,
                server,
                timeout,
                failsFast,
                gzip,
                itemBytesMax,
                ticker,
                errors,
                CallKey.of(other),
                isIdempotent);
    }

    @Override
    public <T extends @Nullable Object> T json(Call call, JsonCodec<T> codec) {
        var request = request(call, JSON, "");
        return value(call, request, send(call, request, NodeResponse.Shape.WHOLE), codec);
    }

    @Override
    public <T extends @Nullable Object> Reply<T> reply(Call call, JsonCodec<T> codec) {
        var request = request(call, JSON, "");
        var response = send(call, request, NodeResponse.Shape.WHOLE);
        return ResponseReader.reply(response, value(call, request, response, codec));
    }

    private <T extends @Nullable Object> T value(
            Call call, Outgoing request, NodeResponse response, JsonCodec<T> declared) {
        var codec = differences.codec(request, declared);
        return Decoding.isSmall(ResponseReader.bytes(response).length)
                ? decode(call, request, response, codec)
                : ResponseReader.<T>charged(
                        request.name() + " of " + response.node(),
                        () -> decode(call, request, response, codec));
    }

    private <T extends @Nullable Object> T decode(
            Call call, Outgoing request, NodeResponse response, JsonCodec<T> codec) {
        var expected = call.expected();
        return expected.isPresent()
                ? differences.noteResult(
                        request,
                        response,
                        new RemoteResponse(request, expected.get(), response).value(codec))
                : ResponseReader.value(response, request.name(), codec);
    }

    @Override
    public Reply<@Nullable Void> reply(Call call) {
        return ResponseReader.reply(sendRaw(call, NodeResponse.Shape.WHOLE), null);
    }

    @Override
    public Reply<byte[]> bytesReply(Call call) {
        var response = sendRaw(call, NodeResponse.Shape.WHOLE);
        return ResponseReader.reply(response, ResponseReader.bytes(response));
    }

    @Override
    public void none(Call call) {
        sendRaw(call, NodeResponse.Shape.WHOLE);
    }

    @Override
    public Download download(Call call) {
        return ResponseReader.file(sendRaw(call, NodeResponse.Shape.STREAM));
    }

    @Override
    public Reply<Download> downloadReply(Call call) {
        var response = sendRaw(call, NodeResponse.Shape.STREAM);
        return ResponseReader.reply(response, ResponseReader.file(response));
    }

    @Override
    public <T> Source<T> items(Call call, JsonCodec<T> codec) {
        var request = itemsRequest(call);
        var limit = limit(CallScope.current());
        return OpenedSource.open(
                () -> source(call, request, send(call, request, NodeResponse.Shape.ITEMS), codec),
                (retries, failure) ->
                        servers.apply(server).awaitRetry(request, limit, retries, failure));
    }

    @Override
    public <T> Reply<Source<T>> itemsReply(Call call, JsonCodec<T> codec) {
        var request = itemsRequest(call);
        var response = send(call, request, NodeResponse.Shape.ITEMS);
        return ResponseReader.reply(response, source(call, request, response, codec));
    }

    private Outgoing itemsRequest(Call call) {
        var request = request(call, ITEMS, OTHER_TYPES);
        request.headers().remove("Accept-Encoding");
        return request;
    }

    private <T> Source<T> source(
            Call call, Outgoing request, NodeResponse response, JsonCodec<T> codec) {
        boolean isKnownType =
                call.expected()
                        .filter(each ->
                                new RemoteResponse(request, each, response).isOfAcceptedType())
                        .isPresent();
        return ResponseReader.items(
                response,
                request.name(),
                differences.codec(request, codec),
                itemBytesMax,
                isKnownType,
                fault -> markedIfOfThirdParty(call, fault));
    }

    private NodeResponse sendRaw(Call call, NodeResponse.Shape shape) {
        return send(call, request(call, "*/*", OTHER_TYPES), shape);
    }

    private NodeResponse send(Call call, Outgoing request, NodeResponse.Shape shape) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            Cancellation.noteWrite();
        }
        return key.send(metadata.service(), request, call, () -> sendWithKey(call, request, shape));
    }

    private NodeResponse sendWithKey(Call call, Outgoing request, NodeResponse.Shape shape) {
        try {
            return errors == null
                    ? response(call, request, shape)
                    : ScopedValue.where(ResponseReader.ERRORS, errors)
                            .call(() -> response(call, request, shape));
        } catch (RuntimeException failure) {
            if (request.content() instanceof ItemBody items) {
                items.close();
            }
            // A fault without an origin is that of one of the program's own call filters.
            throw failure instanceof Fault fault && !fault.service().isEmpty()
                    ? markedIfOfThirdParty(call, fault)
                    : failure;
        }
    }

    private NodeResponse response(Call call, Outgoing request, NodeResponse.Shape shape) {
        var limit = limit(CallScope.current());
        var expected = call.expected();
        if (expected.isEmpty() && !RemoteScope.isActive()) {
            return response(request, limit, shape);
        }
        boolean follows =
                expected.filter(each -> each.kind() != Expected.Kind.LOCATION).isPresent();
        return RemoteScope.call(
                expected.isPresent(),
                () ->
                        follows
                                ? new Redirects(request, each -> response(each, limit, shape))
                                        .follow()
                                : response(request, limit, shape));
    }

    private NodeResponse response(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        var chosen = failsFast ? limit.failingFast() : limit;
        var response = servers.apply(server).send(request, chosen, shape);
        differences.noteRoute(request, response);
        return requireSuccess(request, response);
    }

    /** A fault from a service in this process has no origin yet. */
    private NodeResponse requireSuccess(Outgoing request, NodeResponse response) {
        try {
            return ResponseReader.requireSuccess(response);
        } catch (Fault fault) {
            fault.initOrigin(metadata.service(), "");
            throw OnceAttempts.unlessRunning(request.name(), fault);
        }
    }

    private Fault markedIfOfThirdParty(Call call, Fault fault) {
        if (call.expected().isEmpty() || !metadata.isThirdParty(server)) {
            return fault;
        }
        fault.initOrigin(metadata.service(), "");
        return ThirdPartyMark.addTo(fault);
    }

    /**
     * The request of a call.
     *
     * @param usual the {@code Accept} header of a call that names no media types
     * @param others the end of that header for a call that names some
     */
    private Outgoing request(Call call, String usual, String others) {
        var request = differences.request(isIdempotent ? call.idempotent() : call);
        differences.nameInterface(request);
        var headers = request.headers();
        var named = call.expected().map(Expected::accepted).orElse("");
        headers.add(
                "Accept", named.isEmpty() ? usual : named.contains("*/*") ? named : named + others);
        if (gzip) {
            headers.add("Accept-Encoding", "gzip");
        }
        var scope = CallScope.current();
        if (call.expected().isPresent() && metadata.isWithheld(scope, server)) {
            ScopeHeaders.writeWithoutMetadata(scope, headers);
        } else {
            ScopeHeaders.write(scope, headers);
        }
        key.addTo(request, call);
        return request;
    }

    private TimeLimit limit(CallScope scope) {
        var own =
                new TimeLimit(
                        ticker.nanos() + Breakpoints.outlast(timeout).toNanos(),
                        false,
                        timeoutMessage);
        return scope.deadlineNanos().isEmpty()
                ? own
                : own.or(
                        new TimeLimit(
                                scope.deadlineNanos().getAsLong(),
                                true,
                                "the deadline of the enclosing call has passed"));
    }
}
