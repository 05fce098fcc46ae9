package io.doudou.data.schema;

import io.doudou.api.Api;
import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.Housekeeping;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Creates and updates tables from their records at startup. Meant for tests, prototypes and
 * databases that only this program uses; use migrations for administered databases.
 *
 * <pre>{@code
 * Tables.update(database, Book.class, Order.class);
 * }</pre>
 */
@Api
public final class Tables {

    private static final Logger LOG = System.getLogger(Tables.class.getName());

    /** How often H2 is tried again while another process changes the same tables. */
    private static final int ATTEMPTS_MAX = 100;

    private Tables() {}

    /**
     * Creates and extends the tables of these records and their children. Drops and other changes
     * that could lose data are skipped and logged. With the defaults of 0.3.0, so are those that
     * another version of the program might not work with, such as {@code not null} for an existing
     * column. If several programs call it at once, one makes the changes and the others wait.
     *
     * @throws IllegalStateException inside a transaction on H2, MariaDB or MySQL, which would
     *     commit it; after the other tables were updated, if a column keeps a type that could
     *     change values silently, existing rows would lack a value, a primary key differs, the
     *     database refuses a record's SQL, or an SQLite table cannot be rebuilt safely (as in a
     *     transaction, if others refer to it); and if a record was not compiled with the annotation
     *     processor
     */
    public static void update(Database database, Class<?>... records) {
        update(
                database,
                RecordDescription.parseAll(Arrays.stream(records).map(Tables::describe).toList()));
    }

    /** As {@link #update(Database, Class...)}, with explicit table descriptions. */
    public static void update(Database database, List<RecordDescription> descriptions) {
        refuseImplicitCommit(database);
        var purpose =
                StricterRule.POSTPONED_CONSTRAINTS.binds(Housekeeping.settings(database))
                        ? Planning.Purpose.STARTUP
                        : Planning.Purpose.SOLE_STARTUP;
        Supplier<Proposal> update =
                () -> database.jdbc(connection -> update(connection, descriptions, purpose));
        var withTenants =
                descriptions.stream()
                        .filter(it -> it.tenant().isPresent())
                        .map(RecordDescription::name)
                        .toList();
        Proposal done =
                withTenants.isEmpty()
                        ? database.unchecked(() -> update.get())
                        : Tenant.ALL.call(update::get);
        Housekeeping.noteTenants(database, withTenants);
        done.steps().forEach(step -> LOG.log(Level.INFO, "database: {0}", step.change().words()));
        for (var left : done.left()) {
            LOG.log(Level.WARNING, "database: not done, because it could lose data: {0}", left);
        }
        done.warnings().forEach(warning -> LOG.log(Level.WARNING, "database: {0}", warning));
        done.kept().forEach(kept -> LOG.log(Level.DEBUG, "database: left as it is: {0}", kept));
        if (!done.obstacles().isEmpty()) {
            throw new IllegalStateException(String.join("; ", done.obstacles()));
        }
    }

    /** Even the comparison creates and drops a table, before which these databases commit. */
    private static void refuseImplicitCommit(Database database) {
        var dialect = database.dialect();
        // Auto-commit does not tell: it is also off during a test that is rolled back.
        var isOutside = new AtomicBoolean();
        database.afterCommit(() -> isOutside.set(true));
        if (!isOutside.get() && (dialect == Dialect.H2 || ColumnSql.isMySql(dialect))) {
            throw new IllegalStateException(
                    "Tables.update would commit the current transaction on "
                            + dialect.product()
                            + ": call it before the transaction");
        }
    }

    private static Proposal update(
            Connection connection, List<RecordDescription> records, Planning.Purpose purpose)
            throws SQLException {
        var catalog = Catalog.of(connection);
        var planner = new Planner(catalog, new Planner.Terms(false, Map.of()));
        Catalog.Work<Proposal> planning = () -> planner.propose(records, purpose);
        if (catalog.dialect() == Dialect.SQLITE) {
            // Its lock blocks all writers, and cannot be had on a read-only file.
            var proposal = planning.run();
            if (proposal.steps().isEmpty() && proposal.obstacles().isEmpty()) {
                return proposal;
            }
        }
        return new SchemaLock(catalog).around(() -> apply(connection, catalog.dialect(), planning));
    }

    /** H2 has no lock across processes, so it plans again as long as the tables keep changing. */
    private static Proposal apply(
            Connection connection, Dialect dialect, Catalog.Work<Proposal> planning)
            throws SQLException {
        var proposal = planning.run();
        for (int attempt = 1; ; attempt++) {
            try {
                for (var step : proposal.steps()) {
                    step.apply(connection, sql -> LOG.log(Level.DEBUG, "database: {0}", sql));
                }
                return proposal;
            } catch (SQLException failure) {
                var next =
                        dialect == Dialect.H2 && attempt < ATTEMPTS_MAX ? planning.run() : proposal;
                if (next.equals(proposal)) {
                    throw failure;
                }
                proposal = next;
            }
        }
    }

    /** Loads the description that was generated next to the class. */
    private static byte[] describe(Class<?> record) {
        var name = record.getSimpleName() + RecordDescription.SUFFIX;
        try (var file = record.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException(
                        name
                                + " is missing: put @Table on the record, and compile it with"
                                + " Doudou");
            }
            return file.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
