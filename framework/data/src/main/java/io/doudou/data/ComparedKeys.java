package io.doudou.data;

import io.doudou.data.KeyUse.Kind;

import org.jooq.Param;
import org.jooq.QueryPart;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.WindowSpecification;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.QOM;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The columns of tables with tenants that a statement tests for equality, groups or pages by. */
record ComparedKeys(TenantTables tables, List<KeyUse> uses) {

    /** jOOQ shows the parts of a statement only while it renders. */
    static ComparedKeys in(QueryPart code, TenantTables tables, Dialect dialect) {
        var found = new ComparedKeys(tables, new ArrayList<>());
        var listener = VisitListener.onVisitStart(found::add);
        var _ =
                DSL.using(new DefaultConfiguration().set(dialect.jooq()).set(listener))
                        .render(code);
        return found;
    }

    /** The first column whose value may stand for the rows of several tenants. */
    Optional<TenantKey> ambiguous(Predicate<Kind> among) {
        return uses.stream()
                .filter(use -> among.test(use.kind()))
                .filter(use -> use.keys().stream().anyMatch(TenantKey::isAmbiguous))
                .filter(use -> !isRange(use) && !isStepOfSeek(use))
                .filter(use -> !new TenantTies(tables, use, uses).isOfOneTenant())
                .flatMap(use -> use.keys().stream())
                .filter(TenantKey::isAmbiguous)
                .findFirst();
    }

    private void add(VisitContext visit) {
        switch (visit.queryPart()) {
            case QOM.Eq<?> equal -> add(Kind.EQUAL, visit, equal.$arg1(), equal.$arg2());
            case QOM.In<?> among -> add(Kind.AMONG, visit, among.$arg1(), among.$arg2());
            case QOM.NotIn<?> among -> add(Kind.NOT_AMONG, visit, among.$arg1(), among.$arg2());
            case QOM.InList<?> among -> add(Kind.AMONG, visit, among.$field());
            case QOM.NotInList<?> among -> add(Kind.NOT_AMONG, visit, among.$field());
            case Select<?> query -> {
                addAll(Kind.GROUP, visit, query.$groupBy());
                boolean isOfAllColumns = query.$distinct() && query.$distinctOn().isEmpty();
                addAll(Kind.GROUP, visit, isOfAllColumns ? query.$select() : query.$distinctOn());
            }
            case WindowSpecification window -> addAll(Kind.GROUP, visit, window.$partitionBy());
            case QOM.Count count when count.$distinct() && count.$field() != null ->
                    addDistinct(count, visit, List.of(count.$field()));
            case QOM.CountMultiple count when count.$distinct() ->
                    addDistinct(count, visit, count.$fields());
            case QOM.QualifiedJoin<?, ?> join -> addAll(Kind.USING, visit, columnsOfUsing(join));
            case QOM.Gt<?> after -> addSeek(visit, after.$arg1()::equals);
            case QOM.Lt<?> before -> addSeek(visit, before.$arg1()::equals);
            // jOOQ's model has no type for the comparison of rows.
            case QueryPart rows when rows.getClass().getSimpleName().equals("RowCondition") ->
                    addSeek(visit, _ -> true);
            default -> {}
        }
    }

    /** A page continues after those columns of its order that the query compares. */
    private void addSeek(VisitContext visit, Predicate<QueryPart> isCompared) {
        var order = queryAround(visit).map(ComparedKeys::orderOfPage).orElse(List.of());
        var compared = new ArrayList<>(order.stream().filter(isCompared).toList());
        if (compared.isEmpty()) {
            return;
        }
        var all = KeyUse.of(Kind.SEEK, visit.queryParts(), order.toArray(QueryPart[]::new));
        Predicate<KeyUse> isEarlier =
                it -> it.kind() == Kind.SEEK && all.operands().containsAll(it.operands());
        uses.stream().filter(isEarlier).forEach(it -> compared.addAll(it.operands()));
        uses.removeIf(isEarlier);
        addAll(Kind.SEEK, visit, compared);
    }

    /**
     * Whether it belongs to {@code a > ? or (a = ? and b > ?)}, where b tells the tenants apart.
     */
    private boolean isStepOfSeek(KeyUse use) {
        return use.kind() == Kind.EQUAL
                && !use.branches().isEmpty()
                && use.operands().getLast() instanceof Param
                && uses.stream()
                        .filter(it -> it.kind() == Kind.SEEK)
                        .filter(it -> it.operands().contains(use.operands().getFirst()))
                        .flatMap(it -> it.keys().stream())
                        .anyMatch(it -> it.decidesTenant(tables));
    }

    /** Less than a whole key makes no page in one tenant either, so it only limits a range. */
    private static boolean isRange(KeyUse use) {
        return use.kind() == Kind.SEEK
                && use.keys().stream().noneMatch(it -> it.namesOneRowWith(use.keys()));
    }

    private static List<QueryPart> orderOfPage(Select<?> query) {
        return query.$limit() == null
                ? List.of()
                : query.$orderBy().stream().<QueryPart>map(SortField::$field).toList();
    }

    private static Optional<? extends Select<?>> queryAround(VisitContext visit) {
        return Stream.of(visit.queryParts())
                .flatMap(it -> it instanceof Select<?> query ? Stream.of(query) : Stream.empty())
                .reduce((_, inner) -> inner);
    }

    /** They may be given by their names alone. */
    private static List<QueryPart> columnsOfUsing(QOM.QualifiedJoin<?, ?> join) {
        return join.$using().stream()
                .flatMap(it ->
                        Stream.<QueryPart>concat(
                                Stream.of(it),
                                Stream.ofNullable(join.$table2().field(it.getName()))))
                .toList();
    }

    /** An aggregate sees one partition of its window, or one group of its query. */
    private void addDistinct(
            QOM.WindowFunction<?, ?> count, VisitContext visit, List<? extends QueryPart> counted) {
        var operands = new ArrayList<QueryPart>(counted);
        var window = count.$windowSpecification();
        if (window != null) {
            operands.addAll(window.$partitionBy());
        } else {
            queryAround(visit).ifPresent(query -> operands.addAll(query.$groupBy()));
        }
        addAll(Kind.GROUP, visit, operands);
    }

    private void addAll(Kind kind, VisitContext visit, Collection<? extends QueryPart> operands) {
        add(kind, visit, operands.toArray(QueryPart[]::new));
    }

    private void add(Kind kind, VisitContext visit, QueryPart... operands) {
        uses.add(KeyUse.of(kind, visit.queryParts(), operands));
    }
}
