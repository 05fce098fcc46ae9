package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.call.SpanRecorder;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Transaction;
import io.doudou.data.Transaction.Isolation;
import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The work that a backlog takes. The clock stands still, so that no poll adds to the counts. */
@Tag("thorough")
class OutboxBacklogTest {

    private static final int EVENTS = 2000;

    private final ManualTicker clock = new ManualTicker();

    @AutoClose
    private final RefusingBroker broker =
            new RefusingBroker(Broker.inMemory(Ticker.system(), new Random(7)));

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void eventsWithOneKeyAreDeliveredInOrderWithFewStatements(Dialect dialect) {
        try (var database = Database.at(Databases.create(dialect))) {
            var table = fill(database, table(database));
            var statements = new StatementCount();
            database.recordSpans((_, _) -> statements);
            drain(database, table);
            assertThat(statements.count.get()).isLessThan(EVENTS / 10);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void eventsWithOneKeyAreDeliveredInOrderWithFewStatementsOnAServer(Dialect dialect) {
        eventsWithOneKeyAreDeliveredInOrderWithFewStatements(dialect);
    }

    @Tag("system")
    @Test
    void postgresReadsEachRowAFewTimesThoughItsPlansAreForAnEmptyTable() {
        // On a shared server, the transactions of other tests would keep deleted rows in the index.
        try (var server = DatabaseServer.postgres()) {
            var url = server.newDatabase();
            drainAfterIdling(url);
            assertThat(rowsRead(url)).isBetween((long) EVENTS, 15L * EVENTS);
        }
    }

    /** An open snapshot keeps them visible to the count, which a lack of vacuum alone does not. */
    @Tag("system")
    @Test
    void postgresDoesNotPassTheDeletedRowsOfAKeyAgainForEachBatch() {
        var url = Databases.create(Dialect.POSTGRES);
        try (var database = Database.at(url);
                var reader = Database.at(url)) {
            var table = fill(database, table(database));
            reader.transaction(
                    Transaction.PLAIN.isolated(Isolation.REPEATABLE_READ),
                    () -> {
                        reader.jooq().fetch("select 1");
                        drain(database, table);
                    });
        }
        assertThat(rowsRead(url)).isBetween((long) EVENTS, 8L * EVENTS);
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void mySqlReadsEachRowAFewTimes(Dialect dialect) {
        var settings = Settings.none().with(DatabaseOptions.URL, Databases.create(dialect));
        try (var database = Database.of(settings.with(DatabaseOptions.CONNECTIONS_MAX, 1))) {
            var table = fill(database, table(database));
            long before = handlerReads(database);
            drain(database, table);
            assertThat(handlerReads(database) - before).isBetween((long) EVENTS, 10L * EVENTS);
        }
    }

    private static long handlerReads(Database database) {
        return database.jooq().fetch("show session status like 'Handler_read%'").stream()
                .mapToLong(row -> row.get(1, Long.class))
                .sum();
    }

    private void drainAfterIdling(String url) {
        var settings = Settings.none().with(DatabaseOptions.URL, url);
        try (var database = Database.of(settings.with(DatabaseOptions.CONNECTIONS_MAX, 1))) {
            var table = table(database);
            database.jooq().execute("alter table doudou_outbox set (autovacuum_enabled = off)");
            database.jooq().execute("vacuum analyze doudou_outbox");
            // The server keeps a plan after ten runs of a statement.
            IntStream.range(0, 20).forEach(_ -> table.take(100, _ -> List.of()));
            drain(database, fill(database, table));
        }
    }

    private static long rowsRead(String url) {
        try (var observer = Database.at(url)) {
            // A connection reports its counts at the latest when it ends.
            eventually(() -> sum(observer, "n_tup_del", "pg_stat_user_tables") == EVENTS);
            return sum(observer, "seq_tup_read", "pg_stat_user_tables")
                    + sum(observer, "idx_tup_read", "pg_stat_user_indexes");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void anEventThatIsRecordedLateTakesItsPredecessorsAlong(Dialect dialect) throws Exception {
        try (var database = Database.at(Databases.create(dialect))) {
            var table = table(database);
            var events = List.of("first", "second", "slow", "last");
            events.forEach(text -> table.add("stock", "one", Message.of(text)));
            broker.block("slow");
            try (var dispatcher = new Dispatcher(database, table, broker, clock)) {
                dispatcher.start();
                eventually(() -> table.backlog().waiting() == 2);
                // As if the round had not been recorded: "second" must not come after "slow".
                database.jooq()
                        .execute(
                                "insert into doudou_outbox select 2, topic, event_key, message, 0,"
                                        + " due_at, 0, '' from doudou_outbox where id = 3");
                broker.release();
                eventually(() -> table.backlog().waiting() == 0);
            }
            assertThat(broker.published()).isEqualTo(events);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aFailureInABatchHoldsUpTheRestOfIt(Dialect dialect) {
        try (var database = Database.at(Databases.create(dialect))) {
            var table = fill(database, table(database));
            broker.refuse("50");
            try (var dispatcher = new Dispatcher(database, table, broker, clock)) {
                dispatcher.start();
                eventually(() -> dispatcher.backlog().failing() == 1);
                assertThat(broker.published()).isEqualTo(texts().subList(0, 50));
                broker.refuse("nothing");
                clock.advance(Duration.ofMinutes(1));
                dispatcher.wake();
                eventually(() -> dispatcher.delivered() >= EVENTS);
            }
            assertThat(broker.published()).isEqualTo(texts());
        }
    }

    @Test
    void aNewEventWithAnotherKeyDoesNotWaitForTheBacklog() {
        try (var database = Database.at(Databases.create(Dialect.H2))) {
            var table = fill(database, table(database));
            var rounds =
                    new Rounds(
                            table,
                            clock,
                            events -> events.stream().map(Attempt::delivered).toList());
            rounds.next(100, false);
            assertThat(rounds.next(100, false)).hasSize(100);
            table.add("stock", "other", Message.of("new"));
            assertThat(rounds.next(100, true))
                    .extracting(attempt -> attempt.event().key())
                    .containsExactly("one", "other");
        }
    }

    @Test
    void largeEventsAreReadAFewMegabytesAtATime() {
        try (var database = Database.at(Databases.create(Dialect.SQLITE))) {
            var table = table(database);
            IntStream.range(0, 40)
                    .forEach(
                            i -> table.add("stock", "key " + i % 5, Message.of(new byte[500_000])));
            var ids = new ArrayList<Long>();
            var rounds =
                    new Rounds(
                            table,
                            clock,
                            events -> {
                                assertThat(
                                                events.stream()
                                                        .mapToLong(each -> each.json().length)
                                                        .sum())
                                        .isLessThan(5L << 20);
                                events.forEach(each ->
                                        assertThat(each.message().bodyBytes()).isEqualTo(500_000));
                                events.forEach(each -> ids.add(each.id()));
                                return events.stream().map(Attempt::delivered).toList();
                            });
            for (int i = 0; i < 100 && rounds.hasNext(); i++) {
                rounds.next(100, false);
            }
            assertThat(ids).hasSize(40).filteredOn(id -> id % 5 == 1).isSorted();
        }
    }

    @Tag("system")
    @Test
    void aSearchDoesNotReadTheEventsThatWaitForASubscriber() {
        var settings = Settings.none().with(DatabaseOptions.URL, Databases.create(Dialect.MARIADB));
        try (var database = Database.of(settings.with(DatabaseOptions.CONNECTIONS_MAX, 1))) {
            var table = fill(database, table(database));
            table.take(100, events -> events.stream().map(Attempt::withoutQueue).toList());
            table.unsubscribed().counted(RowGroup.ofOutbox(new OutboxSql(database)));
            table.add("orders", "one", Message.of("new"));
            long before = handlerReads(database);
            assertThat(table.take(100, events -> events.stream().map(Attempt::delivered).toList()))
                    .hasSize(1);
            assertThat(table.backlog().waiting()).isZero();
            assertThat(handlerReads(database) - before).isLessThan(EVENTS / 10);

            clock.advance(Duration.ofMinutes(1));
            drain(database, table);
        }
    }

    private OutboxTable table(Database database) {
        var table = new OutboxTable(database, Owner.NONE, clock);
        table.create();
        return table;
    }

    private static OutboxTable fill(Database database, OutboxTable table) {
        database.transaction(
                () -> texts().forEach(text -> table.add("stock", "one", Message.of(text))));
        return table;
    }

    private static List<String> texts() {
        return IntStream.range(0, EVENTS).mapToObj(Integer::toString).toList();
    }

    private void drain(Database database, OutboxTable table) {
        try (var dispatcher = new Dispatcher(database, table, broker, clock)) {
            dispatcher.start();
            eventually(() -> dispatcher.delivered() >= EVENTS);
        }
        assertThat(broker.published()).isEqualTo(texts());
    }

    private static long sum(Database database, String column, String view) {
        var sql = "select coalesce(sum(%s), 0) from %s".formatted(column, view);
        return database.jooq().fetchSingle(sql).get(0, Long.class);
    }

    /** Counts the statements that end. */
    private static final class StatementCount implements SpanRecorder.Span {

        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void failed(Throwable failure) {}

        @Override
        public void close() {
            count.incrementAndGet();
        }
    }
}
