package io.doudou.data.schema;

import java.sql.SQLException;

/** Lets one connection at a time compare and change the tables of a database. */
record SchemaLock(Catalog catalog) {

    /** "doudou" in ASCII. */
    private static final long POSTGRES_KEY = 0x646f75646f75L;

    /** The locks of MySQL belong to the server, and their names have at most 64 characters. */
    private static final String MYSQL_NAME =
            "left(concat('doudou.', coalesce(database(), '')), 64)";

    private static final int MYSQL_WAIT_SECONDS = 600;

    /** Runs the work while it holds the lock. On H2 the lock covers this process only. */
    <T> T around(Catalog.Work<T> work) throws SQLException {
        return switch (catalog) {
            case PostgresCatalog _ -> postgres(work);
            case MySqlCatalog _ -> mySql(work);
            case SqliteCatalog sqlite ->
                    sqlite.isInTransaction() ? work.run() : sqlite(sqlite, work);
            case H2Catalog _ -> {
                synchronized (SchemaLock.class) {
                    yield work.run();
                }
            }
        };
    }

    /** A lock that ends with its transaction also works behind PgBouncer. */
    private <T> T postgres(Catalog.Work<T> work) throws SQLException {
        return catalog.inTransaction(() -> {
            catalog.execute("select pg_advisory_xact_lock(" + POSTGRES_KEY + ")");
            return work.run();
        });
    }

    private <T> T mySql(Catalog.Work<T> work) throws SQLException {
        var take = "select get_lock(" + MYSQL_NAME + ", " + MYSQL_WAIT_SECONDS + ")";
        if (catalog.query(take, row -> row.getInt(1)).getFirst() != 1) {
            throw new SQLException(
                    "another program has been updating the tables for "
                            + MYSQL_WAIT_SECONDS
                            + " seconds");
        }
        try {
            return work.run();
        } finally {
            catalog.execute("do release_lock(" + MYSQL_NAME + ")");
        }
    }

    /**
     * A rebuild needs foreign keys off, which cannot be arranged once the transaction has begun.
     */
    private static <T> T sqlite(SqliteCatalog catalog, Catalog.Work<T> work) throws SQLException {
        boolean isEnforced = catalog.enforcesForeignKeys();
        catalog.execute(SqliteRebuild.IGNORE_FOREIGN_KEYS);
        try {
            catalog.execute("begin immediate");
            var end = "rollback";
            try {
                var result = work.run();
                end = "commit";
                return result;
            } finally {
                catalog.execute(end);
            }
        } finally {
            if (isEnforced) {
                catalog.execute(SqliteRebuild.ENFORCE_FOREIGN_KEYS);
            }
        }
    }
}
