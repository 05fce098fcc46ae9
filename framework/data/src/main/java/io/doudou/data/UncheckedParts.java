package io.doudou.data;

import io.doudou.data.sql.TableNames;

import org.jooq.ExecuteListener;
import org.jooq.Field;
import org.jooq.Name;
import org.jooq.QueryPart;
import org.jooq.SQL;
import org.jooq.TableField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.QOM;
import org.jooq.impl.TableImpl;
import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows {@link TenantTables} the parts of jOOQ's statements that {@link TenantQueries} cannot
 * limit: plain SQL, and tables that no record stands behind.
 */
record UncheckedParts(TenantTables tables, Dialect dialect, TenantTables.Catalog catalog)
        implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        switch (visit.queryPart()) {
            case RecordTable<?> own -> learn(own);
            case TenantRows _ -> {}
            case SQL plain when tables.mayExist() -> check(plain.toString(), parent(visit));
            case TableImpl<?> other when tables.areWatched() && !TenantQueries.qualifies(visit) ->
                    check(other.getUnqualifiedName(), visit);
            case Name name when tables.areWatched() && parent(visit) instanceof SQL ->
                    check(name, visit);
            case QOM.Truncate<?> truncate when tables.areWatched() -> check(truncate);
            case TableField<?, ?> column when column.getTable() instanceof RecordTable<?> own ->
                    learn(own);
            default -> {}
        }
    }

    /** A program may use a table without its DAO. */
    private void learn(RecordTable<?> table) {
        if (table.tenant() != null) {
            tables.add(String.join(".", table.unaliased().getQualifiedName().getName()));
        } else {
            tables.addTableWithoutTenants(table.getClass());
        }
        tables.requireDeclarations();
    }

    /** Only the whole text shows each call of a function. */
    ExecuteListener routines() {
        return ExecuteListener.onRenderEnd(context -> {
            var sql = context.sql();
            if (sql != null) {
                tables.checkWholeText(sql, catalog);
            }
        });
    }

    private void check(String sql, @Nullable QueryPart parent) {
        if (!(parent instanceof Field)) {
            tables.checkStatement(sql, catalog);
        } else if (tables.areWatched()) {
            tables.check(TableNames.inExpression(sql, dialect.product()), catalog);
        }
    }

    private void check(QOM.Truncate<?> truncate) {
        var names = new HashSet<>(Set.of("truncate"));
        truncate.$table()
                .forEach(table ->
                        names.addAll(TableNames.inStatement(table.getName(), dialect.product())));
        if (truncate.$cascade() == QOM.Cascade.CASCADE) {
            names.add("cascade");
        }
        tables.check(names, catalog);
    }

    private void check(Name name, VisitContext visit) {
        var names = new HashSet<>(Set.of(TenantExposure.bare(String.valueOf(name.last()))));
        if (Stream.of(visit.queryParts()).anyMatch(this::truncates)) {
            names.add("truncate");
        }
        tables.check(names, catalog);
    }

    private boolean truncates(QueryPart part) {
        return part instanceof SQL
                && TableNames.inStatement(part.toString(), dialect.product()).contains("truncate");
    }

    private static @Nullable QueryPart parent(VisitContext visit) {
        var path = visit.queryParts();
        return path.length < 2 ? null : path[path.length - 2];
    }
}
