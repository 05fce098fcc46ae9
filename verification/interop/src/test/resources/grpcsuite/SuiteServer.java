package io.grpc.testing.integration;

import io.doudou.call.CallScope;
import io.doudou.fault.GrpcCode;
import io.doudou.http.Routes;
import io.doudou.protocol.GrpcResponse;
import io.doudou.stream.Source;

import java.util.ArrayList;
import java.util.Base64;

/** The server that the cases of gRPC's interoperability suite expect. */
public final class SuiteServer implements TestService {

    static final String HEADER = "x-grpc-test-echo-initial";
    static final String TRAILER = "x-grpc-test-echo-trailing-bin";

    public static Routes routes() {
        return TestServiceRoutes.of(new SuiteServer());
    }

    @Override
    public Empty emptyCall(Empty request) {
        return request;
    }

    @Override
    public SimpleResponse unaryCall(SimpleRequest request) {
        echoMetadata();
        request.responseStatus().ifPresent(SuiteServer::echo);
        return SimpleResponse.builder().payload(zeros(request.responseSize())).build();
    }

    @Override
    public SimpleResponse cacheableUnaryCall(SimpleRequest request) {
        return unaryCall(request);
    }

    @Override
    public Source<StreamingOutputCallResponse> streamingOutputCall(StreamingOutputCallRequest request) {
        request.responseStatus().ifPresent(SuiteServer::echo);
        return Source.of(request.responseParameters())
                .map(each -> StreamingOutputCallResponse.builder().payload(zeros(each.size())).build());
    }

    @Override
    public StreamingInputCallResponse streamingInputCall(Source<StreamingInputCallRequest> requests) {
        int size = 0;
        for (var request : requests) {
            size += request.payload().orElseThrow().body().length;
        }
        return new StreamingInputCallResponse(size);
    }

    @Override
    public Source<StreamingOutputCallResponse> fullDuplexCall(Source<StreamingOutputCallRequest> requests) {
        echoMetadata();
        return Source.from(
                sink -> {
                    for (var request : requests) {
                        for (var response : streamingOutputCall(request)) {
                            sink.put(response);
                        }
                    }
                });
    }

    @Override
    public Source<StreamingOutputCallResponse> halfDuplexCall(Source<StreamingOutputCallRequest> requests) {
        var all = new ArrayList<StreamingOutputCallRequest>();
        requests.forEach(all::add);
        return fullDuplexCall(Source.of(all));
    }

    @Override
    public Empty unimplementedCall(Empty request) {
        throw GrpcCode.UNIMPLEMENTED.fault("suite.unimplemented", "The suite wants it so.");
    }

    static Payload zeros(int size) {
        return Payload.builder().body(new byte[size]).build();
    }

    private static void echoMetadata() {
        var metadata = CallScope.current().metadata();
        if (metadata.containsKey(HEADER)) {
            GrpcResponse.current()
                    .addHeader(HEADER, metadata.get(HEADER))
                    .addTrailer(TRAILER, Base64.getDecoder().decode(metadata.get(TRAILER)));
        }
    }

    private static void echo(EchoStatus status) {
        throw GrpcCode.of(status.code()).fault("suite.echo", status.message());
    }
}
