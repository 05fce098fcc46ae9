package io.doudou.http;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/**
 * A method and path with their handler. Immutable.
 *
 * <p>A route that consumes JSON or a form gets its body whole and bounded before the handler
 * starts; one that consumes multipart reads it while it arrives.
 *
 * @param name such as {@code PageUsers}; the generator drops a leading HTTP verb from it
 * @param method the verb in upper case
 * @param path begins with a slash; {@code {name}} stands for one segment; empty: RPC only
 * @param consumes the type of request bodies; empty: none
 * @param produces the type of response bodies; empty: no content
 * @param procedure the name for remote procedure calls; empty when these cannot call it
 * @param invalidStatus of requests that are not valid, usually 400
 */
@Api
public record Route(
        String name,
        String method,
        String path,
        Optional<MediaType> consumes,
        Optional<MediaType> produces,
        Optional<Procedure> procedure,
        Handler handler,
        int invalidStatus) {

    static final int INVALID = 400;

    /** Creates a route that rejects invalid requests with 400. */
    public Route(
            String name,
            String method,
            String path,
            Optional<MediaType> consumes,
            Optional<MediaType> produces,
            Optional<Procedure> procedure,
            Handler handler) {
        this(name, method, path, consumes, produces, procedure, handler, INVALID);
    }

    /** Creates a route that cannot be called by RPC. */
    public Route(
            String name,
            String method,
            String path,
            Optional<MediaType> consumes,
            Optional<MediaType> produces,
            Handler handler) {
        this(name, method, path, consumes, produces, Optional.empty(), handler);
    }

    /** Creates a route without a request body that responds with JSON. */
    public static Route of(String name, String method, String path, Handler handler) {
        return new Route(
                name, method, path, Optional.empty(), Optional.of(MediaType.JSON), handler);
    }

    /** Returns a copy that consumes this media type. */
    public Route consuming(MediaType type) {
        return new Route(
                name, method, path, Optional.of(type), produces, procedure, handler, invalidStatus);
    }

    /** Returns a copy that produces this media type. */
    public Route producing(MediaType type) {
        return new Route(
                name, method, path, consumes, Optional.of(type), procedure, handler, invalidStatus);
    }

    /** Returns a copy that declares no response body; the handler still chooses the status. */
    public Route producingNothing() {
        return new Route(
                name, method, path, consumes, Optional.empty(), procedure, handler, invalidStatus);
    }

    /** Whether the request or the response is a stream of values. */
    public boolean isStreaming() {
        return consumes.filter(MediaType.ITEMS::equals).isPresent()
                || produces.filter(MediaType.ITEMS::equals).isPresent();
    }

    /**
     * Returns a copy whose responses have the headers {@code Deprecation} (RFC 9745) and {@code
     * Sunset} (RFC 8594).
     *
     * @param since the day since which it is deprecated, such as {@code 2026-11-22}; empty: unknown
     * @param sunset the day on which it will be removed; empty: unknown
     */
    public Route deprecated(String since, String sunset) {
        return with(new DeprecatedHandler(unrestricted(), since, sunset));
    }

    /**
     * Returns a copy with another handler, such as a filtered one. It has the same access rule, and
     * stays public or idempotent.
     */
    public Route with(Handler other) {
        var inner =
                unrestricted() instanceof MarkedHandler marked
                        ? new MarkedHandler(
                                other,
                                marked.isPublic(),
                                marked.isIdempotent(),
                                marked.isOnce(),
                                marked.binaryBodies())
                        : other;
        return withRestricted(inner);
    }

    private Route withRestricted(Handler inner) {
        var same = access().<Handler>map(rule -> new RestrictedHandler(rule, inner)).orElse(inner);
        return new Route(name, method, path, consumes, produces, procedure, same, invalidStatus);
    }

    /** Returns a copy with this access rule. */
    public Route allowing(Access callers) {
        var restricted = new RestrictedHandler(callers, unrestricted());
        return new Route(
                name, method, path, consumes, produces, procedure, restricted, invalidStatus);
    }

    /**
     * Returns a copy that is reachable through the gateway, like a method with {@link
     * io.doudou.service.Public}. Its access rule stays as it is.
     */
    public Route asPublic() {
        return withRestricted(
                new MarkedHandler(unrestricted(), true, isIdempotent(), isOnce(), binaryBodies()));
    }

    /** Whether it is reachable through the gateway. */
    public boolean isPublic() {
        return unrestricted() instanceof MarkedHandler marked && marked.isPublic();
    }

    /**
     * Returns a copy that the gateway may retry whatever its verb, like a method with {@link
     * io.doudou.service.Idempotent}.
     */
    public Route asIdempotent() {
        return withRestricted(
                new MarkedHandler(unrestricted(), isPublic(), true, isOnce(), binaryBodies()));
    }

    /** Whether the gateway may send a request twice, by its verb or by {@link #asIdempotent}. */
    public boolean isIdempotent() {
        return switch (method) {
            case "GET", "HEAD", "PUT", "DELETE", "OPTIONS" -> true;
            default -> unrestricted() instanceof MarkedHandler marked && marked.isIdempotent();
        };
    }

    /** Returns a copy whose handler makes a {@link OnceCall}. For generated code. */
    public Route asOnce() {
        return withRestricted(
                new MarkedHandler(
                        unrestricted(), isPublic(), isIdempotent(), true, binaryBodies()));
    }

    /** Whether its calls take effect once, as its method has {@link io.doudou.service.Once}. */
    public boolean isOnce() {
        return unrestricted() instanceof MarkedHandler marked && marked.isOnce();
    }

    /** Returns a copy that also takes and returns binary messages. */
    Route taking(BinaryBodies bodies) {
        var inner = unrestricted();
        boolean isMarkedIdempotent = inner instanceof MarkedHandler marked && marked.isIdempotent();
        return withRestricted(
                new MarkedHandler(inner, isPublic(), isMarkedIdempotent, isOnce(), bodies));
    }

    @Nullable BinaryBodies binaryBodies() {
        return unrestricted() instanceof MarkedHandler marked ? marked.binaryBodies() : null;
    }

    private Handler unrestricted() {
        return handler instanceof RestrictedHandler restricted ? restricted.handler() : handler;
    }

    /** Returns a copy that rejects invalid requests with this status instead of 400. */
    public Route refusing(int status) {
        return new Route(name, method, path, consumes, produces, procedure, handler, status);
    }

    /** The access rule; empty if the service declares none. */
    public Optional<Access> access() {
        return handler instanceof RestrictedHandler restricted
                ? Optional.of(restricted.access())
                : Optional.empty();
    }

    /**
     * Returns a copy that can also be called by RPC.
     *
     * @param endpoint interface and method: {@code Greeter.Hello}
     */
    public Route procedure(String endpoint, Passing passing) {
        var called = Optional.of(new Procedure(endpoint, passing));
        return new Route(name, method, path, consumes, produces, called, handler, invalidStatus);
    }
}
