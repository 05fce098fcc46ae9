package io.doudou.data;

import static java.util.stream.Collectors.joining;

import io.doudou.call.Tenant;
import io.doudou.fault.Fault;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.impl.DSL;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Turns a caller's search text and sort order into jOOQ's terms.
 *
 * @param columns those that the caller may search and sort by
 */
record CallerInput(RecordTable<?> table, List<Column<?>> columns, Dialect dialect) {

    /** SQLite refuses a pattern of more than 50,000 bytes, and a character takes up to 11. */
    private static final int GLOB_CHARS_MAX = 4000;

    private static final int ASCII_END = 128;

    Condition containing(String text) {
        if (dialect == Dialect.POSTGRES && text.indexOf('\0') >= 0) {
            // No stored text can contain it, and the statement would fail.
            return DSL.falseCondition();
        }
        if (text.isEmpty()) {
            return DSL.noCondition();
        }
        return columns.stream()
                .filter(column -> column.type().plain() == ColumnTypes.STRING)
                .filter(CallerInput::tellsRowsApart)
                .map(column -> contains(field(column).coerce(String.class), text))
                .reduce(Condition::or)
                .orElse(DSL.falseCondition());
    }

    /** A part of the tenant's own id would match all of its rows. */
    private static boolean tellsRowsApart(Column<?> column) {
        return !column.is(Column.Trait.TENANT)
                || Tenant.find().filter(Tenant.ALL::equals).isPresent();
    }

    /** SQLite ignores the case only of ASCII letters, so it gets a pattern with both cases. */
    private Condition contains(Field<String> field, String text) {
        if (dialect != Dialect.SQLITE
                || text.length() > GLOB_CHARS_MAX
                || text.chars().allMatch(each -> each < ASCII_END)) {
            return field.containsIgnoreCase(text);
        }
        var pattern =
                text.codePoints().mapToObj(CallerInput::anyCase).collect(joining("", "*", "*"));
        return DSL.condition("{0} glob {1}", field, DSL.val(pattern));
    }

    private static String anyCase(int character) {
        int upper = Character.toUpperCase(character);
        var cases =
                IntStream.of(character, upper, Character.toLowerCase(upper))
                        .distinct()
                        .mapToObj(Character::toString)
                        .toList();
        return cases.size() > 1 || "*?[".indexOf(character) >= 0
                ? "[" + String.join("", cases) + "]"
                : cases.getFirst();
    }

    OrderField<?>[] ordered(String names) {
        var order = new ArrayList<OrderField<?>>();
        var seen = new HashSet<Column<?>>();
        for (var name : names.split(",", -1)) {
            if (!name.isBlank()) {
                boolean isDescending = name.strip().startsWith("-");
                var column = column(name.strip().substring(isDescending ? 1 : 0));
                // A repeated column changes nothing, but would let a caller grow the statement.
                if (seen.add(column)) {
                    order.add(isDescending ? field(column).desc() : field(column).asc());
                }
            }
        }
        return order.toArray(OrderField<?>[]::new);
    }

    private Column<?> column(String name) {
        for (var column : columns) {
            if (isSame(column.name(), name)) {
                return column;
            }
        }
        var all = columns.stream().map(Column::name).collect(joining(", "));
        throw new Fault(400, "order.unknown", "There is no column " + name + ", only " + all + ".");
    }

    /** {@code createdAt} and {@code created_at} are the same. */
    private static boolean isSame(String column, String name) {
        return column.replace("_", "").equalsIgnoreCase(name.replace("_", ""));
    }

    private Field<?> field(Column<?> column) {
        return Objects.requireNonNull(table.field(column.name()));
    }
}
