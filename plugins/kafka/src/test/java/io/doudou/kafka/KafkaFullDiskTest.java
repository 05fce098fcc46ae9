package io.doudou.kafka;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;

/** A real server on a disk of a few megabytes. */
@Tag("system")
@Timeout(180)
class KafkaFullDiskTest {

    private static final int MEGABYTES = 24;
    private static final byte[] LARGE = new byte[1_000_000];

    @Test
    void aFullDiskFailsPublishersAndLosesNothingThatWasAccepted() throws Exception {
        try (var server = KafkaServer.onSmallDisk(MEGABYTES);
                var broker = KafkaServer.broker(server.settings())) {
            var got = new LinkedBlockingQueue<String>();
            broker.subscribe(
                    "orders",
                    each -> got.add(each.message().header("Number").orElseThrow()),
                    SubscriptionOptions.queue("billing"));
            var stored = new ArrayList<String>();
            assertThat(publishUntilRefused(broker, stored))
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("disk");
            assertThat(stored).isNotEmpty();
            server.restartWithDisk(4 * MEGABYTES);
            // The server opens its port some time before it has recovered its logs.
            eventually(() -> isPublished(broker, "ready", ""));
            publish(broker, "last");
            var received = new ArrayList<String>();
            while (!received.contains("last")) {
                received.add(got.take());
            }
            assertThat(received).containsAll(stored);
        }
    }

    private static ServiceException publishUntilRefused(Broker broker, List<String> stored) {
        while (true) {
            try {
                var number = "" + stored.size();
                publish(broker, number);
                stored.add(number);
            } catch (ServiceException refused) {
                return refused;
            }
        }
    }

    private static void publish(Broker broker, String number) {
        broker.publish("orders", Message.of(LARGE).with("Number", number));
    }
}
