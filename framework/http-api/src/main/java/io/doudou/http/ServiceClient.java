package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.codec.JsonCodec;
import io.doudou.fault.Unknown;
import io.doudou.http.text.ContentCharset;
import io.doudou.service.Created;
import io.doudou.service.Download;
import io.doudou.service.Reply;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/**
 * Executes the calls of generated clients: chooses a node for each attempt, retries where that is
 * safe, and converts the response to a value or a {@link io.doudou.fault.ServiceException}.
 * Blocking and thread-safe. When the application serves the service itself, the call usually stays
 * in the process.
 */
@Api
public interface ServiceClient {

    /** Executes a call and returns its value. */
    <T extends @Nullable Object> T json(Call call, JsonCodec<T> codec);

    /** Executes a call and returns the body with the response status and headers. */
    default <T extends @Nullable Object> Reply<T> reply(Call call, JsonCodec<T> codec) {
        return Reply.of(json(call, codec));
    }

    /** Executes a call and returns the status and headers of a response without a body. */
    default Reply<@Nullable Void> reply(Call call) {
        none(call);
        return Reply.empty();
    }

    /** Executes a call and returns the location and value of the created resource. */
    default <T extends @Nullable Object> Created<T> created(Call call, JsonCodec<T> codec) {
        var reply = reply(call, codec);
        return Created.at(reply.header("Location").orElse(""), reply.value());
    }

    /** Executes a call and returns only the location of the created resource. */
    default Created<@Nullable Void> created(Call call) {
        return Created.at(reply(call).header("Location").orElse(""));
    }

    /** Returns a copy for a service whose errors are not problem documents. */
    default ServiceClient errors(ErrorForm<?> form) {
        return this;
    }

    /**
     * Returns a copy for another server of the service.
     *
     * @param server the name of {@link io.doudou.service.Server}
     */
    default ServiceClient at(String server) {
        return this;
    }

    /**
     * Returns a copy whose calls have this timeout in place of {@link ClientOptions#TIMEOUT}. It
     * shares the connections and circuit breakers, so a copy for a single call is cheap.
     *
     * @throws IllegalArgumentException unless the timeout is longer than 0, and at most 365 days
     */
    default ServiceClient withTimeout(Duration timeout) {
        throw new UnsupportedOperationException(getClass().getName() + " has no timeouts");
    }

    /**
     * Returns a copy whose calls throw {@link io.doudou.fault.Unreachable} at once while the
     * circuit breakers of all nodes are open. Other clients send such calls anyway.
     */
    default ServiceClient failFast() {
        throw new UnsupportedOperationException(getClass().getName() + " has no circuit breakers");
    }

    /**
     * Returns a copy whose calls are retried as if their methods had {@link
     * io.doudou.service.Idempotent}. Use it for methods that you know to be safe to run twice,
     * although their interface or {@code .proto} file does not say so.
     */
    default ServiceClient idempotent() {
        throw new UnsupportedOperationException(getClass().getName() + " makes no retries");
    }

    /**
     * Returns a copy whose calls have this {@code Idempotency-Key} instead of a random one, so that
     * a program can repeat a call later. It calls only methods with {@link io.doudou.service.Once}.
     *
     * @throws IllegalArgumentException unless the key has 1 to 255 printable ASCII characters
     */
    default ServiceClient withIdempotencyKey(String key) {
        throw new UnsupportedOperationException(getClass().getName() + " sends no keys");
    }

    /** Executes a call that returns nothing. */
    void none(Call call);

    /**
     * A call that returns a stream of values, read as they arrive. Returns when the response has
     * begun, or earlier if the server may begin it only with its first value. The caller closes the
     * source, which holds a connection until then.
     */
    <T> Source<T> items(Call call, JsonCodec<T> codec);

    /** Executes a call and returns the response body. */
    default byte[] bytes(Call call) {
        return content(download(call));
    }

    /** Executes a call and returns the body as text, in the response's charset or UTF-8. */
    default String text(Call call) {
        var file = download(call);
        return new String(content(file), ContentCharset.of(Optional.of(file.contentType())));
    }

    private static byte[] content(Download file) {
        try (file) {
            return file.stream().readAllBytes();
        } catch (IOException broken) {
            throw new Unknown("the response was cut off", broken);
        }
    }

    /** Executes a call and returns the body as a stream, which the caller closes. */
    default InputStream stream(Call call) {
        return download(call).stream();
    }

    /** Executes a call and returns the body with the response status and headers. */
    default Reply<byte[]> bytesReply(Call call) {
        return Reply.of(bytes(call));
    }

    /** Like {@link #text}, with the response status and headers. */
    default Reply<String> textReply(Call call) {
        var reply = bytesReply(call);
        var charset = ContentCharset.of(reply.header("Content-Type"));
        return new Reply<>(reply.status(), reply.headers(), new String(reply.value(), charset));
    }

    /** Like {@link #items}, with the response status and headers. */
    default <T> Reply<Source<T>> itemsReply(Call call, JsonCodec<T> codec) {
        return Reply.of(items(call, codec));
    }

    /** Like {@link #download}, with the response status and headers. */
    default Reply<Download> downloadReply(Call call) {
        return Reply.of(download(call));
    }

    /** Executes a call and returns a file, which the caller closes. */
    Download download(Call call);
}
