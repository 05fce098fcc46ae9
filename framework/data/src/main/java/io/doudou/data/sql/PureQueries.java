package io.doudou.data.sql;

import io.doudou.data.sql.SqlScanner.Kind;

import java.util.Locale;
import java.util.Set;

/** Tells by its text that a query changes nothing. Any function that is not listed may write. */
public final class PureQueries {

    private static final Set<String> WRITES =
            Set.of("insert", "update", "delete", "merge", "into", ";");

    /** The keywords, types and built-in functions that may stand before a parenthesis. */
    private static final Set<String> HARMLESS =
            Set.of(
                    """
                    select distinct from join lateral on using where and or not in exists any all as by having
                    union except intersect case when then else between like ilike over filter group values row array
                    cast char varchar decimal numeric timestamp time coalesce nullif greatest least
                    count sum avg min max abs round floor ceil mod row_number rank dense_rank lag lead
                    lower upper trim concat replace substring length char_length extract date_trunc now current_timestamp
                    array_agg string_agg group_concat json_agg jsonb_agg json_build_array jsonb_build_array
                    to_char to_date to_timestamp date date_part date_format datediff age year month day ifnull if
                    split_part left right lpad rpad ltrim rtrim substr position concat_ws power sqrt sign trunc bool_and bool_or
                    json_array json_arrayagg json_object json_extract json_merge_preserve
                    """
                            .strip()
                            .split("\\s+", -1));

    private PureQueries() {}

    /**
     * Whether this {@code select} only reads, on the database that {@code Dialect.product()} names.
     */
    public static boolean onlyReads(String sql, String product) {
        var scanner = new SqlScanner(sql, product);
        var previous = "";
        boolean mayBeFunction = false;
        for (int at = 0; at < sql.length(); ) {
            var token = scanner.token(at);
            var text = sql.substring(at, token.end()).toLowerCase(Locale.ROOT);
            at = token.end();
            if (token.isBlank()) {
                continue;
            }
            if ((WRITES.contains(text) && !previous.equals("for"))
                    || (mayBeFunction && text.equals("("))) {
                return false;
            }
            mayBeFunction =
                    (token.kind() == Kind.WORD || token.kind() == Kind.QUOTED_NAME)
                            && (previous.equals(".") || !HARMLESS.contains(text));
            previous = text;
        }
        return true;
    }
}
