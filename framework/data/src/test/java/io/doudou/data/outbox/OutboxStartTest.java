package io.doudou.data.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.StatementRefused;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Publishing to a new database, whose tables are not there yet. */
@Tag("thorough")
class OutboxStartTest {

    @TempDir private Path folder;
    @AutoClose private final Broker broker = Broker.inMemory(Ticker.system(), new Random(7));

    @Test
    void publishingWaitsForTablesThatAreSlowToCreate() throws Exception {
        var url = "jdbc:sqlite:" + folder.resolve("shop.db");
        var got = Messaging.received(broker, "orders", SubscriptionOptions.queue("billing"));
        try (var database = Database.at(url);
                var other = DriverManager.getConnection(url);
                var lock = other.createStatement()) {
            database.jooq().execute("create table orders (id integer)");
            lock.execute("begin immediate");
            try (var outbox = Outbox.of(database, broker)) {
                var publishing =
                        new FutureTask<>(() -> outbox.publish("orders", Message.of("1")), true);
                // Longer than publishing waits for a database that is down.
                Thread.startVirtualThread(publishing).join(Duration.ofSeconds(4));
                lock.execute("rollback");
                Bounded.result(publishing);
                assertThat(got.poll(Bounded.SECONDS, TimeUnit.SECONDS)).isEqualTo("1");
            }
        }
    }

    @Test
    void publishingSaysWhatToDoWhenTheTableCannotBeCreated() throws Exception {
        var file = Files.createFile(folder.resolve("shop.db"));
        try (var database = Database.at("jdbc:sqlite:file:" + file + "?mode=ro");
                var outbox = Outbox.of(database, broker)) {
            assertThatThrownBy(() -> outbox.publish("orders", Message.of("1")))
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContainingAll("doudou_outbox", "by a migration");
        }
    }
}
