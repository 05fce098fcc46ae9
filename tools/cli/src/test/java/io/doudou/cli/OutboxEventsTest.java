package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Malformed;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** {@code doudou events} against the queues that an outbox keeps. */
@Timeout(120)
class OutboxEventsTest {

    private final List<String> billed = new CopyOnWriteArrayList<>();
    private volatile boolean isMended;

    @AutoClose
    private final Application shop =
            Application.onFreePort(
                    Settings.load(
                            new String[0], Map.of("GDD_MANAGE_ENABLE", "true"), Path.of("target")));

    @TempDir Path folder;

    @Test
    void anOperatorReplaysDeadLettersFromTheDatabaseAndForgetsAQueue() {
        var database = shop.use(Database.at("jdbc:h2:mem:" + UUID.randomUUID()));
        // Loads the driver, because the outbox waits only a few seconds for its tables.
        database.jdbc(Connection::getAutoCommit);
        var outbox = shop.use(Outbox.of(database, shop.broker()));
        shop.subscribe("orders", this::bill, SubscriptionOptions.queue("billing")).start();
        try (var _ =
                shop.broker().subscribe("orders", _ -> {}, SubscriptionOptions.queue("gone"))) {
            outbox.publish("orders", Message.of("tea"));
            awaitQueues("billing orders 0 1", "gone orders 0 0");
        }
        outbox.publish("orders", Message.of("milk"));
        awaitQueues("billing orders 0 2", "gone orders 1 0");
        assertThat(events("list", "billing")).contains("no price for tea");

        isMended = true;
        assertThat(events("replay", "billing", "--all")).contains("2 handled");
        assertThat(billed).containsExactly("tea", "milk");
        assertThat(events("forget", "billing")).contains("still serves");
        assertThat(events("forget", "gone")).contains("gone of orders is forgotten");
        awaitQueues("billing orders 0 0");
    }

    @Test
    void anOperatorAdoptsOrForgetsTheEventsThatNoQueueHas() {
        var database = shop.use(Database.at("jdbc:h2:mem:" + UUID.randomUUID()));
        var outbox = shop.use(Outbox.of(database, shop.broker()));
        isMended = true;
        shop.subscribe("orders", this::bill, SubscriptionOptions.queue("billing")).start();
        outbox.after(Duration.ofDays(1)).publish("orders", Message.of("tea"));
        // As a program with Redis stores a task that is due.
        database.jooq().execute("update doudou_outbox_scheduled set due_at = 2000100000000000000");
        outbox.after(Duration.ofDays(1)).publish("mail", Message.of("later"));
        outbox.publish("mail", Message.of("now"));
        eventually(() ->
                events().replaceAll(" +", " ")
                        .contains(
                                "outbox:later mail 1 0\n"
                                        + "outbox:redis orders 1 0\n"
                                        + "outbox:unsubscribed mail 1 0"));

        assertThat(events("adopt", "outbox:later")).contains("not stored for another broker");
        assertThat(events("adopt", "outbox:redis")).contains("1 adopted");
        assertThat(events("forget", "outbox:unsubscribed")).contains("of mail is forgotten");
        eventually(() -> billed.contains("tea"));
        awaitQueues("billing orders 0 0", "outbox:later mail 1 0");
    }

    private void bill(Delivery delivery) {
        if (!isMended) {
            throw new Malformed("no price for " + delivery.message().text());
        }
        billed.add(delivery.message().text());
    }

    private void awaitQueues(String... rows) {
        eventually(() ->
                events().replaceAll(" +", " ").lines().skip(1).toList().equals(List.of(rows)));
    }

    private String events(String... arguments) {
        var all =
                Stream.of(List.of("events"), List.of(arguments), List.of("--node", shop.address()));
        var words = all.flatMap(List::stream).toArray(String[]::new);
        return CommandRun.of(new ProjectShell(), folder, Map.of(), Ticker.system(), words).output();
    }
}
