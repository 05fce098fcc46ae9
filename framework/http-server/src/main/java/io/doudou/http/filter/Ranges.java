package io.doudou.http.filter;

import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.text.ByteRange;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.TagList;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sends the part of a response that {@code Range} asks for (RFC 9110, 14), if the response has
 * {@code Accept-Ranges: bytes} and a known size. In every doubtful case it sends the whole content,
 * which clients must expect. A download that the client already has gets a 304 instead.
 *
 * <p>Runs outside {@link Compression}, which withdraws the offer: offsets into compressed and plain
 * content must not be mixed.
 */
public final class Ranges implements Filter {

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var response = next.handle(request);
        if (isNotModified(request, response)) {
            return withoutContent(response, 304);
        }
        if (!"bytes".equals(FieldList.of(response.headers()).get(HeaderNames.ACCEPT_RANGES))) {
            return response;
        }
        var range = range(request, response);
        if (range.isEmpty()) {
            return response;
        }
        if (isOfOtherVersion(request, response)) {
            return withoutContent(response, 412).with("Cache-Control", "no-store");
        }
        return isUnchanged(request, response) ? partial(response, range.get()) : response;
    }

    /** Only for downloads: a reply is checked before its body is encoded. */
    private static boolean isNotModified(Request request, Response response) {
        return response.body() instanceof Body.Stream
                && response.status() == 200
                && request.protocol() == Request.Protocol.HTTP
                && (request.method().equals("GET") || request.method().equals("HEAD"))
                && response.headers()
                        .first("ETag")
                        .filter(tag ->
                                TagList.contains(request.headers().all("If-None-Match"), tag))
                        .isPresent();
    }

    private static boolean isOfOtherVersion(Request request, Response response) {
        var sent = request.headers().all("If-Match");
        var tag = response.headers().first("ETag");
        return !sent.isEmpty() && tag.isPresent() && !TagList.contains(sent, tag.get());
    }

    private static Optional<ByteRange> range(Request request, Response response) {
        var headers = request.headers().all("Range");
        boolean applies =
                headers.size() == 1
                        && request.method().equals("GET")
                        && request.protocol() == Request.Protocol.HTTP
                        && response.status() == 200
                        && response.headers().first("Content-Range").isEmpty()
                        && size(response.body()) > 0;
        return applies ? ByteRange.of(headers.getFirst(), size(response.body())) : Optional.empty();
    }

    /** 0 if it is unknown. */
    private static long size(Body body) {
        return switch (body) {
            case Body.None _ -> 0;
            case Body.Bytes bytes -> bytes.content().length;
            case Body.Stream stream -> stream.size().orElse(0);
        };
    }

    /**
     * Whether the client has the other bytes from this very content, as far as it says. Some resume
     * with {@code If-Match} or {@code If-Unmodified-Since} in place of {@code If-Range}.
     */
    private static boolean isUnchanged(Request request, Response response) {
        var tag = response.headers().first("ETag").filter(each -> !each.startsWith("W/"));
        var date = response.headers().first("Last-Modified");
        var sent = request.headers();
        return sent.all("If-Range").stream().allMatch(each -> is(tag, each) || is(date, each))
                && sent.all("If-Match").stream().allMatch(each -> is(tag, each))
                && sent.all("If-Unmodified-Since").stream().allMatch(each -> is(date, each));
    }

    private static boolean is(Optional<String> validator, String sent) {
        return validator.filter(sent::equals).isPresent();
    }

    private static Response partial(Response whole, ByteRange range) throws IOException {
        if (range.length() > 0) {
            return whole.withStatus(206)
                    .with("Content-Range", range.contentRange())
                    .with(part(whole.body(), range));
        }
        return withoutContent(whole, 416)
                .with("Content-Range", range.contentRange())
                .with("Cache-Control", "no-store");
    }

    private static Response withoutContent(Response whole, int status) throws IOException {
        if (whole.body() instanceof Body.Stream stream) {
            stream.close();
        }
        return whole.withStatus(status)
                .without("Content-Encoding")
                .without(HeaderNames.CONTENT_TYPE)
                .without("Content-Disposition")
                .with(Response.NO_BODY);
    }

    private static Body part(Body whole, ByteRange range) {
        return switch (whole) {
            case Body.None none -> none;
            case Body.Bytes bytes -> {
                int from = Math.toIntExact(range.first());
                int to = Math.toIntExact(range.first() + range.length());
                yield new Body.Bytes(Arrays.copyOfRange(bytes.content(), from, to));
            }
            case Body.Stream stream ->
                    new Body.Stream(
                            OptionalLong.of(range.length()),
                            new RangeInputStream(stream.content(), range));
        };
    }
}
