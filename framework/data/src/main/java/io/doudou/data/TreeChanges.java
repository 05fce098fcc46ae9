package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the stored children of records with the wanted ones, and writes the difference. A child
 * is recognized by its key, or without one by its values. Single-use.
 */
final class TreeChanges {

    private final TreeTable root;

    /** The changes of each table below the root, in the order of their numbers. */
    private final List<ChildWrites> writes = new ArrayList<>();

    TreeChanges(TreeTable root) {
        this.root = root;
        addWrites(root);
    }

    private void addWrites(TreeTable owner) {
        for (var list : owner.lists()) {
            writes.add(new ChildWrites(list));
            addWrites(list);
        }
    }

    /**
     * Notes what differs below a root whose row is written, and locked unless it is new.
     *
     * @param stored null for a new root
     * @param isImport whether new children may bring values for their generated keys
     */
    void compare(@Nullable TreeNode stored, TreeNode wanted, boolean isImport) {
        compare(root, stored, wanted, isImport);
    }

    /** Notes that all children of a root go. */
    void removeChildren(TreeNode stored) {
        removeChildren(root, stored);
    }

    /**
     * Runs the statements, and gives the wanted nodes their stored values. Rows are deleted first,
     * so that their unique values are free for the others.
     */
    void write() {
        writes.forEach(ChildWrites::requireNoTakeOver);
        writes.reversed().forEach(ChildWrites::delete);
        writes.forEach(ChildWrites::updateAndInsert);
    }

    private void compare(
            TreeTable table, @Nullable TreeNode stored, TreeNode wanted, boolean isImport) {
        for (int i = 0; i < table.lists().size(); i++) {
            var owner = new ChildWrites.Owner(table, wanted, isImport);
            var before = stored == null ? List.<TreeNode>of() : stored.nodes(i);
            compareList(table.lists().get(i), owner, before, wanted.nodes(i));
        }
    }

    private void compareList(
            TreeTable table,
            ChildWrites.Owner owner,
            List<TreeNode> stored,
            List<TreeNode> wanted) {
        var unmatched = byIdentity(table, stored);
        var kept = new ArrayList<ListMoves.Kept>(stored.size());
        for (var child : wanted) {
            var candidates = stored.isEmpty() ? null : unmatched.get(identity(table, child));
            var before = candidates == null ? null : candidates.poll();
            if (before != null) {
                kept.add(new ListMoves.Kept(before, child));
            } else if (candidates != null && !table.isKeyless()) {
                throw writes(table).listedTwice(child);
            } else {
                writes(table).add(owner, child);
            }
            compare(table, before, child, owner.isImport());
        }
        writes(table).keep(kept, stored, wanted.size());
        unmatched.values().forEach(left -> left.forEach(child -> remove(table, child)));
    }

    private static Map<List<?>, Deque<TreeNode>> byIdentity(TreeTable table, List<TreeNode> nodes) {
        var found = HashMap.<List<?>, Deque<TreeNode>>newHashMap(nodes.size());
        for (var node : nodes) {
            found.computeIfAbsent(identity(table, node), _ -> new ArrayDeque<>(1)).add(node);
        }
        return found;
    }

    /** Leaves out the foreign key, which siblings share, and which a new child may lack. */
    private static List<?> identity(TreeTable table, TreeNode node) {
        var identity = new ArrayList<@Nullable Object>(table.isKeyless() ? table.components() : 1);
        for (int i = 0; i < table.components(); i++) {
            var column = table.columns().get(i);
            if (i != table.foreignKey()
                    && !column.isStamp()
                    && !column.is(Trait.TENANT)
                    && (table.isKeyless() || column.is(Trait.KEY))) {
                var value = table.dao().rows().stored(column, node.get(i));
                identity.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
            }
        }
        return identity;
    }

    private void remove(TreeTable table, TreeNode child) {
        writes(table).remove(child);
        removeChildren(table, child);
    }

    private void removeChildren(TreeTable table, TreeNode owner) {
        for (int i = 0; i < table.lists().size(); i++) {
            for (var child : owner.nodes(i)) {
                remove(table.lists().get(i), child);
            }
        }
    }

    private ChildWrites writes(TreeTable table) {
        return writes.get(table.number() - 1);
    }
}
