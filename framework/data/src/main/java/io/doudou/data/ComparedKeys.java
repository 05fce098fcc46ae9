package io.doudou.data;

import org.jooq.QueryPart;
import org.jooq.SQLDialect;
import org.jooq.Select;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.QOM;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The columns of tables with tenants that a statement tests for equality, or groups by.
 *
 * @param comparisons the columns of each test
 * @param groups the columns of each {@code group by}
 */
record ComparedKeys(
        TenantTables tables, List<List<TenantKey>> comparisons, List<List<TenantKey>> groups) {

    /** jOOQ shows the parts of a statement only while it renders. */
    static ComparedKeys in(QueryPart code, TenantTables tables) {
        var found = new ComparedKeys(tables, new ArrayList<>(), new ArrayList<>());
        var listener = VisitListener.onVisitStart(visit -> found.add(visit.queryPart()));
        var _ =
                DSL.using(new DefaultConfiguration().set(SQLDialect.POSTGRES).set(listener))
                        .render(code);
        return found;
    }

    /** The first column whose value may stand for the rows of several tenants. */
    Optional<TenantKey> ambiguous() {
        return Stream.concat(
                        comparisons.stream()
                                .filter(it -> !it.stream().allMatch(this::hasDecidedTenant)),
                        groups.stream()
                                .filter(
                                        it ->
                                                it.stream()
                                                                .noneMatch(
                                                                        key ->
                                                                                key.decidesTenant(
                                                                                        tables))
                                                        && !it.stream()
                                                                .allMatch(this::hasGivenTenant)))
                .flatMap(List::stream)
                .filter(TenantKey::isAmbiguous)
                .findFirst();
    }

    private boolean hasDecidedTenant(TenantKey key) {
        return comparisons.stream()
                .flatMap(List::stream)
                .anyMatch(it -> it.isBeside(key) && it.decidesTenant(tables));
    }

    /** A join of two tables with tenants still has the groups of all. */
    private boolean hasGivenTenant(TenantKey key) {
        return comparisons.stream()
                .filter(it -> it.size() == 1)
                .flatMap(List::stream)
                .anyMatch(it -> it.isBeside(key) && it.decidesTenant(tables));
    }

    private void add(QueryPart part) {
        switch (part) {
            case QOM.Eq<?> equal -> comparisons.add(keys(equal.$arg1(), equal.$arg2()));
            case QOM.In<?> among -> comparisons.add(keys(among.$arg1(), among.$arg2()));
            case QOM.NotIn<?> among -> comparisons.add(keys(among.$arg1(), among.$arg2()));
            case QOM.InList<?> among -> comparisons.add(keys(among.$field()));
            case QOM.NotInList<?> among -> comparisons.add(keys(among.$field()));
            case Select<?> query -> groups.add(keys(query.$groupBy().toArray(QueryPart[]::new)));
            default -> {}
        }
    }

    private static List<TenantKey> keys(QueryPart... operands) {
        return Stream.of(operands).flatMap(ComparedKeys::keysIn).toList();
    }

    private static Stream<TenantKey> keysIn(QueryPart operand) {
        return switch (operand) {
            case Select<?> query -> query.$select().stream().flatMap(ComparedKeys::keysIn);
            case QOM.Lower text -> keysIn(text.$arg1());
            case QOM.Upper text -> keysIn(text.$arg1());
            default -> TenantKey.of(operand).stream();
        };
    }
}
