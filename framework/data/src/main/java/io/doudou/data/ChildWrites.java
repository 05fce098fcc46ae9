package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.data.ListMoves.Kept;
import io.doudou.data.TableSql.Statement;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;

/** The rows of one table of children that a write deletes, moves, updates and adds. Single-use. */
final class ChildWrites {

    /** The JDBC batch size. */
    private static final int BATCH = 1000;

    private final TreeTable table;
    private final NodeDao dao;
    private final KeyedRows<TreeNode, Object> rows;
    private final List<TreeNode> removed = new ArrayList<>();
    private final List<ListMoves.Move> moves = new ArrayList<>();
    private final List<TreeNode> changed = new ArrayList<>();
    private final List<Added> added = new ArrayList<>();

    ChildWrites(TreeTable table) {
        this.table = table;
        this.dao = table.dao();
        this.rows = dao.rows();
    }

    void remove(TreeNode stored) {
        removed.add(stored);
    }

    void add(Owner owner, TreeNode child) {
        if (dao.bringsGeneratedKey(child) && !owner.isImport()) {
            throw dao.get(dao.key(child)).isPresent() ? ofAnotherOwner(child) : gone(child);
        }
        added.add(new Added(owner, child));
    }

    /** Notes the children of one list that stay, in their wanted order. */
    void keep(List<Kept> kept, List<TreeNode> stored, int size) {
        if (table.position() >= 0) {
            moves.addAll(new ListMoves(table.position(), kept).of(stored, size));
        }
        for (var each : kept) {
            link(each.wanted(), each.stored().get(table.foreignKey()));
            table.copyTenant(table, each.stored(), each.wanted());
            if (takeStoredValues(each)) {
                changed.add(each.wanted());
            }
        }
    }

    /** Gives the wanted node the values that its row will have; returns whether any is new. */
    private boolean takeStoredValues(Kept child) {
        boolean differs = false;
        for (int i = 0; i < table.components(); i++) {
            var column = table.columns().get(i);
            var before = child.stored().get(i);
            var after = column.isUpdatable() ? rows.stored(column, child.wanted().get(i)) : before;
            differs |= !Objects.deepEquals(before, after);
            child.wanted().set(i, after);
        }
        return differs;
    }

    /** Sets the foreign key. As a component, it may be absent, but not name another owner. */
    private void link(TreeNode child, @Nullable Object ownerKey) {
        var column = table.columns().get(table.foreignKey());
        var given = child.get(table.foreignKey());
        if (isPresent(column, given) && !Objects.equals(rows.stored(column, given), ownerKey)) {
            throw new ValueRefused(
                    column.name(),
                    "of %s is %s, but the child is in the list of %s: pass that key, 0 or null"
                            .formatted(table.sql().name(), given, ownerKey));
        }
        child.set(table.foreignKey(), ownerKey);
    }

    @SuppressWarnings("unchecked") // The value is one of this column.
    private static <T> boolean isPresent(Column<T> column, @Nullable Object value) {
        return value != null && !column.type().isAbsent((T) value);
    }

    /** A row that moved between two lists would be deleted and added, and lose its references. */
    void requireNoTakeOver() {
        if (added.isEmpty() || table.columns().get(table.foreignKey()).is(Trait.KEY)) {
            return;
        }
        var keys = new HashSet<Object>();
        removed.forEach(child -> keys.add(dao.key(child)));
        for (var each : added) {
            if (keys.contains(dao.key(each.child()))) {
                throw ofAnotherOwner(each.child());
            }
        }
    }

    void delete() {
        if (!removed.isEmpty()) {
            batch(table.sql().delete(), removed, (child, _, cells) -> writeKey(child, cells));
        }
    }

    /** The owners must have been written. */
    void updateAndInsert() {
        if (!moves.isEmpty()) {
            var position = table.columns().get(table.position());
            requireWritten(batch(table.sql().updateByKey(position), moves, this::writeMove));
        }
        if (!changed.isEmpty()) {
            update();
        }
        if (!added.isEmpty()) {
            insert();
        }
    }

    private void writeKey(TreeNode child, BoundCells cells) throws SQLException {
        dao.writeKey(dao.key(child), cells);
    }

    private void writeMove(ListMoves.Move move, PreparedStatement statement, BoundCells cells)
            throws SQLException {
        statement.setInt(1, move.to());
        writeKey(move.stored(), cells);
        // The position may be a part of the key, and the row may move again.
        move.stored().set(table.position(), move.to());
    }

    private void update() {
        if (table.sql().updatesJson()) {
            // Each document is merged with the stored one.
            changed.forEach(child -> child.take(dao.update(child).orElseThrow(rows::skipped)));
            return;
        }
        changed.forEach(child -> child.take(dao.updates().fills().forUpdate(child)));
        var update = table.update();
        requireWritten(batch(update, changed, (child, _, cells) -> dao.write(child, cells)));
    }

    private void insert() {
        for (var each : added) {
            link(each.child(), each.owner().key());
            table.copyTenant(each.owner().table(), each.owner().node(), each.child());
        }
        var stored = new RowInserts<>(rows).insertAll(added.stream().map(Added::child).toList());
        for (int i = 0; i < stored.size(); i++) {
            added.get(i).child().take(stored.get(i));
        }
    }

    /** Runs a statement for each item, in order; returns whether each has found its row. */
    private <T> boolean batch(Statement change, List<T> items, Binding<T> binding) {
        if (items.size() == 1) {
            return single(change, items.getFirst(), binding);
        }
        return rows.run(
                change,
                (statement, cells) -> {
                    boolean isComplete = true;
                    for (int i = 0; i < items.size(); i++) {
                        binding.bind(items.get(i), statement, cells);
                        cells.addRow();
                        if ((i + 1) % BATCH == 0 || i + 1 == items.size()) {
                            isComplete &=
                                    Arrays.stream(statement.executeBatch()).allMatch(n -> n != 0);
                        }
                    }
                    return isComplete;
                });
    }

    /** A batch of one would cost the driver more. */
    private <T> boolean single(Statement change, T item, Binding<T> binding) {
        return rows.run(
                change,
                (statement, cells) -> {
                    binding.bind(item, statement, cells);
                    return statement.executeUpdate() != 0;
                });
    }

    private void requireWritten(boolean isComplete) {
        if (!isComplete) {
            throw rows.skipped();
        }
    }

    ConstraintViolated listedTwice(TreeNode child) {
        return taken(child, "is in the list twice: keep one, or give the other its own key");
    }

    private ConstraintViolated ofAnotherOwner(TreeNode child) {
        return taken(child, "belongs to another record: add a copy with a new key instead");
    }

    private ConstraintViolated taken(TreeNode child, String reason) {
        var message = "the row %s of %s %s".formatted(dao.key(child), table.sql().name(), reason);
        return new ConstraintViolated(ConstraintViolated.Rule.UNIQUE, "", message, null);
    }

    private StaleRow gone(TreeNode child) {
        return new StaleRow(
                "%s has no row %s: read its owner again, or give a new child the key 0"
                        .formatted(table.sql().name(), dao.key(child)));
    }

    /**
     * The row that has a list.
     *
     * @param isImport whether its new children may bring values for their generated keys
     */
    record Owner(TreeTable table, TreeNode node, boolean isImport) {

        /** Known only after the row was written. */
        Object key() {
            return table.dao().key(node);
        }
    }

    private record Added(Owner owner, TreeNode child) {}

    @FunctionalInterface
    private interface Binding<T> {
        void bind(T item, PreparedStatement statement, BoundCells cells) throws SQLException;
    }
}
