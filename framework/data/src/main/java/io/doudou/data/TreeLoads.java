package io.doudou.data;

import io.doudou.data.TableSql.Statement;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Loads the nodes of records with their children by key. Thread-safe. */
final class TreeLoads {

    /** The number of keys in one statement, far below every limit on parameters. */
    static final int KEYS_MAX = 500;

    private final TreeSql sql;
    private final NodeDao dao;
    private final KeyedRows<TreeNode, Object> rows;
    private final Dialect dialect;
    private final Statement byKey;
    private final Statement updateAndLoad;

    /** The parameter of the query in {@link #updateAndLoad}, after those of the update. */
    private final int[] keyOfLoad;

    TreeLoads(TreeTable root, boolean isComplete) {
        this.dao = root.dao();
        this.rows = dao.rows();
        this.dialect = rows.statements().dialect();
        this.sql = new TreeSql(root, dialect, isComplete);
        this.byKey = new Statement(sql.byKey(), new int[] {1});
        var update = root.sql().update();
        this.updateAndLoad = new Statement(update.sql() + "; " + sql.byKey(), update.parameters());
        this.keyOfLoad = new int[] {Arrays.stream(update.parameters()).max().orElseThrow() + 1};
    }

    TreeSql sql() {
        return sql;
    }

    /** The tree as the transaction sees it. */
    Optional<TreeNode> get(Object key) {
        return load(byKey, List.of(key)).stream().findFirst();
    }

    /** The trees whose roots the transaction has locked, in the order of their keys. */
    List<TreeNode> locked(List<Object> keys) {
        var query =
                keys.size() == 1
                        ? byKey
                        : new Statement(
                                sql.byKeys(keys.size()),
                                IntStream.rangeClosed(1, keys.size()).toArray());
        return load(mayHaveOldSnapshot() ? query.forUpdate() : query, keys);
    }

    /** Only then do the children need locks, which cover gaps too, and so may deadlock. */
    private boolean mayHaveOldSnapshot() {
        var session = rows.statements().transactions().current();
        return dialect.isMySql()
                && (session == null
                        || rows.statements().connections().isHeld()
                        || session.isolationLevel() != Connection.TRANSACTION_READ_COMMITTED);
    }

    private List<TreeNode> load(Statement query, List<Object> keys) {
        return rows.run(
                query,
                (statement, cells) -> {
                    for (var key : keys) {
                        dao.writeKey(key, OwnTenantCells.ofKey(rows.sql(), cells));
                    }
                    return read(statement.executeQuery());
                });
    }

    /**
     * Updates a root and then loads its tree, in one round trip to PostgreSQL. The query has its
     * own snapshot, which begins when the update has the row's lock.
     *
     * @return empty if no row has the key and the version
     */
    Optional<TreeNode> updateAndLoad(TreeNode root) {
        return rows.run(
                updateAndLoad,
                (statement, cells) -> {
                    dao.write(root, cells);
                    dao.writeKey(dao.key(root), new BoundCells(statement, dialect, keyOfLoad));
                    statement.execute();
                    boolean isUpdated = statement.getUpdateCount() > 0;
                    return isUpdated && statement.getMoreResults()
                            ? read(statement.getResultSet()).stream().findFirst()
                            : Optional.empty();
                });
    }

    private List<TreeNode> read(ResultSet result) throws SQLException {
        try (result) {
            var reader = new TreeReader(sql, result, dialect);
            var nodes = new ArrayList<TreeNode>();
            for (var node = reader.next(); node != null; node = reader.next()) {
                nodes.add(node);
            }
            return nodes;
        }
    }
}
