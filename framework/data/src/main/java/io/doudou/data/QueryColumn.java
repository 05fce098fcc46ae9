package io.doudou.data;

import org.jooq.Field;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A column of a query, with the names that a record component can have for it. Names are compared
 * without case, underscores and dots.
 *
 * @param index its position in the row
 * @param name that of the field, without the prefix of a nested record
 */
record QueryColumn(int index, Field<?> field, String name) {

    private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}_][\\p{L}\\d_. ]*");

    static List<QueryColumn> of(Field<?>[] fields) {
        return IntStream.range(0, fields.length)
                .mapToObj(index -> new QueryColumn(index, fields[index], fields[index].getName()))
                .toList();
    }

    /** Leaves out the columns of other tables that have a namesake in the table of this record. */
    static List<QueryColumn> preferring(Class<?> record, List<QueryColumn> columns) {
        var own = columns.stream().filter(column -> column.isOfTableOf(record)).toList();
        return columns.stream()
                .filter(column ->
                        !(column.field instanceof TableField)
                                || column.isOfTableOf(record)
                                || own.stream().noneMatch(column::sharesNameWith))
                .toList();
    }

    private boolean sharesNameWith(QueryColumn other) {
        return other.isNamed(name) || isNamedWithTable(other.javaName());
    }

    private boolean isOfTableOf(Class<?> record) {
        return table().filter(table -> table.keeps(record)).isPresent();
    }

    boolean isNamed(String component) {
        return same(name, component);
    }

    /** Whether the table's record has this name for it. */
    boolean isNamedInJava(String component) {
        return same(javaName(), component);
    }

    /** Whether the name is that of table and column: {@code brandName} for {@code BRAND.NAME}. */
    boolean isNamedWithTable(String component) {
        return tableNames().stream().anyMatch(table -> same(table + javaName(), component));
    }

    /** Whether both are columns of tables, and not of the same. */
    boolean isOfAnotherTableThan(QueryColumn other) {
        return !tableNames().isEmpty()
                && !other.tableNames().isEmpty()
                && !tableNames().equals(other.tableNames());
    }

    /** Whether it is the sum, minimum, maximum or average of a column with this name. */
    boolean isAggregateOf(String component) {
        Field<?> argument =
                switch (field) {
                    case QOM.Sum sum -> sum.$field();
                    case QOM.Avg average -> average.$field();
                    case QOM.Min<?> min -> min.$field();
                    case QOM.Max<?> max -> max.$field();
                    default -> field;
                };
        return argument instanceof TableField
                && new QueryColumn(index, argument, argument.getName()).isNamedInJava(component);
    }

    /** Whether its table, or that table's alias or record, has this name. */
    boolean belongsTo(String component) {
        return tableNames().stream().anyMatch(table -> same(table, component));
    }

    /**
     * For {@code billing}, the column {@code billing_city} or {@code billing.city} as {@code city}.
     */
    Optional<QueryColumn> below(String component) {
        return below(component, name).or(() -> below(component, javaName()));
    }

    private Optional<QueryColumn> below(String component, String whole) {
        return IntStream.range(1, whole.length())
                .filter(at -> beginsWord(whole, at) && same(whole.substring(0, at), component))
                .mapToObj(at -> new QueryColumn(index, field, whole.substring(at)))
                .reduce((_, withoutSeparator) -> withoutSeparator);
    }

    private static boolean beginsWord(String name, int at) {
        char before = name.charAt(at - 1);
        return isSeparator(before)
                || (Character.isLowerCase(before) && Character.isUpperCase(name.charAt(at)));
    }

    /** Whether it is computed and has no alias, as {@code count()}. */
    boolean isUnnamed() {
        if (field instanceof QOM.FieldAlias) {
            return false;
        }
        if (field.getDataType().isMultiset() && !(field instanceof TableField)) {
            // Its text is a whole query, which takes long to render.
            return true;
        }
        // Plain SQL such as field("total") is its own name.
        boolean hasName = field instanceof TableField || field.toString().equals(name);
        return !hasName || !IDENTIFIER.matcher(name).matches();
    }

    /**
     * Whether its component can only be guessed. A converted column keeps its name, and a nested
     * row has names inside.
     */
    boolean isGuessed() {
        return field instanceof QOM.Coerce<?> converted
                ? new QueryColumn(index, converted.$field(), name).isGuessed()
                : isUnnamed() && declaration().isEmpty() && !field.getDataType().isRecord();
    }

    /** The field under the name that it has here. */
    Field<?> renamed() {
        return name.equals(field.getName())
                ? field
                : DSL.field(DSL.name(name), field.getDataType());
    }

    /** Its declaration, if it is a column of a generated table. */
    Optional<Column<?>> declaration() {
        return table().flatMap(table -> table.declaration(field));
    }

    private String javaName() {
        return name.equals(field.getName())
                ? table().map(table -> table.javaName(field)).orElse(name)
                : name;
    }

    private List<String> tableNames() {
        return field instanceof TableField<?, ?> column && column.getTable() != null
                ? table().map(RecordTable::names).orElse(List.of(column.getTable().getName()))
                : List.of();
    }

    private Optional<RecordTable<?>> table() {
        return field instanceof TableField<?, ?> column
                        && column.getTable() instanceof RecordTable<?> table
                ? Optional.of(table)
                : Optional.empty();
    }

    private static boolean same(String one, String other) {
        return letters(one).equals(letters(other));
    }

    private static String letters(String name) {
        return name.replace("_", "").replace(".", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isSeparator(char letter) {
        return letter == '_' || letter == '.';
    }

    @Override
    public String toString() {
        var tables = tableNames();
        return tables.isEmpty() ? field.getName() : tables.getFirst() + "." + field.getName();
    }
}
