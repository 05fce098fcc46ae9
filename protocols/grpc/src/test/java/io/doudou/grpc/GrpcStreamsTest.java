package io.doudou.grpc;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Local;
import io.doudou.app.Procedures;
import io.doudou.app.Streams;
import io.doudou.call.CallScope;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;
import io.doudou.http.Call;
import io.doudou.http.Front;
import io.doudou.http.Input;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Streams over gRPC between two Java programs, in all kinds of methods. */
@Timeout(60)
@Tag("thorough")
class GrpcStreamsTest {

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("talks")
                    .record("Word")
                    .field("text", Cardinality.ONE, FieldKind.STRING)
                    .procedure("Talks.Count", "Word", "Word")
                    .procedure("Talks.Flood", "Word", "Word")
                    .procedure("Talks.Join", "Word", "Word")
                    .procedure("Talks.Echo", "Word", "Word")
                    .build();

    /** More than all buffers and windows between the two together. */
    private static final int MANY = 2_000;

    private static final String LONG = "x".repeat(10_000);

    private final AtomicInteger produced = new AtomicInteger();
    private final CountDownLatch handlerEnded = new CountDownLatch(1);
    @AutoClose private final Opened opened = new Opened();
    private ServiceClient chats;

    @BeforeEach
    void start() {
        var service = opened.add(Local.application(Map.of())).serve(routes()).start();
        var address =
                Front.of(service.address(), service.settings(), Ticker.system())
                        .replaceFirst("http", "grpc");
        chats = opened.add(Local.application(Map.of("TALKS", address))).client("talks");
    }

    private Routes routes() {
        return Routes.of("talks", GrpcStreamsTest.class)
                .route(Procedures.serverStream("Talks.Count", GrpcStreamsTest::count))
                .route(Procedures.serverStream("Talks.Flood", this::flood))
                .route(Procedures.clientStream("Talks.Join", GrpcStreamsTest::join))
                .route(Procedures.bidirectional("Talks.Echo", this::echo))
                .shaped(() -> SHAPES);
    }

    private static Map<String, String> word(String text) {
        return Map.of("text", text);
    }

    private static Response count(Request request) {
        var last = Procedures.body(request, "request", TEXTS).getOrDefault("text", "");
        if (last.equals("never")) {
            throw new Fault(404, "talks.never", "There is no such number.").with("said", last);
        }
        Source<Map<String, String>> numbers =
                Source.from(sink -> {
                    for (int i = 1; i <= Integer.parseInt(last.replace("!", "")); i++) {
                        sink.put(word("" + i));
                    }
                    if (last.endsWith("!")) {
                        throw new Fault(409, "talks.enough", "Enough.").with("at", last);
                    }
                });
        return Response.items(request, TEXTS, numbers);
    }

    /** Streams long words until the stream is closed. */
    private Response flood(Request request) {
        Source<Map<String, String>> words =
                Source.from(sink -> {
                    try {
                        putForEver(sink);
                    } finally {
                        handlerEnded.countDown();
                    }
                });
        return Response.items(request, TEXTS, words);
    }

    private void putForEver(Source.Sink<Map<String, String>> sink) throws InterruptedException {
        while (true) {
            sink.put(word(LONG));
            produced.incrementAndGet();
        }
    }

    private static Response join(Request request) {
        var all = new StringBuilder();
        for (var word : Input.of(request).items("words", TEXTS)) {
            if (word.getOrDefault("text", "").equals("stop")) {
                throw new Fault(403, "talks.stopped", "No more.");
            }
            all.append(word.getOrDefault("text", ""));
        }
        return Response.json(TEXTS, word(all.toString()));
    }

    private Response echo(Request request) {
        var words = Input.of(request).items("words", TEXTS);
        Source<Map<String, String>> responses =
                Source.from(sink -> {
                    try {
                        for (var word : words) {
                            sink.put(word);
                        }
                    } finally {
                        handlerEnded.countDown();
                    }
                });
        return Response.items(request, TEXTS, responses);
    }

    private static Call call(String name) {
        return Procedures.call("Talks." + name, SHAPES);
    }

    private static Call call(String name, String text) {
        return call(name).body("request", TEXTS, word(text));
    }

    private static Call call(String name, Source<Map<String, String>> words) {
        return call(name).items("words", TEXTS, words);
    }

    private static Source<Map<String, String>> words(int count, String each) {
        return Source.of(IntStream.range(0, count).mapToObj(i -> word(each)).toList());
    }

    @Test
    void serverStreamingWorks() {
        try (var numbers = chats.items(call("Count", "1000"), TEXTS)) {
            for (int i = 1; i <= 1000; i++) {
                assertThat(numbers.next()).isEqualTo(word("" + i));
            }
            assertThat(numbers.next()).isNull();
        }
        try (var none = chats.items(call("Count", "0"), TEXTS)) {
            assertThat(none.next()).isNull();
        }
    }

    @Test
    void clientStreamingWorks() {
        var response = chats.json(call("Join", words(MANY, LONG)), TEXTS);
        assertThat(response).isEqualTo(word(LONG.repeat(MANY)));
        assertThat(chats.json(call("Join", words(0, "")), TEXTS)).isEqualTo(word(""));
    }

    @Test
    void bidirectionalStreamingWorks() {
        var toSend = new LinkedBlockingQueue<String>();
        var words = Streams.from(toSend).map(GrpcStreamsTest::word);
        try (var responses = chats.items(call("Echo", words), TEXTS)) {
            for (var each : List.of("a", "line\nbreak", "é", LONG)) {
                toSend.add(each);
                assertThat(responses.next()).isEqualTo(word(each));
            }
            toSend.add("");
            assertThat(responses.next()).isNull();
        }
    }

    @Test
    void aStreamIsRefusedBeforeItBeginsWithTheWholeFault() {
        assertThatThrownBy(() -> chats.items(call("Count", "never"), TEXTS))
                .isEqualTo(
                        new Fault(404, "talks.never", "There is no such number.")
                                .with("said", "never"));
    }

    @Test
    void aStreamReportsItsFailureAfterItsValues() {
        try (var numbers = chats.items(call("Count", "2!"), TEXTS)) {
            assertThat(numbers.next()).isEqualTo(word("1"));
            assertThat(numbers.next()).isEqualTo(word("2"));
            var fault = new Fault(409, "talks.enough", "Enough.").with("at", "2!");
            assertThatThrownBy(numbers::next).isEqualTo(fault);
        }
    }

    @Test
    void aFaultArrivesWhileTheClientIsStillSending() {
        var endless =
                Source.<Map<String, String>>from(sink -> {
                    sink.put(word("stop"));
                    while (true) {
                        sink.put(word(LONG));
                    }
                });
        assertThatThrownBy(() -> chats.json(call("Join", endless), TEXTS))
                .isEqualTo(new Fault(403, "talks.stopped", "No more."));
        expectAnotherCall();
    }

    @Test
    void aSlowReaderSlowsTheSenderAndClosingEndsTheStream() throws Exception {
        try (var words = chats.items(call("Flood", ""), TEXTS)) {
            assertThat(words.next()).isEqualTo(word(LONG));
            expectStalled();
        }
        handlerEnded.await();
        expectAnotherCall();
    }

    @Test
    void aReaderThatWasFastAtFirstStillSlowsTheSender() {
        try (var words = chats.items(call("Flood", ""), TEXTS)) {
            for (int i = 0; i < 300; i++) {
                assertThat(words.next()).isEqualTo(word(LONG));
            }
            expectStalled();
        }
    }

    @Test
    void aSenderIsSlowedByAReceiverThatDoesNotRead() throws Exception {
        try (var responses = chats.items(call("Echo", Source.from(this::putForEver)), TEXTS)) {
            assertThat(responses.next()).isEqualTo(word(LONG));
            expectStalled();
        }
        handlerEnded.await();
    }

    @Test
    void aStreamEndsWhenTheDeadlineOfItsCallerHasPassed() throws Exception {
        // On a busy machine a deadline may pass before the stream has begun.
        var limit = Duration.ofMillis(500);
        while (!CallScope.NONE.within(limit, Ticker.system()).call(this::beginsAndIsEnded)) {
            limit = limit.multipliedBy(2);
        }
        handlerEnded.await();
    }

    /** Whether a silent stream began in time. If so, asserts that the deadline ends it. */
    private boolean beginsAndIsEnded() {
        try (var responses = chats.items(call("Echo", Streams.silentAfter(word("a"))), TEXTS)) {
            assertThat(responses.next()).isEqualTo(word("a"));
            assertThatThrownBy(responses::next).isInstanceOf(ServiceException.class);
            return true;
        } catch (ServiceException early) {
            var remaining = CallScope.current().remaining(Ticker.system()).orElseThrow();
            assertThat(remaining).as("left at " + early).isLessThan(Duration.ofMillis(10));
            return false;
        }
    }

    /** Checks that an unread stream stalls its producer, but not other calls on the connection. */
    private void expectStalled() {
        for (int i = 0; i < 500; i++) {
            expectAnotherCall();
        }
        assertThat(produced.get()).isBetween(1, MANY);
    }

    private void expectAnotherCall() {
        try (var numbers = chats.items(call("Count", "1"), TEXTS)) {
            assertThat(numbers.next()).isEqualTo(word("1"));
            assertThat(numbers.next()).isNull();
        }
    }
}
