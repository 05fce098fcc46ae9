package io.doudou.data.library;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.fault.Cancelled;
import io.doudou.testkit.LogLines;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;

import org.flywaydb.core.Flyway;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Whichever code begins a transaction, it is committed whole, or it throws. */
abstract class SharedTransactionsContract extends Clinic {

    @AfterEach
    void allConnectionsAreBack() {
        assertNothingIsBorrowed();
    }

    private List<Boundary> libraries() {
        return List.of(
                work -> hibernate().inTransaction(_ -> work.run()),
                work -> Jdbi.create(database.dataSource()).useTransaction(_ -> work.run()),
                work -> {
                    try (var session = myBatis().openSession()) {
                        session.getMapper(PetMapper.class).add(99);
                        jdbc.update("delete from pet where id = 99");
                        work.run();
                        session.commit();
                    }
                });
    }

    @Test
    void onlyTheOutermostTransactionCommits() {
        var all = new ArrayList<>(libraries());
        all.add(this::ours);
        for (var outer : all) {
            for (var inner : all) {
                var seen = new ArrayList<Integer>();
                Runnable work =
                        () -> {
                            post(1);
                            inner.around(() -> {
                                addPet(2);
                                database.afterCommit(() -> seen.addAll(committed()));
                            });
                            post(3);
                            assertThat(committed()).isEmpty();
                        };
                failing(outer, work);
                assertThat(committed()).isEmpty();
                outer.around(work);
                assertThat(seen).containsExactly(1, 2, 3);
                jdbc.batchUpdate("delete from pet", "delete from posting");
            }
        }
    }

    @Test
    void aCaughtRollbackEndsTheSurroundingTransaction() {
        for (var library : libraries()) {
            assertThatThrownBy(() ->
                            ours(() -> {
                                post(1);
                                failing(library, () -> post(2));
                            }))
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("nested database.transaction");
            assertThatThrownBy(() ->
                            library.around(() -> {
                                post(1);
                                failing(this::ours, () -> post(2));
                            }))
                    .hasStackTraceContaining("cannot undo a part");
        }
        assertThat(committed()).isEmpty();
    }

    @Test
    void aNestedTransactionContainsALibrarysRollback() {
        var libraries = libraries();
        ours(() -> {
            post(1);
            for (var library : libraries) {
                failing(work -> ours(() -> library.around(work)), () -> post(2));
                assertThatThrownBy(() -> ours(() -> failing(library, () -> post(2))))
                        .isInstanceOf(StatementRefused.class);
            }
            post(3);
        });
        assertThat(committed()).containsExactly(1, 3);
    }

    @Test
    void aTransactionGoesOnAfterAFailedStatement() {
        Jdbi.create(database.dataSource())
                .useTransaction(_ -> {
                    addPet(1);
                    assertThatThrownBy(() -> addPet(1)).isInstanceOf(DuplicateKeyException.class);
                    var twice = List.of(new Posting(2, 0), new Posting(2, 0));
                    assertThatThrownBy(() -> PostingDao.of(database).insertAll(twice))
                            .isInstanceOf(ConstraintViolated.class);
                    post(3);
                });
        assertThat(committed()).containsExactly(1, 3);
    }

    @Test
    void aFailureCaughtInsideHibernateCommitsNothing() {
        addPet(1);
        Runnable caught =
                () ->
                        hibernate()
                                .inTransaction(session -> {
                                    session.persist(new Pet(1));
                                    assertThatThrownBy(session::flush)
                                            .isInstanceOf(PersistenceException.class);
                                });
        assertThatThrownBy(() ->
                        ours(() -> {
                            post(2);
                            caught.run();
                        }))
                .hasMessageMatching("(?is).*roll.*back.*");
        assertThat(committed()).containsExactly(1);
    }

    @Test
    void aSessionThatIsNotCommittedOrNotClosedIsReported() {
        assertThatThrownBy(() ->
                        ours(() -> {
                            post(1);
                            try (var session = myBatis().openSession()) {
                                session.getMapper(PetMapper.class).add(2);
                            }
                        }))
                .hasMessageContaining("without a commit");
        assertThatThrownBy(
                        () -> ours(() -> myBatis().openSession().getMapper(PetMapper.class).add(2)))
                .hasMessageContaining("still open");
        assertThat(committed()).isEmpty();
    }

    @Test
    void aTransactionThatItsThreadAbandonsIsReported() throws InterruptedException {
        try (var log = new LogLines(Database.class)) {
            assertThat(
                            Thread.startVirtualThread(
                                            () -> {
                                                myBatis()
                                                        .openSession()
                                                        .getMapper(PetMapper.class)
                                                        .count();
                                                post(1);
                                            })
                                    .join(Duration.ofMinutes(1)))
                    .isTrue();
            eventually(() -> {
                System.gc();
                return !log.with(database + ": a library's transaction was never ended").isEmpty();
            });
        }
        eventually(() -> borrowed() == 0);
        post(1);
        assertThat(committed()).containsExactly(1);
    }

    @Test
    void aCommitWithoutATransactionIsRefused() {
        try (var sessions =
                configuration(Pet.class)
                        .property("hibernate.connection.provider_disables_autocommit", true)
                        .createEntityManagerFactory()) {
            assertThatThrownBy(() -> sessions.inTransaction(each -> each.find(Pet.class, 1L)))
                    .hasStackTraceContaining("provider_disables_autocommit");
        }
    }

    @Test
    void aWriteOfWhichMyBatisKnowsNothingIsNotCommittedByItsClose() {
        var session = myBatis().openSession();
        session.getMapper(PetMapper.class).count();
        post(1);
        session.rollback();
        assertThatThrownBy(session::close).hasMessageContaining("put database.transaction around");
        post(2);
        assertThat(committed()).containsExactly(2);
    }

    @Test
    void aConnectionDoesNotCrossTheEdgeOfATransaction() throws SQLException {
        var jdbi = Jdbi.create(database.dataSource());
        try (var early = jdbi.open()) {
            assertThatThrownBy(() -> ours(() -> early.execute("insert into pet values (1)")))
                    .hasMessageContaining("open the library's session there");
            assertThatThrownBy(() -> ours(early::begin)).hasStackTraceContaining("cannot begin");
        }
        try (var late = database.transaction(() -> database.dataSource().getConnection())) {
            assertThatThrownBy(late::createStatement).hasMessageContaining("has ended");
        }
        assertThat(committed()).isEmpty();
    }

    @Test
    void noMethodOfTheConnectionEndsTheSurroundingTransaction() {
        assertThatThrownBy(() ->
                        database.transaction(() -> {
                            post(1);
                            try (var connection = database.dataSource().getConnection()) {
                                connection.setTransactionIsolation(
                                        Connection.TRANSACTION_READ_UNCOMMITTED);
                                connection.setAutoCommit(true);
                                connection.commit();
                                connection.getMetaData().getConnection().commit();
                                connection.createStatement().getConnection().close();
                            }
                            post(2);
                            jdbc.execute("commit");
                        }))
                .hasStackTraceContaining("SQL must not begin or end");
        assertThat(committed()).isEmpty();
    }

    @Test
    void idsFromATableAreNotHandedOutAgainAfterARollback() {
        try (var first =
                        configuration(Collar.class)
                                .property("hibernate.hbm2ddl.auto", "create-only")
                                .createEntityManagerFactory();
                var second = configuration(Collar.class).createEntityManagerFactory()) {
            var undone = new Collar();
            var stored = new Collar();
            failing(this::ours, () -> first.inTransaction(session -> session.persist(undone)));
            second.inTransaction(session -> session.persist(stored));
            assertThat(stored.id).isGreaterThan(undone.id);
        }
    }

    @Test
    void flywayMigratesThroughTheDataSource() {
        try (var empty = Database.at(Databases.create(dialect))) {
            assertThat(
                            Flyway.configure()
                                    .dataSource(empty.dataSource())
                                    .load()
                                    .migrate()
                                    .migrationsExecuted)
                    .isEqualTo(2);
        }
    }

    @Test
    void aConflictInALibraryIsRetried() {
        post(1);
        var attempts = new AtomicInteger();
        var rival = new JdbcTemplate(new DriverManagerDataSource(url));
        var update = "update posting set amount = amount + 1";
        database.transaction(
                Transaction.PLAIN.isolated(Transaction.Isolation.REPEATABLE_READ).attempts(2),
                () -> {
                    jdbc.queryForList("select * from posting");
                    if (attempts.incrementAndGet() == 1) {
                        rival.update(update);
                        // MariaDB lets an update overwrite a newer row.
                        jdbc.update(
                                dialect == Dialect.MARIADB ? "signal sqlstate '40001'" : update);
                    }
                    addPet(2);
                });
        assertThat(attempts).hasValue(2);
        assertThat(committed()).containsExactly(1, 2);
    }

    @Test
    void anInterruptInALibraryIsACancellation() {
        try {
            assertThatThrownBy(() ->
                            ours(() -> {
                                try (var session = myBatis().openSession()) {
                                    session.getMapper(PetMapper.class).add(1);
                                    Thread.currentThread().interrupt();
                                    session.getMapper(PetMapper.class).add(2);
                                }
                            }))
                    .isInstanceOf(Cancelled.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(committed()).isEmpty();
    }

    @Entity(name = "collar")
    static class Collar {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        long id;
    }
}
