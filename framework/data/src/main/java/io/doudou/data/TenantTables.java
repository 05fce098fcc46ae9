package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.TableNames;
import io.doudou.data.sql.TenantCaches;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Knows the tables with tenants of one database, and refuses the SQL on them that neither Doudou
 * nor row security limits to a tenant. Thread-safe.
 */
final class TenantTables implements TenantCaches {

    private static final String REMEDY =
            "use the DAO or the generated table, or write the condition yourself, in"
                    + " database.unchecked(() -> ...)";
    private static final Pattern VIEW =
            Pattern.compile("(?is)\\s*(create|alter)\\b.{0,200}?\\bview\\b");

    private final Work.Key<Boolean> unchecked = new Work.Key<>();
    private final Set<String> tables = ConcurrentHashMap.newKeySet();
    private final Set<String> bareNames = ConcurrentHashMap.newKeySet();
    private final CallSiteWarnings callSites = new CallSiteWarnings();
    private final TableWarnings warnings = new TableWarnings();
    private final AtomicInteger changes = new AtomicInteger();
    private final Dialect dialect;
    private final boolean isStrict;

    private volatile @Nullable Inspected inspected;
    private volatile boolean hasQueryCache;

    /** Runs work on the connection that the current thread has, or can get. */
    @FunctionalInterface
    interface Catalog {
        TenantExposure ask(Jdbc.Work<TenantExposure> work) throws SQLException;
    }

    private record Inspected(int changes, TenantExposure exposure) {}

    TenantTables(Dialect dialect, Settings settings) {
        this.dialect = dialect;
        this.isStrict = StricterRule.CLOSED_TENANTS.binds(settings);
    }

    void add(String table) {
        if (!tables.contains(table)) {
            bareNames.add(TenantExposure.bare(table));
            tables.add(table);
            noteSchemaChange();
        }
    }

    void noteSchemaChange() {
        changes.incrementAndGet();
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    <T extends @Nullable Object, X extends Throwable> T unchecked(ScopedValue.CallableOp<T, X> work)
            throws X {
        return unchecked.call(true, work);
    }

    /** Whether the SQL of the current work must be checked. */
    boolean areWatched() {
        return !isEmpty()
                && unchecked.get() == null
                && Tenant.find().filter(Tenant.ALL::equals).isEmpty();
    }

    /** Refuses a user that row security does not bind, and logs the views that bypass it. */
    void requireRowSecurity(Catalog catalog) {
        if (dialect != Dialect.POSTGRES || isEmpty()) {
            return;
        }
        var user = exposure(catalog).bypassingUser();
        if (user.isPresent() && isStrict) {
            noteSchemaChange();
            throw new IllegalStateException(bypasses(user.get()));
        }
    }

    private static String bypasses(String user) {
        return "the database user %s bypasses row security, so plain SQL sees the rows of all tenants: use one without SUPERUSER and BYPASSRLS"
                .formatted(user);
    }

    /** Checks the statements of a library, or of JDBC code. */
    void checkLent(String sql, Connection connection) {
        if (hasQueryCache && areWatched() && hasTenants(sql)) {
            refuseCache(
                    "Hibernate's query cache would give the rows of one tenant to another: turn it"
                            + " off");
        }
        checkStatement(sql, work -> work.on(connection));
    }

    void checkStatement(String sql, Catalog catalog) {
        if (areWatched()) {
            check(TableNames.inStatement(sql, dialect.product()), catalog);
        }
        if (!isEmpty() && VIEW.matcher(sql).lookingAt()) {
            noteSchemaChange();
        }
    }

    /** Checks the {@link TableNames} of SQL, in work that is {@linkplain #areWatched watched}. */
    void check(Set<String> names, Catalog catalog) {
        if (names.contains("truncate")
                && (names.contains("cascade") || names.stream().anyMatch(bareNames::contains))) {
            refuse(
                    "truncate would delete the rows of all tenants: use delete, or run it in"
                            + " Tenant.ALL.run(...)");
            return;
        }
        var open = firstOpen(names, catalog);
        if (open.isPresent() && isStrict && dialect == Dialect.POSTGRES) {
            // A migration may have run since.
            noteSchemaChange();
            open = firstOpen(names, catalog);
        }
        open.ifPresent(
                name ->
                        refuse(
                                name
                                        + " has tenants, and nothing limits this SQL to one: "
                                        + REMEDY));
    }

    private Optional<String> firstOpen(Set<String> names, Catalog catalog) {
        return names.stream().filter(name -> exposure(catalog).open().contains(name)).findFirst();
    }

    private TenantExposure exposure(Catalog catalog) {
        int now = changes.get();
        var last = inspected;
        if (last != null && last.changes() == now) {
            return last.exposure();
        }
        try {
            // The log of statements and the spans show only those of the program.
            var found =
                    catalog.ask(
                            connection ->
                                    TenantExposure.of(
                                            ConnectionProxy.pooled(connection),
                                            dialect,
                                            Set.copyOf(tables)));
            found.warnings().forEach(warnings::warn);
            found.bypassingUser()
                    .filter(_ -> !isStrict)
                    .ifPresent(user -> warnings.warn(tolerated(bypasses(user))));
            inspected = new Inspected(now, found);
            return found;
        } catch (SQLException failure) {
            throw Failures.outsideTransaction(failure);
        }
    }

    @Override
    public boolean hasTenants(String sql) {
        return !isEmpty()
                && TableNames.inStatement(sql, dialect.product()).stream()
                        .anyMatch(bareNames::contains);
    }

    @Override
    public void refuseCache(String problem) {
        if (unchecked.get() == null) {
            refuse(problem);
        }
    }

    @Override
    public void noteQueryCache() {
        hasQueryCache = true;
    }

    private void refuse(String problem) {
        if (isStrict) {
            throw new StatementRefused(problem, null);
        }
        callSites.warn(tolerated(problem));
    }

    private static String tolerated(String problem) {
        return problem + " (an error from doudou.defaults 0.6.0 on)";
    }
}
