package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.data.engine.FailureCodes;

import org.jooq.Condition;
import org.jooq.Field;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Reads by key and writes the records that own lists. Every write first locks the row of the root,
 * so writes of one record take turns, also without a version. Thread-safe.
 */
final class TreeRows<R, K> {

    /**
     * At repeatable read, the locks of two lists may cover one gap of an index, and deadlock in it.
     */
    private static final Transaction ON_MYSQL =
            Transaction.PLAIN.isolated(Transaction.Isolation.READ_COMMITTED).attempts(3);

    /** A server with {@code binlog_format=STATEMENT} refuses writes at read committed. */
    private static final int LOGS_STATEMENTS = 1665;

    private final Dao<R, K> dao;
    private final Statements statements;
    private final TreeTable root;
    private final NodeDao roots;
    private final TreeLoads forReads;
    private final TreeLoads forWrites;
    private final boolean hasVersion;

    /** Whether only the database knows the order or some of the values of written children. */
    private final boolean isReadBack;

    TreeRows(Database database, TableSql sql, Dao<R, K> dao) {
        this.dao = dao;
        this.statements = database.statements();
        this.root = TreeTable.of(database, sql, dao);
        this.roots = root.dao();
        this.forReads = new TreeLoads(root, false);
        this.forWrites = new TreeLoads(root, true);
        this.hasVersion = roots.indexes(Trait.VERSION).length > 0;
        var lists = root.all().stream().skip(1).toList();
        this.isReadBack = lists.stream().anyMatch(TreeRows::isReadBack);
        if (hasVersion) {
            lists.forEach(list -> statements.owners().put(list.sql().name(), sql.name()));
        }
    }

    private static boolean isReadBack(TreeTable list) {
        return list.position() < 0
                || list.columns().stream()
                        .anyMatch(each -> each.is(Trait.READ_BACK) || each.is(Trait.NOT_UPDATED));
    }

    TreeSql sql() {
        return forReads.sql();
    }

    Optional<R> get(K key) {
        var tenant = root.sql().currentTenant();
        return forReads.get(key)
                .filter(node -> tenant == null || root.belongsTo(node, tenant))
                .map(this::record);
    }

    Optional<R> lock(K key) {
        return roots.lock(key).map(this::reloaded);
    }

    R insert(R row) {
        // An import may catch the failure to move a sequence.
        if (statements.dialect() == Dialect.POSTGRES
                && !roots.bringsGeneratedKey(root.node(dao, row))) {
            return new BareTransactions(statements)
                    .atomically(() -> insertTree(row, node -> Optional.of(roots.insert(node))))
                    .orElseThrow();
        }
        return insert(row, node -> Optional.of(roots.insert(node))).orElseThrow();
    }

    R insert(R row, Collection<? extends Field<?>> defaults) {
        return insert(row, node -> Optional.of(roots.insert(node, defaults))).orElseThrow();
    }

    /** Only the root's own row decides whether it is absent. */
    Optional<R> insertIfAbsent(R row) {
        return insert(row, roots::insertIfAbsent);
    }

    private Optional<R> insert(R row, Function<TreeNode, Optional<TreeNode>> insertRoot) {
        return atomically(() -> insertTree(row, insertRoot));
    }

    private Optional<R> insertTree(R row, Function<TreeNode, Optional<TreeNode>> insertRoot) {
        var node = root.node(dao, row);
        return insertRoot
                .apply(node)
                .map(added -> withChildren(List.of(node), List.of(added)).getFirst());
    }

    List<R> insertAll(List<R> rows) {
        return atomically(() -> {
            var nodes = rows.stream().map(row -> root.node(dao, row)).toList();
            return withChildren(nodes, new RowInserts<>(roots.rows()).insertAll(nodes));
        });
    }

    private List<R> withChildren(List<TreeNode> wanted, List<TreeNode> inserted) {
        var changes = new TreeChanges(root);
        for (int i = 0; i < wanted.size(); i++) {
            var node = wanted.get(i);
            boolean isImport = roots.bringsGeneratedKey(node);
            node.take(inserted.get(i));
            changes.compare(null, node, isImport);
        }
        changes.write();
        return isReadBack ? reloaded(wanted) : wanted.stream().map(this::record).toList();
    }

    Optional<R> update(R row) {
        // Then no snapshot precedes the lock, or the version tells that nothing has changed since.
        boolean seesLatest = hasVersion && statements.transactions().current() == null;
        Supplier<Optional<R>> work = () -> update(root.node(dao, row), seesLatest);
        return statements.dialect() == Dialect.POSTGRES
                ? new BareTransactions(statements).atomically(work)
                : atomically(work);
    }

    private Optional<R> update(TreeNode wanted, boolean seesLatest) {
        return updateRoot(wanted, seesLatest).map(stored -> write(stored, wanted, false));
    }

    /** Updates the root's own row, and returns the tree as it is then. */
    private Optional<TreeNode> updateRoot(TreeNode wanted, boolean seesLatest) {
        if (statements.dialect() == Dialect.POSTGRES && !root.sql().updatesJson()) {
            return forWrites
                    .updateAndLoad(roots.updates().fills().forUpdate(wanted))
                    .or(() -> roots.updates().missing(wanted));
        }
        return roots.update(wanted)
                .flatMap(updated ->
                        seesLatest ? forWrites.get(roots.key(updated)) : locked(updated));
    }

    private Optional<TreeNode> locked(TreeNode node) {
        return forWrites.locked(List.of(roots.key(node))).stream().findFirst();
    }

    R upsert(R row) {
        return atomically(() -> {
            var wanted = root.node(dao, row);
            var stored = locked(roots.upsert(wanted)).orElseThrow(roots.rows()::skipped);
            return write(stored, wanted, roots.bringsGeneratedKey(wanted));
        });
    }

    private R write(TreeNode stored, TreeNode wanted, boolean isImport) {
        wanted.take(stored);
        var changes = new TreeChanges(root);
        changes.compare(stored, wanted, isImport);
        changes.write();
        return isReadBack ? reloaded(wanted) : record(wanted);
    }

    /** Changes columns of the root, and returns it with its stored children. */
    Optional<R> updateColumns(R row, Collection<? extends Field<?>> columns) {
        var node = new TreeNode(ValueCells.of(dao, row), 0);
        return atomically(() -> roots.updateColumns(node, columns).map(this::reloaded));
    }

    boolean delete(K key) {
        return atomically(() -> roots.lock(key).isPresent() && deleteLocked(List.of(key)) > 0);
    }

    int deleteWhere(Condition where) {
        statements.requireFilter(roots.table().getName(), where);
        return atomically(
                () -> chunks(lockKeys(where)).stream().mapToInt(this::deleteLocked).sum());
    }

    private List<Object> lockKeys(Condition where) {
        var table = roots.table();
        var key = table.columns()[root.firstKey()];
        var query = statements.jooqOfDaos().select(key).from(table).where(where).orderBy(key);
        if (statements.dialect() == Dialect.SQLITE) {
            roots.rows().lockSqlite();
            return List.copyOf(query.fetch(key));
        }
        return List.copyOf(query.forUpdate().fetch(key));
    }

    /** Deletes the children itself, because an existing foreign key may not cascade. */
    private int deleteLocked(List<Object> keys) {
        var changes = new TreeChanges(root);
        forWrites.locked(keys).forEach(changes::removeChildren);
        changes.write();
        return roots.rows().deleteAll(keys);
    }

    private <T extends @Nullable Object> T atomically(Supplier<T> work) {
        var transactions = statements.transactions();
        return statements.dialect().isMySql() && transactions.current() == null
                ? onMySql(work)
                : statements.atomically(work::get);
    }

    private <T extends @Nullable Object> T onMySql(Supplier<T> work) {
        var transactions = statements.transactions();
        try {
            return transactions.call(ON_MYSQL, work::get);
        } catch (RuntimeException failure) {
            if (FailureCodes.causes(failure).noneMatch(TreeRows::refusesLevel)) {
                throw failure;
            }
            return transactions.call(Transaction.PLAIN.attempts(3), work::get);
        }
    }

    private static boolean refusesLevel(Throwable cause) {
        return cause instanceof SQLException sql && sql.getErrorCode() == LOGS_STATEMENTS;
    }

    private R reloaded(TreeNode written) {
        return reloaded(List.of(written)).getFirst();
    }

    private List<R> reloaded(List<TreeNode> written) {
        var keys = written.stream().map(roots::key).toList();
        var stored = new HashMap<Object, TreeNode>();
        for (var some : chunks(keys)) {
            forReads.locked(some).forEach(node -> stored.put(roots.key(node), node));
        }
        var records = new ArrayList<R>(keys.size());
        for (var key : keys) {
            records.add(
                    record(
                            Optional.ofNullable(stored.get(key))
                                    .orElseThrow(roots.rows()::skipped)));
        }
        return records;
    }

    private static List<List<Object>> chunks(List<Object> keys) {
        return keys.stream().gather(Gatherers.windowFixed(TreeLoads.KEYS_MAX)).toList();
    }

    private R record(TreeNode node) {
        try {
            return dao.read(new TreeRow(node, statements.dialect()));
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }
}
