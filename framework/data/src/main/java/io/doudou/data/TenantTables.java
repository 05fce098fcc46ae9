package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.TableNames;
import io.doudou.data.sql.TenantCaches;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * Knows the tables with tenants of one database, and refuses the SQL on them that neither Doudou
 * nor row security limits to a tenant. Thread-safe.
 */
final class TenantTables implements TenantCaches {

    private static final String REMEDY =
            "use the DAO or the generated table, or write the condition yourself, in"
                    + " database.unchecked(() -> ...)";
    private static final Pattern PROGRAM =
            Pattern.compile(
                    "(?is)\\s*(create|alter)\\b.{0,200}?\\b(view|procedure|function|alias)\\b");

    private final Work.Key<Boolean> unchecked = new Work.Key<>();
    private final Set<String> tables = ConcurrentHashMap.newKeySet();
    private final Set<String> bareNames = ConcurrentHashMap.newKeySet();
    private final CallSiteWarnings callSites = new CallSiteWarnings();
    private final TableWarnings warnings = new TableWarnings();
    private final AtomicInteger changes = new AtomicInteger();
    private final Set<String> cached = ConcurrentHashMap.newKeySet();
    private final Set<String> openIndexes = ConcurrentHashMap.newKeySet();
    private final Set<String> tablesWithOpenIndex = ConcurrentHashMap.newKeySet();
    private final UndeclaredTables undeclared = new UndeclaredTables();
    private final DeclaredTenants declared;
    private final Dialect dialect;
    private final boolean isStrict;
    private final boolean refusesMixedWork;
    private final boolean refusesMixedPages;
    private final boolean hasClaim;
    private final WarnOnce keysOfOthers = new WarnOnce();

    private volatile @Nullable Inspected inspected;
    private volatile boolean hasQueryCache;

    /** Runs work on the connection that the current thread has, or can get. */
    @FunctionalInterface
    interface Catalog {
        void ask(Jdbc.Work<Boolean> work) throws SQLException;
    }

    private record Inspected(int changes, TenantExposure exposure) {}

    TenantTables(Dialect dialect, Settings settings) {
        this.dialect = dialect;
        this.declared = new DeclaredTenants(dialect);
        this.isStrict = StricterRule.CLOSED_TENANTS.binds(settings);
        this.refusesMixedWork = StricterRule.WORK_FOR_ALL_TENANTS.binds(settings);
        this.refusesMixedPages = StricterRule.MIXED_TENANTS.binds(settings);
        this.hasClaim = !settings.text("GDD_LOGIN_TENANT_CLAIM").orElse("").isBlank();
    }

    void add(String table) {
        if (!tables.contains(table)) {
            bareNames.add(TenantExposure.bare(table));
            tables.add(table);
            noteSchemaChange();
        }
    }

    /** Notes a unique index that no record declares, and that holds among all tenants. */
    void addOpenIndex(String table, String index) {
        warnings.warn(
                "the unique index %s of %s lacks the tenant, so one tenant can block the rows of another: add the tenant's column to it"
                        .formatted(index, table));
        openIndexes.add(index.toLowerCase(Locale.ROOT));
        tablesWithOpenIndex.add(TenantExposure.bare(table));
    }

    /**
     * Whether a duplicate in this index may be the row of another tenant, and must be told. SQLite
     * does not name the index, so there each of its table counts.
     */
    boolean isOpenIndex(String table, String index) {
        return isStrict
                && (dialect == Dialect.SQLITE
                        ? tablesWithOpenIndex.contains(TenantExposure.bare(table))
                        : openIndexes.contains(index.toLowerCase(Locale.ROOT)));
    }

    /** Whether {@code insertIfAbsent} throws for another tenant's key. Earlier defaults warn. */
    boolean refusesKeyOfAnother(String table) {
        if (!isStrict && keysOfOthers.isDue(table)) {
            Logs.DATABASE.log(
                    Level.WARNING,
                    "insertIfAbsent has stored nothing in {0}, because another tenant has the key"
                            + " (an error from doudou.defaults 0.6.0 on)",
                    table);
        }
        return isStrict;
    }

    /** Notes the DAO of a record without tenants. In {@link #unchecked}, it counts as shared. */
    void addDaoWithoutTenants(Class<?> dao) {
        undeclared.add(dao, isUnchecked());
    }

    void addTableWithoutTenants(Class<?> table) {
        undeclared.add(table, false);
    }

    /**
     * Refuses a record in use that does not say whether it has tenants, once another or the callers
     * have them.
     */
    void requireDeclarations() {
        if (isEmpty() && !hasClaim) {
            return;
        }
        for (var each = undeclared.first(); each.isPresent(); each = undeclared.first()) {
            refuseSetup(
                    "%s, but all of them would see the rows of %s: add a component with @TenantId, or write @Shared on the record"
                            .formatted(
                                    isEmpty()
                                            ? "GDD_LOGIN_TENANT_CLAIM gives callers tenants"
                                            : tables.iterator().next() + " has tenants",
                                    each.get().getName()));
            undeclared.tolerate(each.get());
        }
    }

    void noteSchemaChange() {
        changes.incrementAndGet();
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    /** Whether the database has a table with tenants, or one of the class path may be in it. */
    boolean mayExist() {
        return !isEmpty() || !declared.isDone();
    }

    /** Refuses an event in work across all tenants, whose publisher may expect it to have one. */
    void checkEvent() {
        if (!isEmpty() && !isUnchecked() && Tenant.find().filter(Tenant.ALL::equals).isPresent()) {
            refuse(
                    "an event in Tenant.ALL has no tenant, so no tenant's table or feed gets it:"
                        + " publish it in Tenant.of(id).run(...), or in database.unchecked(() ->"
                        + " ...) if it concerns none");
        }
    }

    boolean isUnchecked() {
        return unchecked.get() != null;
    }

    <T extends @Nullable Object, X extends Throwable> T unchecked(ScopedValue.CallableOp<T, X> work)
            throws X {
        return unchecked.call(true, work);
    }

    /** Whether the SQL of the current work must be checked. */
    boolean areWatched() {
        return mayExist() && !isUnchecked() && Tenant.find().filter(Tenant.ALL::equals).isEmpty();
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

    /** Refuses a trigger that uses a table with tenants, and names none of these columns. */
    void requireTenantInTriggers(Set<String> columns, Catalog catalog) {
        var exposure = exposure(catalog);
        ask(
                catalog,
                connection -> {
                    for (var each : new StoredPrograms(connection, dialect).triggers()) {
                        if (each.mentions(columns)) {
                            continue;
                        }
                        if (dialect == Dialect.H2) {
                            refuseSetup(
                                    "the trigger %s may use the rows of all tenants: limit it to one, and name the tenant's column in its comment, as in: comment on trigger %1$s is 'compares %s'"
                                            .formatted(each.name(), columns.iterator().next()));
                        } else if (exposure.isUsedBy(each.text(), dialect)) {
                            refuseSetup(
                                    "the trigger %s uses a table with tenants, and nothing limits it to one: compare the tenant's column in it"
                                            .formatted(each.name()));
                        }
                    }
                    return true;
                });
    }

    private static String bypasses(String user) {
        return "the database user %s bypasses row security, so plain SQL sees the rows of all tenants: use one without SUPERUSER and BYPASSRLS"
                .formatted(user);
    }

    /** Checks the statements of a library, or of JDBC code. */
    void checkLent(String sql, Connection connection) {
        if (!mayExist()) {
            return;
        }
        Catalog catalog = work -> work.on(connection);
        checkStatement(sql, catalog);
        checkWholeText(sql, catalog);
        if (!isUnchecked() && (hasQueryCache || !cached.isEmpty() || PlainMyBatis.IS_POSSIBLE)) {
            checkCaches(TableNames.inStatement(sql, dialect.product()), catalog);
        }
    }

    /** Also in {@link Tenant#ALL}, whose rows a tenant would get from the cache. */
    private void checkCaches(Set<String> names, Catalog catalog) {
        discover(names, catalog);
        if (!isEmpty()
                && !areWatched()
                && (hasQueryCache || !cached.isEmpty() || PlainMyBatis.isQuerying())) {
            // Finds the views, which no other check has asked for in Tenant.ALL.
            var _ = exposure(catalog);
        }
        for (var name : names) {
            if (!isReached(name)) {
                continue;
            }
            if (hasQueryCache) {
                refuse(
                        "Hibernate's query cache would give the rows of one tenant to another: turn"
                                + " it off");
            } else if (cached.contains(name)) {
                refuse(
                        "Hibernate's second-level cache would give the rows of %s of one tenant to another: do not cache its entities or collections"
                                .formatted(name));
            } else if (PlainMyBatis.isQuerying()) {
                refuse(
                        "the caches of MyBatis would give the rows of one tenant to another: add a"
                                + " MyBatisPlugin to its configuration");
            }
        }
    }

    void checkStatement(String sql, Catalog catalog) {
        if (areWatched()) {
            check(TableNames.inStatement(sql, dialect.product()), catalog);
        }
        if (!isEmpty() && PROGRAM.matcher(sql).lookingAt()) {
            noteSchemaChange();
        }
    }

    /** Checks the {@link TableNames} of SQL, in work that is {@linkplain #areWatched watched}. */
    void check(Set<String> names, Catalog catalog) {
        discover(names, catalog);
        if (isEmpty()) {
            return;
        }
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
        open.ifPresent(name ->
                refuse(name + " has tenants, and nothing limits this SQL to one: " + REMEDY));
    }

    private void discover(Set<String> names, Catalog catalog) {
        if (declared.isDue(names)) {
            discover(catalog);
        }
    }

    /** Looks for the tables with tenants that have no DAO yet. */
    void discover(Catalog catalog) {
        if (!declared.isDone()) {
            ask(
                    catalog,
                    connection -> {
                        declared.look(connection, this::add);
                        return true;
                    });
        }
    }

    /** Checks what only the text of a whole statement shows. */
    void checkWholeText(String sql, Catalog catalog) {
        checkRoutines(sql, catalog);
        if (!isEmpty()
                && OpenCopies.createsTable(sql)
                && Tenant.find().isPresent()
                && !isUnchecked()) {
            OpenCopies.problem(sql, hasTenants(sql)).ifPresent(this::refuse);
        }
    }

    /** Refuses a call of a procedure or function that uses a table with tenants. */
    private void checkRoutines(String sql, Catalog catalog) {
        if (dialect != Dialect.POSTGRES && dialect != Dialect.SQLITE && areWatched()) {
            discover(Set.of(), catalog);
            if (!isEmpty()) {
                exposure(catalog)
                        .routineIn(sql, dialect)
                        .ifPresent(name ->
                                refuse(
                                        "%s may use a table with tenants, and nothing limits it to one: %s"
                                                .formatted(name, REMEDY)));
            }
        }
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
        var result = new AtomicReference<TenantExposure>();
        ask(
                catalog,
                connection -> {
                    var found = TenantExposure.of(connection, dialect, Set.copyOf(tables));
                    found.warnings().forEach(warnings::warn);
                    found.bypassingUser()
                            .filter(_ -> !isStrict)
                            .ifPresent(user -> warnings.warn(tolerated(bypasses(user))));
                    inspected = new Inspected(now, found);
                    result.set(found);
                    return true;
                });
        return Objects.requireNonNull(result.get());
    }

    /** The log of statements and the spans show only those of the program. */
    private static void ask(Catalog catalog, Jdbc.Work<Boolean> work) {
        try {
            catalog.ask(connection -> work.on(ConnectionProxy.pooled(connection)));
        } catch (SQLException failure) {
            throw Failures.outsideTransaction(failure);
        }
    }

    @Override
    public boolean hasTenants(String sql) {
        return !isEmpty()
                && TableNames.inStatement(sql, dialect.product()).stream()
                        .anyMatch(this::isReached);
    }

    /**
     * Whether SQL may reach rows with tenants, also through views and routines. It asks the catalog
     * each time, because another process may have created them.
     */
    boolean mayReach(String sql, Catalog catalog) {
        discover(catalog);
        var reaches = new AtomicBoolean();
        if (!isEmpty()) {
            ask(
                    catalog,
                    connection -> {
                        var all = TenantExposure.withoutRowSecurity(connection, dialect, tables);
                        reaches.set(all.isUsedBy(sql, dialect));
                        return true;
                    });
        }
        return reaches.get();
    }

    /** Whether it is a table with tenants, or a view that is known to read one. */
    private boolean isReached(String name) {
        var last = inspected;
        return bareNames.contains(name)
                || (last != null && last.exposure().reached().contains(name));
    }

    @Override
    public void refuseCache(String problem) {
        if (!isUnchecked()) {
            refuse(problem);
        }
    }

    @Override
    public void noteQueryCache() {
        hasQueryCache = true;
    }

    @Override
    public void noteCached(String table) {
        cached.addAll(TableNames.inStatement(table, dialect.product()));
    }

    private void refuseSetup(String problem) {
        if (isStrict) {
            throw new IllegalStateException(problem);
        }
        warnings.warn(tolerated(problem));
    }

    void refuse(String problem) {
        if (isStrict) {
            throw new StatementRefused(problem, null);
        }
        callSites.warn(tolerated(problem));
    }

    /** Refuses or reports work that would take the rows of one tenant for those of another. */
    void refuseMixed(String problem) {
        if (refusesMixedWork) {
            throw new StatementRefused(problem, null);
        }
        callSites.warn(problem + " (an error from doudou.defaults 0.7.0 on)");
    }

    /** Refuses or reports a page that would skip the rows of other tenants. */
    void refuseMixedPage(String problem) {
        if (refusesMixedPages) {
            throw new StatementRefused(problem, null);
        }
        callSites.warn(problem + StricterRule.MIXED_TENANTS.note());
    }

    private static String tolerated(String problem) {
        return problem + " (an error from doudou.defaults 0.6.0 on)";
    }
}
