package io.doudou.data.engine;

import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.SqlScanner;

import jakarta.persistence.Version;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** PostgreSQL, also behind a pooler such as PgBouncer. */
public final class PostgresEngine implements ServerEngine {

    private static final String READ_ONLY = "25006";

    /** The driver sets these, and a pooler would reset them to other values. */
    private static final Set<String> DRIVER_SETTINGS =
            Set.of(
                    SetStatements.OTHER,
                    "timezone",
                    "datestyle",
                    "application_name",
                    "client_encoding");

    /**
     * The columns of a backend that the user may not inspect are null, and it counts as working.
     */
    private static final String WORKS =
            "coalesce(wait_event, '') not in ('ClientRead', 'ClientWrite')";

    private static final String ROW =
            " from pg_stat_activity where pid = ? and coalesce(client_port::text = ?, true)";

    /**
     * A query cannot commit a part of its work, and has written nothing as long as it has no xid.
     */
    private static final String ONLY_READS =
            "backend_xid is null and query ~* '^[[:space:](]*(select|with)[^;]*$'";

    private static final String LONG_TRANSACTIONS =
            """
            select 1 from pg_stat_activity
            where usename = session_user and datname = current_database() and pid <> pg_backend_pid()
                and coalesce(least(xact_start, query_start) < now() - interval '1 second', true)\
            """;

    @Override
    public void addProperties(Properties properties) {
        PostgresDriver.addSavepoints(properties);
    }

    @Override
    public boolean adaptToPooler(Connection driver, String url) throws SQLException {
        return PostgresPooler.adapt(driver, url);
    }

    @Override
    public <T> T withoutSavepoints(Connection connection, Jdbc.Work<T> statements)
            throws SQLException {
        return PostgresAutosave.without(connection, statements);
    }

    @Override
    public Optional<String> commitRefusal(Connection connection) throws SQLException {
        return PostgresDriver.hasFailed(connection.unwrap(Connection.class))
                ? Optional.of(
                        "PostgreSQL rolled back the transaction, because a statement in it failed."
                                + " To go on after a failure, put the statement into a nested"
                                + " transaction, or use driver 42.7.13 or later without"
                                + " autosave=never")
                : Optional.empty();
    }

    @Override
    public boolean isInTransaction(Connection driver) throws SQLException {
        return PostgresDriver.isInTransaction(driver);
    }

    @Override
    public boolean isOfReadOnlyServer(SQLException failure) {
        return FailureCodes.state(failure).equals(READ_ONLY);
    }

    @Override
    public boolean undoesFailedScript() {
        return true;
    }

    /** The driver sets a savepoint of its own. */
    @Override
    public boolean undoesFailedBatch() {
        return true;
    }

    @Override
    public SqlScanner scanner(String sql) {
        return new SqlScanner(sql, "postgresql");
    }

    @Override
    public List<String> changedSettings(String sql) {
        var names =
                switch (SqlEffect.verb(sql, this)) {
                    case "set" -> SetStatements.first(sql, this);
                    case "do" ->
                            Stream.concat(
                                            SetStatements.inBlock(sql, this),
                                            SetStatements.byFunction(sql).stream())
                                    .toList();
                    default -> SetStatements.byFunction(sql);
                };
        return names.isEmpty()
                ? names
                : names.stream().filter(name -> !SetStatements.SCOPES.contains(name)).toList();
    }

    @Override
    public boolean canReset(String setting) {
        return !DRIVER_SETTINGS.contains(setting);
    }

    @Override
    public Version oldestVersion() {
        return new Version(15, 0);
    }

    @Override
    public TimeUnit timeoutUnit() {
        return TimeUnit.SECONDS;
    }

    @Override
    public boolean limitsReadsOfLogin(String url, Predicate<String> isInUrl) {
        return !isInUrl.test("loginTimeout");
    }

    @Override
    public String readOnlyCondition() {
        return "current_setting('transaction_read_only') = 'on'";
    }

    @Override
    public String identityQuery() {
        return """
        select extract(epoch from pg_postmaster_start_time()), session_user, pg_backend_pid(),
            coalesce(inet_client_port(), -1), %s, ceil(extract(epoch from now()))::bigint\
        """
                .formatted(readOnlyCondition());
    }

    @Override
    public String idGetter() {
        return "getBackendPID";
    }

    @Override
    public boolean seesBehindPooler() {
        return true;
    }

    @Override
    public boolean mayBeWorking(Backend backend, Connection other) throws SQLException {
        return backend.isShared()
                ? Jdbc.exists(other, LONG_TRANSACTIONS + " and " + WORKS)
                : Jdbc.exists(
                        other, "select 1" + ROW + " and " + WORKS, backend.id(), backend.client());
    }

    @Override
    public Fate endIfHarmless(Backend backend, Connection other) throws SQLException {
        var query =
                "select case when not (%s) or (%s) then pg_terminate_backend(pid) end %s and backend_start <= to_timestamp(?)"
                        .formatted(WORKS, ONLY_READS, ROW);
        return Jdbc.query(
                        other,
                        query,
                        row -> row.getBoolean(1) ? Fate.ENDED : Fate.WORKING,
                        backend.id(),
                        backend.client(),
                        backend.since())
                .stream()
                .findFirst()
                .orElse(Fate.GONE);
    }

    /** The second variable is for a node that stops in the middle of a large result. */
    @Override
    public TransactionLimits transactionLimits(int idleSeconds, int lockSeconds) {
        return new TransactionLimits(
                Map.of(
                        "idle_in_transaction_session_timeout",
                        idleSeconds,
                        "tcp_user_timeout",
                        idleSeconds,
                        "lock_timeout",
                        lockSeconds),
                "select ",
                "set_config('%s', '%ss', true)",
                Optional.empty());
    }
}
