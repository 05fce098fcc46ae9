package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** Programs of go-micro and Java services stream to each other at fixed addresses. */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(300)
class GoMicroStreamsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    /** A program of go-micro that calls the streams of a Java service. */
    private Program caller(GoMicro release) {
        return programs.go(release, "stream", "-address", programs.serving(GreeterNode.greeter()))
                .ready();
    }

    private ServiceClient clientOf(Program greeter) {
        return programs.clientOf(TestPrograms.addressOf(greeter));
    }

    @ParameterizedTest
    @EnumSource
    void aJavaServiceStreamsToAProgramOfGoMicro(GoMicro release) {
        var caller = caller(release);
        caller.send("count 10");
        for (int i = 1; i <= 10; i++) {
            caller.expect("answer\t" + i);
        }
        caller.expect("end");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaServiceChatsWithAProgramOfGoMicro(GoMicro release) {
        var caller = caller(release);
        caller.send("chat a b c d e f g h i j bye");
        for (var name : "abcdefghij".split("")) {
            caller.expect("answer\tHello " + name);
        }
        caller.expect("end");
        caller.assertReply("chat a no", "answer\tHello a", "error\t403\tgreeter\tI will not");
    }

    /** Release 5 garbles messages that it sends in quick succession, so they go one at a time. */
    @ParameterizedTest
    @EnumSource
    void aJavaClientChatsWithAServiceOfGoMicro(GoMicro release) {
        var client = clientOf(programs.greeter(release));
        var names = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(names), TEXTS)) {
            for (int i = 0; i < 10; i++) {
                names.add("x" + i);
                assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello x" + i));
            }
            names.add("bye");
            assertThat(responses.next()).isNull();
        }
        // A new queue: the thread of the first call may still be waiting on the old one.
        var more = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(more), TEXTS)) {
            more.add("no");
            assertThatThrownBy(responses::next)
                    .isInstanceOfSatisfying(
                            Fault.class, fault -> assertThat(fault.status()).isEqualTo(403))
                    .hasMessageContaining("I will not");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aJavaClientNoticesThatTheServiceWasKilled(GoMicro release) {
        var service = programs.greeter(release);
        var client = clientOf(service);
        var names = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(names), TEXTS)) {
            names.add("x");
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello x"));
            service.kill();
            assertThatThrownBy(responses::next).isInstanceOf(Unknown.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aJavaServiceNoticesThatItsCallerWasKilled(GoMicro release) throws Exception {
        var begun = new CountDownLatch(1);
        var left = new CountDownLatch(1);
        var routes =
                Routes.of("greeter", GoMicroStreamsTest.class)
                        .route(
                                Procedures.clientStream(
                                        "Greeter.Chat", request -> await(request, begun, left)));
        var caller = programs.go(release, "stream", "-address", programs.serving(routes)).ready();
        caller.send("chat a");
        begun.await();
        caller.expectNone("(answer|error)\t.*", Duration.ofMillis(500));
        caller.kill();
        left.await();
    }

    private static Response await(Request request, CountDownLatch begun, CountDownLatch left) {
        begun.countDown();
        try (var names = Input.of(request).items("names", TEXTS)) {
            while (names.next() != null) {
                // Sends no response, so that the caller waits.
            }
            return Response.noContent();
        } finally {
            left.countDown();
        }
    }

    @ParameterizedTest
    @CsvSource({"MICRO5, KILLED", "MICRO5, FINISHED", "MICRO1, KILLED", "MICRO1, FINISHED"})
    void aGoMicroClientNoticesThatAJavaServiceEnded(GoMicro release, End end) {
        var settings = Map.of("GDD_PORT", "0", "GDD_GRACE_TIMEOUT", "100ms");
        var service = programs.java(GreeterNode.class, settings, "serve");
        var address = URI.create(TestPrograms.addressOf(service)).getAuthority();
        var caller = programs.go(release, "stream", "-address", address).ready();
        caller.assertReply("chat a wait", "answer\tHello a");

        end.applyTo(service);

        caller.expect(
                end == End.KILLED
                        ? "error\t.*"
                        : "error\t503\tgreeter\tThe server is shutting down.");
    }

    @ParameterizedTest
    @EnumSource(names = "MICRO1")
    void aServiceOfGoMicroStreamsToAJavaClient(GoMicro release) {
        var client = clientOf(programs.greeter(release));

        try (var numbers = client.items(GreeterNode.counting(10), TEXTS)) {
            for (int i = 1; i <= 10; i++) {
                assertThat(numbers.next()).isEqualTo(GreeterNode.greeting("" + i));
            }
            assertThat(numbers.next()).isNull();
        }
    }
}
