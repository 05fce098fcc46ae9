package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.DSLContext;
import org.jooq.Result;
import org.jooq.Select;
import org.jooq.SelectQuery;
import org.jooq.impl.DSL;

import java.util.List;
import java.util.Objects;

/** Reads one page of any query, within the limit of the DAOs' pages. Thread-safe. */
record QueryPages(DSLContext jooq, PageLimit limit, TenantTables tenants) {

    <T> PageOf<T> page(Select<?> query, Page page, Class<T> type) {
        requireAllRows(query);
        limit.check(page, () -> count(query));
        List<T> items =
                page.size() == 0
                        ? List.of()
                        : rows(query, page).map(row -> RecordMappers.intoByName(row, type));
        if (items.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(
                    "a page cannot hold the absent side of a left join: nest it in a record that"
                            + " has the other side too");
        }
        // A page that is neither empty nor full is the last, so no count query is needed.
        boolean isLast = items.size() < page.size() && (page.number() == 1 || !items.isEmpty());
        return new PageOf<>(items, page, isLast ? page.offset() + items.size() : count(query));
    }

    private void requireAllRows(Select<?> query) {
        if (query.$limit() != null || query.$offset() != null) {
            throw new IllegalArgumentException(
                    "the page sets the limit and the offset of its query: remove them");
        }
        // The query is only rendered, and on the module path one of a tenant cannot seek backwards.
        if (Tenant.ALL.call(() -> tenants.unchecked(() -> seeks(query)))) {
            throw new IllegalArgumentException(
                    "a page counts from the first row of its query: remove seek(...), or fetch the"
                            + " query with limit(...)");
        }
    }

    /**
     * jOOQ's model does not show a seek, but only with one does its direction change the SQL. The
     * seek of a union has no direction; jOOQ puts it into a query around the union.
     */
    @SuppressWarnings("deprecation") // The backward seek is only rendered.
    private boolean seeks(Select<?> query) {
        var sql = jooq.render(query);
        var copy =
                (SelectQuery<?>) query.$distinct(!query.$distinct()).$distinct(query.$distinct());
        copy.addSeekBefore(List.of());
        var backwards = jooq.render(copy);
        copy.addSeekAfter(List.of());
        return sql.startsWith("select t.* from (")
                || !sql.equals(backwards)
                || !sql.equals(jooq.render(copy));
    }

    private Result<?> rows(Select<?> query, Page page) {
        // These make a copy. $orderBy would sort only the first part of a union.
        var part =
                (SelectQuery<?>)
                        query.$limit(DSL.val((long) page.size())).$offset(DSL.val(page.offset()));
        part.addOrderBy(StableOrder.additions(query, jooq));
        return jooq.fetch(part);
    }

    private long count(Select<?> query) {
        return jooq.fetchCount(query.$orderBy(List.of()));
    }
}
