package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Bounded;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.DatabaseException;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The statements of one round trip keep the promises of the careful ones. */
@Tag("system")
class QuickWayTest {

    private static final String TOPIC = "it's {a \\ \"topic\", too}";

    private final String url = Databases.create(Dialect.POSTGRES);
    @AutoClose private final Broker broker = Broker.inMemory(Ticker.system(), new Random(7));
    @AutoClose private final Database database = Database.at(url);
    @AutoClose private final Outbox outbox = Outbox.of(database, broker);
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void aDriverThatPreparesEachStatementAtOnceStillDelivers() {
        try (var own = Broker.inMemory(Ticker.system(), new Random(7));
                var pool =
                        Database.at(Databases.create(Dialect.POSTGRES) + "&prepareThreshold=-1");
                var preparing = Outbox.of(pool, own)) {
            own.subscribe(
                    TOPIC,
                    it -> handled.add(it.message().text()),
                    SubscriptionOptions.queue("billing"));

            for (int i = 1; i <= 5; i++) {
                int count = i;
                preparing.publish(TOPIC, Message.of("a" + i));
                eventually(() -> handled.size() == count);
            }
        }
    }

    @Test
    void twoNodesDeliverEachEventOnceAndInTheOrderOfItsKey() throws Exception {
        broker.subscribe(
                TOPIC,
                it -> handled.add(it.message().text().strip()),
                SubscriptionOptions.queue("billing").concurrency(4));
        try (var pool = Database.at(url);
                var other = Outbox.of(pool, broker)) {
            Bounded.all(
                    Stream.of("a", "b", "c")
                            .map(key ->
                                    (Callable<Boolean>)
                                            () -> {
                                                for (int i = 0; i < 100; i++) {
                                                    // Some are too large for the quick way.
                                                    var text =
                                                            key
                                                                    + i
                                                                    + (i % 25 == 9
                                                                            ? " ".repeat(20_000)
                                                                            : "");
                                                    (i % 3 == 0 ? other : outbox)
                                                            .publish(
                                                                    TOPIC,
                                                                    Message.of(text)
                                                                            .with(
                                                                                    Message.KEY,
                                                                                    key));
                                                }
                                                return true;
                                            })
                            .toList());
            eventually(() -> handled.size() >= 300);
        }

        for (var key : List.of("a", "b", "c")) {
            assertThat(handled)
                    .filteredOn(it -> it.startsWith(key))
                    .isEqualTo(IntStream.range(0, 100).mapToObj(i -> key + i).toList());
        }
    }

    @Test
    void aTransactionGoesOnAfterAnEventWasRefused() {
        broker.subscribe(
                TOPIC,
                it -> handled.add(it.message().text()),
                SubscriptionOptions.queue("billing"));
        outbox.publish(TOPIC, Message.of("first"));
        eventually(() -> handled.size() == 1);
        database.jooq().execute("alter table doudou_outbox add check (topic <> 'refused')");

        database.transaction(() -> {
            outbox.publish(TOPIC, Message.of("before"));
            assertThatThrownBy(() -> outbox.publish("refused", Message.of("")))
                    .isInstanceOf(ConstraintViolated.class);
            outbox.publish(TOPIC, Message.of("after"));
        });

        eventually(() -> handled.equals(List.of("first", "before", "after")));
    }

    @Test
    void aScriptThatFailsLeavesNoTransactionOpen() {
        var script = new OutboxSql(database).script().orElseThrow();

        assertThatThrownBy(() -> script.run(script.around("select 1 / 0"), _ -> true, List.of()))
                .isInstanceOf(DatabaseException.class);

        assertThat(
                        database.jooq()
                                .fetch(
                                        "select 1 from pg_stat_activity where datname ="
                                                + " current_database() and state like '%aborted%'"))
                .isEmpty();
    }
}
