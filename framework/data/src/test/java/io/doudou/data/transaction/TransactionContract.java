package io.doudou.data.transaction;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.Bounded;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.TransactionConflict;
import io.doudou.data.TransactionTimedOut;
import io.doudou.data.schema.Tables;

import org.jooq.Readonly;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The cases that the programs of {@link ModelContract} do not reach. */
abstract class TransactionContract {

    @Parameter Dialect dialect;

    private String url;
    private Database database;
    private PostingDao postings;

    @BeforeEach
    void open() {
        // Only a limit ends a wait for a lock before the test's own timeout.
        url = Databases.create(dialect).replace("busy_timeout=30000", "busy_timeout=600000");
        database = Database.at(dialect == Dialect.H2 ? url + ";LOCK_TIMEOUT=600000" : url);
        Tables.update(database, Posting.class);
        postings = PostingDao.of(database);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void aTransactionGoesOnAfterACaughtViolation() {
        insert(1);
        database.transaction(() -> {
            insert(2);
            assertThatExceptionOfType(ConstraintViolated.class).isThrownBy(() -> insert(1));
        });
        assertThat(ids()).containsExactly(1L, 2L);
    }

    @Test
    void aCommitAfterASemicolonIsRefused() {
        var sql = "insert into posting values (2, 0) /* ' */; commit";
        Database.Action<RuntimeException> work =
                () -> {
                    insert(1);
                    database.jooq().execute(sql);
                };
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(() -> database.transaction(work))
                .withMessageContaining("must not begin or end a transaction");
        assertThat(ids()).isEmpty();
    }

    @Test
    void updatingTablesCommitsNoEarlierWork() {
        Database.Action<RuntimeException> work =
                () -> {
                    insert(1);
                    Tables.update(database, Posting.class);
                    throw new IllegalStateException("no");
                };
        assertThatIllegalStateException().isThrownBy(() -> database.transaction(work));
        assertThat(ids()).isEmpty();
    }

    @Test
    void serializableTransactionsDoNotBothActOnWhatTheOtherChanges() throws Exception {
        insert(1);
        insert(2);
        var terms = Transaction.PLAIN.isolated(Transaction.Isolation.SERIALIZABLE).attempts(20);
        var hasRead = new AtomicBoolean();
        var second =
                new FutureTask<>(() -> database.transaction(terms, () -> leave(2, hasRead::set)));
        var thread = new Thread(second);
        Consumer<Boolean> overlap =
                _ -> {
                    if (thread.getState() == Thread.State.NEW) {
                        thread.start();
                    }
                    eventually(() -> hasRead.get() || waitsForItsTurn(thread));
                };
        database.transaction(terms, () -> leave(1, overlap));
        Bounded.result(second);
        assertThat(ids()).hasSize(1);
    }

    private static boolean waitsForItsTurn(Thread thread) {
        var blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getEnclosingClass() == Semaphore.class;
    }

    /** Deletes a row unless it is the last one. */
    private boolean leave(long id, Consumer<Boolean> afterReading) {
        long count = postings.count(noCondition());
        afterReading.accept(true);
        return count > 1 && postings.delete(id);
    }

    @Test
    void aCaughtDeadlockOfANestedTransactionEndsTheWholeOne() throws SQLException {
        try (var rival = new Rival(url, dialect);
                var later = Database.at(url)) {
            var rows = PostingDao.of(later);
            Database.Action<RuntimeException> losing = () -> rival.defeat(later.jooq()::execute);
            Database.Action<RuntimeException> work =
                    () -> {
                        rows.insert(new Posting(1, 0));
                        assertThat(catchThrowable(() -> later.transaction(losing))).isNotNull();
                        rows.insert(new Posting(2, 0));
                    };
            rival.begin();
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> later.transaction(work));
            rival.end();
        }
        assertThat(ids()).isEmpty();
    }

    @Test
    void aLimitEndsAWaitForALockThoughTheCodeCatchesIt() throws SQLException {
        insert(1);
        var actions = new ArrayList<String>();
        var terms = Transaction.PLAIN.within(Duration.ofMillis(300));
        Database.Action<RuntimeException> work =
                () -> {
                    database.afterCommit(() -> actions.add("ran"));
                    assertThatExceptionOfType(TransactionTimedOut.class)
                            .isThrownBy(() -> database.transaction(() -> postings.delete(1L)));
                };
        try (var other = DriverManager.getConnection(url)) {
            other.setAutoCommit(false);
            execute(other, "update posting set amount = 7");
            assertThatExceptionOfType(TransactionTimedOut.class)
                    .isThrownBy(() -> database.transaction(terms, work));
            other.rollback();
        }
        assertThat(actions).isEmpty();
        assertThat(ids()).containsExactly(1L);
        if (dialect == Dialect.H2 || dialect == Dialect.SQLITE) {
            var timeout = dialect == Dialect.H2 ? "select lock_timeout()" : "pragma busy_timeout";
            assertThat(database.jooq().fetchValue(timeout)).hasToString("600000");
        }
    }

    @Test
    void aTransactionGoesOnAfterACaughtLockTimeout() throws SQLException {
        insert(1);
        try (var other = DriverManager.getConnection(url)) {
            other.setAutoCommit(false);
            database.transaction(() -> {
                // SQLite has one writer, so there the first write comes after the wait.
                if (dialect != Dialect.SQLITE) {
                    insert(2);
                }
                execute(other, "update posting set amount = 7 where id = 1");
                database.jooq().execute(shortLockTimeout());
                assertThatExceptionOfType(TransactionConflict.class)
                        .isThrownBy(() -> postings.delete(1L));
                other.rollback();
                if (dialect == Dialect.SQLITE) {
                    insert(2);
                }
            });
        }
        assertThat(ids()).containsExactly(1L, 2L);
    }

    private String shortLockTimeout() {
        return switch (dialect) {
            case H2 -> "set lock_timeout 10";
            case SQLITE -> "pragma busy_timeout = 10";
            case POSTGRES -> "set lock_timeout = 10";
            case MARIADB, MYSQL -> "set innodb_lock_wait_timeout = 1";
        };
    }

    @Test
    void aReadOnlyTransactionOfJooqReadsAndDoesNotWrite() {
        insert(1);
        database.jooq()
                .transaction(
                        _ -> {
                            assertThatExceptionOfType(StatementRefused.class)
                                    .isThrownBy(() -> insert(2));
                            assertThat(database.jooq().fetchValue("select 'insert' /* update */"))
                                    .isEqualTo("insert");
                        },
                        Readonly.READONLY);
        insert(3);
        assertThat(ids()).containsExactly(1L, 3L);
    }

    @Test
    void theConfigurationOfAJooqTransactionJoinsItOnAnyThreadUntilItEnds() {
        var kept = new ArrayList<org.jooq.Configuration>();
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        database.jooq()
                                .transaction(own -> {
                                    kept.add(own);
                                    insertOnAnotherThread(own, 1);
                                    throw new IllegalStateException("undo");
                                }));
        insertOnAnotherThread(kept.getFirst(), 2);
        assertThat(ids()).containsExactly(2L);
    }

    private static void insertOnAnotherThread(org.jooq.Configuration configuration, long id) {
        Bounded.joined(
                CompletableFuture.runAsync(
                        () -> configuration.dsl().execute("insert into posting values (?, 0)", id),
                        Thread::startVirtualThread));
    }

    @Test
    void aCommitOfJdbcCodeDoesNotEndTheSurroundingTransaction() {
        Database.Action<RuntimeException> work =
                () -> {
                    insert(1);
                    database.jdbc(connection -> {
                        DSL.using(connection).transaction(_ -> insert(2));
                        connection.close();
                        return true;
                    });
                    insert(3);
                    throw new IllegalStateException("undo");
                };
        assertThatIllegalStateException().isThrownBy(() -> database.transaction(work));
        assertThat(ids()).isEmpty();
    }

    @Test
    void aRollbackOfJdbcCodeThatBeganNothingFailsTheTransaction() {
        Database.Action<RuntimeException> work =
                () -> {
                    insert(1);
                    database.jdbc(connection -> {
                        connection.rollback();
                        return true;
                    });
                };
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(() -> database.transaction(work))
                .withMessageContaining("rollback()");
        assertThat(ids()).isEmpty();
    }

    @Test
    void sqlThatEndsTheTransactionIsRefused() {
        for (var sql : List.of("commit", "/* now */ ROLLBACK", "start transaction", "begin")) {
            Database.Action<RuntimeException> work =
                    () -> {
                        insert(1);
                        assertThat(catchThrowable(() -> database.jooq().execute(sql))).isNotNull();
                    };
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> database.transaction(work))
                    .withMessageContaining("must not begin or end a transaction");
        }
        assertThat(ids()).isEmpty();
    }

    @Test
    void aSavepointOfJdbcCodeUndoesRowsAndActions() {
        var actions = new ArrayList<String>();
        database.transaction(() ->
                database.jdbc(connection -> {
                    database.afterCommit(() -> actions.add("kept"));
                    insert(1);
                    var savepoint = connection.setSavepoint();
                    database.afterCommit(() -> actions.add("undone"));
                    insert(2);
                    connection.rollback(savepoint);
                    return true;
                }));
        assertThat(ids()).containsExactly(1L);
        assertThat(actions).containsExactly("kept");
    }

    @Test
    void aJdbcTransactionThatIsLeftOpenIsCommitted() {
        database.jdbc(connection -> {
            connection.setAutoCommit(false);
            insert(1);
            connection.rollback();
            insert(2);
            connection.commit();
            insert(3);
            return true;
        });
        assertThat(ids()).containsExactly(2L, 3L);
    }

    @Test
    void aConnectionFromBeforeTheTransactionMayNotWriteInIt() {
        Database.Statement<Boolean> work =
                outer ->
                        database.transaction(
                                () -> execute(outer, "insert into posting values (1, 0)"));
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(() -> database.jdbc(work))
                .withMessageContaining("before the transaction began");
        assertThat(ids()).isEmpty();
    }

    @Test
    void aNestedTransactionMayChangeTheSchema() {
        database.transaction(() -> {
            insert(1);
            database.transaction(() -> database.jooq().execute("create table t (n int)"));
            insert(2);
        });
        assertThat(ids()).containsExactly(1L, 2L);
    }

    private void insert(long id) {
        postings.insert(new Posting(id, 0));
    }

    private List<Long> ids() {
        return postings.select(noCondition()).stream().map(Posting::id).sorted().toList();
    }

    private static boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }
}
