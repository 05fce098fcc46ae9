package io.doudou.http.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;

class OutageLogTest {

    private final ManualTicker ticker = new ManualTicker();
    private final OutageLog outages =
            new OutageLog(System.getLogger(OutageLogTest.class.getName()), ticker);
    @AutoClose private final LogLines log = new LogLines(OutageLogTest.class);

    private void fail(int requests) {
        for (int i = 0; i < requests; i++) {
            outages.failed(
                    "database.unavailable",
                    "request " + i + " failed",
                    new IllegalStateException("no connection"));
        }
    }

    private void count() throws InterruptedException {
        ticker.awaitSleepers(1);
        ticker.advance(Duration.ofSeconds(10));
    }

    @Test
    void anOutageHasOneStackTraceAndThenCountsAndTheNextHasItsOwn() throws Exception {
        fail(143);
        count();

        assertThat(log.await("142 more requests").getThrown()).isNull();
        assertThat(log.with("SEVERE"))
                .containsExactly(
                        "SEVERE request 0 failed with 503 database.unavailable: no connection");

        count();
        count();
        count();
        log.await("no request has failed with 503 database.unavailable for 30 s");
        fail(1);
        assertThat(log.with("SEVERE")).hasSize(2);
    }
}
