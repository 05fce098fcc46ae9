package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;
import io.doudou.stream.progress.ResponseProgress;
import io.doudou.task.Workers;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** When a response that holds a connection is ended, by a clock that the test moves. */
class StalledResponsesTest {

    private final ManualTicker ticker = new ManualTicker();
    @AutoClose private final Workers workers = new Workers(ticker);
    private final StalledResponses stalled =
            new StalledResponses(Duration.ofSeconds(30), workers, ticker);
    private final ResponseProgress response = new ResponseProgress();
    private final List<Fault> ends = new CopyOnWriteArrayList<>();
    @AutoClose private Connection connection;

    @BeforeEach
    void borrow() throws SQLException {
        response.bind();
        connection = stalled.add(DriverManager.getConnection("jdbc:h2:mem:"));
    }

    @AfterEach
    void unbind() {
        ResponseProgress.unbind();
    }

    @Test
    void aPauseEndsItAfterTheLimit() throws Exception {
        waitForClient(29);
        assertThat(ends).isEmpty();

        pass(3);

        assertThat(ends).singleElement().asString().contains("GDD_DB_READER_TIMEOUT");
    }

    @Test
    void progressWithinEachLimitLetsItGoOn() throws Exception {
        for (int i = 0; i < 4; i++) {
            waitForClient(25);
        }

        assertThat(ends).isEmpty();
    }

    @Test
    void aSlowQueryIsNoPauseOfTheClient() throws Exception {
        waitForClient(5);
        response.endWait();
        pass(60);

        assertThat(ends).isEmpty();
    }

    @Test
    void aConnectionThatALibraryHasClosedNoLongerCounts() throws Exception {
        connection.close();
        waitForClient(60);

        assertThat(ends).isEmpty();
    }

    private void waitForClient(int seconds) throws InterruptedException {
        response.beginWait(() -> {}, ends::add);
        pass(seconds);
    }

    private void pass(int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            ticker.awaitSleepers(1);
            ticker.advance(Duration.ofSeconds(1));
        }
        ticker.awaitSleepers(1);
    }
}
