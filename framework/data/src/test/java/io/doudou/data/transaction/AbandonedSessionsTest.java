package io.doudou.data.transaction;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.OutcomeUnknown;
import io.doudou.fault.Cancelled;
import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;

import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/** A session that waits for a lock does not notice that its client has closed the connection. */
@Tag("system")
class AbandonedSessionsTest {

    /** More than the pool has connections. */
    private static final int HANG_UPS = 25;

    private static final String SALE = "update stock set amount = amount - ";

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void abandonedWritesKeepTheirPlacesInThePoolUntilTheyEnd(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        try (var database = open(url);
                var stock = new LockedStock(dialect, url)) {
            for (var sale : List.of(SALE + 1, SALE + 2)) {
                hangUp(database, sale, () -> stock.running().contains(sale));
            }

            assertThat(catchThrowable(() -> database.jooq().execute(SALE + 4)))
                    .hasMessageContaining("2 by statements that the server still runs");
            assertThat(stock.running()).contains(SALE + 1, SALE + 2);
            stock.unlock();
            eventually(() -> stock.amount() == 997);
            awaitConnection(database);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aProcedureRunsToItsEnd(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        try (var database = open(url);
                var stock = new LockedStock(dialect, url)) {
            var body = "begin insert into sale values (1); commit; " + SALE + "1; end";
            stock.execute("create table sale (id int)");
            stock.execute(
                    "create procedure sell() "
                            + (dialect == Dialect.POSTGRES
                                    ? "language plpgsql as '" + body + "'"
                                    : body));
            for (int sales : List.of(1, 2)) {
                hangUp(
                        database,
                        "call sell()",
                        () ->
                                DSL.using(stock.observer).fetch("select * from sale").size()
                                        == sales);
            }

            assertThat(catchThrowable(() -> database.jooq().execute("select 1")))
                    .hasMessageContaining("still runs");
            stock.unlock();
            eventually(() -> stock.amount() == 998);
        }
    }

    @Test
    void abandonedQueriesAreEndedOnPostgres() throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        try (var database = open(url);
                var stock = new LockedStock(Dialect.POSTGRES, url)) {
            DSL.using(stock.locker).execute("lock table stock");
            for (int i = 0; i < HANG_UPS; i++) {
                var query = "select %s from stock".formatted(i);
                hangUp(database, query, () -> stock.running().contains(query));
            }
            eventually(() -> stock.running().stream().noneMatch(it -> it.endsWith("from stock")));
        }
    }

    @Test
    void aCommitThatWaitsForAStandbyStaysInvisible() throws Exception {
        try (var server = DatabaseServer.postgres()) {
            var url = server.newDatabase();
            try (var setup = DriverManager.getConnection(url)) {
                DSL.using(setup).execute("create table sale (id int)");
                DSL.using(setup)
                        .execute(
                                "create function sell() returns int language sql as 'insert into"
                                        + " sale values (1) returning id'");
            }
            server.execute("alter system set synchronous_standby_names = 'away'");
            server.kill();
            server.restart();
            try (var database = open(url + "&socketTimeout=3&options=-c%20synchronous_commit=on");
                    var observer = DriverManager.getConnection(url)) {
                var jooq = database.jooq();
                awaitConnection(database);
                assertThat(
                                catchThrowable(() ->
                                        database.transaction(() ->
                                                jooq.execute("insert into sale values" + " (1)"))))
                        .isInstanceOf(OutcomeUnknown.class);
                awaitConnection(database);
                assertThat(
                                catchThrowable(
                                        () -> jooq.select(DSL.function("sell", int.class)).fetch()))
                        .isInstanceOfSatisfying(
                                OutcomeUnknown.class,
                                it -> assertThat(it.fault().status()).isEqualTo(500));

                assertThat(catchThrowable(() -> jooq.execute("select 1")))
                        .hasMessageContaining("still runs");
                assertThat(DSL.using(observer).fetch("select * from sale")).isEmpty();
            }
        }
    }

    private static Database open(String url) {
        return Database.of(
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(DatabaseOptions.CONNECTIONS_MAX, 2)
                        .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofSeconds(2)));
    }

    private static void awaitConnection(Database database) {
        eventually(() -> catchThrowable(() -> database.jooq().execute("select 1")) == null);
    }

    private static void hangUp(Database database, String sql, BooleanSupplier isWaiting)
            throws Exception {
        awaitConnection(database);
        var handler = new FutureTask<>(() -> catchThrowable(() -> database.jooq().execute(sql)));
        var thread = Thread.startVirtualThread(handler);
        eventually(() -> isWaiting.getAsBoolean());
        thread.interrupt();
        assertThat(Bounded.result(handler)).isInstanceOf(Cancelled.class);
    }

    /** A table of one row, which another program has locked. */
    private static final class LockedStock implements AutoCloseable {

        private final String statements;
        private final Connection locker;
        private final Connection observer;

        LockedStock(Dialect dialect, String url) throws SQLException {
            statements =
                    dialect == Dialect.POSTGRES
                            ? "select query from pg_stat_activity"
                                    + " where datname = current_database() and state = 'active'"
                            : "select info from information_schema.processlist"
                                    + " where db = database() and info is not null";
            locker = DriverManager.getConnection(url);
            observer = DriverManager.getConnection(url);
            DSL.using(locker).execute("create table stock (id int primary key, amount int)");
            DSL.using(locker).execute("insert into stock values (1, 1000)");
            locker.setAutoCommit(false);
            DSL.using(locker).execute("update stock set amount = 0");
        }

        List<String> running() {
            return DSL.using(observer).fetch(statements).getValues(0, String.class);
        }

        void execute(String sql) {
            DSL.using(observer).execute(sql);
        }

        void unlock() throws SQLException {
            locker.rollback();
        }

        int amount() {
            return DSL.using(observer)
                    .fetchSingle("select amount from stock for update")
                    .get(0, int.class);
        }

        @Override
        public void close() throws SQLException {
            locker.close();
            observer.close();
        }
    }
}
