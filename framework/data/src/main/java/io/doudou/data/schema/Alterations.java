package io.doudou.data.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Turns the differences of one existing table into steps. Each is decided on and allowed. */
sealed interface Alterations permits AlterTable, SqliteRebuild {

    void addColumn(ColumnDetails column);

    void changeColumn(ColumnChange change) throws SQLException;

    void dropColumn(ColumnDetails column);

    void changeComment(String comment);

    /** Replaces the primary key by one that also has the tenant. */
    void widenKey(List<String> key) throws SQLException;

    /** Creates an index, in place of the one with its name if there is one. */
    void addIndex(IndexDefinition index, Optional<IndexDetails> replaced);

    /** Drops an index, which has a column that is dropped too unless {@code columnsStay}. */
    void dropIndex(IndexDetails index, boolean columnsStay);

    void addForeignKey(ForeignKeyDetails key, Optional<ForeignKeyDetails> replaced);

    void dropForeignKey(ForeignKeyDetails key);

    void addCheck(CheckDefinition check, Optional<CheckDefinition> replaced);

    void dropCheck(CheckDefinition check);

    /** Adds the steps that depend on all differences. */
    void finish() throws SQLException;
}
