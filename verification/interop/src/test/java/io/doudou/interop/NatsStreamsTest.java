package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.http.ServiceClient;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Methods that stream between processes that reach each other over NATS only. */
@Tag("system")
@Timeout(120)
class NatsStreamsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @AutoClose private ExternalServer server;
    private Program service;
    private ServiceClient client;

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void startAll() {
        server = ExternalServer.start(ExternalServer.Kind.NATS);
        service = programs.java(GreeterNode.class, settings(), "serve");
        service.ready();
        client = programs.application(settings()).client("greeter");
        awaitCallable();
    }

    private Map<String, String> settings() {
        return Map.of(
                "GDD_REGISTRY", "nats",
                "GDD_TRANSPORT", "nats",
                "GDD_NATS_SERVERS", server.address());
    }

    /** Waits until the service can be called, which may take a moment after its server is back. */
    private void awaitCallable() {
        eventually(Program.TIMEOUT, despiteOutages(() -> counted(1).equals(List.of("1"))));
    }

    private List<String> counted(int to) {
        var numbers = new ArrayList<String>();
        try (var responses = client.items(GreeterNode.counting(to), TEXTS)) {
            responses.forEach(response -> numbers.add(response.get("greeting")));
        }
        return numbers;
    }

    @Test
    void valuesComeInOrderHoweverManyThereAre() {
        var numbers = counted(10_000);
        assertThat(numbers).hasSize(10_000);
        for (int i = 0; i < 10_000; i++) {
            assertThat(numbers.get(i)).isEqualTo("" + (i + 1));
        }
    }

    @Test
    void eachNameGetsItsResponseBeforeTheNextAndAFaultKeepsItsDetails() {
        var names = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(names), TEXTS)) {
            for (int i = 0; i < 10; i++) {
                names.add("x" + i);
                assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello x" + i));
            }
            names.add("no");
            assertThatThrownBy(responses::next).isEqualTo(new Fault(403, "no", "I will not"));
        }
    }

    @Test
    void streamsBreakWithTheServerAndNewOnesBeginWhenItIsBack() {
        var names = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(names), TEXTS)) {
            names.add("x");
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello x"));
            server.kill();
            assertThatThrownBy(responses::next)
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("NATS was lost");
        }
        server.begin();
        awaitCallable();
        assertThat(counted(3)).containsExactly("1", "2", "3");
    }

    @Test
    void aServiceThatIsKilledInTheMiddleOfAStreamIsNoticed() {
        var names = new LinkedBlockingQueue<String>();
        try (var responses = client.items(GreeterNode.chatting(names), TEXTS)) {
            names.add("x");
            assertThat(responses.next()).isEqualTo(GreeterNode.greeting("Hello x"));
            service.kill();
            assertThatThrownBy(responses::next).isInstanceOf(Unknown.class);
        }
    }
}
