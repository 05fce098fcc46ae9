package io.doudou.nats;

import static io.doudou.nats.NatsServer.broker;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.receivedSet;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A subscriber that reaches a restarted server later than the publisher does. */
@Tag("system")
@Timeout(120)
class NatsRestartTest {

    private static final ScopedValue<Boolean> PUBLISHING = ScopedValue.newInstance();

    private final SkippedPauses ticker = new SkippedPauses();

    @AutoClose private NatsServer server;
    @AutoClose private CuttableLink link;
    private Broker subscriber;
    private Broker publisher;
    private Set<String> received;

    /** Time passes only while the publisher pauses, so a busy machine changes no result. */
    private static final class SkippedPauses implements Ticker {

        private final AtomicLong passed = new AtomicLong();

        @Override
        public long nanos() {
            return passed.get();
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos());
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            if (PUBLISHING.isBound()) {
                passed.addAndGet(duration.toNanos());
            } else {
                Ticker.system().sleep(duration);
            }
        }
    }

    @BeforeEach
    void receiveAMessageAndKillTheServer() throws Exception {
        server = NatsServer.start();
        link = new CuttableLink(server);
        var linked = link.settings().get(NatsOptions.SERVERS);
        subscriber = broker(server.settings().with(NatsOptions.SERVERS, linked));
        publisher = NatsBroker.open(server.settings(), ticker, new Random(1));
        received = receivedSet(subscriber, "orders", SubscriptionOptions.queue("billing"));
        assertThat(isPublished("orders", "before")).isTrue();
        assertThat(isPublished("unread", "before")).isTrue();
        publisher.subscribe("own", _ -> {}, SubscriptionOptions.queue("billing")).close();
        assertThat(isPublished("own", "before")).isTrue();
        eventually(() -> received.contains("before"));
        link.refusing();
        server.kill();
        eventually(() -> isFailing(publisher.workers()));
    }

    /** Before the server ends, for which they would wait. */
    @AfterEach
    void closeBrokers() {
        link.admit();
        Stream.of(publisher, subscriber).forEach(Broker::close);
    }

    @Test
    void aPublisherWaitsForTheConsumersOfALostStream() {
        server.wipe();
        server.begin();

        assertThat(isPublished("orders", "early")).isFalse();
        link.admit();
        eventually(() -> !gaps().isEmpty());
        assertThat(isPublished("orders", "after")).isTrue();

        eventually(() -> received.contains("after"));
        assertThat(waited()).isLessThan(Duration.ofSeconds(6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "own"})
    void itGivesUpAConsumerThatDoesNotReturnAndSaysSo(String topic) {
        server.wipe();
        server.begin();

        try (var log = new LogLines(Streams.class)) {
            eventually(() -> isPublished(topic, "after"));
            assertThat(isPublished(topic, "later")).isTrue();

            assertThat(log.with("1 of the 1 consumers of " + topic + " are not back")).hasSize(1);
        }
        assertThat(waited()).isBetween(Duration.ofSeconds(15), Duration.ofSeconds(16));
    }

    @Test
    void itWaitsOnlyBrieflyForATopicThatHadNoConsumer() {
        server.wipe();
        server.begin();

        assertThat(isPublished("unread", "after")).isTrue();

        assertThat(waited()).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
    }

    @Test
    void aRestartWithAllDataIsNoGapAndCausesNoWait() {
        server.begin();

        assertThat(isPublished("orders", "after")).isTrue();
        link.admit();

        eventually(() -> received.contains("after"));
        assertThat(gaps()).isEmpty();
        assertThat(waited()).isZero();
    }

    private boolean isPublished(String topic, String text) {
        return ScopedValue.where(PUBLISHING, true)
                .call(() -> Messaging.isPublished(publisher, topic, text));
    }

    private List<Incidents.Gaps> gaps() {
        return subscriber.incidents().orElseThrow().gaps();
    }

    private Duration waited() {
        return Duration.ofNanos(ticker.nanos());
    }
}
