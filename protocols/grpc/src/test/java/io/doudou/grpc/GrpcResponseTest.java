package io.doudou.grpc;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.doudou.app.Application;
import io.doudou.app.Local;
import io.doudou.app.Procedures;
import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.http.Call;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.protocol.GrpcCapture;
import io.doudou.protocol.GrpcResponse;
import io.doudou.stream.Source;
import io.doudou.wellknown.Any;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** A method sends codes, headers, trailers and details, and a client reads them. */
class GrpcResponseTest {

    private static final byte[] BYTES = {10, 2, 8, 3};
    private static final Any RETRY = new Any("type.googleapis.com/google.rpc.RetryInfo", BYTES);

    @AutoClose private final Opened opened = new Opened();

    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final GrpcCapture capture = new GrpcCapture();
    private final Application server =
            opened.add(Local.application(Map.of()))
                    .serve(
                            Routes.of("depot", GrpcResponseTest.class)
                                    .route(Procedures.unary("Depot.Send", this::send))
                                    .route(Procedures.unary("Depot.Relay", this::relay))
                                    .route(Procedures.unary("Depot.Flood", this::flood))
                                    .route(Procedures.serverStream("Depot.Follow", this::follow)))
                    .start();
    private final ServiceClient client =
            opened.add(Local.application(Map.of("DEPOT", server.address().replace("http", "grpc"))))
                    .client("depot");

    private Response send(Request request) {
        end(GrpcResponse.current().addHeader("X-Depot", "north"), code(request));
        return Response.json(TEXTS, Map.of());
    }

    private Response relay(Request request) {
        return Response.json(
                TEXTS, server.client("depot").json(call("Send", code(request)), TEXTS));
    }

    private Response flood(Request request) {
        assertThatThrownBy(() -> GrpcResponse.current().addTrailer("x-bin", new byte[5000]))
                .hasMessageContaining("exceed 6144 bytes");
        end(GrpcResponse.current(), code(request));
        return Response.json(TEXTS, Map.of());
    }

    private Response follow(Request request) {
        var response = GrpcResponse.current().addHeader("x-depot", "north");
        var code = code(request);
        Source<Map<String, String>> stops =
                Source.from(sink -> {
                    sink.put(Map.of());
                    mayEnd.await();
                    assertThatThrownBy(() -> response.addHeader("x-late", "1"))
                            .hasMessageContaining("too late");
                    end(response, code);
                });
        return Response.items(request, TEXTS, stops);
    }

    private static void end(GrpcResponse response, String code) {
        response.addTrailer("x-cost", "7").addTrailer("x-cost", "8").addTrailer("x-bin", BYTES);
        if (!code.isEmpty()) {
            response.addDetail(RETRY);
            throw fault(GrpcCode.valueOf(code));
        }
    }

    private static Fault fault(GrpcCode code) {
        return code.fault("depot.closed", "The depot is closed.");
    }

    private static String code(Request request) {
        return Procedures.body(request, "request", TEXTS).getOrDefault("code", "");
    }

    private static Call call(String method, String code) {
        return Procedures.call("Depot." + method).body("request", TEXTS, Map.of("code", code));
    }

    private void captured(String method, String code) {
        capture.run(() -> client.json(call(method, code), TEXTS));
    }

    private void assertMetadataArrived() {
        assertThat(capture.headers().all("x-depot")).containsExactly("north");
        assertThat(capture.headers().get("x-cost")).isNull();
        assertThat(capture.trailers().all("x-cost")).containsExactly("7", "8");
        assertThat(capture.trailers().get("x-bin")).isEqualTo("CgIIAw");
    }

    @Test
    void aSuccessHasHeadersAndTrailers() {
        captured("Send", "");
        assertMetadataArrived();
        assertThat(capture.details()).isEmpty();
    }

    @Test
    void everyCodeArrivesWithMetadataAndDetails() {
        for (var code : GrpcCode.values()) {
            var fault = catchThrowableOfType(Fault.class, () -> captured("Send", code.name()));
            // The status comes from go-micro's error, which has 408 for a timeout.
            var status = code == GrpcCode.DEADLINE_EXCEEDED ? 408 : code.status();
            assertThat(fault).isEqualTo(fault(code).withStatus(status));
            assertThat(GrpcCode.of(fault)).isEqualTo(code);
            assertThat(capture.trailers().get("grpc-status")).isEqualTo("" + code.number());
            assertMetadataArrived();
            assertThat(capture.details()).startsWith(RETRY);
        }
    }

    @Test
    void aStreamEndsWithTheTrailersOfItsProducer() {
        try (var stops = capture.call(() -> client.items(call("Follow", "DATA_LOSS"), TEXTS))) {
            assertThat(stops.next()).isEmpty();
            assertThatThrownBy(capture::trailers).hasMessageContaining("read the stream");
            mayEnd.countDown();
            assertThatThrownBy(stops::next).isEqualTo(fault(GrpcCode.DATA_LOSS));
        }
        assertMetadataArrived();
    }

    @Test
    void aMethodThatIsCalledInProcessPassesOnOnlyItsCode() {
        assertThatThrownBy(() -> captured("Relay", "ABORTED")).isEqualTo(fault(GrpcCode.ABORTED));
        assertThat(capture.trailers().get("x-cost")).isNull();
    }

    @Test
    void aTrailerPastTheLimitIsRefusedAndOthersAreStillSent() {
        assertThatThrownBy(() -> captured("Flood", "ABORTED")).isEqualTo(fault(GrpcCode.ABORTED));
        assertThat(capture.headers().count()).isZero();
        assertThat(capture.trailers().all("x-bin")).containsExactly("CgIIAw");
    }

    @Test
    void invalidMetadataIsRefused() {
        var response = GrpcResponse.current();
        for (var name : List.of("grpc-status", "Content-Type", ":status", "a b", "", "x-bin")) {
            assertThatThrownBy(() -> response.addTrailer(name, "0"))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        for (var value : List.of("a\r\nb: c", "é", " a", "a ")) {
            assertThatThrownBy(() -> response.addHeader("x", value)).hasMessageContaining("ASCII");
        }
    }

    @Test
    void aCaptureSaysThatTheCallWasNotGrpc() {
        capture.run(() -> server.client("depot").json(call("Send", ""), TEXTS));
        assertThat(capture.hasResponse()).isFalse();
        assertThatThrownBy(capture::headers).hasMessageContaining("grpc://");
    }

    @Test
    void aFaultWithAnotherStatusHasTheCodeOfThatStatus() {
        assertThat(GrpcCode.of(fault(GrpcCode.ABORTED).withStatus(404)))
                .isEqualTo(GrpcCode.NOT_FOUND);
    }
}
