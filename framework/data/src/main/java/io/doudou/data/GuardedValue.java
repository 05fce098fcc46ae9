package io.doudou.data;

import org.jooq.Context;
import org.jooq.Field;
import org.jooq.QueryPart;
import org.jooq.SQL;
import org.jooq.impl.CustomField;
import org.jooq.impl.DSL;

import java.io.Serial;
import java.util.ArrayList;
import java.util.List;

/**
 * A computed value that fails its statement if it breaks a constraint of its column.
 *
 * <p>Only H2 has an expression that raises an error. The other databases get one that is invalid
 * when it is evaluated, and whose error quotes a text. {@link Failures} looks for that text.
 */
final class GuardedValue<T> extends CustomField<T> {

    @Serial private static final long serialVersionUID = 1;

    private final transient SQL sql;

    /** Each of the rules must have a {@link SqlRules#violation}. */
    GuardedValue(Field<T> target, Field<?> value, SqlRules column, List<String> rules) {
        super(target.getUnqualifiedName(), target.getDataType());
        var parts = new ArrayList<QueryPart>(List.of(value));
        var cases = new StringBuilder();
        for (var rule : rules) {
            cases.append(" when ")
                    .append(column.violation(rule).orElseThrow())
                    .append(" then ")
                    .append(failure(column.dialect(), "{" + parts.size() + "}"));
            var text = "broken<%s %s>".formatted(column.name(), rule);
            parts.add(DSL.inline(column.dialect().isMySql() ? "doudou." + text : text));
        }
        this.sql =
                DSL.sql(
                        "case when case%s end is null then %s end"
                                .formatted(cases, column.stored()),
                        parts.toArray(QueryPart[]::new));
    }

    /**
     * Other errors may quote the statement, so it has the text in two pieces. MySQL and MariaDB
     * quote only the expression that overflows.
     */
    private static String failure(Dialect dialect, String text) {
        return switch (dialect) {
            case H2 -> "signal('23514', 'doudou.' || " + text + ")";
            case POSTGRES -> "current_setting('doudou.' || " + text + ")";
            case SQLITE -> "json_extract('1', 'doudou.' || " + text + ")";
            case MARIADB, MYSQL -> "~0 + length(" + text + ")";
        };
    }

    @Override
    public void accept(Context<?> context) {
        context.visit(sql);
    }
}
