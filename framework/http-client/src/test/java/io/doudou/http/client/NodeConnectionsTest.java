package io.doudou.http.client;

import static io.doudou.http.client.NodeClients.TICKER;
import static io.doudou.http.client.NodeClients.body;
import static io.doudou.http.client.NodeClients.longLimit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.codec.Scalar;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.PausedTicker;
import io.doudou.http.Zeros;
import io.doudou.http.socket.ConnectionInternals;
import io.doudou.http.socket.Lifetime;
import io.doudou.http.socket.NodeAddress;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeResponse.Shape;
import io.doudou.service.Upload;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

class NodeConnectionsTest extends RawNodeTest {

    @Test
    void aResponseArrivesWithStatusHeadersAndBody() throws IOException {
        respond(RawNode.response("201 Created", "text/plain", "hello"));
        var response = send();
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().get("content-type")).contains("text/plain");
        assertThat(body(response)).isEqualTo("hello");
    }

    @Test
    void aConnectionIsUsedAgain() throws IOException {
        respond(RawNode.ok("1"));
        for (int i = 0; i < 10; i++) {
            assertThat(get()).isEqualTo("1");
        }
        assertThat(node.connections()).isEqualTo(1);
    }

    /** A node sends 408 when it closes an idle connection, even if a request is on its way. */
    @Test
    void aPostThatANodeHasNotReadIsSentOnAnotherConnection() throws IOException {
        var unread =
                "HTTP/1.1 408 Request Timeout\r\n"
                        + "Connection: close\r\n"
                        + "Content-Length: 0\r\n"
                        + "Retry-After: 0\r\n\r\n";
        startNode(connection -> {
            connection.request();
            connection.send(node.connections() == 1 ? unread : RawNode.ok("1"));
        });
        assertThat(body(post())).isEqualTo("1");
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void aStreamThatWasNotSentIsWholeForTheNextAttempt() throws Exception {
        startNode(connection -> {
            connection.headerLines();
            connection.send(RawNode.ok(String.join(" ", connection.headerLines())));
        });
        // Unlike a plain array stream, it cannot be read once it is closed.
        var content = new BufferedInputStream(new ByteArrayInputStream(new byte[] {'h', 'i'}));
        var request = Call.of("Save", "POST", "/save").content("text/plain", content).outgoing();
        assertThat(ConnectionInternals.failureOnClosedConnection(client, request, longLimit()))
                .isInstanceOf(Unreachable.class);
        assertThat(body(client.send(request, longLimit(), Shape.WHOLE))).isEqualTo("2 hi 0");
    }

    private NodeResponse post() {
        return client.send(Call.of("SignUp", "POST", "/sign").outgoing(), longLimit(), Shape.WHOLE);
    }

    /** Tomcat closes the connection after any 408, also that of a handler which has run. */
    @Test
    void aPostIsNotSentAgainAfterTheEmpty408OfAnotherKindOfServer() throws IOException {
        respond("HTTP/1.1 408 \r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        assertThat(post().status()).isEqualTo(408);
        assertThat(node.connections()).isEqualTo(1);
    }

    @Test
    void aHandlersOwn408IsAResponse() throws IOException {
        respond(
                "HTTP/1.1 408 Request Timeout\r\nConnection: close\r\nContent-Length: 0\r\n"
                        + "X-Request-ID: 7\r\n\r\n");
        assertThat(send().status()).isEqualTo(408);
    }

    /** The node may be closing the connection, and a request sent meanwhile would be lost. */
    @Test
    void onlyIdempotentRequestsUseALongIdleConnection() throws IOException {
        var clock = new ManualTicker();
        respond(RawNode.ok("1"));
        client = clients.to(node, clock);
        post();
        post();
        clock.advance(Duration.ofSeconds(5));
        send();
        post();
        assertThat(node.connections()).isEqualTo(1);
        clock.advance(Duration.ofSeconds(5));
        post();
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void noCallIsLostWhileConnectionsAreReplaced() throws IOException {
        var limits =
                NodeClients.limits(4, Duration.ofSeconds(30), RESPONSE_BYTES_MAX)
                        .withLifetime(new Lifetime(Duration.ofHours(1), 10));
        respond(RawNode.ok("1"));
        client = clients.to(NodeAddress.parse(node.address()), limits);
        var responses = new LinkedBlockingQueue<String>();
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 10; i++) {
                callers.execute(
                        () -> Stream.generate(this::get).limit(200).forEach(responses::add));
            }
        }
        assertThat(responses).hasSize(10 * 200).containsOnly("1");
        assertThat(node.connections()).isBetween(10 * 200 / 10, 10 * 200 / 10 + 4);
    }

    @Test
    void aConnectionThatTheNodeWantsClosedIsNotUsedAgain() throws IOException {
        respond("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 1\r\n\r\n1");
        send();
        send();
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void theNodeReceivesMethodPathQueryHeadersAndBody() throws IOException {
        var received =
                receivedRequest(
                        Call.of("SignUp", "POST", "/sign/{who}")
                                .path("who", Scalar.STRING, "a/b ü")
                                .query("q", Scalar.STRING, "x&y=z")
                                .header("X-Tenant", Scalar.STRING, "t1")
                                .cookie("session", Scalar.STRING, "s 1")
                                .form("name", Scalar.STRING, "Ann & Bob")
                                .form("age", Scalar.INT, 7)
                                .form("none", Scalar.INT, null));
        assertThat(received.requestLine())
                .isEqualTo("POST /sign/a%2Fb%20%C3%BC?q=x%26y%3Dz HTTP/1.1");
        assertThat(received.header("X-Tenant")).isEqualTo("t1");
        assertThat(received.header("Cookie")).isEqualTo("session=s%201");
        assertThat(received.header("Content-Type")).isEqualTo("application/x-www-form-urlencoded");
        assertThat(received.text()).isEqualTo("name=Ann%20%26%20Bob&age=7");
        assertThat(received.header("Host")).startsWith("127.0.0.1:");
        assertThat(Integer.parseInt(received.header("X-Request-Timeout")))
                .isBetween(20_000, 30_000);
    }

    /** The request as the node receives it. */
    private RawNode.ReceivedRequest receivedRequest(Call call) throws IOException {
        var received = new AtomicReference<RawNode.ReceivedRequest>();
        start(RawNode.responding(RawNode.ok("{}"), received::set));
        client.send(call.outgoing(), longLimit(), Shape.WHOLE);
        return received.get();
    }

    @Test
    void aClosedPortIsUnreachable() throws IOException {
        respond("");
        try (var gone = new RefusingPort()) {
            client = clients.to(NodeAddress.parse(gone.address()));
            assertThatThrownBy(this::send)
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(gone.address());
        }
    }

    @Test
    void closingWithoutAResponseIsAnUnknownOutcome() throws IOException {
        startNode(RawNode.RawConnection::request);
        assertThatThrownBy(this::send)
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("GetUser of usersvc at http://127.0.0.1:")
                .hasMessageContaining("before a response arrived");
    }

    @Test
    void aNodeThatDiesInTheMiddleOfItsResponseIsNamedWithWhatHadArrived() throws IOException {
        start(RawNode.respondingOnce("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"));
        assertThatThrownBy(this::get)
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("in the middle of the response, after 4 bytes");
    }

    @Test
    void aChunkedResponseWithoutItsEndIsNotTakenForWhole() throws IOException {
        start(
                RawNode.respondingOnce(
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n"));
        assertThatThrownBy(this::get).isInstanceOf(Unknown.class);
    }

    @Test
    void aResponseBeyondTheLimitIsRefused() throws IOException {
        respond(RawNode.ok("x".repeat(RESPONSE_BYTES_MAX + 1)));
        assertThatThrownBy(this::get)
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("larger than 65536 bytes (GDD_CLIENT_RESPONSE_BYTES_MAX)");
    }

    @Test
    void aTimeoutClosesTheConnection() throws Exception {
        var requested = new CountDownLatch(1);
        var closed = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            requested.countDown();
            assertThat(connection.in().read()).isEqualTo(-1);
            closed.countDown();
        });
        assertThat(failureAtLimit(requested, false))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("the limit has passed");
        assertThat(closed.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void waitingEndsAtTheCallersDeadline() throws Exception {
        var requested = new CountDownLatch(1);
        start(RawNode.silent(requested));
        assertThat(failureAtLimit(requested, true)).isInstanceOf(Cancelled.class);
    }

    @Test
    void anInterruptEndsTheWait() throws Exception {
        var requested = new CountDownLatch(1);
        var failure = new CompletableFuture<Throwable>();
        start(RawNode.silent(requested));
        var thread = Thread.ofVirtual().start(() -> failure.complete(catchThrowable(this::send)));
        requested.await();
        thread.interrupt();
        assertThat(failure.get(10, TimeUnit.SECONDS)).isInstanceOf(Cancelled.class);
    }

    @Test
    void callsWaitWhenAllConnectionsAreInUse() throws Exception {
        var held = new CountDownLatch(2);
        var go = new CountDownLatch(1);
        startNode(connection -> {
            while (connection.request() != null) {
                held.countDown();
                go.await();
                connection.send(RawNode.ok("1"));
            }
        });
        var responses = new LinkedBlockingQueue<String>();
        for (int i = 0; i < 8; i++) {
            Thread.ofVirtual().start(() -> responses.add(get()));
        }
        held.await();
        go.countDown();
        for (int i = 0; i < 8; i++) {
            assertThat(responses.poll(10, TimeUnit.SECONDS)).isEqualTo("1");
        }
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void waitingForAConnectionHasALimitOfItsOwn() throws Exception {
        var limits = NodeClients.limits(1, Duration.ofMillis(50), RESPONSE_BYTES_MAX);
        var requested = new CountDownLatch(1);
        start(RawNode.silent(requested));
        var clock = new PausedTicker();
        client = clients.to(NodeAddress.parse(node.address()), limits, clock);
        Thread.ofVirtual().start(this::send);
        requested.await();
        clock.resume();
        assertThatThrownBy(this::send)
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("all of 1 are in use");
    }

    @Test
    void aCompressedResponseIsDecompressedWithinTheLimit() throws IOException {
        startNode(connection -> sendCompressed(connection, "hello"));
        assertThat(get()).isEqualTo("hello");
        node.close();
        startNode(connection -> sendCompressed(connection, "0".repeat(RESPONSE_BYTES_MAX + 1)));
        assertThatThrownBy(this::get)
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("decompressed");
    }

    private static void sendCompressed(RawNode.RawConnection connection, String text)
            throws IOException {
        connection.request();
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        connection.send(
                "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: "
                        + bytes.size()
                        + "\r\n\r\n");
        connection.send(bytes.toByteArray());
    }

    @Test
    void filesAndFieldsTravelInOrder() throws IOException {
        var content = "content".getBytes(StandardCharsets.UTF_8);
        var received =
                receivedRequest(
                        Call.of("Upload", "POST", "/upload")
                                .form("before", Scalar.STRING, "1")
                                .file("file", Upload.of("a \"b\".txt", "text/plain", content))
                                .form("after", Scalar.STRING, "2"));
        var boundary =
                received.header("Content-Type").replace("multipart/form-data; boundary=", "");
        assertThat(received.text())
                .isEqualTo(
                        """
                        --B\r
                        Content-Disposition: form-data; name="before"\r
                        \r
                        1\r
                        --B\r
                        Content-Disposition: form-data; name="file"; filename="a %22b%22.txt"\r
                        Content-Type: text/plain\r
                        \r
                        content\r
                        --B\r
                        Content-Disposition: form-data; name="after"\r
                        \r
                        2\r
                        --B--\r
                        """
                                .replace("--B", "--" + boundary));
    }

    @Test
    void anUploadThatIsRefusedEarlyStopsAndTheRefusalIsSeen() throws IOException {
        startNode(connection -> {
            connection.headerLines();
            connection.send(RawNode.response("413 Too Large", "text/plain", "no"));
            connection.in().readAllBytes();
        });
        var response = upload(new Zeros(1L << 40));
        assertThat(response.status()).isEqualTo(413);
        assertThat(body(response)).isEqualTo("no");
    }

    private NodeResponse upload(Upload file) {
        var call = Call.of("Upload", "POST", "/upload").file("file", file);
        return client.send(call.outgoing(), longLimit(), Shape.WHOLE);
    }

    @Test
    void anUploadThatCannotBeReadEndsTheCall() throws IOException {
        startNode(connection -> connection.in().readAllBytes());
        var shorter =
                new Zeros(10) {
                    @Override
                    public InputStream open() {
                        return InputStream.nullInputStream();
                    }
                };
        assertThatThrownBy(() -> upload(shorter)).hasMessageContaining("the upload cannot be read");
    }

    @Test
    void aStreamedResponseIsReadAsItArrivesAndGivesTheConnectionBack() throws Exception {
        var first = new CountDownLatch(1);
        startNode(connection -> {
            while (connection.request() != null) {
                connection.send("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nfour");
                first.await();
                connection.send("more");
            }
        });
        for (int i = 0; i < 2; i++) {
            try (var stream = stream()) {
                assertThat(stream.readNBytes(4)).asString().isEqualTo("four");
                first.countDown();
                assertThat(stream.readAllBytes()).asString().isEqualTo("more");
            }
        }
        assertThat(node.connections()).isEqualTo(1);
    }

    @Test
    void closingAStreamEarlyTellsTheNodeToStop() throws Exception {
        var stopped = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            connection.send("HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n");
            connection.sendUntilClosed("0".repeat(8192), stopped);
        });
        try (var stream = stream()) {
            assertThat(stream.read()).isEqualTo('0');
        }
        assertThat(stopped.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(openConnections()).isZero();
    }

    @Test
    void aStreamThatBreaksOffSaysSo() throws IOException {
        start(RawNode.respondingOnce("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nfour"));
        try (var stream = stream()) {
            assertThatThrownBy(stream::readAllBytes)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("was cut off")
                    .hasCauseInstanceOf(Unknown.class);
        }
    }

    @Test
    void aConnectionThatTheNodeClosedMeanwhileIsForgotten() throws Exception {
        var close = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            connection.send(RawNode.ok("1"));
            close.await();
        });
        send();
        var forgotten = new CountDownLatch(1);
        ConnectionInternals.whenSpent(client, longLimit().endNanos(), forgotten::countDown);
        close.countDown();
        assertThat(forgotten.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(openConnections()).isZero();
    }

    @Test
    void idleConnectionsAreClosed() throws Exception {
        var closed = new CountDownLatch(1);
        startNode(connection -> {
            while (connection.request() != null) {
                connection.send(RawNode.ok("1"));
            }
            closed.countDown();
        });
        send();
        ConnectionInternals.closeIdle(client, TICKER.nanos() + 1);
        assertThat(closed.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(openConnections()).isZero();
    }
}
