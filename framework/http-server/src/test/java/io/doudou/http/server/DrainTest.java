package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.http.HttpOptions;
import io.doudou.http.PausedTicker;
import io.doudou.http.Route;
import io.doudou.http.StuckHandler;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;

class DrainTest {

    private final StuckHandler handler = new StuckHandler();
    private final Route slow = onGet("/slow", handler);
    private final Route hello = onGet("/hello", r -> RunningServer.text("hello"));

    @Test
    void runningRequestsFinish() throws Exception {
        try (var server = RunningServer.of(slow);
                var idle = server.connect();
                var busy = server.connect()) {
            idle.get("/nowhere");
            busy.sendGet("/slow");
            handler.awaitEntry();
            var drained = server.drain(Duration.ofSeconds(10));
            assertThat(idle.isClosedWith408()).isTrue();
            assertThatThrownBy(server::connect).isInstanceOf(IOException.class);
            handler.release(RunningServer.text("done"));
            var response = busy.readResponse();
            assertThat(response.text()).isEqualTo("done");
            assertThat(response.header("connection")).isEqualTo("close");
            assertThat(busy.isClosed()).isTrue();
            assertThat(drained.get()).isTrue();
        }
    }

    @Test
    void aBodyThatCrossesTheGoAwayEndsNoOtherRequest() throws Exception {
        try (var plain = RunningServer.of(slow);
                var client = plain.connectHttp2()) {
            client.get(1, "/slow");
            handler.awaitEntry();
            var drained = plain.drain(Duration.ofSeconds(10));
            client.next(RawHttp2.GOAWAY);

            client.post(3, 0, "/slow").frame(RawHttp2.DATA, 0, 3, "00");
            client.frame(RawHttp2.PING, 0, 0, new byte[8]).next(RawHttp2.PING);
            handler.release(RunningServer.text("done"));

            assertThat(client.next(RawHttp2.DATA).text()).isEqualTo("done");
            assertThat(drained.get()).isTrue();
        }
    }

    @Test
    void aStopWaitsUntilTheClientHasReadItsResponse() throws Exception {
        int size = 4 << 20;
        var large = onGet("/large", _ -> RunningServer.text("x".repeat(size)));
        try (var plain = RunningServer.of(new PausedTicker(), Settings.none(), large)) {
            var client = plain.connectHttp2();
            client.get(1, "/large").next(RawHttp2.HEADERS);
            int read = client.next(RawHttp2.DATA).payload().length;
            var drained = plain.drain(Duration.ofSeconds(30));
            for (var frame = client.next();
                    frame.type() != RawHttp2.GOAWAY;
                    frame = client.next()) {
                read += frame.type() == RawHttp2.DATA ? frame.payload().length : 0;
            }
            while (read < size) {
                client.frame(RawHttp2.WINDOW_UPDATE, 0, 0, "00100000");
                client.frame(RawHttp2.WINDOW_UPDATE, 0, 1, "00100000");
                read += client.next(RawHttp2.DATA).payload().length;
            }

            assertThat(drained.isDone()).isFalse();
            assertThat(client.isClosed()).isTrue();
            client.close();
            assertThat(drained.get()).isTrue();
        }
    }

    @Test
    void drainingSendsGoAway() throws Exception {
        try (var plain = RunningServer.of(slow);
                var client = plain.connectHttp2()) {
            client.get(1, "/slow");
            handler.awaitEntry();
            var drained = plain.drain(Duration.ofSeconds(10));
            assertThat(client.next(RawHttp2.GOAWAY).code()).isZero();
            handler.release(RunningServer.text("done"));
            assertThat(client.next(RawHttp2.DATA).text()).isEqualTo("done");
            assertThat(drained.get()).isTrue();
            assertThat(client.isClosed()).isTrue();
        }
    }

    @Test
    void aConnectionOpenedJustBeforeThePortClosesGetsItsFirstResponse() throws Exception {
        var clock = new PausedTicker();
        try (var server = RunningServer.of(clock, Settings.none(), slow, hello);
                var busy = server.connect()) {
            busy.sendGet("/slow");
            handler.awaitEntry();
            server.server.retire();
            try (var fresh = server.connect();
                    var unused = server.connect()) {
                var drained = server.drain(Duration.ofSeconds(10));
                eventually(() -> isRefused(server));
                assertThat(fresh.get("/hello").text()).isEqualTo("hello");
                clock.resume();
                assertThat(unused.isClosedWith408()).isTrue();
                handler.release(RunningServer.text("done"));
                assertThat(drained.get()).isTrue();
            }
        }
    }

    private static boolean isRefused(RunningServer server) {
        try (var late = server.connect()) {
            return late.socket.isClosed();
        } catch (IOException refused) {
            return true;
        }
    }

    @Test
    void unfinishedHandlersAreInterruptedAfterTheGracePeriod() throws Exception {
        var stuck = onGet("/stuck", handler::respondLate);
        try (var server = RunningServer.of(stuck);
                var client = server.connect()) {
            client.sendGet("/stuck");
            handler.awaitEntry();
            assertThat(server.drain(Duration.ofMillis(50)).get()).isFalse();
            server.server.close();
            handler.awaitInterrupt();
            assertThat(client.isClosed()).isTrue();
        }
    }

    @Test
    void closingTwiceIsHarmless() throws IOException {
        var server = RunningServer.of(slow);
        server.server.close();
        server.server.close();
        server.close();
        server.close();
    }

    @Test
    void aTakenPortIsNamed() throws IOException {
        try (var server = RunningServer.of(slow)) {
            var taken = Settings.none().with(HttpOptions.PORT, server.port());
            var other = new HttpServer(server.engine, taken, Ticker.system(), server.parts);
            assertThatThrownBy(other::start)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("" + server.port());
            other.close();
        }
    }

    @Test
    void fiveThousandIdleConnectionsDoNotDisturbOtherClients() throws IOException {
        var idle = new ArrayList<RawClient>();
        try (var server = RunningServer.of(new PausedTicker(), Settings.none(), hello)) {
            for (int i = 0; i < 5000; i++) {
                idle.add(server.connect());
            }
            assertThat(idle.getFirst().get("/hello").text()).isEqualTo("hello");
            assertThat(idle.getLast().get("/hello").text()).isEqualTo("hello");
        }
    }

    @Test
    void connectionsAboveTheLimitAreClosed() throws IOException {
        var settings = Settings.none().with(HttpOptions.CONNECTIONS_MAX, 2);

        try (var server = RunningServer.of(settings, hello)) {
            var closed = 0;
            for (int i = 0; i < 20; i++) {
                closed += responds(server.connect()) ? 0 : 1;
            }
            assertThat(closed).isGreaterThan(10);
        }
    }

    private static boolean responds(RawClient client) {
        try {
            return client.get("/hello").status() == 200;
        } catch (IOException closed) {
            return false;
        }
    }
}
