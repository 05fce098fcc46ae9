package io.doudou.data.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.ConnectionRunnable;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** SQL that begins or ends a transaction, or has several statements, loses no other write. */
@Isolated("counts the lines of a logger that all tests share")
abstract class SqlTransactionContract {

    private static final String INSERT = "insert into posting values (1, 0)";

    @Parameter Dialect dialect;

    @AutoClose private Database database;
    @AutoClose private final LogLines log = new LogLines("io.doudou.data");

    private String url;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(isMySql() ? url + "&allowMultiQueries=true" : url);
        Tables.update(database, Posting.class);
    }

    @Test
    void aTransactionThatSqlLeavesOpenIsRolledBackAndReported() throws SQLException {
        for (var begin : beginnings()) {
            assertLeftOpen(() -> database.jooq().execute(begin));
            assertLeftOpen(() -> database.jdbc(each -> execute(each, begin, INSERT)));
            assertLeftOpen(() -> database.jooq().connection(each -> execute(each, begin, INSERT)));
        }
        if (dialect == Dialect.SQLITE) {
            assertLeftOpen(() -> database.jdbc(Connection::setSavepoint));
        }
    }

    private List<String> beginnings() {
        return switch (dialect) {
            case H2 -> List.of("begin", "set autocommit false");
            case SQLITE -> List.of("begin", "savepoint s");
            case POSTGRES -> List.of("begin", "select 1; start transaction");
            case MARIADB, MYSQL -> {
                database.jooq().execute("create procedure opens() start transaction");
                yield List.of("begin", "set @@autocommit = 0", "call opens()", "xa start 'x'");
            }
        };
    }

    private void assertLeftOpen(Runnable work) throws SQLException {
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(work::run)
                .withMessageContaining("left a transaction open");
        assertOnlyLaterWritesAreCommitted();
    }

    private void assertOnlyLaterWritesAreCommitted() throws SQLException {
        insert(5);
        assertThat(committed()).containsExactly(5L);
        PostingDao.of(database).delete(5L);
    }

    @Test
    void aScriptThatFailsBeforeItsCommitIsRolledBack() throws SQLException {
        var script = String.join("; ", "begin", INSERT, INSERT, "commit");
        assertThatExceptionOfType(ConstraintViolated.class)
                .isThrownBy(() -> database.jdbc(each -> execute(each, script)));
        assertOnlyLaterWritesAreCommitted();
        assertThat(log.with("left a transaction open")).hasSize(1);
        if (dialect != Dialect.SQLITE) {
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() -> database.jooq().execute(script));
            assertOnlyLaterWritesAreCommitted();
        }
        database.jdbc(each -> execute(each, "begin", INSERT, "commit"));
        assertThat(committed()).containsExactly(1L);
    }

    @Test
    void daosJoinATransactionOnTheConnectionOfJooq() throws SQLException {
        ConnectionRunnable failing =
                connection -> {
                    connection.setAutoCommit(false);
                    insert(1);
                    throw new IllegalStateException("undo");
                };
        for (var jooq : List.of(database.jooq(), DSL.using(database.jooq().configuration()))) {
            assertThatIllegalStateException().isThrownBy(() -> jooq.connection(failing));
        }
        database.jooq()
                .connection(connection -> {
                    connection.setAutoCommit(false);
                    insert(2);
                });
        assertThat(committed()).containsExactly(2L);
    }

    @Test
    void aTextWithSeveralStatementsFailsAsAWhole() throws SQLException {
        database.transaction(() -> {
            insert(2);
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() -> database.jdbc(each -> execute(each, INSERT + ";" + INSERT)));
            database.jdbc(each -> execute(each, "savepoint s; " + INSERT));
            database.jdbc(each -> execute(each, "rollback to savepoint s"));
        });
        assertThat(committed()).containsExactly(2L);
    }

    @Test
    void aRollbackWarnsIfAStatementHasCommitted() throws SQLException {
        var statements =
                switch (dialect) {
                    case H2 ->
                            List.of(
                                    "analyze",
                                    "set mode regular",
                                    "set @a = 1",
                                    "set lock_timeout 2000",
                                    "set query_timeout 0",
                                    "set schema public",
                                    "set time zone local");
                    case MARIADB, MYSQL -> List.of("check table posting", "set @a = 1");
                    case POSTGRES, SQLITE -> List.of("analyze");
                };
        long id = 0;
        for (var sql : statements) {
            var posting = ++id;
            Database.Action<RuntimeException> work =
                    () -> {
                        insert(posting);
                        database.jooq().execute(sql);
                        throw new IllegalStateException("undo");
                    };
            assertThatIllegalStateException().isThrownBy(() -> database.transaction(work));
            assertThat(log.with("only in part")).as(sql).hasSameSizeAs(committed());
        }
    }

    private boolean isMySql() {
        return dialect == Dialect.MARIADB || dialect == Dialect.MYSQL;
    }

    private void insert(long id) {
        PostingDao.of(database).insert(new Posting(id, 0));
    }

    private List<Long> committed() throws SQLException {
        try (var other = DriverManager.getConnection(url);
                var statement = other.createStatement();
                var rows = statement.executeQuery("select id from posting order by id")) {
            var ids = new ArrayList<Long>();
            while (rows.next()) {
                ids.add(rows.getLong(1));
            }
            return ids;
        }
    }

    private static int execute(Connection connection, String... texts) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : texts) {
                if (sql.startsWith("select")) {
                    statement.execute(sql);
                } else {
                    statement.executeUpdate(sql);
                }
            }
            return texts.length;
        }
    }
}
