package io.doudou.http.client;

import static io.doudou.http.client.NodeClients.body;
import static io.doudou.http.client.NodeClients.longLimit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.http.Call;
import io.doudou.http.socket.ConnectionInternals;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeResponse.Shape;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A node that sends anything but HTTP fails its own call and no other. */
class HostileNodeTest extends RawNodeTest {

    /** The failure of a call to a node that sends this and keeps the connection open. */
    private ServiceException failure(String bytes) throws IOException {
        startNode(connection -> {
            connection.request();
            connection.send(bytes.getBytes(StandardCharsets.ISO_8859_1));
            connection.in().readAllBytes();
        });
        var failure = failure();
        assertThat(openConnections()).isZero();
        node.close();
        return failure;
    }

    private ServiceException failure() {
        try {
            var response = send();
            if (response.content() instanceof NodeResponse.Cut cut) {
                return cut.failure();
            }
            throw new AssertionError("a response: " + response.status());
        } catch (ServiceException failure) {
            return failure;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // No status line, a wrong version, an invalid status.
                "<html>\r\n\r\n",
                "SSH-2.0-OpenSSH_9.2\r\n\r\n",
                "\r\nHTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/2.0 200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/0.9 200 OK\r\nContent-Length: 0\r\n\r\n",
                "http/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 20 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 2000 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 099 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 600 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1  200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 101 Switching\r\nUpgrade: x\r\n\r\n",
                // Header lines that two readers could read differently.
                "HTTP/1.1 200 OK\nContent-Length: 0\n\n",
                "HTTP/1.1 200 OK\r\nContent-Length : 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nA: b\r\n folded\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\n: b\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nA: b\u0000c\r\nContent-Length: 0\r\n\r\n",
                // Conflicting or invalid lengths.
                "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\n1",
                "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n1",
                "HTTP/1.1 200 OK\r\nContent-Length: 1, 1\r\n\r\n1",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: +1\r\n\r\n1",
                "HTTP/1.1 200 OK\r\nContent-Length: 99999999999999999999\r\n\r\n",
                "HTTP/1.1 200 OK\r\n"
                        + "Transfer-Encoding: chunked\r\n"
                        + "Content-Length: 3\r\n\r\n"
                        + "0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "HTTP/1.0 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                // Invalid chunks.
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n-1\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nffffffffffffffff\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\nbad\r\n\r\n",
            })
    void anInvalidResponseIsMalformed(String bytes) throws IOException {
        assertThat(failure(bytes)).isInstanceOf(Malformed.class);
    }

    @Test
    void headersHaveASizeLimit() throws IOException {
        var ok = "HTTP/1.1 200 OK\r\n";
        var longReason = "x".repeat(ConnectionInternals.STATUS_LINE_BYTES_MAX);
        var longHeader = "A: " + "x".repeat(ConnectionInternals.HEADER_BYTES_MAX);
        var manyHeaders = "A: b\r\n".repeat(ConnectionInternals.HEADER_COUNT_MAX + 1);
        var emptyBody = "Transfer-Encoding: chunked\r\n\r\n0\r\n";
        assertMalformed("HTTP/1.1 200 " + longReason, "status line is too long");
        assertMalformed(ok + longHeader, "larger than 65536 bytes");
        assertMalformed(ok + manyHeaders, "too many headers");
        assertMalformed(ok + emptyBody + longHeader, "trailers are too large");
    }

    private void assertMalformed(String bytes, String why) throws IOException {
        assertThat(failure(bytes)).isInstanceOf(Malformed.class).hasMessageContaining(why);
    }

    @Test
    void aFewInterimResponsesAreSkippedAndAFloodIsNot() throws IOException {
        var interim = "HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\n";
        respond(interim.repeat(3) + RawNode.ok("1"));
        assertThat(send().status()).isEqualTo(200);
        assertThat(send().status()).isEqualTo(200);
        assertThat(node.connections()).isEqualTo(1);
        node.close();
        assertMalformed(interim.repeat(ConnectionInternals.INTERIM_MAX + 1), "interim");
    }

    @Test
    void aChunkBombEndsAtTheLimit() throws Exception {
        var stopped = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            connection.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
            connection.sendUntilClosed("1\r\nx\r\n".repeat(1000), stopped);
        });
        assertThat(failure())
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("larger than 65536 bytes");
        assertThat(stopped.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aResponseThatTricklesEndsWithTheLimitOfTheCall() throws Exception {
        var begun = new CountDownLatch(1);
        var closed = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            try {
                connection.send("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nx");
                begun.countDown();
                assertThat(connection.in().read()).isEqualTo(-1);
            } catch (SocketException reset) {
                // The client has closed the connection before it read these bytes.
            }
            closed.countDown();
        });
        assertThat(failureAtLimit(begun, false))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("the limit has passed");
        assertThat(closed.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void bytesAfterAResponseAreNotTakenForTheNext() throws IOException {
        respond(RawNode.ok("1") + RawNode.ok("smuggled"));
        for (int i = 0; i < 5; i++) {
            assertThat(get()).isEqualTo("1");
        }
        assertThat(node.connections()).isEqualTo(5);
    }

    @Test
    void aResponseBeforeItsRequestIsNotAccepted() throws Exception {
        var requested = new CountDownLatch(1);
        var maySendEarly = new CountDownLatch(1);
        startNode(connection -> {
            connection.request();
            if (requested.getCount() == 0) {
                connection.send(RawNode.ok("2"));
                return;
            }
            connection.send(RawNode.ok("1"));
            requested.countDown();
            maySendEarly.await();
            connection.send(RawNode.ok("early"));
            connection.in().readAllBytes();
        });
        assertThat(get()).isEqualTo("1");
        var lost = new CountDownLatch(1);
        ConnectionInternals.whenSpent(client, longLimit().endNanos(), lost::countDown);
        maySendEarly.countDown();
        assertThat(lost.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(get()).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"204 No Content", "304 Not Modified"})
    void aResponseWithoutBodyHasNoneWhateverItSays(String status) throws IOException {
        respond("HTTP/1.1 " + status + "\r\nContent-Length: 5\r\n\r\n");
        assertThat(get()).isEmpty();
        assertThat(get()).isEmpty();
        assertThat(node.connections()).isEqualTo(1);
    }

    @Test
    void aResponseToHeadHasNoBodyWhateverItSays() throws IOException {
        respond("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n");
        var head = Call.of("HeadUser", "HEAD", "/user").outgoing();
        assertThat(body(client.send(head, longLimit(), Shape.WHOLE))).isEmpty();
    }

    @Test
    void aResponseWithoutLengthEndsWithItsConnection() throws IOException {
        start(RawNode.respondingOnce("HTTP/1.0 200 OK\r\n\r\nall of it"));
        assertThat(get()).isEqualTo("all of it");
        assertThat(get()).isEqualTo("all of it");
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void aRequestThatWouldEndALineIsNeverSent() throws IOException {
        respond(RawNode.ok("1"));
        var request = Call.of("GetUser", "GET", "/user").outgoing();
        // Of the last character only the low byte would be sent, which is a line feed.
        request.headers().add("X-Request-ID", "a\u010a");
        assertThatThrownBy(() -> client.send(request, longLimit(), Shape.WHOLE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("X-Request-ID");
        assertThat(get()).isEqualTo("1");
    }
}
