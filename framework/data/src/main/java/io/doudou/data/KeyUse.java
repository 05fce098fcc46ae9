package io.doudou.data;

import org.jooq.QueryPart;
import org.jooq.Select;
import org.jooq.impl.QOM;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operands of one comparison, or of one {@code group by}.
 *
 * @param branches the operands of {@code or} and {@code not} in which it stands
 */
record KeyUse(Kind kind, List<QueryPart> operands, List<QueryPart> branches) {

    enum Kind {
        EQUAL,
        AMONG,
        NOT_AMONG,
        GROUP,
        USING,

        /** The order of a page that begins after the values of a row. */
        SEEK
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
        var plain = Arrays.stream(operands).flatMap(KeyUse::plain);
        var all = kind == Kind.GROUP ? plain.flatMap(KeyUse::withKeysInside) : plain;
        return new KeyUse(kind, all.toList(), branches);
    }

    /** Its columns of tables with tenants. */
    List<TenantKey> keys() {
        return operands.stream().flatMap(it -> TenantKey.of(it).stream()).toList();
    }

    /** Whether this is true for each row for which the other one matters. */
    boolean holdsFor(KeyUse other) {
        return other.branches.containsAll(branches);
    }

    private static boolean isBranching(QueryPart part) {
        return part instanceof QOM.Or || part instanceof QOM.Xor || part instanceof QOM.Not;
    }

    /** An expression that yields a key merges tenants as the key does, but separates none. */
    private static Stream<QueryPart> withKeysInside(QueryPart operand) {
        var keys =
                alternativesOf(operand)
                        .flatMap(KeyUse::plain)
                        .flatMap(KeyUse::withKeysInside)
                        .filter(it -> TenantKey.of(it).filter(TenantKey::isAmbiguous).isPresent());
        return Stream.concat(Stream.of(operand), keys);
    }

    private static Stream<? extends QueryPart> alternativesOf(QueryPart operand) {
        return switch (operand) {
            case QOM.Coalesce<?> first -> first.$arg1().stream();
            case QOM.Nvl<?> first -> Stream.of(first.$arg1(), first.$arg2());
            case QOM.Trim text -> Stream.of(text.$string());
            case QOM.CaseSearched<?> cases ->
                    Stream.<QueryPart>concat(
                            cases.$when().stream().map(QOM.Tuple2::$2),
                            Stream.ofNullable(cases.$else()));
            default -> Stream.empty();
        };
    }

    private static Stream<QueryPart> plain(QueryPart operand) {
        return switch (operand) {
            case Select<?> query -> query.$select().stream().flatMap(KeyUse::plain);
            case QOM.FieldAlias<?> alias -> plain(alias.$field());
            case QOM.Lower text -> plain(text.$arg1());
            case QOM.Upper text -> plain(text.$arg1());
            default -> Stream.of(operand);
        };
    }
}
