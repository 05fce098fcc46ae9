package io.doudou.interop;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Programs of go-micro and Java publish to each other over a real server of RabbitMQ. */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(300)
class RabbitmqTopicsTest {

    private static final Duration SHORT = Duration.ofMillis(100);

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @TempDir private Path folder;
    @AutoClose private ExternalServer server;

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void startServer() {
        server = ExternalServer.startRabbitmq(folder);
    }

    /** The program in Go comes first, and creates the exchange with its own properties. */
    @Test
    void goAndJavaProgramsReceiveEachOthersMessages() {
        var go =
                programs.go(
                                GoMicro.MICRO5,
                                "pubsub",
                                "-domain",
                                "rabbitmq:amqp://" + server.address())
                        .ready();
        go.assertReply("subscribe orders", "subscribed\t.*");
        var java =
                programs.java(
                                TopicsPeer.class,
                                Map.of(),
                                "--host=127.0.0.1",
                                "--port=0",
                                "--registry=memory",
                                "--broker=rabbitmq",
                                "--rabbitmq-address=" + server.address())
                        .ready();
        java.assertReply("subscribe orders billing", "subscribed\t.*");
        go.send("publish orders 1");
        java.expect("got\torders\t1\tjohn");
        // Its subscription begins some time after it was reported.
        do {
            java.send("publish orders 2");
        } while (!go.awaitLine("got\torders\t2\tann", SHORT));
    }
}
