package io.doudou.data.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.doudou.data.Database;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract on database servers. */
@Tag("system")
@ParameterizedClass
@EnumSource(names = {"MARIADB", "POSTGRES"})
class TakeOverServerTest extends TakeOverContract {

    @Test
    void aPoolsFirstStatementEndsAfterTheConnectTimeout() {
        assertThatThrownBy(() -> selectAfterSlowSetUp(1))
                .hasMessageContainingAll("connectionInitSql", "connectTimeout");
        assertThat(selectAfterSlowSetUp(60)).isOne();
    }

    private int selectAfterSlowSetUp(int timeoutSeconds) {
        boolean isPostgres = dialect == Dialect.POSTGRES;
        var slow = new HikariDataSource();
        slow.setJdbcUrl(url + "&connectTimeout=" + timeoutSeconds * (isPostgres ? 1 : 1000));
        slow.setMaximumPoolSize(1);
        slow.setConnectionTimeout(timeoutSeconds * 5000L);
        slow.setConnectionInitSql(isPostgres ? "select pg_sleep(2)" : "do sleep(2)");
        try (var taken = Database.takeOver(slow)) {
            return taken.jooq().selectOne().fetchSingle().value1();
        }
    }
}
