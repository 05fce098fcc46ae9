package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.HeaderList;
import io.doudou.codec.tree.Json;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.tool.ToolEntry;
import io.doudou.protocol.Reply;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Converts the response of a route to the reply of the endpoint.
 *
 * @param bytesMax the size limit of a result that is read from a stream
 */
record ToolReplies(ProtectedResource resource, int bytesMax) {

    /** The headers of filters, which concern the agent's request; others describe the result. */
    private static final Pattern PASSED =
            Pattern.compile("access-control-.*|(x-)?ratelimit.*|set-cookie|vary|x-request-id");

    /**
     * The reply to a call.
     *
     * @param isAdmitted whether the caller has passed the access check. The method may then have
     *     run, so the client must get no 401 or 403, after which it would repeat the call
     */
    Reply of(ToolEntry tool, RpcRequest call, Request sent, Response response, boolean isAdmitted)
            throws IOException {
        if (tool.isStream()
                && response.status() < 300
                && response.body() instanceof Body.Stream stream) {
            return streamed(
                    new StreamedResult(tool, call, response.headers(), stream.content(), bytesMax),
                    call,
                    response);
        }
        byte[] content;
        try {
            content = content(response.body());
        } catch (IOException broken) {
            return result(call, ToolResults.cutOff(), response);
        }
        if (response.body() instanceof Body.Stream && content.length > bytesMax) {
            return result(call, ToolResults.tooLarge(bytesMax), response);
        }
        return !isAdmitted && needsOtherLogin(response, content)
                ? whole(response.with(new Body.Bytes(content)), sent)
                : result(call, ToolResults.of(tool, response, content), response);
    }

    private static Reply streamed(StreamedResult values, RpcRequest call, Response response) {
        if (!values.isWatched()) {
            return result(call, values.collect(), response);
        }
        var headers = passed(response, "text/event-stream");
        headers.set("X-Accel-Buffering", "no");
        return new Reply.Streaming(200, headers, values);
    }

    /** Whether the client can mend a refusal by logging in again. */
    private static boolean needsOtherLogin(Response response, byte[] content) {
        return response.status() == 401
                || (response.status() == 403
                        && ToolResults.jsonOrNull(content)
                                .at("code")
                                .text()
                                .equals("access.denied"));
    }

    /** Passes on a response of the endpoint itself, or a refusal of the caller. */
    Reply whole(Response response, Request sent) throws IOException {
        var content = content(response.body());
        var complete =
                needsOtherLogin(response, content) ? resource.challenged(response, sent) : response;
        return new Reply.Whole(
                complete.status(), FieldList.of(complete.headers()), content, HeaderList.of());
    }

    private static Reply result(RpcRequest call, Json result, Response response) {
        var content = call.result(result).compact().getBytes(UTF_8);
        return new Reply.Whole(200, passed(response, "application/json"), content, HeaderList.of());
    }

    private static HeaderList passed(Response response, String contentType) {
        var headers = HeaderList.of("Content-Type", contentType, "Cache-Control", "no-store");
        var all = FieldList.of(response.headers());
        for (int i = 0; i < all.count(); i++) {
            if (PASSED.matcher(all.name(i).toLowerCase(Locale.ROOT)).matches()) {
                headers.add(all.name(i), all.value(i));
            }
        }
        return headers;
    }

    /** Reads one byte more than the limit, if there is one. */
    private byte[] content(Body body) throws IOException {
        if (!(body instanceof Body.Stream stream)) {
            return body instanceof Body.Bytes bytes ? bytes.content() : new byte[0];
        }
        try (stream) {
            var content = stream.content().readNBytes(bytesMax + 1);
            if (content.length <= bytesMax
                    && stream.size().orElse(content.length) != content.length) {
                throw new IOException("the stream does not have the size that was announced");
            }
            return content;
        }
    }
}
