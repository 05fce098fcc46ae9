package io.doudou.benchmarks.peer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;

import java.io.IOException;

/** JSON with Jackson databind, with one cached reader and writer per type. */
final class Json {

    private static final ObjectMapper MAPPER =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build();

    static final ObjectReader PAGE_QUERY = MAPPER.readerFor(PageQuery.class);
    static final ObjectReader EXCHANGE = MAPPER.readerFor(UserServer.Exchange.class);
    static final ObjectReader USER = MAPPER.readerFor(User.class);
    static final ObjectWriter USER_OUT = MAPPER.writerFor(User.class);
    static final ObjectWriter PAGE_OUT = MAPPER.writerFor(PageRet.class);
    private static final ObjectWriter PROBLEM_OUT = MAPPER.writerFor(Problem.class);

    private Json() {}

    /**
     * Reads a value of the reader's type.
     *
     * @throws BadRequest when the text is not such a value
     */
    static <T> T read(ObjectReader reader, Buffer body) {
        try {
            return reader.readValue(body.getBytes());
        } catch (IOException failure) {
            throw new BadRequest("the body cannot be read: " + failure.getMessage());
        }
    }

    /** Ends the response with the value. */
    static void send(RoutingContext context, ObjectWriter writer, Object value) {
        context.response()
                .putHeader("content-type", "application/json")
                .end(Buffer.buffer(bytes(writer, value)));
    }

    /** Ends a failed request with a problem document. */
    static void fail(RoutingContext context) {
        var failure = context.failure();
        var status = failure instanceof BadRequest ? 400 : Math.max(context.statusCode(), 500);
        var detail = failure instanceof BadRequest ? failure.getMessage() : "internal error";
        context.response()
                .setStatusCode(status)
                .putHeader("content-type", "application/problem+json")
                .end(Buffer.buffer(bytes(PROBLEM_OUT, new Problem(status, detail))));
    }

    private static byte[] bytes(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private record Problem(int status, String detail) {}
}
