package io.doudou.app;

import static io.doudou.http.Codecs.INT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.doudou.fault.Unknown;
import io.doudou.http.Call;
import io.doudou.http.NodeKeys;
import io.doudou.http.PausedTicker;
import io.doudou.http.client.RawNode;
import io.doudou.http.server.RawHttp2;
import io.doudou.http.server.RawHttp2.Frame;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLServerSocket;

/**
 * An HTTP/2 node that refuses a request or sends GOAWAY reports which requests it did not start
 * (RFC 9113, 6.8 and 8.7). Only these are retried regardless of idempotency.
 */
@Timeout(60)
@Tag("thorough")
class GoAwayTest {

    private static final int INTERNAL_ERROR = 2;
    private static final int REFUSED_STREAM = 7;

    private final NodeKeys keys = NodeKeys.local();

    private final Queue<Reaction> reactions = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final RawNode node = node();

    /** While its clock stands still, it opens no connection to probe the node. */
    private final Application caller =
            Local.application(
                    Map.of(
                            "NUMBERSVC", node.address(),
                            "GDD_CLIENT_TRUST", keys.certificate().toString(),
                            "GDD_CLIENT_BACKOFF", "1ms"),
                    new PausedTicker());

    /** How the node reacts to one request. */
    private enum Reaction {
        ANSWER,
        REFUSE,
        /** Sends the response headers, and then claims not to have begun. */
        REFUSE_LATE,
        FAIL,
        /** Sends GOAWAY without having processed the request. */
        GO_BEFORE,
        /** Sends GOAWAY, and completes the request. */
        GO_AFTER
    }

    @AfterEach
    void end() {
        caller.close();
        node.close();
    }

    @Test
    void aRequestThatWasRefusedIsRetriedBecauseItNeverRan() {
        reactions.addAll(List.of(Reaction.REFUSE, Reaction.ANSWER));

        assertThat(call("POST")).isEqualTo(1);
        assertThat(requests).hasValue(2);
    }

    @Test
    void aRefusalAfterTheResponseHasBegunIsNotBelieved() {
        reactions.addAll(List.of(Reaction.REFUSE_LATE, Reaction.ANSWER));

        assertThatThrownBy(() -> call("POST")).isInstanceOf(Unknown.class);
        assertThat(requests).hasValue(1);
    }

    @Test
    void aRequestUnprocessedAtGoAwayIsRetried() {
        reactions.addAll(List.of(Reaction.GO_BEFORE, Reaction.ANSWER));

        assertThat(call("POST")).isEqualTo(1);
        assertThat(requests).hasValue(2);
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void aRequestThatRunsIsFinishedAndTheNextOneGoesElsewhere() {
        reactions.addAll(List.of(Reaction.GO_AFTER, Reaction.ANSWER));

        assertThat(call("POST")).isEqualTo(1);
        assertThat(call("POST")).isEqualTo(1);
        assertThat(requests).hasValue(2);
        assertThat(node.connections()).isEqualTo(2);
    }

    @Test
    void aRequestThatMayHaveRunIsRetriedOnlyIfIdempotent() {
        reactions.addAll(List.of(Reaction.FAIL, Reaction.FAIL, Reaction.ANSWER));

        assertThatThrownBy(() -> call("POST")).isInstanceOf(Unknown.class);
        assertThat(requests).hasValue(1);
        assertThat(call("GET")).isEqualTo(1);
        assertThat(requests).hasValue(3);
    }

    private int call(String method) {
        return caller.client("numbersvc").json(Call.of("Number", method, "/number"), INT);
    }

    private RawNode node() {
        try {
            var sockets = keys.context().getServerSocketFactory();
            var server =
                    (SSLServerSocket)
                            sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
            var parameters = server.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            server.setSSLParameters(parameters);
            return new RawNode(server, this::serve);
        } catch (Exception noServer) {
            throw new IllegalStateException(noServer);
        }
    }

    private void serve(RawNode.RawConnection connection) throws IOException {
        assertThat(connection.in().readNBytes(RawHttp2.PREFACE.length()))
                .isEqualTo(RawHttp2.PREFACE.getBytes(US_ASCII));
        sendFrame(connection, RawHttp2.SETTINGS, 0, 0);
        while (true) {
            var frame = Frame.read(connection.in());
            if (frame.type() == RawHttp2.SETTINGS && frame.flags() != RawHttp2.ACK) {
                sendFrame(connection, RawHttp2.SETTINGS, RawHttp2.ACK, 0);
            } else if (frame.type() == RawHttp2.HEADERS) {
                requests.incrementAndGet();
                react(connection, frame.stream());
            }
        }
    }

    private void react(RawNode.RawConnection connection, int stream) throws IOException {
        switch (reactions.remove()) {
            case ANSWER -> respond(connection, stream);
            case REFUSE -> sendFrame(connection, RawHttp2.RST_STREAM, 0, stream, REFUSED_STREAM);
            case REFUSE_LATE -> {
                connection.sendFrame(
                        RawHttp2.HEADERS, RawHttp2.END_HEADERS, stream, new byte[] {(byte) 0x88});
                sendFrame(connection, RawHttp2.RST_STREAM, 0, stream, REFUSED_STREAM);
            }
            case FAIL -> sendFrame(connection, RawHttp2.RST_STREAM, 0, stream, INTERNAL_ERROR);
            case GO_BEFORE -> sendFrame(connection, RawHttp2.GOAWAY, 0, 0, stream - 1, 0);
            case GO_AFTER -> {
                sendFrame(connection, RawHttp2.GOAWAY, 0, 0, stream, 0);
                respond(connection, stream);
            }
        }
    }

    /** Status 200 is entry 8 of HPACK's static table (RFC 7541, appendix A). */
    private static void respond(RawNode.RawConnection connection, int stream) throws IOException {
        var headers = new byte[] {(byte) 0x88};
        connection.sendFrame(RawHttp2.HEADERS, RawHttp2.END_HEADERS, stream, headers);
        var body = "1".getBytes(US_ASCII);
        connection.sendFrame(RawHttp2.DATA, RawHttp2.END_STREAM, stream, body);
    }

    private static void sendFrame(
            RawNode.RawConnection connection, int type, int flags, int stream, int... numbers)
            throws IOException {
        var payload = ByteBuffer.allocate(4 * numbers.length);
        for (var number : numbers) {
            payload.putInt(number);
        }
        connection.sendFrame(type, flags, stream, payload.array());
    }
}
