package io.doudou.data.inbox;

import io.doudou.data.Database;
import io.doudou.data.DatabaseException;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.data.schema.IndexDefinition;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The table of the inbox, and its creation. A background task creates it, because some databases
 * would commit a caller's transaction for that. Thread-safe.
 */
final class InboxSchema {

    static final String NAME = "doudou_inbox";

    /** How long a handler waits for the first attempt to create the table. */
    private static final Duration CREATION_WAIT = Duration.ofSeconds(30);

    private static final RecordDescription DESCRIPTION =
            new RecordDescription(
                    InboxSchema.class.getName(),
                    NAME,
                    "The keys of calls and events that have taken effect.",
                    List.of(
                            column("key_hash", "BYTES", HashedKey.BYTES, true),
                            column("fingerprint", "BYTES", HashedKey.BYTES, false),
                            column("result", "BYTES", 0, false),
                            column("expires_at", "LONG", 0, false),
                            column("format_version", "INT", 0, false)),
                    List.of(new IndexDefinition(NAME + "_expiry", false, List.of("expires_at"))),
                    List.of(),
                    List.of());

    private final Database database;
    private final CountDownLatch firstAttempt = new CountDownLatch(1);

    private volatile @Nullable InboxTable table;

    /** Why the last attempt has failed. */
    private volatile @Nullable RuntimeException failure;

    InboxSchema(Database database) {
        this.database = database;
    }

    private static Column column(String name, String kind, int length, boolean isKey) {
        return new Column(name, kind, List.of(), isKey, false, false, length, 0, 0, "", "", "");
    }

    /** Returns the table, after creating it if it is missing; throws as {@link #table} does. */
    InboxTable open() {
        try {
            if (table == null) {
                create();
                table = new InboxTable(database, qualifiedName());
            }
        } catch (DatabaseException | IllegalStateException failed) {
            failure = failed;
        } finally {
            firstAttempt.countDown();
        }
        return table();
    }

    private void create() {
        try {
            if (!isReadable(NAME)) {
                Tables.update(database, List.of(DESCRIPTION));
            }
        } catch (DatabaseException refused) {
            // Another program may have been quicker.
            if (!isReadable(NAME)) {
                throw refused;
            }
        }
        if (database.dialect() == Dialect.H2 && !isReadable(NAME)) {
            throw new IllegalStateException(
                    "this H2 file finds names only in quotes: create it with"
                        + " ;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE in its URL");
        }
    }

    /** The name with its schema, because a handler may choose another schema. */
    private String qualifiedName() {
        var dialect = database.dialect();
        var query =
                switch (dialect) {
                    case POSTGRES ->
                            "select nspname from pg_namespace where oid = (select relnamespace from pg_class where oid = to_regclass('%s'))"
                                    .formatted(NAME);
                    case MARIADB, MYSQL -> "select database()";
                    case H2 -> "select current_schema";
                    case SQLITE -> "select 'main'";
                };
        return database.jdbc(on -> Jdbc.query(on, query, row -> row.getString(1))).stream()
                .map(schema -> dialect.quoted(schema) + "." + NAME)
                // A proxy or H2's search path may find the table elsewhere.
                .filter(this::isReadable)
                .findFirst()
                .orElse(NAME);
    }

    private boolean isReadable(String name) {
        var query = "select %s from %s where 1 = 0".formatted(InboxSql.COLUMNS, name);
        try {
            return database.jdbc(connection -> Jdbc.execute(connection, query));
        } catch (TransactionConflict passing) {
            throw passing;
        } catch (StatementRefused missing) {
            return false;
        }
    }

    /** As {@link #table}, after the first attempt to create it. */
    InboxTable awaitTable() {
        if (table == null) {
            awaitFirstAttempt(CREATION_WAIT);
        }
        return table();
    }

    void awaitFirstAttempt(Duration max) {
        try {
            var _ = firstAttempt.await(max.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The table.
     *
     * @throws DatabaseUnavailable if it is not there yet
     * @throws StatementRefused if the database refuses to create it
     */
    InboxTable table() {
        var opened = table;
        if (opened == null) {
            throw missing(failure);
        }
        return opened;
    }

    private static DatabaseException missing(@Nullable RuntimeException cause) {
        if (cause instanceof IllegalStateException
                || (cause instanceof StatementRefused && !(cause instanceof TransactionConflict))) {
            return new StatementRefused(
                    "the inbox can neither read nor create its table %s; create it by a migration, as docs/guides/once.md shows: %s"
                            .formatted(NAME, cause.getMessage()),
                    cause);
        }
        return new DatabaseUnavailable(
                "the inbox has not reached its table %s yet%s"
                        .formatted(NAME, cause == null ? "" : ": " + cause.getMessage()),
                cause);
    }
}
