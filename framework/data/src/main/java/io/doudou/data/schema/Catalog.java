package io.doudou.data.schema;

import io.doudou.api.Internal;
import io.doudou.data.Dialect;
import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads the table definitions of a database, in its own SQL spelling. Each database has its own
 * subclass, because neither JDBC metadata nor jOOQ reports every detail. Not thread-safe.
 */
@Internal
public abstract sealed class Catalog
        permits H2Catalog, MySqlCatalog, PostgresCatalog, SqliteCatalog {

    private final Connection connection;
    private final Dialect dialect;

    Catalog(Connection connection, Dialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
    }

    /**
     * The catalog of the database behind a connection.
     *
     * @throws IllegalArgumentException when the database is not supported
     */
    public static Catalog of(Connection connection) throws SQLException {
        var product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        var dialect = Dialect.ofUrl("jdbc:" + product + ":");
        return switch (dialect) {
            case H2 -> new H2Catalog(connection);
            // One catalog reads both; the product name tells them apart.
            case MARIADB, MYSQL -> new MySqlCatalog(connection, dialect);
            case POSTGRES -> new PostgresCatalog(connection);
            case SQLITE -> new SqliteCatalog(connection);
        };
    }

    public final Dialect dialect() {
        return dialect;
    }

    /** The sorted names of all tables in the connection's current schema. */
    public abstract List<String> tables() throws SQLException;

    /** The table of that name; empty when there is none. */
    public Optional<TableDefinition> read(String table) throws SQLException {
        return inspect(table).map(TableDetails::definition);
    }

    /** As {@link #read}, with all details. */
    abstract Optional<TableDetails> inspect(String table) throws SQLException;

    /** The table option that makes different texts unequal; empty where they are by default. */
    String exactCollation() throws SQLException {
        return "";
    }

    /** The conditions of a table's checks that have no names, and so cannot be dropped. */
    List<String> unnamedChecks(TableDetails table) throws SQLException {
        return table.columns().stream()
                .flatMap(column -> column.others().stream())
                .filter(clause -> clause.startsWith("CHECK"))
                .map(clause -> SqlText.inner(SqlText.group(clause, dialect).text()))
                .toList();
    }

    /** The columns that an index uses anywhere; none if the database refuses to drop them. */
    List<String> columnsOfIndex(String table, String index) throws SQLException {
        return List.of();
    }

    /** The objects beyond {@link #inspect} that a changed table can take along, as "trigger x". */
    List<String> otherObjects() throws SQLException {
        return List.of();
    }

    /** The columns of the primary key, from a query that lists the columns of {@link IndexRow}. */
    final List<String> key(String sql, String table) throws SQLException {
        return query(sql, IndexRow::of, table).stream()
                .filter(IndexRow::primary)
                .map(IndexRow::column)
                .toList();
    }

    /** All other indexes, from the same query. */
    final List<IndexDetails> indexes(String sql, String table) throws SQLException {
        return IndexRow.indexes(query(sql, IndexRow::of, table));
    }

    /** The foreign keys, from a query that lists the columns of {@link ReferenceRow}. */
    final List<ForeignKeyDetails> foreignKeys(String sql, String table) throws SQLException {
        return ReferenceRow.foreignKeys(query(sql, ReferenceRow::of, table));
    }

    /** The checks, from a query that lists their names and conditions. */
    final List<CheckDefinition> checks(String sql, String table) throws SQLException {
        return query(sql, row -> new CheckDefinition(row.getString(1), row.getString(2)), table);
    }

    final boolean hasRows(String table) throws SQLException {
        Work<Boolean> work =
                () -> !query("select 1 from " + quoted(table) + " limit 1", _ -> true).isEmpty();
        return dialect == Dialect.POSTGRES ? inTransaction(work) : work.run();
    }

    final boolean isOpen() throws SQLException {
        return !connection.isClosed();
    }

    final boolean isInTransaction() throws SQLException {
        return !connection.getAutoCommit();
    }

    /** Runs the work in a transaction: that of the connection, or else one of its own. */
    final <T> T inTransaction(Work<T> work) throws SQLException {
        return isInTransaction() ? ofAllTenants(work) : inOwnTransaction(work, true);
    }

    /** Runs the work and undoes it, on a database whose schema changes are transactional. */
    final <T> T rolledBack(Work<T> work) throws SQLException {
        if (!isInTransaction()) {
            return inOwnTransaction(work, false);
        }
        var savepoint = connection.setSavepoint();
        try {
            return ofAllTenants(work);
        } finally {
            connection.rollback(savepoint);
            connection.releaseSavepoint(savepoint);
        }
    }

    private <T> T inOwnTransaction(Work<T> work, boolean commits) throws SQLException {
        connection.setAutoCommit(false);
        boolean isCommitted = false;
        try {
            var result = ofAllTenants(work);
            if (commits) {
                connection.commit();
                isCommitted = true;
            }
            return result;
        } finally {
            if (!isCommitted) {
                connection.rollback();
            }
            connection.setAutoCommit(true);
        }
    }

    /** A change of a table concerns all its rows, whatever row security it has. */
    private <T> T ofAllTenants(Work<T> work) throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            execute(RowSecurity.OF_ALL_TENANTS);
        }
        return work.run();
    }

    /** The quoted table name, with its schema if it has one. */
    final String quoted(String table) {
        return new Ddl(dialect).name(table);
    }

    final void execute(String sql) throws SQLException {
        Jdbc.execute(connection, sql);
    }

    /** All rows of a query with these parameters. */
    final <T> List<T> query(String sql, Jdbc.RowReader<T> reader, Object... parameters)
            throws SQLException {
        return Jdbc.query(connection, sql, reader, parameters);
    }

    /** Statements on the catalog's connection. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws SQLException;
    }
}
