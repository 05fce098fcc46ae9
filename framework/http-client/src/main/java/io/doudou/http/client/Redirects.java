package io.doudou.http.client;

import io.doudou.fault.Malformed;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.ItemBody;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Follows the redirects of a third-party service (RFC 9110, 15.4), but only below the service's own
 * address: every request has the service's login, which no other server may get. Not thread-safe.
 */
final class Redirects {

    private static final int REDIRECTS_MAX = 5;
    private static final int SEE_OTHER = 303;
    private static final Set<Integer> REPEATING = Set.of(307, 308);
    private static final Set<Integer> STATUSES = Set.of(301, 302, SEE_OTHER, 307, 308);

    private final Function<Outgoing, NodeResponse> send;
    private Outgoing request;

    Redirects(Outgoing request, Function<Outgoing, NodeResponse> send) {
        this.request = request;
        this.send = send;
    }

    static boolean isRedirect(NodeResponse response) {
        return STATUSES.contains(response.status()) && response.header("Location").isPresent();
    }

    /** The absolute address to which a response redirects; as it was sent if it is no valid URI. */
    static String location(Outgoing request, NodeResponse response) {
        return target(request, response)
                .map(URI::toString)
                .orElse(response.header("Location").orElse(""));
    }

    private static Optional<URI> target(Outgoing request, NodeResponse response) {
        try {
            var location = response.header("Location").orElse("");
            var base = response.address() + request.path();
            // URI.resolve drops the last segment for a reference that is only a query.
            return Optional.of(
                    location.startsWith("?")
                            ? new URI(base + location)
                            : new URI(base).resolve(new URI(location)).normalize());
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    /** Sends the request, and returns the first response that is not a redirect. */
    NodeResponse follow() {
        boolean isIdempotent = request.idempotent();
        var response = send.apply(request);
        for (int i = 0; isRedirect(response); i++) {
            if (i == REDIRECTS_MAX) {
                throw refusal(response, "the call was redirected " + i + " times already");
            }
            request = next(response);
            try {
                response = send.apply(request);
            } catch (Unreachable failure) {
                // Unreachable would tell the caller that the first request had no effect.
                throw isIdempotent
                        ? failure
                        : new Unknown(failure.getMessage() + ", after a redirect", failure);
            }
        }
        return response;
    }

    private Outgoing next(NodeResponse response) {
        var server = URI.create(response.address());
        var target =
                target(request, response)
                        .filter(each -> isBelow(each, server))
                        .map(each -> URI.create(each.toASCIIString()))
                        .orElseThrow(() -> refusal(response, "it leaves the service's address"));
        boolean isRead = Set.of("GET", "HEAD").contains(request.method());
        boolean isRepeated = isRead || REPEATING.contains(response.status());
        if (!isRepeated && response.status() != SEE_OTHER) {
            throw refusal(response, "it does not say whether to repeat the " + request.method());
        }
        if (isRepeated && request.content() instanceof ItemBody) {
            throw refusal(response, "a streamed body cannot be sent again");
        }
        var path = target.getRawPath().substring(server.getRawPath().length());
        return new Outgoing(
                request.name(),
                isRepeated ? request.method() : "GET",
                path.isEmpty() ? "/" : path,
                Objects.requireNonNullElse(target.getRawQuery(), ""),
                request.headers(),
                isRepeated ? request.content() : Outgoing.Nothing.HERE,
                !isRepeated || request.idempotent(),
                Optional.empty());
    }

    private static boolean isBelow(URI target, URI server) {
        return server.getScheme().equalsIgnoreCase(target.getScheme())
                && authority(server).equalsIgnoreCase(authority(target))
                && (target.getRawPath() + "/").startsWith(server.getRawPath() + "/");
    }

    /** With the port. {@code URI} has no host for names with underscores, as containers have. */
    private static String authority(URI address) {
        var authority = Objects.requireNonNullElse(address.getRawAuthority(), "");
        var defaultPort = "https".equalsIgnoreCase(address.getScheme()) ? ":443" : ":80";
        return authority.matches(".*:\\d+") ? authority : authority + defaultPort;
    }

    /** The message leaves out the query, which may have a key or a signature. */
    private Malformed refusal(NodeResponse response, String reason) {
        return new Malformed(
                ("%s of %s: the redirect (%s) to %s is not followed, because %s. If the service has"
                                + " moved, set its new address; a method with @Status(302) and a"
                                + " String result returns the address of a redirect")
                        .formatted(
                                request.name(),
                                response.node(),
                                response.status(),
                                location(request, response).replaceFirst("[?#].*", ""),
                                reason));
    }
}
