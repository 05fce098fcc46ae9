package io.doudou.interop;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Programs of go-micro and of ours call each other over RabbitMQ; they find each other by NATS,
 * because no side listens anywhere.
 */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(300)
class RabbitmqCallsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @TempDir private static Path folder;
    @AutoClose private static ExternalServer registry;
    @AutoClose private static ExternalServer server;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void startServers() {
        registry = ExternalServer.start(ExternalServer.Kind.NATS);
        server = ExternalServer.startRabbitmq(folder);
    }

    @ParameterizedTest
    @EnumSource
    void aProgramOfGoMicroCallsAJavaService(GoMicro release) {
        java("serve");
        var caller = go(release, "call").ready();
        caller.awaitReply("Greeter.Hello John", "answer\tHello John of Java");
        caller.assertReply("Greeter.Nope John", "error\t.*can't find method Nope.*");
        caller.assertReply("Greeter.Hello Ada", "answer\tHello Ada of Java");
    }

    @ParameterizedTest
    @EnumSource
    void severalJavaProgramsCallAServiceOfGoMicro(GoMicro release) {
        go(release, "serve", "-address", ":0").ready();
        var first = java("call");
        first.awaitReply("John", "answer\tHello John");
        var second = java("call");
        second.awaitReply("Ada", "answer\tHello Ada");
        first.assertReply("nobody", "error\t.*there is <nobody>.*");
    }

    private Program go(GoMicro release, String role, String... more) {
        var arguments = new ArrayList<String>();
        arguments.add("-domain=nats:" + registry.address());
        arguments.add("-pair=rabbitmq:amqp://" + server.address());
        arguments.addAll(List.of(more));
        return programs.go(release, role, arguments.toArray(String[]::new));
    }

    private Program java(String role) {
        var settings =
                Map.of(
                        "GDD_REGISTRY", "nats",
                        "GDD_NATS_SERVERS", registry.address(),
                        "GDD_TRANSPORT", "rabbitmq",
                        "GDD_RABBITMQ_ADDRESS", server.address(),
                        "GDD_PORT", "0",
                        "GDD_HOST", "127.0.0.1");
        return programs.java(GreeterNode.class, settings, role).ready();
    }
}
