package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.data.Column.Trait;

import org.jooq.Field;
import org.jooq.ForeignKey;
import org.jooq.Key;
import org.jooq.Record;
import org.jooq.TableField;
import org.jooq.UniqueKey;
import org.jooq.impl.DSL;
import org.jooq.impl.TableImpl;
import org.jspecify.annotations.Nullable;

import java.io.Serial;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The base class of the jOOQ table that is generated for each {@code @Table} record. Its fields are
 * the columns, for use in conditions and queries: {@code BOOK.AUTHOR.eq("Herbert")}.
 *
 * @param <R> the record whose instances are the rows
 */
@Api
public abstract class RecordTable<R> extends TableImpl<Record> {

    @Serial private static final long serialVersionUID = 1;

    private final transient List<Column<?>> declared = new ArrayList<>();
    private final transient Map<String, String> javaNames = new HashMap<>();
    private final transient List<UniqueKey<Record>> uniqueKeys = new ArrayList<>();
    private final transient List<ForeignKey<Record, ?>> references = new ArrayList<>();

    /** The table that this is an alias of, and whose keys it has. */
    private final @Nullable RecordTable<R> aliased;

    /** Set while the columns are added; null if it has no tenants. */
    private transient @Nullable TenantColumn tenant;

    /** Creates a table, whose name may be qualified as {@code schema.table}. */
    protected RecordTable(String name) {
        super(DSL.name(name.split("\\.")));
        this.aliased = null;
    }

    /** Creates an alias, for a query that uses the table twice. */
    protected RecordTable(String alias, RecordTable<R> aliased) {
        super(DSL.name(alias), null, aliased);
        this.aliased = aliased;
    }

    /** Adds a column. */
    protected final <T> TableField<Record, T> column(Column<T> column) {
        if (column.is(Trait.TENANT)) {
            tenant = new TenantColumn(unaliased().getName(), column, declared.size());
        }
        declared.add(column);
        return createField(DSL.name(column.name()), column.type().jooq());
    }

    /** Adds a column that has another name in Java. */
    protected final <T> TableField<Record, T> column(Column<T> column, String javaName) {
        javaNames.put(column.name(), javaName);
        return column(column);
    }

    /** Adds a unique key. */
    protected final void declareUnique(String... columns) {
        uniqueKeys.add(TableKeys.unique(this, List.of(columns)));
    }

    /** Adds a foreign key. */
    protected final void declareReference(String column, String otherTable, String otherColumn) {
        references.add(TableKeys.foreign(this, List.of(column), otherTable, List.of(otherColumn)));
    }

    /** Adds a foreign key that includes the tenant. */
    protected final void declareReference(
            String column, String otherTable, String otherColumn, String otherTenant) {
        var own = Objects.requireNonNull(tenant).column().name();
        references.add(
                TableKeys.foreign(
                        this, List.of(own, column), otherTable, List.of(otherTenant, otherColumn)));
    }

    @Override
    public @Nullable UniqueKey<Record> getPrimaryKey() {
        var key = declared.stream().filter(each -> each.is(Trait.KEY)).map(Column::name).toList();
        return key.isEmpty() ? null : TableKeys.unique(unaliased(), key);
    }

    @Override
    public List<UniqueKey<Record>> getUniqueKeys() {
        return List.copyOf(unaliased().uniqueKeys);
    }

    @Override
    public List<ForeignKey<Record, ?>> getReferences() {
        return List.copyOf(unaliased().references);
    }

    /** Null if it has no tenants. */
    final @Nullable TenantColumn tenant() {
        return tenant;
    }

    /** Whether two tenants may each have a row of their own that one value of the column names. */
    final boolean isKeyWithinTenant(Field<?> field) {
        var column = declaration(field).orElseThrow();
        var type = column.type().plain().jooq().getType();
        if (tenant == null
                || column.is(Trait.TENANT)
                || column.is(Trait.GENERATED)
                || type == UUID.class
                || type == Boolean.class
                || field.getType().isEnum()) {
            return false;
        }
        var keys =
                Stream.<Key<?>>concat(getKeys().stream(), getReferences().stream())
                        .map(key -> key.getFields().stream().map(Field::getName).toList())
                        .filter(names -> names.contains(column.name()))
                        .toList();
        var own = tenant.column().name();
        return keys.stream().noneMatch(names -> names.size() == 1)
                && keys.stream().anyMatch(names -> names.contains(own));
    }

    final RecordTable<R> unaliased() {
        return aliased == null ? this : aliased;
    }

    /** Its alias, or else the names of the table and of its record. */
    final List<String> names() {
        return aliased != null
                ? List.of(getName())
                : List.of(getName(), getClass().getSimpleName().replaceFirst("Table$", ""));
    }

    /** Whether its rows are records of this type. */
    final boolean keeps(Class<?> type) {
        return getClass().getGenericSuperclass() instanceof ParameterizedType base
                && base.getActualTypeArguments()[0].equals(type);
    }

    /** The name of a column's constant, which is that of its component. */
    final String javaName(Field<?> field) {
        return javaNames.getOrDefault(field.getName(), field.getName());
    }

    /** The declaration of a column; empty if the record has no component for it. */
    final Optional<Column<?>> declaration(Field<?> field) {
        return declared.stream().filter(each -> each.name().equals(field.getName())).findFirst();
    }

    /** All columns in the order of the record's components. */
    final Field<?>[] columns() {
        return fields();
    }

    /** The expressions that select the exact values of all columns, in the same order. */
    final Field<?>[] selected(Dialect dialect) {
        var fields = fields().clone();
        for (int i = 0; i < fields.length; i++) {
            var template = declared.get(i).type().selected("{0}", dialect);
            if (!template.equals("{0}")) {
                fields[i] = DSL.field(template, fields[i]);
            }
        }
        return fields;
    }
}
