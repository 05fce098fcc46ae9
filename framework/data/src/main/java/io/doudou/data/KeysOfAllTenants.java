package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Query;
import org.jooq.QueryPart;
import org.jooq.SQLDialect;
import org.jooq.TableField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses work in {@link Tenant#ALL} that finds rows by a key which each tenant has for itself,
 * such as the number of an invoice. It would change, join or group the rows of several tenants.
 */
record KeysOfAllTenants(Statements statements) implements VisitListener {

    /** The column of a table with tenants, in a comparison. */
    private record Compared(RecordTable<?> table, Field<?> field) {

        static Optional<Compared> of(@Nullable Object part) {
            return part instanceof TableField<?, ?> field
                            && field.getTable() instanceof RecordTable<?> table
                            && table.tenant() != null
                    ? table.declaration(field).map(_ -> new Compared(table, field))
                    : Optional.empty();
        }

        boolean isAmbiguous() {
            return table.isKeyWithinTenant(field);
        }

        /** Whether its value leaves only the rows of one tenant. */
        boolean decidesTenant() {
            return table.declaration(field).orElseThrow().is(Column.Trait.TENANT)
                    || table.getKeys().stream()
                            .anyMatch(
                                    key ->
                                            key.getFields().size() == 1
                                                    && key.getFields()
                                                            .getFirst()
                                                            .getName()
                                                            .equals(field.getName()));
        }
    }

    /** Checks the joins of a whole statement. */
    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() != null
                && visit.queryPartsLength() == 1
                && visit.queryPart() instanceof Query query
                && applies()) {
            var pairs = comparisons(query).stream().filter(it -> it.size() > 1).toList();
            requireTenant(
                    pairs,
                    "a join by it in Tenant.ALL would match the rows of different tenants: use"
                            + " onKey(), or compare the tenants' columns too");
        }
    }

    /** Checks the filter of an update or a delete. */
    void checkFilter(@Nullable Condition where) {
        if (where != null && applies()) {
            requireTenant(
                    comparisons(where),
                    "this update or delete in Tenant.ALL would change the rows of every tenant that"
                            + " has such a value: run it in Tenant.of(id).run(...), or name the"
                            + " tenant's column in its filter");
        }
    }

    /** Checks the column by which a query's rows are collected. */
    void checkGroups(Field<?> key) {
        if (applies()) {
            requireTenant(
                    List.of(Compared.of(key).stream().toList()),
                    "Groups.by in Tenant.ALL would merge the rows of several: group by the whole"
                            + " record, or call it in Tenant.of(id).call(...)");
        }
    }

    private boolean applies() {
        return Tenant.find().filter(Tenant.ALL::equals).isPresent()
                && !statements.connections().tenants().isUnchecked();
    }

    private void requireTenant(List<List<Compared>> comparisons, String consequence) {
        var columns = comparisons.stream().flatMap(List::stream).toList();
        if (columns.stream().noneMatch(Compared::decidesTenant)) {
            columns.stream()
                    .filter(Compared::isAmbiguous)
                    .findFirst()
                    .ifPresent(it -> refuse(it, consequence));
        }
    }

    private void refuse(Compared column, String consequence) {
        statements
                .connections()
                .tenants()
                .refuseMixed(
                        "%s.%s is unique only within a tenant, so %s; if it is meant, use database.unchecked(() -> ...)"
                                .formatted(
                                        column.table().unaliased().getName(),
                                        column.field().getName(),
                                        consequence));
    }

    /** The columns of each test for equality, which jOOQ shows only while it renders. */
    private static List<List<Compared>> comparisons(QueryPart code) {
        var found = new ArrayList<List<Compared>>();
        var listener =
                VisitListener.onVisitStart(
                        visit ->
                                found.add(
                                        operands(visit.queryPart())
                                                .flatMap(it -> Compared.of(it).stream())
                                                .toList()));
        var _ =
                DSL.using(new DefaultConfiguration().set(SQLDialect.POSTGRES).set(listener))
                        .render(code);
        return found;
    }

    private static Stream<?> operands(QueryPart part) {
        return switch (part) {
            case QOM.Eq<?> equal -> Stream.of(equal.$arg1(), equal.$arg2());
            case QOM.In<?> among -> Stream.of(among.$arg1());
            case QOM.InList<?> among -> Stream.of(among.$field());
            default -> Stream.of();
        };
    }
}
