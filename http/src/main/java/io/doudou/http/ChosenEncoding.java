package io.doudou.http;

import io.doudou.codec.Codec;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.http.text.AcceptHeader;
import io.doudou.http.text.FieldNames;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Content negotiation: callers that name the media type of {@link Encodings#ofRoutes} may send and
 * receive that encoding. All others get the JSON that the OpenAPI document describes.
 */
record ChosenEncoding(Procedure procedure, Supplier<ServiceShapes> shapes) implements Filter {

    private static final Codec CODEC = Encodings.ofRoutes();
    private static final String TYPE = CODEC.contentType();
    private static final String JSON = "application/json";

    /** Adds this encoding to a route, unless it streams, returns no JSON or has no procedure. */
    static Route offered(Route route, Supplier<ServiceShapes> shapes) {
        boolean isJson = route.produces().filter(MediaType.JSON::equals).isPresent();
        return route.procedure()
                .filter(known -> isJson && !route.isStreaming())
                .map(known -> new ChosenEncoding(known, shapes).around(route.handler()))
                .map(route::with)
                .orElse(route);
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        if (request.protocol() != Request.Protocol.HTTP) {
            return next.handle(request);
        }
        var headers = FieldList.of(request.headers());
        boolean isSent = isNamedIn(headers.get(FieldNames.CONTENT_TYPE));
        boolean isWanted = isWanted(headers.get(FieldNames.ACCEPT));
        if (!isSent && !isWanted) {
            return next.handle(request);
        }
        var known = shapes.get().procedure(procedure.name());
        var response = next.handle(isSent ? read(request, known) : request);
        return isWanted ? written(response, known) : response;
    }

    private static boolean isNamedIn(@Nullable String header) {
        return header != null && header.regionMatches(true, 0, TYPE, 0, TYPE.length());
    }

    /** If the caller accepts both equally, this encoding is used, because few callers name it. */
    private static boolean isWanted(@Nullable String accept) {
        return accept != null
                && accept.contains(CODEC.name())
                && AcceptHeader.weightOf(accept, TYPE) > 0
                && AcceptHeader.weightOf(accept, TYPE) >= AcceptHeader.weightOf(accept, JSON);
    }

    private Request read(Request request, Optional<ProcedureShape> known) {
        return known.isPresent()
                        && procedure.passing() == Passing.BODY
                        && request.body() instanceof Body.Bytes bytes
                ? request.with(new Body.Bytes(message(known.get().request(), bytes)))
                : request;
    }

    private static EncodedMessage message(MessageShape shape, Body.Bytes bytes) {
        return new EncodedMessage(new Encoding(CODEC, shape), bytes.content());
    }

    private static Response written(Response response, Optional<ProcedureShape> known) {
        boolean isJson = JSON.equals(FieldList.of(response.headers()).get(FieldNames.CONTENT_TYPE));
        if (known.isEmpty()
                || !isJson
                || response.status() >= 300
                || !(response.body() instanceof Body.Bytes bytes)) {
            return response;
        }
        var shape = known.get().response();
        var json = CODEC.fromJson(shape, bytes.content());
        var others = response.headers().first("Vary").map(names -> names + ", ").orElse("");
        return response.with(new Body.Bytes(json))
                .with(FieldNames.CONTENT_TYPE, TYPE)
                .with("Vary", others + FieldNames.ACCEPT);
    }
}
