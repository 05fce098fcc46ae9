package io.doudou.data;

import static java.util.stream.Collectors.joining;

import io.doudou.api.Internal;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.engine.ServerEngine;
import io.doudou.data.sql.Jdbc;
import io.doudou.option.Settings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the framework's own statements, on which the other nodes of a service depend. */
@Internal
public final class Housekeeping {

    /** How long a node that is frozen or cut off keeps its locks. */
    private static final int IDLE_SECONDS = 20;

    private static final int LOCK_SECONDS = 5;

    /** Stricter levels take gap locks, which would block the program's inserts. */
    private static final Transaction TERMS = Transaction.PLAIN.isolated(Isolation.READ_COMMITTED);

    private Housekeeping() {}

    /**
     * Runs work in a read-committed transaction, which a server ends after 20 seconds without a
     * statement. A wait for a lock throws {@link TransactionConflict} after 5 seconds. Inside a
     * transaction of the program, that one's settings apply.
     */
    public static <T> T transaction(Database database, Supplier<T> work) {
        return transaction(database, "", work);
    }

    /**
     * As above.
     *
     * @param postgresSettings a query that a new transaction on PostgreSQL begins with; may be
     *     empty
     */
    public static <T> T transaction(Database database, String postgresSettings, Supplier<T> work) {
        var session = database.transactions().current();
        if (session != null) {
            return session.nestedWithoutTerms(work::get);
        }
        if (database.connections().isHeld()) {
            return database.transaction(() -> work.get());
        }
        if (database.dialect() == Dialect.POSTGRES) {
            return database.transaction(() -> {
                essential(
                        database,
                        connection ->
                                Jdbc.execute(
                                        connection,
                                        "set transaction "
                                                + postgresTerms(database, postgresSettings)));
                return work.get();
            });
        }
        return database.transaction(
                TERMS,
                () -> {
                    limit(database, IDLE_SECONDS, _ -> true);
                    return work.get();
                });
    }

    /**
     * Continues {@code begin} or {@code set transaction}, so that all terms take one round trip.
     */
    private static String postgresTerms(Database database, String settings) {
        var limits =
                ((ServerEngine) database.dialect().engine())
                        .transactionLimits(IDLE_SECONDS, LOCK_SECONDS);
        var own = sql(database, limits, limits.assignment(), _ -> true);
        // One query costs the server less than two.
        var queries =
                own.isPresent() && settings.startsWith(limits.verb())
                        ? Stream.of(own.get() + ", " + settings.substring(limits.verb().length()))
                        : Stream.concat(own.stream(), Stream.of(settings));
        return "isolation level read committed"
                + queries.filter(it -> !it.isEmpty()).map(it -> "; " + it).collect(joining());
    }

    /**
     * The SQL that begins a transaction like {@link #transaction}'s on a connection in auto-commit
     * mode.
     *
     * @return empty unless the database is PostgreSQL, and its driver takes several statements as
     *     one
     */
    public static Optional<String> postgresBegin(Database database, String settings) {
        return database.dialect() == Dialect.POSTGRES && database.connections().takesScripts()
                ? Optional.of("begin " + postgresTerms(database, settings))
                : Optional.empty();
    }

    /** Runs short work that gets a reserved connection if the pool is used up. */
    public static <T> T withReserve(Database database, Supplier<T> work) {
        return database.connections().withReserve(work);
    }

    /**
     * As {@link Database#jdbc}, but faster: the work must not catch an {@code SQLException} or
     * control the transaction.
     */
    public static <T> T direct(Database database, Database.Statement<T> work) {
        return database.statements().direct(work::on);
    }

    /** As {@link #direct}, for work whose failure the caller answers with a rollback. */
    public static <T> T essential(Database database, Database.Statement<T> work) {
        var engine = database.dialect().engine();
        return direct(database, connection -> engine.withoutSavepoints(connection, work::on));
    }

    /**
     * Runs a program's work whose writes must all join the current transaction. A statement that
     * would commit it is refused, and a write to another database is logged.
     */
    public static <T> T inSoleTransaction(Database database, Callable<T> work) throws Exception {
        return inSoleTransaction(database, "the handler", Transaction.PLAIN, false, work);
    }

    /**
     * As above, in a transaction with these terms.
     *
     * @param isStrict whether a nested transaction that needs other terms is refused
     */
    public static <T> T inSoleTransaction(
            Database database, String name, Transaction terms, boolean isStrict, Callable<T> work)
            throws Exception {
        return new SoleTransaction(database.transactions(), name, terms, isStrict).call(work);
    }

    /**
     * Runs work that takes effect once by itself, so that its writes are no mistake of such work in
     * another database.
     */
    public static <T> T besideOtherSoleTransactions(Database database, Callable<T> work)
            throws Exception {
        return SoleTransaction.isOutside(database.transactions())
                ? SoleTransaction.without(work)
                : work.call();
    }

    /** Makes a server end the current transaction after this time without a statement. */
    public static void limitIdleTime(Database database, int seconds) {
        if (!database.connections().isHeld()) {
            limit(database, seconds, name -> !name.contains("lock") && !name.startsWith("net_"));
        }
    }

    /**
     * Gives a transaction that a library runs the attempts of these terms, and the exceptions of
     * this package.
     */
    public static <T> T inLibraryTransaction(
            Database database, Transaction terms, Callable<T> transaction) throws Exception {
        var tries = isInTransaction(database) ? terms.attempts(1) : terms;
        return database.transactions()
                .retrying(
                        tries,
                        () -> {
                            try {
                                return transaction.call();
                            } catch (RuntimeException failure) {
                                throw Failures.behindLibrary(failure);
                            }
                        });
    }

    /** Whether all statements share the one transaction of a test. */
    public static boolean isHeld(Database database) {
        return database.connections().isHeld();
    }

    /** The size of the pool. */
    public static int connectionsMax(Database database) {
        return database.connections().connectionsMax();
    }

    /** Whether the statements of this thread join a transaction. */
    public static boolean isInTransaction(Database database) {
        return database.transactions().current() != null;
    }

    /** The settings that a database was opened with, which choose the project's defaults. */
    public static Settings settings(Database database) {
        return database.settings();
    }

    /** Whether a table of this database is known to have tenants. */
    public static boolean hasTenants(Database database) {
        return !database.connections().tenants().isEmpty();
    }

    /** Refuses an event that would reach no tenant, although its work is for all of them. */
    public static void checkTenantOfEvent(Database database) {
        database.connections().tenants().checkEvent();
    }

    /** Notes that these tables have tenants, and that their policies may have changed. */
    public static void noteTenants(Database database, List<String> tables) {
        tables.forEach(database.connections().tenants()::add);
        database.connections().tenants().noteSchemaChange();
    }

    private static void limit(Database database, int idleSeconds, Predicate<String> isWanted) {
        if (database.dialect().engine() instanceof ServerEngine server) {
            var limits = server.transactionLimits(idleSeconds, LOCK_SECONDS);
            var changes = Objects.requireNonNull(database.transactions().current()).changes();
            execute(database, sql(database, limits, limits.assignment(), isWanted));
            limits.restoration()
                    .flatMap(form -> sql(database, limits, form, isWanted))
                    .ifPresent(changes::undoWith);
        }
    }

    /** A statement about those limits that the URL does not set. */
    private static Optional<String> sql(
            Database database,
            ServerEngine.TransactionLimits limits,
            String form,
            Predicate<String> isWanted) {
        var list =
                limits.seconds().entrySet().stream()
                        .filter(limit -> isWanted.test(limit.getKey()))
                        .filter(limit -> !database.connections().limits().mentions(limit.getKey()))
                        .map(limit -> form.formatted(limit.getKey(), limit.getValue()))
                        .collect(joining(", "));
        return list.isEmpty() ? Optional.empty() : Optional.of(limits.verb() + list);
    }

    private static void execute(Database database, Optional<String> sql) {
        if (sql.isPresent()) {
            database.statements().direct(connection -> Jdbc.execute(connection, sql.get()));
        }
    }
}
