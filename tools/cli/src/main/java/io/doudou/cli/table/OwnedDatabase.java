package io.doudou.cli.table;

import io.doudou.data.Dialect;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/**
 * A development database in the project's folder {@code data}, with numbered copies. No other
 * database has an implementation, so none can be reset.
 */
sealed interface OwnedDatabase permits OwnedH2, OwnedPostgres {

    /** The folder for the list of its copies, which is deleted together with the database. */
    Path folder();

    /** Whether a migration that fails or is killed leaves nothing behind. */
    boolean rollsBackMigrations();

    Dialect dialect();

    /** Whether a process keeps it from being read and copied. */
    boolean isLocked() throws IOException;

    MigrationHistory history() throws IOException, SQLException;

    /** Gives migrations that it has run the checksums that these have. */
    void setChecksums(List<MigrationHistory.Entry> migrations) throws IOException, SQLException;

    /** Replaces any copy with that number. */
    void copyTo(int number) throws IOException, SQLException;

    /** Takes effect wholly or not at all. The copy stays. */
    void restore(int number) throws IOException, SQLException;

    void deleteCopy(int number) throws IOException, SQLException;

    /** Removes all tables and rows. */
    void clear() throws IOException, SQLException;
}
