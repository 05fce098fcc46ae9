package connectrpc.conformance.v1;

import connectrpc.conformance.v1.ConformancePayload.RequestInfo;
import connectrpc.conformance.v1.UnaryResponseDefinition.Response;

import io.doudou.call.CallScope;
import io.doudou.fault.GrpcCode;
import io.doudou.protocol.GrpcResponse;
import io.doudou.time.Ticker;
import io.doudou.wellknown.Any;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** One call, which tells its caller what has arrived. */
final class Echo {

    private final GrpcResponse response = GrpcResponse.current();
    private final CallScope scope = CallScope.current();

    /** A deadline that is hours away is the server's own. */
    private final Optional<Duration> timeout = scope.remaining(Ticker.system()).filter(left -> left.toHours() == 0);

    private final List<Any> requests = new ArrayList<>();
    private int sent;

    void received(Any request) {
        requests.add(request);
    }

    void metadata(List<Header> headers, List<Header> trailers) {
        headers.forEach(each -> add(each, response::addHeader, response::addHeader));
        trailers.forEach(each -> add(each, response::addTrailer, response::addTrailer));
    }

    ConformancePayload single(Optional<UnaryResponseDefinition> definition) {
        var wanted = definition.orElse(UnaryResponseDefinition.builder().build());
        metadata(wanted.responseHeaders(), wanted.responseTrailers());
        delay(wanted.responseDelayMs());
        var result = wanted.response().orElse(null);
        if (result instanceof Response.Error error) {
            fail(error.value());
        }
        var data = result instanceof Response.ResponseData bytes ? bytes.value() : new byte[0];
        return ConformancePayload.builder().data(data).requestInfo(info()).build();
    }

    boolean hasNext(StreamResponseDefinition wanted) {
        return sent < wanted.responseData().size();
    }

    ConformancePayload next(StreamResponseDefinition wanted) {
        delay(wanted.responseDelayMs());
        var payload = ConformancePayload.builder().data(wanted.responseData().get(sent));
        if (!requests.isEmpty()) {
            payload.requestInfo(info());
        }
        requests.clear();
        sent++;
        return payload.build();
    }

    void fail(Error error) {
        error.details().forEach(response::addDetail);
        if (sent == 0) {
            response.addDetail(EchoedTypes.INFO.pack(info()));
        }
        throw GrpcCode.of(error.code().number()).fault(error.message().orElse(""));
    }

    private RequestInfo info() {
        var info = RequestInfo.builder().requests(List.copyOf(requests));
        if (sent == 0) {
            var headers = new ArrayList<Header>();
            scope.metadata().forEach((name, value) -> headers.add(Header.builder().name(name).value(List.of(value)).build()));
            info.requestHeaders(headers);
            timeout.ifPresent(left -> info.timeoutMs(left.toMillis()));
        }
        return info.build();
    }

    private static void add(Header header, BiConsumer<String, String> text, BiConsumer<String, byte[]> binary) {
        for (var value : header.value()) {
            if (header.name().endsWith("-bin")) {
                binary.accept(header.name(), Base64.getDecoder().decode(value));
            } else {
                text.accept(header.name(), value);
            }
        }
    }

    /** The suite orders these delays. */
    private static void delay(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the call has ended", ended);
        }
    }
}
