package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.inbound.LoopClock;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/** Tests when a caller's deadline expires. */
class TimeLimitsTest {

    private static RunningServer server;

    @BeforeAll
    static void start() throws IOException {
        server = RunningServer.of(onGet("/wait", TimeLimitsTest::waitForEver));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Response waitForEver(Request request) throws InterruptedException {
        new CountDownLatch(1).await();
        return Response.noContent();
    }

    @Test
    void aLimitBeginsWithTheRequestHoweverLongTheLoopWasIdle() {
        var time = new AtomicLong();
        var clock = new LoopClock(new AtomicTicker(time), reminder -> {});
        time.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(clock.nanos()).isEqualTo(time.get());
    }

    @Test
    void aShortLimitEndsWhenItIsDueAndNeverBefore() throws IOException {
        var limit = Duration.ofMillis(20);
        var calls = 20;
        try (var client = server.connect()) {
            var begin = System.nanoTime();
            for (int i = 0; i < calls; i++) {
                var sent = System.nanoTime();
                var answer =
                        client.send(
                                        "GET /wait HTTP/1.1\r\nHost: x\r\nX-Request-Timeout: "
                                                + limit.toMillis()
                                                + "\r\n\r\n")
                                .answer();
                assertThat(answer.status()).isEqualTo(504);
                assertThat(System.nanoTime() - sent).isGreaterThanOrEqualTo(limit.toNanos());
            }
            // With only the periodic check, twice a second, this would take twice as long.
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                    .isLessThan(Duration.ofSeconds(5));
        }
    }

    /** A clock that only the test advances. */
    private record AtomicTicker(AtomicLong time) implements Ticker {
        @Override
        public long nanos() {
            return time.get();
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos());
        }

        @Override
        public void sleep(Duration duration) {
            time.addAndGet(duration.toNanos());
        }
    }
}
