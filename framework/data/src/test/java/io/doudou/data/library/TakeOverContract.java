package io.doudou.data.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.doudou.data.Database;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** A DataSource that is taken over keeps its settings, and no code bypasses it unnoticed. */
abstract class TakeOverContract extends Clinic {

    @AutoClose private final HikariDataSource pool = new HikariDataSource();

    @Test
    void aPoolIsReplacedAndClosed() {
        // region: takeover
        var hikari = new HikariDataSource();
        hikari.setJdbcUrl(url);
        hikari.setMaximumPoolSize(4);
        var database = Database.takeOver(hikari);
        // endregion
        use(database);
        assertThatThrownBy(hikari::getConnection).hasMessageContaining("has been closed");
        assertThatThrownBy(() -> Database.takeOver(hikari))
                .hasMessageContaining("share one Database");
        failing(
                this::ours,
                () -> {
                    post(1);
                    addPet(2);
                });
        ours(() -> {
            addPet(3);
            assertThatThrownBy(() -> addPet(3)).isInstanceOf(DuplicateKeyException.class);
            post(4);
        });
        assertThat(committed()).containsExactly(3, 4);
    }

    @Test
    void aRunningPoolKeepsItsSettings() throws SQLException {
        boolean isPostgres = dialect == Dialect.POSTGRES;
        var set = isPostgres ? "set app.tenant = " : "set @tenant = ";
        var get = isPostgres ? "show app.tenant" : "select @tenant";
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(1);
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        pool.setConnectionInitSql(set + "'a'");
        pool.addDataSourceProperty("socketTimeout", isPostgres ? 77 : 77_000);
        try (var _ = pool.getConnection()) {
            assertThatThrownBy(() -> Database.takeOver(pool)).hasMessageContaining("is using it");
        }
        use(Database.takeOver(pool));
        if (isPostgres) {
            ours(() -> jdbc.execute(set + "'b'"));
        }
        assertThat(jdbc.queryForObject(get, String.class)).isEqualTo("a");
        try (var connection = database.dataSource().getConnection()) {
            assertThat(connection.getTransactionIsolation())
                    .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
            assertThat(connection.getNetworkTimeout())
                    .isEqualTo(dialect == Dialect.H2 ? 0 : 77_000);
        }
    }

    @Test
    void aDriversSourceIsPooledAndSpringMustNotBypassThat() {
        var driver = new DriverManagerDataSource(url);
        use(Database.takeOver(driver));
        failing(this::ours, () -> addPet(1));
        post(2);
        var bypass = new TransactionTemplate(new DataSourceTransactionManager(driver));
        assertThatThrownBy(() -> bypass.executeWithoutResult(_ -> post(3)))
                .hasMessageContaining("dataSource() itself");
        assertThat(committed()).containsExactly(2);
    }

    @Test
    void otherSourcesAreRefused() {
        pool.setJdbcUrl(url);
        for (var source :
                List.of(
                        database.dataSource(),
                        new LazyConnectionDataSourceProxy(database.dataSource()),
                        new IsolationLevelDataSourceRouter())) {
            assertThatThrownBy(() -> Database.takeOver(source))
                    .hasMessageContaining("pass a HikariDataSource");
        }
        pool.setAutoCommit(false);
        assertThatThrownBy(() -> Database.takeOver(pool)).hasMessageContaining("autoCommit=false");
        assertThat(pool.isClosed()).isFalse();
    }

    private void use(Database taken) {
        database.close();
        database = taken;
        jdbc = new JdbcTemplate(taken.dataSource());
    }
}
