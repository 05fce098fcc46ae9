package io.doudou.grpc;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.doudou.app.Local;
import io.doudou.app.Procedures;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.Opened;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.client.RawNode;
import io.doudou.http.server.RawHttp2;
import io.doudou.http.server.RawHttp2.Frame;
import io.doudou.stream.Source;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Methods from a {@code .proto} file between two Doudou programs, and behind a proxy. */
class ProtoFileMethodsTest {

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("desk")
                    .fromProto()
                    .record("Note")
                    .field("text", Cardinality.ONE, FieldKind.STRING)
                    .procedure("Desk.Watch", "Note", "Note")
                    .procedure("Desk.Chat", "Note", "Note")
                    .procedure("Desk.GetNote", "Note", "Note")
                    .build();

    private static final Map<String, String> NOTE = Map.of("text", "hello");
    private static final Fault BUSY = new Fault(503, "desk.busy", "Try again.");

    private final AtomicInteger runs = new AtomicInteger();
    @AutoClose private final Opened opened = new Opened();

    private ServiceClient desk() {
        var routes =
                Routes.of("desk", ProtoFileMethodsTest.class)
                        .route(Procedures.serverStream("Desk.Watch", this::busyAtFirst))
                        .route(
                                Procedures.bidirectional(
                                        "Desk.Chat", ProtoFileMethodsTest::readsFirst))
                        .shaped(() -> SHAPES);
        return client(opened.add(Local.application(Map.of())).serve(routes).start().address());
    }

    private ServiceClient client(String address) {
        var settings = Map.of("DESK", address.replaceFirst("http", "grpc"));
        return opened.add(Local.application(settings)).client("desk");
    }

    private Response busyAtFirst(Request request) {
        if (runs.incrementAndGet() == 1) {
            throw BUSY;
        }
        return Response.items(request, TEXTS, Source.of(List.of(NOTE)));
    }

    private static Response readsFirst(Request request) {
        var first = Input.of(request).items("notes", TEXTS).next();
        return Response.items(request, TEXTS, Source.of(List.of(first)));
    }

    private static Call watch() {
        return Procedures.call("Desk.Watch", SHAPES).body("request", TEXTS, NOTE);
    }

    @Test
    void theCallItselfThrowsTheRefusalOfADoudouServer() {
        var desk = desk();
        assertThatThrownBy(() -> desk.items(watch(), TEXTS)).isEqualTo(BUSY);
    }

    @Test
    void theCallItselfRetriesTheOpening() {
        try (var notes = desk().items(watch().idempotent(), TEXTS)) {
            assertThat(runs).hasValue(2);
            assertThat(notes.next()).isEqualTo(NOTE);
        }
    }

    @Test
    void aMethodMayReadBeforeItReturnsItsStream() {
        var outgoing = new LinkedBlockingQueue<Map<String, String>>();
        var chat =
                Procedures.call("Desk.Chat", SHAPES)
                        .items("notes", TEXTS, Source.from(sink -> sink.put(outgoing.take())));
        try (var notes = desk().items(chat, TEXTS)) {
            outgoing.add(NOTE);
            assertThat(notes.next()).isEqualTo(NOTE);
        }
    }

    @Test
    void onlyTheVerbOfAJavaInterfaceAllowsARetry() {
        var java = ServiceShapes.of("desk").fromJava().build();
        assertThat(put(java).outgoing().idempotent()).isTrue();
        assertThat(put(SHAPES).outgoing().idempotent()).isFalse();
        assertThat(put(SHAPES).idempotent().outgoing().idempotent()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0, GET, true",
        "0.3.0, PUT, false",
        "0.3.0, DELETE, false",
        "0.4.0, GET, false"
    })
    void earlierDefaultsStillRetryAReadAndWarn(String defaults, String verb, boolean isRetried) {
        var route = Route.of("GetNote", verb, "/note", this::unavailableAtFirst);
        var node =
                opened.add(Local.application(Map.of()))
                        .serve(Routes.of("reads", ProtoFileMethodsTest.class).route(route))
                        .start();
        var settings = Map.of("READS", node.address(), "GDD_DEFAULTS", defaults);
        var client = opened.add(Local.application(settings)).client("reads");
        var name = "Note" + verb + defaults;
        var call =
                Call.of(name, verb, "/note").procedure("Desk.GetNote", Passing.NAMED, () -> SHAPES);
        try (var log = new LogLines("io.doudou.http.client.TypedClient")) {
            var failure = catchThrowable(() -> client.json(call, TEXTS));

            assertThat(failure == null).as("%s", failure).isEqualTo(isRetried);
            assertThat(runs).hasValue(isRetried ? 2 : 1);
            assertThat(log.with(name + " of reads is retried")).hasSize(isRetried ? 1 : 0);
        }
    }

    private Response unavailableAtFirst(Request request) {
        if (runs.incrementAndGet() == 1) {
            throw GrpcCode.UNAVAILABLE.fault("desk.away", "No database.");
        }
        return Response.json(TEXTS, NOTE);
    }

    private static Call put(ServiceShapes shapes) {
        return Call.of("Entry", "PUT", "/entry")
                .procedure("Desk.PutEntry", Passing.BODY, () -> shapes);
    }

    @ParameterizedTest
    @CsvSource({"404, UNIMPLEMENTED", "400, INTERNAL", "429, UNAVAILABLE", "409, UNKNOWN"})
    void theHttpErrorOfAProxyIsNotThatOfTheService(String status, GrpcCode code)
            throws IOException {
        var proxy = client(opened.add(new RawNode(line -> refuse(line, status))).address());

        var unary = catchThrowableOfType(Fault.class, () -> proxy.json(watch(), TEXTS));
        try (var notes = proxy.items(watch(), TEXTS)) {
            assertThatThrownBy(notes::next).isEqualTo(unary);
        }

        assertThat(GrpcCode.of(unary)).isEqualTo(code);
        assertThat(unary.code()).isEqualTo("http." + code.status());
        assertThat(unary.detail()).contains("HTTP status " + status);
    }

    @Test
    void aSlowServerIsProbedWithoutARequest() throws IOException {
        var frames = new LinkedBlockingQueue<Integer>();
        var ended = new CountDownLatch(1);
        var slow = opened.add(new RawNode(line -> listen(line, frames, ended)));
        var caller =
                Thread.startVirtualThread(
                        () -> catchThrowable(() -> client(slow.address()).json(watch(), TEXTS)));

        eventually(() -> slow.connections() > 1 && ended.getCount() == 0);
        caller.interrupt();

        assertThat(frames).containsOnlyOnce(RawHttp2.HEADERS);
    }

    private static void listen(
            RawNode.RawConnection line, Queue<Integer> frames, CountDownLatch ended)
            throws IOException {
        try {
            greet(line);
            while (true) {
                frames.add(Frame.read(line.in()).type());
            }
        } finally {
            ended.countDown();
        }
    }

    private static void refuse(RawNode.RawConnection line, String status) throws IOException {
        greet(line);
        while (true) {
            var frame = Frame.read(line.in());
            if (frame.type() == RawHttp2.DATA) {
                var end = RawHttp2.END_HEADERS | RawHttp2.END_STREAM;
                line.sendFrame(
                        RawHttp2.HEADERS,
                        end,
                        frame.stream(),
                        RawHttp2.literals(":status", status));
            }
        }
    }

    private static void greet(RawNode.RawConnection line) throws IOException {
        line.in().readNBytes(RawHttp2.PREFACE.length());
        line.sendFrame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
    }
}
