package io.doudou.http;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.http.text.AcceptHeader;
import io.doudou.http.text.HeaderNames;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Content negotiation: callers that name the media type of {@link Encodings#ofRoutes} may send and
 * receive that encoding. All others get the JSON that the OpenAPI document describes.
 */
record EncodingNegotiation(Procedure procedure, Supplier<ServiceShapes> shapes) implements Filter {

    private static final Codec CODEC = Encodings.ofRoutes();
    private static final String TYPE = CODEC.contentType();
    private static final String JSON = "application/json";

    /** Adds this encoding to a route, unless it streams, returns no JSON or has no procedure. */
    static Route addTo(Route route, Supplier<ServiceShapes> shapes) {
        boolean isJson = route.produces().filter(MediaType.JSON::equals).isPresent();
        return route.procedure()
                .filter(procedure -> isJson && !route.isStreaming())
                .map(procedure ->
                        new EncodingNegotiation(procedure, shapes).around(route.handler()))
                .map(route::with)
                .orElse(route);
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        if (request.protocol() != Request.Protocol.HTTP) {
            return next.handle(request);
        }
        var headers = FieldList.of(request.headers());
        boolean isRequestEncoded = isNamedIn(headers.get(HeaderNames.CONTENT_TYPE));
        boolean isAccepted = isAccepted(headers.get(HeaderNames.ACCEPT));
        if (!isRequestEncoded && !isAccepted) {
            return next.handle(request);
        }
        var procedureShape = shapes.get().procedure(procedure.name());
        var response =
                next.handle(isRequestEncoded ? decodeRequest(request, procedureShape) : request);
        return isAccepted ? encodeResponse(response, procedureShape) : response;
    }

    private static boolean isNamedIn(@Nullable String header) {
        return header != null && header.regionMatches(true, 0, TYPE, 0, TYPE.length());
    }

    /** If the caller accepts both equally, this encoding is used, because few callers name it. */
    private static boolean isAccepted(@Nullable String accept) {
        return accept != null
                && accept.contains(CODEC.name())
                && AcceptHeader.weightOf(accept, TYPE) > 0
                && AcceptHeader.weightOf(accept, TYPE) >= AcceptHeader.weightOf(accept, JSON);
    }

    private Request decodeRequest(Request request, Optional<ProcedureShape> procedureShape) {
        return procedureShape.isPresent()
                        && procedure.passing() == Passing.BODY
                        && request.body() instanceof Body.Bytes bytes
                ? request.with(new Body.Bytes(message(procedureShape.get().request(), bytes)))
                : request;
    }

    private static EncodedMessage message(MessageShape shape, Body.Bytes bytes) {
        return new EncodedMessage(new Encoding(CODEC, shape), bytes.content());
    }

    private static Response encodeResponse(
            Response response, Optional<ProcedureShape> procedureShape) {
        boolean isJson =
                JSON.equals(FieldList.of(response.headers()).get(HeaderNames.CONTENT_TYPE));
        if (procedureShape.isEmpty()
                || !isJson
                || response.status() >= 300
                || !(response.body() instanceof Body.Bytes bytes)) {
            return response;
        }
        var shape = procedureShape.get().response();
        return negotiated(response, TYPE, CODEC.fromJson(shape, bytes.content()));
    }

    /** A response with the content that the caller's {@code Accept} header has chosen. */
    static Response negotiated(Response response, String type, byte[] content) {
        var varyPrefix = response.headers().first("Vary").map(names -> names + ", ").orElse("");
        return response.with(new Body.Bytes(content))
                .with(HeaderNames.CONTENT_TYPE, type)
                .with("Vary", varyPrefix + HeaderNames.ACCEPT);
    }
}
