package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.Condition;
import org.jooq.ExecuteListener;
import org.jooq.Field;
import org.jooq.QualifiedAsterisk;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Limits jOOQ's statements to the current tenant. It replaces the tables of each select, update and
 * delete by their {@link TenantRows}. A table with tenants that is rendered nevertheless stands in
 * a place that this class does not know, and its statement is rejected.
 */
record TenantQueries(Dialect dialect) implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        switch (visit.queryPart()) {
            case Select<?> select when hides(select.$from()) -> visit.queryPart(limited(select));
            case QOM.Update<?> update -> limit(update, visit);
            case QOM.Delete<?> delete when hides(delete.$from()) || hides(delete.$using()) ->
                    visit.queryPart(
                            delete.$from(limited(delete.$from()))
                                    .$using(limited(delete.$using()))
                                    .$where(enclosed(delete.$where())));
            // SQLite would get a delete.
            case QOM.Truncate<?> truncate -> truncate.$table().forEach(TenantQueries::refuse);
            default -> refuseUncovered(visit);
        }
    }

    private Select<?> limited(Select<?> select) {
        return SeekDirection.kept(
                select, select.$from(limited(select.$from())).$where(enclosed(select.$where())));
    }

    /**
     * A field of plain SQL has no parentheses, so its {@code or} would escape the tenant's
     * condition.
     */
    private static Condition enclosed(@Nullable Condition condition) {
        return condition == null || condition.getClass() == DSL.noCondition().getClass()
                ? DSL.noCondition()
                : DSL.condition("{0}", condition);
    }

    private void limit(QOM.Update<?> update, VisitContext visit) {
        update.$set().keySet().forEach(target -> refuseMove(target, update.$table()));
        if (hides(update.$table()) || hides(update.$from())) {
            visit.queryPart(
                    update.$table(limited(update.$table()))
                            .$from(limited(update.$from()))
                            .$where(enclosed(update.$where())));
        }
    }

    private static boolean hides(List<? extends Table<?>> tables) {
        return tables.stream().anyMatch(TenantQueries::hides);
    }

    /**
     * Whether the current work may not see all of its rows. Throws if that needs a tenant, and
     * there is none.
     */
    private static boolean hides(@Nullable Table<?> table) {
        return switch (table) {
            case RecordTable<?> own -> own.tenant() != null && !Tenant.current().equals(Tenant.ALL);
            case QOM.JoinTable<?, ?> join -> hides(join.$table1()) || hides(join.$table2());
            case null, default -> false;
        };
    }

    private List<Table<?>> limited(List<? extends Table<?>> tables) {
        return tables.stream().<Table<?>>map(this::limited).toList();
    }

    /** jOOQ moves the condition of a table to the {@code where} clause where it can. */
    private Table<?> limited(Table<?> table) {
        return switch (table) {
            case RecordTable<?> own when hides(own) ->
                    new TenantRows(own).where(TenantRows.condition(own, dialect));
            case QOM.QualifiedJoin<?, ?> join when hides(join) && !join.$using().isEmpty() ->
                    limitedUsing(join);
            // A derived table would lose its key, by which PostgreSQL lets a query group.
            case QOM.LeftJoin<?> join
                    when join.$table2() instanceof RecordTable<?> own && hides(own) ->
                    limited(join.$table1())
                            .leftJoin(new TenantRows(own))
                            .on(DSL.and(enclosed(join.$on()), TenantRows.condition(own, dialect)));
            case QOM.JoinTable<?, ?> join when hides(join) ->
                    join.$table1(limited(join.$table1())).$table2(limited(join.$table2()));
            default -> table;
        };
    }

    /**
     * jOOQ's copy of a join loses {@code using}. Other kinds stay as they are, and so are rejected.
     */
    private Table<?> limitedUsing(QOM.QualifiedJoin<?, ?> join) {
        var left = derived(join.$table1());
        var right = derived(join.$table2());
        return switch (join) {
            case QOM.Join<?> _ -> left.join(right).using(join.$using());
            case QOM.LeftJoin<?> _ -> left.leftJoin(right).using(join.$using());
            case QOM.RightJoin<?> _ -> left.rightJoin(right).using(join.$using());
            case QOM.FullJoin<?> _ -> left.fullJoin(right).using(join.$using());
            default -> join;
        };
    }

    private Table<?> derived(Table<?> table) {
        return table instanceof RecordTable<?> own && hides(own)
                ? DSL.selectFrom(limited(own)).asTable(own.getName())
                : limited(table);
    }

    /**
     * Outside a from clause, a table is rendered for itself unless it qualifies a column or a lock.
     */
    private static void refuseUncovered(VisitContext visit) {
        if (visit.queryPart() instanceof RecordTable<?> table
                && table.tenant() != null
                && !qualifies(visit)) {
            refuse(table);
        }
    }

    private static void refuse(Table<?> uncovered) {
        if (uncovered instanceof RecordTable<?> table && hides(table)) {
            throw refusal(
                    table,
                    "jOOQ keeps them apart only for the table or its as(String) in a select, update"
                            + " or delete: use that, or the DAO");
        }
    }

    static boolean qualifies(VisitContext visit) {
        return !visit.context().declareTables()
                && Stream.of(visit.queryParts())
                        .anyMatch(it ->
                                it instanceof TableField
                                        || it instanceof QualifiedAsterisk
                                        || it.getClass().getSimpleName().equals("ForLock"));
    }

    private static void refuseMove(Object target, @Nullable Table<?> updated) {
        if (target instanceof org.jooq.Row row) {
            row.fieldStream().forEach(field -> refuseMove(field, updated));
        } else if (target instanceof Field<?> field) {
            var owner =
                    field instanceof TableField<?, ?> column
                                    && column.getTable() instanceof RecordTable
                            ? column.getTable()
                            : updated;
            if (owner instanceof RecordTable<?> table
                    && hides(table)
                    && Objects.requireNonNull(table.tenant())
                            .column()
                            .name()
                            .equalsIgnoreCase(field.getName())) {
                throw refusal(table, "an update must not give a row to another");
            }
        }
    }

    /**
     * Rejects the reuse of a kept statement in a tenant's work, because jOOQ would not render it
     * again.
     */
    static ExecuteListener keptStatements() {
        return ExecuteListener.onRenderStart(
                        context -> {
                            if (Tenant.find().isPresent()) {
                                context.data(TenantQueries.class, true);
                            }
                        })
                .onExecuteStart(context -> {
                    if (Tenant.find().isPresent() && context.data(TenantQueries.class) == null) {
                        throw new StatementRefused(
                                "a kept statement may be that of another tenant: drop"
                                        + " keepStatement",
                                null);
                    }
                });
    }

    private static StatementRefused refusal(RecordTable<?> table, String reason) {
        return new StatementRefused(
                "%s has tenants, and %s; or write the condition yourself, in Tenant.ALL.run(...)"
                        .formatted(table.unaliased().getName(), reason),
                null);
    }
}
