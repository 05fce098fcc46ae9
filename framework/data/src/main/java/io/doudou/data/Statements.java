package io.doudou.data;

import io.doudou.data.sql.Jdbc;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs the statements of DAOs, in the transaction of their thread if it has one. Thread-safe. */
final class Statements {

    private final Transactions transactions;
    private final Connections connections;
    private final PageLimit pageLimit;
    private final boolean keepsUnreadableJson;
    private final boolean mapsByName;
    private final boolean appliesTableRules;
    private final boolean checksComputedValues;
    private final TableWarnings warnings = new TableWarnings();
    private final SqliteInspection inspection;
    private final Map<String, Supplier<RecordTable<?>>> tablesWithTenants =
            new ConcurrentHashMap<>();
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    private final Map<String, Runnable> samples = new ConcurrentHashMap<>();
    private volatile @Nullable DSLContext jooqOfDaos;
    private volatile InstantSource clock = InstantSource.system();

    Statements(Transactions transactions, Settings settings) {
        this.transactions = transactions;
        this.connections = transactions.connections();
        this.pageLimit = PageLimit.of(settings);
        var defaults = ProjectDefaults.of(settings);
        this.keepsUnreadableJson = StricterRule.UNREADABLE_JSON_UPDATES.binds(defaults);
        this.appliesTableRules = StricterRule.RULES_IN_STATEMENTS.binds(defaults);
        this.checksComputedValues = StricterRule.COMPUTED_VALUES.binds(defaults);
        this.mapsByName = StricterRule.QUERIES_BY_NAME.binds(defaults);
        this.inspection = new SqliteInspection(connections.address().url(), warnings);
    }

    /**
     * As {@link Database#jdbc}, but faster, for the statements of DAOs: the work must not catch an
     * {@link SQLException} or control the transaction.
     */
    <T extends @Nullable Object> T direct(Jdbc.Work<T> work) {
        var session = transactions.current();
        if (session != null) {
            session.beforeStatement();
        }
        var connection = session == null ? transactions.connect() : session.directConnection();
        try {
            return work.on(connection);
        } catch (SQLException failure) {
            throw transactions.failed(failure, session);
        } finally {
            if (session == null) {
                connections.release(connection);
            }
        }
    }

    /** Runs one statement of a DAO that changes rows. */
    <T> T changing(Supplier<T> statement) {
        Transactions.noteWrite(transactions.current());
        return connections.commitTurns().isNeeded() && transactions.current() == null
                ? transactions.call(Transaction.PLAIN, () -> statement.get())
                : statement.get();
    }

    /** Runs several statements of a DAO, which fail as one. */
    <T extends @Nullable Object> T atomically(CallableOp<T, RuntimeException> statements) {
        var session = transactions.current();
        Transactions.noteWrite(session);
        return session == null
                ? transactions.call(Transaction.PLAIN, statements)
                : session.nested(statements);
    }

    /** Runs a query, and retries it once if its connection is lost outside a transaction. */
    <T extends @Nullable Object> T retryingRead(Supplier<T> query) {
        try {
            return query.get();
        } catch (OutcomeUnknown lost) {
            return query.get();
        }
    }

    /** As {@link Database#jooq}, but faster, for the statements of DAOs. */
    DSLContext jooqOfDaos() {
        var context = jooqOfDaos;
        if (context == null) {
            context =
                    JooqSession.openForDaos(
                            transactions,
                            new RecodedColumns(this::reportRule),
                            new DialectTraps(this));
            jooqOfDaos = context;
        }
        return context;
    }

    /** Called before a DAO uses its table. */
    void beforeUse(TableSql table) {
        inspection.beforeUse(this, table);
        if (table.tenant() != null) {
            connections.tenants().requireRowSecurity(this::direct);
        }
    }

    /** Refuses or reports an update over a document that the record cannot read. */
    void beforeReplacingJson(String column) {
        var reason =
                "holds a document that this program cannot read, which the update would lose: leave"
                    + " it to a version that can, or replace it with database.jooq().update(...)";
        if (keepsUnreadableJson) {
            throw new ValueRefused(column, reason);
        }
        warnings.warn(
                "the column "
                        + column
                        + " "
                        + reason
                        + " (an error from doudou.defaults 0.4.0 on)");
    }

    void warnOfColumn(String column, String problem) {
        warnings.warn("the column " + column + " " + problem);
    }

    boolean keepsUnreadableJson() {
        return keepsUnreadableJson;
    }

    boolean mapsByName() {
        return mapsByName;
    }

    /** Refuses or reports a query whose values would not arrive as they are meant. */
    void reportQuery(String message) {
        if (mapsByName) {
            throw new MappingException(message);
        }
        warnings.warn(message + " (an error from doudou.defaults 0.4.0 on)");
    }

    boolean appliesTableRules() {
        return appliesTableRules;
    }

    boolean checksComputedValues() {
        return checksComputedValues;
    }

    /** Refuses a statement, or warns of it with earlier defaults, unless the work is unchecked. */
    void reportComputed(String problem) {
        if (connections().tenants().isUnchecked()) {
            return;
        }
        if (checksComputedValues()) {
            throw new StatementRefused(problem, null);
        }
        connections()
                .callSiteWarnings()
                .warn(problem + " (an error from doudou.defaults 0.7.0 on)");
    }

    /** Refuses or reports an update or a delete that has no filter. */
    void requireFilter(String table, @Nullable Condition where) {
        if (Conditions.isAbsent(where)) {
            var problem =
                    "an update or delete of %s has no filter, or only absent ones: to change all rows, pass Conditions.allRows()"
                            .formatted(table);
            if (Conditions.searchesEmptyList(where)) {
                throw new StatementRefused(problem, null);
            }
            reportRule(problem);
        }
    }

    /** Refuses or reports a statement that would get past a rule or a converter of its table. */
    void reportRule(String message) {
        if (appliesTableRules) {
            throw new StatementRefused(message, null);
        }
        connections.callSiteWarnings().warn(message + " (an error from doudou.defaults 0.6.0 on)");
    }

    /** For each table of children the table of the record that owns them, once it has a DAO. */
    Map<String, String> owners() {
        return owners;
    }

    /** For each table with a DAO, the queries of the warm-up. */
    Map<String, Runnable> samples() {
        return samples;
    }

    /** Those that have a DAO, by name. */
    Map<String, Supplier<RecordTable<?>>> tablesWithTenants() {
        return tablesWithTenants;
    }

    TableWarnings warnings() {
        return warnings;
    }

    PageLimit pageLimit() {
        return pageLimit;
    }

    Dialect dialect() {
        return connections.dialect();
    }

    Transactions transactions() {
        return transactions;
    }

    Connections connections() {
        return connections;
    }

    void useClock(InstantSource other) {
        clock = other;
    }

    /** The time for columns that a DAO fills. */
    Instant now() {
        return clock.instant();
    }
}
