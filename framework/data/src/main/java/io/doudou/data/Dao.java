package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.data.Column.Trait;
import io.doudou.fault.Fault;
import io.doudou.stream.Source;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.UpdateSetStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The base class of the data access object (DAO) that is generated for each {@code @Table} record.
 * Thread-safe. All operations except {@link #stream} join the current {@link Database#transaction}.
 *
 * <pre>{@code
 * var books = BookDao.of(database);
 * long id = books.insert(new Book(0, "Dune", "Herbert")).id();
 * var found = books.select(BOOK.AUTHOR.eq("Herbert"), BOOK.TITLE.asc());
 * }</pre>
 *
 * <p>Methods that write a record return it as it was stored, so it equals the result of {@link
 * #get}.
 *
 * <p>A record is read, inserted, updated and deleted together with the children in its {@code
 * OneToMany} lists, atomically. Methods that name columns leave the children as they are; those
 * that skip absent values or give many rows the same values throw {@link
 * UnsupportedOperationException}.
 *
 * <p>In a table with a {@link TenantId}, every method sees only the rows of the current tenant, and
 * throws without one.
 *
 * <p>Updates keep the members of a JSON column that its record does not have, such as those of a
 * newer version of the program.
 *
 * <p>Exceptions that are marked <i>strict</i> are thrown if the record was compiled with {@code
 * doudou.defaults} 0.3.0 or later. Otherwise the call succeeds, and logs a warning once.
 *
 * <p>On failure, methods throw a {@link DatabaseException} whose subclass indicates how to recover,
 * or a {@link ValueRefused} before the statement is sent.
 *
 * @param <R> the record
 * @param <K> the type of its key
 */
@Api
public abstract class Dao<R, K> {

    private final Database database;
    private final Statements statements;
    private final TableSql sql;
    private final KeyedRows<R, K> rows;
    private final RowInserts<R, K> inserts;
    private final RowUpdates<R, K> updates;
    private final LossyCalls<R> losses;

    /** Takes the place of the parts above if the record owns lists; otherwise null. */
    private final @Nullable TreeRows<R, K> tree;

    /** Created lazily at the first condition, because jOOQ loads slowly. */
    private volatile @Nullable ByCondition<R> byCondition;

    /** Creates a DAO for a table, whose name may be qualified as {@code schema.table}. */
    @SuppressWarnings("this-escape") // Generated subclasses have no state.
    protected Dao(Database database, String table, Column<?>... columns) {
        this.database = database;
        this.statements = database.statements();
        this.sql = new TableSql(statements.dialect(), table, List.of(columns));
        this.rows = new KeyedRows<>(statements, sql, this, Map.of());
        this.inserts = new RowInserts<>(rows);
        this.updates = new RowUpdates<>(rows, inserts);
        this.losses = new LossyCalls<>(statements, sql, this);
        this.tree = children().isEmpty() ? null : new TreeRows<>(database, sql, this);
        if (sql.tenant() != null) {
            statements.connections().tenants().add(table);
            statements.tablesWithTenants().putIfAbsent(table, this::table);
        } else {
            statements.connections().tenants().addDaoWithoutTenants(getClass());
        }
        statements.connections().tenants().requireDeclarations();
        statements.connections().foreignJooq().add(table, List.of(columns));
        database.tables().add(table, List.of(columns));
        if (!(this instanceof NodeDao)) {
            statements.samples().putIfAbsent(table, this::queryNothing);
        }
    }

    /**
     * Inserts a row, and returns it with the values that the database generated. If the record has
     * a key that could be generated, later keys are generated above it.
     */
    public final R insert(R row) {
        requireUnowned();
        return tree == null ? inserts.insert(row) : tree.insert(row);
    }

    /**
     * As {@link #insert(Object)}, but these columns get their database defaults instead of the
     * record's values.
     *
     * @throws IllegalArgumentException if one is a part of the key, or no column of this table
     */
    public final R insert(R row, Collection<? extends Field<?>> defaults) {
        requireUnowned();
        if (tree != null) {
            return tree.insert(row, defaults);
        }
        var omitted = columns(defaults);
        if (omitted.stream().anyMatch(column -> column.is(Trait.KEY))) {
            throw new IllegalArgumentException(
                    "a key cannot get its default: give its value, or use @GeneratedValue");
        }
        return omitted.isEmpty() ? insert(row) : inserts.insert(row, omitted);
    }

    /**
     * As {@link #insert(Object)}, unless a row has the same key or the same values in a unique
     * constraint. Of several concurrent calls, one inserts.
     *
     * @return the stored record; empty if such a row exists, which stays unchanged
     * @throws ConstraintViolated if the row with this key belongs to another tenant
     */
    public final Optional<R> insertIfAbsent(R row) {
        requireUnowned();
        return tree == null ? inserts.insertIfAbsent(row) : tree.insertIfAbsent(row);
    }

    /** Inserts all rows atomically, much faster than one by one, and returns them in order. */
    public final List<R> insertAll(List<R> rows) {
        requireUnowned();
        return tree == null
                ? statements.atomically(() -> inserts.insertAll(rows))
                : tree.insertAll(rows);
    }

    /**
     * Updates all updatable columns of the row with this record's key.
     *
     * @return the stored record, with its new version; empty if there is no such row
     * @throws StaleRow if the row's version differs from the record's
     */
    public final Optional<R> update(R row) {
        requireUnowned();
        return tree == null ? updates.update(row) : tree.update(row);
    }

    /**
     * As {@link #update(Object)}, but changes only these columns, whatever their values are.
     *
     * @throws IllegalArgumentException if one is no updatable column of this table
     */
    public final Optional<R> updateColumns(R row, Collection<? extends Field<?>> columns) {
        requireUnowned();
        return tree == null
                ? updates.update(row, updatable(columns))
                : tree.updateColumns(row, columns);
    }

    /**
     * Updates only the columns for which the record has a value. Null is skipped, and so are zero,
     * false and an empty string or byte array in non-nullable record components.
     *
     * @return the stored record, with its new version; empty if there is no such row
     * @throws StaleRow if the row's version differs from the record's
     * @throws IllegalArgumentException (strict) if a skipped value other than null differs from the
     *     stored one; use {@link #updateColumns}
     * @deprecated this cannot store null, zero or false; use {@link #updateColumns} or {@link
     *     #updating}
     */
    @Deprecated
    public final Optional<R> updatePresent(R row) {
        requireSingleRows("updatePresent", "update or updateColumns");
        return updates.updatePresent(row);
    }

    /**
     * Inserts a row or updates the existing one. Rows are matched by key or, if the key is yet to
     * be generated, by the first unique column, if any; null matches no row.
     *
     * @return the stored record, with its key and version
     * @throws StaleRow if the row with this key has another version than the record (strict for a
     *     record with version 0)
     * @throws ConstraintViolated if another row has the same value in another unique column
     */
    public final R upsert(R row) {
        requireUnowned();
        return tree == null ? updates.upsert(row) : tree.upsert(row);
    }

    /**
     * As {@link #upsert}, but an existing row keeps the columns that {@link #updatePresent} skips.
     *
     * @deprecated use {@link #upsert}, or {@link #insertIfAbsent} and {@link #updateColumns}
     */
    @Deprecated
    public final R upsertPresent(R row) {
        requireSingleRows("upsertPresent", "upsert");
        return updates.upsertPresent(row);
    }

    /**
     * Sets the updatable columns of all matching rows, except the key, to this record's values, and
     * returns the number of rows. Increments the version, as any other update does.
     */
    public final int updateWhere(Condition where, R values) {
        requireSingleRows("updateWhere", "updateColumnsWhere");
        return byCondition().changes().update(checked(where), values, sql.columns());
    }

    /**
     * As {@link #updateWhere(Condition, Object)}, but changes only these columns.
     *
     * @throws IllegalArgumentException if one is no updatable column of this table
     */
    public final int updateColumnsWhere(
            Condition where, R values, Collection<? extends Field<?>> columns) {
        requireUnowned();
        return byCondition().changes().update(checked(where), values, updatable(columns));
    }

    /**
     * As {@link #updateWhere(Condition, Object)}, but skips the columns that {@link #updatePresent}
     * skips.
     *
     * @throws IllegalArgumentException (strict) if a skipped value is not null
     * @deprecated use {@link #updateColumnsWhere}
     */
    @Deprecated
    public final int updatePresentWhere(Condition where, R values) {
        requireSingleRows("updatePresentWhere", "updateColumnsWhere");
        var present = updates.present(values);
        losses.skipped(values, present).forEach(losses::reportSkipped);
        return byCondition().changes().update(checked(where), values, present);
    }

    /**
     * Begins a jOOQ update of this table that increments the version, for values that the database
     * computes. It throws {@link ConstraintViolated} if such a value breaks a validation
     * constraint, and is refused if the database cannot check that (from the defaults of 0.7.0 on).
     *
     * <pre>{@code
     * int rows = products.updating()
     *         .set(PRODUCT.STOCK, PRODUCT.STOCK.minus(4))
     *         .where(PRODUCT.ID.eq(id), PRODUCT.STOCK.ge(4))
     *         .execute();
     * }</pre>
     */
    public final UpdateSetStep<org.jooq.Record> updating() {
        requireUnowned();
        return byCondition().changes().begin(database.jooq());
    }

    /** The row with that key; empty when there is none. */
    public final Optional<R> get(K key) {
        return statements.retryingRead(() -> tree == null ? rows.get(key) : tree.get(key));
    }

    /**
     * As {@link #get}, and other transactions that lock or change the row wait until the current
     * one ends. A missing row is not reliably locked. SQLite locks the whole database.
     *
     * @throws IllegalStateException outside a transaction
     */
    public final Optional<R> lock(K key) {
        return tree == null ? rows.lock(key) : tree.lock(key);
    }

    /** Deletes the row with that key; false when there is none. */
    public final boolean delete(K key) {
        requireUnowned();
        return tree == null ? rows.delete(key) : tree.delete(key);
    }

    /**
     * Deletes all rows that match the condition, and returns their number.
     *
     * @throws StatementRefused with the defaults of 0.6.0, if all its filters are absent; see
     *     {@link Conditions#allRows}
     */
    public final int deleteWhere(Condition where) {
        requireUnowned();
        return tree == null
                ? byCondition().changes().delete(checked(where))
                : tree.deleteWhere(checked(where));
    }

    /**
     * The one row that matches the condition; empty when there is none.
     *
     * @throws IllegalStateException if several rows match; {@link #slice} gives the first of them
     */
    public final Optional<R> find(Condition where) {
        var found = byCondition().search().rows(where, 2, 0, this::read);
        if (found.size() > 1) {
            throw new IllegalStateException(
                    "several rows of %s match the condition of find: use a unique column, or slice"
                            .formatted(sql.name()));
        }
        return found.stream().findFirst();
    }

    /** Whether any row matches the condition. */
    public final boolean exists(Condition where) {
        return !byCondition().search().rows(checked(where), 1, 0, _ -> true).isEmpty();
    }

    /** Returns all rows of the table. */
    public final List<R> selectAll(OrderField<?>... order) {
        return select(DSL.noCondition(), order);
    }

    /** Returns all rows that match the condition. */
    public final List<R> select(Condition where, OrderField<?>... order) {
        return byCondition().search().rows(checked(where), order);
    }

    /**
     * Returns the rows for each of these values of a column, such as the children of a list of
     * parents. It takes one statement; if the database finds a row under a value that differs in
     * Java, as by ignoring case, it takes another for each value. So do values that differ only in
     * case, accents or trailing spaces.
     *
     * <pre>{@code
     * Map<Long, List<Review>> byBook = reviews.selectGrouped(REVIEW.BOOK_ID, bookIds);
     * }</pre>
     *
     * @return a list for every value, which may be empty, in the order of the values
     * @throws IllegalArgumentException if the field is no column of this table
     * @throws StatementRefused with the defaults of 0.7.0, in {@code Tenant.ALL}, if the column is
     *     or refers to a key that is unique only within a tenant
     */
    public final <V> Map<V, List<R>> selectGrouped(
            Field<V> column, Collection<? extends V> values, OrderField<?>... order) {
        int index = index(column);
        if (sql.tenant() != null
                && sql.currentTenant() == null
                && !statements.connections().tenants().isUnchecked()
                && table().isKeyWithinTenant(column)) {
            statements
                    .connections()
                    .tenants()
                    .refuseMixed(
                            "%s.%s is unique only within a tenant, so selectGrouped in Tenant.ALL would merge the rows of several: call it in Tenant.of(id).run(...), or group the result of select by the tenant too"
                                    .formatted(sql.name(), column.getName()));
        }
        return new RowGroups<V, R>(
                        some -> byCondition().search().rows(column.in(some), order),
                        row -> ValueCells.of(this, row).get(index),
                        sql.columns().get(index))
                .of(values);
    }

    /**
     * Streams the matching rows lazily, so that any number of them needs little memory. The stream
     * holds its own connection until its last row or until it is closed, and sees the data as it
     * was when it began. A streaming service method can return it.
     *
     * @throws IllegalStateException (strict) inside a transaction, which it cannot join
     */
    public final Source<R> stream(Condition where, OrderField<?>... order) {
        losses.checkStream();
        return byCondition().search().stream(checked(where), order);
    }

    /** Counts all rows of the table. */
    public final long countAll() {
        return count(DSL.noCondition());
    }

    /** Counts the rows that match the condition. */
    public final long count(Condition where) {
        return byCondition().search().count(checked(where));
    }

    /**
     * Returns one page of the rows that match the condition, and their total number. Rows that the
     * order leaves equal are sorted by key, in the direction of its last part.
     *
     * @throws IllegalArgumentException if the page exceeds {@link DatabaseOptions#PAGE_SIZE_MAX};
     *     services respond with 400
     */
    public final PageOf<R> page(Condition where, Page page, OrderField<?>... order) {
        return byCondition().pages().page(checked(where, order), page, order);
    }

    /**
     * Like {@link Page#of}, for a size that comes from outside the program. It is checked in any
     * code, and however few rows the table has.
     *
     * @throws IllegalArgumentException if the size exceeds {@link DatabaseOptions#PAGE_SIZE_MAX};
     *     services respond with 400
     */
    public final Page requestedPage(int number, int size) {
        return byCondition().pages().requested(number, size);
    }

    /** As {@link #page}, but returns up to {@code limit} rows after the first {@code offset}. */
    public final List<R> slice(Condition where, int limit, long offset, OrderField<?>... order) {
        return byCondition().pages().slice(checked(where, order), limit, offset, order);
    }

    /**
     * As {@link #page}, but continues after the last row of the previous page (keyset paging). Rows
     * that are added or deleted meanwhile shift nothing, and with an index on the order, late pages
     * are as fast as the first.
     *
     * @param cursor the empty string for the first page, then {@link CursorPage#next}; it contains
     *     the sort values and the key of a row, and is not encrypted
     * @param order columns of this table, except those of floats and JSON
     * @throws IllegalArgumentException if the cursor, the size or the order is invalid; services
     *     respond with 400
     */
    public final CursorPage<R> pageAfter(
            Condition where, String cursor, int size, OrderField<?>... order) {
        return byCondition().pages().after(checked(where), cursor, size, order);
    }

    private Condition checked(Condition where) {
        return sql.tenant() == null ? where : new KeysOfAllTenants(statements).checked(where);
    }

    private Condition checked(Condition where, OrderField<?>[] order) {
        return sql.tenant() == null
                ? where
                : new KeysOfAllTenants(statements).checked(where, order);
    }

    private ByCondition<R> byCondition() {
        statements.beforeUse(sql);
        var current = byCondition;
        if (current == null) {
            var table = table();
            var joined = tree == null ? null : tree.sql();
            var plain = new PlainStatements(sql, statements.dialect(), table.columns(), joined);
            var search =
                    new RowSearch<>(
                            statements,
                            table,
                            plain,
                            new SortLength(statements, sql, table.columns()),
                            this::read,
                            joined);
            current =
                    new ByCondition<>(
                            search,
                            new RowPages<>(search, sql.columns()),
                            new RowChanges<>(statements, table, sql, plain, this));
            byCondition = current;
        }
        return current;
    }

    /**
     * A search condition: any text column contains this text, ignoring case. The empty text matches
     * every row. The tenant's column counts only in {@code Tenant.ALL}.
     */
    public final Condition containing(String text) {
        return input(sql.columns()).containing(text);
    }

    /** As {@link #containing(String)}, in these columns only, so that others stay secret. */
    public final Condition containing(String text, Collection<? extends Field<?>> columns) {
        return input(columns(columns)).containing(text);
    }

    /**
     * Parses a sort order, such as a client sends: {@code -published,title} sorts by {@code
     * published} descending, then by {@code title}.
     *
     * @throws Fault 400 if there is no such column
     */
    public final OrderField<?>[] ordered(String names) {
        return input(sql.columns()).ordered(names);
    }

    /** As {@link #ordered(String)}, by these columns only, so that others stay secret. */
    public final OrderField<?>[] ordered(String names, Collection<? extends Field<?>> columns) {
        return input(columns(columns)).ordered(names);
    }

    /** A write past the owner would escape its version, and be undone by its next update. */
    void requireUnowned() {
        var owner = statements.owners().get(sql.name());
        if (owner != null) {
            throw new UnsupportedOperationException(
                    "the rows of %s belong to those of %s: change the owner's list, and pass the owner to its DAO"
                            .formatted(sql.name(), owner));
        }
    }

    private void requireSingleRows(String method, String instead) {
        requireUnowned();
        if (tree != null) {
            throw new UnsupportedOperationException(
                    "%s cannot tell what should become of the children of %s: use %s"
                            .formatted(method, sql.name(), instead));
        }
    }

    private void queryNothing() {
        var first = table().columns()[0];
        var never = SampleQueries.never(first);
        page(never, Page.of(1, 1), first.asc());
        count(never);
        rows.getNothing();
    }

    final KeyedRows<R, K> rows() {
        return rows;
    }

    final RowUpdates<R, K> updates() {
        return updates;
    }

    private CallerInput input(List<Column<?>> columns) {
        return new CallerInput(table(), columns, statements.dialect());
    }

    private List<Column<?>> columns(Collection<? extends Field<?>> fields) {
        return fields.stream().<Column<?>>map(field -> sql.columns().get(index(field))).toList();
    }

    private List<Column<?>> updatable(Collection<? extends Field<?>> fields) {
        var columns = columns(fields).stream().distinct().toList();
        for (var column : columns) {
            if (!column.isUpdatable()) {
                throw new IllegalArgumentException(
                        "%s.%s is a key, a version or not updatable: leave it out"
                                .formatted(sql.name(), column.name()));
            }
        }
        return columns;
    }

    private int index(Field<?> field) {
        int index = Arrays.asList(table().columns()).indexOf(field);
        if (index < 0) {
            throw new IllegalArgumentException(field + " is not a column of " + sql.name());
        }
        return index;
    }

    /** The jOOQ table, for conditions. */
    protected abstract RecordTable<R> table();

    /** Maps a row with all columns to a record. */
    protected abstract R read(Row row) throws SQLException;

    /** Writes the values of all columns. */
    protected abstract void write(R row, Cells cells) throws SQLException;

    protected abstract K key(R row);

    /** Writes the values of the key columns. */
    protected abstract void writeKey(K key, Cells cells) throws SQLException;

    /** Whether the record already has a key, although the database could generate one. */
    protected boolean hasKey(R row) {
        return true;
    }

    /** Returns a copy with the generated key, the only column of {@code generatedKey}. */
    protected R withKey(R row, Row generatedKey) throws SQLException {
        return row;
    }

    /** Returns a copy with the version incremented; the record itself if it has no version. */
    protected R withNextVersion(R row) {
        return row;
    }

    /** The lists that the record owns, in the order of its components. */
    protected List<Children<R, ?>> children() {
        return List.of();
    }

    /** Whether calls that may lose a value throw instead of warning. */
    protected boolean isStrict() {
        return false;
    }

    /** The queries and updates that use conditions. */
    private record ByCondition<R>(RowSearch<R> search, RowPages<R> pages, RowChanges<R> changes) {}
}
