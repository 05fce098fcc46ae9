package io.doudou.data.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Transaction;
import io.doudou.data.Transaction.Isolation;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** On MySQL and MariaDB, writers that share no row do not deadlock. */
@Tag("system")
@ParameterizedClass
@EnumSource(names = {"MARIADB", "MYSQL"})
class InnoDbWritersTest {

    private static final List<Basket.Item> TEA = List.of(new Basket.Item(0, "tea"));

    @Parameter private Dialect dialect;

    @Test
    void theyInsertAndAddTheFirstChild() throws Exception {
        try (var database = withTables(Database.at(Databases.create(dialect)))) {
            var baskets = BasketDao.of(database);
            write(_ -> database.transaction(() -> baskets.insert(new Basket(0, "a", TEA))));
            database.jooq().execute("create index by_basket on basket_items (basket_id)");
            var empty = baskets.insertAll(Collections.nCopies(100, new Basket(0, "a", List.of())));
            write(i ->
                    database.transaction(
                            () -> baskets.update(new Basket(empty.get(i).id(), "a", TEA))));

            assertThat(baskets.selectAll()).hasSize(200).allMatch(it -> it.items().size() == 1);
        }
    }

    @Test
    void earlierDefaultsAndTheUrlKeepTheServersLevelExceptInADaosOwnTransaction() throws Exception {
        var url = Databases.create(dialect);
        var named =
                dialect == Dialect.MYSQL
                        ? "transaction_isolation='REPEATABLE-READ'"
                        : "tx_isolation='REPEATABLE-READ'";
        try (var earlier = withTables(Databases.withDefaults("0.4.0", url));
                var chosen = Database.at(url + "&sessionVariables=" + named)) {
            for (var each : List.of(earlier, chosen)) {
                assertThat(each.jdbc(Connection::getTransactionIsolation))
                        .isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
            }
            write(_ -> BasketDao.of(earlier).insert(new Basket(0, "a", TEA)));
        }
    }

    @Test
    void earlierDefaultsStillWriteWhereTheBinaryLogHoldsStatements() {
        var level = dialect == Dialect.MYSQL ? "transaction_isolation" : "tx_isolation";
        // The shared servers keep no binary log, so a trigger raises the error of one that does.
        var refusal =
                """
                create trigger refusal before insert on basket for each row
                if @@%s = 'READ-COMMITTED' then
                    signal sqlstate 'HY000' set mysql_errno = 1665;
                end if
                """;
        var url = Databases.create(dialect);
        try (var database = withTables(Databases.withDefaults("0.4.0", url))) {
            database.jooq().execute(refusal.formatted(level));
            var baskets = BasketDao.of(database);
            var basket = baskets.insert(new Basket(0, "a", TEA));

            assertThat(baskets.selectAll()).containsExactly(basket);
        }
    }

    @Test
    void codeThatMayNeedAGapLockIsReportedUnlessItChoosesItsLevel() {
        try (var database = withTables(Database.at(Databases.create(dialect)));
                var log = new LogLines("io.doudou.data")) {
            Database.Action<RuntimeException> guarded =
                    () -> {
                        database.jooq().fetch("select * from basket where buyer = 'a' for update");
                        BasketDao.of(database).insert(new Basket(0, "a", TEA));
                    };
            database.transaction(Transaction.PLAIN.isolated(Isolation.READ_COMMITTED), guarded);
            assertThat(log.with("locks rows of basket")).isEmpty();
            database.transaction(guarded);
            assertThat(log.with("locks rows of basket")).hasSize(1);
        }
    }

    private static Database withTables(Database database) {
        database.jooq()
                .execute(
                        "create table basket (id bigint auto_increment primary key, buyer"
                                + " varchar(255))");
        database.jooq()
                .execute(
                        "create table basket_items (id bigint auto_increment primary key, basket_id"
                                + " bigint, name varchar(255))");
        return database;
    }

    private static void write(IntFunction<?> writer) throws Exception {
        var next = new AtomicInteger();
        Bounded.all(
                Collections.<Callable<Object>>nCopies(
                        4,
                        () ->
                                IntStream.range(0, 25)
                                        .mapToObj(_ -> writer.apply(next.getAndIncrement()))
                                        .toList()));
    }
}
