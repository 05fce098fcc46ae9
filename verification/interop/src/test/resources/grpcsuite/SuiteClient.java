package io.grpc.testing.integration;

import static io.grpc.testing.integration.SuiteServer.HEADER;
import static io.grpc.testing.integration.SuiteServer.TRAILER;
import static io.grpc.testing.integration.SuiteServer.zeros;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.http.ServiceClient;
import io.doudou.protocol.GrpcCapture;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** The cases of gRPC's interoperability suite, with the generated client. */
public final class SuiteClient {

    private static final List<Integer> SENT = List.of(27182, 8, 1828, 45904);
    private static final List<Integer> ASKED = List.of(31415, 9, 2653, 58979);
    private static final Empty EMPTY = Empty.builder().build();

    private final TestService service;
    private final UnimplementedService missing;
    private final CountDownLatch senderStopped = new CountDownLatch(1);

    private SuiteClient(ServiceClient client) {
        this.service = TestServiceClient.of(client);
        this.missing = UnimplementedServiceClient.of(client);
    }

    public static void run(ServiceClient client, String name) throws InterruptedException {
        new SuiteClient(client).run(name);
    }

    private void run(String name) throws InterruptedException {
        switch (name) {
            case "empty_unary" -> assertThat(service.emptyCall(EMPTY)).isEqualTo(EMPTY);
            case "large_unary" -> largeUnary();
            case "client_streaming" -> clientStreaming();
            case "server_streaming" -> assertThat(sizes(service.streamingOutputCall(asking(0, ASKED)))).isEqualTo(ASKED);
            case "ping_pong" -> pingPong();
            case "empty_stream" -> assertThat(duplex()).isEmpty();
            case "timeout_on_sleeping_server" -> timeout();
            case "cancel_after_begin" -> cancelAfterBegin();
            case "cancel_after_first_response" -> cancelAfterFirstResponse();
            case "status_code_and_message" -> status(GrpcCode.UNKNOWN, "test status message");
            case "special_status_message" -> status(GrpcCode.UNKNOWN, "\t\nspaces\r\n, ☺ and 😈\t\n");
            case "every_code" -> List.of(GrpcCode.values()).forEach(each -> status(each, "asked"));
            case "custom_metadata" -> metadata();
            case "unimplemented_method" -> fails(GrpcCode.UNIMPLEMENTED, () -> service.unimplementedCall(EMPTY));
            case "unimplemented_service" -> unimplementedService();
            default -> throw new IllegalArgumentException(name);
        }
    }

    private void largeUnary() {
        var request = SimpleRequest.builder().responseSize(314159).payload(zeros(271828)).build();
        assertThat(service.unaryCall(request).payload().orElseThrow().body()).isEqualTo(new byte[314159]);
    }

    private void clientStreaming() {
        var requests = Source.of(SENT).map(size -> StreamingInputCallRequest.builder().payload(zeros(size)).build());
        assertThat(service.streamingInputCall(requests).aggregatedPayloadSize()).isEqualTo(74922);
    }

    private void pingPong() {
        var answered = new Semaphore(0);
        Source<StreamingOutputCallRequest> requests =
                Source.from(
                        sink -> {
                            for (int i = 0; i < SENT.size(); i++) {
                                sink.put(asking(SENT.get(i), List.of(ASKED.get(i))));
                                answered.acquire();
                            }
                        });
        try (var responses = service.fullDuplexCall(requests)) {
            for (int size : ASKED) {
                assertThat(responses.next().payload().orElseThrow().body()).hasSize(size);
                answered.release();
            }
            assertThat(responses.next()).isNull();
        }
    }

    /** Either side may notice the deadline first. */
    private void timeout() {
        var scope = CallScope.NONE.within(Duration.ofMillis(200), Ticker.system());
        var requests = stallingAfter(asking(27182, List.of()));
        var failure = catchThrowable(() -> scope.call(() -> sizes(service.fullDuplexCall(requests))));
        if (failure instanceof Fault fault) {
            assertThat(GrpcCode.of(fault)).isEqualTo(GrpcCode.DEADLINE_EXCEEDED);
        } else {
            assertThat(failure).isInstanceOf(Cancelled.class);
        }
    }

    private void cancelAfterBegin() throws InterruptedException {
        var caller = Thread.currentThread();
        Source<StreamingInputCallRequest> requests =
                Source.from(
                        sink -> {
                            caller.interrupt();
                            stall();
                        });
        assertThatThrownBy(() -> service.streamingInputCall(requests)).isInstanceOf(Cancelled.class);
        assertThat(Thread.interrupted()).isTrue();
        senderStopped.await();
    }

    private void cancelAfterFirstResponse() throws InterruptedException {
        try (var responses = service.fullDuplexCall(stallingAfter(asking(27182, List.of(31415))))) {
            assertThat(responses.next().payload().orElseThrow().body()).hasSize(31415);
        }
        senderStopped.await();
    }

    private <T> Source<T> stallingAfter(T first) {
        return Source.from(
                sink -> {
                    try {
                        sink.put(first);
                        stall();
                    } finally {
                        senderStopped.countDown();
                    }
                });
    }

    private void stall() throws InterruptedException {
        try {
            new CountDownLatch(1).await();
        } finally {
            senderStopped.countDown();
        }
    }

    private void status(GrpcCode code, String message) {
        var status = new EchoStatus(code.number(), message);
        var unary = SimpleRequest.builder().responseStatus(status).build();
        var streamed = StreamingOutputCallRequest.builder().responseStatus(status).build();
        assertThat(fails(code, () -> service.unaryCall(unary))).isEqualTo(message);
        assertThat(fails(code, () -> duplex(streamed))).isEqualTo(message);
    }

    private void metadata() {
        var scope = CallScope.NONE.with(HEADER, "initial").with(TRAILER, "q6ur");
        for (var call : List.<Runnable>of(this::largeUnary, this::pingPong)) {
            var capture = new GrpcCapture();
            scope.call(
                    () -> {
                        capture.run(call);
                        return capture;
                    });
            assertThat(capture.headers().all(HEADER)).containsExactly("initial");
            assertThat(capture.trailers().all(TRAILER)).containsExactly("q6ur");
        }
    }

    private void unimplementedService() {
        assertThat(fails(GrpcCode.UNIMPLEMENTED, () -> missing.unimplementedCall(EMPTY)))
                .endsWith(" grpc.testing.UnimplementedService");
    }

    /** Returns the message of the status. */
    private static String fails(GrpcCode code, Runnable call) {
        var fault = catchThrowableOfType(Fault.class, call::run);
        assertThat(GrpcCode.of(fault)).isEqualTo(code);
        return fault.detail();
    }

    private List<Integer> duplex(StreamingOutputCallRequest... requests) {
        return sizes(service.fullDuplexCall(Source.of(List.of(requests))));
    }

    private static StreamingOutputCallRequest asking(int sent, List<Integer> sizes) {
        var asked = sizes.stream().map(size -> ResponseParameters.builder().size(size).build());
        return StreamingOutputCallRequest.builder().payload(zeros(sent)).responseParameters(asked.toList()).build();
    }

    private static List<Integer> sizes(Source<StreamingOutputCallResponse> responses) {
        try (responses) {
            var sizes = new ArrayList<Integer>();
            responses.forEach(each -> sizes.add(each.payload().orElseThrow().body().length));
            return sizes;
        }
    }
}
