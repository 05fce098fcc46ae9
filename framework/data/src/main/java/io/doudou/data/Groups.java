package io.doudou.data;

import io.doudou.api.Api;

import org.jooq.Field;
import org.jooq.Record;
import org.jooq.exception.MappingException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collector;

/**
 * Collects the rows of a join into lists, in the order of the query. The absent side of a left join
 * gives an empty list, which jOOQ's {@code fetchGroups} cannot.
 *
 * <pre>{@code
 * Map<Brand, List<Product>> byBrand = database.jooq()
 *         .select().from(BRAND).leftJoin(PRODUCT).onKey()
 *         .collect(Groups.by(Brand.class, Product.class));
 * }</pre>
 */
@Api
public final class Groups {

    private Groups() {}

    /** Groups records by the value of a column, which the query must select. */
    public static <K, V> Collector<Record, ?, Map<K, List<V>>> by(Field<K> key, Class<V> element) {
        return collector(row -> selected(key, row), element);
    }

    /** Groups records by another record of the same row. */
    public static <K, V> Collector<Record, ?, Map<K, List<V>>> by(Class<K> key, Class<V> element) {
        return collector(row -> RecordMappers.intoByName(row, key), element);
    }

    /** For a column that the row lacks, jOOQ would take any other of the same name. */
    private static <K> K selected(Field<K> key, Record row) {
        if (!Arrays.asList(row.fields()).contains(key)) {
            throw new MappingException(
                    "the key %s of Groups.by is not selected, only %s: select it, or use coerce(...) on plain SQL"
                            .formatted(
                                    new QueryColumn(0, key, key.getName()),
                                    QueryColumn.of(row.fields())));
        }
        RecordMappers.checkGroups(row, key);
        return row.get(key);
    }

    private static <K, V> Collector<Record, ?, Map<K, List<V>>> collector(
            Function<Record, K> key, Class<V> element) {
        return Collector.<Record, Map<K, List<V>>>of(
                LinkedHashMap::new,
                (groups, row) -> {
                    var group = groups.computeIfAbsent(key.apply(row), _ -> new ArrayList<>());
                    var value = RecordMappers.intoByName(row, element);
                    if (value != null) {
                        group.add(value);
                    }
                },
                Groups::merged);
    }

    private static <K, V> Map<K, List<V>> merged(Map<K, List<V>> first, Map<K, List<V>> second) {
        second.forEach(
                (key, values) -> first.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(values));
        return first;
    }
}
