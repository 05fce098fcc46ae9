package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.SortField;
import org.jooq.SortOrder;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads parts of a result, in a total order and of a limited size. Thread-safe. */
final class RowPages<R> {

    private final RowSearch<R> search;
    private final List<Column<?>> columns;
    private final Field<?>[] fields;
    private final List<Field<?>> key;

    RowPages(RowSearch<R> search, List<Column<?>> columns) {
        this.search = search;
        this.columns = columns;
        this.fields = search.table().columns();
        this.key =
                IntStream.range(0, fields.length)
                        .filter(index -> columns.get(index).is(Trait.KEY))
                        .<Field<?>>mapToObj(index -> fields[index])
                        .toList();
    }

    Page requested(int number, int size) {
        search.statements().pageLimit().checkRequested(size);
        return Page.of(number, size);
    }

    PageOf<R> page(Condition where, Page page, OrderField<?>[] order) {
        search.statements().pageLimit().check(page, () -> search.count(where));
        return search.page(where, page, total(order));
    }

    List<R> slice(Condition where, int limit, long offset, OrderField<?>[] order) {
        search.statements().pageLimit().check(limit, 0);
        if (offset < 0) {
            throw new PageRefused("the offset must be at least 0, but is " + offset);
        }
        return search.rows(where, limit, offset, search.mapper(), total(order));
    }

    CursorPage<R> after(Condition where, String cursor, int size, OrderField<?>[] order) {
        search.statements().pageLimit().check(size, 1);
        // The keyset sorts by the stored forms, which hides their converters.
        var recoded = new RecodedColumns(search.statements()::reportRule);
        for (var part : order) {
            recoded.checkSorted(part instanceof SortField<?> sorted ? sorted.$field() : part);
        }
        var keyset = new Keyset(fields, columns, search.statements().dialect(), total(order));
        // The extra row tells whether another page follows.
        var rows =
                search.rows(
                        where.and(keyset.after(cursor)),
                        size + 1L,
                        0,
                        row -> new Positioned<>(search.mapper().of(row), keyset.position(row)),
                        keyset.order());
        if (rows.size() > size) {
            SortLength.requireSorted(search.statements(), rows.get(size - 1).position());
        }
        return new CursorPage<>(
                rows.stream().limit(size).map(Positioned::row).toList(),
                rows.size() > size
                        ? Optional.of(keyset.cursor(rows.get(size - 1).position()))
                        : Optional.empty());
    }

    /**
     * Appends the key, because a database may sort equal rows differently for each page. It follows
     * the direction of the last part, so that one index can serve both.
     */
    private OrderField<?>[] total(OrderField<?>[] order) {
        var total = order;
        for (var column : key) {
            if (!sortsBy(order, column)) {
                boolean isDescending =
                        order.length > 0
                                && order[order.length - 1] instanceof SortField<?> last
                                && last.$sortOrder() == SortOrder.DESC;
                total = Arrays.copyOf(total, total.length + 1, OrderField[].class);
                total[total.length - 1] = isDescending ? column.desc() : column.asc();
            }
        }
        return total;
    }

    private static boolean sortsBy(OrderField<?>[] order, Field<?> column) {
        for (var part : order) {
            if (column.equals(part instanceof SortField<?> sorted ? sorted.$field() : part)) {
                return true;
            }
        }
        return false;
    }

    /** A row with its sort values. */
    private record Positioned<R>(R row, List<@Nullable Object> position) {}
}
