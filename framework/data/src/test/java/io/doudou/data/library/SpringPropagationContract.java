package io.doudou.data.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.RolledBack;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.inbox.SpringInbox;
import io.doudou.testkit.LogLines;

import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** DAOs follow Spring's propagation, with its transaction managers for JDBC and for JPA. */
@Isolated("counts the lines of a logger that all tests share")
abstract class SpringPropagationContract extends Clinic {

    private PlatformTransactionManager manager;

    @AfterEach
    void allConnectionsAreBack() {
        assertNothingIsBorrowed();
    }

    /** Adds the settings that Spring gives Hibernate. */
    @Override
    HibernatePersistenceConfiguration configuration(Class<?> entity) {
        return super.configuration(entity)
                .properties(new HibernateJpaVendorAdapter().getJpaPropertyMap());
    }

    private void withBothManagers(Runnable test) {
        manager = new DataSourceTransactionManager(database.dataSource());
        test.run();
        jdbc.batchUpdate("delete from pet", "delete from posting");
        var jpa = new JpaTransactionManager(hibernate());
        jpa.setDataSource(database.dataSource());
        jpa.setJpaDialect(new HibernateJpaDialect());
        manager = jpa;
        test.run();
    }

    private Boundary spring(Propagation propagation) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation.value());
        return work -> template.executeWithoutResult(_ -> work.run());
    }

    private void required(Runnable work) {
        spring(Propagation.REQUIRED).around(work);
    }

    /** Writes the id twice: by a DAO, and by Spring. */
    private void write(long id) {
        post(id);
        if (manager instanceof JpaTransactionManager) {
            SharedEntityManagerCreator.createSharedEntityManager(hibernate()).persist(new Pet(id));
        } else {
            addPet(id);
        }
    }

    @Test
    void transactionsJoinThatOfAnInbox() {
        withBothManagers(() -> {
            assertThatThrownBy(() -> SpringInbox.of(database, manager))
                    .hasMessageContaining("setValidateExistingTransaction");
            ((AbstractPlatformTransactionManager) manager).setValidateExistingTransaction(true);
            try (var inbox = SpringInbox.of(database, manager)) {
                var key = UUID.randomUUID().toString();
                failing(
                        work -> once(inbox, key, work),
                        () -> {
                            spring(Propagation.REQUIRED).around(() -> write(1));
                            spring(Propagation.REQUIRES_NEW).around(() -> write(2));
                            Inbox.keep(() -> post(3));
                        });
                for (int i = 0; i < 2; i++) {
                    once(inbox, key, () -> spring(Propagation.REQUIRED).around(() -> write(4)));
                }
                assertThat(committed()).containsExactly(2, 2, 3, 4, 4);
            }
        });
    }

    @Test
    void anInboxKeepsTheTermsOfSpringOrRefusesThem() {
        withBothManagers(() -> {
            ((AbstractPlatformTransactionManager) manager).setValidateExistingTransaction(true);
            var strict = new TransactionTemplate(manager);
            strict.setIsolationLevel(TransactionTemplate.ISOLATION_SERIALIZABLE);
            var attempts = new AtomicInteger();
            Runnable method =
                    () ->
                            strict.executeWithoutResult(_ -> {
                                write(attempts.incrementAndGet());
                                if (attempts.get() == 1) {
                                    throw new CannotAcquireLockException(
                                            "planted", new SQLException("planted", "40001"));
                                }
                            });
            try (var inbox = SpringInbox.of(database, manager)) {
                inbox.with(
                        "strict",
                        Transaction.PLAIN.isolated(Transaction.Isolation.SERIALIZABLE).attempts(2));
                assertThatThrownBy(() -> once(inbox, "" + UUID.randomUUID(), method))
                        .hasMessageContaining("isolation level");
                once(inbox.forHandler("strict"), "" + UUID.randomUUID(), method);
            }
            assertThat(committed()).containsExactly(2, 2);
        });
    }

    private static void once(OnceStore inbox, String id, Runnable work) {
        try {
            inbox.run(
                    new OnceKey(OnceKey.Kind.CALL, "pay", "", id, new byte[0]),
                    () -> {
                        work.run();
                        return new byte[] {1};
                    });
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    @Test
    void requiresNewIsIndependentInBothDirections() {
        withBothManagers(() -> {
            var independent = spring(Propagation.REQUIRES_NEW);
            failing(
                    this::required,
                    () -> {
                        write(1);
                        ours(() ->
                                independent.around(() -> {
                                    write(2);
                                    database.afterCommit(() -> post(3));
                                }));
                        write(4);
                    });
            required(() -> {
                write(5);
                failing(independent, () -> write(6));
                ours(() -> required(() -> write(7)));
            });
            assertThat(committed()).containsExactly(2, 2, 3, 5, 5, 7, 7);
        });
    }

    @Test
    void notSupportedLeavesTheTransaction() {
        withBothManagers(() -> {
            failing(
                    this::required,
                    () -> {
                        write(1);
                        spring(Propagation.NOT_SUPPORTED)
                                .around(() -> {
                                    post(2);
                                    addPet(3);
                                    ours(() -> post(4));
                                    required(() -> write(5));
                                    failing(this::required, () -> write(6));
                                });
                        write(7);
                    });
            assertThat(committed()).containsExactly(2, 3, 4, 5, 5);
        });
    }

    @Test
    void nestedUndoesItsRowsAndActions() {
        manager = new DataSourceTransactionManager(database.dataSource());
        required(() -> {
            write(1);
            failing(
                    spring(Propagation.NESTED),
                    () -> {
                        write(2);
                        database.afterCommit(() -> post(3));
                    });
        });
        assertThat(committed()).containsExactly(1, 1);
    }

    @Test
    void writesAfterTheCommitAreStored() {
        var listener =
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        post(3);
                        addPet(4);
                        spring(Propagation.REQUIRES_NEW).around(() -> write(5));
                        assertThat(committed()).contains(3, 4, 5);
                    }
                };
        withBothManagers(() -> {
            required(() -> {
                post(1);
                database.afterCommit(() -> addPet(2));
                TransactionSynchronizationManager.registerSynchronization(listener);
            });
            assertThat(committed()).containsExactly(1, 2, 3, 4, 5, 5);
        });
    }

    @Test
    void anActionAfterTheCommitBeginsItsOwnTransactions() {
        Runnable work =
                () -> {
                    write(1);
                    database.afterCommit(() -> required(() -> write(2)));
                    database.afterCommit(() -> failing(this::required, () -> write(3)));
                };
        withBothManagers(() -> {
            failing(
                    this::required,
                    () -> {
                        spring(Propagation.REQUIRES_NEW).around(work);
                        write(4);
                    });
            assertThat(committed()).containsExactly(1, 1, 2, 2);
        });
    }

    @Test
    void aSessionForTheWholeRequestIsReportedOnce() {
        var listener =
                new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int status) {
                        required(() -> {});
                        post(1);
                    }
                };
        try (var log = new LogLines(Database.class);
                var session = hibernate().createEntityManager()) {
            withBothManagers(() ->
                    required(() ->
                            TransactionSynchronizationManager.registerSynchronization(listener)));
            assertThat(log.with("open-in-view")).isEmpty();
            TransactionSynchronizationManager.bindResource(
                    hibernate(), new EntityManagerHolder(session));
            try {
                post(2);
                post(3);
            } finally {
                TransactionSynchronizationManager.unbindResource(hibernate());
            }
            assertThat(log.with("open-in-view")).hasSize(1);
        }
    }

    @Test
    void isolationAndReadOnlyApplyToDaos() {
        withBothManagers(() -> {
            var template = new TransactionTemplate(manager);
            template.setReadOnly(true);
            template.setIsolationLevel(Connection.TRANSACTION_SERIALIZABLE);
            template.executeWithoutResult(_ ->
                    ours(() -> {
                        int level = database.jdbc(Connection::getTransactionIsolation);
                        assertThat(level).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
                        if (dialect != Dialect.H2) {
                            assertThatThrownBy(() -> post(1)).isInstanceOf(StatementRefused.class);
                        }
                    }));
            post(2);
            assertThat(committed()).containsExactly(2);
        });
    }

    @Test
    void whatCannotBeAtomicIsRefused() {
        withBothManagers(() -> {
            for (var propagation : List.of(Propagation.REQUIRED, Propagation.REQUIRES_NEW)) {
                assertThatThrownBy(() -> ours(() -> spring(propagation).around(() -> write(1))))
                        .hasStackTraceContaining("begin the outer one with @Transactional");
            }
            assertThatThrownBy(() -> required(() -> failing(this::ours, () -> write(2))))
                    .hasStackTraceContaining("cannot undo a part");
            assertThat(committed()).isEmpty();
        });
        manager =
                new DataSourceTransactionManager(
                        new LazyConnectionDataSourceProxy(database.dataSource()));
        assertThatThrownBy(() -> required(() -> post(3)))
                .hasMessageContaining("dataSource() itself");
    }

    @Test
    void aRolledBackTestUndoesSpringsCommits() {
        withBothManagers(() -> {
            var extension = RolledBack.of(database);
            extension.beforeEach(null);
            required(() -> write(1));
            failing(this::required, () -> write(2));
            assertThat(jdbc.queryForList("select id from posting", Integer.class))
                    .containsExactly(1);
            extension.afterEach(null);
            assertThat(committed()).isEmpty();
        });
    }

    @Test
    void aTransactionOnASecondPoolIsReported() {
        try (var pool = new HikariDataSource();
                var log = new LogLines(Database.class)) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            manager = new DataSourceTransactionManager(pool);
            required(() -> post(1));
            assertThat(log.with("another pool of this database")).isNotEmpty();
        }
    }
}
