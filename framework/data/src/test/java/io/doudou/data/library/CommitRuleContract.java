package io.doudou.data.library;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.MyBatisPlugin;
import io.doudou.data.SpringListener;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.transaction.PostingDao;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.jooq.DSLContext;
import org.jooq.Query;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.sql.DataSource;

/** A combination that could lose or keep a write by mistake is made safe, refused or reported. */
abstract class CommitRuleContract extends Clinic {

    @AutoClose private final LogLines log = new LogLines(Database.class);

    @Test
    void aDecoratedLazyProxyLetsNoWriteCommitAlone() {
        useDefaults("0.3.0");
        var source = lazy();
        var spring = spring(source);
        for (var write :
                List.<Runnable>of(() -> post(1), () -> addPet(1), () -> ours(() -> post(1)))) {
            assertThatThrownBy(() -> spring.around(write)).hasMessageContaining("a lazy proxy");
        }
        spring.around(() -> {
            assertThat(PostingDao.of(database).get(1L)).isEmpty();
            new JdbcTemplate(source).update("insert into pet values (2)");
        });
        assertThat(committed()).containsExactly(2);
        assertNothingIsBorrowed();
    }

    @Test
    void aPlainDecoratorJoinsAndItsListenersMayWrite() {
        var spring = spring(new DelegatingDataSource(database.dataSource()));
        var listener =
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        post(3);
                    }
                };
        failing(spring, () -> post(1));
        spring.around(() -> {
            post(2);
            TransactionSynchronizationManager.registerSynchronization(listener);
            database.afterCommit(() -> failing(spring, () -> post(4)));
        });
        assertThat(committed()).containsExactly(2, 3);
    }

    @Test
    void aDecoratorMayBeUsedInTheTransactionOfAnotherDatabase() {
        var decorated = new JdbcTemplate(new DelegatingDataSource(database.dataSource()));
        spring(new DriverManagerDataSource(Databases.create(Dialect.H2)))
                .around(() -> {
                    decorated.update("insert into pet values (1)");
                    post(2);
                });
        assertThat(committed()).containsExactly(1, 2);
    }

    @Test
    void theListenerStatesATransactionBehindAnyNumberOfDecorators() {
        var source = database.dataSource();
        for (int i = 0; i < 100; i++) {
            source = new DelegatingDataSource(source);
        }
        var manager = new DataSourceTransactionManager(source);
        manager.addListener(SpringListener.of(database));
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        failing(
                boundary(template),
                () -> {
                    post(1);
                    boundary(template).around(() -> post(2));
                });
        assertThat(committed()).containsExactly(2);
    }

    @Test
    void aTransactionInAJavaMigrationIsAtomic() {
        for (var source : List.of(database.dataSource(), database.independentDataSource())) {
            var flyway =
                    Flyway.configure()
                            .dataSource(source)
                            .locations("none")
                            .table("history")
                            .baselineOnMigrate(true)
                            .javaMigrations(new V2__Backfill())
                            .load();
            assertThat(flyway.migrate().migrationsExecuted).isOne();
            assertThat(committed()).isEmpty();
            jdbc.execute("drop table history");
        }
    }

    @Test
    void noCommentHidesACommit() {
        for (var comment :
                List.of("/* a /* b */ c */", dialect == Dialect.H2 ? "// done\n" : "-- done\n")) {
            assertThatThrownBy(() ->
                            ours(() -> {
                                post(1);
                                jdbc.execute(comment + "commit");
                            }))
                    .hasMessageContaining("SQL must not begin or end");
        }
        assertThat(committed()).isEmpty();
    }

    @Test
    void aReturnedTransactionThatASessionUndoesIsReported() {
        inUncommittedSession(myBatis());
        assertThat(warnings())
                .contains("has returned, but is now rolled back", "only with its first statement");
        assertThatThrownBy(() -> inUncommittedSession(myBatis(new MyBatisPlugin())))
                .hasMessageContaining("without commit() or rollback()");
        assertThat(committed()).isEmpty();
        assertNothingIsBorrowed();
    }

    @Test
    void rollingBackAnEventIsNoMistake() {
        try (var broker = Broker.inMemory(Ticker.system(), new Random(7));
                var outbox = Outbox.of(database, broker)) {
            outbox.publish("start", Message.of(""));
            try (var session = myBatis(new MyBatisPlugin()).openSession()) {
                outbox.publish("pets", Message.of(""));
                session.rollback();
            }
        }
        assertThat(warnings()).doesNotContain("has returned");
    }

    private void inUncommittedSession(SqlSessionFactory sessions) {
        try (var session = sessions.openSession()) {
            session.getMapper(PetMapper.class).count();
            ours(() -> {
                session.getMapper(PetMapper.class).add(1);
                post(2);
            });
        }
    }

    @Test
    void aSessionWithThePluginCoversWritesBeforeItsFirstStatement() {
        try (var session = myBatis(new MyBatisPlugin()).openSession()) {
            post(1);
            session.rollback();
            post(2);
            session.commit();
        }
        assertThat(committed()).containsExactly(2);
    }

    @Test
    void aRollbackAfterOnlyReadingCountsOrIsReported() {
        useDefaults("0.3.0");
        assertThatThrownBy(() -> ours(() -> readAndRollBack(myBatis(new MyBatisPlugin()))))
                .hasMessageContaining("a library rolled back");
        assertThat(committed()).isEmpty();
        ours(() -> readAndRollBack(myBatis()));
        assertThat(warnings()).contains("after only reading");
    }

    private void readAndRollBack(SqlSessionFactory sessions) {
        try (var session = sessions.openSession()) {
            session.getMapper(PetMapper.class).count();
            post(1);
            session.rollback();
        }
    }

    @Test
    void anEntityThatHibernateNeverWritesFailsTheTransaction() {
        var sessions = hibernate();
        assertThatThrownBy(() ->
                        ours(() -> {
                            sessions.inSession(session -> session.persist(new Pet(1)));
                            post(2);
                        }))
                .hasMessageContaining("use inTransaction");
        ours(() ->
                sessions.inSession(session -> {
                    session.persist(new Pet(3));
                    session.beginTransaction().commit();
                }));
        assertThat(committed()).containsExactly(3);
    }

    @Test
    void aBatchWithAutoCommitIsRefusedOnlyInATransaction() {
        useDefaults("0.3.0");
        try (var session = myBatis(new MyBatisPlugin()).openSession(ExecutorType.BATCH, true)) {
            var pets = session.getMapper(PetMapper.class);
            assertThatThrownBy(() -> ours(() -> pets.add(1)))
                    .hasMessageContaining("a batch with auto-commit");
            pets.add(2);
            session.commit();
        }
        assertThat(committed()).containsExactly(2);
    }

    @Test
    void anEntityThatOutlivesARollbackIsReported() {
        hibernate().inSession(session -> failing(this::ours, () -> session.persist(new Pet(1))));
        assertThat(warnings()).contains("may still write it");
    }

    @Test
    void anEntityThatJpaDropsAfterSpringsCommitIsReported() {
        var spring = boundary(new TransactionTemplate(new JpaTransactionManager(hibernate())));
        var entities = SharedEntityManagerCreator.createSharedEntityManager(hibernate());
        var listener =
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        entities.persist(new Pet(2));
                    }
                };
        spring.around(() -> entities.persist(new Pet(1)));
        assertThat(warnings()).doesNotContain("JPA drops");
        spring.around(() -> TransactionSynchronizationManager.registerSynchronization(listener));
        assertThat(warnings()).contains("JPA drops");
        assertThat(committed()).containsExactly(1);
    }

    @Test
    void aSessionThatOutlivesItsThreadIsReportedWithoutGarbageCollection() throws Exception {
        try (var session = myBatis().openSession()) {
            var work =
                    new FutureTask<>(
                            () -> {
                                session.getMapper(PetMapper.class).add(1);
                                post(2);
                            },
                            true);
            Thread.startVirtualThread(work);
            work.get(1, TimeUnit.MINUTES);
            eventually(() -> database.workers().toString().contains("still open"));
            session.commit();
        }
        assertThat(committed()).containsExactly(1, 2);
    }

    @Test
    void springsSettingsThatDoNotApplyAreReported() {
        useDefaults("0.3.0");
        var template =
                new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        boundary(template).around(() -> ours(() -> post(1)));
        assertThat(warnings()).isEmpty();
        ours(() -> boundary(template).around(() -> post(2)));
        postAfterTimeout();
        assertThat(warnings()).contains("NOT_SUPPORTED or NEVER", "outlasted its timeout");
        assertThat(committed()).containsExactly(1, 2, 3);
    }

    private void postAfterTimeout() {
        spring(database.dataSource())
                .around(() -> {
                    var holder =
                            (ConnectionHolder)
                                    TransactionSynchronizationManager.getResource(
                                            database.dataSource());
                    holder.setTimeoutInSeconds(-60);
                    post(3);
                });
    }

    @Test
    void newProjectsRefuseUnclearTransactions() {
        useDefaults("0.4.0");
        assertThatThrownBy(() -> ours(() -> readAndRollBack(myBatis())))
                .hasMessageContaining("add MyBatisPlugin");
        assertThatThrownBy(this::postAfterTimeout).hasStackTraceContaining("outlasted its timeout");
        assertThatThrownBy(() -> spring(lazy()).around(() -> PostingDao.of(database).get(1L)))
                .hasMessageContaining("a lazy proxy");
        assertThat(committed()).isEmpty();
    }

    private void useDefaults(String release) {
        database.close();
        database = Databases.withDefaults(release, url);
        jdbc = new JdbcTemplate(database.dataSource());
    }

    @Test
    void aSecondManagerCannotEndTheTransactionOfJpa() {
        useDefaults("0.4.0");
        for (boolean listens : List.of(true, false)) {
            var outer = jpaManager();
            var inner = new DataSourceTransactionManager(database.dataSource());
            if (listens) {
                outer.addListener(SpringListener.of(database));
                inner.addListener(SpringListener.of(database));
            }
            var second = boundary(new TransactionTemplate(inner));
            failing(
                    boundary(new TransactionTemplate(outer)),
                    () -> {
                        post(1);
                        assertThatThrownBy(() -> second.around(() -> addPet(2)))
                                .hasStackTraceContaining("use one transaction manager");
                    });
        }
        assertThat(committed()).isEmpty();
        assertNothingIsBorrowed();
    }

    @Test
    void anEntityThatAReadOnlyTransactionDropsTakesTheOtherWritesWithIt() {
        useDefaults("0.4.0");
        var template = new TransactionTemplate(jpaManager());
        template.setReadOnly(true);
        var entities = SharedEntityManagerCreator.createSharedEntityManager(hibernate());
        Runnable persist = () -> entities.persist(new Pet(1));
        assertThatThrownBy(() -> boundary(template).around(() -> ours(persist)))
                .hasStackTraceContaining("never flushed");
        assertThatThrownBy(() -> ours(() -> persistManually(2, _ -> post(3))))
                .hasMessageContaining("never flushed");
        assertThatThrownBy(() -> persistManually(4, _ -> post(5)))
                .hasStackTraceContaining("never flushed");
        assertThat(committed()).isEmpty();
        assertNothingIsBorrowed();
    }

    @Test
    void manualFlushingWorksInATransactionAndAcrossThoseOfHibernateAlone() {
        useDefaults("0.4.0");
        ours(() -> persistManually(1, Session::flush));
        ours(() -> failing(this::ours, () -> persistManually(2, _ -> {})));
        try (var session = hibernate().openSession()) {
            session.setHibernateFlushMode(FlushMode.MANUAL);
            session.inTransaction(_ -> session.persist(new Pet(3)));
            session.inTransaction(_ -> session.flush());
        }
        assertThat(committed()).containsExactly(1, 3);
    }

    private void persistManually(long id, Consumer<Session> then) {
        hibernate()
                .inTransaction(session -> {
                    session.setHibernateFlushMode(FlushMode.MANUAL);
                    session.persist(new Pet(id));
                    then.accept(session);
                });
    }

    @Test
    void aBatchFromBeforeATransactionTakesNoWriteOfIt() {
        useDefaults("0.3.0");
        batchAround(this::ours, 1);
        assertThat(warnings()).contains("put the batch inside");
        useDefaults("0.4.0");
        assertThatThrownBy(() -> batchAround(this::ours, 2))
                .hasStackTraceContaining("put the batch inside");
        ours(() -> batchAround(Runnable::run, 3));
        assertThat(committed()).containsExactly(1, 3);
    }

    private void batchAround(Boundary boundary, long id) {
        database.jooq().batched(batch -> boundary.around(() -> insert(batch.dsl(), id).execute()));
    }

    @Test
    void anAsynchronousWriteIsRefusedWhereItCannotJoin() {
        useDefaults("0.4.0");
        var jooq = database.jooq();
        assertThatThrownBy(() -> ours(() -> await(insert(jooq, 1).executeAsync())))
                .hasMessageContaining("call execute()");
        ours(() -> await(jooq.selectOne().fetchAsync()));
        jooq.transaction(own -> await(insert(own.dsl(), 2).executeAsync()));
        await(insert(jooq, 3).executeAsync());
        assertThat(committed()).containsExactly(2, 3);
    }

    private static Query insert(DSLContext jooq, long id) {
        return jooq.query("insert into pet values (?)", id);
    }

    private static void await(CompletionStage<?> stage) {
        stage.toCompletableFuture().join();
    }

    @Test
    void anUnwrappedConnectionCommitsNothingInATransaction() {
        useDefaults("0.4.0");
        failing(
                this::ours,
                () -> {
                    post(1);
                    database.jdbc(connection -> {
                        connection.unwrap(Connection.class).commit();
                        return 0;
                    });
                });
        assertThat(committed()).isEmpty();
    }

    @Test
    void aBatchThatMyBatisNeverSendsFailsTheTransactionWithoutThePlugin() {
        useDefaults("0.4.0");
        assertThatThrownBy(() -> ours(() -> addInBatch(1, _ -> post(2))))
                .hasMessageContaining("never sent a batch");
        ours(() -> addInBatch(3, SqlSession::commit));
        assertThat(committed()).containsExactly(3);
    }

    private void addInBatch(long id, Consumer<SqlSession> then) {
        try (var session = myBatis().openSession(ExecutorType.BATCH, true)) {
            session.getMapper(PetMapper.class).add(id);
            then.accept(session);
        }
    }

    @Test
    void aSavepointInSqlUndoesTheActionsAfterIt() {
        var ran = new ArrayList<String>();
        ours(() -> {
            database.afterCommit(() -> ran.add("before"));
            jdbc.execute("savepoint a");
            database.afterCommit(() -> ran.add("undone"));
            jdbc.execute("savepoint b");
            database.jooq().execute("ROLLBACK TO SAVEPOINT A /* not b */");
            database.afterCommit(() -> ran.add("after"));
        });
        assertThat(ran).containsExactly("before", "after");
    }

    @Test
    void anErrorOfAnActionDoesNotFailTheCommittedTransaction() {
        ours(() -> {
            post(1);
            database.afterCommit(() -> {
                throw new AssertionError("planted");
            });
            database.afterCommit(() -> post(2));
        });
        assertThat(committed()).containsExactly(1, 2);
    }

    /** As Spring Boot sets it up. */
    private JpaTransactionManager jpaManager() {
        var manager = new JpaTransactionManager(hibernate());
        manager.setJpaDialect(new HibernateJpaDialect());
        manager.setDataSource(database.dataSource());
        return manager;
    }

    @Test
    void jdbcTemplateJoinsEachTransactionWhereSpringHasNone() {
        var template =
                new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
        boundary(template)
                .around(() -> {
                    ours(() -> addPet(1));
                    addPet(2);
                    failing(this::ours, () -> addPet(3));
                    ours(() -> addPet(4));
                    addPet(5);
                });
        assertThat(committed()).containsExactly(1, 2, 4, 5);
        assertNothingIsBorrowed();
    }

    private DataSource lazy() {
        return new DelegatingDataSource(new LazyConnectionDataSourceProxy(database.dataSource()));
    }

    private static Boundary spring(DataSource source) {
        return boundary(new TransactionTemplate(new DataSourceTransactionManager(source)));
    }

    private static Boundary boundary(TransactionTemplate template) {
        return work -> template.executeWithoutResult(_ -> work.run());
    }

    /** Other tests log at the same time. */
    private String warnings() {
        return String.join(
                "\n",
                log.records().stream()
                        .filter(line -> line.getLongThreadID() == Thread.currentThread().threadId())
                        .map(line -> line.getMessage())
                        .toList());
    }

    private final class V2__Backfill extends BaseJavaMigration {
        @Override
        public void migrate(Context context) {
            failing(CommitRuleContract.this::ours, () -> addPet(1));
        }
    }
}
