package io.doudou.data.transaction;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Cancelled;

import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;

/** A session that waits for a lock does not notice that its client has closed the connection. */
@Tag("system")
class AbandonedSessionsTest {

    /** More than the pool has connections. */
    private static final int HANG_UPS = 25;

    private static final String SALE = "update stock set amount = amount - ";

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void callersThatHangUpLeaveNoSessionAndThePatientOneStays(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        try (var database = Database.at(url);
                var stock = new LockedStock(dialect, url)) {
            var patient = new FutureTask<>(() -> database.jooq().execute(SALE + 100));
            Thread.startVirtualThread(patient);
            eventually(() -> stock.waiting().contains(SALE + 100));

            for (int amount = 1; amount <= HANG_UPS; amount++) {
                var sale = SALE + amount;
                var handler =
                        new FutureTask<>(() -> catchThrowable(() -> database.jooq().execute(sale)));
                var thread = Thread.startVirtualThread(handler);
                eventually(() -> stock.waiting().contains(sale));
                thread.interrupt();
                assertThat(Bounded.result(handler)).isInstanceOf(Cancelled.class);
            }

            eventually(() -> stock.waiting().equals(List.of(SALE + 100)));
            stock.unlock();
            assertThat(Bounded.result(patient)).isOne();
            assertThat(stock.amount()).isEqualTo(900);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aSocketTimeoutLeavesNoSession(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        var limit = "&socketTimeout=" + (dialect == Dialect.POSTGRES ? 4 : 4000);
        try (var database = Database.at(url + limit);
                var stock = new LockedStock(dialect, url)) {
            assertThat(catchThrowable(() -> database.jooq().execute(SALE + 1))).isNotNull();

            eventually(() -> stock.waiting().isEmpty());
            stock.unlock();
            assertThat(stock.amount()).isEqualTo(1000);
        }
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

        List<String> waiting() {
            return DSL.using(observer).fetch(statements).getValues(0, String.class).stream()
                    .filter(it -> it.startsWith(SALE))
                    .toList();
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
