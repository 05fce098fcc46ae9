package io.doudou.data;

import org.jooq.QueryPart;
import org.jooq.Select;
import org.jooq.impl.QOM;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of tables with tenants in one comparison, or in one {@code group by}.
 *
 * @param branches the operands of {@code or} and {@code not} in which it stands
 */
record KeyUse(Kind kind, List<TenantKey> keys, List<QueryPart> branches) {

    enum Kind {
        EQUAL,
        AMONG,
        NOT_AMONG,
        GROUP
    }

    /**
     * @param path from the statement down to this use
     */
    static KeyUse of(Kind kind, QueryPart[] path, QueryPart... operands) {
        var branches =
                IntStream.range(1, path.length)
                        .filter(i -> isBranching(path[i - 1]))
                        .mapToObj(i -> path[i])
                        .toList();
        return new KeyUse(kind, Arrays.stream(operands).flatMap(KeyUse::keysIn).toList(), branches);
    }

    /** Whether this comparison leaves one tenant for each value of a column in another use. */
    boolean decidesTenant(TenantKey key, KeyUse use, TenantTables tables) {
        return use.branches.containsAll(branches)
                && keys.stream()
                        .filter(it -> it.isBeside(key) && it.decidesTenant(tables))
                        .anyMatch(it -> narrows(it, use.kind));
    }

    private boolean narrows(TenantKey decider, Kind other) {
        return switch (kind) {
            // A join of two tables with tenants still has the groups of all.
            case EQUAL -> other != Kind.GROUP || keys.size() == 1;
            // A list of tenants would be paired with each value of another list.
            case AMONG -> other == Kind.EQUAL || (other != Kind.GROUP && !decider.isTenant());
            case NOT_AMONG, GROUP -> false;
        };
    }

    private static boolean isBranching(QueryPart part) {
        return part instanceof QOM.Or || part instanceof QOM.Xor || part instanceof QOM.Not;
    }

    private static Stream<TenantKey> keysIn(QueryPart operand) {
        return switch (operand) {
            case Select<?> query -> query.$select().stream().flatMap(KeyUse::keysIn);
            case QOM.Lower text -> keysIn(text.$arg1());
            case QOM.Upper text -> keysIn(text.$arg1());
            default -> TenantKey.of(operand).stream();
        };
    }
}
