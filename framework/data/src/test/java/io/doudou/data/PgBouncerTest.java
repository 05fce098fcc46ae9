package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** A program behind PgBouncer in transaction mode needs no settings. */
@Tag("system")
class PgBouncerTest {

    @TempDir private Path folder;

    private PgBouncer pooler;
    private Database database;

    @BeforeEach
    void open() throws Exception {
        pooler = new PgBouncer(folder);
        database = Database.at(pooler.url());
    }

    @AfterEach
    void close() {
        database.close();
        pooler.close();
    }

    @Test
    void statementsTransactionsAndStreamsWorkOnSeveralThreads() throws Exception {
        Tables.update(database, Book.class);
        // Compares the table with its record, by a temporary table.
        Tables.update(database, Book.class);
        var books = BookDao.of(database);
        Callable<Long> work =
                () -> {
                    for (int i = 0; i < 20; i++) {
                        var book =
                                Book.of(Thread.currentThread().threadId() + "/" + i, "Ada", "1.00");
                        var stored = database.transaction(() -> books.insert(book));
                        assertThat(books.get(stored.id())).isPresent();
                        try (var all = books.stream(noCondition())) {
                            assertThat(all.next()).isNotNull();
                        }
                    }
                    return books.count(noCondition());
                };
        for (var count : Bounded.all(Collections.nCopies(6, work))) {
            assertThat(count).isGreaterThanOrEqualTo(20);
        }
        assertThat(books.count(noCondition())).isEqualTo(120);
    }

    @Test
    void anIsolationLevelAppliesToItsTransactionAndToNoOther() {
        var serializable = Transaction.PLAIN.isolated(Isolation.SERIALIZABLE);
        for (int i = 0; i < 10; i++) {
            assertThat(database.transaction(serializable, this::isolation))
                    .isEqualTo("serializable");
            assertThat(database.transaction(this::isolation)).isEqualTo("read committed");
        }
    }

    private String isolation() {
        return database.jooq().fetchSingle("show transaction_isolation").get(0, String.class);
    }

    @Test
    void theOutboxDeliversInOrder() {
        var texts = IntStream.range(0, 50).mapToObj(Integer::toString).toList();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(7));
                var outbox = Outbox.of(database, broker)) {
            var received = Messaging.received(broker, "stock", SubscriptionOptions.defaults());
            texts.forEach(text -> outbox.publish("stock", Message.of(text).with(Message.KEY, "1")));
            eventually(() -> received.size() >= texts.size());
            assertThat(received).containsExactlyElementsOf(texts);
        }
    }

    @Test
    void programsThatStartTogetherBuildAnIndexConcurrentlyAndLeaveNoLock() throws Exception {
        MigrationsTest.buildIndexConcurrently(pooler.url(), folder);
        var locks =
                "select from pg_locks join pg_database d on database = d.oid where datname ="
                        + " current_database() and locktype = 'advisory'";
        assertThat(database.jooq().fetch(locks)).isEmpty();
    }
}
