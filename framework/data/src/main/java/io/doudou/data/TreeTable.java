package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.data.TableSql.Statement;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * One table of a record that owns lists, with the tables below it. They are numbered in preorder,
 * so the numbers of a subtree are a range. Immutable.
 */
final class TreeTable {

    private final int number;
    private final NodeDao dao;
    private final @Nullable Children<?, ?> mapping;
    private final List<TreeTable> lists = new ArrayList<>();
    private final int last;
    private final int firstKey;
    private final int foreignKey;
    private final Statement update;

    /** The tables of the record of this DAO. */
    static TreeTable of(Database database, TableSql sql, Dao<?, ?> owner) {
        var dao = new NodeDao(database, sql.name(), sql.columns(), owner::table, owner.isStrict());
        return new TreeTable(database, 0, dao, null, owner.children());
    }

    private TreeTable(
            Database database,
            int number,
            NodeDao dao,
            @Nullable Children<?, ?> mapping,
            List<? extends Children<?, ?>> owned) {
        this.number = number;
        this.dao = dao;
        this.mapping = mapping;
        this.firstKey = dao.indexes(Trait.KEY)[0];
        this.foreignKey = mapping == null ? -1 : columns().indexOf(mapping.link().foreignKey());
        this.update = sql().update(ownColumns());
        int next = number + 1;
        for (var list : owned) {
            var rows =
                    new NodeDao(database, list.name(), list.columns(), list::table, dao.isStrict());
            lists.add(new TreeTable(database, next, rows, list, list.children()));
            next = lists.getLast().last + 1;
        }
        this.last = next - 1;
    }

    private List<Column<?>> ownColumns() {
        return IntStream.range(0, components())
                .filter(index -> index != foreignKey)
                .<Column<?>>mapToObj(columns()::get)
                .toList();
    }

    /** Sets the columns of the components, and neither the owner nor the position. */
    Statement update() {
        return update;
    }

    int number() {
        return number;
    }

    /** The highest number in its subtree. */
    int last() {
        return last;
    }

    NodeDao dao() {
        return dao;
    }

    TableSql sql() {
        return dao.rows().sql();
    }

    List<Column<?>> columns() {
        return sql().columns();
    }

    /** The tables of its lists, in the order of the components. */
    List<TreeTable> lists() {
        return lists;
    }

    /** This table and all below it, in the order of their numbers. */
    List<TreeTable> all() {
        var all = new ArrayList<>(List.of(this));
        lists.forEach(list -> all.addAll(list.all()));
        return all;
    }

    /** The mapping of the list; the root has none. */
    Children<?, ?> mapping() {
        return Objects.requireNonNull(mapping);
    }

    /** The number of columns that the record has. */
    int components() {
        return mapping == null ? columns().size() : mapping.link().components();
    }

    /** The index of the first column of the key, which in an owner is the only one. */
    int firstKey() {
        return firstKey;
    }

    /** Whether the record has no key, so that owner and position are the key of its row. */
    boolean isKeyless() {
        return firstKey >= components();
    }

    int foreignKey() {
        return foreignKey;
    }

    /** The index of the position; -1 if other columns decide the order. */
    int position() {
        return mapping != null && mapping.link().order().isEmpty() ? columns().size() - 1 : -1;
    }

    /** Whether a row of this table, which has tenants, belongs to this one. */
    boolean belongsTo(TreeNode node, Object tenant) {
        var column = Objects.requireNonNull(sql().tenant());
        return column.isSame(tenant, node.get(column.index()));
    }

    /** Gives a row the tenant of a row of another table of the tree, if they have tenants. */
    void copyTenant(TreeTable source, TreeNode from, TreeNode to) {
        var own = sql().tenant();
        if (own != null) {
            to.set(own.index(), from.get(Objects.requireNonNull(source.sql().tenant()).index()));
        }
    }

    /** The node of a root record, with the nodes of all its children. */
    <R> TreeNode node(Dao<R, ?> owner, R row) {
        return withLists(new TreeNode(ValueCells.of(owner, row), lists.size()), row);
    }

    private TreeNode withLists(TreeNode node, Object record) {
        for (int i = 0; i < lists.size(); i++) {
            var table = lists.get(i);
            table.addNodes(table.mapping(), record, node.list(i));
        }
        return node;
    }

    @SuppressWarnings("unchecked") // The owner is the record that the mapping was generated for.
    private <O, C> void addNodes(Children<O, C> list, Object owner, List<Object> nodes) {
        for (var child : required(list.of((O) owner), "the list")) {
            var values = ValueCells.of(list, required(child, "an element of the list"));
            while (values.size() < columns().size()) {
                values.add(values.size() == position() ? (Object) nodes.size() : null);
            }
            nodes.add(withLists(new TreeNode(values, lists.size()), child));
        }
    }

    private <T> T required(@Nullable T value, String what) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "%s for the table %s is null: pass a list of records, which may be empty"
                            .formatted(what, sql().name()));
        }
        return value;
    }

    /** Reads the first columns of a row into a node with empty lists. */
    TreeNode read(Row row, int count) throws SQLException {
        return new TreeNode(NodeDao.values(row, columns(), count), lists.size());
    }
}
