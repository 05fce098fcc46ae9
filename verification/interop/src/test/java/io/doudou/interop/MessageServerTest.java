package io.doudou.interop;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Tests programs against each broker server: a backlog too large for a small process waits at the
 * server; the server stops while a program is subscribed, and comes back after a while. The tests
 * of each broker module check that no message is lost meanwhile.
 */
@Tag("system")
@ParameterizedClass
@EnumSource
@Timeout(600)
class MessageServerTest {

    /** Together larger than the heap of a program. */
    private static final int FLOOD = 200;

    private static final int SUBSCRIPTIONS = 8;
    private static final byte[] BODY = new byte[100_000];

    private static final Duration WINDOW = Duration.ofSeconds(3);

    /** A share of one CPU: more than an idle JVM uses, less than a spinning one. */
    private static final double IDLE_SHARE_MAX = 0.1;

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @TempDir private static Path folder;
    private static ExternalServer server;
    @Parameter private MessageServer system;

    @BeforeParameterizedClassInvocation
    static void startServer(MessageServer system) throws IOException {
        server = system.start(Files.createDirectory(folder.resolve(system.name())));
    }

    @AfterParameterizedClassInvocation
    static void stopServer() {
        server.close();
    }

    @Test
    void aFloodOfLargeMessagesForSlowReceiversFitsIntoASmallHeap() {
        var slow = peer();
        // Core NATS drops the messages that its subscribers have no memory for.
        var kept = system == MessageServer.NATS ? 1 : FLOOD;
        slow.send("hold flood " + SUBSCRIPTIONS + " " + SUBSCRIPTIONS * kept);
        slow.expect("subscribed\tflood");
        var publisher = programs.application(system.environment(server)).broker();
        IntStream.range(0, FLOOD).parallel().forEach(number -> publish(publisher, number));
        slow.send("take");
        slow.expect("taken", Program.TIMEOUT.multipliedBy(5));
    }

    /** Publishes a message until the server has it. */
    private static void publish(Broker publisher, int number) {
        var message = Message.of(Map.of("Number", "" + number), BODY);
        eventually(
                Duration.ofMinutes(5),
                despiteOutages(() -> {
                    publisher.publish("flood", message);
                    return true;
                }));
    }

    @Test
    void clientsIdleDuringAnOutageAndResumeAfterIt() {
        var subscriber = peer();
        for (var command : List.of("subscribe orders", "subscribe orders billing")) {
            subscriber.assertReply(command, "subscribed\torders");
        }
        var publisher = peer();
        publishUntilReceived(publisher, subscriber);

        if (system == MessageServer.RABBITMQ) {
            // Version 3.10 sometimes leaves a queue that is seconds old without a leader when
            // killed.
            server.stop();
        } else {
            server.kill();
        }
        awaitIdle(subscriber);
        awaitIdle(publisher);

        server.begin();
        publishUntilReceived(publisher, subscriber);
    }

    private Program peer() {
        return programs.java(TopicsPeer.class, system.environment(server), "--registry=memory")
                .ready();
    }

    /** Retries, because publishing may fail while the server restarts. */
    private static void publishUntilReceived(Program publisher, Program subscriber) {
        subscriber.discardLines();
        eventually(() -> {
            publisher.assertReply("publish orders 1", "(published|failed)\t.*");
            return subscriber.awaitLine("got\torders\t.*", Duration.ofMillis(200));
        });
    }

    /** Waits for an idle measuring window, because a process may be busy at first. */
    private static void awaitIdle(Program program) {
        eventually(Program.TIMEOUT, () -> program.cpuShare(WINDOW) <= IDLE_SHARE_MAX);
    }
}
