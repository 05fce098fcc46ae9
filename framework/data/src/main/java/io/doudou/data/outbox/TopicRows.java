package io.doudou.data.outbox;

import java.util.List;

/**
 * Some rows of one topic, in the outbox or its schedule. They are changed in batches, so that no
 * lock lasts long.
 */
record TopicRows(OutboxSql sql, String table, Selection rows) {

    private static final int BATCH_MAX = 1000;

    static TopicRows of(OutboxSql sql, String table, Owner owner, String topic) {
        return new TopicRows(
                sql,
                table,
                Selection.of(owner.rows() + " and " + sql.exactTopic() + " = ?", topic));
    }

    TopicRows where(String condition, long value) {
        return new TopicRows(sql, table, rows.and(Selection.of(condition, value)));
    }

    long delete() {
        return change("delete from [%s]".formatted(table));
    }

    long giveTo(Owner owner) {
        return change(
                "update [%s] set [due_at] = %s + %s".formatted(table, Owner.DUE, owner.base()));
    }

    private long change(String statement) {
        var query =
                "select [id] from [%s] where [id] > ? and %s order by [id] limit %s"
                        .formatted(table, rows.condition(), BATCH_MAX);
        long changed = 0;
        var ids = List.of(0L);
        do {
            ids = sql.query(query, row -> row.getLong(1), rows.after(ids.getLast()));
            if (!ids.isEmpty()) {
                changed +=
                        sql.execute(
                                "%s where [id] in %s and %s"
                                        .formatted(
                                                statement, OutboxSql.list(ids), rows.condition()),
                                rows.after());
            }
        } while (ids.size() == BATCH_MAX);
        return changed;
    }
}
