package io.doudou.data;

import org.jooq.SQLDialect;
import org.jooq.Select;
import org.jooq.SelectFinalStep;
import org.jooq.impl.DSL;

import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;

/**
 * jOOQ's copy of a query turns {@code seekBefore} into {@code seekAfter}, and its API shows
 * neither.
 */
final class SeekDirection {

    private SeekDirection() {}

    /** Throws if a copy of the query would seek in the other direction. */
    static void requireForward(Select<?> select) {
        if (!select.$orderBy().isEmpty()
                && isBackward(
                        select instanceof SelectFinalStep<?> step ? step.getQuery() : select)) {
            throw new StatementRefused(
                    "this query has tenants, and jOOQ would lose its seekBefore: reverse the order,"
                            + " and use seek",
                    null);
        }
    }

    private static boolean isBackward(Select<?> query) {
        try {
            return flag(query, "seekBefore") || flag(query, "unionSeekBefore");
        } catch (ReflectiveOperationException | InaccessibleObjectException onModulePath) {
            var plain = DSL.using(SQLDialect.DEFAULT);
            return !plain.render(query)
                    .equals(plain.render(query.$from(new ArrayList<>(query.$from()))));
        }
    }

    private static boolean flag(Select<?> query, String name) throws ReflectiveOperationException {
        var field = query.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.getBoolean(query);
    }
}
