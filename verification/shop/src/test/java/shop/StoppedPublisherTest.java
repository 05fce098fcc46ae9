package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** With the broker {@code http}, a member goes on with its attempt when the publisher stops. */
class StoppedPublisherTest {

    private final Set<Integer> runners = ConcurrentHashMap.newKeySet();
    private final List<String> finished = new CopyOnWriteArrayList<>();
    private volatile boolean isReleased;

    @Test
    void theNextPublisherJoinsThatAttemptSoThatTheKeyKeepsItsOrder() {
        // Three receivers stand in for three nodes, which only earlier defaults allow.
        try (var app =
                Application.from(
                        "--host",
                        "127.0.0.1",
                        "--port",
                        "0",
                        "--defaults",
                        "0.3.0",
                        "--broker",
                        "http",
                        "--registry",
                        "memory")) {
            var database = app.use(Database.at("jdbc:h2:mem:" + UUID.randomUUID()));
            var options = SubscriptionOptions.queue("billing").timeLimit(Duration.ofMinutes(2));
            IntStream.range(0, 3)
                    .forEach(number -> app.subscribe("orders", member(number), options));
            app.start();
            try (var first = Outbox.of(database, app.broker())) {
                List.of("1", "2", "3")
                        .forEach(text ->
                                first.publish("orders", Message.of(text).with(Message.KEY, "a")));
                eventually(() -> !runners.isEmpty());
            }
            try (var _ = Outbox.of(database, app.broker())) {
                var claimed = "select 1 from doudou_outbox_delivery where unanswered > 0";
                eventually(() -> database.jooq().fetch(claimed).isNotEmpty());
                isReleased = true;
                eventually(() -> finished.contains("3"));
            }
            assertThat(runners).hasSize(1);
            assertThat(finished).isSorted().contains("1", "2", "3");
        }
    }

    private Receiver member(int number) {
        return delivery -> {
            if (delivery.message().text().equals("2")) {
                runners.add(number);
                eventually(() -> isReleased);
            }
            finished.add(delivery.message().text());
        };
    }
}
