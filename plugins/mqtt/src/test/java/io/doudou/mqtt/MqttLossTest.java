package io.doudou.mqtt;

import static io.doudou.mqtt.MosquittoServer.open;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.publishWithin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.silence.SilentRelay;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** No message that the broker has accepted is lost, whatever fails. */
@Tag("system")
@Timeout(120)
class MqttLossTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final Message LATE = Message.of("late");

    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> shared = ConcurrentHashMap.newKeySet();
    private final Set<String> alone = ConcurrentHashMap.newKeySet();

    @Test
    void theNextMemberOfAQueueGetsTheMessagesOfOneThatWasKilled() throws Exception {
        var never = new CountDownLatch(1);
        try (var server = MosquittoServer.start("allow_anonymous true");
                var relay = new SilentRelay(server.port());
                var killed = open(MosquittoServer.through(relay));
                var publisher = open(server.settings())) {
            killed.subscribe(
                    "orders",
                    _ -> never.await(),
                    SubscriptionOptions.queue("a").drain(Duration.ofMillis(1)));
            publish(publisher, 20);
            relay.unplug();
            publish(publisher, 40);
            try (var restarted = open(server.settings())) {
                restarted.subscribe(
                        "orders",
                        each -> shared.add(each.message().text()),
                        SubscriptionOptions.queue("a"));
                eventually(TIMEOUT, () -> shared.containsAll(accepted));
            }
        }
    }

    @Test
    void theLastMemberOfAQueueWarnsWhenItEnds() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true");
                var log = new LogLines(SessionSubscription.class);
                var broker = open(server.settings())) {
            var first = broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("ending"));
            var last = broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("ending"));

            first.close();
            assertThat(log.with("queue ending")).isEmpty();
            last.close();
            assertThat(log.with("queue ending")).singleElement().asString().contains("last member");
        }
    }

    @Test
    void aServerThatNeverAnswersALoginIsPassedOver() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true");
                var silent = new SilentRelay(server.port());
                var broker =
                        open(
                                server.settings()
                                        .with(
                                                MqttOptions.ADDRESS,
                                                silent.address() + ",127.0.0.1:" + server.port())
                                        .with(MqttOptions.TIMEOUT, Duration.ofSeconds(1)))) {
            silent.fallSilent();

            eventually(TIMEOUT, () -> isPublished(broker, "orders", "1"));
        }
    }

    @Test
    void nothingIsLostWhenConnectionsAreCutAndTheServerIsRestarted() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "persistence true");
                var relay = new SilentRelay(server.port());
                var broker = open(MosquittoServer.through(relay));
                var publisher = open(server.settings())) {
            for (int member = 0; member < 2; member++) {
                broker.subscribe(
                        "orders",
                        each -> shared.add(each.message().text()),
                        SubscriptionOptions.queue("a"));
            }
            broker.subscribe(
                    "orders",
                    each -> alone.add(each.message().text()),
                    SubscriptionOptions.defaults());
            var publishing = Thread.ofVirtual().start(() -> publish(publisher, 3000));
            for (int cuts = 1; cuts <= 3; cuts++) {
                var some = 300 * cuts;
                eventually(TIMEOUT, () -> accepted.size() > some);
                relay.cut();
            }
            eventually(TIMEOUT, () -> accepted.size() > 1500);
            server.stop();
            server.begin();
            publishing.join();
            eventually(TIMEOUT, () -> shared.containsAll(accepted) && alone.containsAll(accepted));
        }
    }

    @Test
    void savedMessagesArriveAfterTheServerWasKilledUnderLoad() throws Exception {
        var isBack = new CountDownLatch(1);
        try (var server = MosquittoServer.start("allow_anonymous true", "persistence true");
                var broker = open(server.settings());
                var publisher = open(server.settings())) {
            broker.subscribe(
                    "orders",
                    each -> {
                        isBack.await();
                        alone.add(each.message().text());
                    },
                    SubscriptionOptions.defaults());
            var publishing = Thread.ofVirtual().start(() -> publishUntilRefused(publisher));
            eventually(TIMEOUT, () -> accepted.size() > 50);
            var saved = Set.copyOf(accepted);
            server.save();
            var before = accepted.size();
            // It responds again when it has saved everything.
            eventually(TIMEOUT, () -> accepted.size() > before + 10);
            server.kill();
            publishing.join();
            server.begin();
            isBack.countDown();
            eventually(TIMEOUT, () -> alone.containsAll(saved));
        }
    }

    private void publishUntilRefused(Broker publisher) {
        try {
            for (int i = 0; ; i++) {
                publisher.publish("orders", Message.of("" + i));
                accepted.add("" + i);
            }
        } catch (ServiceException unreachable) {
            assertThat(unreachable).hasMessageContaining("MQTT");
        }
    }

    @Test
    void aServerWhoseDiskIsFullSaysSoInItsLogAndDeliversFromMemory() throws Exception {
        var isFull = new CountDownLatch(1);
        try (var server = MosquittoServer.onSmallDisk("allow_anonymous true", "persistence true");
                var broker = open(server.settings())) {
            broker.subscribe(
                    "orders",
                    each -> {
                        isFull.await();
                        alone.add(each.message().header("Number").orElseThrow());
                    },
                    SubscriptionOptions.defaults());
            for (int i = 0; i < 5; i++) {
                broker.publish("orders", Message.of(new byte[250_000]).with("Number", "" + i));
            }
            server.save();
            broker.publish("orders", Message.of("").with("Number", "last"));
            assertThat(server.log()).contains("No space left on device");
            isFull.countDown();
            eventually(TIMEOUT, () -> alone.size() == 6);
        }
    }

    /** More publishers than the in-flight limit allows, and one that must still connect. */
    @Test
    void publishersDoNotWaitPastTheirDeadlinesForAServerThatHangs() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true");
                var connected = openWithLongTimeout(server);
                var fresh = openWithLongTimeout(server)) {
            publish(connected, 1);
            server.signal("STOP");
            try {
                assertThat(failuresWithinDeadline(connected, 1)).containsExactly(Unknown.class);
                assertThat(failuresWithinDeadline(connected, 30)).contains(Unreachable.class);
                assertThat(failuresWithinDeadline(fresh, 3)).containsOnly(Unreachable.class);
            } finally {
                server.signal("CONT");
            }
            publish(connected, 2);
            publish(fresh, 3);
        }
    }

    private static Broker openWithLongTimeout(MosquittoServer server) {
        return open(server.settings().with(MqttOptions.TIMEOUT, Duration.ofMinutes(1)));
    }

    private static List<Class<?>> failuresWithinDeadline(Broker broker, int publishers)
            throws Exception {
        var results = new ArrayList<FutureTask<Throwable>>();
        for (int i = 0; i < publishers; i++) {
            results.add(new FutureTask<>(() -> failureSoon(broker)));
            Thread.ofVirtual().start(results.getLast());
        }
        var failures = new ArrayList<Class<?>>();
        for (var each : results) {
            failures.add(each.get(20, TimeUnit.SECONDS).getClass());
        }
        return failures;
    }

    private static Throwable failureSoon(Broker broker) {
        var soon = Duration.ofMillis(500);
        return assertThatThrownBy(() -> publishWithin(soon, broker, "orders", LATE))
                .hasMessageContaining("MQTT")
                .actual();
    }

    @Test
    void aPublisherDoesNotWaitPastItsDeadlineForMembersThatStayAway() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "persistence true");
                var relay = new SilentRelay(server.port());
                var killed = open(MosquittoServer.through(relay));
                var publisher = open(server.settings())) {
            killed.subscribe("orders", _ -> {}, SubscriptionOptions.queue("a"));
            publish(publisher, 1);
            relay.unplug();
            server.stop();
            // From now on the publisher knows that its connection is lost.
            assertThat(isPublished(publisher, "orders", "lost")).isFalse();
            server.begin();
            var soon = Duration.ofMillis(300);
            assertThatThrownBy(() -> publishWithin(soon, publisher, "orders", LATE))
                    .isInstanceOf(Unreachable.class);
            publisher.publish("orders", LATE);
        }
    }

    /** Publishes each message until the broker has accepted it, up to a total. */
    private void publish(Broker publisher, int total) {
        while (accepted.size() < total) {
            var text = "" + accepted.size();
            try {
                publisher.publish("orders", Message.of(text));
                accepted.add(text);
            } catch (ServiceException unreachable) {
                assertThat(unreachable).hasMessageContaining("MQTT");
            }
        }
    }
}
