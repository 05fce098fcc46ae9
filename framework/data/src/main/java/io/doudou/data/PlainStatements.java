package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the SQL of one table's {@linkplain PlainQuery plain queries} by structure. A program has
 * few of them, and rendering SQL takes longer than an in-process database needs to run it.
 * Thread-safe.
 */
final class PlainStatements {

    /** The cache is cleared at this size; an entry takes up to a few kilobytes. */
    private static final int CACHE_MAX = 500;

    /** Queries with more values are not cached: long lists rarely have the same length twice. */
    private static final int CACHED_VALUES_MAX = 50;

    private final TableSql table;
    private final Dialect dialect;
    private final @Nullable JoinedQueries tree;
    private final IdentityHashMap<Field<?>, Integer> columns = new IdentityHashMap<>();
    private final Map<String, PlainSql> cache = new ConcurrentHashMap<>();

    /**
     * Statements on a table.
     *
     * @param fields that conditions name, in the order of the table's columns
     */
    PlainStatements(TableSql table, Dialect dialect, Field<?>[] fields) {
        this(table, dialect, fields, null);
    }

    /** The same for a record whose queries also select its children, if it has any. */
    PlainStatements(
            TableSql table, Dialect dialect, Field<?>[] fields, @Nullable JoinedQueries tree) {
        this.tree = tree;
        this.table = table;
        this.dialect = dialect;
        for (int i = 0; i < fields.length; i++) {
            columns.put(fields[i], i);
        }
    }

    /** A query as SQL with its values; null when jOOQ has to write it. */
    @Nullable PlainStatement of(Condition where, OrderField<?>... order) {
        var query = new PlainQuery(columns);
        // In jOOQ's own SQL, TenantQueries adds this condition.
        var tenant = table.currentTenant();
        if (tenant != null) {
            query.limitTo(Objects.requireNonNull(table.tenant()).index(), tenant);
        }
        return query.read(where, order)
                ? new PlainStatement(sql(query), query.values(), dialect)
                : null;
    }

    private PlainSql sql(PlainQuery query) {
        var structure = query.structure();
        var written = cache.get(structure);
        if (written == null) {
            written = PlainSql.of(structure, table, tree);
            if (query.values().size() <= CACHED_VALUES_MAX) {
                if (cache.size() >= CACHE_MAX) {
                    cache.clear();
                }
                cache.put(structure, written);
            }
        }
        return written;
    }

    /** SQL, and the values for its parameters. */
    record PlainStatement(PlainSql sql, List<Object> values, Dialect dialect) {

        /**
         * Binds the values, starting at parameter {@code first}.
         *
         * @return the index of the next parameter
         */
        int bind(PreparedStatement statement, int first) throws SQLException {
            int next = first;
            for (int i = 0; i < values.size(); i++) {
                bind(statement, next++, sql.parameters().get(i), values.get(i));
            }
            return next;
        }

        @SuppressWarnings("unchecked") // The value has the type of the column's field.
        private <T> void bind(
                PreparedStatement statement, int index, Column<T> column, Object value)
                throws SQLException {
            column.bind(statement, index, (T) value, dialect);
        }
    }
}
