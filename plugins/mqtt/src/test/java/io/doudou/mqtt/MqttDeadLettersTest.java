package io.doudou.mqtt;

import static io.doudou.mqtt.MosquittoServer.open;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/** Dead letters at the limits of a real server. */
@Tag("system")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(120)
class MqttDeadLettersTest {

    /** With the topic and the event's id, this fills a packet of 20,000 bytes. */
    private static final int FULL_BODY_BYTES = 19_918;

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");

    private final LinkedBlockingQueue<String> got = new LinkedBlockingQueue<>();

    /** Takes only the message "good". */
    private void receive(Delivery delivery) {
        if (!delivery.message().text().equals("good")) {
            throw new Malformed("on purpose");
        }
        got.add(delivery.message().text());
    }

    @Test
    void anEmptyMessageAndOneThatFillsTheLargestPacketAreKeptWhole() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "max_packet_size 20000");
                var broker = open(server.settings())) {
            var billing = broker.subscribe("orders", this::receive, BILLING);
            var largest = new byte[FULL_BODY_BYTES];
            // The checksum in the id has all eight digits with this seed.
            new Random(2).nextBytes(largest);
            broker.publish("orders", Message.of(largest));
            broker.publish("orders", Message.of(""));
            broker.publish("orders", Message.of("good"));
            assertThat(got.take()).isEqualTo("good");

            var deadLetters = billing.deadLetters().orElseThrow();
            var letters = deadLetters.find(_ -> true, 3);
            assertThat(letters).map(Message::body).containsExactly(largest, new byte[0]);
            assertThat(letters).allMatch(each -> each.header(DeadLetter.REASON).isPresent());
            assertThat(deadLetters.delete(_ -> true)).isEqualTo(2);
            assertThat(deadLetters.count()).isZero();
            assertThat(server.log()).doesNotContain("oversize");
        }
    }

    @Test
    void moreDeadLettersThanTheServerSendsAtOnceAreAllFound() throws Exception {
        try (var server =
                        MosquittoServer.start(
                                "allow_anonymous true",
                                "max_queued_messages 500",
                                "set_tcp_nodelay true");
                var broker = new MqttBroker(server.settings(), Ticker.system(), new Random(1))) {
            var store = new RetainedDeadLetters(broker, "a/b", BILLING);
            var filler = " ".repeat(3000);
            IntStream.range(0, 4000).forEach(i -> store.add(Message.of(i + filler)));
            assertThat(store.count()).isEqualTo(4000);
        }
    }

    @Test
    void aServerWithASmallBufferHidesNoDeadLetter() throws Exception {
        try (var server =
                        MosquittoServer.start(
                                "allow_anonymous true",
                                "max_queued_messages 10",
                                "set_tcp_nodelay true");
                var broker = new MqttBroker(server.settings(), Ticker.system(), new Random(1))) {
            var store = new RetainedDeadLetters(broker, "orders", BILLING);
            IntStream.range(0, 100).forEach(_ -> store.add(Message.of(new byte[200_000])));
            assertThat(store.count()).isEqualTo(100);
        }
    }

    @Test
    void aMessageWhoseDeadLetterIsRefusedWaitsWhileOthersGoOn(@TempDir Path folder)
            throws Exception {
        var rights = Files.writeString(folder.resolve("rights"), "topic orders\ntopic doudou/#\n");
        try (var server = MosquittoServer.start("allow_anonymous true", "acl_file " + rights);
                var broker = open(server.settings())) {
            var billing = broker.subscribe("orders", this::receive, BILLING.deadLetters("failed"));
            assertThat(billing.status().failure().orElseThrow()).contains("failed/#");
            broker.publish("orders", Message.of("bad"));
            // Mosquitto closes the connection whose dead letter it refuses.
            for (int i = 0; i < 20; i++) {
                broker.publish("orders", Message.of("good"));
                assertThat(got.take()).isEqualTo("good");
            }

            Files.writeString(rights, "topic #\n");
            server.signal("HUP");
            eventually(() -> billing.status().deadLetters() == 1);
            assertThat(billing.deadLetters().orElseThrow().find(_ -> true, 2))
                    .map(Message::text)
                    .containsExactly("bad");
        }
    }

    @Test
    void theMessagesBehindOneThatCrashedAMemberAreHandledAlsoAtThePacketLimit() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "max_packet_size 20000");
                var relay = new SilentRelay(server.port());
                var crashing = open(MosquittoServer.through(relay));
                var next = open(server.settings())) {
            var arePublished = new CountDownLatch(1);
            crashing.subscribe(
                    "orders",
                    _ -> {
                        arePublished.await();
                        relay.unplug();
                        new CountDownLatch(1).await();
                    },
                    BILLING.drain(Duration.ZERO));
            for (var text : List.of("crash", "x".repeat(FULL_BODY_BYTES), "good")) {
                next.publish("orders", Message.of(text));
            }
            arePublished.countDown();
            var billing = next.subscribe("orders", this::receive, BILLING);
            assertThat(got.take()).isEqualTo("good");
            assertThat(billing.deadLetters().orElseThrow().count()).isEqualTo(2);
        }
    }

    @Test
    void aServerWithoutRetainedMessagesAndAStartInThePastAreNamed() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "retain_available false");
                var broker = open(server.settings())) {
            var alone = broker.subscribe("orders", this::receive, SubscriptionOptions.defaults());
            assertThat(alone.status().failure().orElseThrow()).contains("retain_available");
            assertThatThrownBy(() -> broker.subscribe("orders", _ -> {}, BILLING.fromBeginning()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("no history");
        }
    }
}
