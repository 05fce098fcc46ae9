package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.loop.TestedThreads;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** More CPU-bound handlers than cores, running beside ordinary handlers. */
@Isolated("keeps all cores busy")
@Timeout(120)
class ComputingHandlersTest {

    private static final int COMPUTING = 2 * Runtime.getRuntime().availableProcessors() + 1;

    private final CountDownLatch computing = new CountDownLatch(COMPUTING);
    private final CountDownLatch reply = new CountDownLatch(1);
    private volatile boolean isOver;
    private RunningServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                RunningServer.of(
                        Settings.none(),
                        onGet("/compute", this::compute),
                        onGet("/ask", this::awaitReply),
                        onGet("/quick", request -> Response.noContent()));
    }

    @AfterEach
    void stop() {
        isOver = true;

        server.close();
    }

    private Response compute(Request request) {
        computing.countDown();
        while (!isOver) {
            Thread.onSpinWait();
        }
        return Response.noContent();
    }

    private Response awaitReply(Request request) throws InterruptedException {
        reply.await();
        return Response.noContent();
    }

    @Test
    void otherRequestsAreServedAndBlockedHandlersContinue() throws Exception {
        var waiting = server.connect().sendGet("/ask");
        assertThat(server.connect().get("/quick").status()).isEqualTo(204);
        computeOnAllCores();

        for (int i = 0; i < 20; i++) {
            assertThat(server.connect().get("/quick").status()).isEqualTo(204);
        }
        reply.countDown();
        assertThat(waiting.readResponse().status()).isEqualTo(204);
    }

    private void computeOnAllCores() throws Exception {
        for (int i = 0; i < COMPUTING; i++) {
            server.connect().sendGet("/compute");
        }
        computing.await();
    }

    @Test
    void theLogNamesTheRouteThatComputes() throws Exception {
        try (var log = new LogLines("io.doudou.http.loop.SchedulerWatch")) {
            computeOnAllCores();
            log.await("a handler of /compute");
        }
    }

    @Test
    void theTimeLimitOfAHandlerThatComputesEndsAllTheSame() throws Exception {
        var client = server.connect();
        assertThat(client.get("/compute", "X-Request-Timeout: 100").status()).isEqualTo(504);
        assertThat(client.get("/quick").status()).isEqualTo(204);
    }

    @Test
    void requestsAreRefusedWhenComputingHandlersUseAllAvailableThreads() throws Exception {
        try (var small =
                RunningServer.on(
                        TestedThreads.few(0),
                        onGet("/compute", this::compute),
                        onGet("/quick", request -> Response.noContent()))) {
            eventually(() -> {
                small.connect().sendGet("/compute");
                var status = small.connect().get("/quick", "X-Request-Timeout: 50").status();
                assertThat(status).isIn(204, 504, 503);
                return status == 503;
            });
            isOver = true;
            eventually(() -> small.connect().get("/quick").status() == 204);
        }
    }
}
