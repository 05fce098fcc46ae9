package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The DAO of one table of a tree, whose rows are {@linkplain TreeNode nodes} without their lists.
 * So owners and children are written by the same rules as all other rows. A composite key is the
 * list of its values.
 */
final class NodeDao extends Dao<TreeNode, Object> {

    private final List<Column<?>> columns;
    private final Supplier<RecordTable<?>> table;
    private final boolean isStrict;
    private final int[] key;

    NodeDao(
            Database database,
            String name,
            List<Column<?>> columns,
            Supplier<RecordTable<?>> table,
            boolean isStrict) {
        super(database, name, columns.toArray(Column<?>[]::new));
        this.columns = columns;
        this.table = table;
        this.isStrict = isStrict;
        this.key = indexes(Trait.KEY);
    }

    /** The indexes of the columns with this trait. */
    int[] indexes(Trait trait) {
        return IntStream.range(0, columns.size()).filter(i -> columns.get(i).is(trait)).toArray();
    }

    @Override
    void requireUnowned() {
        // It writes on behalf of the owner.
    }

    @Override
    @SuppressWarnings("unchecked") // Only its fields are used.
    protected RecordTable<TreeNode> table() {
        return (RecordTable<TreeNode>) table.get();
    }

    @Override
    protected TreeNode read(Row row) throws SQLException {
        return new TreeNode(values(row, columns, columns.size()), 0);
    }

    /** Reads the first {@code count} of these columns. */
    static List<@Nullable Object> values(Row row, List<Column<?>> columns, int count)
            throws SQLException {
        var values = new ArrayList<@Nullable Object>(count);
        for (int i = 0; i < count; i++) {
            var column = columns.get(i);
            values.add(column.is(Trait.NULLABLE) ? row.orNull(column) : row.get(column));
        }
        return values;
    }

    @Override
    protected void write(TreeNode row, Cells cells) throws SQLException {
        for (int i = 0; i < columns.size(); i++) {
            set(cells, columns.get(i), row.get(i));
        }
    }

    @SuppressWarnings("unchecked") // The value is one of this column.
    private static <T> void set(Cells cells, Column<T> column, @Nullable Object value)
            throws SQLException {
        cells.set(column, (T) value);
    }

    @Override
    @SuppressWarnings(
            "NullAway") // As in generated code, a missing key is refused when it is bound.
    protected Object key(TreeNode row) {
        return key.length == 1 ? row.get(key[0]) : IntStream.of(key).mapToObj(row::get).toList();
    }

    @Override
    protected void writeKey(Object values, Cells cells) throws SQLException {
        for (int i = 0; i < key.length; i++) {
            set(cells, columns.get(key[i]), key.length == 1 ? values : ((List<?>) values).get(i));
        }
    }

    @Override
    protected boolean hasKey(TreeNode row) {
        int generated = generated();
        return generated < 0
                || (columns.get(generated).plain(row.get(generated)) instanceof Number n
                        && n.longValue() != 0);
    }

    /** Whether the row has a value in a column that the database would generate. */
    boolean bringsGeneratedKey(TreeNode row) {
        return generated() >= 0 && hasKey(row);
    }

    private int generated() {
        return indexOf(Trait.GENERATED);
    }

    private int indexOf(Trait trait) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).is(trait)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    protected TreeNode withKey(TreeNode row, Row generatedKey) throws SQLException {
        return row.with(generated(), generatedKey.get(columns.get(generated())));
    }

    @Override
    protected TreeNode withNextVersion(TreeNode row) {
        int version = indexOf(Trait.VERSION);
        return version < 0
                ? row
                : row.with(version, next(Objects.requireNonNull(row.get(version))));
    }

    private static Object next(Object version) {
        return switch (version) {
            case Byte number -> Byte.valueOf((byte) (number + 1));
            case Short number -> Short.valueOf((short) (number + 1));
            case Integer number -> Integer.valueOf(number + 1);
            default -> Long.valueOf((Long) version + 1);
        };
    }

    @Override
    protected boolean isStrict() {
        return isStrict;
    }
}
