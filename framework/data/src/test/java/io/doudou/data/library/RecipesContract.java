package io.doudou.data.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.SpanRecorder;
import io.doudou.data.Database;
import io.doudou.data.MyBatisPlugin;
import io.doudou.data.SpringListener;
import io.doudou.data.outbox.Outbox;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

/**
 * The recipes of docs/guides/data-libraries.md store a row and an event together, and are traced.
 */
abstract class RecipesContract extends Clinic {

    @AutoClose private final Broker broker = Broker.inMemory(Ticker.system(), new Random(7));
    private final BlockingQueue<String> received =
            Messaging.received(broker, "pets", SubscriptionOptions.defaults());
    private final List<String> spans = new ArrayList<>();
    private Outbox outbox;

    @BeforeEach
    void openOutbox() {
        var thread = Thread.currentThread();
        database.recordSpans((name, _) -> {
            if (Thread.currentThread().equals(thread)) {
                spans.add(name);
            }
            return new SpanRecorder.Span() {
                @Override
                public void failed(Throwable failure) {}

                @Override
                public void close() {}
            };
        });
        outbox = Outbox.of(database, broker);
        // Waits for the outbox's tables.
        outbox.publish("start", Message.of(""));
    }

    @AfterEach
    void closeOutbox() {
        outbox.close();
    }

    @Test
    void hibernateSharesTheTransaction() throws InterruptedException {
        assertAtomic(this::withHibernate);
    }

    private void withHibernate(long id, Message event) {
        // region: hibernate
        var configuration =
                new HibernatePersistenceConfiguration("clinic")
                        .managedClass(Pet.class)
                        .property("jakarta.persistence.nonJtaDataSource", database.dataSource());
        try (var sessions = configuration.createEntityManagerFactory()) { // one for the program
            database.transaction(() -> {
                sessions.inTransaction(session -> session.persist(new Pet(id)));
                outbox.publish("pets", event);
            });
        }
        // endregion
    }

    @Test
    void myBatisSharesTheTransaction() throws InterruptedException {
        assertAtomic(this::withMyBatis);
    }

    private void withMyBatis(long id, Message event) {
        // region: mybatis
        var environment =
                new Environment("clinic", new JdbcTransactionFactory(), database.dataSource());
        var sessions = new SqlSessionFactoryBuilder().build(new Configuration(environment));
        sessions.getConfiguration().addMapper(PetMapper.class);
        sessions.getConfiguration().addInterceptor(new MyBatisPlugin());

        try (var session = sessions.openSession()) {
            session.getMapper(PetMapper.class).add(id);
            outbox.publish("pets", event);
            session.commit();
        }
        // endregion
    }

    @Test
    void jdbiSharesTheTransaction() throws InterruptedException {
        assertAtomic(this::withJdbi);
    }

    private void withJdbi(long id, Message event) {
        // region: jdbi
        var jdbi = Jdbi.create(database.dataSource());
        jdbi.useTransaction(handle -> {
            handle.execute("insert into pet values (?)", id);
            outbox.publish("pets", event);
        });
        // endregion
    }

    @Test
    void springSharesTheTransaction() throws InterruptedException {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getBeanFactory().registerSingleton("database", database);
            context.getBeanFactory().registerSingleton("outbox", outbox);
            context.register(Beans.class, Pets.class);
            context.refresh();
            assertAtomic(context.getBean(Pets.class)::add);
            var template =
                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            failing(
                    work -> template.executeWithoutResult(_ -> work.run()),
                    () -> outbox.publish("pets", event("undone", "k")));
            outbox.publish("pets", event("last", "k"));
            assertThat(received.poll(1, TimeUnit.MINUTES)).isEqualTo("last");
        }
    }

    private void assertAtomic(Recipe recipe) throws InterruptedException {
        assertThatThrownBy(() -> recipe.store(1, event("refused", "k".repeat(2000))))
                .hasMessageContaining("the key of a message");
        recipe.store(2, event("stored", "k"));
        assertThat(committed()).containsExactly(2);
        assertThat(received.poll(1, TimeUnit.MINUTES)).isEqualTo("stored");
        assertThat(spans).filteredOn("insert pet"::equals).hasSize(2);
    }

    private static Message event(String text, String key) {
        return Message.of(text).with(Message.KEY, key);
    }

    private interface Recipe {
        void store(long id, Message event);
    }

    @EnableTransactionManagement
    static class Beans {
        // region: beans
        @Bean
        DataSource dataSource(Database database) {
            return database.dataSource();
        }

        @Bean
        PlatformTransactionManager transactionManager(Database database) {
            var manager = new DataSourceTransactionManager(database.dataSource());
            manager.addListener(SpringListener.of(database));
            return manager;
        }
        // endregion
    }

    @Component
    static class Pets {
        private final JdbcTemplate jdbcTemplate;
        private final Outbox outbox;

        Pets(DataSource source, Outbox outbox) {
            this.jdbcTemplate = new JdbcTemplate(source);
            this.outbox = outbox;
        }

        // region: spring
        @Transactional
        public void add(long id, Message event) {
            jdbcTemplate.update("insert into pet values (?)", id);
            outbox.publish("pets", event);
        }
        // endregion
    }
}
