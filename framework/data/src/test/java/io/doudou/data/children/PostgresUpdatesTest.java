package io.doudou.data.children;

import static io.doudou.data.children.ChildrenContract.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.children.Order.Line;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** An update in the DAO's own transaction needs no savepoints, and loses nothing without them. */
@Tag("system")
class PostgresUpdatesTest {

    /** The driver prepares each statement on the server at its first use. */
    private final String url = Databases.create(Dialect.POSTGRES) + "&prepareThreshold=1";

    @AutoClose private final Database otherNode = Database.at(url);
    @AutoClose private Database database;
    private OrderDao orders;
    private Order order;

    @BeforeEach
    void insertAnOrder() {
        Tables.update(otherNode, Order.class);
        otherNode.jooq().execute("alter table t_order_lines add check (quantity >= 0)");
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, url)
                                .with(DatabaseOptions.CONNECTIONS_MAX, 1));
        orders = OrderDao.of(database);
        order = orders.insert(order(1));
    }

    @Test
    void ownerAndChildAreWrittenWithoutSubtransactions() {
        orders.update(withQuantity(5));

        var writers = "select xmin::text from t_order union select xmin::text from t_order_lines";
        assertThat(database.jooq().fetch(writers)).hasSize(1);
    }

    @Test
    void afterAFailedUpdateTheNextTransactionStillSurvivesAFailure() {
        assertThatExceptionOfType(ConstraintViolated.class)
                .isThrownBy(() -> orders.update(withQuantity(-1)));
        assertThat(orders.get(order.id())).contains(order);

        database.transaction(() -> {
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() ->
                            database.jooq().execute("update t_order_lines set quantity =" + " -1"));
            assertThat(orders.update(withQuantity(5))).isPresent();
        });
    }

    @Test
    void anUpdateSurvivesAMigrationThatWidensAColumn() {
        order = orders.update(withQuantity(5)).orElseThrow();
        otherNode.jooq().execute("alter table t_order_lines alter product type varchar(500)");

        var stored = orders.update(withQuantity(6)).orElseThrow();

        assertThat(stored.version()).isEqualTo(2);
        assertThat(orders.get(order.id())).contains(stored);
    }

    private Order withQuantity(int quantity) {
        var line = order.lines().getFirst();
        return order.withLines(List.of(new Line(line.id(), line.product(), quantity)));
    }
}
