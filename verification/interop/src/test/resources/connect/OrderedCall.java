package connectrpc.conformance.v1;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.HeaderList;
import io.doudou.codec.binary.AnyType;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.option.Settings;
import io.doudou.protocol.GrpcCapture;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;
import io.doudou.wellknown.Any;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A call of the generated client, which the suite orders on standard input. */
public final class OrderedCall {

    private final ClientCompatRequest order;
    private final GrpcCapture capture = new GrpcCapture();
    private final List<ConformancePayload> payloads = new ArrayList<>();

    private OrderedCall(ClientCompatRequest order) {
        this.order = order;
    }

    static void main() throws IOException {
        var results = new DataOutputStream(System.out);
        System.setOut(System.err);
        for (byte[] length; (length = System.in.readNBytes(Integer.BYTES)).length > 0; ) {
            var bytes = System.in.readNBytes(ByteBuffer.wrap(length).getInt());
            var order = EchoedTypes.ORDER.unpack(new Any("/" + Echoed.ORDER, bytes)).orElseThrow();
            var result = new ClientCompatResponse.Result.Response(new OrderedCall(order).run());
            var response = ClientCompatResponse.builder().testName(order.testName()).result(result).build();
            var message = EchoedTypes.RESULT.pack(response).value();
            results.writeInt(message.length);
            results.write(message);
            results.flush();
        }
    }

    private ClientResponseResult run() {
        var settings = Map.of("JUDGE", "grpc://127.0.0.1:" + order.port(), "GDD_CLIENT_RETRIES", "0");
        var result = ClientResponseResult.builder();
        try (var application = Application.with(Settings.load(new String[0], settings, Path.of("target")))) {
            var service = ConformanceServiceClient.of(application.client("judge"));
            scope().call(() -> capture.call(() -> call(service)));
        } catch (ServiceException failure) {
            var message = failure instanceof Fault fault ? fault.detail() : failure.toString();
            var details = trailers().isPresent() ? capture.details() : List.<Any>of();
            result.error(Error.builder().code(Code.of(code(failure).number())).message(message).details(details).build());
        }
        if (capture.hasResponse()) {
            result.responseHeaders(headers(capture.headers()));
            trailers().ifPresent(all -> result.responseTrailers(headers(all)));
        }
        return result.payloads(payloads).build();
    }

    private Optional<HeaderList> trailers() {
        try {
            return Optional.of(capture.trailers());
        } catch (IllegalStateException notArrived) {
            return Optional.empty();
        }
    }

    /** Only a fault has a code, but the suite wants one for each failure. */
    private static GrpcCode code(ServiceException failure) {
        return switch (failure) {
            case Fault fault -> GrpcCode.of(fault);
            case Malformed _ -> GrpcCode.INTERNAL;
            case Cancelled _ -> GrpcCode.DEADLINE_EXCEEDED;
            default -> GrpcCode.UNKNOWN;
        };
    }

    private CallScope scope() {
        var scope = order.timeoutMs().map(millis -> CallScope.NONE.within(Duration.ofMillis(millis), Ticker.system())).orElse(CallScope.NONE);
        for (var header : order.requestHeaders()) {
            scope = scope.with(header.name(), String.join(",", header.value()));
        }
        return scope;
    }

    private OrderedCall call(ConformanceService service) {
        switch (order.method().orElseThrow()) {
            case "Unary" -> add(service.unary(requests(EchoedTypes.UNARY).getFirst()).payload());
            case "ClientStream" -> add(service.clientStream(Source.of(requests(EchoedTypes.UPLOAD))).payload());
            case "ServerStream" -> read(service.serverStream(requests(EchoedTypes.DOWNLOAD).getFirst()), ServerStreamResponse::payload);
            case "BidiStream" -> read(service.bidiStream(Source.of(requests(EchoedTypes.DUPLEX))), BidiStreamResponse::payload);
            case "Unimplemented" -> service.unimplemented(UnimplementedRequest.builder().build());
            default -> throw new IllegalArgumentException(order.testName());
        }
        return this;
    }

    private <T> List<T> requests(AnyType<T> type) {
        return order.requestMessages().stream().map(each -> type.unpack(each).orElseThrow()).toList();
    }

    private <T> void read(Source<T> responses, Function<T, Optional<ConformancePayload>> payload) {
        try (responses) {
            responses.forEach(each -> add(payload.apply(each)));
        }
    }

    private void add(Optional<ConformancePayload> payload) {
        payloads.add(payload.orElse(ConformancePayload.builder().build()));
    }

    private static List<Header> headers(HeaderList all) {
        return all.names().stream().map(name -> Header.builder().name(name).value(all.all(name)).build()).toList();
    }
}
