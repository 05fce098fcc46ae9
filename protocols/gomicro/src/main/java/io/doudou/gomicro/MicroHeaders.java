package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.protobuf.MessageForm;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;

/**
 * The headers of mucp, go-micro's RPC protocol over HTTP/1.1. They hold the endpoint name and the
 * error of a response; the body is the message.
 */
final class MicroHeaders {

    static final String SERVICE = "Micro-Service";
    static final String METHOD = "Micro-Method";
    static final String ENDPOINT = "Micro-Endpoint";
    static final String ID = "Micro-Id";
    static final String ERROR = "Micro-Error";

    /** Names the stream that a message belongs to. Unary calls may have this header, too. */
    static final String STREAM = "Micro-Stream";

    /** As an error of a message of a stream: the sender has finished. */
    static final String END_OF_STREAM = "EOS";

    /** A procedure that no node has: by rejecting it, a server shows that the stream has ended. */
    static final String NO_PROCEDURE = "EndOfStream.Awaited";

    /** Nanoseconds that the caller waits for this attempt. */
    static final String TIMEOUT = "Timeout";

    /**
     * The {@code Accept} value of Doudou clients, which asks for Doudou's JSON mapping. go-micro
     * programs forward most headers of an incoming call, but not this one.
     */
    static final String OWN_JSON = MessageForm.OWN_JSON.contentType();

    /** The {@code User-Agent} of Doudou clients when they use go-micro's JSON mapping. */
    static final String USER_AGENT = "doudou";

    private static final int TIMEOUT_DIGITS_MAX = 18;

    private MicroHeaders() {}

    /** The value of a header, also under its older name with {@code X-} in front; or null. */
    static @Nullable String get(HeaderList headers, String name) {
        var value = headers.get(name);
        return value != null ? value : headers.get("X-" + name);
    }

    /**
     * Whether a JSON caller is a Doudou program, and so uses Doudou's JSON mapping.
     *
     * @param scheme of its request; over HTTP, earlier Doudou releases are recognized by the
     *     missing {@code User-Agent}, which HTTP libraries always send
     */
    static boolean isOwnJson(HeaderList headers, String scheme) {
        return OWN_JSON.equals(headers.get("Accept"))
                || (scheme.startsWith("http") && headers.get("User-Agent") == null);
    }

    /** Whether a response is in Doudou's JSON, because the node has another layout. */
    static boolean isOwnJsonResponse(HeaderList headers) {
        return OWN_JSON.equals(headers.get("Content-Type"));
    }

    /** The name of a call in its layout header. */
    static String target(@Nullable String service, String procedure) {
        return service + "/" + procedure;
    }

    /** How long the caller of one message waits; empty when it does not say. */
    static OptionalLong timeoutNanos(HeaderList headers) {
        var nanos = headers.get(TIMEOUT);
        return nanos != null
                        && !nanos.isEmpty()
                        && nanos.length() <= TIMEOUT_DIGITS_MAX
                        && nanos.chars().allMatch(Character::isDigit)
                ? OptionalLong.of(Long.parseLong(nanos))
                : OptionalLong.empty();
    }
}
