package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.CallScope;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** grpc-go programs, and go-micro's gRPC client and server, exchange calls with Java. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GrpcCallsTest {

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("greeter")
                    .record("HelloRequest")
                    .field("name", Cardinality.ONE, FieldKind.STRING)
                    .record("HelloResponse")
                    .field("greeting", Cardinality.ONE, FieldKind.STRING)
                    .procedure("Greeter.Hello", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Wait", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Join", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Count", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Chat", "HelloRequest", "HelloResponse")
                    .build();

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ranToItsEnd = new CountDownLatch(1);

    private Routes greeter() {
        return Routes.of("greeter", GrpcCallsTest.class)
                .route(Procedures.unary("Greeter.Hello", GrpcCallsTest::hello))
                .route(Procedures.unary("Greeter.Wait", this::await))
                .route(Procedures.serverStream("Greeter.Count", GreeterNode::count))
                .route(Procedures.clientStream("Greeter.Join", GrpcCallsTest::join))
                .route(Procedures.bidirectional("Greeter.Chat", GreeterNode::chat))
                .shaped(() -> SHAPES);
    }

    private static Response hello(Request request) {
        var body = Procedures.body(request, "request", TEXTS);
        return switch (body.getOrDefault("name", "")) {
            case "nobody" -> throw new Fault(404, "greeter.unknown", "there is <nobody> at 100 %");
            case "invalid" ->
                    throw new Fault(400, "greeter.invalid", "It is not valid.")
                            .withProblems(List.of(new Problem("name", "is no name")));
            case "me" -> {
                var user = CallScope.current().metadata().getOrDefault("x-user-id", "?");
                yield Response.json(TEXTS, Map.of("greeting", "Hello " + user));
            }
            case "token" -> {
                var token = CallScope.current().metadata().getOrDefault("x-token-bin", "?");
                yield Response.json(TEXTS, Map.of("greeting", "Hello " + token));
            }
            case String name -> Response.json(TEXTS, Map.of("greeting", "Hello " + name));
        };
    }

    private Response await(Request request) {
        begun.countDown();
        eventually(CallScope.current()::hasCallerLeft);
        assertThat(Thread.interrupted()).isFalse();
        ranToItsEnd.countDown();
        return Response.noContent();
    }

    private static Response join(Request request) {
        var all = new StringJoiner("+", "Hello ", "");
        for (var name : Input.of(request).items("names", TEXTS)) {
            all.add(name.getOrDefault("name", ""));
        }
        return Response.json(TEXTS, GreeterNode.greeting(all.toString()));
    }

    /** A program of grpc-go that calls this service. */
    private Program caller(String... more) {
        var arguments = new ArrayList<>(List.of("-address", programs.serving(greeter())));
        arguments.addAll(List.of(more));
        return programs.grpc("call", arguments.toArray(String[]::new)).ready();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Greeter", "greeter.Greeter", "any.other.package.Greeter"})
    void aGrpcGoClientCallsAJavaService(String service) {
        var caller = caller("-service", service);
        caller.assertReply("Hello John", "answer\tHello John");
        caller.assertReply("Hello Jürgen", "answer\tHello Jürgen");
        caller.assertReply("Hello " + "x".repeat(60_000), "answer\tHello x{60000}");
    }

    @Test
    void metadataReachTheHandler() {
        var caller = caller();
        caller.assertReply("Hello me", "answer\tHello john");
        caller.assertReply("Hello token", "answer\tHello AP8");
    }

    @Test
    void faultsHaveStatusDetailCodeAndProblems() {
        var caller = caller();
        caller.send("Hello nobody");
        caller.expect("error\tNotFound\tthere is <nobody> at 100 %\tgreeter/greeter.unknown\t");
        caller.send("Hello invalid");
        caller.expect("error\tInvalidArgument\tIt is not valid.\tgreeter/greeter.invalid\tname");
        caller.assertReply("Nope John", "error\tUnimplemented\tThere is no procedure .*");
        caller.assertReply("Hello John", "answer\tHello John");
    }

    @Test
    void compressedMessagesAreDecompressed() {
        var caller = caller();
        caller.assertReply("gzip " + "John".repeat(10_000), "answer\tHello (John){10000}");
    }

    @Test
    void aCallEndsAtTheDeadlineOfItsCallerAndItsMethodGoesOn() throws InterruptedException {
        var caller = caller("-timeout", "300ms");
        // On a busy machine the deadline may pass before the handler begins.
        eventually(() -> {
            caller.assertReply("Wait John", "error\tDeadlineExceeded\t.*");
            return begun.getCount() == 0;
        });
        ranToItsEnd.await();
    }

    @Test
    void streamsGoBothWays() {
        var caller = caller();
        caller.send("count 3");
        caller.expect("answer\t1");
        caller.expect("answer\t2");
        caller.expect("answer\t3");
        caller.expect("end");
        caller.send("chat John Ann bye");
        caller.expect("answer\tHello John");
        caller.expect("answer\tHello Ann");
        caller.expect("end");
        caller.assertReply("join John Ann Eve", "answer\tHello John\\+Ann\\+Eve");
        caller.send("chat John no");
        caller.expect("answer\tHello John");
        caller.expect("error\tPermissionDenied\tI will not\t.*/no\t");
        caller.assertReply("cancel John", "cancelled");
        caller.assertReply("Hello John", "answer\tHello John");
    }

    @ParameterizedTest
    @EnumSource
    void goMicrosGrpcClientCallsAJavaService(GoMicro release) {
        var address = programs.serving(greeter());
        var caller = programs.go(release, "call", "-address", address, "-pair", "grpc").ready();
        caller.assertReply("Greeter.Hello John", "answer\tHello John");
        caller.assertReply("Greeter.Hello me", "answer\tHello john");
        caller.send("Greeter.Hello nobody");
        caller.expect("error\t404\tgreeter\tthere is <nobody> at 100 %");
        caller.assertReply("Greeter.Nope John", "error\t501\t.*");
    }

    private ServiceClient clientOf(Program... greeters) {
        var addresses =
                Arrays.stream(greeters).map(each -> "grpc://" + TestPrograms.addressOf(each));
        var all = Map.of("GREETER", addresses.collect(Collectors.joining(",")));
        return programs.application(all).client("greeter");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaClientCallsGoMicrosGrpcServer(GoMicro release) {
        var client = clientOf(programs.greeter(release, "-pair", "grpc"));
        assertThat(GreeterNode.hello(client, "John")).isEqualTo("Hello John");
        assertThat(GreeterNode.hello(client, "Jürgen")).isEqualTo("Hello Jürgen");
        assertThatThrownBy(() -> GreeterNode.hello(client, "nobody"))
                .isEqualTo(new Fault(404, "http.404", "there is <nobody>").with("id", "greeter"));
    }

    /** In protobuf, the only encoding that programs of grpc-go read as they are. */
    private static String hello(ServiceClient greeter, String name) {
        var call =
                Call.of("Hello", "POST", "/Hello")
                        .idempotent()
                        .procedure("Greeter.Hello", Passing.BODY, () -> SHAPES)
                        .body("request", TEXTS, Map.of("name", name));
        return greeter.json(call, TEXTS).get("greeting");
    }

    @Test
    void aJavaClientCallsAGrpcGoService() {
        var client = clientOf(programs.grpc("serve"));
        assertThat(hello(client, "John")).isEqualTo("Hello John");
        assertThat(hello(client, "Jürgen")).isEqualTo("Hello Jürgen");
        assertThat(hello(client, "x".repeat(200_000))).isEqualTo("Hello " + "x".repeat(200_000));
        var scope = CallScope.NONE.with("X-User-Id", "ann");
        assertThat(scope.call(() -> hello(client, "me"))).isEqualTo("Hello ann");
    }

    @Test
    void metadataInBytesTravelAsTheirBase64() {
        var client = clientOf(programs.grpc("serve"));
        var scope = CallScope.NONE.with("x-token-bin", "AP8=");
        assertThat(scope.call(() -> hello(client, "token"))).isEqualTo("Hello [00ff]");
    }

    private static Call streaming(String method) {
        return Procedures.call("Greeter." + method, SHAPES);
    }

    private static Source<Map<String, String>> names(String... names) {
        return Source.of(Stream.of(names).map(name -> Map.of("name", name)).toList());
    }

    @Test
    void aJavaClientStreamsBothWaysWithAServiceOfGrpcGo() {
        var client = clientOf(programs.grpc("serve"));
        var count = streaming("Count").body("request", TEXTS, Map.of("name", "1000"));
        try (var numbers = client.items(count, TEXTS)) {
            for (int i = 1; i <= 1000; i++) {
                assertThat(numbers.next()).isEqualTo(GreeterNode.greeting("" + i));
            }
            assertThat(numbers.next()).isNull();
        }
        var join = streaming("Join").items("names", TEXTS, names("John", "Ann"));
        assertThat(client.json(join, TEXTS)).isEqualTo(GreeterNode.greeting("Hello John+Ann"));
        var chat = streaming("Chat").items("names", TEXTS, names("John", "Ann", "bye"));
        try (var responses = client.items(chat, TEXTS)) {
            assertThat(responses)
                    .containsExactly(
                            GreeterNode.greeting("Hello John"), GreeterNode.greeting("Hello Ann"));
        }
    }

    @Test
    void aServiceOfGrpcGoRefusesAStreamAtItsBeginAndLater() {
        var client = clientOf(programs.grpc("serve"));
        var count = streaming("Count").body("request", TEXTS, Map.of("name", "many"));
        assertThatThrownBy(() -> client.items(count, TEXTS))
                .isEqualTo(new Fault(400, "http.400", "no number"));
        var refusal = new Fault(403, "http.403", "I will not");
        var join = streaming("Join").items("names", TEXTS, names("John", "no", "Ann"));
        assertThatThrownBy(() -> client.json(join, TEXTS)).isEqualTo(refusal);
        var chat = streaming("Chat").items("names", TEXTS, names("John", "no"));
        try (var responses = client.items(chat, TEXTS)) {
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello John"));
            assertThatThrownBy(responses::next).isEqualTo(refusal);
        }
        assertThat(hello(client, "John")).isEqualTo("Hello John");
    }

    @Test
    void aServiceOfGrpcGoNoticesThatAJavaClientHasLeftAStream() {
        var greeter = programs.grpc("serve");
        var client = clientOf(greeter);
        Source<Map<String, String>> silent =
                Source.from(sink -> {
                    sink.put(Map.of("name", "John"));
                    new CountDownLatch(1).await();
                });
        var chat = streaming("Chat").items("names", TEXTS, silent);
        try (var responses = client.items(chat, TEXTS)) {
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello John"));
        }
        greeter.expect("over");
        assertThat(hello(client, "John")).isEqualTo("Hello John");
    }

    @Test
    void errorsOfAServiceOfGrpcGoAreFaults() {
        var client = clientOf(programs.grpc("serve"));
        assertThatThrownBy(() -> hello(client, "nobody"))
                .isEqualTo(new Fault(404, "greeter.unknown", "there is <nobody>"));
        var nope = Procedures.call("Greeter.Nope").body("request", TEXTS, Map.of());
        assertThatThrownBy(() -> client.json(nope, TEXTS))
                .isEqualTo(
                        new Fault(
                                501,
                                "http.501",
                                "unknown method Nope for service greeter.Greeter"));
        assertThat(hello(client, "John")).isEqualTo("Hello John");
    }

    @Test
    void aGrpcGoServiceReceivesTheDeadlineOfAJavaClient() {
        var greeter = programs.grpc("serve");
        var client = clientOf(greeter);
        assertThat(hello(client, "John")).isEqualTo("Hello John");

        // On a busy machine the deadline may pass before the handler begins.
        eventually(() -> {
            var scope = CallScope.NONE.within(Duration.ofMillis(300), Ticker.system());
            // Either side may notice the deadline first; the service then sends a fault.
            assertThatThrownBy(() -> scope.call(() -> hello(client, "wait")))
                    .isInstanceOfAny(Cancelled.class, Fault.class);
            return greeter.awaitLine("over", Duration.ofSeconds(1));
        });
        assertThat(hello(client, "John")).isEqualTo("Hello John");
    }

    @Test
    void noCallFailsWhenOneOfTwoNodesOfGrpcGoIsKilled() throws Exception {
        var killed = programs.grpc("serve");
        var client = clientOf(killed, programs.grpc("serve"));
        try (var calls = new SteadyCalls(repeatable -> hello(client, "x"), 100)) {
            calls.awaitCalls(100);
            killed.kill();
            calls.awaitCalls(100);
            calls.finish();
            assertThat(calls.failed()).isEmpty();
            assertThat(calls.unknown()).isEmpty();
        }
    }
}
