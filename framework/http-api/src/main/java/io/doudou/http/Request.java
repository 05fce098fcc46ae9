package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.http.text.CertificateMark;
import io.doudou.http.text.HeaderSyntax;

import org.jspecify.annotations.Nullable;

import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;

/**
 * One request as a handler sees it. Not thread-safe.
 *
 * @param method the verb in upper case
 * @param path decoded, without the root path and the query
 * @param query as received: not decoded, without the question mark; empty when there is none
 * @param pathVariables decoded values by name, of the route that matched
 * @param headers as received; behind a trusted proxy, {@code Host} is what the client wrote
 * @param body within its limits, or a stream that enforces them
 * @param remoteAddress the client's IP address, else the transport's name or {@code memory}
 * @param scheme {@code http} or {@code https}; behind a trusted proxy, that of the client
 * @param protocol by which the method was called
 * @param arguments the parameters by name, in a remote procedure call with {@link Passing#NAMED};
 *     else null
 * @param answerEncoding the encoding that the caller expects instead of JSON; null: JSON
 * @param prefix the beginning of the path that trusted proxies have removed, {@code /shop}; often
 *     empty. Links from the root of the host begin with it.
 * @param root the root path of this server, before {@code path}, {@code /api/v1}; often empty
 */
@Api
public record Request(
        String method,
        String path,
        String query,
        Map<String, String> pathVariables,
        Headers headers,
        Body body,
        String remoteAddress,
        String scheme,
        Protocol protocol,
        @Nullable Arguments arguments,
        @Nullable Encoding answerEncoding,
        String prefix,
        String root) {

    /** The protocol in which a request arrived. */
    public enum Protocol {
        /** Plain HTTP, routed by method and path. */
        HTTP,
        /** go-micro's RPC protocol. */
        MUCP,
        /** The gRPC protocol. */
        GRPC,
        /** A protocol that a plugin adds. */
        OTHER;

        /** Whether it calls a procedure by name, and carries HTTP headers in both directions. */
        public boolean isCallWithHeaders() {
            return this == GRPC;
        }
    }

    /** Creates a request without a proxy prefix or root path. */
    public Request(
            String method,
            String path,
            String query,
            Map<String, String> pathVariables,
            Headers headers,
            Body body,
            String remoteAddress,
            String scheme,
            Protocol protocol,
            @Nullable Arguments arguments,
            @Nullable Encoding answerEncoding) {
        this(
                method,
                path,
                query,
                pathVariables,
                headers,
                body,
                remoteAddress,
                scheme,
                protocol,
                arguments,
                answerEncoding,
                "",
                "");
    }

    /** Creates a plain HTTP request. */
    public Request(
            String method,
            String path,
            String query,
            Map<String, String> pathVariables,
            Headers headers,
            Body body,
            String remoteAddress,
            String scheme) {
        this(
                method,
                path,
                query,
                pathVariables,
                headers,
                body,
                remoteAddress,
                scheme,
                Protocol.HTTP,
                null,
                null);
    }

    /**
     * The origin in the client's URL, for absolute URLs: {@code https://shop.example}. Empty for a
     * call within the process. Prefer {@link #link}, which does not depend on the host name.
     */
    public Optional<String> origin() {
        return headers.first("Host").map(host -> scheme + "://" + host);
    }

    /**
     * A path of this server as the client has to request it: with the root path and the prefixes of
     * proxies.
     *
     * @param path of a route, {@code /users/7}
     */
    public String link(String path) {
        return prefix + root + path;
    }

    /**
     * The certificate of the client, if it has shown one and {@code GDD_HTTP_TLS_CLIENT_TRUST} is
     * set. Empty when a filter has replaced the received headers by another implementation.
     *
     * <p>It tells which program has connected. That program may call for an anonymous user, so give
     * rights only to the {@link #callerCertificate}.
     */
    public Optional<X509Certificate> clientCertificate() {
        return headers instanceof FieldList received
                ? Optional.ofNullable(received.certificate())
                : Optional.empty();
    }

    /**
     * The {@link #clientCertificate}, if its owner is the caller. Empty if a service or a gateway
     * makes the call for another caller.
     */
    public Optional<X509Certificate> callerCertificate() {
        return clientCertificate().filter(_ -> CertificateMark.isCaller(FieldList.of(headers)));
    }

    /**
     * Returns a copy in which a header has only this value.
     *
     * @throws IllegalArgumentException when the name is no token, or the value has a control
     *     character
     */
    public Request with(String header, String value) {
        HeaderSyntax.checkName(header);
        HeaderSyntax.checkValue(header, value);
        var more = FieldList.of(headers).copy();
        more.set(header, value);
        more.decided = new FieldList.Decided(header, more.decided);
        return copy(query, more, body, answerEncoding);
    }

    /** Returns a copy without one header. */
    public Request without(String header) {
        var fewer = FieldList.of(headers).copy();
        fewer.remove(header);
        fewer.decided = new FieldList.Decided(header, fewer.decided);
        return copy(query, fewer, body, answerEncoding);
    }

    /**
     * Returns a copy with another query.
     *
     * @param other encoded, without the question mark
     */
    public Request withQuery(String other) {
        return copy(other, headers, body, answerEncoding);
    }

    /** Returns a copy with another body. */
    public Request with(Body other) {
        return copy(query, headers, other, answerEncoding);
    }

    /**
     * Returns a copy with another encoding for the response.
     *
     * @param encoding null: JSON
     */
    public Request answeredIn(@Nullable Encoding encoding) {
        return copy(query, headers, body, encoding);
    }

    private Request copy(
            String otherQuery, Headers otherHeaders, Body otherBody, @Nullable Encoding encoding) {
        return new Request(
                method,
                path,
                otherQuery,
                pathVariables,
                otherHeaders,
                otherBody,
                remoteAddress,
                scheme,
                protocol,
                arguments,
                encoding,
                prefix,
                root);
    }
}
