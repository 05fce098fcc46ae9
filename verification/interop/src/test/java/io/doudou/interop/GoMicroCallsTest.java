package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.CallScope;
import io.doudou.fault.Fault;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Programs of go-micro and Java services call each other at fixed addresses. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GoMicroCallsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    private static Routes greeter() {
        return Routes.of("greeter", GoMicroCallsTest.class)
                .route(Procedures.unary("Greeter.Hello", GoMicroCallsTest::hello))
                .route(Procedures.unary("Greeter.Wait", GoMicroCallsTest::await));
    }

    private static Response hello(Request request) {
        var body = Procedures.body(request, "request", TEXTS);
        return switch (body.getOrDefault("name", "")) {
            case "nobody" -> throw new Fault(404, "greeter.unknown", "there is <nobody>");
            case "me" -> {
                var user = CallScope.current().metadata().getOrDefault("x-user-id", "?");
                yield Response.json(TEXTS, Map.of("greeting", "Hello " + user));
            }
            case String name -> Response.json(TEXTS, Map.of("greeting", "Hello " + name));
        };
    }

    private static Response await(Request request) throws InterruptedException {
        new CountDownLatch(1).await();
        return Response.noContent();
    }

    /** A program of go-micro that calls a Java service. */
    private Program callerOf(Routes service, GoMicro release) {
        return programs.go(release, "call", "-address", programs.serving(service)).ready();
    }

    private ServiceClient clientOf(Program... greeters) {
        return programs.clientOf(
                Arrays.stream(greeters).map(TestPrograms::addressOf).toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void aGoMicroClientCallsAJavaService(GoMicro release) {
        var caller = callerOf(greeter(), release);
        caller.assertReply("Greeter.Hello John", "answer\tHello John");
        caller.assertReply("Greeter.Hello Jürgen", "answer\tHello Jürgen");
    }

    @ParameterizedTest
    @EnumSource
    void metadataOfAProgramOfGoMicroReachTheHandler(GoMicro release) {
        var caller = callerOf(greeter(), release);
        caller.assertReply("Greeter.Hello me", "answer\tHello john");
    }

    @ParameterizedTest
    @EnumSource
    void faultsReachAProgramOfGoMicroWithCodeIdAndDetail(GoMicro release) {
        var caller = callerOf(greeter(), release);
        caller.assertReply("Greeter.Hello nobody", "error\t404\tgreeter\tthere is <nobody>");
        caller.assertReply("Greeter.Nope John", "error\t.*\trpc: can't find method Nope");
        caller.assertReply("Greeter.Hello John", "answer\tHello John");
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerThatTakesTooLongIsATimeoutForAProgramOfGoMicro(GoMicro release) {
        var caller = callerOf(greeter(), release);
        caller.assertReply("Greeter.Wait John", "error\t(408|504|500)\t.*");
        caller.assertReply("Greeter.Hello John", "answer\tHello John");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaClientCallsAGoMicroService(GoMicro release) {
        var client = clientOf(programs.greeter(release));
        assertThat(GreeterNode.hello(client, "John")).isEqualTo("Hello John");
        assertThat(GreeterNode.hello(client, "Jürgen")).isEqualTo("Hello Jürgen");
        var scope = CallScope.NONE.with("X-User-Id", "ann");
        assertThat(scope.call(() -> GreeterNode.hello(client, "me"))).isEqualTo("Hello ann");
    }

    /** On a busy machine the next call arrives before the server has finished the last one. */
    @ParameterizedTest
    @EnumSource
    void aGoMicroServiceRespondsToEachOfManyQuickCalls(GoMicro release) {
        var client = clientOf(programs.greeter(release, "-lag", "20ms"));
        var limited = CallScope.NONE.within(Duration.ofSeconds(20), Ticker.system());
        for (int i = 0; i < 100; i++) {
            var name = "caller " + i;
            assertThat(limited.call(() -> GreeterNode.hello(client, name)))
                    .isEqualTo("Hello " + name);
        }
    }

    @ParameterizedTest
    @EnumSource
    void errorsOfAServiceOfGoMicroAreFaults(GoMicro release) {
        var client = clientOf(programs.greeter(release));
        assertThatThrownBy(() -> GreeterNode.hello(client, "nobody"))
                .isEqualTo(new Fault(404, "http.404", "there is <nobody>").with("id", "greeter"));
        var nope = Procedures.call("Greeter.Nope").body("request", TEXTS, Map.of());
        assertThatThrownBy(() -> client.json(nope, TEXTS))
                .isInstanceOf(Fault.class)
                .hasMessageContaining("rpc: can't find method Nope");
    }

    @ParameterizedTest
    @EnumSource
    void noCallFailsWhenOneOfTwoNodesOfGoMicroIsKilledOrStopped(GoMicro release) throws Exception {
        var killed = programs.greeter(release);
        var stopped = programs.greeter(release);
        var client = clientOf(killed, stopped, programs.greeter(release));
        try (var calls = new SteadyCalls(repeatable -> GreeterNode.hello(client, "x"), 100)) {
            calls.awaitCalls(100);
            killed.kill();
            calls.awaitCalls(100);
            stopped.signal("TERM");
            calls.awaitCalls(100);
            calls.finish();
            assertThat(calls.made()).isGreaterThanOrEqualTo(300);
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
        }
    }
}
