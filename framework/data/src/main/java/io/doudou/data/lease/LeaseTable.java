package io.doudou.data.lease;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.DatabaseException;
import io.doudou.data.Housekeeping;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;
import io.doudou.health.Resource;
import io.doudou.job.lease.Lease;
import io.doudou.job.lease.LeaseStore;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table with one row for each job. Each statement is a transaction of its own. */
final class LeaseTable implements LeaseStore, Resource {

    private static final RecordDescription DESCRIPTION =
            new RecordDescription(
                    LeaseTable.class.getName(),
                    "doudou_lease",
                    "The leases of jobs that run on one node.",
                    List.of(
                            column("job", "STRING", 255, true),
                            column("holder", "STRING", 36, false),
                            column("active_at", "LONG", 0, false),
                            column("held_until", "LONG", 0, false)),
                    List.of(),
                    List.of(),
                    List.of());

    private static final String INSERT =
            "insert into `doudou_lease` (`job`, `holder`, `active_at`, `held_until`) values (?, '',"
                    + " 0, 0)";

    private static final String UPDATE =
            """
            update `doudou_lease` set `holder` = ?, `active_at` = ?, `held_until` = ?
            where `holder` = ? and `active_at` = ? and `held_until` = ? and `job` = ?\
            """;

    private final Database database;

    private volatile boolean isCreated;

    LeaseTable(Database database) {
        this.database = database;
    }

    private static Column column(String name, String kind, int length, boolean isKey) {
        return new Column(name, kind, List.of(), isKey, false, false, length, 0, 0, "", "", "");
    }

    @Override
    public Reading read(String name) {
        if (!isCreated) {
            create();
            isCreated = true;
        }
        return select(name).or(() -> insert(name)).orElseThrow();
    }

    private void create() {
        if (!exists()) {
            try {
                Tables.update(database, List.of(DESCRIPTION));
            } catch (DatabaseException failure) {
                // Another program may have been quicker.
                if (!exists()) {
                    throw failure;
                }
            }
        }
    }

    private boolean exists() {
        try {
            select("");
            return true;
        } catch (StatementRefused missing) {
            return false;
        }
    }

    private Optional<Reading> select(String name) {
        var sql =
                "select `holder`, `active_at`, `held_until`, %s from `doudou_lease` where `job` = ?"
                        .formatted(now());
        var rows =
                jdbc(connection -> Jdbc.query(connection, quoted(sql), LeaseTable::reading, name));
        return rows.stream().findFirst();
    }

    /** The database's time in Unix milliseconds, rounded down. */
    private String now() {
        return switch (database.dialect()) {
            case H2, POSTGRES -> "floor(extract(epoch from current_timestamp) * 1000)";
            case MARIADB, MYSQL -> "floor(unix_timestamp(now(3)) * 1000)";
            case SQLITE -> "cast(unixepoch('subsec') * 1000 as integer)";
        };
    }

    private static Reading reading(ResultSet row) throws SQLException {
        var lease = new Lease(row.getString(1), instant(row, 2), instant(row, 3));
        return new Reading(lease, instant(row, 4));
    }

    private static Instant instant(ResultSet row, int column) throws SQLException {
        return Instant.ofEpochMilli(row.getLong(column));
    }

    private Optional<Reading> insert(String name) {
        try {
            execute(INSERT, name);
        } catch (ConstraintViolated | TransactionConflict raced) {
            // Another node has inserted it.
        }
        return select(name);
    }

    @Override
    public boolean replace(String name, Lease expected, Lease next) {
        try {
            return execute(
                            UPDATE,
                            next.holder(),
                            next.activeAt().toEpochMilli(),
                            next.heldUntil().toEpochMilli(),
                            expected.holder(),
                            expected.activeAt().toEpochMilli(),
                            expected.heldUntil().toEpochMilli(),
                            name)
                    == 1;
        } catch (TransactionConflict raced) {
            return false;
        }
    }

    private int execute(String sql, Object... values) {
        return jdbc(connection -> Jdbc.update(connection, quoted(sql), values));
    }

    private <T> T jdbc(Database.Statement<T> work) {
        return Housekeeping.withReserve(database, () -> database.jdbc(work));
    }

    private String quoted(String sql) {
        return sql.replace('`', database.dialect().quoted("").charAt(0));
    }

    /** The database is closed by its owner. */
    @Override
    public void close() {}

    @Override
    public String toString() {
        return "the job leases in the " + database;
    }
}
