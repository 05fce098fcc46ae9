package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.StuckHandler;
import io.doudou.http.Zeros;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/**
 * A response waits for a slow reader, unless the server runs short or the operator sets a limit.
 */
@Isolated("reads a logger that all tests share")
class PatientServerTest {

    /** More than the socket buffers of both sides hold. */
    private static final int LARGE = 16 << 20;

    private final ManualTicker clock = new ManualTicker();
    private final Semaphore entered = new Semaphore(0);
    private final LongAdder produced = new LongAdder();

    @AutoClose private final LogLines log = new LogLines(LimitLog.class);
    @AutoClose private RunningServer server;

    /** The short limit makes the server check its connections often. */
    private void start(Settings settings) throws IOException {
        server =
                RunningServer.of(
                        clock,
                        settings.with(HttpOptions.HEADER_TIMEOUT, Duration.ofMillis(100)),
                        onGet("/stream", _ -> new Zeros(LARGE, produced).download()),
                        onGet("/whole", _ -> Response.of(200, "x/y", new byte[LARGE])),
                        onGet("/stuck", this::stick));
    }

    private Response stick(Request request) throws InterruptedException {
        entered.release();
        return new StuckHandler().handle(request);
    }

    /** Returns when the server has seen ten minutes pass, one by one. */
    private void passTenMinutes() throws IOException {
        for (int i = 0; i < 10; i++) {
            try (var witness = server.connect()) {
                witness.sendGet("/stuck");
                entered.acquireUninterruptibly();
                clock.advance(Duration.ofSeconds(61));
                assertThat(witness.readResponse().text())
                        .contains("The request timed out (GDD_HTTP_REQUEST_TIMEOUT).");
            }
        }
    }

    /** The kernel takes bytes for a while, although the client reads none. */
    private void passTenSilentMinutes() throws IOException {
        for (long before = -1; before != produced.sum(); ) {
            before = produced.sum();
            passTenMinutes();
        }
    }

    private void passTimeUntilLogged(String text) {
        eventually(() -> {
            clock.advance(Duration.ofSeconds(16));
            return !log.with(text).isEmpty();
        });
    }

    @Test
    void aReaderMayBeSilentForLong() throws IOException {
        start(Settings.none());
        var http1 = server.connect().sendGet("/stream");
        var http2 = server.connectHttp2().get(1, "/stream");
        http1.readHeaders();
        http2.next(RawHttp2.HEADERS);

        passTenSilentMinutes();

        assertThat(http1.in().readNBytes(LARGE).length).isEqualTo(LARGE);
        http2.frame(RawHttp2.WINDOW_UPDATE, 0, 0, "10000000");
        http2.frame(RawHttp2.WINDOW_UPDATE, 0, 1, "10000000");
        for (var bytes = 0; bytes < LARGE; ) {
            bytes += http2.next(RawHttp2.DATA).payload().length;
        }
    }

    @Test
    void aClientThatReadsNothingLocksNoOtherOut() throws Exception {
        start(Settings.none().with(HttpOptions.MEMORY_BYTES_MAX, 3L * LARGE / 2));
        assertThat(server.connect().sendGet("/whole").readHeaders().status()).isEqualTo(200);
        assertThat(server.connect().get("/whole").status()).isEqualTo(503);

        passTimeUntilLogged("GDD_HTTP_MEMORY_BYTES_MAX");

        eventually(() -> server.connect().get("/whole").status() == 200);
    }

    @Test
    void theLogNamesTheOperatorsLimit() throws Exception {
        start(Settings.none().with(HttpOptions.WRITE_TIMEOUT, Duration.ofSeconds(15)));
        var client = server.connectHttp2().get(1, "/stream");
        client.next(RawHttp2.HEADERS);

        passTimeUntilLogged("raise GDD_WRITE_TIMEOUT");

        client.next(RawHttp2.RST_STREAM);
    }
}
