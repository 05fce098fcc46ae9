package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.consul.ConsulOptions;
import io.doudou.consul.ConsulRegistry;
import io.doudou.fault.ServiceException;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.stream.Source;
import io.doudou.testkit.Eventually;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Programs of go-micro and of ours find each other in Consul, and call each other. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ConsulTest {

    private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @AutoClose private ExternalServer consul;

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void startConsul() {
        consul = ExternalServer.start(ExternalServer.Kind.CONSUL);
    }

    @ParameterizedTest
    @EnumSource
    void aProgramOfGoMicroFindsAJavaServiceAndCallsIt(GoMicro release) {
        programs.application(settings()).serve(GreeterNode.greeter()).start();
        var lookup = go(release, "lookup").ready();
        lookup.send("lookup greeter");
        assertThat(lookup.expect("node\t.*"))
                .contains("\tlatest\t", "\"protocol\":\"mucp\"", "\"transport\":\"http\"");
        lookup.assertReply("list", "services\tconsul\t(.*\t)?greeter");

        var caller = go(release, "call").ready();
        caller.assertReply("Greeter.Hello John", "answer\tHello John of Java");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaProgramFindsAServiceOfGoMicroAndCallsIt(GoMicro release) {
        var client = programs.application(settings()).client("greeter");
        var ready = go(release, "serve").expect("ready\t.*").split("\t");

        eventually(() -> hello(client).equals("Hello John"));
        try (var registry = registry()) {
            var found = registry.lookup("greeter").getFirst();
            assertThat(found.version()).isEqualTo("latest");
            assertThat(found.nodes().getFirst().id()).isEqualTo(ready[2]);
            assertThat(found.nodes().getFirst().address()).isEqualTo(ready[1]);
            assertThat(found.nodes().getFirst().metadata())
                    .containsEntry("server", "mucp")
                    .containsEntry("registry", "consul");
            assertThat(found.endpoints())
                    .anyMatch(endpoint -> endpoint.name().equals("Greeter.Hello"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aProgramOfGoMicroChatsWithAJavaServiceThatItFinds(GoMicro release) {
        programs.application(settings()).serve(GreeterNode.greeter()).start();
        var caller = go(release, "stream").ready();
        caller.send("chat a b bye");
        caller.expect("answer\tHello a");
        caller.expect("answer\tHello b");
        caller.expect("end");
    }

    @ParameterizedTest
    @EnumSource
    void aProgramOfGoMicroCallsAJavaServiceInProtobuf(GoMicro release) {
        programs.application(settings()).serve(Speaker.routes()).start();
        var caller = go(release, "speak").ready();
        caller.assertReply("hello Jürgen", "answer\tHello Jürgen");
        caller.send("count 3");
        for (int i = 1; i <= 3; i++) {
            caller.expect("answer\t" + i);
        }
        caller.expect("end");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaProgramReadsStreamsOfAServiceOfGoMicroThatItFinds(GoMicro release) {
        var inJson = programs.application(settings()).client("greeter");
        var settings = new HashMap<>(settings());
        settings.put("GDD_RPC_CODEC", "protobuf");
        var inProtobuf = programs.application(settings).client("greeter");
        go(release, "serve").ready();
        var text = Speaker.TEXT;

        eventually(() -> inProtobuf.json(Speaker.call("Hello", text, "a"), text).equals("Hello a"));
        // Release 5 garbles messages that it sends in quick succession, so only one is sent.
        try (var numbers = inProtobuf.items(Speaker.call("Count", text, "1"), text)) {
            assertThat(numbers.next()).isEqualTo("1");
            assertThat(numbers.next()).isNull();
        }
        var names = Source.of(List.of(Map.of("name", "a")));
        var chat = GreeterNode.chatting(names);
        eventually(() -> hello(inJson).equals("Hello John"));
        try (var responses = inJson.items(chat, TEXTS)) {
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello a"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAgentThatIsKilledKnowsTheJavaServiceAgain(GoMicro release) {
        restartTheAgent(release);
    }

    @Tag("timing")
    @ParameterizedTest
    @EnumSource
    void anAgentThatIsKilledKnowsTheJavaServiceAgainWithinFiveSeconds(GoMicro release) {
        assertThat(restartTheAgent(release)).isLessThan(RECOVERY_MAX);
    }

    /** Returns how long the new agent took to know the service. */
    private Duration restartTheAgent(GoMicro release) {
        programs.application(settings()).serve(GreeterNode.greeter()).start();
        var client = programs.application(settings()).client("greeter");
        assertThat(hello(client)).isEqualTo("Hello John of Java");

        consul.kill();
        assertThat(hello(client)).isEqualTo("Hello John of Java");
        consul.begin();
        var began = Ticker.system().nanos();
        try (var registry = registry()) {
            eventually(() -> !registry.lookup("greeter").isEmpty());
        }
        var took = Duration.ofNanos(Ticker.system().nanos() - began);

        var caller = go(release, "call").ready();
        caller.assertReply("Greeter.Hello John", "answer\tHello John of Java");
        assertThat(hello(client)).isEqualTo("Hello John of Java");
        return took;
    }

    private Program go(GoMicro release, String role) {
        return programs.go(release, role, "-domain", "consul:" + consul.address());
    }

    private Map<String, String> settings() {
        return Map.of("GDD_REGISTRY", "consul", "GDD_CONSUL_ADDRESS", consul.address());
    }

    private Registry registry() {
        var settings = Settings.none().with(ConsulOptions.ADDRESS, consul.address());
        return new ConsulRegistry(settings, Ticker.system(), new Random());
    }

    private static String hello(ServiceClient client) {
        try {
            return GreeterNode.hello(client, "John");
        } catch (ServiceException failure) {
            return failure.toString();
        }
    }

    private static void eventually(Supplier<Boolean> holds) {
        Eventually.eventually(Program.TIMEOUT, Eventually.despiteOutages(holds::get));
    }
}
