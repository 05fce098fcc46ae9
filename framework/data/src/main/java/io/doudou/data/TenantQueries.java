package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.Configuration;
import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.QualifiedAsterisk;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.VisitListenerProvider;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Limits jOOQ's statements to the current tenant. It replaces the tables of each select, update and
 * delete by their {@link TenantRows}. A table with tenants that is rendered nevertheless stands in
 * a place that this class does not know, and its statement is rejected.
 */
record TenantQueries(Dialect dialect) implements VisitListener, VisitListenerProvider {

    /**
     * Any listener slows rendering down, so a configuration gets this one only when the process has
     * a table with tenants.
     */
    void addTo(Configuration configuration) {
        addIfDue(configuration);
        configuration.setAppending(
                ExecuteListener.onStart(
                        context -> {
                            if (TenantColumn.isAnyDeclared() && !isIn(context.configuration())) {
                                catchUp(configuration, context);
                            }
                        }));
    }

    private void catchUp(Configuration base, ExecuteContext context) {
        addIfDue(base);
        addIfDue(context.configuration());
        var query = context.query();
        if (query != null && query.configuration() != null) {
            addIfDue(query.configuration());
        } else {
            // A batch hides its configuration.
            var check =
                    DSL.using(
                            new DefaultConfiguration()
                                    .set(dialect.jooq())
                                    .set(
                                            VisitListener.onVisitStart(
                                                    TenantQueries::refuseUncovered)));
            Stream.of(context.batchQueries()).filter(Objects::nonNull).forEach(check::render);
        }
    }

    private synchronized void addIfDue(Configuration configuration) {
        if (TenantColumn.isAnyDeclared() && !isIn(configuration)) {
            configuration.setAppending((VisitListenerProvider) this);
        }
    }

    private boolean isIn(Configuration configuration) {
        return Arrays.asList(configuration.visitListenerProviders()).contains(this);
    }

    @Override
    public VisitListener provide() {
        return this;
    }

    @Override
    public void visitStart(VisitContext visit) {
        switch (visit.queryPart()) {
            case Select<?> select when hides(select.$from()) ->
                    visit.queryPart(select.$from(limited(select.$from())));
            case QOM.Update<?> update -> limit(update, visit);
            case QOM.Delete<?> delete when hides(delete.$from()) || hides(delete.$using()) ->
                    visit.queryPart(
                            delete.$from(limited(delete.$from())).$using(limited(delete.$using())));
            // SQLite would get a delete.
            case QOM.Truncate<?> truncate -> truncate.$table().forEach(TenantQueries::refuse);
            default -> refuseUncovered(visit);
        }
    }

    private void limit(QOM.Update<?> update, VisitContext visit) {
        update.$set().keySet().forEach(TenantQueries::refuseMove);
        if (hides(update.$table()) || hides(update.$from())) {
            visit.queryPart(update.$table(limited(update.$table())).$from(limited(update.$from())));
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

    private Table<?> limited(Table<?> table) {
        return switch (table) {
            case RecordTable<?> own when hides(own) ->
                    TenantRows.of(own, Objects.requireNonNull(own.tenant()), dialect);
            case QOM.JoinTable<?, ?> join when hides(join) ->
                    join.$table1(limited(join.$table1())).$table2(limited(join.$table2()));
            default -> table;
        };
    }

    /** Outside a from clause, a table is rendered for itself unless it qualifies a column. */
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

    private static boolean qualifies(VisitContext visit) {
        return !visit.context().declareTables()
                && Stream.of(visit.queryParts())
                        .anyMatch(
                                it -> it instanceof TableField || it instanceof QualifiedAsterisk);
    }

    private static void refuseMove(Object target) {
        if (target instanceof org.jooq.Row row) {
            row.fieldStream().forEach(TenantQueries::refuseMove);
        } else if (target instanceof TableField<?, ?> field
                && field.getTable() instanceof RecordTable<?> table
                && table.declaration(field).filter(it -> it.is(Column.Trait.TENANT)).isPresent()
                && hides(table)) {
            throw refusal(table, "an update must not give a row to another");
        }
    }

    private static StatementRefused refusal(RecordTable<?> table, String reason) {
        return new StatementRefused(
                "%s has tenants, and %s; or write the condition yourself, in Tenant.ALL.run(...)"
                        .formatted(table.unaliased().getName(), reason),
                null);
    }
}
