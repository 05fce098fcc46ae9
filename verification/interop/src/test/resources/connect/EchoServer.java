package connectrpc.conformance.v1;

import io.doudou.fault.GrpcCode;
import io.doudou.http.Routes;
import io.doudou.stream.Source;

import java.util.Optional;

/** The server that Connect's conformance suite expects: each request dictates its response. */
public final class EchoServer implements ConformanceService {

    private static final StreamResponseDefinition NOTHING = StreamResponseDefinition.builder().build();

    public static Routes routes() {
        return ConformanceServiceRoutes.of(new EchoServer());
    }

    @Override
    public UnaryResponse unary(UnaryRequest request) {
        var echo = new Echo();
        echo.received(EchoedTypes.UNARY.pack(request));
        return UnaryResponse.builder().payload(echo.single(request.responseDefinition())).build();
    }

    @Override
    public ClientStreamResponse clientStream(Source<ClientStreamRequest> requests) {
        var echo = new Echo();
        var first = Optional.<ClientStreamRequest>empty();
        for (var request : requests) {
            first = first.or(() -> Optional.of(request));
            echo.received(EchoedTypes.UPLOAD.pack(request));
        }
        var payload = echo.single(first.flatMap(ClientStreamRequest::responseDefinition));
        return ClientStreamResponse.builder().payload(payload).build();
    }

    @Override
    public Source<ServerStreamResponse> serverStream(ServerStreamRequest request) {
        var echo = new Echo();
        var wanted = request.responseDefinition().orElse(NOTHING);
        echo.received(EchoedTypes.DOWNLOAD.pack(request));
        echo.metadata(wanted.responseHeaders(), wanted.responseTrailers());
        return Source.from(
                sink -> {
                    while (echo.hasNext(wanted)) {
                        sink.put(ServerStreamResponse.builder().payload(echo.next(wanted)).build());
                    }
                    wanted.error().ifPresent(echo::fail);
                });
    }

    @Override
    public Source<BidiStreamResponse> bidiStream(Source<BidiStreamRequest> source) {
        var echo = new Echo();
        var requests = source.iterator();
        var first = requests.hasNext() ? requests.next() : BidiStreamRequest.builder().build();
        var wanted = first.responseDefinition().orElse(NOTHING);
        echo.metadata(wanted.responseHeaders(), wanted.responseTrailers());
        return Source.from(
                sink -> {
                    for (var each = first; each != null; each = requests.hasNext() ? requests.next() : null) {
                        echo.received(EchoedTypes.DUPLEX.pack(each));
                        if (first.fullDuplex()) {
                            if (!echo.hasNext(wanted)) {
                                break;
                            }
                            sink.put(BidiStreamResponse.builder().payload(echo.next(wanted)).build());
                        }
                    }
                    while (echo.hasNext(wanted)) {
                        sink.put(BidiStreamResponse.builder().payload(echo.next(wanted)).build());
                    }
                    wanted.error().ifPresent(echo::fail);
                });
    }

    @Override
    public UnimplementedResponse unimplemented(UnimplementedRequest request) {
        throw GrpcCode.UNIMPLEMENTED.fault("The suite wants it so.");
    }

    @Override
    public IdempotentUnaryResponse idempotentUnary(IdempotentUnaryRequest request) {
        throw GrpcCode.UNIMPLEMENTED.fault("Only the Connect protocol calls this.");
    }
}
