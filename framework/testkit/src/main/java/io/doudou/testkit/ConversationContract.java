package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.api.Spi;
import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;
import io.doudou.transport.Conversation;
import io.doudou.transport.Talk;
import io.doudou.transport.Transport;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** The contract test for bidirectional streams: part of {@link TransportContract}. */
@Spi
@Timeout(180)
public abstract class ConversationContract {

    static final Duration LONG = Duration.ofSeconds(30);
    static final Duration SHORT = Duration.ofMillis(50);
    private static final Message OPENING = Message.of(Map.of("About", "tests"), new byte[0]);

    Transport transport = Transport.inMemory(Ticker.system());

    /** Called by the implementing test class. */
    protected ConversationContract() {}

    /** A new transport without listeners. The contract closes it. */
    protected abstract Transport open() throws Exception;

    @BeforeEach
    final void openTransport() throws Exception {
        transport.close();
        transport = open();
    }

    @AfterEach
    final void closeTransport() {
        transport.close();
    }

    /** The behaviour of one side of a bidirectional stream. */
    @FunctionalInterface
    private interface StreamScript {
        void run(Conversation caller) throws Exception;
    }

    /** Echoes calls, runs a part for each stream, and collects the opening messages. */
    private record ScriptedHandler(StreamScript script, Queue<Message> openings)
            implements Transport.Answerer {

        static ScriptedHandler of(StreamScript script) {
            return new ScriptedHandler(script, new ConcurrentLinkedQueue<>());
        }

        @Override
        public Message answer(Message request) {
            return request;
        }

        @Override
        public void converse(Message opening, Conversation caller) throws Exception {
            openings.add(opening);
            script.run(caller);
        }
    }

    private static void echo(Conversation caller) {
        for (var next = caller.receive(); next != null; next = caller.receive()) {
            caller.send(Message.of("re: " + next.text()));
        }
    }

    private static void drop(Conversation caller) {
        while (caller.receive() != null) {
            // Ignored.
        }
    }

    private Transport.Arrivals listen(StreamScript script) {
        return transport.listen("", ScriptedHandler.of(script));
    }

    private Conversation open(Transport.Arrivals arrivals) {
        return transport.open(arrivals.address(), OPENING, LONG);
    }

    /** The next message, which must exist. */
    private static Message next(Conversation stream) {
        return Objects.requireNonNull(stream.receive(), "the end");
    }

    private static List<String> rest(Conversation stream) {
        var texts = new ArrayList<String>();
        for (var next = stream.receive(); next != null; next = stream.receive()) {
            texts.add(next.text());
        }
        return texts;
    }

    @Test
    void eachMessageGetsAResponseBeforeTheNextIsSent() {
        var handler = ScriptedHandler.of(ConversationContract::echo);
        try (var arrivals = transport.listen("", handler);
                var stream = open(arrivals)) {
            for (int i = 0; i < 10; i++) {
                assertThat(stream.send(Message.of("ping " + i))).isTrue();
                assertThat(next(stream).text()).isEqualTo("re: ping " + i);
            }
            stream.end();
            assertThat(stream.receive()).isNull();
            assertThat(stream.receive()).isNull();
            assertThat(handler.openings().element().header("about")).hasValue("tests");
        }
    }

    @Test
    void theHandlerStreamsManyMessagesForOneOrNone() {
        StreamScript count =
                caller -> {
                    var to = Integer.parseInt(next(caller).text());
                    for (int i = 1; i <= to; i++) {
                        caller.send(Message.of("" + i));
                    }
                };
        try (var arrivals = listen(count)) {
            for (var to : List.of(3, 0)) {
                try (var stream = open(arrivals)) {
                    stream.send(Message.of("" + to));
                    stream.end();
                    assertThat(rest(stream)).isEqualTo(List.of("1", "2", "3").subList(0, to));
                }
            }
        }
    }

    @Test
    void theCallerStreamsManyMessagesAndGetsOne() {
        StreamScript sum =
                caller -> {
                    var all = rest(caller).stream().mapToInt(Integer::parseInt).sum();
                    caller.send(Message.of("" + all));
                };
        try (var arrivals = listen(sum)) {
            for (var count : List.of(1000, 0)) {
                try (var stream = open(arrivals)) {
                    for (int i = 1; i <= count; i++) {
                        stream.send(Message.of("" + i));
                    }
                    stream.end();
                    assertThat(rest(stream)).containsExactly("" + count * (count + 1) / 2);
                }
            }
        }
    }

    @Test
    void headersBytesAndLargeMessagesArriveUnchanged() {
        StreamScript back =
                caller -> {
                    for (var next = caller.receive(); next != null; next = caller.receive()) {
                        caller.send(next);
                    }
                };
        var large = new byte[Message.BODY_BYTES_MAX];
        large[large.length - 1] = 7;
        try (var arrivals = listen(back);
                var stream = open(arrivals)) {
            stream.send(Message.of(Map.of("Name", "ü, \"x\""), new byte[] {0, 127, -128}));
            stream.send(Message.of(""));
            stream.send(Message.of(large));
            stream.end();
            var first = next(stream);
            assertThat(first.header("name")).hasValue("ü, \"x\"");
            assertThat(first.body()).containsExactly(0, 127, -128);
            assertThat(next(stream).body()).isEmpty();
            assertThat(next(stream).body()).isEqualTo(large);
            assertThat(stream.receive()).isNull();
        }
    }

    @Test
    void messagesStayInOrderWhateverTheirSize() throws Exception {
        try (var arrivals = listen(ConversationContract::echo);
                var threads = Executors.newVirtualThreadPerTaskExecutor();
                var stream = open(arrivals)) {
            var padding = "x".repeat(10_000);
            var sent =
                    threads.submit(() -> {
                        for (int i = 0; i < 10_000; i++) {
                            stream.send(Message.of(i + (i % 100 == 0 ? padding : "")));
                        }
                        stream.end();
                        return true;
                    });
            for (int i = 0; i < 10_000; i++) {
                assertThat(next(stream).text().replace("x", "")).isEqualTo("re: " + i);
            }
            assertThat(stream.receive()).isNull();
            assertThat(sent.get()).isTrue();
        }
    }

    @Test
    void aSenderBlocksWhileThePeerDoesNotReceive() throws Exception {
        var made = new AtomicInteger();
        StreamScript maker =
                caller -> {
                    while (caller.send(Message.of("" + made.incrementAndGet()))) {
                        // Sends until the window is full.
                    }
                };
        try (var arrivals = listen(maker);
                var stream = open(arrivals)) {
            var deadline = CallScope.NONE.within(SHORT, Ticker.system());
            for (int i = 1; i <= 3 * Talk.WINDOW_MESSAGES; i++) {
                assertThat(next(stream).text()).isEqualTo("" + i);
            }
            assertThat(made.get()).isLessThanOrEqualTo(4 * Talk.WINDOW_MESSAGES + 1);
            // In the other direction, no side receives at all.
            assertThatThrownBy(() -> deadline.call(() -> fill(stream, new byte[10])))
                    .isInstanceOf(Cancelled.class);
        }
        try (var arrivals = listen(ConversationContract::await);
                var stream = open(arrivals)) {
            var deadline = CallScope.NONE.within(SHORT, Ticker.system());
            var large = new byte[Talk.WINDOW_BYTES];
            assertThat(stream.send(Message.of(large))).isTrue();
            assertThatThrownBy(() -> deadline.call(() -> stream.send(Message.of("small"))))
                    .isInstanceOf(Cancelled.class);
        }
    }

    private static boolean fill(Conversation stream, byte[] body) {
        while (stream.send(Message.of(body))) {
            // Sends until the window is full.
        }
        return true;
    }

    private static void await(Conversation caller) throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Test
    void aCallerThatClosesInterruptsTheHandler() throws Exception {
        var began = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        StreamScript waiting =
                caller -> {
                    began.countDown();
                    try {
                        await(caller);
                    } catch (InterruptedException expected) {
                        interrupted.countDown();
                    }
                };
        try (var arrivals = listen(waiting)) {
            var stream = open(arrivals);
            began.await();
            stream.close();
            stream.close();
            interrupted.await();
            assertThatThrownBy(stream::receive).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> stream.send(OPENING))
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void theHandlerCanCloseMidStream() {
        StreamScript leaving =
                caller -> {
                    caller.send(Message.of("1"));
                    caller.close();
                };
        try (var arrivals = listen(leaving);
                var stream = open(arrivals)) {
            assertThat(next(stream).text()).isEqualTo("1");
            assertThatThrownBy(stream::receive)
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining(arrivals.address());
            assertThatThrownBy(() -> stream.send(OPENING)).isInstanceOf(Unknown.class);
        }
    }

    @Test
    void aFailureArrivesAfterEarlierMessages() {
        StreamScript broken =
                caller -> {
                    caller.send(Message.of("1"));
                    throw new IllegalStateException("out of paper");
                };
        try (var arrivals = listen(broken);
                var stream = open(arrivals)) {
            assertThat(next(stream).text()).isEqualTo("1");
            assertThatThrownBy(stream::receive)
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("out of paper");
            assertThatThrownBy(stream::receive).isInstanceOf(Unknown.class);
        }
    }

    @Test
    void aHandlerThatHasEndedAcceptsNoMoreMessages() {
        StreamScript first =
                caller -> {
                    var next = next(caller);
                    caller.send(Message.of("only " + next.text()));
                };
        try (var arrivals = listen(first);
                var stream = open(arrivals)) {
            var sent = 0;
            while (stream.send(Message.of("" + sent))) {
                sent++;
            }
            assertThat(sent).isPositive();
            assertThat(next(stream).text()).isEqualTo("only 0");
            assertThat(stream.receive()).isNull();
        }
    }

    @Test
    void aHandlerForCallsOnlyRefusesStreams() {
        try (var arrivals = transport.listen("", request -> request);
                var stream = open(arrivals)) {
            assertThatThrownBy(stream::receive)
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("only calls");
        }
    }

    @Test
    void aStreamToAnAddressWithoutAListenerIsUnreachable() {
        var gone = listen(ConversationContract::echo);
        gone.close();
        assertThatThrownBy(() -> open(gone))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining(gone.address());
    }

    @Test
    void aThreadThatIsInterruptedWaitsNoLonger() throws Exception {
        var failure = new AtomicReference<Throwable>();
        try (var arrivals = listen(ConversationContract::await);
                var stream = open(arrivals)) {
            var reader =
                    Thread.startVirtualThread(() -> failure.set(catchThrowable(stream::receive)));
            reader.interrupt();
            reader.join();
            assertThat(failure.get()).isInstanceOf(Cancelled.class);
        }
    }

    @Test
    void aThousandStreamsRunAtATimeAndOneMoreIsRefused() {
        var streams = new ArrayList<Conversation>();
        try (var arrivals = listen(ConversationContract::echo)) {
            for (int i = 0; i < 1000; i++) {
                streams.add(open(arrivals));
            }
            assertThatThrownBy(() -> open(arrivals)).isInstanceOf(Unreachable.class);
            for (int i = 0; i < 1000; i++) {
                streams.get(i).send(Message.of("" + i));
            }
            for (int i = 0; i < 1000; i++) {
                assertThat(next(streams.get(i)).text()).isEqualTo("re: " + i);
            }
        } finally {
            streams.forEach(Conversation::close);
        }
    }

    @Test
    void drainingDoesNotEndOpenStreams() throws Exception {
        var events = new LinkedBlockingQueue<String>();
        StreamScript slow =
                caller -> {
                    events.add("began");
                    drop(caller);
                    caller.send(Message.of("all"));
                };
        try (var arrivals = listen(slow);
                var stream = open(arrivals)) {
            events.take();
            assertThat(arrivals.drain(SHORT)).isFalse();
            assertThatThrownBy(() -> open(arrivals)).isInstanceOf(Unreachable.class);
            stream.send(Message.of("1"));
            stream.end();
            assertThat(arrivals.drain(LONG)).isTrue();
            assertThat(rest(stream)).containsExactly("all");
        }
    }

    @Test
    void closingTheListenerEndsItsStreams() {
        var arrivals = listen(ConversationContract::await);
        try (var stream = open(arrivals)) {
            arrivals.close();
            assertThatThrownBy(stream::receive).isInstanceOf(Unknown.class);
        }
    }
}
