package io.doudou.data.schema;

import java.util.Optional;

/** The descriptions of changes that several parts of the planner make. */
final class Words {

    private Words() {}

    static String addColumn(String table, ColumnDetails column) {
        return "add the column " + column.name() + " to " + table;
    }

    static String createIndex(String table, IndexDefinition index) {
        return "create the index %s on %s (%s)"
                .formatted(index.name(), table, String.join(", ", index.columns()));
    }

    static String refer(String table, ForeignKeyDetails key) {
        var columns = String.join(", ", key.definition().columns());
        return "let %s.%s refer to %s".formatted(table, columns, key.definition().table());
    }

    /** As {@link #refer(String, ForeignKeyDetails)}, with the options if they change. */
    static String refer(String table, ForeignKeyDetails key, Optional<ForeignKeyDetails> replaced) {
        var now = key.effects();
        var before = replaced.map(ForeignKeyDetails::effects).orElse(now);
        if (now.equals(before)) {
            return refer(table, key);
        }
        return refer(table, key)
                + (now.isEmpty() ? "" : " " + now)
                + (before.isEmpty() ? "" : ", no longer " + before);
    }

    static String widenKey(String table) {
        return "add the tenant to the primary key of " + table;
    }

    static String check(String table, CheckDefinition check) {
        return "check that in " + table + " " + check.condition();
    }

    /** For example {@code drop the index by_name of book}. */
    static String drop(String kind, String name, String table) {
        return "drop " + part(kind, name, table);
    }

    static String part(String kind, String name, String table) {
        return "the %s %s of %s".formatted(kind, name, table);
    }
}
