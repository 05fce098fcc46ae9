package io.doudou.data;

import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.PureQueries;

import org.jooq.Configuration;
import org.jooq.ConnectionProvider;
import org.jooq.DSLContext;
import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.RecordMapperProvider;
import org.jooq.Select;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Makes jOOQ join the current transaction and throw the exceptions of this package.
 *
 * @param begun the transaction that jOOQ began for this configuration, if any
 * @param isGuarded whether statements are checked outside a transaction, too
 */
record JooqSession(Transactions transactions, @Nullable Session begun, boolean isGuarded)
        implements ConnectionProvider {

    /**
     * The context for the program's SQL.
     *
     * @param report gets the problem of a value that a conversion would change
     */
    static DSLContext open(
            Transactions transactions,
            UnaryOperator<RecordMapperProvider> mappers,
            List<ExecuteListener> checks,
            Consumer<String> report,
            VisitListener... rules) {
        var configuration = configuration(transactions, true, rules);
        configuration.set(mappers.apply(configuration.recordMapperProvider()));
        configuration.setAppending(
                ExecuteListener.onExecuteStart(JooqSession::noteLoan)
                        .onEnd(JooqSession::requireNotLeftOpen));
        configuration.set(new OwnConversions(configuration.converterProvider(), report));
        checks.forEach(configuration::setAppending);
        var tenants = transactions.connections().tenants();
        configuration.setAppending(LazyQueries.check(tenants, work -> inspect(transactions, work)));
        configuration.setAppending(BuiltForTenant.check(tenants));
        configuration.setAppending(TenantQueries.keptStatements());

        configuration.set(new JooqExecutors(transactions, configuration.executorProvider()));
        return new JooqContext(configuration);
    }

    /** The context for the SQL of DAOs, which begins no transaction. */
    static DSLContext openForDaos(Transactions transactions, VisitListener... rules) {
        return DSL.using(configuration(transactions, false, rules));
    }

    private static Configuration configuration(
            Transactions transactions, boolean isGuarded, VisitListener... rules) {
        var configuration = configuration(transactions.connections().dialect(), rules);
        configuration.set(new JooqSession(transactions, null, isGuarded));
        configuration.set(new JooqTransactions(transactions));
        var connections = transactions.connections();
        var parts =
                new UncheckedParts(
                        connections.tenants(),
                        connections.dialect(),
                        work -> inspect(transactions, work));
        configuration.setAppending(parts).setAppending(parts.routines());
        configuration.setAppending(
                ExecuteListener.onPrepareStart(
                        context -> noteRendered(context, connections.tenants())));
        // Each connection has raised that length; jOOQ would need several statements in one for it.
        configuration.set(
                new LazyQueries()
                        .withExecuteLogging(false)
                        .withRenderGroupConcatMaxLenSessionVariable(false));
        configuration.setAppending(
                ExecuteListener.onException(context -> translate(context, transactions)));

        return configuration;
    }

    private static Configuration configuration(Dialect dialect, VisitListener... rules) {
        disableBanner();
        var configuration = new DefaultConfiguration().set(dialect.jooq());
        // These come first, to see the statement as the program has written it.
        configuration.set(rules).setAppending(new ListSearch(dialect));

        if (dialect == Dialect.SQLITE) {
            configuration.setAppending(new SqliteExpressions());
        }
        // Any query may be the first to name a table with tenants.
        return configuration.setAppending(new TenantQueries(dialect));
    }

    private static boolean inspect(Transactions transactions, Jdbc.Work<Boolean> work)
            throws SQLException {
        var session = transactions.current();
        if (session != null) {
            return work.on(session.directConnection());
        }
        var connection = transactions.connect();
        try {
            return work.on(connection);
        } finally {
            transactions.connections().release(connection);
        }
    }

    /** The listeners have seen each part of this statement, so its text needs no check. */
    private static void noteRendered(ExecuteContext context, TenantTables tenants) {
        if (tenants.mayExist()) {
            noteLoan(context);
            if (context.data(LentConnection.class) instanceof LentConnection lent) {
                lent.noteRenderedByJooq();
            }
        }
    }

    private static void noteLoan(ExecuteContext context) {
        try {
            var connection = context.connection();
            if (connection != null && connection.isWrapperFor(LentConnection.class)) {
                context.data(LentConnection.class, connection.unwrap(LentConnection.class));
            }
        } catch (SQLException failure) {
            throw Failures.outsideTransaction(failure);
        }
    }

    /** jOOQ would only log an exception of {@link #release}. */
    private static void requireNotLeftOpen(ExecuteContext context) {
        if (context.exception() == null
                && context.data(LentConnection.class) instanceof LentConnection lent) {
            lent.requireNotLeftOpen();
        }
    }

    /** Replaces jOOQ's exceptions. */
    private static void translate(ExecuteContext context, Transactions transactions) {
        var failure = context.sqlException();
        if (failure != null) {
            var session =
                    context.configuration().connectionProvider() instanceof JooqSession provider
                            ? provider.session()
                            : transactions.current();
            var translated = transactions.failed(failure, session);
            context.exception(
                    translated instanceof OutcomeUnknown lost
                                    && context.query() instanceof Select<?>
                                    && context.sql() != null
                                    && PureQueries.onlyReads(
                                            context.sql(),
                                            transactions.connections().dialect().product())
                            ? lost.ofQuery()
                            : translated);
        }
    }

    /** A jOOQ context on one connection, which throws jOOQ's own exceptions. */
    static DSLContext on(Connection connection, Connections connections, VisitListener... rules) {
        var parts =
                new UncheckedParts(
                        connections.tenants(), connections.dialect(), work -> work.on(connection));
        return DSL.using(
                configuration(connections.dialect(), rules)
                        .set(connection)
                        .setAppending(parts)
                        .setAppending(parts.routines()));
    }

    /**
     * Turns off jOOQ's startup banner and its check of versions, which {@link ServerVersions}
     * replaces. Only system properties can do that.
     */
    private static void disableBanner() {
        System.getProperties().putIfAbsent("org.jooq.no-logo", "true");
        System.getProperties().putIfAbsent("org.jooq.no-tips", "true");
        System.getProperties()
                .putIfAbsent(
                        "org.jooq.log.org.jooq.impl.DefaultExecuteContext.logVersionSupport",
                        "ERROR");
    }

    /** The transaction that statements join; null outside of one. */
    @Nullable Session session() {
        return begun != null && begun.isOpen() ? begun : transactions.current();
    }

    @Override
    public Connection acquire() {
        var session = session();
        return session == null && !isGuarded
                ? transactions.connect()
                : LentConnection.of(transactions, session).toOwnJooq().proxy();
    }

    @Override
    public void release(Connection connection) {
        var lent = LentConnection.behind(connection);
        if (lent == null) {
            transactions.connections().release(connection);
        } else {
            lent.release();
        }
    }
}
