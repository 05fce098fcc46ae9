package io.doudou.http.server;

import static io.doudou.http.server.RunningServer.onGet;
import static io.doudou.http.server.RunningServer.onPost;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.PausedTicker;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;

/** Malformed and malicious HTTP/1 requests; see RFC 9112, 11. */
class HostileHttp1Test {

    private static final String GOOD = "GET /hello HTTP/1.1\r\nHost: x\r\n\r\n";

    /** The beginning of a head. */
    static final String POST =
            "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";

    @AutoClose static RunningServer server;
    @AutoClose private RawClient client;

    @BeforeAll
    static void start() throws IOException {
        var settings =
                Settings.none()
                        .with(HttpOptions.BODY_BYTES_MAX, 1000L)
                        .with(HttpOptions.URI_BYTES_MAX, 2000L)
                        .with(HttpOptions.HEADER_BYTES_MAX, 4000L)
                        .with(HttpOptions.HEADER_COUNT_MAX, 20);
        server =
                RunningServer.of(
                        new PausedTicker(),
                        settings,
                        onGet("/hello", r -> RunningServer.text("hello")),
                        onPost("/echo", RunningServer::echo).consuming(MediaType.JSON));
    }

    @BeforeEach
    void connect() throws IOException {
        client = server.connect();
    }

    /** Sends a request and another one behind it; the second must not be looked at. */
    private static void assertRefused(String request, int status) throws IOException {
        try (var own = server.connect()) {
            var response = own.send(request + GOOD).readResponse();
            assertThat(response.status()).describedAs(request).isEqualTo(status);
            assertThat(response.statusLine()).startsWith("HTTP/1.1 ");
            assertThat(response.header("connection")).isEqualTo("close");
            assertThat(response.header("content-type")).isEqualTo("application/problem+json");
            assertThat(response.header("x-request-id")).isNotEmpty();
            assertThat(own.isClosed()).describedAs(request).isTrue();
        }
    }

    @Test
    void aHostMustBeGivenOnceAndBeAName() throws IOException {
        assertRefused("GET /hello HTTP/1.1\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: a\r\nhOST: b\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost:\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: a/b\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: a b\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: a@b\r\n\r\n", 400);
        assertRefused("GET /hello HTTP/1.1\r\nHost: ,\r\n\r\n", 400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a:80", "127.0.0.1:6060", "[::1]:6060", "a-b.c_d.example"})
    void usualHostsAreAccepted(String host) throws IOException {
        client.send("GET /hello HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
        assertThat(client.readResponse().status()).isEqualTo(200);
    }

    @Test
    void onlyPlainChunkedIsUnderstood() throws IOException {
        var body = "\r\n1\r\n1\r\n0\r\n\r\n";
        assertRefused(POST + "Transfer-Encoding: gzip, chunked\r\n" + body, 501);
        assertRefused(POST + "Transfer-Encoding: chunked, chunked\r\n" + body, 501);
        assertRefused(
                POST + "Transfer-Encoding: chunked\r\nTransfer-Encoding: xchunked\r\n" + body, 400);
        assertRefused(
                POST + "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n" + body, 400);
        assertRefused(POST + "Transfer-Encoding: identity\r\n" + body, 501);
        assertRefused(POST + "Transfer-Encoding: \u000bchunked\r\n" + body, 400);
        assertRefused(POST + "Transfer-Encoding : chunked\r\n" + body, 400);
        assertRefused(POST + "Transfer-Encoding: chunked\r\nContent-Length: 5\r\n" + body, 400);
        assertRefused(POST + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n" + body, 400);
        assertRefused(
                "POST /echo HTTP/1.0\r\nHost: x\r\nTransfer-Encoding: chunked\r\n" + body, 400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "+1", "1 1", "0x1", "1.0", "", "1,1", "99999999999999999999"})
    void aLengthIsAPlainNumber(String length) throws IOException {
        assertRefused(POST + "Content-Length: " + length + "\r\n\r\n1", 400);
    }

    @Test
    void aLengthIsGivenOnce() throws IOException {
        assertRefused(POST + "Content-Length: 1\r\nContent-Length: 1\r\n\r\n1", 400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x\r\n1\r\n0\r\n\r\n",
                "-1\r\n1\r\n0\r\n\r\n",
                "1 \r\n1\r\n0\r\n\r\n",
                "1\n1\n0\n\n",
                "1\r1\r\n0\r\n\r\n",
                "1;a\rb\r\n1\r\n0\r\n\r\n",
                "1\r\n12\r\n0\r\n\r\n",
                "1\r\n1XX0\r\n\r\n",
                "FFFFFFFFFFFFFFFFF\r\n1\r\n",
                "\r\n1\r\n",
                "0\r\nno trailer\r\n\r\n",
            })
    void aBrokenChunkIsRefused(String chunks) throws IOException {
        assertRefused(POST + "Transfer-Encoding: chunked\r\n\r\n" + chunks, 400);
    }

    @Test
    void goodChunksWithExtensionsAndTrailersAreRead() throws IOException {
        client.send(
                POST
                        + "Transfer-Encoding: Chunked\r\n\r\n"
                        + "A;x=y\r\n[1, 2, 3, \r\n02\r\n4]\r\n0\r\nX-Sum: 1\r\n\r\n");
        assertThat(client.readResponse().text()).isEqualTo("[1, 2, 3, 4]");
        assertThat(client.get("/hello").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X: a\r\n folded\r\n",
                "X: a\r\n\tfolded\r\n",
                ": no name\r\n",
                "no colon\r\n",
                "X : blank before the colon\r\n",
                " X: blank before the name\r\n",
                "X: a\rb\r\n",
                "X: a\nY: b\r\n",
                "X: a\u0000b\r\n",
                "X: a\u007fb\r\n",
                "Ü: not a token\r\n",
                "X\"Y: not a token\r\n",
            })
    void aBrokenHeaderLineIsRefused(String line) throws IOException {
        assertRefused("GET /hello HTTP/1.1\r\nHost: x\r\n" + line + "\r\n", 400);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "GET /hello|400",
                "GET  /hello HTTP/1.1|400",
                "GET /hello HTTP/1.1 |400",
                " GET /hello HTTP/1.1|400",
                "GET /hello HTTP/2.0|505",
                "GET /hello HTTP/0.9|505",
                "GET /hello FTP/1.1|400",
                "GET /hello http/1.1|400",
                "GET hello HTTP/1.1|400",
                "GET /hel lo HTTP/1.1|400",
                "GET /hellö HTTP/1.1|400",
                "GET /hello#top HTTP/1.1|400",
                "G(T /hello HTTP/1.1|400",
            })
    void aBrokenRequestLineIsRefused(String line, int status) throws IOException {
        var response = client.send(line + "\r\nHost: x\r\n\r\n").readResponse();
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.statusLine()).startsWith("HTTP/1.1 ");
    }

    @Test
    void aTargetMayBeAWholeUrl() throws IOException {
        assertThat(client.get("http://example.com/hello?a=b").status()).isEqualTo(200);
        assertThat(client.get("/hello").status()).isEqualTo(200);
    }

    @Test
    void connectionIsAList() throws IOException {
        client.send("GET /hello HTTP/1.1\r\nHost: x\r\nConnection: keep-alive, close\r\n\r\n");
        assertThat(client.readResponse().header("connection")).isEqualTo("close");
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void http10IsClosedUnlessItAsksToStay() throws IOException {
        client.send("GET /hello HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
        assertThat(client.readResponse().header("connection")).isEqualTo("keep-alive");
        client.send("GET /hello HTTP/1.0\r\n\r\n");
        assertThat(client.readResponse().header("connection")).isEqualTo("close");
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void oneEmptyLineBeforeARequestIsSkipped() throws IOException {
        assertThat(client.send("\r\n" + GOOD).readResponse().status()).isEqualTo(200);
        assertThat(client.send("\r\n" + GOOD).readResponse().status()).isEqualTo(200);
        assertRefused("\r\n\r\n", 400);
    }

    @Test
    void aLongUrlIsRefused() throws IOException {
        assertRefused("GET /" + "a".repeat(1 << 20) + " HTTP/1.1\r\nHost: x\r\n\r\n", 414);
    }

    @Test
    void headerBombsAreRefused() throws IOException {
        var start = "GET /hello HTTP/1.1\r\nHost: x\r\n";
        assertRefused(start + "X: " + "a".repeat(1 << 20) + "\r\n\r\n", 431);
        assertRefused(start + "X: a\r\n".repeat(20) + "\r\n", 431);
        assertRefused(start + ("X: " + "a".repeat(300) + "\r\n").repeat(15) + "\r\n", 431);
    }

    @Test
    void aBodyAboveTheLimitIsRefusedBeforeItIsSent() throws IOException {
        var headers = POST + "Expect: 100-continue\r\nContent-Length: ";
        var response = client.send(headers + "1001\r\n\r\n").readResponse();
        assertThat(response.status()).isEqualTo(413);
        assertThat(client.isClosed()).isTrue();
        client = server.connect();
        assertThat(client.send(headers + "3\r\n\r\n").readResponse().status()).isEqualTo(100);
        assertThat(client.send("[1]").readResponse().text()).isEqualTo("[1]");
        assertThat(client.get("/hello").status()).isEqualTo(200);
    }

    @Test
    void noContinueForARequestThatIsRefusedAnyway() throws IOException {
        var rest = "\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n";
        client.send("POST /nowhere HTTP/1.1\r\nHost: x" + rest);
        assertThat(client.readResponse().status()).isEqualTo(404);
        assertThat(client.isClosed()).isTrue();
        client = server.connect();
        client.send("POST /echo HTTP/1.1\r\nHost: x\r\nContent-Type: text/plain" + rest);
        assertThat(client.readResponse().status()).isEqualTo(415);
        assertThat(client.isClosed()).isTrue();
        assertRefused("POST /echo HTTP/1.1\r\nHost: x\r\nExpect: 200-ok\r\n\r\n", 417);
    }

    @Test
    void aChunkedBodyAboveTheLimitIsRefused() throws IOException {
        var headers = POST + "Transfer-Encoding: chunked\r\n\r\n";
        var chunk = "100\r\n" + "1".repeat(256) + "\r\n";
        assertRefused(headers + chunk.repeat(4), 413);
    }

    @Test
    void aRefusedRequestMarksTheConnectionAsClosing() throws IOException {
        assertRefused(
                "POST /nowhere HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n"
                        + "x".repeat(50),
                404);
    }

    @Test
    void aSmallUnreadBodyIsDiscarded() throws IOException {
        var request = "GET /hello HTTP/1.1\r\nHost: x\r\nContent-Length: 7\r\n\r\nignored";
        assertThat(client.send(request + GOOD).readResponse().status()).isEqualTo(200);
        assertThat(client.readResponse().status()).isEqualTo(200);
        assertThat(client.post("/nowhere", "text/plain", "x").status()).isEqualTo(404);
        assertThat(client.get("/hello").status()).isEqualTo(200);
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        var post = POST + "Content-Length: 1\r\n\r\n";
        var all = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            all.append(post).append(i % 10).append(GOOD);
        }
        client.send(all.toString());
        for (int i = 0; i < 100; i++) {
            assertThat(client.readResponse().text()).isEqualTo("" + i % 10);
            assertThat(client.readResponse().text()).isEqualTo("hello");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/%", "/%zz", "/%a", "/hello%", "/hello/%ff", "/x%00", "/%c0%af"})
    void brokenPercentEncodingIsRefused(String target) throws IOException {
        var response = client.get(target);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("encoding.broken");
    }

    @Test
    void aRequestMayComeByteByByte() throws IOException {
        for (var octet : GOOD.toCharArray()) {
            client.send("" + octet);
        }
        assertThat(client.readResponse().status()).isEqualTo(200);
    }

    @Test
    void slowlySentRequestsTimeOut() throws IOException {
        var brief = Duration.ofMillis(100);
        var settings =
                Settings.none()
                        .with(HttpOptions.FIRST_BYTE_TIMEOUT, brief)
                        .with(HttpOptions.HEADER_TIMEOUT, brief)
                        .with(HttpOptions.READ_TIMEOUT, brief)
                        .with(HttpOptions.IDLE_TIMEOUT, brief);
        var echo = onPost("/echo", RunningServer::echo);
        var clock = new PausedTicker();
        try (var shortTimeout = RunningServer.of(clock, settings, echo.consuming(MediaType.JSON));
                var silent = shortTimeout.connect();
                var slow = shortTimeout.connect();
                var half = shortTimeout.connect();
                var idle = shortTimeout.connect()) {
            slow.send("GET /hello HT");
            half.send(POST + "Content-Length: 10\r\n\r\n12");
            idle.get("/nowhere");
            clock.resume();
            assertThat(silent.isClosedWith408()).isTrue();
            assertThat(slow.readResponse().status()).isEqualTo(408);
            assertThat(slow.isClosed()).isTrue();
            assertThat(half.readResponse().status()).isEqualTo(408);
            assertThat(half.isClosed()).isTrue();
            assertThat(idle.isClosedWith408()).isTrue();
        }
    }

    @Test
    void aBodyMustArriveInTimeAsAWhole() throws IOException {
        // Longer than any pause between two bytes, and shorter than all of them take.
        var settings = Settings.none().with(HttpOptions.READ_TIMEOUT, Duration.ofMillis(500));
        var echo = onPost("/echo", RunningServer::echo).consuming(MediaType.JSON);
        var clock = new ManualTicker();
        try (var shortTimeout = RunningServer.of(clock, settings, echo);
                var slow = shortTimeout.connect()) {
            slow.send(POST + "Expect: 100-continue\r\nContent-Length: 1000000\r\n\r\n");
            assertThat(slow.readResponse().status()).isEqualTo(100);
            eventually(() -> {
                slow.send("1");
                clock.advance(Duration.ofMillis(20));
                return slow.in().available() > 0;
            });
            assertThat(slow.readResponse().status()).isEqualTo(408);
        }
    }
}
