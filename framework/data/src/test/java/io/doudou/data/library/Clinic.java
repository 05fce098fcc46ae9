package io.doudou.data.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.figure.Metric;

import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.hibernate.SessionFactory;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import java.util.List;

/** A database with one table for libraries, and one for a DAO. */
abstract class Clinic {

    @Parameter Dialect dialect;

    @AutoClose Database database;
    private SessionFactory hibernate;
    String url;
    JdbcTemplate jdbc;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        Tables.update(database, Posting.class);
        jdbc = new JdbcTemplate(database.dataSource());
        jdbc.execute("create table pet (id bigint primary key)");
    }

    @AfterEach
    void closeHibernate() {
        if (hibernate != null) {
            hibernate.close();
        }
    }

    SessionFactory hibernate() {
        if (hibernate == null) {
            hibernate = configuration(Pet.class).createEntityManagerFactory();
        }
        return hibernate;
    }

    HibernatePersistenceConfiguration configuration(Class<?> entity) {
        return new HibernatePersistenceConfiguration("clinic")
                .managedClass(entity)
                .property("jakarta.persistence.nonJtaDataSource", database.dataSource());
    }

    SqlSessionFactory myBatis(Interceptor... plugins) {
        var configuration =
                new Configuration(
                        new Environment("", new JdbcTransactionFactory(), database.dataSource()));
        configuration.addMapper(PetMapper.class);
        List.of(plugins).forEach(configuration::addInterceptor);
        return new SqlSessionFactoryBuilder().build(configuration);
    }

    void post(long id) {
        PostingDao.of(database).insert(new Posting(id, 0));
    }

    void addPet(long id) {
        jdbc.update("insert into pet values (?)", id);
    }

    /** The ids in both tables, as a connection outside the pool sees them. */
    List<Integer> committed() {
        return new JdbcTemplate(new DriverManagerDataSource(url))
                .queryForList(
                        "select id from pet union all select id from posting order by id",
                        Integer.class);
    }

    void assertNothingIsBorrowed() {
        assertThat(borrowed()).isZero();
    }

    double borrowed() {
        return database.metrics().stream()
                .filter(metric -> metric.labels().containsValue("active"))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow();
    }

    /** Runs work in a transaction that then fails. */
    static void failing(Boundary transaction, Runnable work) {
        var planted = new IllegalStateException("planted");
        assertThatThrownBy(() ->
                        transaction.around(() -> {
                            work.run();
                            throw planted;
                        }))
                .isSameAs(planted);
    }

    void ours(Runnable work) {
        database.transaction(work::run);
    }

    /** One way to run work in a transaction. */
    interface Boundary {
        void around(Runnable work);
    }
}
