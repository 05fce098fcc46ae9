package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.util.DriverDataSource;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.FutureTask;

/** The pool never slows down its attempts to reach a database that is down. */
class RetryingConnectorTest {

    private final ManualTicker ticker = new ManualTicker();

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb", "mysql"})
    void aDatabaseThatIsDownIsTriedAtAConstantInterval(String driver) throws Exception {
        var connector = to("jdbc:%s://127.0.0.1:%d/shop".formatted(driver, FreePort.find()));
        var connecting = new FutureTask<>(connector::getConnection);
        Thread.ofPlatform().daemon().start(connecting);
        for (int attempt = 0; attempt < 10; attempt++) {
            ticker.awaitSleepers(1);
            var before = connector.outage();
            ticker.advance(RetryingConnector.RETRY_INTERVAL);
            eventually(() -> !connector.outage().equals(before));
        }
        ticker.awaitSleepers(1);
        connector.stop();
        ticker.advance(RetryingConnector.RETRY_INTERVAL);

        assertThatThrownBy(() -> Bounded.result(connecting)).hasCauseInstanceOf(SQLException.class);
        assertThat(connector.outage()).isEmpty();
    }

    @Tag("system")
    @Test
    void aRefusedLoginIsLeftToThePool() {
        var connector = to(Databases.create(Dialect.POSTGRES).replace("=postgres", "=stranger"));
        assertThatThrownBy(connector::getConnection).hasMessageContaining("stranger");
    }

    private RetryingConnector to(String url) {
        var driver = new DriverDataSource(url, null, new Properties(), null, null);
        return new RetryingConnector(driver, driver::getConnection, ticker);
    }
}
