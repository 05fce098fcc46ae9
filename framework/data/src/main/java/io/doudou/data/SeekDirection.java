package io.doudou.data;

import org.jooq.SQLDialect;
import org.jooq.Select;
import org.jooq.SelectFinalStep;
import org.jooq.impl.DSL;

import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.List;

/**
 * jOOQ's copy of a query turns {@code seekBefore} into {@code seekAfter}, and its API shows
 * neither.
 */
final class SeekDirection {

    private SeekDirection() {}

    /** Gives a copy the direction of its original, or throws if it would seek in the other one. */
    static Select<?> kept(Select<?> original, Select<?> copy) {
        if (original.$orderBy().isEmpty()) {
            return copy;
        }
        var from = query(original);
        try {
            for (var name : List.of("seekBefore", "unionSeekBefore")) {
                var flag = from.getClass().getDeclaredField(name);
                flag.setAccessible(true);
                flag.setBoolean(query(copy), flag.getBoolean(from));
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException onModulePath) {
            requireForward(from);
        }
        return copy;
    }

    private static Select<?> query(Select<?> select) {
        return select instanceof SelectFinalStep<?> step ? step.getQuery() : select;
    }

    private static void requireForward(Select<?> query) {
        var plain = DSL.using(SQLDialect.DEFAULT);
        if (!plain.render(query)
                .equals(plain.render(query.$from(new ArrayList<>(query.$from()))))) {
            throw new StatementRefused(
                    "this query has tenants, and jOOQ would lose its seekBefore: reverse the order,"
                            + " and use seek",
                    null);
        }
    }
}
