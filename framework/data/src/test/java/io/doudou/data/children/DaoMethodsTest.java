package io.doudou.data.children;

import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.children.ChildrenContract.order;
import static io.doudou.data.children.OrderLinesTable.ORDER_LINES;
import static io.doudou.data.children.OrderTable.ORDER;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.call.SpanRecorder;
import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Page;
import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Every public method of a DAO covers the children of a record, leaves them alone, or refuses. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
class DaoMethodsTest {

    /** These neither read nor write a record. */
    private static final Set<String> WITHOUT_RECORDS =
            Set.of("count", "countAll", "exists", "containing", "ordered", "requestedPage");

    @AutoClose private final Database database = Database.at(Databases.create(Dialect.H2));
    private final OrderDao orders = OrderDao.of(database);
    private final List<String> statements = new ArrayList<>();

    @BeforeEach
    void createTables() {
        Tables.update(database, Order.class);
        database.recordSpans((name, _) -> {
            statements.add(name);
            return new Ignored();
        });
    }

    @Test
    void everyMethodIsTriedHere() {
        var tried =
                Stream.of(reads(), writes(), columnWrites(), deletes(), refusals())
                        .flatMap(calls -> calls.keySet().stream());
        assertThat(Stream.of(Dao.class.getDeclaredMethods()))
                .filteredOn(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .hasSameElementsAs(Stream.concat(tried, WITHOUT_RECORDS.stream()).toList());
    }

    private Map<String, Supplier<Order>> reads() {
        var all = noCondition();
        return Map.of(
                "get", () -> orders.get(1L).orElseThrow(),
                "lock", () -> database.transaction(() -> orders.lock(1L).orElseThrow()),
                "find", () -> orders.find(all).orElseThrow(),
                "select", () -> orders.select(all).getFirst(),
                "selectAll", () -> orders.selectAll().getFirst(),
                "selectGrouped",
                        () ->
                                orders.selectGrouped(ORDER.ID, List.of(1L))
                                        .values()
                                        .iterator()
                                        .next()
                                        .getFirst(),
                "stream", this::streamed,
                "page", () -> orders.page(all, Page.of(1, 1)).items().getFirst(),
                "slice", () -> orders.slice(all, 1, 0).getFirst(),
                "pageAfter", () -> orders.pageAfter(all, "", 1).items().getFirst());
    }

    private Order streamed() {
        try (var source = orders.stream(noCondition())) {
            return source.iterator().next();
        }
    }

    @Test
    void readsReturnTheChildren() {
        var order = orders.insert(order(3));
        reads().forEach((name, read) -> assertThat(read.get()).as(name).isEqualTo(order));
    }

    private Map<String, Function<Order, Order>> writes() {
        var lines = order(3).lines();
        return Map.of(
                "insert", _ -> orders.insert(order(3), List.of()),
                "insertAll", _ -> orders.insertAll(List.of(order(3))).getFirst(),
                "insertIfAbsent", _ -> orders.insertIfAbsent(order(3)).orElseThrow(),
                "update", old -> orders.update(old.withLines(lines)).orElseThrow(),
                "upsert", old -> orders.upsert(old.withLines(lines)));
    }

    @Test
    void writesStoreTheChildren() {
        writes().forEach((name, write) -> {
            var written = write.apply(orders.insert(order(1)));
            assertThat(written.lines()).as(name).hasSize(3);
            assertThat(orders.get(written.id())).as(name).contains(written);
            assertThat(orders.insertIfAbsent(written)).isEmpty();
        });
    }

    private Map<String, Consumer<Order>> columnWrites() {
        var customer = List.of(ORDER.CUSTOMER);
        return Map.of(
                "updateColumns",
                        eve ->
                                assertThat(
                                                orders.updateColumns(eve, customer)
                                                        .orElseThrow()
                                                        .lines())
                                        .hasSize(2),
                "updateColumnsWhere",
                        eve -> orders.updateColumnsWhere(ORDER.ID.eq(eve.id()), eve, customer),
                "updating",
                        eve ->
                                orders.updating()
                                        .set(ORDER.CUSTOMER, "Eve")
                                        .where(ORDER.ID.eq(eve.id()))
                                        .execute());
    }

    @Test
    void writesOfNamedColumnsLeaveTheChildren() {
        columnWrites()
                .forEach((name, write) -> {
                    var old = orders.insert(order(2));
                    write.accept(new Order(old.id(), "Eve", List.of(), 0));
                    assertThat(orders.get(old.id()))
                            .as(name)
                            .contains(new Order(old.id(), "Eve", old.lines(), 1));
                });
    }

    private Map<String, Consumer<Long>> deletes() {
        return Map.of(
                "delete", orders::delete, "deleteWhere", id -> orders.deleteWhere(ORDER.ID.eq(id)));
    }

    @Test
    void deletesRemoveTheChildrenWithoutACascade() {
        database.jooq().execute("set referential_integrity false");
        deletes()
                .forEach((name, delete) -> {
                    delete.accept(orders.insert(order(2)).id());
                    assertThat(database.jooq().fetchCount(ORDER_LINES)).as(name).isZero();
                });
    }

    private Map<String, Runnable> refusals() {
        return Map.of(
                "updatePresent", () -> orders.updatePresent(order(1)),
                "upsertPresent", () -> orders.upsertPresent(order(1)),
                "updateWhere", () -> orders.updateWhere(allRows(), order(1)),
                "updatePresentWhere", () -> orders.updatePresentWhere(allRows(), order(1)));
    }

    @Test
    void theOthersRefuse() {
        refusals()
                .forEach((name, call) ->
                        assertThatExceptionOfType(UnsupportedOperationException.class)
                                .isThrownBy(call::run)
                                .withMessageStartingWith(name + " cannot tell"));
    }

    @Test
    void manyOwnersAreLoadedInOneStatementAndDeletedInParts() {
        var all = orders.insertAll(Collections.nCopies(1100, order(2)));
        statements.clear();
        assertThat(orders.selectAll(ORDER.ID)).isEqualTo(all);
        assertThat(statements).hasSize(1);
        assertThat(orders.deleteWhere(allRows())).isEqualTo(1100);
    }

    @Test
    void anUpdateWritesOnlyWhatDiffers() {
        var order = orders.insert(order(3));
        statements.clear();
        order = orders.update(order).orElseThrow();
        assertThat(statements).containsExactly("update t_order", "select t_order");

        var lines = new ArrayList<>(order.lines());
        lines.set(1, new Order.Line(lines.get(1).id(), "other", 1));
        statements.clear();
        orders.update(order.withLines(lines));
        assertThat(statements)
                .containsExactly("update t_order", "select t_order", "update t_order_lines");
    }

    private record Ignored() implements SpanRecorder.Span {
        @Override
        public void failed(Throwable failure) {}

        @Override
        public void close() {}
    }
}
