package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.download;
import static io.doudou.http.server.RunningServer.onGet;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.StuckHandler;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Responses end at exactly the right byte: on a connection that is used again, a client takes any
 * extra byte for the beginning of the next response.
 */
class FramingTest {

    private static final int REQUESTS = 300;

    /** Sizes around those at which the server writes responses in another way. */
    private static final int[] SIZES = {
        0, 1, 400, 600, 1023, 32 << 10, (32 << 10) + 1, 256 << 10, (256 << 10) + 1, 300_000
    };

    /** A request and the body that belongs to it. */
    private record TestRequest(String method, String path, int size) {

        static TestRequest random(Random random) {
            var paths = new String[] {"/whole", "/sized", "/open", "/none", "/fault"};
            var method = random.nextInt(5) == 0 ? "HEAD" : "GET";
            return new TestRequest(
                    method,
                    paths[random.nextInt(paths.length)],
                    SIZES[random.nextInt(SIZES.length)]);
        }

        String text() {
            return method + " " + path + "?" + size + " HTTP/1.1\r\nHost: x\r\n\r\n";
        }

        void check(RawClient client) throws IOException {
            var response = method.equals("HEAD") ? client.readHeaders() : client.readResponse();
            switch (path) {
                case "/none" -> assertThat(response.status()).isEqualTo(204);
                case "/fault" -> assertThat(response.status()).isEqualTo(409);
                default -> {
                    assertThat(response.status()).isEqualTo(200);
                    var length = method.equals("HEAD") ? 0 : size;
                    assertThat(response.body()).isEqualTo(new byte[length]);
                }
            }
        }
    }

    private static int size(Request request) {
        return Integer.parseInt(request.query());
    }

    private static InputStream zeros(int count) {
        return new ByteArrayInputStream(new byte[count]);
    }

    private static RunningServer start() throws IOException {
        return RunningServer.of(
                onGet("/whole", r -> Response.of(200, "x/y", new byte[size(r)])),
                onGet("/sized", r -> download(OptionalLong.of(size(r)), zeros(size(r)))),
                onGet("/open", r -> download(OptionalLong.empty(), zeros(size(r)))),
                onGet("/none", r -> Response.of(204, "x/y", new byte[size(r)])),
                onGet(
                        "/fault",
                        r -> {
                            throw new Fault(409, "taken", "The name is taken.");
                        }));
    }

    @Test
    void responsesOfAllKindsAreFramedExactly() throws IOException {
        var random = new Random(7);
        try (var server = start();
                var client = server.connect()) {
            for (int i = 0; i < REQUESTS; i++) {
                var request = TestRequest.random(random);
                client.send(request.text());
                request.check(client);
            }
        }
    }

    @Test
    void responsesToPipelinedRequestsAreFramedExactly() throws IOException {
        var random = new Random(8);
        try (var server = start();
                var client = server.connect()) {
            for (int round = 0; round < REQUESTS / 10; round++) {
                var requests = new ArrayList<TestRequest>();
                var text = new StringBuilder();
                for (int i = 0; i < 10; i++) {
                    requests.add(TestRequest.random(random));
                    text.append(requests.getLast().text());
                }
                client.send(text.toString());
                for (var request : requests) {
                    request.check(client);
                }
            }
        }
    }

    @Test
    void aStreamThatComesAfterItsDeadlineLeavesNoByteOnTheConnection() throws Exception {
        var closed = new CompletableFuture<Boolean>();
        var stuck = new StuckHandler();
        var clock = new ManualTicker();
        var late =
                onGet(
                        "/late",
                        request -> {
                            stuck.respondLate(request);
                            return download(OptionalLong.of(100_000), reportingClose(closed));
                        });
        try (var server = RunningServer.of(clock, Settings.none(), late);
                var client = server.connect()) {
            client.sendGet("/late", "X-Request-Timeout: 50");
            stuck.awaitEntry();
            clock.advance(Duration.ofMillis(51));
            assertThat(client.readResponse().status()).isEqualTo(504);
            closed.orTimeout(1, TimeUnit.MINUTES).join();
            // Twice, because the first response may overtake late bytes from the handler.
            assertThat(client.get("/nowhere").statusLine()).isEqualTo("HTTP/1.1 404 Not Found");
            assertThat(client.get("/nowhere").statusLine()).isEqualTo("HTTP/1.1 404 Not Found");
        }
    }

    private static InputStream reportingClose(CompletableFuture<Boolean> closed) {
        return new ByteArrayInputStream(new byte[100_000]) {
            @Override
            public void close() {
                closed.complete(true);
            }
        };
    }

    @Test
    void aStreamThatHasNothingForAMomentIsNotAtItsEnd() throws IOException {
        var hesitant =
                onGet(
                        "/hesitant",
                        request -> download(OptionalLong.empty(), new Hesitant(zeros(3000))));
        try (var server = RunningServer.of(hesitant);
                var client = server.connect()) {
            assertThat(client.get("/hesitant").body()).isEqualTo(new byte[3000]);
            assertThat(client.get("/hesitant").body()).isEqualTo(new byte[3000]);
        }
    }

    /** Reads 0 bytes now and then, as streams should not. */
    private static final class Hesitant extends InputStream {
        private final InputStream in;
        private boolean hesitates;

        Hesitant(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            return in.read();
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            hesitates = !hesitates;
            return hesitates ? 0 : in.read(into, from, Math.min(length, 1000));
        }
    }
}
