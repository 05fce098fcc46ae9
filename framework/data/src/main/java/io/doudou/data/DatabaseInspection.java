package io.doudou.data;

import io.doudou.health.Inspection;
import io.doudou.health.Surroundings;
import io.doudou.health.warm.StartCheck;
import io.doudou.health.warm.Warmable;

import org.jooq.DSLContext;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * What readiness asks of a database: a warm-up, the tables of its DAOs, and then a ping now and
 * again.
 */
record DatabaseInspection(Statements statements, TablesOfDaos tables, Supplier<DSLContext> jooq)
        implements Inspection, Warmable, StartCheck {

    @Override
    public void checkStart() throws InterruptedException {
        var connections = statements.connections();
        if (!connections.tenants().mayExist() || !SampleQueries.awaitConnection(connections)) {
            return;
        }
        try {
            // A job has neither a tenant nor a request, and may reach a table through a view.
            connections.tenants().discover(statements::direct);
            connections.tenants().requireRowSecurity(statements::direct);
            var columns = new HashSet<String>();
            for (var table : statements.tablesWithTenants().values()) {
                var tenant = Objects.requireNonNull(table.get().tenant());
                columns.add(tenant.column().name().toLowerCase(Locale.ROOT));
                checkKeys(table.get());
            }
            if (!columns.isEmpty()) {
                connections.tenants().requireTenantInTriggers(columns, statements::direct);
            }
        } catch (DatabaseException failure) {
            // The first use of a table checks its row security again.
            Logs.DATABASE.log(
                    Level.WARNING,
                    "the tables with tenants are not checked: {0}",
                    failure.getMessage());
        }
    }

    private void checkKeys(RecordTable<?> table) {
        var keys = new StoredTenantKeys(table, statements.dialect());
        statements.direct(keys::warnings).forEach(statements.warnings()::warn);
        for (var index : statements.direct(keys::openIndexes)) {
            statements.connections().tenants().addOpenIndex(table.getName(), index);
        }
    }

    @Override
    public void look(Surroundings context) throws SQLException {
        statements.connections().ping();
        tables.require(statements);
    }

    @Override
    public void warmUp() throws InterruptedException {
        new SampleQueries(statements, jooq.get()).run();
    }

    @Override
    public String toString() {
        return "the " + statements.dialect().product() + " database";
    }
}
