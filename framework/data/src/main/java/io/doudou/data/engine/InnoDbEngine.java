package io.doudou.data.engine;

import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.SqlScanner;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The behavior that MariaDB and MySQL share. */
public abstract sealed class InnoDbEngine implements ServerEngine
        permits MariaDbEngine, MySqlEngine {

    /**
     * Raises the sorted length of texts as far as the sort buffer allows, which must hold 15 rows:
     * here with four such texts each.
     */
    private static final String SORT_LENGTH =
            "max_sort_length = cast(greatest(@@max_sort_length,"
                    + " least(32768, @@sort_buffer_size div 64)) as unsigned)";

    /** The server cuts the result of {@code group_concat}, with which jOOQ builds a multiset. */
    private static final String CONCAT_LENGTH =
            "group_concat_max_len = cast(greatest(@@group_concat_max_len, @@max_allowed_packet) as"
                    + " unsigned)";

    /** MySQL's error code for a statement that an option forbids, which the message names. */
    private static final int OPTION_PREVENTS = 1290;

    private static final Set<Integer> INNODB_READ_ONLY = Set.of(1836, 1874);

    /** InnoDB's codes for a row changed since the snapshot, a failed commit, and too many locks. */
    private static final Set<Integer> ROLLBACKS = Set.of(1020, 1180, 1206);

    private static final Set<String> COMMITS =
            Set.of("lock", "analyze", "optimize", "repair", "flush", "check", "cache", "reset");

    /** The end of these cannot be found without parsing them. */
    private static final Pattern COMPOUND =
            Pattern.compile(
                    "((create|alter) (.* )?(procedure|function|trigger|event|package)"
                            + "|begin not|if|case|loop|while|repeat|for|\\S+ :) .*");

    private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!\\d*+");

    /** MariaDB shows an idle session as killed after a cancellation that found no statement. */
    private static final String WORKS =
            """
            command <> 'Sleep' and not (command = 'Killed' and info is null and coalesce(state, '') = '')
            and coalesce(state, '') not in
                ('Writing to net', 'Reading from net', 'Sending to client', 'Receiving from client')\
            """;

    private static final String ROW =
            " from information_schema.processlist where id = ? and host = ?";

    /** Ids begin anew after a restart, and the host of a Unix socket has no port. */
    private static final String RUNS_SINCE =
            "show global status where variable_name = 'Uptime' and unix_timestamp() - value <= ";

    /** Points in time are stored in UTC, also by the server's own CURRENT_TIMESTAMP. */
    @Override
    public Optional<String> initialSql() {
        return Optional.of("set time_zone = '+00:00', " + SORT_LENGTH + ", " + CONCAT_LENGTH);
    }

    @Override
    public boolean shiftsTimes(Predicate<String> isInUrl) {
        return !isInUrl.test("connectionTimeZone");
    }

    @Override
    public boolean hasRolledBack(SQLException failure, Connection connection) {
        return FailureCodes.chain(failure)
                .anyMatch(each -> endsInnoDbTransaction(each, connection));
    }

    private static boolean endsInnoDbTransaction(SQLException failure, Connection connection) {
        if (failure.getErrorCode() != FailureCodes.MYSQL_LOCK_TIMEOUT) {
            return ROLLBACKS.contains(failure.getErrorCode());
        }
        try (var statement = connection.createStatement();
                var setting = statement.executeQuery("select @@innodb_rollback_on_timeout")) {
            return !setting.next() || setting.getBoolean(1);
        } catch (SQLException unknown) {
            failure.addSuppressed(unknown);
            return true;
        }
    }

    @Override
    public boolean isOfReadOnlyServer(SQLException failure) {
        return INNODB_READ_ONLY.contains(failure.getErrorCode())
                || (failure.getErrorCode() == OPTION_PREVENTS
                        && String.valueOf(failure.getMessage()).contains("read-only"));
    }

    @Override
    public SqlScanner scanner(String sql) {
        return new SqlScanner(sql, "mysql");
    }

    @Override
    public String executed(String sql) {
        return sql.contains("/*") ? EXECUTED_COMMENT.matcher(sql).replaceAll(" ") : sql;
    }

    @Override
    public Body body(String leadingTokens) {
        return COMPOUND.matcher(leadingTokens).matches() ? Body.REST_OF_TEXT : Body.NONE;
    }

    @Override
    public boolean commitsImplicitly(String sql) {
        var verb = SqlEffect.verb(sql, this);
        return COMMITS.contains(verb)
                || (SqlEffect.SCHEMA_CHANGES.contains(verb)
                        && !SqlEffect.leadingWords(sql, this).contains("temporary"));
    }

    @Override
    public List<String> changedSettings(String sql) {
        return switch (SqlEffect.verb(sql, this)) {
            case "set", "use" -> SetStatements.inList(sql, this);
            case "lock" ->
                    SqlEffect.leadingWords(sql, this).stream()
                                    .anyMatch(word -> word.startsWith("table"))
                            ? List.of(SetStatements.TABLE_LOCKS)
                            : List.of();
            default -> List.of();
        };
    }

    @Override
    public boolean canStopResult() {
        return false;
    }

    @Override
    public TimeUnit timeoutUnit() {
        return TimeUnit.MILLISECONDS;
    }

    @Override
    public String readOnlyCondition() {
        return "(concat(@@read_only) not in ('0', 'OFF') or @@innodb_read_only)";
    }

    @Override
    public String identityQuery() {
        return """
        select concat_ws(' ', @@hostname, @@port, @@server_id), current_user(), id, host, %s,
            unix_timestamp()
        from information_schema.processlist where id = connection_id()\
        """
                .formatted(readOnlyCondition());
    }

    /** Their proxies send a statement to any of several servers. */
    @Override
    public boolean seesBehindPooler() {
        return false;
    }

    @Override
    public boolean mayBeWorking(Backend backend, Connection other) throws SQLException {
        return backend.isShared()
                || Jdbc.exists(
                        other, "select 1" + ROW + " and " + WORKS, backend.id(), backend.client());
    }

    /** The server shows only the innermost statement of a procedure, so even a query goes on. */
    @Override
    public Fate endIfHarmless(Backend backend, Connection other) throws SQLException {
        var works =
                Jdbc.query(
                        other,
                        "select " + WORKS + ROW,
                        row -> row.getBoolean(1),
                        backend.id(),
                        backend.client());
        if (works.isEmpty() || !Jdbc.exists(other, RUNS_SINCE + backend.since())) {
            return Fate.GONE;
        }
        if (works.getFirst()) {
            return Fate.WORKING;
        }
        Jdbc.execute(other, "kill " + backend.id());
        return Fate.ENDED;
    }

    @Override
    public TransactionLimits transactionLimits(int idleSeconds, int lockSeconds) {
        return new TransactionLimits(
                Map.of(
                        "wait_timeout",
                        idleSeconds,
                        "net_read_timeout",
                        idleSeconds,
                        "net_write_timeout",
                        idleSeconds,
                        "innodb_lock_wait_timeout",
                        lockSeconds),
                "set ",
                "@doudou_%1$s = @@%1$s, @@%1$s = %2$s",
                Optional.of("@@%1$s = @doudou_%1$s"));
    }
}
