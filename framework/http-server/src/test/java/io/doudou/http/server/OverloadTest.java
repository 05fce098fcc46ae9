package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;
import static io.doudou.http.server.RunningServer.text;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.figure.Metric;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.overload.LoadShedding;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** Load shedding over sockets, on a clock that the test moves. */
@Timeout(60)
class OverloadTest {

    private static final String LIMIT = "doudou_http_concurrency_limit";
    private static final String ABANDONED = "doudou_http_abandoned_total";

    @AutoClose private final Opened opened = new Opened();
    private final ManualTicker clock = new ManualTicker();
    private final BlockingQueue<CountDownLatch> started = new LinkedBlockingQueue<>();

    /** A request whose handler runs until {@code end} is counted down. */
    private record Running(RawClient client, CountDownLatch end) {}

    private RunningServer server(Settings settings) throws IOException {
        return opened.add(
                RunningServer.of(
                        clock,
                        settings,
                        onGet("/report", this::report),
                        onGet("/other", _ -> text("ok"))));
    }

    private Response report(Request request) throws InterruptedException {
        var end = new CountDownLatch(1);
        started.add(end);
        end.await();
        return text("done");
    }

    private Running begin(RunningServer server) throws Exception {
        return new Running(server.connect().sendGet("/report"), started.take());
    }

    private static void finish(Running request) throws IOException {
        request.end().countDown();
        assertThat(request.client().readResponse().status()).isEqualTo(200);
    }

    private static double metric(RunningServer server, String name) {
        return server.shedding.metrics().stream()
                .filter(each -> each.name().equals(name))
                .mapToDouble(Metric::value)
                .sum();
    }

    @Test
    void aRequestBeyondAFixedLimitIsRefusedBeforeItsHandlerRuns() throws Exception {
        var server = server(Settings.none().with(HttpOptions.CONCURRENCY_ROUTES, "GET /report=1"));
        var first = begin(server);

        var refusal = server.connect().get("/report");

        assertThat(refusal.status()).isEqualTo(503);
        assertThat(refusal.headers()).containsEntry("retry-after", "1").containsKey("x-request-id");
        assertThat(started).isEmpty();
        assertThat(server.connect().get("/other").status()).isEqualTo(200);
        assertThat(metric(server, "doudou_http_shed_total")).isEqualTo(1);
        finish(first);
        finish(begin(server));
    }

    @Test
    void callersThatHangUpInAGrowingQueueBringALimitWhichEndsWithTheLoad() throws Exception {
        var server = server(Settings.none());

        overload(server);

        eventually(() -> metric(server, LIMIT) > 0);
        assertThat(server.connect().get("/other").status()).isEqualTo(200);
        clock.advance(Duration.ofSeconds(2));
        eventually(() -> metric(server, LIMIT) == 0);
        finish(begin(server));
    }

    @Test
    void oneSettingTurnsItOff() throws Exception {
        var route = onGet("/report", this::report);
        var off = Settings.none().with(HttpOptions.LOAD_SHEDDING, false);

        assertThat(LoadShedding.of(off, clock, List.of(route)).gate(route)).isNull();
    }

    /** Two requests arrive for each that is served, until the queue is a second long. */
    private void overload(RunningServer server) throws Exception {
        Queue<Running> queue = new ArrayDeque<>();
        for (int i = 0; i < 80; i++) {
            queue.add(begin(server));
            queue.add(begin(server));
            clock.advance(Duration.ofMillis(25));
            finish(queue.remove());
        }
        for (int i = 1; i <= 40 && metric(server, LIMIT) == 0; i++) {
            clock.advance(Duration.ofMillis(13));
            queue.remove().client().close();
            var left = i;
            eventually(() -> metric(server, ABANDONED) == left);
        }
    }

    @Test
    void aLimitThatCannotHoldIsRefusedAtTheStart() {
        var routes =
                List.of(
                        onGet("/report", this::report),
                        onGet("/feed", this::report).producing(MediaType.ITEMS));
        for (var wrong : List.of("GET /report", "GET /report=0", "GET /nothing=1", "GET /feed=1")) {
            var settings = Settings.none().with(HttpOptions.CONCURRENCY_ROUTES, wrong);

            assertThatThrownBy(() -> LoadShedding.of(settings, clock, routes))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("GDD_HTTP_CONCURRENCY_ROUTES has");
        }
    }
}
