package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.api.Spi;
import io.doudou.broker.Message;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.transport.Transport;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The contract test for {@link Transport} implementations. Extend it for each one:
 *
 * <pre>{@code
 * class NatsTransportContractTest extends TransportContract {
 *     protected Transport open() {
 *         return new NatsTransport(server.settings(), Ticker.system(), new Random(1));
 *     }
 * }
 * }</pre>
 */
@Spi
@Timeout(180)
public abstract class TransportContract extends ConversationContract {

    /** Called by the implementing test class. */
    protected TransportContract() {}

    @Test
    void aCallDeliversItsRequestAndReturnsTheResponse() {
        var received = new AtomicReference<Message>();
        Transport.Answerer recording =
                request -> {
                    received.set(request);
                    return Message.of(Map.of("Answered", "yes"), new byte[] {1, 0, -1});
                };
        try (var echo = transport.listen("", recording)) {
            var request = Message.of(Map.of("Name", "ü, \"x\""), new byte[] {0, 127, -128});
            var response = transport.call(echo.address(), request, LONG);
            assertThat(received.get().header("name")).hasValue("ü, \"x\"");
            assertThat(received.get().body()).containsExactly(0, 127, -128);
            assertThat(response.header("answered")).hasValue("yes");
            assertThat(response.body()).containsExactly(1, 0, -1);
        }
    }

    @Test
    void emptyAndLargeMessagesArrive() {
        try (var echo = transport.listen("", request -> request)) {
            assertThat(call(echo).body()).isEmpty();
            var large = new byte[Message.BODY_BYTES_MAX];
            large[large.length - 1] = 7;
            var response = transport.call(echo.address(), Message.of(large), LONG);
            assertThat(response.body()).isEqualTo(large);
        }
    }

    @Test
    void eachListenerHasItsOwnAddress() {
        try (var one = transport.listen("", request -> Message.of("1"));
                var two = transport.listen("", request -> Message.of("2"))) {
            assertThat(one.address()).isNotEqualTo(two.address());
            assertThat(call(one).text()).isEqualTo("1");
            assertThat(call(two).text()).isEqualTo("2");
            assertThatThrownBy(() -> transport.listen(one.address(), request -> request))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(one.address());
        }
    }

    @Test
    void callsDoNotWaitForEachOther() throws Exception {
        var together = new CountDownLatch(20);
        Transport.Answerer waiting =
                request -> {
                    together.countDown();
                    together.await();
                    return request;
                };
        try (var meeting = transport.listen("", waiting);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var responses = new ArrayList<Future<Message>>();
            for (int i = 0; i < 20; i++) {
                var request = Message.of("call " + i);
                responses.add(
                        threads.submit(() -> transport.call(meeting.address(), request, LONG)));
            }
            for (int i = 0; i < 20; i++) {
                assertThat(responses.get(i).get().text()).isEqualTo("call " + i);
            }
        }
    }

    @Test
    void aCallToAnAddressWithoutAListenerMayBeRetried() {
        var gone = transport.listen("", request -> request);
        gone.close();
        gone.close();
        assertThatThrownBy(() -> transport.call(gone.address(), Message.of("x"), LONG))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining(gone.address());
    }

    @Test
    void aReleasedAddressCanBeReused() {
        var address = "";
        try (var first = transport.listen("", request -> Message.of("first"))) {
            address = first.address();
        }
        try (var second = transport.listen(address, request -> Message.of("second"))) {
            assertThat(call(second).text()).isEqualTo("second");
        }
    }

    @Test
    void aHandlerThatFailsOrTimesOutLeavesTheResultUnknown() {
        Transport.Answerer failing =
                request -> {
                    throw new IllegalStateException("broken");
                };
        try (var broken = transport.listen("", failing);
                var slow = listenSlowly(new CountDownLatch(1), new CountDownLatch(1))) {
            assertThatThrownBy(() -> call(broken)).isInstanceOf(Unknown.class);
            assertThatThrownBy(() -> transport.call(slow.address(), Message.of(""), SHORT))
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining(slow.address());
        }
    }

    @Test
    void aCallerThatIsInterruptedWaitsNoLonger() throws InterruptedException {
        var began = new CountDownLatch(1);
        var failure = new AtomicReference<Throwable>();
        try (var slow = listenSlowly(began, new CountDownLatch(1))) {
            var caller =
                    Thread.startVirtualThread(() -> failure.set(catchThrowable(() -> call(slow))));
            began.await();
            caller.interrupt();
            caller.join();
            assertThat(failure.get()).isInstanceOf(Cancelled.class);
        }
    }

    @Test
    void drainingLosesNoAcceptedCall() throws Exception {
        var began = new CountDownLatch(1);
        var mayEnd = new CountDownLatch(1);
        try (var slow = listenSlowly(began, mayEnd);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var call = threads.submit(() -> call(slow));
            began.await();
            assertThat(slow.drain(SHORT)).isFalse();
            assertThatThrownBy(() -> call(slow)).isInstanceOf(Unreachable.class);
            mayEnd.countDown();
            assertThat(slow.drain(LONG)).isTrue();
            assertThat(call.get().text()).isEqualTo("done");
        }
    }

    @Test
    void tenThousandCallsEachGetTheirOwnResponse() throws InterruptedException {
        var right = new AtomicInteger();
        try (var echo = transport.listen("", request -> request)) {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int caller = 0; caller < 10; caller++) {
                    var name = "caller " + caller + " call ";
                    threads.execute(() -> {
                        for (int i = 0; i < 1000; i++) {
                            var request = Message.of(name + i);
                            var response = transport.call(echo.address(), request, LONG);
                            if (response.text().equals(name + i)) {
                                right.incrementAndGet();
                            }
                        }
                    });
                }
            }
        }
        assertThat(right).hasValue(10_000);
    }

    @Test
    void aClosedTransportRefusesEverythingButClosing() {
        var echo = transport.listen("", request -> request);
        transport.close();
        transport.close();
        assertThatThrownBy(() -> call(echo)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> transport.listen("", request -> request))
                .isInstanceOf(IllegalStateException.class);
        echo.close();
    }

    /** Listens with a handler that reports its start, and responds "done" once it may end. */
    private Transport.Arrivals listenSlowly(CountDownLatch began, CountDownLatch mayEnd) {
        return transport.listen(
                "",
                request -> {
                    began.countDown();
                    mayEnd.await();
                    return Message.of("done");
                });
    }

    private Message call(Transport.Arrivals listener) {
        return transport.call(listener.address(), Message.of(""), LONG);
    }
}
